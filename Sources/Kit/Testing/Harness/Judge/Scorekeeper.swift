import Foundation
import KitSupport
import Simulation
import XCTest

/// A test's bookkeeping: it stores each run's result, and prepares the report for a crash of the
/// process. It does not affect any run.
struct Scorekeeper {
    private var entry: Gradebook.Entry
    private let judge: Judge
    /// Where the entry will be in the gradebook.
    private let index: Int = Gradebook.current.withLock { $0.entries.count }

    private var test: String { entry.test }

    /// - Parameter points: what the test is worth, if all its seeds pass.
    init(judge: Judge, points: Int, source: SourceLine) {
        Self.prepare()
        self.judge = judge
        entry = Gradebook.Entry(test: judge.name, points: points, isMITs: judge.isMITs, position: judge.position)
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
    func runWillBegin(_ seed: UInt64) {
        FatalEnding.runWillBegin(seed, after: entry)
    }

    /// Adds a run's result to the test's entry, and to the files that the environment asks for.
    mutating func note(_ result: RunResult) {
        if result.failure != nil, FirstFailure.isDue(in: entry) {
            FirstFailure.announce(result.verdict, of: test)
        }
        entry.add(result.verdict)
        entry.isUnspecific = entry.worst.map { judge.isUnspecific($0.citation) } ?? false
        let environment = LabEnvironment.current
        write(to: "LAB_TRACE=\(environment.traces ?? "")") { try RecordFiles.save(result, of: test) }
        guard let path = environment.results else { return }
        write(to: "LAB_RESULTS=\(path)") {
            try ResultsFile.append(result.verdict, test: test, points: entry.points, to: path)
        }
    }

    /// Fails the test if a file that the user has asked for cannot be written.
    func write(to destination: String, _ body: () throws -> Void) {
        do { try body() } catch { XCTFail("\(destination) can no longer be written: \(error)") }
    }

    func testDidEnd() {
        FatalEnding.runsDidEnd()
        Gradebook.current.withLock { $0.entries.append(entry) }
        CrashNote.current?.append(entry)
    }

    /// Whether the report of this test, which has failed, is printed now or may be shown by the summary.
    var needsReport: Bool {
        // `labs grade` discards the reports.
        if Self.isOutputDiscarded || LabEnvironment.current.order != nil { return false }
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
    func keep(_ report: FailureReport, isPrinted: Bool) {
        update {
            $0.report = report
            $0.report?.isPrinted = isPrinted
        }
    }

    private func update(_ change: (inout Gradebook.Entry) -> Void) {
        var entries: [Gradebook.Entry] = Gradebook.current.withLock { $0.entries }
        change(&entries[index])
        Gradebook.current.withLock { [entries] in $0.entries = entries }
        CrashNote.current?.replace(with: entries)
    }

    /// Corrects the score of a test that has ended. Each run that no longer passes gets a second line of results.
    func revise(_ verdicts: [RunVerdict], to revised: [RunVerdict]) {
        var corrected: Gradebook.Entry = Gradebook.Entry(
            test: test, points: entry.points, isMITs: entry.isMITs, position: entry.position)
        for (old, new) in zip(verdicts, revised) {
            corrected.add(new)
            guard old.earnsPoints, let path = LabEnvironment.current.results else { continue }
            LabEnvironment.demand { try ResultsFile.append(new, test: test, points: entry.points, to: path) }
        }
        update { entry in
            corrected.report = entry.report
            entry = corrected
        }
    }
}

extension TestName {
    /// Whether a student wrote this test, which then stays out of the score. Package.swift names the targets of such
    /// tests `Own<Lab>Tests`.
    static func isOwn(_ test: String) -> Bool { test.hasPrefix("Own") && LabName(startOf: test.dropFirst(3)) != nil }
}
