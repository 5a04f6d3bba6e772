import XCTest

/// The manual's indexes lead to every page.
final class ManualTests: XCTestCase {
    private let pages: [String] = Document.names(in: "Sources/Docs").filter { $0.hasSuffix(".md") }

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
