import HTMLEscaping
import GradePolicy
import Experiments
import Foundation

/// The comparison as an HTML page: the violated requirements, two bars for each metric, and the likely causes.
struct ComparePage {
    private static let width = 890.0
    private static let labels = 360.0
    private static let bar = 13.0

    private let report: CompareReport

    init(_ report: CompareReport) { self.report = report }

    /// The self-contained page, in UTF-8.
    var html: [UInt8] {
        let title = "\(report.lab): yours and \(report.with)"
        return Array(
            """
            <!DOCTYPE html>
            <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <title>\(escapedHTML(title))</title>
            <style>
            :root { color-scheme: light dark; --yours: #c2571a; --other: #2f6f9f; --quiet: #8886 }
            body { font: 15px/1.45 system-ui, sans-serif; max-width: 64em; margin: 2em auto; padding: 0 1em }
            h1 { font-size: 1.4em } h2 { font-size: 1.1em; margin-top: 2em }
            svg { width: 100%; height: auto; font: 13px system-ui, sans-serif }
            text { fill: currentColor } .yours { fill: var(--yours) } .other { fill: var(--other) }
            .worse { font-weight: bold } .grid { stroke: var(--quiet) }
            li { margin: 0.6em 0 } table { border-collapse: collapse } td, th { padding: 0.2em 1em; text-align: right }
            td:first-child, th:first-child { text-align: left; padding-left: 0 } tr { border-bottom: 1px solid \
            var(--quiet) }
            b.yours { color: var(--yours) } b.other { color: var(--other) }
            h3 { font-size: 1em; margin: 1.6em 0 0.5em } summary { cursor: pointer }
            dl { display: grid; grid-template-columns: 6em minmax(0, 1fr); gap: 0.3em; margin: 0 } dt { opacity: 0.7 }
            dd { margin: 0; white-space: pre-line; overflow-wrap: anywhere }
            pre { overflow-x: auto; padding: 0.8em; background: #8882; font-size: 12px }
            </style></head><body>
            <h1>\(escapedHTML(title))</h1>
            \(violations)
            \(departures)
            \(points)
            <p><b class="yours">■ yours</b> &nbsp; <b class="other">■ \(escapedHTML(report.with))</b> &nbsp;
            \(counted(report.seeds, "seed")) for each test. In the costs below, lower is better.</p>
            \(report.comparisons.map(section).joined(separator: "\n"))
            <p>\(escapedHTML(report.footnote))</p>
            </body></html>

            """.utf8)
    }

    private var points: String {
        let others = Dictionary(uniqueKeysWithValues: report.other.parts.map { ($0.name, $0) })
        let rows = report.yours.parts.map { part in
            let other = others[part.name].map { "\($0.earned) of \($0.points)" } ?? "-"
            return "<tr><td>\(part.name)</td><td>\(part.earned) of \(part.points)</td><td>\(other)</td></tr>"
        }
        return """
            <h2>Points (profile \(report.yours.profile))</h2>
            \(report.yours.notes.map { "<p>\(escapedHTML($0))</p>" }.joined())
            <table><tr><th>Part</th><th>yours</th><th>\(escapedHTML(report.with))</th></tr>
            \(rows.joined(separator: "\n"))</table>
            """
    }

    private var violations: String {
        guard !report.violations.isEmpty else { return "<p>No requirement is violated.</p>" }
        return "<h2>Violated requirements, the most serious first</h2>"
            + (report.hasLayers ? "<p>\(Layers.caveat)</p>" : "")
            + report.violations.map(Self.section(for:)).joined(separator: "\n")
    }

    private var departures: String {
        guard let search = report.departures else { return "" }
        let blocks: [String] = search.blocks.map { "<p>\($0.map(escapedHTML).joined(separator: "<br>"))</p>" }
        return "<h2>\(escapedHTML(search.heading))</h2>" + blocks.joined(separator: "\n")
    }

    static func section(for violation: ViolatedRequirement) -> String {
        let rows = violation.paragraphs.map { "<dt>\($0.label)</dt><dd>\(escapedHTML($0.text))</dd>" }
        let links = violation.links.map { link in
            let code = escapedHTML(link.code.joined(separator: "\n"))
            return "<details><summary>\(escapedHTML(link.title))</summary><pre>\(code)</pre></details>"
        }
        return """
            <h3>\(escapedHTML(violation.citation.line))</h3>
            <dl>\(rows.joined())<dt>Replay</dt><dd><code>\(escapedHTML(violation.replay))</code></dd>
            \(links.isEmpty ? "" : "<dt>Reference</dt><dd>\(links.joined())</dd>")</dl>
            """
    }

    private func section(_ comparison: Comparison) -> String {
        let findings = comparison.findings.map { finding in
            let reading = escapedHTML(CompareReport.reading(finding))
            return "<li>\(escapedHTML(finding.sentence))<br><small>\(reading)</small></li>"
        }
        let reasons = "<h3>Likely causes of the differences</h3><ul>\(findings.joined(separator: "\n"))</ul>"
        let problem = comparison.problem.map { "<p>Some measurements are missing: \(escapedHTML($0))</p>" } ?? ""
        return """
            <h2>\(escapedHTML(comparison.subject))</h2>
            \(CompareTable(comparison).map(Self.table) ?? plot(of: comparison))
            \(problem)
            \(findings.isEmpty ? "" : reasons)
            """
    }

    private static func table(_ table: CompareTable) -> String {
        let head = (["yours / the other"] + table.columns).map { "<th>\(escapedHTML($0))</th>" }.joined()
        let rows = table.rows.map { line in
            let cells = line.cells.map { cell in
                "<td class=\"\(cell.isWorse ? "worse" : "")\">\(escapedHTML(CompareTable.cell(cell)))</td>"
            }
            return "<tr><td>\(escapedHTML(line.name))</td>\(cells.joined())</tr>"
        }
        return "<table><tr>\(head)</tr>\n\(rows.joined(separator: "\n"))</table>"
    }

    private func plot(of comparison: Comparison) -> String {
        let step = 2 * Self.bar + 14
        let height = step * Double(comparison.rows.count) + 8
        let bars = comparison.rows.enumerated().map { self.bars(for: $1, at: Double($0) * step + 8) }
        return """
            <svg viewBox="0 0 \(Self.width) \(height)" role="img" aria-label="metrics of both solutions">
            <path class="grid" d="M\(Self.labels) 0V\(height)"/>
            \(bars.joined(separator: "\n"))
            </svg>
            """
    }

    /// Draws a metric's two bars, scaled to the larger value.
    private func bars(for row: Comparison.Row, at top: Double) -> String {
        let most = max(row.learner ?? 0, row.other ?? 0, .leastNormalMagnitude)
        func bar(_ value: Double?, _ name: String, at top: Double) -> String {
            let length = (Self.width - Self.labels - 90) * (value ?? 0) / most
            let width: Double = value == nil ? 0 : max(1, length)
            let text = escapedHTML(CompareReport.value(value, row.unit))
            return """
                <rect class="\(name)" x="\(Self.labels)" y="\(top)" width="\(width)" height="\(Self.bar - 1)"/>
                <text x="\(Self.labels + length + 6)" y="\(top + Self.bar - 2)">\(text)</text>
                """
        }
        let label = """
            <text class="\(row.isWorse ? "worse" : "")" x="\(Self.labels - 10)" y="\(top + Self.bar + 4)" \
            text-anchor="end">\(row.isWorse ? "▲ " : "")\(escapedHTML(row.name))</text>
            """
        return label + bar(row.learner, "yours", at: top) + bar(row.other, "other", at: top + Self.bar)
    }
}
