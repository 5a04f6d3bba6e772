import BuildLayout
import Foundation
import GradePolicy
import RunRecord

/// What `labs watch` runs after a save: the last failure, then one seed of every test, and then all seeds.
struct WatchRound {
    private typealias Ending = (summary: TestSummary, hasPassed: Bool)

    let grader: Grader
    let tests: [String]
    /// False once a file has been saved again, or the user has quit.
    let isCurrent: () -> Bool

    /// - Throws: `Interruption.Notice` when the round is no longer current.
    func run(on screen: inout WatchScreen) throws {
        if let last = screen.lastFailure, tests.contains(last.test) { try replay(last, on: &screen) }
        var ending: Ending = try run(tests, seeds: 1, on: &screen)
        if screen.seeds > 1 { ending = try run(tests, seeds: screen.seeds, on: &screen) }
        screen.end(summary: ending.summary.lines, hasPassed: ending.hasPassed)
    }

    private func run(_ tests: [String], seeds: Int, on screen: inout WatchScreen) throws -> Ending {
        screen.beginPass(seeds: seeds)
        return try run(tests, ["LAB_SEEDS": "\(seeds)"], isShown: seeds == screen.seeds) { results, progress in
            screen.add(results, progress: progress)
            if !screen.showsReport, let failed = results.first(where: { !$0.passed }) {
                screen.announce(failed)
                try replay(failed, on: &screen)
            }
        }
    }

    /// Repeats one run, and shows its report if it fails.
    private func replay(_ failed: ResultLine, on screen: inout WatchScreen) throws {
        screen.willReplay(failed)
        let ending: Ending = try run([failed.test], ["LAB_SEED": "\(failed.seed)"], isShown: true) { runs, progress in
            if let again = runs.first(where: { !$0.passed }) { screen.announce(again) }
            screen.showDelay(progress)
        }
        // The score of that one run would mislead.
        let report: [String]? = ending.summary.report.map {
            (ending.summary.details ?? $0.lines) + [""] + ending.summary.advice
        }
        screen.didReplay(report: ending.hasPassed ? nil : report ?? ending.summary.lines)
    }

    /// - Parameter isShown: whether its summary will be. No other may replace the timeline.
    private func run(
        _ tests: [String], _ seeds: [String: String], isShown: Bool,
        receive: ([ResultLine], _ progress: [String]) throws -> Void
    ) throws
        -> Ending
    {
        var environment: [String: String] = ["LAB_SEED": "", "LAB_SEEDS": "", "LAB_REPLAY": ""].merging(seeds) { $1 }
        // `Grader` would override these two.
        for name in ["LAB_JOBS", "LAB_STEP"] { environment[name] = ProcessInfo.processInfo.environment[name] ?? "" }
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        try folder.createFile("messages").close()
        environment[GraderMessage.variable] = folder.url(of: "messages").path
        environment[GraderMessage.terminalVariable] = isShown && Terminal.isOutput ? "1" : ""
        environment[CommandSetup.gradersVariable] = CommandSetup.ofLabs.graders
        let run: Grader.Run = try grader.start(tests, environment: environment, output: folder.createFile("log"))
        defer { run.giveUp() }
        var offset: Int = 0
        var isOver: Bool = false
        let reader: LineReader = LineReader(try FileHandle(forReadingFrom: folder.url(of: "messages")))
        var summary: TestSummary?
        var rows: [String] = []
        while !isOver {
            guard isCurrent() else { throw Interruption.Notice() }
            usleep(100_000)
            isOver = run.isOver
            var progress: [String] = []
            for line in sequence(state: reader, next: { $0.readOnce() }).joined() {
                switch try? JSONDecoder().decode(GraderMessage.self, from: line) {
                case .progress(let text): progress += text.components(separatedBy: "\n")
                case .rows(let further): rows += further
                case .summary(let latest): summary = latest
                case nil: break
                }
            }
            try receive(run.results(from: &offset), progress)
        }
        // After some crashes, the program can only print its report.
        if summary?.report == nil, tests.count == 1, run.resultsSoFar.contains(where: \.endedProcess) { summary = nil }
        if let report = summary?.report, report.isPrinted { summary?.lines.insert(contentsOf: report.lines, at: 0) }
        summary?.lines.insert(contentsOf: rows, at: 0)
        return (try summary ?? TestSummary(lines: lines(about: run, log: folder.url(of: "log"))), run.status == 0)
    }

    /// Stands in for a summary that did not come. The program's output says why.
    private func lines(about run: Grader.Run, log: URL) throws -> [String] {
        let output: String = String(decoding: try Data(contentsOf: log), as: UTF8.self)
        return [output.trimmingCharacters(in: .newlines)]
            + (run.resultsSoFar.isEmpty ? [] : ["The tests ended early, with status \(run.status)."])
    }
}
