import XCTest

/// The manual stays short, and its indexes lead to every page.
final class ManualTests: XCTestCase {
    private let pages: [String] = Document.names(in: "Sources/Docs").filter { $0.hasSuffix(".md") }

    /// Counts as `wc -w` does, but without the generated tables of calls.
    private func words(in paths: [String]) throws -> Int {
        let table: Pattern = Pattern(#"^<!-- calls .*(\n\|.*)*"#)
        let texts: [String] = try paths.map { table.removed(from: try Document(reading: $0).text) }
        return texts.map { $0.utf8.split { $0 == 0x20 || $0 == 0x0A }.count }.reduce(0, +)
    }

    func testPagesStayWithinWordLimits() throws {
        let advice: String = "say each fact once, or leave a rare case to its error message"
        XCTAssertLessThanOrEqual(try words(in: ["README.md"]), 700, advice)
        XCTAssertLessThanOrEqual(try words(in: ["HANDOUT.md"]), 2_800, advice)
        let written: [String] = pages.filter { $0 != "commands.md" }.map { "Sources/Docs/\($0)" }
        XCTAssertLessThanOrEqual(try words(in: written), 21_000, advice)
    }

    func testTheIndexListsEveryPage() throws {
        let index: String = try Document(reading: "Sources/Docs/README.md").text
        assertNone(pages.filter { $0 != "README.md" && !index.contains("](\($0))") }.map { "the index lacks \($0)" })
    }

    func testLabsReadmeListsEveryLab() throws {
        let page: String = try Document(reading: "Labs/README.md").text
        let missing: [String] = Document.labs.filter { !page.contains("](../Sources/\($0)/HANDOUT.md)") }
        assertNone(missing.map { "Labs/README.md lacks \($0)" })
    }
}
