import Foundation
import XCTest

/// Checks the documentation against the repository.
final class LabPageTests: XCTestCase {
    private func matches(_ pattern: String, in text: String) -> [[String]] { Pattern(pattern).matches(in: text) }

    // MARK: - The commands of a lab's page

    /// - Parameter tests: the names of the graded tests.
    private func unknownTests(in page: Document, tests: Set<String>) -> [String] {
        let commands = matches(#"^```sh\n[\s\S]*?^```|^\*\*Tests:(?:.+\n)+"#, in: page.text).map { $0[0] }.joined()
        // A filter may give only the beginning of a name.
        return matches(#"\btest[A-Z0-9]\w*"#, in: commands).map { $0[0] }
            .filter { name in !tests.contains { $0.hasPrefix(name) } }
            .map { "\(page.path) names \($0), which does not exist" }
    }

    func testCommandsNameTestsThatExist() throws {
        let graders = Document.course.filter(\.isGrader).map(\.text).joined()
        let tests = Set(matches(#"func (test\w+)\("#, in: graders).map { $0[1] })
        XCTAssertFalse(Document.labs.isEmpty)
        for lab in Document.labs {
            assertNone(unknownTests(in: try Document(reading: "Sources/\(lab)/HANDOUT.md"), tests: tests))
        }
    }

    func testUnknownTestNameInPageIsDetected() {
        let page = Document("a", "```sh\nswift test --filter '(testA|testB)$'\n```\n")
        XCTAssertEqual(unknownTests(in: page, tests: ["testA"]), ["a names testB, which does not exist"])
        let list = Document("b", "**Tests:** `testA`,\n`testB`\n\n`testC`\n")
        XCTAssertEqual(unknownTests(in: list, tests: ["testA"]), ["b names testB, which does not exist"])
    }

    // MARK: - Examples for instructors

    func testExampleScoreSheetMatchesPointsOfLab2A() throws {
        let lab = try Document(reading: "Sources/Lab2Raft/HANDOUT.md").text
        let size = try XCTUnwrap(matches(#"^Lab2A has (\d+) tests and (\d+) points"#, in: lab).first)
        let (tests, points) = (size[1], size[2])
        let page = try Document(reading: "Sources/Docs/grading.md").text
        let lines = [
            "alice.zip: \(points) of \(points) points",
            "Lab2A: \(points) of \(points) points, \(tests) of \(tests) tests",
            "doejo_101_9001_lab2 +\(points) +\(points)$",
        ]
        assertNone(lines.filter { matches($0, in: page).isEmpty }.map { "grading.md must show \($0)" })
    }

    // MARK: - The table of labs in measurements.md

    /// - Parameter counts: each lab's tests, points, bugs and correct alternatives, by its number.
    private func wrongRows(in page: String, counts: [String: [Int]]) -> [String] {
        counts.sorted { $0.key < $1.key }.compactMap { lab, numbers -> String? in
            let end = "| " + numbers.map { String($0) }.joined(separator: " | ") + " |"
            let rows = matches(#"^\| \[?(?:Lab )?\#(lab)\b.*$"#, in: page)
            return rows.contains { $0[0].hasSuffix(end) } ? nil : "the row of Lab \(lab) must end with \(end)"
        }
    }

    func testLabTableMatchesRepositoryCounts() throws {
        let profile = try Document(reading: "Tests/Project/digests.txt").text
        var counts: [String: [Int]] = [:]
        for (number, labs) in Dictionary(grouping: Document.labs, by: { matches(#"(?:MIT)?\d+"#, in: $0)[0][0] }) {
            let points = matches(#"^(?:Lab)?\#(number)[A-Z]\S* \S+ ([1-9]\d*)"#, in: profile).compactMap { Int($0[1]) }
            let variants = ["Bugs", "Alternatives"].map { kind -> Int in
                labs.flatMap { Document.names(in: "Tests/\($0)/\(kind)") }.filter { $0.hasSuffix(".edit") }.count
            }
            counts[number] = [points.count, points.reduce(0, +)] + variants
        }
        assertNone(wrongRows(in: try Document(reading: "Sources/Docs/measurements.md").text, counts: counts))
    }

    func testWrongLabTableRowIsDetected() {
        let page = "| 2, Raft | 1 | 2 |\n| 3, a store | 1 | 2 |\n"
        XCTAssertEqual(
            wrongRows(in: page, counts: ["2": [1, 2], "3": [1, 5], "4": [1, 2]]),
            ["the row of Lab 3 must end with | 1 | 5 |", "the row of Lab 4 must end with | 1 | 2 |"])
    }
}
