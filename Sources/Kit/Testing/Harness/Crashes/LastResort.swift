import Foundation
import RunRecord

/// What a crashed process writes if no forked copy can report the run. A crash can interrupt an allocation, so all of
/// it is prepared before the run.
struct LastResort {
    private var templates: (notice: SeedText, resultsLine: SeedText, noteLine: SeedText)?
    private var notice: SignalSafeBytes = SignalSafeBytes()
    private var resultsLine: SignalSafeBytes = SignalSafeBytes()
    private var noteLine: SignalSafeBytes = SignalSafeBytes()
    /// A C string; empty if there is no results file.
    private var resultsPath: SignalSafeBytes = SignalSafeBytes()

    mutating func prepare(for test: RunningTest) {
        var entry: Gradebook.Entry = test.scorekeeper.entry
        var run: RunResult = RunResult(
            seed: SeedText.placeholder, endedBy: .crash(by: nil), in: nil, judge: test.scorekeeper.judge)
        run.verdict.runFile = test.runFile
        let path: String? = LabEnvironment.current.results
        let line: Data? =
            path == nil ? nil : try? ResultsFile.line(for: run.verdict, test: test.name, points: entry.points)
        var report: FailureReport = FailureReport(of: run, test: test.name, source: test.source)
        report.isPrinted = true
        let text: String = Reporter.lastWords(
            about: FinishedTest(ending: entry, at: test.source, with: run.verdict, report: report))
        entry.add(run.verdict)
        templates = (
            SeedText(text, writing: LabEnvironment.name(ofSeed:)),
            SeedText(String(decoding: line ?? Data(), as: UTF8.self), writing: \.description),
            SeedText(CrashNote.line(entry), writing: \.description)
        )
        resultsPath.replace(with: path.map { Array($0.utf8) + [0] } ?? [])
    }

    mutating func name(_ seed: UInt64) {
        notice.replace(with: templates?.notice.naming(seed).utf8 ?? "".utf8)
        resultsLine.replace(with: templates?.resultsLine.naming(seed).utf8 ?? "".utf8)
        noteLine.replace(with: templates?.noteLine.naming(seed).utf8 ?? "".utf8)
    }

    /// From now on, a crash is still reported, but leaves the test's result as it is.
    mutating func keepScore() {
        resultsLine.replace(with: [])
        noteLine.replace(with: [])
    }

    /// A signal handler may call this.
    /// - Parameter note: the descriptor of the `CrashNote`.
    func write(note: Int32?) {
        notice.write(to: STDOUT_FILENO)
        if let path = resultsPath.start { resultsLine.write(to: open(path, O_WRONLY | O_APPEND)) }
        if let note { noteLine.write(to: note) }
    }
}
