import Foundation
import XCTest

@testable import RunRecord

/// Runs a page's script in a browser, where Chromium is installed.
class PageTestCase: XCTestCase {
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
        let browser = ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"]
            .first(where: FileManager.default.isExecutableFile)
        guard let browser else { throw XCTSkip("Chromium is not installed, so the page's scripts are not tried.") }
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
        let dom = try contents(of: page, by: browser, window: window, in: folder)
        let result = dom.components(separatedBy: "data-result=\"").dropFirst().first?.prefix { $0 != "\"" }
        XCTAssertEqual(result.map(String.init), "all is well", file: file, line: line)
    }

    private func literal(_ text: String) -> String { "'\(text.replacingOccurrences(of: "'", with: "\\'"))'" }

    /// The page's DOM after a browser has run its scripts.
    private func contents(of page: URL, by browser: String, window: String, in folder: URL) throws -> String {
        let process = Process()
        process.executableURL = URL(fileURLWithPath: browser)
        process.arguments = [
            "--headless", "--no-sandbox", "--disable-gpu", "--user-data-dir=\(folder.path)/profile",
            "--window-size=\(window)", "--virtual-time-budget=5000", "--dump-dom", page.absoluteString,
        ]
        let output = Pipe()
        process.standardOutput = output
        process.standardError = FileHandle.nullDevice
        try process.run()
        let data = try output.fileHandleForReading.readToEnd() ?? Data()
        process.waitUntilExit()
        return String(decoding: data, as: UTF8.self)
    }
}
