import Foundation

enum MutantTable {
    static func row(_ verdict: MutantResult) -> String {
        let mutant = verdict.mutant
        let end =
            verdict.killer.map { "killed by \(short($0.test)) at seed \($0.seed) (\($0.property))" }
            ?? (verdict.isReached ? "SURVIVED" : "SURVIVED, and no test runs it")
        let cells: [(String, Int)] = [(mutant.place, 34), (mutant.kind, 18), (end, 70), (mutant.change, 0)]
        return cells.map { $0.leftAligned(in: $1) }.joined(separator: " ")
    }

    static func summary(
        _ verdicts: [MutantResult], dropped: [(mutant: Mutant, reason: String)], _ explained: ExplainedSurvivors,
        _ runner: MutantRunner
    ) -> String {
        let kinds = Dictionary(grouping: verdicts, by: \.mutant.kind)
        let files = Dictionary(grouping: verdicts, by: \.mutant.file)
        let sections = [("operator", kinds), ("file", files), ("", ["all": verdicts])].map { title, groups in
            ([head(title)] + groups.sorted { $0.key < $1.key }.map { row($0.key, $0.value, explained) })
                .joined(separator: "\n")
        }
        let processor = Memory.processorSeconds(of: .children)
        let times = String(format: "%.0f s, and %.0f s of CPU time", runner.seconds, processor)
        return """

            \(sections.joined(separator: "\n\n"))

            \(dropped.count) more do not compile\(reasons(dropped)).
            This run took \(times), including builds.
            """
    }

    private static func head(_ title: String) -> String {
        title.leftAligned(in: 34)
            + ["mutants", "killed", "explained", "survived", "rate"].map { $0.rightAligned(in: 10, gap: 1) }.joined()
    }

    private static func row(_ name: String, _ verdicts: [MutantResult], _ explained: ExplainedSurvivors) -> String {
        let killed = verdicts.count { $0.killer != nil }
        let known = verdicts.count { $0.killer == nil && explained.explains($0.mutant) }
        let rate = String(format: "%.1f %%", 100 * Double(killed) / Double(max(1, verdicts.count)))
        let numbers = [verdicts.count, killed, known, verdicts.count - killed - known]
        return name.leftAligned(in: 34)
            + (numbers.map { "\($0)" } + [rate]).map { $0.rightAligned(in: 10, gap: 1) }.joined()
    }

    /// The four most frequent compiler errors.
    private static func reasons(_ dropped: [(mutant: Mutant, reason: String)]) -> String {
        let counts = Dictionary(grouping: dropped) { $0.reason.replacing(/'[^']*'/, with: "...") }.mapValues(\.count)
        let sorted = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
        return sorted.isEmpty ? "" : ": " + sorted.prefix(4).map { "\($0.key) (\($0.value))" }.joined(separator: "; ")
    }

    private static func short(_ test: String) -> String { String(test.split(separator: "/").last ?? "") }
}
