import BuildLayout
import Foundation
import RunRecord
import Synchronization

/// Tells the reporter each second what a test is doing. A thread does so even in the middle of a run. Nothing here
/// affects a run.
enum Progress {
    struct State {
        /// `Target.Class/method`.
        fileprivate(set) var test: String
        /// Whether the `FirstPass` is under way. The seconds are then those of the whole pass.
        fileprivate(set) var isFirstPass: Bool = false
        /// The same for the `RacePass`.
        fileprivate(set) var isRacePass: Bool = false
        fileprivate let start: ContinuousClock.Instant = .now
        fileprivate var due: ContinuousClock.Instant
        fileprivate(set) var seconds: Int64 = 0
        fileprivate(set) var activity: String = ""
        fileprivate(set) var situation: String?

        var sentences: String {
            let method: Substring = TestName(test).method
            let work: String =
                isFirstPass
                ? "Still running seed 1 of each test after \(seconds) s, now in \(method)"
                : isRacePass
                    ? "Still \(activity) after \(seconds) s" : "Still in \(method) after \(seconds) s, \(activity)"
            return work + (timeLeft.map { "; \($0) in all." } ?? ".")
                + (situation.map { "\n  In that run, \($0)" } ?? "")
        }
    }

    /// Nil between tests. A forked copy must not take this lock, which the thread may have held.
    private static let state: Mutex<State?> = Mutex(nil)
    private static let estimate: Mutex<TimeLeft?> = Mutex(nil)
    /// For all remaining tests; nil if that is not known.
    static var timeLeft: TimeLeft? { estimate.withLock { $0 } }
    private static let interval: Duration = .seconds(10)

    private static let thread: Void = Thread.detachNewThread {
        while true {
            Thread.sleep(forTimeInterval: 0.25)
            showIfDue()
        }
    }

    static func testWillBegin(_ test: String) {
        let due: ContinuousClock.Instant = .now + (Terminal.exists ? .seconds(5) : interval)
        state.withLock { $0 = State(test: test, due: due) }
        if !LabEnvironment.current.isGradingSubmission { thread }
    }

    static func testDidEnd() { state.withLock { $0 = nil } }

    static func firstPassWillAwait(_ test: String) {
        state.withLock {
            $0?.test = test
            $0?.isFirstPass = true
        }
        begin("running seed 1 of each test first")
    }

    static func racePass(is activity: String, in test: String) {
        estimate.withLock { $0 = nil }
        state.withLock {
            $0?.test = test
            $0?.isRacePass = true
        }
        begin(activity)
    }

    static func update(timeLeft: TimeLeft) { estimate.withLock { $0 = timeLeft } }

    static func willRunSeed(at index: Int, among seeds: ArraySlice<UInt64>) {
        begin("running seed \(LabEnvironment.name(ofSeed: seeds[index])) (\(index + 1) of \(seeds.count))")
    }

    static func willReplay(_ run: RunResult) {
        let wait: String? = run.failure.flatMap { Self.wait(in: $0, run.evidence) }
        begin(
            "replaying seed \(LabEnvironment.name(ofSeed: run.seed)) for its report", wait.map { $0 + "." })
    }

    static func willShrink(_ activity: String) { begin(activity) }

    static func update(situation: String) { state.withLock { $0?.situation = situation } }

    private static func begin(_ activity: String, _ situation: String? = nil) {
        state.withLock {
            $0?.activity = activity
            $0?.situation = situation
        }
        showIfDue()
    }

    static func showIfDue() {
        state.withLock { state in
            guard var current = state else { return }
            let seconds: Int64 = current.start.duration(to: .now).components.seconds
            guard seconds > current.seconds else { return }
            current.seconds = seconds
            let isSlow: Bool = current.due <= .now
            if isSlow { current.due = .now + interval }
            state = current
            Reporter.testIsRunning(current, isSlow: isSlow)
        }
    }

    // MARK: - Within a run

    /// Passes sentences about a run to a listener. Nil unless the user is at a terminal.
    static func observer(for listener: @escaping @Sendable (String) -> Void) -> RunContext.Observer? {
        guard Terminal.exists, !LabEnvironment.current.isGradingSubmission else { return nil }
        return { observe($0, in: $1, for: listener) }
    }

    private static func observe(_ cluster: any Cluster, in world: World, for listener: @escaping (String) -> Void) {
        guard !ForkedCopy.isCurrent else { return }
        var due: ContinuousClock.Instant = .now + .seconds(2)
        world.simulator.didProgress = { [weak cluster, unowned world] in
            guard due <= .now else { return }
            // Asking the cluster runs the solution's `inspect()`, which must not depend on real time.
            let output: Data? = world.simulator.unwatched {
                ForkedCopy.output { descriptor in
                    guard let failure = cluster?.timeLimitFailure,
                        let text = wait(in: failure, RunEvidence(of: nil, in: world, seed: world.seed))
                    else { return }
                    _ = write(descriptor, "; " + text, text.utf8.count + 2)
                }
            }
            listener("the virtual time is \(world.now)\(String(decoding: output ?? Data(), as: UTF8.self)).")
            due = .now + .seconds(2)
        }
    }

    /// A failure about a client's wait names that client. Any other wait is the test's own.
    private static func wait(in failure: LabFailure, _ evidence: RunEvidence) -> String? {
        guard failure.severity == .liveness, let since = failure.since else { return nil }
        let waiter: Int = failure.nodes.first(where: evidence.clients.contains) ?? MachineNames.tester
        return "\(evidence.name(of: waiter)) has been waiting since \(since)"
    }
}
