import Foundation
import RunRecord

extension Report {
    /// Whether a failed test prints only `line(for:among:)`, and the summary shows one report. A test that runs alone
    /// prints its own, where an editor finds it, except in the terminal's form.
    static var isDeferred: Bool {
        if Reporter.style != nil { return true }
        let isAlone: Bool = SelectedTests.isAlone && (StepSelection.number == nil || ParallelRun.current != nil)
        return !isAlone && !LabEnvironment.current.isGradingSubmission && TestProcess.current.program != nil
    }

    /// Whether the report of the latest test, which has failed, is printed now or may be shown by the summary.
    static var isNeeded: Bool {
        // `labs grade` discards the reports.
        if isOutputDiscarded || LabEnvironment.current.isGradingSubmission { return false }
        return !isDeferred || StepProgress(entries: Gradebook.current.withLock { $0.entries }).needsLatestReport
    }

    /// Whether the summary would show the report of the latest test, if no other followed.
    static var isLatestShown: Bool {
        let entries: [Gradebook.Entry] = Gradebook.current.withLock { $0.entries }
        return StepProgress(entries: entries).focus?.test == entries.last?.test
    }

    /// Tools such as `labs zoo` read only the results, and a report takes several times as long as its run.
    static let isOutputDiscarded: Bool = {
        var output: stat = stat()
        var null: stat = stat()
        return fstat(STDOUT_FILENO, &output) == 0 && stat("/dev/null", &null) == 0
            && (output.st_dev, output.st_ino) == (null.st_dev, null.st_ino)
    }()

    /// Whether to print the figures of a test that has passed. After another's failure they would only distract.
    static var needsFigures: Bool {
        !isDeferred || Gradebook.current.withLock { $0.entries.allSatisfy(\.failures.isEmpty) }
    }

    /// A failure in one line.
    static func line(for first: RunVerdict, among verdicts: [RunVerdict]) -> String {
        guard let finding = first.finding else { return "" }
        let cited: String = [finding.citation.severity.rawValue, finding.citation.requirement].compactMap(\.self)
            .joined(separator: ", ")
        let failures: Int = verdicts.count { $0.failure != nil }
        let share: String = failures < verdicts.count ? " with \(failures) of \(verdicts.count) seeds" : ""
        let message: String = (first.beginning?.fact ?? finding.failure.message).plain
        let words: String = message.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let lines: [String] = ColumnText.wrapped(words, to: 120)
        let text: String = (lines.first ?? "") + (lines.count > 1 ? " ..." : "")
        let isPaid: Bool = verdicts.allSatisfy(\.earnsPoints) && verdicts.contains { $0.missingWork == nil }
        let cost: String = isPaid ? " (The test keeps its points.)" : ""
        let name: String =
            finding.citation.isNotJudged ? finding.citation.title : "\(finding.failure.kind.rawValue) (\(cited))"
        return "\(name)\(share): \(text)\(cost)"
    }
}
