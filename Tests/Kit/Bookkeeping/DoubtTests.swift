import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// Each line that needs action holds something back, until one row or option settles it. `TermTests` has more causes.
final class DoubtTests: ClassTestCase {
    private let work = ["doejo_12_1_a.zip": "30", "roeal_13_2_a.zip": "22"]

    /// The last cell of each student's row in the gradebook.
    private func cells(skipping headers: Int = 2) throws -> [String] {
        try lines("Grades/gradebook.csv").dropFirst(headers).map { $0.components(separatedBy: ",").last ?? "" }
    }

    func testOneConfirmationAcceptsABonusUntilItChanges() throws {
        try useRoster(canvas())
        try adjust("12,2A,points,9,contest", "13,2A,points,9,contest")
        try grade(work)
        XCTAssertEqual(try cells(), [])
        XCTAssertEqual(Set(codes()).count, 1)
        try confirming { try grade() }
        XCTAssertEqual(try cells(), ["39", "31"])
        try useRoster(canvas(["39", "31", ""]))
        try adjust("14,2A,score,0,missing", "12,2A,points,9,contest", "13,2A,points,90,contest")
        try merge([grades], to: "\(folder)/Merged")
        XCTAssertEqual(attention.filter { $0.hasPrefix("check:") }.map { $0.contains("Roe") }, [true], "\(output)")
    }

    func testAWrongCodeSettlesNothing() throws {
        try useRoster(canvas())
        try adjust("12,2A,points,500,typo")
        try confirming(["0123abcd"]) { try grade(work) }
        XCTAssertEqual(try cells(), ["22"])
        assertSaid("unused: --confirm 0123abcd settles nothing")
        let right = codes()
        for _ in 1...2 {
            try confirming(right + ["0123abcd"]) { try grade() }
            XCTAssertEqual(output.filter { $0.contains("--confirm") }.map { $0.contains("0123abcd") }, [true])
        }
        assertProblem("neither a code nor a hidden test") { try confirming(["0123"]) { try grade() } }
    }

    func testACodeThatOnlyThePlanAsksForIsKept() throws {
        options.skippedTests = ["testOther belongs to no part."]
        try grade(work)
        try preview()
        options.confirmed = codes()
        let (planned, real) = (try GradesFolder(grades), try GradesFolder(grades))
        let plan = try ClassGrades(planned, about: planned.assignments, options: options, download: [])
        output = try ClassGrades(real, about: real.assignments, options: options).publish(after: plan)
        assertDidNotSay("settles nothing")
        options.confirmed = []
        try preview()
        XCTAssertEqual(obstacles, [])
    }

    func testAReferenceThatDoesNotBuildStopsGradingUntilThatIsConfirmed() throws {
        let doubt = ["no hidden test was checked against the reference: it does not build"]
        try grade(work)
        let records = try GradesFolder(grades)
        XCTAssertThrowsError(try records.checkHiddenTests(doubt, options: options)) {
            output = ["Needs attention:", "\($0)"]
        }
        try confirming {
            try records.checkHiddenTests(doubt, options: options)
            output = try ClassGrades(records, about: records.assignments, options: options).publish()
        }
        assertDidNotSay("settles nothing")
        XCTAssertNoThrow(try GradesFolder(grades).checkHiddenTests(doubt, options: options))
    }

    func testTheClassPageMarksAnOpenGradeAndNamesTheCommandThatConfirms() throws {
        func page() throws -> String { ClassPage.html(title: "", of: try current()) }
        try useRoster(canvas())
        try adjust("12,2A,points,9,contest")
        try grade(work)
        XCTAssert(try page().contains(/1 submission with an open grade:.*Doe, Jo \(12\)<\/a> <\/span><br>/))
        XCTAssertEqual(try page().matches(of: /<span>(\w+),.*>open<\/span>/).map(\.1), ["Doe"])
        output = try current().pageNotices
        assertNeedsAttention("or run labs merge \(grades) --to \(grades) --confirm ")
        try confirming { try merge([], to: grades) }
        XCTAssertFalse(try page().contains(/open grade|>open</))
    }

    func testAnUnexpectedChangeIsConfirmedEachTime() throws {
        try useRoster("Username\njo\n")
        for _ in 1...2 {
            try adjust("jo,2A,points,-5,style")
            try grade(["jo/a": "30"])
            try confirming { try grade() }
            try adjust()
            try grade()
            XCTAssertEqual(try cells(skipping: 1), ["25"])
            try confirming { try grade() }
            XCTAssertEqual(try cells(skipping: 1), ["30"])
        }
    }

    func testAnExcuseThatComesBackIsInDoubt() throws {
        try useRoster("Username\njo\n")
        try adjust("jo,2A,excused,,illness")
        try grade(["jo/a": "30"])
        try adjust()
        try grade()
        try confirming { try grade() }
        XCTAssertEqual(try cells(skipping: 1), ["30"])
        try adjust("jo,2A,excused,,illness")
        try grade()
        assertNeedsAttention("applied again")
        XCTAssertEqual(try cells(skipping: 1), ["30"])
        try confirming { try grade() }
        XCTAssertEqual(try cells(skipping: 1), ["EX"])
    }

    func testOneRowAcceptsAllMatchesByName() throws {
        try useRoster("Username,Name\njd,Jo Doe\nar,Al Roe\nep,Ed Poe\n")
        try grade(["Jo Doe/a": "30", "lab-ar-final/a": "22", "ep/a": "22"])
        XCTAssertEqual(try cells(skipping: 1), ["", "", "22"])
        assertNeedsAttention("`all,Lab2A,matched,by name,REASON`")
        try adjust("all,Lab2B,matched,by name,checked")
        try grade()
        XCTAssertEqual(try cells(skipping: 1), ["", "", "22"])
        try adjust("all,Lab2A,matched,by name,checked")
        try grade()
        XCTAssertEqual(try cells(skipping: 1), ["30", "22", "22"])
        try adjust("jd,Lab2A,matched,by name,checked")
        assertProblem(":2: write `all,Lab2A,matched") { try grade() }
    }

    func testAnAttemptPastTheLimitExportsNoZero() throws {
        try useCourse("[Lab2A]\ndeadline = 2027-02-08\nlate-limit = 1 day\n")
        try useRoster("Username\njo\n")
        try grade(["07", "12"].reduce(into: [:]) { $0["Lab2A_jo_attempt_2027-02-\($1)-10-00-00_a.zip"] = "30" })
        XCTAssertEqual(try cells(skipping: 1), [""])
    }

    func testTheLateHoursOfAMissingAssignmentOpenOnlyLateWork() throws {
        try useCourse(
            "late-hours = 48\nlate-penalty = 10%\n[Lab2B]\ndeadline = 2027-02-01\n[Lab2A]\ndeadline = 2027-02-08\n")
        try useRoster("Username,submission_timestamp\njo,2027-02-09\nal,2027-02-07\n")
        try grade(["jo/a": "30", "al/a": "22"])
        XCTAssertEqual(try cells(skipping: 1), ["", "22"])
        try confirming { try grade() }
        XCTAssertEqual(try cells(skipping: 1), ["30", "22"])
    }

    func testADoubtAboutTheClassStopsTheCommandAndOneAboutAStudentDoesNot() throws {
        try useRoster(canvas())
        try adjust("12,2A,points,-1,style", "12,2A,points,-1,style")
        try preview(work)
        assertNeedsAttention("the row repeats line 2")
        XCTAssertEqual(obstacles, [])
        options.skippedTests = ["testOther belongs to no part."]
        try useCourse("[hidden points]\ntestGone = 5\nLab2B/testLater = 5\n")
        try preview()
        XCTAssertEqual(obstacles.map { $0.contains(/testGone|testOther/) }, [true, true])
        try confirming { try preview() }
        XCTAssertEqual(obstacles, [])
    }

    func testAHiddenTestOfALaterPartIsNoDoubtIfGradingHasSeenIt() throws {
        try put("exam/T.swift", "class Lab2BExam: LabTestCase {\n    func testLater() {}\n}")
        try useCourse("[hidden points]\ntestLater = off\n")
        let withoutFolder = options.course
        options.course = try Course(ofKit: "\(folder)/kit", override: nil, hidden: ["\(folder)/exam"])
        try grade(["jo/a": "30"])
        options.course = withoutFolder
        try merge([], to: grades)
        XCTAssertEqual(attention, [])
    }

    func testACopyOfTheAdjustmentsIsNamed() throws {
        try useRoster(canvas())
        try adjust("12,2A,points,-1,style")
        try grade(work)
        try shell("mv Grades/adjustments.csv Grades/adjustments-new.csv")
        try merge([], to: grades)
        assertSaid("adjustments-new.csv is not read", "adjustments.csv is gone", "is not ready")
    }

    func testARowInAnotherAssignmentsFileOpensItsGrade() throws {
        try useRoster("Username\njo\nal\n")
        try adjust()
        try grade(["jo/a": "30", "al/a": "22"])
        try put("other.csv", "student,assignment,kind,value,reason\njo,2A,points,-5,style\n")
        (part, options.adjustments) = ("Lab2B", "\(folder)/other.csv")
        try grade()
        assertNeedsAttention("other.csv:2: Lab2A does not read this file")
        XCTAssertEqual(try current().all[0].listed.filter { $0.state != nil }.map(\.student), ["jo"])
        try adjust("jo,2A,points,-5,style")
        try grade()
        XCTAssertEqual(attention, [])
        XCTAssertEqual(try values(of: "Lab2A")["jo"], "25 of 30")
    }

    func testMissingWorkAnEditedCellAndACheckpointHoldNothingBack() throws {
        try useCourse("[Lab2A]\ndeadline = 2027-02-01\n[Lab2]\ndeadline = 2027-02-08\n")
        try useRoster(canvas(["27", "", ""]))
        try grade(work)
        assertSaid("kept: Doe", "no submission: Poe", "; import")
        XCTAssertEqual(attention, [])
        (part, parts) = ("Lab2", ["Lab2A", "Lab2B"])
        try useRoster(canvas(["27", "22", ""]))
        try grade(work)
        assertSaid("both include Lab2A", "; import")
        XCTAssertEqual(attention, [])
    }

    func testTheDeadlineOfAPartIsADoubtOnlyIfLatenessCostsPoints() throws {
        (part, parts) = ("Lab2", ["Lab2A", "Lab2B"])
        try useRoster(canvas())
        for (setting, count) in [("", 0), ("late-penalty = 10%\n", 1), ("late-limit = 1 day\n", 1)] {
            try useCourse("[Lab2A]\ndeadline = 2027-02-01\n" + setting)
            try preview(work)
            XCTAssertEqual(obstacles.filter { $0.hasPrefix("no deadline:") }.count, count, setting)
        }
    }

    func testWithoutAFreshRosterTheFileHasOnlyTheChangedRows() throws {
        try useRoster(canvas())
        try grade(work)
        try adjust("13,2A,points,1,appeal")
        try grade()
        XCTAssertEqual(try cells(), ["23"])
        assertSaid("only the changes since the last import")
        try useRoster(canvas())
        try merge([], to: grades)
        XCTAssertEqual(try cells(), ["30", "23"])
        XCTAssertFalse(FileManager.default.fileExists(atPath: "\(grades)/history/gradebook-all.csv"))
    }

    func testNoRowIsLostIfTheInstructorImportsOnlyAtTheEnd() throws {
        func whole() throws -> [String] {
            try lines("Grades/history/gradebook-all.csv").dropFirst(2).map { String($0.suffix(2)) }
        }
        try useRoster(canvas())
        try adjust("13,2A,points,500,typo")
        try grade(work)
        try merge([], to: grades)
        XCTAssertEqual(try cells(), ["30"])
        XCTAssertEqual(output.last?.hasSuffix("has not changed, so import it only if you have not yet"), true)
        try adjust("13,2A,points,5,appeal")
        for _ in 1...2 {
            try merge([], to: grades)
            XCTAssertEqual(try [cells(), whole()], [["27"], ["30", "27"]])
            assertSaid("use \(grades)/history/gradebook-all.csv instead")
        }
        // A row whose grade has been opened stays in neither file.
        try adjust("13,2A,points,5,appeal", "13,2A,points,5,appeal")
        try merge([], to: grades)
        XCTAssertEqual(try [cells(), whole()], [[], ["30"]])
        assertSaid("is not ready")
    }

    func testACorrectionInAMatchingThatIsNotReadHoldsTheExport() throws {
        try useRoster("Username\nal\nbo\n")
        options.matching = "\(folder)/mine.csv"
        try grade(["al/a": "30"])
        XCTAssertEqual(attention, [])
        try put("Grades/matching.csv", "assignment,submission,student,proposed,evidence\nLab2A,al,bo,al,\n")
        try grade()
        assertSaid("Move its 1 correction there.", "is not ready")
        try put("Grades/matching.csv", "Lab2A,al,bo,al,\n")
        try grade()
        assertSaid("It may hold corrections, but it cannot be read", "has no header", "is not ready")
        try confirming { try grade() }
        XCTAssertEqual(attention, [])
    }

    func testAPartOfMITsTrackFindsTheColumnWithMITsName() throws {
        for part in ["Lab3KVRaft/3A", "MIT3Raft/3A"] { try put("kit/Tests/\(part)/Tests.swift") }
        (part, options.names) = ("MIT3A", ["Lab3A", "MIT3A"])
        try useRoster(canvas().replacing("Lab 2A", with: "Lab 3A: Leader Election"))
        try useCourse("labs = MIT3, Lab3")
        options.testOptions = [:]
        try preview(work)
        XCTAssertEqual(obstacles.map { $0.contains("also has \"Lab 3A: Leader Election (77)\"") }, [true])
        try useCourse("labs = MIT3")
        try grade()
        assertSaid("in the column \"Lab 3A: Leader Election (77)\"; import")
    }
}
