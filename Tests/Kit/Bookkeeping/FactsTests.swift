import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// Grades depend only on the stored inputs.
final class FactsTests: ClassTestCase {
    private let course = "late-penalty = 10% per day\n[Lab2A]\ndeadline = 2027-02-08\n[Lab2B]\ndeadline = 2027-03-08\n"
    private let header = "student,assignment,kind,value,reason\n"
    private let two = ["al/a": "22", "jo/a": "30"]

    func testGradingLaterLabDoesNotChangeEarlierGrades() throws {
        try useCourse(course)
        options.sharesWithTeams = true
        try useRoster("Username,Team,submission_timestamp\nal,red,2027-02-09 10:00\ned,red,\njo,blue,2027-02-01 10:00")
        try grade(two)
        let facts = try text("Grades/facts/Lab2A.json")
        let record = try text("Grades/records/al.json")
        try useRoster("Username,Team,submission_timestamp\nal,red,2027-03-01 10:00\ned,blue,\njo,blue,2027-03-01 10:00")
        part = "Lab2B"
        try grade()
        let rows = ["al,19,22", "ed,19,30", "jo,30,30"]
        func cells() throws -> [String] {
            try lines("Grades/gradebook.csv").dropFirst().map { "\($0.prefix(2))\($0.suffix(6))" }
        }
        XCTAssertEqual(try cells(), rows)
        options.sharesWithTeams = false
        try merge([], to: grades)
        assertSaid("note: Lab2A keeps the roster", "note: Lab2A keeps its teams")
        XCTAssertEqual(try cells(), rows)
        XCTAssertEqual(try [text("Grades/facts/Lab2A.json"), text("Grades/records/al.json")], [facts, record])
        try merge([], to: grades, assignment: "Lab2A")
        XCTAssertEqual(try cells(), rows)
        assertSaid("the exports disagree about unchanged work")
        options.sharesWithTeams = true
        try merge([], to: grades, assignment: "Lab2A")
        assertSaid("changed: Lab2A of ed: 22 of 30, adjusted to 19 -> 30 of 30, open (the teams changed)")
        assertSaid("note: the work of jo has not changed since 2027-02-01 10:00")
    }

    func testTeamSubmissionTimeSurvivesRosterChanges() throws {
        try useCourse(course)
        func useTeam(_ members: [String], at time: String) throws {
            let rows = members.map { "\($0),lab-red,2027-\(time) 10:00\n" }.joined()
            try useRoster("github_username,student_repository_name,submission_timestamp\n" + rows)
        }
        try useTeam(["al", "jo"], at: "02-01")
        try grade(["lab-red/a": "30"])
        for members in [["jo", "al"], ["jo"], ["joanna"]] {
            try useTeam(members, at: "03-01")
            try merge([], to: grades)
            XCTAssertEqual(try Set(values(of: "Lab2A").values), ["30 of 30"], "\(members)")
        }
    }

    func testHiddenTestOfUnknownPartDoesNotChangeAssignment() {
        let tests = [Exam.Test(name: "Lab2ATests.T/testA", points: 1)]
        let extra = Exam.Test(name: "Lab2XExtra.T/testB", points: 1, isHidden: true)
        XCTAssertEqual(Assignment(of: tests + [extra], named: ["Lab2"]), Assignment(of: tests, named: ["Lab2"]))
    }

    func testChangedPointsApplyToPreviewReportAndMerge() throws {
        try useCourse("seeds = 1")
        try useRoster("Username\nal\njo\n")
        try grade(two)
        options.roster = nil
        options.course.partPoints["Lab2A"] = 60
        let change = "Lab2A of al: 22 of 30 -> 44 of 60 (the points changed)"
        try preview()
        assertSaid("would change: " + change, "the grades go into the new column \"Lab2A\"")
        XCTAssertEqual(try values(of: "Lab2A"), ["al": "44 of 60", "jo": "60 of 60"])
        try merge([], to: grades)
        assertSaid("changed: " + change)
        XCTAssertEqual(try lines("Grades/gradebook.csv").dropFirst(), ["al,44", "jo,60"])
        XCTAssert(try text("Grades/reports/al.txt").hasPrefix("al: 44 of 60"))
        options.course = Course()
        try merge([], to: grades)
        assertSaid("no course file here has Lab2A", "no earlier grade of Lab2A changed")
    }

    func testMissingHiddenTestKeepsStoredPoints() throws {
        try useCourse("seeds = 1")
        options.course.testPoints["Lab2A/testSecret"] = 3
        try grade(two)
        try useCourse("[hidden points]\ntestSecret = 3")
        XCTAssertEqual(try values(of: "Lab2A"), ["al": "22 of 25", "jo": "25 of 25"])
    }

    func testAdjustmentsFileIsFoundAfterFolderMoves() throws {
        try put("a/term.csv", header + "al,Lab2A,points,-2,style")
        options.adjustments = "\(folder)/a/term.csv"
        try grade(two, to: "\(folder)/a/Grades")
        try shell("mv a/Grades Grades; sed -i.old s/-2/-3/ a/term.csv")
        XCTAssertEqual(try values(of: "Lab2A")["al"], "19 of 30")
        try shell("mv a/term.csv .; sed -i.old s/-3/-4/ term.csv")
        XCTAssertEqual(try values(of: "Lab2A")["al"], "18 of 30")
        try put("a/term.csv", header)
        assertProblem("has moved") { _ = try current() }
        try shell("rm term.csv a/term.csv")
        XCTAssertEqual(try values(of: "Lab2A")["al"], "20 of 30")
        XCTAssert(try current().generalNotices.contains { $0.line.hasPrefix("missing:") })
    }

    func testUnusedAdjustmentsAreReported() throws {
        options.names += ["Lab1", "MIT1"]
        options.course.labs = ["MIT1", "Lab2"]
        try useRoster("Username,Notes\nal,\njo,\n,a stray note\n")
        for name in ["Lab 1", "1"] {
            try put("Grades/adjustments.csv", header + "al,\(name),extension,2 days,illness")
            assertProblem(":2: Lab1 is not in this course. Write MIT1.") { try preview(two) }
        }
        try put("Grades/adjustments.csv", header + "al,2B,points,1,a\njo,all,extension,1 day,a")
        try grade(two)
        assertSaid(
            ":2: it is for Lab2B", "jo has an extension, but course.ini sets no deadline", "roster.csv:4: the row")
        try useRoster("Username\nal\n")
        part = "Lab2B"
        try grade()
        assertSaid(":3: \"jo\" is no longer on the roster", "has no row for the Lab2A of jo")
        try put("Grades/adjustments.csv", header + "joe,all,points,1,a")
        assertProblem("\"joe\" is not on the roster") { try grade() }
    }

    func testUngradedHiddenTestsAreReported() throws {
        for (name, test) in ["Lab2AExam": "Used", "Lab2BExam": "Other", "Midterm": "Loose"] {
            try put("kit/Tests/Hidden/\(name)/T.swift", "class T {\n    func test\(test)() {}\n}")
        }
        try useCourse("labs = Lab2A")
        let catalogue = TestCatalogue(kit: "\(folder)/kit")
        output = options.course.unusedHiddenTests(in: catalogue, grading: ["Lab2A"])
        XCTAssertEqual(output.count, 2)
        assertSaid(
            "Lab2B is not in this course, so these hidden tests are never graded: testOther", "at once: testLoose")
        XCTAssertEqual(options.course.unusedHiddenTests(in: catalogue, grading: []).count, 1)
    }

    func testMoodleDeadlineExtensionsApply() throws {
        try useCourse(course)
        let usual = "\"Monday, 8 February 2027, 11:59 PM\""
        let late = "\"Wednesday, 10 February 2027, 9:00 AM\""
        let extended = "Submitted - Extension granted until: Tuesday, 9 February 2027, 11:59 PM"
        try useRoster(
            """
            Identifier,Full name,Status,Due date,Grade,Last modified (submission),Last modified (grade)
            Participant 7,Jo,"\(extended)",\(usual),,\(late),-
            Participant 8,Al,Submitted,"Friday, 12 February 2027, 11:59 PM",,\(late),-
            Participant 9,Ed,Submitted,\(usual),,\(late),-
            """)
        try grade(["Jo_7", "Al_8", "Ed_9"].reduce(into: [:]) { $0["\($1)_assignsubmission_file/a.zip"] = "30" })
        XCTAssertEqual(try results(), ["Jo": "27", "Al": "30", "Ed": "24"])
    }

    func testAnAmbiguousTimeStopsTheCommand() throws {
        try useCourse(course)
        try useRoster("Username,submission_timestamp\nal,2/9/2027 10:00\n")
        assertProblem("\"2/9/2027 10:00\" of al is ambiguous") { try preview(two) }
        try useRoster("Username,submission_timestamp\nal,2/13/2027 10:00\njo,13/02/2027 10:00\n")
        try grade()
        XCTAssertEqual(try results(), ["al": "7", "jo": "15"])
    }

    func testFeedbackOfPreviousLabIsArchived() throws {
        options.writesFeedbackArchive = true
        try grade(["doejo_12_1_a.zip": "22"])
        let first = try XCTUnwrap(FileManager.default.contents(atPath: "\(grades)/feedback.zip"))
        part = "Lab2B"
        try grade()
        assertSaid("note: the feedback of Lab2A is now")
        XCTAssertEqual(FileManager.default.contents(atPath: "\(grades)/history/feedback-Lab2A.1.zip"), first)
    }

    /// The grades folder is the empty path in a dry run without `--to`.
    func testStoredPathResolvesWithoutGradesFolder() throws {
        XCTAssertEqual(
            try StoredPath("term.csv", from: "").resolved(from: ""),
            "\(FileManager.default.currentDirectoryPath)/term.csv")
    }

    /// The fixture is a grades folder in the legacy format, which stores results but no roster.
    func testLegacyGradesWithoutRosterStayUnchanged() throws {
        let stored = URL(fileURLWithPath: #filePath + "/../../../Project/Compatibility/Term").standardized.path
        try FileManager.default.copyItem(atPath: "\(stored)/Grades", toPath: grades)
        let expected = [
            "Kim Kato (kim)": "100 of 100", "Lee Lind (lee)": "80 of 100", "Max Moss (max)": "95 of 100",
            "Oda Ott (oda)": "excused",
        ]
        let scores = try text("Grades/scores.csv")
        XCTAssertEqual(try values(of: "MIT1"), expected)
        try merge([grades], to: "\(folder)/Merged")
        XCTAssertEqual(try text("Merged/scores.csv"), scores)
        try useRoster("github_username,name,Team\nkim,Kim Kato,red\nlee,Lee Lind,red\nmax,Max Moss,blue\n")
        try put("term.csv", header)
        options.adjustments = "\(folder)/term.csv"
        try grade(["kim/a": "22"])
        assertSaid("stale: MIT1 is from an earlier version, which did not store its roster")
        XCTAssertEqual(
            try lines("Grades/gradebook.csv").map { $0.split(separator: ",").last }, ["MIT1", "100", "80", "95"])
        XCTAssertEqual(try values(of: "MIT1"), expected)
        // The original input files give the same grades.
        try put("kit/Tests/MIT1MapReduce/1/T.swift")
        try put("kit/Tests/MIT2KVServer/2A/T.swift")
        options.course = try Course(ofKit: "\(folder)/kit", override: "\(stored)/course.ini")
        options.roster = try Roster("\(stored)/roster.csv")
        options.adjustments = "\(stored)/term.csv"
        options.names += ["MIT1"]
        try merge([], to: grades, assignment: "MIT1")
        assertSaid("no earlier grade of MIT1 changed")
        XCTAssertNil(try GradesFolder(grades).facts["MIT1"]?.earlier)
        XCTAssertEqual(try values(of: "MIT1"), expected)
    }
}
