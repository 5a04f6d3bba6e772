import RunRecord
import BuildLayout
import CPlatform
import Foundation
import Simulation
import Synchronization

/// Reports a run whose lab code ends the process, by blocking the thread, by `exit`, or by a trap such as an index out
/// of range. A new process then runs the remaining tests.
///
/// A crash can interrupt an allocation, so the process itself may only write text that was prepared before the run. A
/// forked copy tries to write the full report first.
enum FatalEnding {
    private struct Running {
        /// Has the results of the test's earlier runs.
        var scorekeeper: Scorekeeper
        let source: SourceLine
        var seed: UInt64 = 0
        /// Whether the test's result is final, and its runs are only repeated for the report.
        var isScored: Bool = false

        var judge: Judge { scorekeeper.judge }
    }

    /// Written between runs, and read by the watchdog and by forked child processes.
    private static let running = Mutex<Running?>(nil)
    /// The current run's world; used on the run's thread, and by forked child processes.
    package nonisolated(unsafe) static var world: World?
    /// The safety violation that the current run is continuing past, if any; see `RestOfTest`.
    nonisolated(unsafe) static var precursor: LabFailure?
    /// What the current run has captured for `labs replay --variables`, which a later crash must not lose.
    nonisolated(unsafe) static var requestedVariables: ServerVariables?
    /// Whether the watchdog's limit is reduced; see `Patience`.
    nonisolated(unsafe) private static var isHurried: Bool = false
    /// Whether the solution has called `exit` during a run.
    nonisolated(unsafe) private static var hasCalledExit: Bool = false
    /// Used on the run's thread only.
    nonisolated(unsafe) private static var fallback: FallbackReport?
    /// Whether a crash is to be reported. The values below are written only while this is false. The signal handler
    /// clears it, so that two crashing threads cause one report.
    private static let isArmed = Atomic(false)
    nonisolated(unsafe) private static var notice = SignalSafeBytes()
    nonisolated(unsafe) private static var resultsLine = SignalSafeBytes()
    nonisolated(unsafe) private static var noteLine: SignalSafeBytes = SignalSafeBytes()
    /// Runs the remaining tests after a crash. Nil if this process should just die, as under `labs grade`.
    nonisolated(unsafe) private static var successor: Successor?
    /// A C string; empty if there is no results file.
    nonisolated(unsafe) private static var resultsPath = SignalSafeBytes()
    /// Each signal's previous action, indexed by its number.
    nonisolated(unsafe) private static let earlierActions = UnsafeMutablePointer<sigaction>.allocate(capacity: 32)

    /// Call this once in a process.
    static func install() {
        isHurried = Patience.isReduced(after: Gradebook.current.withLock { $0.entries })
        Watchdog.patience = isHurried ? Patience.reduced : LabEnvironment.current.patience
        if Symbolizer.program != nil { quorum_prepare_stacks() }
        successor = CrashNote.current.map(Successor.init)
        Watchdog.onAlarm(reportBlocked)
        catchSignals()
        atexit { FatalEnding.handleExit() }
    }

    /// Prepares the fallback report before a test's first run.
    static func testWillBegin(_ scorekeeper: Scorekeeper, source: SourceLine) {
        let entry: Gradebook.Entry = scorekeeper.entry
        successor?.prepare(toFollow: entry.test)
        limitMemory()
        let result = result(seed: SeedText.placeholder, of: nil, crash(by: nil), scorekeeper.judge)
        let path = LabEnvironment.current.results
        let line =
            path == nil ? nil : try? ResultsFile.line(for: result.verdict, test: entry.test, points: entry.points)
        let report: FailureReport = FailureReport(of: result, test: entry.test, source: source)
        var crashed = entry
        crashed.add(result.verdict)
        fallback = FallbackReport(
            notice: SeedText(text(of: report, result.verdict, at: source), writing: LabEnvironment.name(ofSeed:)),
            resultsLine: SeedText(String(decoding: line ?? Data(), as: UTF8.self), writing: \.description),
            noteLine: SeedText(CrashNote.line(crashed), writing: \.description))
        isArmed.store(false, ordering: .sequentiallyConsistent)
        running.withLock { $0 = Running(scorekeeper: scorekeeper, source: source) }
        resultsPath.replace(with: path.map { Array($0.utf8) + [0] } ?? [])
    }

    /// Without a limit, the system would kill the process without a report, or freeze. Grading has its own limit.
    private static func limitMemory() {
        guard !LabEnvironment.current.isGradingSubmission else { return }
        quorum_limit_memory(max(4 << 30, ProcessInfo.processInfo.physicalMemory / 2))
    }

    /// Puts the seed into the fallback report.
    static func runWillBegin(_ seed: UInt64, _ scorekeeper: Scorekeeper) {
        running.withLock {
            $0?.scorekeeper = scorekeeper
            $0?.seed = seed
        }
        isArmed.store(false, ordering: .sequentiallyConsistent)
        notice.replace(with: fallback?.notice.naming(seed).utf8 ?? "".utf8)
        resultsLine.replace(with: fallback?.resultsLine.naming(seed).utf8 ?? "".utf8)
        noteLine.replace(with: fallback?.noteLine.naming(seed).utf8 ?? "".utf8)
        isArmed.store(true, ordering: .sequentiallyConsistent)
    }

    /// Tells `labs grade` about a safety violation at once. The solution runs on until the run's result is written, and
    /// could avoid the safety cap by ending or stalling the process in the meantime.
    static func runDidFail(with error: any Error) {
        guard let failure = error as? LabFailure, failure.severity == .safety,
            LabEnvironment.current.isGradingSubmission,
            let path = LabEnvironment.current.results, let running = running.withLock({ $0 })
        else { return }
        try? ResultsFile.announce(running.judge.cite(failure), test: running.judge.name, seed: running.seed, to: path)
    }

    /// From now on, a crash is still reported, but leaves the test's result as it is.
    static func runsDidEnd() {
        let wasArmed: Bool = isArmed.exchange(false, ordering: .sequentiallyConsistent)
        running.withLock { $0?.isScored = true }
        resultsLine.replace(with: [])
        noteLine.replace(with: [])
        isArmed.store(wasArmed, ordering: .sequentiallyConsistent)
    }

    static func testDidEnd() {
        quorum_limit_memory(0)
        isArmed.store(false, ordering: .sequentiallyConsistent)
        running.withLock { $0 = nil }
    }

    // MARK: - Reports

    /// - Parameters:
    ///   - machine: the machine whose code was running; nil if unknown.
    ///   - world: the run, if it is safe to inspect.
    ///   - location: see `Backtrace.location`.
    ///   - advice: how to find the line, if it is not known.
    private static func crash(
        by machine: Int?, in world: World? = nil, cause: CrashCause = .unknown, at location: String = "",
        advice: String = backtraceAdvice
    ) -> LabFailure {
        let whose =
            switch machine {
            case nil: "the code under test crashed the whole process"
            case .some(..<0): "code outside the servers crashed the whole process"
            case let number?: "\(name(of: number, in: world)) crashed the whole process"
            }
        return LabFailure(
            .crashed, nodes: machine.map { $0 < 0 ? [] : [$0] } ?? [],
            message: "\(whose)\(location)\(cause.words)\(location.isEmpty ? " " + advice : "")")
    }

    /// Whether Swift's backtracer runs too: on request, and where the report cannot name the line itself.
    static let printsSwiftBacktrace: Bool =
        Symbolizer.program == nil
        || ProcessInfo.processInfo.environment["SWIFT_BACKTRACE"]?.contains("enable=yes") == true

    /// On macOS, Swift's backtracer works only in a program that is signed for debugging.
    #if os(Linux)
        private static let hasBacktracer: Bool = true
    #else
        private static let hasBacktracer: Bool = false
    #endif

    /// Only the first crash of a `swift test` prints Swift's backtrace, and a replay is always a first crash.
    private static let backtraceAdvice: String = {
        guard !LabEnvironment.current.isGradingSubmission else {
            return "To see the file and the line, replay this run."
        }
        guard hasBacktracer else { return "To see the file and the line, replay this run in the Linux container." }
        let isDisabled = ProcessInfo.processInfo.environment["SWIFT_BACKTRACE"]?.contains("enable=no") == true
        return printsSwiftBacktrace && !isDisabled && ForkedCopy.forkInHandler != nil
            ? "The backtrace above shows where it happened."
            : "To see the file and the line, replay this run with SWIFT_BACKTRACE=enable=yes."
    }()

    /// `labs replay` shows a record without a backtrace, so the message includes the command that prints one.
    private static var adviceForRecord: String? {
        guard hasBacktracer, LabEnvironment.current.traces != nil, let running = running.withLock({ $0 }) else {
            return nil
        }
        let replay: SuggestedCommand = SuggestedCommand.replay(running.judge.name, seed: running.seed)
        return "To see the file and the line, run: SWIFT_BACKTRACE=enable=yes \(replay.line)"
    }

    private static func block(by machine: Int?, in world: World?, at location: String = "") -> LabFailure {
        LabFailure(
            .blocked, nodes: machine.map { [$0] } ?? [],
            message: """
                \(machine.map { name(of: $0, in: world) } ?? "the test") has blocked the thread for \
                \(counted(Watchdog.patience, "real second"))\(location). Check for a semaphore, a lock, sleep() or a \
                loop that never waits. An await in a loop helps only if it waits for something, such as \
                node.clock.sleep.
                """)
    }

    private static func name(of machine: Int, in world: World?) -> String {
        world?.names[machine] ?? (machine < 0 ? "the test" : "a server")
    }

    /// - Parameter world: the run, if it is safe to inspect.
    private static func result(seed: UInt64, of world: World?, _ failure: LabFailure, _ judge: Judge) -> RunResult {
        var failure = failure
        if let world { failure.virtualTime = world.now.seconds }
        let statistics: RunStatistics = RunStatistics(
            virtualSeconds: failure.virtualTime, rpcs: world?.network.traffic.calls ?? 0,
            bytes: world?.network.traffic.bytes ?? 0)
        let finding: Finding = judge.cite(crash: failure, after: precursor ?? earlierFailure(in: world))
        var verdict: RunVerdict = RunVerdict(seed: seed, finding: finding, statistics: statistics)
        verdict.warnings = world?.findings.tolerated.map(judge.cite) ?? []
        return RunResult(
            verdict: verdict,
            evidence: world.map { RunEvidence(of: failure, in: $0, seed: seed) }
                ?? RunEvidence(seed: seed, options: "the process ended"),
            recording: world?.recorder.map { Recording(record: $0.finish(), requestedVariables: requestedVariables) })
    }

    private static func text(
        of report: FailureReport, _ verdict: RunVerdict, at source: SourceLine, isShort: Bool = false
    )
        -> String
    {
        // Imitate XCTest's two failure lines, which editors and scripts parse, because XCTest cannot print them now.
        let name = report.test.drop { $0 != "." }.dropFirst().replacing("/", with: ".")
        if isShort {
            return "\(source.file):\(source.line): error: \(name) : failed - \(Report.line(for: verdict, among: []))\n"
                + "Test Case '\(name)' failed (0.0 seconds)\n"
        }
        let rest =
            successor?.hasTests == true ? "The other tests run in a new process; XCTest counts only those.\n" : ""
        return "\n\(source.file):\(source.line): error: \(name) : \(report.text)\n"
            + "Test Case '\(name)' failed (0.0 seconds)\n\(rest)"
    }

    /// The failure that has already ended a run, if any. The solution still runs while its tasks are cancelled.
    private static func earlierFailure(in world: World?) -> LabFailure? {
        guard case .failure(let failure as LabFailure)? = world?.simulator.ending else { return nil }
        return failure
    }

    private static func report(_ failure: LabFailure, of world: World?, _ backtrace: Backtrace? = nil) {
        guard var running = running.withLock({ $0 }) else { return }
        let test = running.judge.name
        var result = result(seed: running.seed, of: world, failure, running.judge)
        let name: String = RecordFiles.name(of: result, test)
        var explanation: Explanation = Explanation(backtrace: backtrace)
        explanation.backtrace?.save(as: name)
        if let precursor {
            result.verdict.finding?.failure.message =
                "\(precursor.message) After that (\(precursor.kind.rawValue)), \(failure.message)"
            result.verdict.finding?.failure.question = precursor.question
        }
        if running.isScored {
            result.verdict.finding?.failure.message +=
                " This happened while the test's report was being made, so it costs no points."
        }
        let isDeferred: Bool = Report.isDeferred && !running.isScored
        let report: FailureReport = FailureReport(
            of: result, test: test, source: running.source, explanation: explanation)
        running.scorekeeper.entry.report = report
        running.scorekeeper.entry.report?.isPrinted = !isDeferred
        print(text(of: report, result.verdict, at: running.source, isShort: isDeferred), terminator: "")
        fflush(nil)
        if !running.isScored {
            _ = try? RecordFiles.save(result, of: test)
            let earlier: Gradebook.Entry = running.scorekeeper.entry
            try? running.scorekeeper.note(result.verdict)
            if FirstFailure.announceIfDue(result.verdict, after: earlier) { FirstFailure.complete(result.verdict) }
            running.scorekeeper.entry.wasStoppedEarly = isHurried && failure.kind == .blocked
            running.scorekeeper.testDidEnd()
        }
        Workers.current.kill()
        guard let successor, !successor.hasTests else { return }
        if ScoreRelay.current == nil { ScoreObserver.printScore(isOver: true) } else { testRunnerWillExit() }
    }

    // MARK: - A blocked thread

    private static let reportBlocked: @Sendable (Int?) -> Void = { machine in
        RunOutput.restore()
        RunOutput.printKept()
        fflush(nil)
        let samples: [[UInt]] = Backtrace.samples(ofThreadThatIsAsleep: Watchdog.isThreadAsleep)
        // The copy lacks the blocked thread, so the world cannot change while it is inspected.
        let isReported: Bool = ForkedCopy.run(by: ForkedCopy.fork) {
            let backtrace: Backtrace = Backtrace(samples: Symbolizer.frames(of: samples))
            report(block(by: machine, in: world, at: backtrace.location), of: world, backtrace)
        }
        if !isReported { report(block(by: machine, in: nil), of: nil) }
        successor?.takeOver()
    }

    // MARK: - A crash

    /// Turns `exit` during a run into a crash, so that it is reported and the other tests still run.
    private static func handleExit() {
        guard world != nil, isArmed.load(ordering: .sequentiallyConsistent) else { return }
        hasCalledExit = true
        abort()
    }

    private static func catchSignals() {
        _ = (ForkedCopy.fork, ForkedCopy.forkInHandler, printsSwiftBacktrace, ParentProcess.folder)
        // The handler needs its own stack, because the crash may be a stack overflow.
        let size = 1 << 20
        var stack = stack_t()
        stack.ss_sp = UnsafeMutableRawPointer.allocate(byteCount: size, alignment: 16)
        stack.ss_size = size
        sigaltstack(&stack, nil)
        for signal in ForkedCopy.crashSignals {
            let earlier = earlierActions + Int(signal)
            earlier.initialize(to: sigaction())
            ForkedCopy.handle(signal, keeping: earlier, with: reportCrash)
        }
    }

    /// The signal handler. It must neither allocate nor free memory.
    private static let reportCrash: @convention(c) (Int32) -> Void = { FatalEnding.handleCrash(by: $0) }

    private static func handleCrash(by signal: Int32) {
        let isOutOfMemory: Bool = errno == ENOMEM
        Watchdog.runDidCrash()
        RunOutput.restore()
        guard isArmed.exchange(false, ordering: .sequentiallyConsistent) else { return passOn(signal) }
        // Swift's own traps never interrupt the allocator, so the locks that `fork` takes are free.
        let safeFork = ForkedCopy.forkInHandler ?? (signal == SIGILL || signal == SIGTRAP ? ForkedCopy.fork : nil)
        // Let a forked child die from the signal, so that Swift prints the backtrace.
        if successor != nil, printsSwiftBacktrace, let child = safeFork?(), child >= 0 {
            guard child > 0 else {
                alarm(60)
                return passOn(signal)
            }
            _ = ForkedCopy.status(of: child)
        }
        if !ForkedCopy.run(by: safeFork, { reportCrashInFull(signal: signal, isOutOfMemory: isOutOfMemory) }) {
            notice.write(to: STDOUT_FILENO)
            if let path = resultsPath.start { resultsLine.write(to: open(path, O_WRONLY | O_APPEND)) }
            if let successor { noteLine.write(to: successor.note) }
        }
        // If forking is impossible, a backtrace is printed only if this process dies from the signal.
        if safeFork != nil || successor?.hasTests == true { successor?.takeOver() }
        passOn(signal)
    }

    /// Restores the signal's previous action, which runs once this handler returns.
    private static func passOn(_ signal: Int32) {
        sigaction(signal, earlierActions + Int(signal), nil)
        raise(signal)
    }

    private static func reportCrashInFull(signal: Int32, isOutOfMemory: Bool) {
        RunOutput.printKept()
        fflush(nil)
        let machine = world.map { $0.simulator.currentMachine?.number ?? MachineNames.tester }
        let backtrace: Backtrace = Symbolizer.program == nil ? Backtrace([]) : .ofInterruptedCode()
        // A solution writes its own fatal errors, and could use them to copy a hidden test into its grade report.
        let message: String? = !LabEnvironment.current.isGradingSubmission ? CrashCause.runtimeMessage : nil
        let cause: CrashCause =
            hasCalledExit
            ? .exit : CrashCause(signal: signal, message: message, isOutOfMemory: isOutOfMemory, backtrace: backtrace)
        var failure = crash(
            by: machine, in: world, cause: cause, at: backtrace.location, advice: adviceForRecord ?? backtraceAdvice)
        guard let first = earlierFailure(in: world) else { return report(failure, of: world, backtrace) }
        // Blame the test if it passed an invalid argument: it probably crashed by force-unwrapping the result.
        if first.kind == .testError, first.requirement == nil { return report(first, of: world) }
        failure.message = "\(first.message) That ended the run (\(first.kind.rawValue)). Then \(failure.message)"
        failure.question = first.question
        report(failure, of: world, backtrace)
    }
}

/// The text to write after a crash if the run cannot be inspected.
private struct FallbackReport {
    let notice: SeedText
    let resultsLine: SeedText
    let noteLine: SeedText
}
