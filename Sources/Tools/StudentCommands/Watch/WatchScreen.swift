import Foundation
import GradePolicy
import RunRecord

/// The display of `labs watch`: the first failure, then its report, and later the summary of `swift test`.
/// A terminal also shows a line of progress.
struct WatchScreen {
    let lab: String
    let seeds: Int
    /// The run to repeat first after the next save.
    private(set) var lastFailure: ResultLine?
    /// Whether a report has been shown since the last save.
    private(set) var showsReport: Bool = false
    /// Whether each test has run since the last save, and none failed.
    private(set) var haveAllPassed: Bool = false
    /// The number of seeds in the current pass over the tests, and the tests that have begun in it.
    private var pass: (seeds: Int, tests: Set<String>) = (1, [])
    /// The tests that have failed since the last save.
    private var failed: Set<String> = []
    private var start: Date = Date()
    /// The lines about a failure whose report has yet to come.
    private var notice: [String]?

    /// Leaves room for the notice's heading and for progress, however long a failure's message is.
    private static let mostProblemRows: Int = 12

    init(lab: String, seeds: Int) {
        self.lab = lab
        self.seeds = seeds
    }

    /// Called when a file is saved.
    mutating func begin() {
        showsReport = false
        notice = nil
        failed = []
        haveAllPassed = false
        start = Date()
        if Terminal.isOutput { show([lab]) }
        showProgress("building ...")
    }

    /// Shows a failure at once, because its report takes several more runs.
    mutating func announce(_ run: ResultLine) {
        guard notice == nil, let failure = run.failure else { return }
        let heading: String =
            "\(lab): \(TestName(run.test).method) fails with seed 0x\(String(run.seed, radix: 16)): \(failure.kind)"
        var problem: [String] = Terminal.paragraph(failure.message.plain)
        if problem.count > Self.mostProblemRows { problem = problem.prefix(Self.mostProblemRows - 1) + ["  ..."] }
        let lines: [String] = [Terminal.folded(heading)] + problem + ["Its report follows.", ""]
        notice = lines
        show(lines)
    }

    mutating func willReplay(_ failed: ResultLine) {
        lastFailure = failed
        showProgress("repeating the failure of \(TestName(failed.test).method) ...")
    }

    /// - Parameter report: nil if the run has passed.
    mutating func didReplay(report: [String]?) {
        notice = nil
        if let report {
            showsReport = true
            if let lastFailure { failed.insert(lastFailure.test) }
            show(report)
        } else if let fixed = lastFailure.take() {
            show([
                "\(lab): \(TestName(fixed.test).method) now passes with seed 0x\(String(fixed.seed, radix: 16)).", "",
            ])
        }
    }

    mutating func beginPass(seeds: Int) { pass = (seeds, []) }

    /// Called while a pass runs, with any new results.
    mutating func add(_ results: [ResultLine], progress: [String]) {
        showDelay(progress)
        pass.tests.formUnion(results.map(\.test))
        failed.formUnion(results.filter { !$0.passed }.map(\.test))
        let tests: String = counted(pass.tests.count, "test")
        showProgress("\(failed.count) failed; now testing with \(counted(pass.seeds, "seed")), \(tests) so far ...")
    }

    /// Passes on what the graders say about a slow test, unless that would push a report out of view.
    func showDelay(_ progress: [String]) {
        guard Terminal.isOutput, !showsReport, !progress.isEmpty else { return }
        if let notice { show(notice) } else { showProgress("") }
        for line in progress { print(Terminal.folded(line)) }
    }

    /// The tests are over.
    mutating func end(summary: [String], hasPassed: Bool) {
        haveAllPassed = hasPassed
        finish(summary, note: "tested in \(Int(Date().timeIntervalSince(start))) s; ")
    }

    /// The tests could not run.
    func end(problem: String) { finish([lab, problem, ""], note: "") }

    /// Ends the display.
    func leave() { showProgress("") }

    private func finish(_ lines: [String], note: String) {
        show(lines + ["\(note)waiting for the next save (Ctrl-C quits)"] + (Terminal.isOutput ? [] : [""]))
    }

    /// Replaces the screen. A report that is taller scrolls, so that the next step stays in view.
    private func show(_ lines: [String]) {
        print((Terminal.isOutput ? "\u{1b}[H\u{1b}[J" : "") + lines.joined(separator: "\n"))
        fflush(nil)
    }

    /// Replaces the last line, which must not wrap.
    private func showProgress(_ text: String) {
        guard Terminal.isOutput else { return }
        print("\r\(text.prefix(max(1, Terminal.width - 1)))\u{1b}[K", terminator: "")
        fflush(nil)
    }
}
