import CPlatform
import Foundation
import KitSupport

/// Passes the score from one test runner to the next, so that `swift test` ends with one summary even when the build
/// system makes a program of each test target. `CTestRunner` decides whether this process is such a runner.
struct ScoreRelay {
    /// What the runners of one `swift test` have done so far.
    private struct Progress: Codable {
        /// Identifies the invocation of `swift test`.
        let session: String
        var started: Set<String> = []
        var finished: Set<String> = []
        var entries: [Gradebook.Entry] = []
    }

    /// The suffix that turns a test target's name into the name of its runner executable.
    static let runnerSuffix: String = "-test-runner"

    /// Nil if this process runs all tests itself.
    static let current: ScoreRelay? = ProcessInfo.processInfo.environment["LAB_TEST_TARGETS"].map { list in
        let named = Set(SelectedTests.original.map { String($0.prefix { $0 != "." }) })
        let program = URL(fileURLWithPath: TestProcess.current.program ?? CommandLine.arguments[0])
        let folder: URL = program.deletingLastPathComponent()
        let targets: Set<String> = Set(list.components(separatedBy: ",").filter { named.isEmpty || named.contains($0) })
        // Runners that were started together take turns, or none of them would be the last.
        if targets.count > 1, let lock = try? FileLock("score.lock", in: folder.path) {
            try? lock.acquire(waiting: "", say: { _ in })
            lock.keepUntilExit()
        }
        return ScoreRelay(
            target: String(program.lastPathComponent.dropLast(runnerSuffix.count)), among: targets,
            session: parentIdentity, file: folder.appendingPathComponent("score.json"))
    }

    /// The parent's process ID and start time, which no other process shares.
    private static var parentIdentity: String { "\(getppid()) \(quorum_parent_start_time())" }

    private let target: String
    private let targets: Set<String>
    private let file: URL
    private let earlier: Progress

    /// - Parameters:
    ///   - target: the test target of this runner.
    ///   - targets: the targets of all runners that have graders to run.
    ///   - session: identifies the `swift test` that started the runners.
    ///   - file: where they keep the score.
    init(target: String, among targets: Set<String>, session: String, file: URL) {
        self.target = target
        self.targets = targets
        self.file = file
        // `swift test --parallel` starts many runners at once, each with one test.
        let data = targets == [target] ? nil : try? Data(contentsOf: file)
        let stored = data.flatMap { try? JSONDecoder().decode(Progress.self, from: $0) }
        earlier = stored.flatMap { $0.session == session ? $0 : nil } ?? Progress(session: session)
    }

    /// The tests that earlier runners have graded.
    var earlierEntries: [Gradebook.Entry] { earlier.entries }
    /// A target whose runner has yet to start.
    var awaited: String? { targets.subtracting(earlier.started).subtracting([target]).min() }
    var isLast: Bool { awaited == nil }
    /// Whether no earlier runner crashed.
    var isComplete: Bool { earlier.started == earlier.finished }

    /// Leaves the score for the next runner. Call it before each test too, since any test may crash the process.
    func save(_ entries: [Gradebook.Entry], isFinished: Bool) {
        guard !isLast else { return }
        var progress = earlier
        progress.entries = entries
        progress.started.insert(target)
        if isFinished { progress.finished.insert(target) }
        do {
            try JSONEncoder().encode(progress).write(to: file)
        } catch {
            Reporter.remark(
                "error: \(file.path) cannot be written, so there will be no score: \(error.localizedDescription)")
        }
    }
}

/// Saves the score, or prints it if this is the last runner. `CTestRunner` calls it when the process exits.
@_cdecl("quorum_test_runner_will_exit")
package func testRunnerWillExit() {
    guard let relay = ScoreRelay.current else { return }
    relay.save(Gradebook.current.withLock { $0.entries }, isFinished: true)
    guard let awaited = relay.awaited else { return ScoreObserver.reportScore(isOver: relay.isComplete) }
    Reporter.scoreIsPostponed(until: awaited)
}
