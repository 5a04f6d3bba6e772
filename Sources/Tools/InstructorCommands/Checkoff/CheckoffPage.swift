import HTMLEscaping
import RunRecord

/// What the two pages of an exercise share. Each is one file, for a screen or for paper.
enum CheckoffPage {
    struct Heading {
        let student: String
        let lab: String
        let attempt: Int
        let isSpare: Bool

        var text: String { "\(lab), \(student), attempt \(attempt)\(isSpare ? ", spare" : "")" }
    }

    private static let style: String = """
        body { max-width: 960px; margin: 24px auto; padding: 0 16px; font: 15px/1.45 system-ui, sans-serif; }
        h1 { font-size: 22px; } h2 { font-size: 17px; margin: 22px 0 6px; break-after: avoid; }
        p, li { max-width: 90ch; overflow-wrap: anywhere; } p { margin: 6px 0; } td p { margin: 0 0 4px; }
        code, .events, .code { font: 12.5px/1.4 ui-monospace, "DejaVu Sans Mono", monospace; }
        table { border-collapse: collapse; width: 100%; } tr { break-inside: avoid; }
        td, th { vertical-align: top; text-align: left; padding: 3px 10px 3px 0; overflow-wrap: anywhere; }
        th { width: 11em; } .events td, .facts tr { border-bottom: 1px solid #ddd; }
        .events td:first-child, .code td:first-child { width: 1%; white-space: nowrap; text-align: right; color: #555; }
        .events b { display: block; font-weight: 600; }
        .code td { padding-block: 0; white-space: pre-wrap; tab-size: 4; }
        .marked { background: #ffe9a8; outline: 1px solid #8a6d00; } .answer { margin-bottom: 6px; }
        iframe { width: 100%; height: 720px; border: 1px solid #bbb; }
        @media print {
          body { max-width: none; margin: 0; padding: 0; font-size: 10pt; } code, .events, .code { font-size: 7.5pt; }
          .answer { margin-bottom: 5em; } .timeline { break-inside: avoid; } .screen { display: none; }
        }
        """

    static func page(_ title: String, _ body: [String]) -> String {
        """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width">
        <title>\(text(title))</title>
        <style>
        \(style)
        </style>
        </head>
        <body>
        <h1>\(text(title))</h1>
        \(body.joined(separator: "\n"))
        </body>
        </html>

        """
    }

    /// Anything that comes from a submission or its run. Invisible characters could reorder the code around them.
    static func text(_ text: String) -> String {
        escapedHTML(text.components(separatedBy: "\t").map(\.escaped).joined(separator: "\t"))
    }

    static func code(_ words: String) -> String { "<code>\(text(words))</code>" }

    /// - Parameter marked: the indexes of the lines to highlight.
    static func listing(_ lines: [String], _ range: Range<Int>, marking marked: [Int] = []) -> String {
        let rows: [String] = range.clamped(to: lines.indices).map { index in
            let line: String = lines[index].hasSuffix("\r") ? String(lines[index].dropLast()) : lines[index]
            return "<tr\(marked.contains(index) ? " class=\"marked\"" : "")><td>\(index + 1)<td>\(text(line))"
        }
        return "<table class=\"code\">\n\(rows.joined(separator: "\n"))\n</table>"
    }

    /// - Parameter marked: a moment whose events are highlighted.
    static func events(of run: UnmarkedRun, marking marked: Moment? = nil) -> String {
        let rows: [String] = run.events.map { event in
            let result: String = event.consequences.isEmpty ? "" : "<b>⇒ \(text(event.consequences))</b>"
            return "<tr\(event.moment == marked ? " class=\"marked\"" : "")><td>\(event.moment.seconds) s"
                + "<td>\(text(event.cause))\(result)"
        }
        return "<table class=\"events\">\n\(rows.joined(separator: "\n"))\n</table>"
    }
}
