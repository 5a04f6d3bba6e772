import HTMLEscaping
import Foundation

/// A JUnit report. Some readers identify a test by `name` alone, drop skipped tests or ignore suites. Names are
/// therefore unique, a test that did not run counts as failed, and there is only one suite.
enum JUnitSheet {
    static func render(_ sheet: ScoreSheet) -> String {
        let failures = sheet.lines.count { $0.outcome != .earned }
        var lines = [
            #"<?xml version="1.0" encoding="UTF-8"?>"#,
            "<testsuites>",
            #"  <testsuite name="\#(escaped(sheet.name))" tests="\#(sheet.lines.count)" failures="\#(failures)" "#
                + #"errors="0" skipped="0">"#,
        ]
        for line in sheet.lines {
            let start =
                #"    <testcase name="\#(escaped(line.test.name))" classname="\#(escaped(line.test.part))" time="0""#
            guard let reason = sheet.reason(for: line) else {
                lines.append(start + "/>")
                continue
            }
            let kind = line.verdict?.failure?.kind ?? line.outcome.name
            lines.append(start + ">")
            lines.append(
                #"      <failure type="\#(escaped(kind))" "#
                    + #"message="\#(escaped(String(reason.prefix(200))))">\#(escaped(reason))</failure>"#
            )
            lines.append("    </testcase>")
        }
        lines += ["    <system-out>\(escaped(sheet.summary))</system-out>", "  </testsuite>", "</testsuites>", ""]
        return lines.joined(separator: "\n")
    }

    /// Also escapes line breaks, which an XML parser would turn into spaces in an attribute.
    static func escaped(_ text: String) -> String {
        escapedHTML(text.capped).unicodeScalars.map { $0 == "\n" ? "&#10;" : String($0) }.joined()
    }
}
