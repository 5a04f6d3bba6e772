import XCTest

/// The manual's indexes lead to every page.
final class ManualTests: XCTestCase {
    private let pages: [String] = Document.names(in: "Sources/Docs").filter { $0.hasSuffix(".md") }

    func testTheIndexListsEveryPage() throws {
        let index: String = try Document(reading: "Sources/Docs/README.md").text
        assertNone(pages.filter { $0 != "README.md" && !index.contains("](\($0))") }.map { "the index lacks \($0)" })
    }

    func testEachFolderOfLabsLeadsToItsPageItsTestsAndItsCommand() throws {
        for lab in Document.names(in: "Labs") where Document.labs.contains(lab) {
            let page: String = try Document(reading: "Labs/\(lab)/README.md").text
            let part = lab.prefix(3) + (Document.names(in: "Tests/\(lab)").first ?? "")
            let wanted = [
                "](../../Sources/\(lab)/HANDOUT.md)", "](../../Tests/\(lab))",
                "\nexport LAB_ONLY=", "\nLAB_STEP=", " swift test --filter \(part)\n", "labs watch \(part)`",
            ]
            assertNone(wanted.filter { !page.contains($0) }.map { "Labs/\(lab)/README.md lacks \($0)" })
        }
    }

    func testLabsReadmeListsEveryLab() throws {
        let page: String = try Document(reading: "Labs/README.md").text
        let missing: [String] = Document.labs.filter { !page.contains("](../Sources/\($0)/HANDOUT.md)") }
        assertNone(missing.map { "Labs/README.md lacks \($0)" })
    }

}
