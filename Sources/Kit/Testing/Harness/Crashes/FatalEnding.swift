import CPlatform
import Foundation
import Simulation
import Synchronization

/// Catches a run whose lab code ends the process, by blocking the thread, by `exit`, or by a trap such as an index out
/// of range. A forked copy hands the failure to the `RunningTest`, and a new process then runs the remaining tests.
enum FatalEnding {
    /// Whether the solution has called `exit` during a run.
    nonisolated(unsafe) private static var hasCalledExit: Bool = false
    /// Whether a crash is to be reported. The signal handler clears it, so that two crashing threads cause one report.
    private static let isArmed = Atomic(false)
    /// Written only while `isArmed` is false.
    nonisolated(unsafe) private static var lastResort: LastResort = LastResort()
    /// Runs the remaining tests after a crash. Nil if this process should just die, as under `labs grade`.
    nonisolated(unsafe) private static var successor: Successor?
    /// Each signal's previous action, indexed by its number.
    nonisolated(unsafe) private static let earlierActions = UnsafeMutablePointer<sigaction>.allocate(capacity: 32)

    /// Whether Swift's backtracer runs too: on request, and where the report cannot name the line itself.
    static let printsSwiftBacktrace: Bool =
        Symbolizer.program == nil
        || ProcessInfo.processInfo.environment["SWIFT_BACKTRACE"]?.contains("enable=yes") == true

    /// Whether a crash of the running test would leave tests for a new process.
    static var leavesTests: Bool { successor?.hasTests == true }

    /// Call this once in a process.
    static func install() {
        Watchdog.patience = Patience.isReduced ? Patience.reduced : LabEnvironment.current.patience
        if Symbolizer.program != nil { quorum_prepare_stacks() }
        successor = CrashNote.current.map(Successor.init)
        Watchdog.onAlarm(reportBlocked)
        catchSignals()
        atexit { FatalEnding.handleExit() }
    }

    static func testWillBegin(_ test: RunningTest) {
        successor?.prepare(toFollow: test.name)
        limitMemory()
        isArmed.store(false, ordering: .sequentiallyConsistent)
        lastResort.prepare(for: test)
        RunningTest.current.withLock { $0 = test }
    }

    /// Without a limit, the system would kill the process without a report, or freeze. Grading has its own limit.
    private static func limitMemory() {
        guard !LabEnvironment.current.isGradingSubmission else { return }
        quorum_limit_memory(max(4 << 30, ProcessInfo.processInfo.physicalMemory / 2))
    }

    static func runWillBegin(_ seed: UInt64, from runFile: String?, _ scorekeeper: Scorekeeper) {
        RunningTest.current.withLock {
            $0?.scorekeeper = scorekeeper
            $0?.seed = seed
            $0?.runFile = runFile
        }
        isArmed.store(false, ordering: .sequentiallyConsistent)
        lastResort.name(seed)
        isArmed.store(true, ordering: .sequentiallyConsistent)
    }

    /// From now on, a crash is still reported, but leaves the test's result as it is.
    static func runsDidEnd(_ scorekeeper: Scorekeeper) {
        let wasArmed: Bool = isArmed.exchange(false, ordering: .sequentiallyConsistent)
        RunningTest.current.withLock {
            $0?.scorekeeper = scorekeeper
            $0?.isScored = true
        }
        lastResort.keepScore()
        isArmed.store(wasArmed, ordering: .sequentiallyConsistent)
    }

    static func testDidEnd() {
        quorum_limit_memory(0)
        isArmed.store(false, ordering: .sequentiallyConsistent)
        RunningTest.current.withLock { $0 = nil }
    }

    private static func report(_ failure: LabFailure, of world: World?, _ backtrace: Backtrace? = nil) {
        guard var test = RunningTest.current.withLock({ $0 }) else { return }
        test.end(with: failure, in: world, backtrace)
        Workers.current.kill()
        guard successor?.hasTests == false else { return }
        if ScoreRelay.current == nil { ScoreObserver.reportScore(isOver: true) } else { testRunnerWillExit() }
    }

    // MARK: - A blocked thread

    private static let reportBlocked: @Sendable (Int?) -> Void = { machine in
        RunOutput.restore()
        RunOutput.printKept()
        fflush(nil)
        let samples: [[UInt]] = Backtrace.samples(ofThreadThatIsAsleep: Watchdog.isThreadAsleep)
        // The copy lacks the blocked thread, so the world cannot change while it is inspected.
        let isReported: Bool = ForkedCopy.run(by: ForkedCopy.fork) {
            let world: World? = CurrentRun.world
            let backtrace: Backtrace = Backtrace(samples: Symbolizer.frames(of: samples))
            report(.block(by: machine, in: world, at: backtrace.location), of: world, backtrace)
        }
        if !isReported { report(.block(by: machine, in: nil), of: nil) }
        successor?.takeOver()
    }

    // MARK: - A crash

    /// Turns `exit` during a run into a crash, so that it is reported and the other tests still run.
    private static func handleExit() {
        guard CurrentRun.world != nil, isArmed.load(ordering: .sequentiallyConsistent) else { return }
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
            ForkedCopy.handle(signal, keeping: earlier, with: crashHandler)
        }
    }

    /// The signal handler. It must neither allocate nor free memory.
    private static let crashHandler: @convention(c) (Int32) -> Void = { FatalEnding.handleCrash(by: $0) }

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
        func isReported(withEvents: Bool) -> Bool {
            ForkedCopy.run(by: safeFork) {
                reportCrash(signal: signal, isOutOfMemory: isOutOfMemory, withEvents: withEvents)
            }
        }
        // Describing a message decodes it, so a crash in `init(from:)` happens again in the first report.
        if !isReported(withEvents: true), !isReported(withEvents: false) { lastResort.write(note: successor?.note) }
        // If forking is impossible, a backtrace is printed only if this process dies from the signal.
        if safeFork != nil || successor?.hasTests == true { successor?.takeOver() }
        passOn(signal)
    }

    /// Restores the signal's previous action, which runs once this handler returns.
    private static func passOn(_ signal: Int32) {
        sigaction(signal, earlierActions + Int(signal), nil)
        raise(signal)
    }

    private static func reportCrash(signal: Int32, isOutOfMemory: Bool, withEvents: Bool) {
        if withEvents { RunOutput.printKept() }
        fflush(nil)
        let world: World? = CurrentRun.world
        let machine = world.map { $0.simulator.currentMachine?.number ?? MachineNames.tester }
        let backtrace: Backtrace = Symbolizer.program == nil ? Backtrace([]) : .ofInterruptedCode()
        // A solution writes its own fatal errors, and could use them to copy a hidden test into its grade report.
        let message: String? =
            LabEnvironment.current.isGradingSubmission ? CrashCause.commonMessage : CrashCause.runtimeMessage
        let cause: CrashCause =
            hasCalledExit
            ? .exit : CrashCause(signal: signal, message: message, isOutOfMemory: isOutOfMemory, backtrace: backtrace)
        let location: String = backtrace.location.isEmpty ? CrashCause.location(in: message) : backtrace.location
        var failure: LabFailure = .crash(
            by: machine, in: world, cause: cause, at: location, advice: LabFailure.adviceForRecord)
        let shown: World? = withEvents ? world : nil
        guard let first = world?.earlierFailure else { return report(failure, of: shown, backtrace) }
        // Blame the test if it passed an invalid argument: it probably crashed by force-unwrapping the result.
        if first.kind == .testError, first.requirement == nil { return report(first, of: shown) }
        failure.message = "\(first.message) That ended the run (\(first.kind.rawValue)). Then \(failure.message)"
        failure.question = first.question
        report(failure, of: shown, backtrace)
    }
}
