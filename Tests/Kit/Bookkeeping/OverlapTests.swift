import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// Assignments that share parts. Jo's work is always 40 hours late for Lab2.
final class OverlapTests: ClassTestCase {
    private let course: String =
        "format = 3\nlate-hours = 72\nlate-penalty = 10% per day\n[Lab2]\ndeadline = 2027-02-08 12:00\n"

    override func setUpWithError() throws {
        try super.setUpWithError()
        try useCourse(course)
        profile = nil
        try download(["Lab2_jo_attempt_2027-02-10-04-00-00_a.zip": "30"])
    }

    /// - Parameter letters: the parts of Lab 2.
    private func choose(_ letters: String) {
        parts = letters.map { "Lab2\($0)" }
        part = letters.count == 1 ? "Lab2\(letters)" : "Lab2"
    }

    private func gradeInTurn(_ assignments: String...) throws {
        for letters in assignments {
            choose(letters)
            try grade()
        }
    }

    private func hours() throws -> [String] { try lines("Grades/late-hours.csv").map { String($0.drop { $0 != "," }) } }
    private func profiles() throws -> [Profile] { try current().all.map { $0.records[0].sheet.profile } }

    func testAnAddedPartSupersedesTheAssignmentAndKeepsItsSettings() throws {
        try useRoster("Username\njo\n")
        try gradeInTurn("AB")
        options.roster = nil
        choose("ABC")
        try preview()
        assertSaid("superseded: Lab2 is now Lab2A+Lab2B+Lab2C")
        try grade()
        assertSaid("changed: Lab2 of jo: 35 of 35 -> 40 of 40")
        XCTAssertEqual(try hours(), [",Lab2,used,left", ",40,40,32"])
        XCTAssertEqual(try lines("Grades/scores.csv").count, 2)
        try shell("test -f Grades/records/*.json && test ! -f Grades/reports/*.txt")
        try merge([grades], to: "\(folder)/Merged")
        XCTAssertEqual(try GradesFolder("\(folder)/Merged").retiredAssignments.map(\.key), ["Lab2A+Lab2B"])
        try gradeInTurn("AB")
        assertSaid("changed: Lab2 of jo: 40 of 40 -> 35 of 35")
        XCTAssertEqual(ran, [])
    }

    func testAnInterruptedGradingSupersedesNothing() throws {
        try gradeInTurn("AB", "ABC")
        try shell("rm Grades/facts/Lab2A+Lab2B+Lab2C.json")
        for _ in 1...2 { try merge([], to: grades) }
        assertSaid("unfinished: Lab2A+Lab2B+Lab2C")
        XCTAssertEqual(Array(try values(of: "Lab2").values), ["35 of 35"])
    }

    func testAShardThatSupersedesAnAssignmentKeepsItsRoster() throws {
        try useRoster("Username\njo\n")
        try gradeInTurn("AB")
        options.roster = nil
        choose("ABC")
        try grade(to: "\(folder)/Shard")
        try merge(["\(folder)/Shard"], to: grades)
        assertSaid("changed: Lab2 of jo: 35 of 35 -> 40 of 40", "import")
    }

    func testADryRunKnowsWhichPartsHaveNoTests() throws {
        options.course.testsOff = ["Lab2C/testMore"]
        try gradeInTurn("ABC")
        XCTAssertEqual(
            try GradesFolder(grades).resolve(Assignment(parts: parts ?? []), command: [part], column: nil).key,
            "Lab2A+Lab2B")
    }

    func testAColumnOfItsOwnKeepsAnAssignment() throws {
        try useRoster("Username,Checkpoint\njo,\n")
        try gradeInTurn("AB", "ABC")
        options.column = "Checkpoint"
        try gradeInTurn("AB")
        assertSaid("note: Lab2A+Lab2B and Lab2A+Lab2B+Lab2C both include Lab2A and Lab2B")
        options.column = nil
        try gradeInTurn("ABC", "AB")
        XCTAssertEqual(try hours().last, ",0,40,40,32")
    }

    func testANewColumnKeepsBothAssignmentsAndTheRoster() throws {
        try useRoster("Username,Final\njo,\n")
        try gradeInTurn("AB")
        options.roster = nil
        options.column = "Final"
        try gradeInTurn("ABC")
        XCTAssertEqual(try current().all.map(\.facts.column), [nil, "Final"])
    }

    func testTheRemedyBringsBackASupersededAssignment() throws {
        try useRoster("Username,Final\njo,\n")
        try gradeInTurn("AB", "ABC")
        assertSaid("grade Lab2 with a --roster-column of its own")
        options.column = "Final"
        try gradeInTurn("ABC")
        XCTAssertEqual(try current().all.map(\.assignment.title), ["Lab2", "Lab2"])
    }

    func testOutdatedPagesAndGradebooksAreReported() throws {
        try useRoster("Username\njo\n")
        try gradeInTurn("AB")
        try put("Grades/class.html", "")
        try gradeInTurn("ABC")
        assertSaid("class.html lacks these changes")
        options.roster = nil
        for facts in ["Grades/facts/Lab2A+Lab2B.json", "Grades/facts/Lab2A+Lab2B+Lab2C.json"] {
            try put(facts, text(facts).replacing("isWithdrawn\" : false", with: "isWithdrawn\" : true"))
        }
        for _ in 1...2 { try merge([], to: grades) }
        assertSaid("gradebook.csv holds grades of Lab2A+Lab2B+Lab2C, which no longer count")
    }

    func testATrialSpendsNothingAndCanBeWithdrawn() throws {
        try gradeInTurn("B", "AB")
        XCTAssertEqual(try hours(), [",Lab2B,Lab2,used,left", ",0,40,40,32"])
        assertSaid("note: Lab2 and Lab2B both include Lab2B", "set isWithdrawn to true")
        let facts: String = "Grades/facts/Lab2B.json"
        try put(facts, text(facts).replacing("isWithdrawn\" : false", with: "isWithdrawn\" : true"))
        try merge([], to: grades)
        assertSaid("withdrawn: Lab2B gives no grades")
        XCTAssertEqual(try hours(), [",Lab2,used,left", ",40,40,32"])
        try gradeInTurn("B")
        XCTAssertEqual(try current().all.count, 2)
    }

    func testACheckpointWithItsOwnDeadlineSpendsItsOwnHours() throws {
        try useCourse(course + "[Lab2A]\ndeadline = 2027-02-10 00:00")
        try gradeInTurn("A", "AB")
        assertSaid("each gives a grade and spends late hours")
        XCTAssertEqual(try hours().last, ",40,4,44,28")
    }

    func testAnAssignmentFollowsTheProfileOfTheCourseOrElseOfTheFolder() throws {
        try gradeInTurn("A")
        try useCourse("format = 3\nprofile = strict")
        try gradeInTurn("B")
        assertSaid("Lab2B is graded with strict, and the last assignment keeps standard")
        profile = .mit
        try gradeInTurn("C")
        profile = nil
        try useCourse("format = 3")
        try gradeInTurn("D")
        assertSaid("Lab2D uses mit, like the last assignment")
        XCTAssertEqual(try profiles(), [.standard, .strict, .mit, .mit])
    }

    func testNamingSomePartsLeavesTheWholeLabAlone() throws {
        try useRoster("Username\njo\n")
        for order in [["ABC", "AB"], ["AB", "ABC"]] {
            try shell("rm -rf Grades")
            for letters in order {
                command = letters == "AB" ? ["Lab2A", "Lab2B"] : nil
                try gradeInTurn(letters)
            }
            assertSaid("both include Lab2A and Lab2B")
            try merge([], to: grades)
            XCTAssertEqual(try lines("Grades/gradebook.csv"), ["Username,Lab2A+Lab2B,Lab2", "jo,35,40"])
        }
    }

    func testAPartPaysForTheHoursThatItsLabDidNotNeed() throws {
        try put("Grades/adjustments.csv", "student,assignment,kind,value,reason\njo,Lab2,extension,2 days,flu")
        try gradeInTurn("AB", "A")
        XCTAssertEqual(try hours(), [",Lab2A,Lab2,used,left", ",40,0,40,32"])
        try shell("grep -q '40 used here, 0 used earlier, 32 of 72' Grades/reports/Lab2A/*")
    }

    /// A release wrote the fixture. Lab3 gained a part, Lab4A was withdrawn, and `Lab2A Lab2B` wrongly superseded Lab2,
    /// which has no penalty but took the hours that Jo needed for Lab3.
    func testAStoredFolderChangesOnlyWhereItWasWrong() throws {
        let stored = URL(fileURLWithPath: #filePath + "/../../../Project/Compatibility/Overlaps").standardized.path
        try FileManager.default.copyItem(atPath: stored, toPath: grades)
        options.course = Course()
        try merge([], to: grades)
        assertSaid("superseded: Lab3 is now Lab3A+Lab3B", "withdrawn: Lab4A")
        XCTAssertEqual(
            output.filter { $0.hasPrefix("changed:") },
            [
                "changed: Lab2 of jo: no grade -> 40 of 40 (the assignment is no longer superseded)",
                "changed: Lab3 of jo: 35 of 35, adjusted to 33 -> 35 of 35, open "
                    + "(the late hours used on earlier assignments "
                    + "changed)",
            ])
        try merge([], to: grades)
        assertDidNotSay("changed:")
    }

    func testARestoredGradeIsListedWhicheverCommandComesFirst() throws {
        let stored = URL(fileURLWithPath: #filePath + "/../../../Project/Compatibility/Overlaps").standardized.path
        for letters in ["AB", "ABC"] {
            try shell("rm -rf Grades")
            try FileManager.default.copyItem(atPath: stored, toPath: grades)
            command = letters == "AB" ? ["Lab2A", "Lab2B"] : nil
            isForced = true
            try gradeInTurn(letters)
            assertSaid("Lab2 of jo: no grade -> 40 of 40 (the assignment is no longer superseded)")
        }
    }

    private func gradeTheLabAndTwoOfItsParts() throws {
        command = nil
        try gradeInTurn("ABC")
        command = ["Lab2A", "Lab2B"]
        try gradeInTurn("AB")
    }

    func testAssignmentsWithOneTitleAreMatchedSeparately() throws {
        try useRoster("Username\njo\nal\n")
        try gradeTheLabAndTwoOfItsParts()
        let labels = try lines("Grades/matching.csv").dropFirst().map { $0.prefix { $0 != "," } }
        XCTAssertEqual(labels.sorted(), ["Lab2A+Lab2B", "Lab2A+Lab2B+Lab2C"])
        for (label, rows) in [("Lab2A+Lab2B", ["jo,,40", "al,35,"]), ("Lab2", ["jo,,", "al,35,40"])] {
            try put(
                "Grades/matching.csv",
                "assignment,submission,student\n\(label),Lab2_jo_attempt_2027-02-10-04-00-00_a,al")
            for _ in 1...3 { try confirming { try merge([], to: grades) } }
            XCTAssertEqual(try lines("Grades/gradebook.csv").suffix(2), rows)
        }
    }

    func testAMergeChoosesAnAssignmentByTheNameThatItShows() throws {
        try useRoster("Username\njo\n")
        try gradeTheLabAndTwoOfItsParts()
        try useRoster("Username\njo\nal\n")
        try merge([], to: grades, assignment: "Lab2")
        assertSaid("no submission: al")
    }
}
