import RunRecord

extension Report {
    /// Whether a failed test prints only `line(for:among:)`, and the summary shows one report. A test that runs alone
    /// prints its own, where an editor finds it.
    static var isDeferred: Bool {
        let isAlone: Bool = SelectedTests.isAlone && (StepSelection.number == nil || ParallelRun.current != nil)
        return !isAlone && LabEnvironment.current.order == nil && TestProcess.current.program != nil
    }

    /// A failure in one line.
    static func line(for first: RunResult, among results: [RunResult]) -> String {
        guard let finding = first.finding else { return "" }
        let cited: String = [finding.citation.severity.rawValue, finding.citation.requirement].compactMap(\.self)
            .joined(separator: ", ")
        let failures: Int = results.count { $0.failure != nil }
        let share: String = failures < results.count ? " with \(failures) of \(results.count) seeds" : ""
        let message: String = (first.beginning?.fact ?? finding.failure.message).plain
        let words: String = message.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let lines: [String] = ColumnText.wrapped(words, to: 120)
        let text: String = (lines.first ?? "") + (lines.count > 1 ? " ..." : "")
        let isPaid: Bool = results.allSatisfy(\.earnsPoints) && results.contains { $0.missingWork == nil }
        let cost: String = isPaid ? " (The test keeps its points.)" : ""
        return "\(finding.failure.kind.rawValue) (\(cited))\(share): \(text)\(cost)"
    }
}
