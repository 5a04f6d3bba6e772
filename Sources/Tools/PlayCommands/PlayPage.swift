import Foundation
import PlayProtocol
import RunRecord

/// The web page, as one document. Its parts are read from the kit, so that no program has to embed them.
struct PlayPage {
    private static let scripts: [String] = [
        "dom", "wording", "cluster", "machines", "actions", "panels", "lessons", "primer", "story", "puzzle",
        "timeline", "game", "controls",
    ]

    /// Only styles and scripts with this nonce are allowed.
    private let nonce: String = randomToken()
    private let style: String
    private let body: String
    private let script: String

    init() throws {
        func read(_ name: String) throws -> String {
            let path = Kit.path("Sources/Tools/PlayCommands/Page/\(name)")
            if let text = try? String(contentsOfFile: path, encoding: .utf8) { return text }
            throw CommandError("\(path) cannot be read. Restore it from the kit's repository.", status: 2)
        }
        style = try read("page.css")
        body = try read("body.html")
        script = try Self.scripts.map { try read("\($0).js") }.joined()
    }

    /// The content security policy. The timeline is a frame made from a blob, which inherits it.
    func policy(isLive: Bool) -> String {
        "default-src 'none'; script-src 'nonce-\(nonce)'; style-src 'nonce-\(nonce)'; frame-src blob:; img-src data:; "
            + "base-uri 'none'; form-action 'none'" + (isLive ? "; connect-src 'self'" : "")
    }

    /// - Parameter recording: the JSON of a saved game; nil for the page that talks to the server.
    func html(showing recording: Data?) -> Data {
        // A '<' in lab code's text could end the script element.
        let json = (recording ?? Data("null".utf8)).split(
            separator: UInt8(ascii: "<"), omittingEmptySubsequences: false)
        let head = """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="\(policy(isLive: recording == nil))">
            <meta name="viewport" content="width=device-width">
            <link rel="icon" href="data:,">
            <title>labs play</title>
            <style nonce="\(nonce)">\n\(style)</style>
            </head>
            <body>
            \(body)<script type="application/json" id="recording">
            """
        let tail = "</script>\n<script type=\"module\" nonce=\"\(nonce)\">\n\(script)</script>\n</body>\n</html>\n"
        var html = Data(head.utf8) + json[0]
        for piece in json.dropFirst() { html += Data(#"\u003c"#.utf8) + piece }
        return html + Data(tail.utf8)
    }
}

extension PlayReply {
    /// The page that `labs replay --html` would write for this run.
    var timeline: Data { Data(RunPage(of: Array((record ?? "").utf8)).html) }
}
