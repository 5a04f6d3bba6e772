/// The reports that a diagnosis can improve. That takes another run, so it waits until the summary has chosen one.
enum PendingReports {
    /// By the ordinary report that each replaces. Only the tests' thread uses them.
    nonisolated(unsafe) static var all: [String: () -> String?] = [:]

    static func completeShownReport() {
        let entries: [Gradebook.Entry] = Gradebook.current.withLock { $0.entries }
        guard !all.isEmpty, let shown = StepProgress(entries: entries).focus,
            let index = entries.firstIndex(where: { $0.test == shown.test && $0.report == shown.report }),
            let report = shown.report.flatMap({ all[$0]?() })
        else { return }
        Gradebook.current.withLock { $0.entries[index].report = report }
    }
}
