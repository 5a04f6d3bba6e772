import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// The instructor is warned when an adjustment or a stored option may be outdated.
final class OutdatedInputTests: ClassTestCase {
    private let course: String = "late-penalty = 10% per day\n[Lab2A]\ndeadline = 2027-02-08\n"
    private var warnings: [String] { output.filter { $0.contains(/^(check|open):/) } }

    func testManualTimeWarnsWhenSubmissionChanges() throws {
        try useCourse(course)
        try useRoster(canvas())
        try adjust("jdoe,Lab2A,submitted,2027-02-09 08:00,shown in Canvas")
        try grade(["doejo_LATE_12_1_a.zip": "22"])
        try grade(["doejo_LATE_12_2_a.zip": "22"])
        XCTAssertEqual(warnings, [], "The work is the same.")
        let warning = "adjustments.csv:2: the row was written for another submission"
        try preview(["doejo_LATE_12_3_a.zip": "30"])
        assertSaid(warning)
        try grade()
        try merge([], to: grades)
        assertSaid(warning)
        try adjust("jdoe,Lab2A,submitted,2027-02-09 08:00,the first upload counts")
        try grade()
        XCTAssertEqual(warnings, [])
    }

    func testManualScoreWarnsWhenMaximumChanges() throws {
        try useCourse(course)
        try useRoster(canvas())
        try adjust("aroe,Lab2A,score,30,oral exam")
        try grade(["doejo_12_1_a.zip": "30"])
        options.course.partPoints["Lab2A"] = 60
        try merge([], to: grades)
        assertSaid(
            "adjusted to 30 of 30 -> no submission, adjusted to 30 of 60, open (the points changed)",
            "without 1 open grade", "written for a maximum of 30 points, not 60")
        XCTAssertEqual(try lines("Grades/changes.csv").last?.suffix(6), ",30,15")
        options.course.partPoints = [:]
        try merge([], to: grades)
        XCTAssertEqual(warnings, [])
        try useRoster(canvas().replacing("30.00", with: "10.00"))
        try merge([], to: grades)
        assertSaid("in the gradebook, 30 -> 10 (the gradebook's maximum changed)")
    }

    func testManualScoreWarnsOnNewSubmissionOrAboveMaximum() throws {
        try useRoster("Username\nal\ned\n")
        try adjust("ed,Lab2A,score,0,nothing handed in\nal,Lab2A,score,300,oral exam")
        try grade(["al/a": "22"])
        assertSaid("adjustments.csv:3: the score is above the maximum of 30")
        XCTAssertEqual(warnings.count, 1)
        try grade(["al/a": "22", "ed/a": "30"])
        assertSaid("open: Lab2A of ed: \(grades)/adjustments.csv:2: the row was written for missing work")
    }

    func testGradingWithoutTheCourseFileSaysThatTheDeadlineIsLost() throws {
        try useCourse(course)
        try grade(["al/a": "22"])
        options.course = Course()
        try grade()
        assertSaid("there is no course file here, so Lab2A loses its deadline")
    }

    func testDeletedAdjustmentsAndMatchingFallBackToBackups() throws {
        try useRoster("Username\nal\n")
        try adjust("al,Lab2A,points,-5,style")
        try put("Grades/matching.csv", "submission,student\nx,al")
        try grade(["x/a": "30"])
        try shell("rm Grades/adjustments.csv Grades/matching.csv")
        try merge([grades], to: "\(folder)/Merged")
        XCTAssertEqual(try values(of: "Lab2A", in: "\(folder)/Merged"), ["al": "25 of 30"])
        try merge([], to: grades)
        assertSaid("adjustments.csv is gone", "matching.csv is gone", "no earlier grade of Lab2A changed")
        XCTAssert(try text("Grades/matching.csv").contains("x,al"))
        try adjust("")
        XCTAssertEqual(try values(of: "Lab2A"), ["al": "30 of 30"])
    }

    func testStoredOptionIsReportedAndCanBeRemoved() throws {
        try useRoster("Username,Team\nal,red\njo,red\n")
        options.sharesWithTeams = true
        try grade(["al/a": "30"])
        options.sharesWithTeams = false
        try grade()
        assertSaid("Lab2A keeps --teams")
        try shell("sed -i.old /sharesWithTeams/d Grades/facts/Lab2A.json")
        XCTAssertEqual(try values(of: "Lab2A"), ["al": "30 of 30"])
    }

    func testRemovedSafetyCapRevertsToDefault() throws {
        try useCourse("safety-cap = 10")
        try grade(["al/a": "30"])
        try useCourse("format = 3")
        for _ in 1...2 { try merge([], to: grades) }
        XCTAssertEqual(try current().all[0].records[0].sheet.safetyCap, Profile.defaultSafetyCap)
    }

    func testInheritedAdjustmentsFileIsReported() throws {
        try put("term.csv", "student,assignment,kind,value,reason\n")
        options.adjustments = "\(folder)/term.csv"
        try grade(["al/a": "30"])
        options.adjustments = nil
        part = "Lab2B"
        try grade()
        assertSaid("Lab2B uses \(folder)/term.csv, like the last assignment")
    }

    func testAStaleGradebookIsReportedUntilItIsWritten() throws {
        try useRoster(canvas())
        for name in ["Lab2A", "Lab2B"] {
            part = name
            try grade(["doejo_12_1_a.zip": "22"])
        }
        options.roster = nil
        try adjust("12,Lab2A,points,5,appeal")
        for (name, isStale) in [(nil, true), (nil, true), ("Lab2A", false), (nil, false)] {
            try merge([], to: grades, assignment: name)
            XCTAssertEqual(output.contains { $0.contains("gradebook.csv lacks the changes of Lab2A") }, isStale)
        }
    }

    func testARecordWithAnUnknownProfileIsRefused() throws {
        try grade(["al/a": "22"])
        try put("Grades/records/al.json", text("Grades/records/al.json").replacing("standard", with: "standard 9"))
        assertProblem("al.json was graded with standard 9", "Update the kit") { try merge([], to: grades) }
    }

    func testBlankFolderCountsAsNoSubmission() throws {
        try useRoster("Username\nal\ned\njo\n")
        try grade(["al/a": "30", "ed/lab.zip": "", "jo/comments.txt": "", "jo/files/.DS_Store": "Bud1"])
        assertSaid("no submission: jo", "no grade: ed: refused")
    }

    /// The fixture is a grades folder from an earlier release. Its roster was exported after grading, so Al's late
    /// penalty depends on a stored submission time.
    func testFolderFromEarlierReleaseKeepsItsGrades() throws {
        let stored = URL(fileURLWithPath: #filePath + "/../../../Project/Compatibility/Facts").standardized.path
        try FileManager.default.copyItem(atPath: stored, toPath: grades)
        try useCourse(course)
        XCTAssertEqual(try values(of: "Lab2A"), ["al": "19 of 30", "ed": "25 of 30", "jo": "24 of 30"])
        options.course.partPoints["Lab2A"] = 60
        try preview(["al/a": "22", "jo/a": "0"])
        assertSaid("written for another submission", "written for a maximum of 30 points, not 60")
        options.course.partPoints = [:]
        for isFirst in [true, false] {
            isForced = isFirst
            try grade(["al/a": "22", "jo/a": "30"])
        }
        XCTAssertFalse(warnings.contains { $0.contains("was written for") })
        XCTAssertEqual(
            try text("Grades/scores.csv"),
            try String(contentsOfFile: "\(stored)/scores.csv", encoding: .utf8).replacing(
                "standard 3", with: "standard"))
        for file in ["gradebook.csv", "changes.csv"] {
            XCTAssert(
                FileManager.default.contentsEqual(atPath: "\(grades)/\(file)", andPath: "\(stored)/\(file)"), file)
        }
    }
}
