import Foundation
import XCTest

/// A headless Chromium with one tab, driven through the DevTools protocol. Starting it costs far more than a page.
final class Browser {
    let window: String
    private let process = Process()
    private let input = Pipe(), output = Pipe()
    private var unread = Data()
    private var session: String?

    /// - Parameter window: its width and height, such as `1280,720`.
    init(window: String) throws {
        self.window = window
        let program = ["/usr/bin/chromium", "/usr/bin/chromium-browser", "/usr/bin/google-chrome"]
            .first(where: FileManager.default.isExecutableFile)
        guard let program else { throw XCTSkip("Chromium is not installed, so the page's scripts are not tried.") }
        // The protocol uses descriptors 3 and 4. The browser ends when its input does.
        let script = #"p=$(mktemp -d); timeout 600 "$@" --user-data-dir="$p" 3<&0 4>&1 >&2; rm -rf "$p""#
        process.executableURL = URL(fileURLWithPath: "/bin/sh")
        process.arguments = [
            "-c", script, "-", program, "--headless", "--no-sandbox", "--disable-gpu", "--remote-debugging-pipe",
            "--window-size=\(window)",
        ]
        (process.standardInput, process.standardOutput, process.standardError) = (input, output, FileHandle.nullDevice)
        try process.run()
        let tab = try XCTUnwrap(call("Target.createTarget", ["url": "about:blank"])["targetId"])
        session = try call("Target.attachToTarget", ["targetId": tab, "flatten": true])["sessionId"] as? String
    }

    deinit { try? input.fileHandleForWriting.close() }

    /// The value of an expression, after the page has loaded.
    func text(of expression: String, in page: URL) throws -> String? {
        _ = try call("Page.navigate", ["url": page.absoluteString])
        let script = """
            new Promise((resolve) => document.readyState === 'complete' ? resolve() : addEventListener('load', resolve))
              .then(() => location.href.startsWith('\(page.absoluteString)') ? \(expression) : 'another page is open')
            """
        let result = try call("Runtime.evaluate", ["expression": script, "awaitPromise": true])["result"]
        return (result as? [String: Any])?["value"] as? String
    }

    private func call(_ method: String, _ parameters: [String: Any]) throws -> [String: Any] {
        var request: [String: Any] = ["id": 1, "method": method, "params": parameters]
        request["sessionId"] = session
        try input.fileHandleForWriting.write(contentsOf: JSONSerialization.data(withJSONObject: request) + [0])
        while true {
            guard let end = unread.firstIndex(of: 0) else {
                let more = output.fileHandleForReading.availableData
                unread += try XCTUnwrap(more.isEmpty ? nil : more, "Chromium has ended")
                continue
            }
            let message = try JSONSerialization.jsonObject(with: unread[..<end]) as? [String: Any] ?? [:]
            unread = Data(unread[(end + 1)...])
            if message["id"] != nil { return try XCTUnwrap(message["result"] as? [String: Any], "\(message)") }
        }
    }
}
