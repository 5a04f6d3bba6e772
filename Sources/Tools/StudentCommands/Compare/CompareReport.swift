import GradePolicy
import Experiments
import Foundation
import RunRecord

/// The report of `labs compare`: points, violated requirements, metrics, and likely causes of the differences.
struct CompareReport: Encodable {
    /// The lab or part that is compared.
    let lab: String
    /// The display name of the other solution.
    let with: String
    /// How many seeds each test ran with.
    let seeds: Int
    let yours, other: Score
    let violations: [ViolatedRequirement]
    var departures: DepartureSearch?
    var comparisons: [Comparison] = []

    init(options: CompareOptions, scores: (Score, Score), violations: [ViolatedRequirement]) {
        lab = options.name
        with = options.otherName
        seeds = options.seeds
        yours = scores.0
        other = scores.1
        self.violations = violations
    }

    var hasLayers: Bool { violations.contains { !$0.layers.isEmpty } }

    /// Tests that fail with the learner's solution only.
    private var onlyYoursFail: [Score.Test] {
        let passed = Set(other.tests.filter { $0.failures == 0 }.map(\.name))
        return yours.tests.filter { $0.failures > 0 && passed.contains($0.name) }
    }

    var isWorse: Bool { !onlyYoursFail.isEmpty || comparisons.contains { $0.rows.contains(where: \.isWorse) } }

    /// The note below the metrics.
    var footnote: String {
        guard !comparisons.isEmpty else { return "There are no costs to compare, because \(lab) measures none." }
        return "A value is marked if it is more than \(Comparison.notable.formatted()) times the other solution's, and "
            + "the absolute difference is large enough to matter."
    }

    // MARK: - Text

    /// A line for each violated requirement.
    static func overview(of violations: [ViolatedRequirement]) -> [String] {
        guard !violations.isEmpty else { return ["", "No requirement is violated."] }
        let lines: [String] = violations.map { violation in
            let tests: Int = violation.failedTests.count
            if violation.citation.isNotJudged { return "  No violation, but not judged: \(counted(tests, "test"))" }
            return "  \(violation.citation.subject) (\(violation.citation.severity.rawValue)): "
                + (tests == 0 ? "a warning" : "fails \(counted(tests, "test"))")
        }
        return ["", "Violated requirements, the most serious first"] + lines
    }

    /// The last screen: the most serious violation, the first that has code to show, and the page if one was written.
    static func ending(with violations: [ViolatedRequirement], page: String?) -> [String] {
        let repeated: Set<Int> = [0, violations.firstIndex { $0.show != nil } ?? 0]
        let lines: [String] = violations.indices.filter(repeated.contains).flatMap { violations[$0].reminder }
        return (lines.isEmpty ? [] : ["", "Where to start"] + lines) + (page.map { ["", "The page: \($0)"] } ?? [])
    }

    var points: [String] {
        var lines = ["", row("points", "yours", with)]
        let others = Dictionary(uniqueKeysWithValues: other.parts.map { ($0.name, $0) })
        for part in yours.parts {
            let points = others[part.name].map { "\($0.earned) of \($0.points)" } ?? "-"
            let earned = "\(part.earned) of \(part.points)"
            // The maximum is lower if tests were not judged.
            let isWorse: Bool = others[part.name].map { part.points - part.earned > $0.points - $0.earned } ?? false
            lines.append(row("  \(part.name)", earned, points, isWorse: isWorse))
        }
        return lines + yours.notes.map { "    \($0)" }
    }

    func text(of comparison: Comparison) -> [String] {
        var lines =
            CompareTable(comparison)?.lines
            ?? comparison.rows.map { row in
                self.row(
                    "  \(row.isTail ? "  " : "")\(row.name)", Self.value(row.learner, row.unit),
                    Self.value(row.other, row.unit),
                    isWorse: row.isWorse)
            }
        if let problem = comparison.problem {
            lines += ColumnText.wrapped("Some measurements are missing: \(problem)", to: 100).map { "  \($0)" }
        }
        for finding in comparison.findings {
            lines.append("")
            lines += ColumnText.wrapped(finding.sentence, to: 96).map { "  \($0)" }
            lines.append("    " + Self.reading(finding))
        }
        return lines
    }

    /// Where to read about the technique, since student releases do not include the reference.
    static func reading(_ finding: Comparison.Finding) -> String {
        // Some labs describe their protocol on their own page instead of citing a paper.
        let page = finding.file.split(separator: "/").prefix(2).joined(separator: "/") + "/HANDOUT.md"
        let isOfPaper = finding.section.first?.isNumber == true
        let section = isOfPaper ? "section \(finding.section) of the paper" : "\(finding.section) in \(page)"
        return FileManager.default.fileExists(atPath: finding.file)
            ? "Read \(section), and \(finding.file)." : "Read \(section)."
    }

    private func row(_ name: String, _ yours: String, _ other: String, isWorse: Bool = false) -> String {
        let line = name.fitted(to: 46) + yours.rightAligned(in: 12) + " " + other.rightAligned(in: 14)
        guard isWorse else { return line }
        return Terminal.isColoured ? "\u{1b}[31m\(line)  <\u{1b}[0m" : line + "  <"
    }

    /// Formats a value with about three significant digits.
    static func value(_ value: Double?, _ unit: String) -> String {
        guard let value else { return "-" }
        let number = value < 99.95 ? String(format: "%.1f", value) : String(format: "%.0f", value)
        return unit.isEmpty ? number : "\(number) \(unit)"
    }
}
