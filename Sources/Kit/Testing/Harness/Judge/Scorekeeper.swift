import Foundation
import KitSupport
import Simulation
import XCTest

/// A test's bookkeeping: it shows progress, stores each run's result, and prepares the report for a crash of the
/// process. It does not affect any run.
struct Scorekeeper {
    private var entry: Gradebook.Entry
    private var progress: Progress
    private let judge: Judge
    /// Where the entry will be in the gradebook.
    private let index: Int = Gradebook.current.withLock { $0.entries.count }

    private var test: String { entry.test }

    /// - Parameter points: what the test is worth, if all its seeds pass.
    init(judge: Judge, points: Int, source: SourceLine) {
        Self.prepare()
        self.judge = judge
        entry = Gradebook.Entry(test: judge.name, points: points, isMITs: judge.isMITs, position: judge.position)
        progress = Progress(of: judge.name, seeds: LabEnvironment.current.seeds.count)
        FatalEnding.testWillBegin(entry, judge: judge, source: source)
        ScoreRelay.current?.save(Gradebook.current.withLock { $0.entries }, isFinished: false)
    }

    /// Sets up the process before its first test. Later calls do nothing.
    static func prepare() { preparation }

    private static let preparation: Void = {
        let environment = LabEnvironment.current
        LabEnvironment.demand {
            try checkStaticVariables()
            try ResultsFile.prepare(environment.results)
            try RecordFiles.prepare(environment.traces, as: "LAB_TRACE")
            try RecordFiles.prepare(environment.pictures, as: "LAB_PICTURES")
        }
        ScoreObserver.install()
        FatalEnding.install()
    }()

    /// Refuses to run tests if servers would share static variables, which lets them bypass the network and the disk.
    private static func checkStaticVariables() throws {
        guard !Simulator.separatesStaticVariables else { return }
        throw Problem(
            """
            the test program has no readable symbol table, so the servers would share their static variables. \
            Build it again without stripping it.
            """)
    }

    /// Call this before each seed's run.
    mutating func runWillBegin(_ seed: UInt64) {
        progress.willRun(seed)
        FatalEnding.runWillBegin(seed, after: entry)
    }

    /// Adds a run's result to the test's entry, and to the files that the environment asks for.
    mutating func note(_ result: RunResult) {
        if result.failure != nil, FirstFailure.isDue(in: entry) {
            progress.end()
            FirstFailure.announce(result, of: test)
        }
        entry.add(result)
        entry.isUnspecific = entry.worst.map { judge.isUnspecific($0.citation) } ?? false
        let environment = LabEnvironment.current
        do {
            try RecordFiles.save(result, of: test)
        } catch {
            XCTFail("LAB_TRACE=\(environment.traces ?? "") can no longer be written: \(error)")
        }
        guard let path = environment.results else { return }
        do {
            try ResultsFile.append(result, test: test, points: entry.points, to: path)
        } catch {
            XCTFail("LAB_RESULTS=\(path) can no longer be written: \(error)")
        }
    }

    func testDidEnd() {
        progress.end()
        FatalEnding.runsDidEnd()
        Gradebook.current.withLock { $0.entries.append(entry) }
        CrashNote.current?.append(entry)
    }

    /// Whether the report of this test, which has failed, is printed now or may be shown by the summary.
    var needsReport: Bool {
        if Self.isOutputDiscarded { return false }
        return !Report.isDeferred || StepProgress(entries: Gradebook.current.withLock { $0.entries }).needsLatestReport
    }

    /// Tools such as `labs zoo` read only the results, and a report takes several times as long as its run.
    private static let isOutputDiscarded: Bool = {
        var output: stat = stat()
        var null: stat = stat()
        return fstat(STDOUT_FILENO, &output) == 0 && stat("/dev/null", &null) == 0
            && (output.st_dev, output.st_ino) == (null.st_dev, null.st_ino)
    }()

    /// Whether to print the figures of this test, which has passed. After another's failure they would only distract.
    var needsFigures: Bool {
        !Report.isDeferred || Gradebook.current.withLock { $0.entries.allSatisfy(\.failures.isEmpty) }
    }

    /// Keeps the report of a test that has ended, for the summary.
    func keep(_ report: String) { update { $0.report = report } }

    private func update(_ change: (inout Gradebook.Entry) -> Void) {
        var entries: [Gradebook.Entry] = Gradebook.current.withLock { $0.entries }
        change(&entries[index])
        Gradebook.current.withLock { [entries] in $0.entries = entries }
        CrashNote.current?.replace(with: entries)
    }

    /// Corrects the score of a test that has ended. Each run that no longer passes gets a second line of results.
    func revise(_ results: [RunResult], to revised: [RunResult]) {
        var corrected: Gradebook.Entry = Gradebook.Entry(
            test: test, points: entry.points, isMITs: entry.isMITs, position: entry.position)
        for (old, new) in zip(results, revised) {
            corrected.add(new)
            guard old.earnsPoints, let path = LabEnvironment.current.results else { continue }
            LabEnvironment.demand { try ResultsFile.append(new, test: test, points: entry.points, to: path) }
        }
        update { entry in
            corrected.report = entry.report
            entry = corrected
        }
    }

    // MARK: - Timelines

    /// The most timelines that are drawn for one test.
    private static let mostPictures = 10

    /// Repeats the failed runs with a record and draws their timelines, if `LAB_PICTURES` is set.
    /// - Returns: the path of the first timeline.
    func drawPictures(of results: [RunResult], run: (_ seed: UInt64) -> RunResult) -> String? {
        guard let folder = LabEnvironment.current.pictures else { return nil }
        do {
            let failed = results.filter { $0.failure != nil }.prefix(Self.mostPictures)
            let files = try failed.map { result in
                let again: RunResult = run(result.seed)
                var result: RunResult = result.isFromWorker ? again : result
                result.addRecord(of: again)
                return try RecordFiles.draw(result, of: test, in: folder)
            }
            return files.first
        } catch {
            XCTFail("LAB_PICTURES=\(folder) can no longer be written: \(error)")
            return nil
        }
    }
}

extension TestName {
    /// Whether a student wrote this test, which then stays out of the score. Package.swift names the targets of such
    /// tests `Own<Lab>Tests`.
    static func isOwn(_ test: String) -> Bool { test.hasPrefix("Own") && LabName(startOf: test.dropFirst(3)) != nil }
}

/// Shows a slow test's progress on standard error: in one changing line on a terminal, and otherwise in a new line
/// every ten seconds.
private struct Progress {
    private let name: String
    private let seeds: Int
    private let start = ContinuousClock.now
    private var count = 0
    private var last: ContinuousClock.Instant
    private var isShown = false

    private static let isOnTerminal = isatty(STDERR_FILENO) == 1
    /// How long a test runs before its progress is shown.
    private static let patience = isOnTerminal ? Duration.seconds(2) : .seconds(10)
    private static let interval = isOnTerminal ? Duration.milliseconds(250) : .seconds(10)

    init(of test: String, seeds: Int) {
        name = test.split(separator: "/").last.map(String.init) ?? test
        self.seeds = seeds
        last = start
    }

    /// Call this before each seed's run.
    mutating func willRun(_ seed: UInt64) {
        count += 1
        let now = ContinuousClock.now
        guard now - start >= Self.patience, now - last >= Self.interval else { return }
        last = now
        isShown = true
        let seconds = (now - start) / .seconds(1)
        let text = "\(name): seed \(LabEnvironment.name(ofSeed: seed)), \(count) of \(seeds), after \(Int(seconds)) s"
        Self.write(Self.isOnTerminal ? "\r\(text)\u{1b}[K" : text + "\n")
    }

    /// Erases the progress line from the terminal.
    func end() {
        if isShown, Self.isOnTerminal { Self.write("\r\u{1b}[K") }
    }

    private static func write(_ text: String) {
        FileHandle.standardError.write(Data(text.utf8))
    }
}
