import HTMLEscaping
import Foundation

/// A JUnit report. Some readers identify a test by `name` alone, drop skipped tests or ignore suites. Names are
/// therefore unique, a test that did not run counts as failed, and there is only one suite. A sheet without a
/// score has a single case with an error, because readers compute a score from the tests.
enum JUnitSheet {
    static func render(_ sheet: ScoreSheet) -> String {
        let cases: [[String]] =
            sheet.hasScore
            ? sheet.lines.map { line in
                let kind: String = line.verdict?.failure?.kind ?? line.outcome.name
                let failure: String? = sheet.reason(for: line).map { problem("failure", of: kind, because: $0) }
                return testCase(line.test.name, in: line.test.part, with: failure)
            }
            : [
                testCase(
                    "grading", in: "labs", with: problem("error", of: sheet.status.rawValue, because: sheet.headline))
            ]
        let failures: Int = sheet.hasScore ? sheet.lines.count { $0.outcome != .earned } : 0
        let start: [String] = [
            #"<?xml version="1.0" encoding="UTF-8"?>"#,
            "<testsuites>",
            #"  <testsuite name="\#(escaped(sheet.name))" tests="\#(cases.count)" failures="\#(failures)" "#
                + #"errors="\#(sheet.hasScore ? 0 : 1)" skipped="0">"#,
        ]
        let end: [String] = [
            "    <system-out>\(escaped(sheet.summary))</system-out>", "  </testsuite>", "</testsuites>", "",
        ]
        return (start + cases.joined() + end).joined(separator: "\n")
    }

    private static func testCase(_ name: String, in part: String, with problem: String?) -> [String] {
        let start: String = #"    <testcase name="\#(escaped(name))" classname="\#(escaped(part))" time="0""#
        return problem.map { [start + ">", "      " + $0, "    </testcase>"] } ?? [start + "/>"]
    }

    private static func problem(_ element: String, of kind: String, because reason: String) -> String {
        #"<\#(element) type="\#(escaped(kind))" message="\#(escaped(String(reason.prefix(200))))">"#
            + "\(escaped(reason))</\(element)>"
    }

    /// Also escapes line breaks, which an XML parser would turn into spaces in an attribute.
    static func escaped(_ text: String) -> String {
        escapedHTML(text.capped).unicodeScalars.map { $0 == "\n" ? "&#10;" : String($0) }.joined()
    }
}
