import Foundation
import GradePolicy
import RunRecord

/// What `labs watch` runs after a save: the last failure, then one seed of every test, and then all seeds.
struct WatchRound {
    private typealias Ending = (output: WatchOutput, hasPassed: Bool)

    let grader: Grader
    /// False once a file has been saved again, or the user has quit.
    let isCurrent: () -> Bool

    /// - Throws: `Interruption.Notice` when the round is no longer current.
    func run(on screen: inout WatchScreen) throws {
        let tests: [String] = try grader.listedTests()
        if let last = screen.lastFailure, tests.contains(last.test) { try replay(last, on: &screen) }
        var ending: Ending = try run(tests, seeds: 1, on: &screen)
        if screen.seeds > 1 { ending = try run(tests, seeds: screen.seeds, on: &screen) }
        screen.end(summary: ending.output.summary(isAlone: tests.count == 1), hasPassed: ending.hasPassed)
    }

    private func run(_ tests: [String], seeds: Int, on screen: inout WatchScreen) throws -> Ending {
        screen.beginPass(seeds: seeds)
        return try run(tests, ["LAB_SEEDS": "\(seeds)"]) { results, progress in
            screen.add(results, progress: progress)
            if !screen.showsReport, let failed = results.first(where: { !$0.passed }) {
                try replay(failed, on: &screen)
            }
        }
    }

    /// Repeats one run, and shows its report if it fails. A test that runs alone prints that at once.
    private func replay(_ failed: ResultLine, on screen: inout WatchScreen) throws {
        screen.willReplay(failed)
        let ending: Ending = try run([failed.test], ["LAB_SEED": "\(failed.seed)"]) { _, progress in
            screen.showDelay(progress)
        }
        screen.didReplay(report: ending.hasPassed ? nil : ending.output.report(of: failed.test))
    }

    private func run(
        _ tests: [String], _ seeds: [String: String], receive: ([ResultLine], _ progress: [String]) throws -> Void
    ) throws
        -> Ending
    {
        var environment: [String: String] = ["LAB_SEED": "", "LAB_SEEDS": "", "LAB_REPLAY": ""].merging(seeds) { $1 }
        // `Grader` would override these two.
        for name in ["LAB_JOBS", "LAB_STEP"] { environment[name] = ProcessInfo.processInfo.environment[name] ?? "" }
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        let run: Grader.Run = try grader.start(tests, environment: environment, output: folder.createFile("log"))
        defer { run.giveUp() }
        var offset: Int = 0
        var isOver: Bool = false
        let reader: LineReader = LineReader(try FileHandle(forReadingFrom: folder.url(of: "log")))
        while !isOver {
            guard isCurrent() else { throw Interruption.Notice() }
            usleep(100_000)
            isOver = run.isOver
            let printed: [String] = sequence(state: reader) { $0.readOnce() }.joined().map {
                String(decoding: $0, as: UTF8.self)
            }
            try receive(
                run.results(from: &offset),
                printed.filter {
                    [ReportText.progressPrefix, ReportText.situationPrefix].contains(where: $0.hasPrefix)
                })
        }
        let log: Data = try Data(contentsOf: folder.url(of: "log"))
        return (WatchOutput(String(decoding: log, as: UTF8.self)), run.status == 0)
    }
}

/// What the graders have printed.
private struct WatchOutput {
    private let lines: [String]

    init(_ text: String) { lines = text.trimmingCharacters(in: .newlines).components(separatedBy: "\n") }

    /// - Parameter isAlone: whether there was only one test, which prints its report before the summary.
    func summary(isAlone: Bool) -> [String] {
        isAlone ? lines.filter { !isOfXCTest($0) } : lines.reversed().prefix { !isOfXCTest($0) }.reversed()
    }

    /// The report of a test that ran alone, and its step. The score of that one run would mislead.
    func report(of test: String) -> [String] {
        let report: ArraySlice<String> = lines.drop { !$0.contains("\(test) failed: ") }.prefix { !isOfXCTest($0) }
        guard !report.isEmpty else { return summary(isAlone: true) }
        let ending: ArraySlice<String> = lines.drop { !$0.hasPrefix(ReportText.problemHeading) }
        let problem: ArraySlice<String> = ending.prefix { !$0.hasPrefix("Score, ") }
        let next: ArraySlice<String> = ending.dropFirst(problem.count + 1).drop { $0.hasPrefix(" ") }
        return Array(report) + [""] + problem + next
    }

    private func isOfXCTest(_ line: String) -> Bool {
        ["Test Case '", "Test Suite '", "\t Executed "].contains(where: line.hasPrefix)
    }
}
