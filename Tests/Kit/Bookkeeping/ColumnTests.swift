import XCTest

@testable import Bookkeeping

/// Which column gets an assignment's grades, and when that needs attention.
final class ColumnTests: ClassTestCase {
    private func use(_ titles: String..., cells: String = "") throws {
        let worths = titles.map { _ in ",60" }.joined()
        try useRoster(
            "Student,ID,Section,\(titles.joined(separator: ","))\nPoints Possible,,\(worths)\nJo,12,A,\(cells)")
    }

    private func assertGoes(into title: String, isDoubted: Bool, line: UInt = #line) throws {
        try grade(["jo_12_1_a.zip": "30"])
        XCTAssertEqual(attention.contains { $0.hasPrefix("column:") }, isDoubted, "\(output)", line: line)
        XCTAssertEqual(output.last?.contains("is not ready"), isDoubted, "\(output)", line: line)
        if !codes().isEmpty { try confirming { try grade() } }
        XCTAssertEqual(try lines("Grades/gradebook.csv")[0], "Student,ID,Section,\(title)", line: line)
    }

    func testATitleMayHaveASubtitle() throws {
        let cases: [(titles: [String], chosen: String, isDoubted: Bool)] = [
            (["Lab 2A: Election (5)", "Lab 2AB: X (6)"], "Lab 2A: Election (5)", false),
            (["Lab 2A - Election (5)", "Lab 2A (6)"], "Lab 2A (6)", false),
            (["Lab 2A: Code (5)", "Lab 2A: Essay (6)"], "Lab2A", true),
            (["Lab 2A essay (5)", "Quiz (6)"], "Lab2A", true), (["Lab 2 (5)", "Lab2A+Lab2B (6)"], "Lab2A", false),
        ]
        for (titles, chosen, isDoubted) in cases {
            try shell("rm -rf Grades")
            try use(titles[0], titles[1])
            try assertGoes(into: chosen, isDoubted: isDoubted)
        }
    }

    func testNoOtherColumnIsUsedUntilItIsNamed() throws {
        try use("Lab 2A (5)")
        try assertGoes(into: "Lab 2A (5)", isDoubted: false)
        for cells in ["", "60"] {
            try use("Lab 2A (6)", cells: cells)
            try assertGoes(into: "Lab 2A (5)", isDoubted: true)
            assertSaid("is not ready; settle the lines")
        }
        options.column = "Lab2A"
        try assertGoes(into: "Lab 2A (6)", isDoubted: false)
        try use("Lab 2A (6)", "Election (7)", cells: "60")
        options.column = "Election"
        try assertGoes(into: "Election (7)", isDoubted: false)
        assertSaid("Clear that column")
    }

    func testAnOldExportDoesNotResetTheMaximumInSilence() throws {
        try put("old.csv", "Student,ID,Section,Lab 2A (5)\nPoints Possible,,,6\nJo,12,A,")
        try shell("touch -t 202001010000 old.csv")
        try use("Lab 2A (5)")
        try assertGoes(into: "Lab 2A (5)", isDoubted: false)
        options.roster = try Roster("\(folder)/old.csv")
        try grade()
        try assertGoes(into: "Lab 2A (5)", isDoubted: true)
    }

    func testAColumnThatTheFirstImportCreatedNeedsNoNewRoster() throws {
        try use("Lab 2B (4)")
        for name in ["Lab2B", "Lab2A"] {
            part = name
            try grade(["jo_12_1_a.zip": "30"])
        }
        try use("Lab 2B (4)", "Lab2A (5)", cells: "60,30")
        try merge([], to: grades)
        options.roster = nil
        try merge([], to: grades, assignment: "Lab2A")
        assertSaid("in the column \"Lab2A (5)\"; \(grades)/gradebook.csv is empty")
    }

    func testEqualCellsSayNothingAboutAColumn() throws {
        for cells in [",", "60,60"] {
            try use("Lab 2A (5)", "Quiz (6)", cells: cells)
            try assertGoes(into: "Lab 2A (5)", isDoubted: false)
        }
    }

    func testAColumnThatWouldLoseTheNumbersGetsNone() throws {
        let rosters = [
            "Student,ID,Section,Lab 2A: Final Grade (5)\nPoints Possible,,,60\nJo,12,A,":
                "which Canvas does not import",
            "Username,Last Access\njo,": "would import as text",
        ]
        for (roster, warning) in rosters {
            try shell("rm -rf Grades")
            try useRoster(roster)
            try grade(["jo/a": "30"])
            assertSaid(warning, "is not ready")
            XCTAssertNil(try? text("Grades/gradebook.csv"))
        }
    }

    func testColumnsThatCanvasDoesNotFill() throws {
        let cases = [
            ("Lab 2A (5)", "0.00", "", "which is worth 0 points"), ("Lab 2A (5)", "60", "N/A", "until you assign"),
        ]
        for (title, worth, cell, warning) in cases {
            try shell("rm -rf Grades")
            try useRoster("Student,ID,Section,\(title)\nPoints Possible,,,\(worth)\nJo,12,A,\(cell)\nAl,13,A,")
            try grade(["jo_12_1_a.zip": "30", "al_13_1_a.zip": "30"])
            assertSaid(warning, cell.isEmpty ? "is not ready" : "; import")
            try confirming { try grade() }
            XCTAssertEqual(try lines("Grades/gradebook.csv")[1], "Points Possible,,,\(worth.prefix { $0 != "." })")
        }
    }

    func testAMoveFromAColumnWithoutANumber() throws {
        let cases: [(chosen: String?, before: String, after: String)] = [
            (nil, "Lab2A", "Election"), ("Raft", "Raft", "Election"),
            (nil, "Lab 2A: Election", "Lab 2A: Election,Lab 2A"), (nil, "Name,Lab2A", "Name"),
        ]
        for (chosen, before, after) in cases {
            try shell("rm -rf Grades")
            for titles in [before, after] {
                try useRoster("Username,\(titles)\njo,\n")
                options.column = titles == before ? chosen : nil
                try grade(["jo/a": "30"])
            }
            assertSaid(after.contains("Lab 2A") ? "column: " : "an earlier roster had that column")
            options.column = chosen ?? "Lab 2A"
            for _ in 1...2 { try grade() }
            XCTAssertEqual(attention, [], after)
        }
    }

    func testAClassListLeavesTheColumnKnown() throws {
        try use("Lab 2A (5)")
        try grade(["jo_12_1_a.zip": "30"])
        try useRoster("Name,Canvas ID\nJo,12\n")
        try grade()
        try use("Election (5)")
        try assertGoes(into: "Election (5)", isDoubted: false)
    }

    func testAColumnThatHoldsAnotherAssignmentIsRefused() throws {
        try use("Lab 2A (5)", "Lab 2B (6)")
        try assertGoes(into: "Lab 2A (5)", isDoubted: false)
        try use("Lab 2B (5)", "Lab 2A (6)", cells: "60")
        part = "Lab2B"
        assertProblem("holds the grades of Lab2A") { try preview() }
        options.column = "Lab 2B"
        try grade()
        assertNeedsAttention("which holds Lab2A")
    }

    func testAnOlderFolderKeepsItsColumn() throws {
        let cases = [
            ("Lab 2A (5)", "Election (5)", "Election (5)"), ("Lab 2A - Survey (5)", "Lab 2A - Survey (5)", "Lab2A"),
        ]
        for (before, after, chosen) in cases {
            try shell("rm -rf Grades")
            try use(before)
            try grade(["jo_12_1_a.zip": "30"])
            var facts = try JSONDecoder().decode(Facts.self, from: Data(text("Grades/facts/Lab2A.json").utf8))
            facts.lastColumn = nil
            try JSONEncoder().encode(facts).write(to: URL(fileURLWithPath: "\(grades)/facts/Lab2A.json"))
            try put(
                "Grades/history/state.json", text("Grades/history/state.json").replacing(#""format" : 2,"#, with: ""))
            try use(after)
            try assertGoes(into: chosen, isDoubted: chosen != after)
        }
    }

    func testDamagedPointsPossible() throws {
        for row in ["", "Points Possible,,,", "Points,,,60", "Points Possible,,60,5"] {
            try shell("rm -rf Grades")
            try useRoster("Student,ID,Section,Lab 2A (5)\n\(row)\nJo,12,A,")
            try assertGoes(into: "Lab 2A (5)", isDoubted: true)
        }
    }

    func testAKnownMaximumOutlastsADamagedRow() throws {
        try use("Quiz (4)", "Lab 2A (5)")
        try grade(["jo_12_1_a.zip": "30"])
        for row in ["60,", ",10"] {
            try useRoster("Student,ID,Section,Quiz (4),Lab 2A (5)\nPoints Possible,,,\(row)\nJo,12,A,,")
            try assertGoes(into: "Lab 2A (5)", isDoubted: true)
            XCTAssertEqual(try lines("Grades/gradebook.csv").dropFirst(), ["Points Possible,,,60", "Jo,12,A,60"])
        }
        try useRoster("Student,ID,Section,Quiz (4),Lab 2A (5)\nPoints Possible,,,,20\nJo,12,A,,")
        try grade()
        assertSaid("put 0 into")
        try useRoster("Student,ID,Section,Quiz (4),Lab 2A (5)\nPoints Possible,,,0,10\nJo,12,A,,")
        try assertGoes(into: "Lab 2A (5)", isDoubted: false)
    }

    func testAChangeShowsOnlyTheValuesThatDiffer() throws {
        try useCourse("seeds = 1")
        try use("Lab 2A (5)")
        try grade(["jo_12_1_a.zip": "30"])
        options.course.testPoints["Lab2A/testPublic"] = 12
        try merge([], to: grades)
        XCTAssertEqual(
            output.filter { $0.contains("Jo") },
            ["changed: Lab2A of Jo (12): 30 of 30 -> 20 of 20 (the points changed)"])
        assertDidNotSay("jo_12_1_a")
        try useRoster("Student,ID,Section,Lab 2A (5)\nPoints Possible,,,50\nJo,12,A,")
        try merge([], to: grades)
        assertSaid("changed: Lab2A of Jo (12): in the gradebook, 60 -> 50 (the gradebook's maximum changed)")
    }
}
