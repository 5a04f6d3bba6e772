import Foundation
import XCTest

@testable import RunRecord

/// Runs a page's script in a browser, where Chromium is installed.
class PageTestCase: XCTestCase {
    nonisolated(unsafe) private static var browser: Browser?

    override class func tearDown() { browser = nil }

    private static let runHelpers = """
        const vote = run.events.find((event) => event.kind === 'send' && event.answers);
        const press = (key, shiftKey = false) => dispatchKey(key, shiftKey);
        const pressInSearch = (key) => dispatchKey(key, false, by('search'));
        function dispatchKey(key, shiftKey, target = canvas) { return target.dispatchEvent(new \
        KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true })); }
        const cells = (name) => [...document.querySelectorAll('#servers tbody tr')].find((row) => \
        row.cells[0].textContent === name)
          .querySelectorAll('td').values().map((cell) => cell.textContent).toArray();
        const logTexts = () => [...document.querySelectorAll('.log i')].map((cell) => cell.textContent);
        function passed() { const seen = []; for (let last; last !== view.selected; press('ArrowRight')) { last = \
        view.selected; seen.push(last); } return seen; }
        """

    /// Asserts each condition, in order, in the timeline page of a record.
    func expect(
        _ conditions: [(what: String, script: String)], in record: [UInt8] = sampleRecord(),
        file: StaticString = #filePath, line: UInt = #line
    ) throws {
        let page = String(decoding: RunPage(of: record).html, as: UTF8.self)
        try expect(conditions, inPage: page, helpers: Self.runHelpers, file: file, line: line)
    }

    /// Asserts each condition in the given page. Conditions can use the page's own script and `helpers`.
    func expect(
        _ conditions: [(what: String, script: String)], inPage html: String, helpers: String,
        window: String = "1280,720",
        file: StaticString = #filePath, line: UInt = #line
    ) throws {
        if Self.browser?.window != window { Self.browser = try Browser(window: window) }
        let checks = conditions.map { "[\(literal($0.what)), () => (\($0.script))]" }.joined(separator: ",\n")
        let script = """
            \(helpers)
            const wrong = [\(checks)].flatMap(([what, holds]) => { try { return holds() ? [] : [what]; } catch (error) \
            { return [`${what}: ${error}`]; } });
            document.body.dataset.result = wrong.length ? wrong.join('; ') : 'all is well';

            """
        var text = html
        text.insert(contentsOf: script, at: text.range(of: "</script>", options: .backwards)!.lowerBound)
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let page = folder.appendingPathComponent("page.html")
        try Data(text.utf8).write(to: page)
        let result = try Self.browser?.text(of: "document.body.dataset.result", in: page)
        XCTAssertEqual(result, "all is well", file: file, line: line)
    }

    private func literal(_ text: String) -> String { "'\(text.replacingOccurrences(of: "'", with: "\\'"))'" }
}
