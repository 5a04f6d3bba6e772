import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// Only a settled grade reaches the gradebook. `TermTests` has the common causes of an open one.
final class SettlementTests: ClassTestCase {
    private let course = "time-zone = UTC\nlate-penalty = 2 points per day\n[Lab2A]\ndeadline = 2027-03-01 12:00\n"

    private var open: [String] { output.filter { $0.hasPrefix("open: ") } }
    private var cells: [String] { ((try? lines("Grades/gradebook.csv")) ?? []).dropFirst().map { $0 } }

    func testAnOpenGradeGetsOneLineAndStaysOutOfEveryExport() throws {
        try useCourse(course)
        try useRoster(canvas())
        options.writesFeedbackArchive = true
        try adjust("all,Lab2A,submitted,on time,this does not cover LATE")
        try preview(["doejo_LATE_12_1_a.zip": "30", "roeal_13_2_a.zip": "22"])
        XCTAssertEqual(open.count, 1)
        try grade()
        XCTAssertEqual(attention.filter { $0.contains("Doe") }, open)
        assertSaid("`12,Lab2A,submitted,TIME,REASON`", "without 1 open grade; import", "has 1 sheet, without")
        XCTAssertFalse(try text("Grades/gradebook.csv").contains("Doe"))
        XCTAssert(try lines("Grades/scores.csv")[1].contains(",open,"))
        XCTAssert(try text("Grades/reports/doejo_LATE_12_1_a.txt").contains("not final"))
        try adjust("12,Lab2A,submitted,on time,Canvas was wrong")
        try merge([], to: grades)
        assertSaid("settled: 1 open grade of Lab2A", "has 2 sheets;")
        XCTAssertEqual(open, [])
    }

    func testAGradeThatIsSettledLaterMustStillBeImported() throws {
        try useCourse(course)
        try useRoster(canvas())
        try grade(["doejo_LATE_12_1_a.zip": "30", "roeal_13_2_a.zip": "22"])
        try adjust("12,Lab2A,submitted,on time,Canvas was wrong")
        part = "Lab2B"
        try grade(["roeal_13_3_a.zip": "22"])
        XCTAssert(output.last?.contains("lacks the changes of Lab2A") == true, "\(output)")
    }

    func testACutOffGradingRunsOnlyWhatIsMissing() throws {
        try useRoster("Username\nal\nbo\n")
        cutOff = ["al"]
        try grade(["al/a": "30", "bo/a": "22"])
        XCTAssertEqual(cells, ["al,", "bo,22"])
        XCTAssert(try text("Grades/reports/al.txt").hasPrefix("al: no score, because grading did not finish"))
        cutOff = []
        try grade()
        XCTAssertEqual(ran, ["al"])
        XCTAssertEqual(kept["al"], ["Lab2ATests.T/testPublic"])
        XCTAssertEqual(cells, ["al,30", "bo,22"])
    }

    func testAnInterruptedRegradingLeavesTheRestOpen() throws {
        try useRoster("Username\nal\nbo\n")
        try grade(["al/a": "30", "bo/a": "22"])
        isForced = true
        try grade(stoppingAfter: 1)
        try merge([], to: grades)
        XCTAssertEqual(open.map { $0.prefix(19) }, ["open: Lab2A of bo: "])
    }

    func testTheRealTimeLimitOfAnEarlierKitLeavesAGradeOpen() throws {
        try useRoster("Username\nal\n")
        try grade(["al/a": "22"])
        let record = try text("Grades/records/al.json").replacing("\"standard\"", with: "\"standard 6\"")
        try put("Grades/records/al.json", record.replacing("In Exam", with: "The time limit for the whole submission"))
        try merge([], to: grades)
        assertNeedsAttention("a limit of real time")
        XCTAssertEqual(try values(of: "Lab2A"), ["al": "22 of 30"])
    }

    func testAFaultyHiddenTestIsTurnedOffOrConfirmed() throws {
        try useRoster("Username\nal\nbo\n")
        failsReference = true
        try grade(["al/a": "30", "bo/a": "22"])
        XCTAssertEqual(open.count, 1)
        assertSaid("--confirm Lab2A/testSecret", "is not ready")
        try useCourse("[hidden points]\nLab2A/testSecret = off\n")
        try merge([], to: grades)
        XCTAssertEqual(cells, ["al,22", "bo,22"])
        options.course = Course()
        try grade()
        XCTAssertEqual(open.count, 1)
        options.confirmed = ["testOther"]
        assertProblem("Name Lab2A/testSecret") { try merge([], to: grades) }
        options.confirmed = ["Lab2A/testSecret"]
        try merge([], to: grades)
        options.confirmed = []
        try grade()
        XCTAssertEqual(cells, ["al,30", "bo,22"])
    }

    func testATeammatesTimeIsOutdatedForTheWholeTeam() throws {
        try useCourse(course)
        try useRoster("Username,Team\nal,red\nbo,red\n")
        options.sharesWithTeams = true
        try adjust("al,Lab2A,submitted,on time,mail")
        try grade(["al/a": "22"])
        XCTAssertEqual(cells, ["al,red,22", "bo,red,22"])
        try grade(["al/a": "30"])
        XCTAssertEqual(cells, ["al,red,22", "bo,red,22"])
        assertNeedsAttention("open: Lab2A of al; of bo: ")
    }

    func testLateHoursWaitForAnEarlierOpenGrade() throws {
        try useCourse("late-hours = 30\n" + course + "[Lab2B]\ndeadline = 2027-03-08 12:00\n")
        try useRoster("Username\nal\nbo\n")
        try adjust("al,Lab2B,submitted,2027-03-09 12:00,mail", "bo,Lab2B,submitted,on time,mail")
        for name in ["Lab2A", "Lab2B"] {
            part = name
            try grade(["al/a": "30", "bo/a": "30"])
        }
        assertNeedsAttention("open: Lab2B of al: the late hours that are left depend on Lab2A")
        XCTAssertEqual(cells, ["al,,", "bo,,30"])
    }

    func testALateTagOpensAPunctualCommitEvenIfTheClassIsPunctual() throws {
        try useCourse(course)
        try adjust("all,Lab2A,submitted,on time,no clone could be read")
        let rows = [("al", "01T11-00-09"), ("bo", "05T11-00-00")].map {
            "\($0),1,1,2027-03-01T11:00:00Z,submit/2027-03-\($1)Z-abcdef0,https://x/o/ds-\($0),\($0 == "al")\n"
        }
        let scores = "username,score,max_score,datetime,submission_tag,review_url,override\n" + rows.joined()
        try useRoster(scores)
        try grade(["scores.csv": scores, "ds-al/a": "30", "ds-bo/a": "30"])
        XCTAssertEqual(open.count, 1)
        assertSaid("of bo: the commit is dated 2027-03-01 11:00", "has a score for al that was set by hand")
        try adjust("")
        try merge([], to: grades)
        assertSaid("of al: the commit of the work cannot be read")
    }

    func testAClassIsPunctualForOneAssignment() throws {
        try adjust("all,all,submitted,on time,always")
        assertProblem("Name the assignment") { try grade(["al/a": "30"]) }
    }

    func testMoodleGetsOnlyWhatItWouldTake() throws {
        let states = [
            ("Draft (not submitted)", "Yes"), ("Submitted for grading", "No"), ("Submitted", "Yes"),
            ("Submitted", "Yes"),
        ]
        let rows = states.enumerated().map { "Participant \($0),S\($0),\($1.0),,30.00,\($1.1),-\n" }.joined()
        let header = "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)\n"
        try useRoster(header + rows)
        try adjust("S2,Lab2A,points,1,bonus")
        try grade((0..<4).reduce(into: [:]) { $0["S\($1)_\($1)_assignsubmission_file/a"] = "30" })
        assertSaid("status is \"Draft", "has locked the grade", "skips a grade above")
        XCTAssertEqual(cells.map { $0.prefix(13) }, ["Participant 3"])
        try shell("rm Grades/gradebook.csv")
        try useRoster((header + rows).replacing("Maximum grade", with: "Scale"))
        try merge([], to: grades)
        assertSaid("which has a scale", "is not ready")
        XCTAssertEqual(cells, [])
    }

    func testPrairieLearnsFilesAndIDsAreRecognised() throws {
        try useRoster("UID,UIN\nal@x.edu,660000301\n")
        try grade(["al@x.edu_660000301_raft_9003_Log.swift": "30", "al@x.edu_660000301_raft_9003_Raft.swift": "30"])
        XCTAssertEqual(cells, ["al@x.edu,660000301,30"])
        XCTAssertEqual(ran.count, 1)
    }

    func testOnlyWhatLabsHasWrittenIsClosed() throws {
        func open() throws -> [String] {
            try shell("find Grades -mindepth 1 -perm /077 | sort >open")
            return try text("open").split(separator: "\n").map(String.init)
        }
        try useRoster("Username\nal\n")
        try adjust("")
        try shell("chmod 644 Grades/adjustments.csv")
        try grade(["al/a": "30"])
        XCTAssertEqual(try open(), ["Grades/adjustments.csv"])
        try shell("chmod -R a+rX Grades")
        try GradesFolder(grades).closeFiles()
        XCTAssertEqual(try open(), ["Grades/adjustments.csv"])
    }

    func testAChosenGroupKeepsItsAccess() throws {
        try shell("mkdir Grades && chmod 2770 Grades")
        try grade(["al/a": "30"])
        try GradesFolder(grades).closeFiles()
        try shell("find Grades '(' -perm /007 -o ! -perm -060 ')' >wrong")
        XCTAssertEqual(try text("wrong"), "")
    }
}
