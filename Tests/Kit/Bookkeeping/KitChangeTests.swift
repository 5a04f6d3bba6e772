import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// What happens to a folder of grades when the kit changes.
final class KitChangeTests: ClassTestCase {
    private let stored = URL(fileURLWithPath: #filePath + "/../../../Project/Compatibility").standardized.path
    private let work = ["al/a": "30", "jo/a": "22"]

    private func useKit(_ source: String) throws {
        try put("kit/Sources/Rules/Rule.swift", source)
        let graders = Graders(folders: ["Sources/Rules", "Tests/Lab2Raft/2A"], in: "\(folder)/kit")
        basis = .init(submission: "", tests: "1", graders: graders, kit: source, seeds: "1", limits: "1", rules: "1")
    }

    private func files() throws -> [String: Data?] {
        try FileManager.default.subpathsOfDirectory(atPath: grades).reduce(into: [:]) {
            $0[$1] = FileManager.default.contents(atPath: "\(grades)/\($1)")
        }
    }

    func testChangedGradersStopGradingUntilTheInstructorAsksForIt() throws {
        try useKit("old")
        try grade(work)
        let before = try files()
        try useKit("new")
        assertProblem("the graders have changed", "Sources/Rules", "--regrade") { try grade() }
        XCTAssertEqual(try files(), before)
        try merge([grades], to: "\(folder)/Merged")
        XCTAssertEqual(try values(of: "Lab2A", in: "\(folder)/Merged"), ["al": "30 of 30", "jo": "22 of 30"])
        isForced = true
        try grade(stoppingAfter: 1)
        isForced = false
        assertProblem("the graders have changed") { try grade() }
        isForced = true
        try grade()
        XCTAssertEqual(ran, ["jo"])
        isForced = false
        try grade()
        XCTAssertEqual(ran, [])
    }

    func testPagesAndHiddenTestsAreNotAmongTheGraders() throws {
        try put("kit/Tests/Lab2Raft/2A/Public.swift", "old")
        try useKit("old")
        try grade(work)
        try put("kit/Sources/Rules/README.md", "new")
        try put("kit/Tests/Lab2Raft/2A/Exam/Hidden.swift", "new")
        try grade()
        try put("kit/Tests/Lab2Raft/2A/Public.swift", "new")
        assertProblem("Tests/Lab2Raft/2A") { try grade() }
    }

    func testWhatANewHiddenTestImportsIsNoChangeOfTheGraders() throws {
        try useKit("old")
        try grade(work)
        try put("kit/Sources/More/More.swift", "more")
        let graders = Graders(folders: ["Sources/Rules", "Sources/More"], in: "\(folder)/kit")
        basis = .init(submission: "", tests: "2", graders: graders, kit: "old", seeds: "1", limits: "1", rules: "1")
        try grade()
        assertSaid("graded again, because the tests changed")
    }

    func testAnExportedGradeThatAnotherKitLowersNeedsACheck() throws {
        try useRoster(canvas())
        try useKit("old")
        try grade(["jdoe/a": "30"])
        try useRoster(canvas(["30.00", "", ""]))
        try useKit("new")
        failsHiddenTest = true
        isForced = true
        try grade()
        assertNeedsAttention("fell:")
    }

    /// Scores holds the tables that the released kit gave for these folders.
    func testStoredFoldersKeepTheirGradesAndCountAsChanged() throws {
        let kit = "\(stored)/../../.."
        for name in ["Grades", "Facts", "Overlaps", "Term", "Version4", "Version6"] {
            let hasCourse = FileManager.default.fileExists(atPath: "\(stored)/\(name)/course.ini")
            grades = "\(folder)/\(name)"
            try FileManager.default.copyItem(atPath: "\(stored)/\(name)\(hasCourse ? "/Grades" : "")", toPath: grades)
            options = ClassOptions(
                course: try Course(ofKit: kit, override: hasCourse ? "\(stored)/\(name)/course.ini" : "none"),
                names: TestCatalogue(kit: kit).names)
            // The second merge reads what the first one has migrated.
            for _ in 1...2 {
                try merge([], to: grades)
                // The migration corrects one grade of that folder.
                if name == "Overlaps", !codes("rose").isEmpty { try confirming { try merge([], to: grades) } }
                XCTAssertEqual(
                    try text("\(name)/scores.csv"),
                    try String(contentsOfFile: "\(stored)/Scores/\(name).csv", encoding: .utf8), name)
            }
            let opened = try GradesFolder(grades)
            XCTAssertEqual(opened.state.format, 2)
            for assignment in opened.assignments {
                assertProblem("a kit before 2.0", "--regrade") {
                    try opened.checkGraders(of: assignment, in: kit, shard: (1, 1), regrades: false)
                }
            }
        }
    }
}
