import Foundation
import XCTest

@testable import CommandSupport

/// Links in pages, and references to pages in Swift files, lead somewhere.
final class LinkTests: XCTestCase {
    private let reference = Pattern(#"(?<![\w/.)*])((?:Sources/[\w/]+/)[\w-]+\.md|HANDOUT\.md(?=#))(?:#([\w-]+))?"#)

    private func deadReferences(in file: Document) -> [String] {
        reference.matches(in: file.text).compactMap { match -> String? in
            let page = "\(Document.root)/\(match[1])"
            let isAlive =
                FileManager.default.fileExists(atPath: page)
                && (match[2].isEmpty || MarkdownPage.anchors(of: page).contains(match[2]))
            return isAlive ? nil : "\(file.path): \(match[0])"
        }
    }

    func testLinksInPagesResolve() {
        let pages = Document.course.filter { !$0.isSwift }
        XCTAssertGreaterThan(pages.count, Document.labs.count)
        assertNone(pages.flatMap { MarkdownPage("\(Document.root)/\($0.path)", name: $0.path).deadLinks })
    }

    func testReferencesInSwiftResolve() {
        // Skip unit tests, because they refer to fictitious pages.
        let files = Document.course.filter { $0.isSwift && ($0.isGrader || !$0.isIn("Tests/")) }
        assertNone(files.flatMap { deadReferences(in: $0) })
    }

    func testADeadLinkIsFound() throws {
        let page = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString).md")
        defer { try? FileManager.default.removeItem(at: page) }
        try Data("# A title\n[a](#a-title) `[b](code.md)`\n[c](#nowhere)\n[d](nowhere.md)\n".utf8).write(to: page)
        XCTAssertEqual(MarkdownPage(page.path, name: "page").deadLinks.map { $0.prefix(6) }, ["page:3", "page:4"])
    }

    func testADeadReferenceIsFound() {
        let text = "// Sources/Lab2Raft/HANDOUT.md#goal, Sources/Lab2Raft/HANDOUT.md#nowhere, Sources/Docs/nowhere.md."
        XCTAssertEqual(
            deadReferences(in: Document("A.swift", text)),
            ["A.swift: Sources/Lab2Raft/HANDOUT.md#nowhere", "A.swift: Sources/Docs/nowhere.md"])
    }
}

/// Fails with one finding on each line.
func assertNone(_ findings: [String], file: StaticString = #filePath, line: UInt = #line) {
    XCTAssert(findings.isEmpty, "\n" + findings.joined(separator: "\n"), file: file, line: line)
}
