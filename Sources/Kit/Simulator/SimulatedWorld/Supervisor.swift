import LabKit
import LabRPC
import Simulation

/// Deals with the servers of a group that end by themselves, with `node.stop` or with an error from `run()`.
package final class Supervisor: LifecycleObserver, StepObserver {
    /// A server may rightly stop once or twice while it recovers, for example after it has converted its files.
    private static let mostRefusals: Int = 3
    /// A server may serve or send before it has read its files, so only staying up shows that it has recovered.
    private static let leastUptime: Duration = .seconds(1)

    private let numbers: [Int]
    private unowned let world: World
    /// The servers whose current life is a restart.
    private var restarted: Set<Int> = []
    /// When each server first served or sent in its current life, and how many losses of data it had then.
    private var working: [Int: (since: VirtualTime, losses: Int?)] = [:]
    /// How many times in a row each server has stopped itself while it recovered.
    private var refusals: [Int: Int] = [:]
    /// How many losses of data each server had when it last recovered.
    private var survivedLosses: [Int: Int] = [:]
    /// The servers that have stopped themselves without a failed sync. If the run stalls, that may be why.
    private var unexplained: Set<Int> = []
    private var lastStops: [Int: VirtualTime] = [:]

    package init(of numbers: [Int], in world: World) {
        self.numbers = numbers
        self.world = world
        for number in numbers { world.supervisors[number] = self }
    }

    package func serverWillStart(_ server: Int) { working[numbers[server]] = nil }

    package func serverDidStart(_ server: Int, isRestart: Bool) {
        if isRestart { restarted.insert(numbers[server]) } else { restarted.remove(numbers[server]) }
    }

    package func serverDidStep(_ server: Int) {}

    package func messageDidLeave(_ server: Int, _ message: LeavingMessage) { serverIsAtWork(on: numbers[server]) }

    func serverIsAtWork(on machine: Int) {
        if working[machine] == nil { working[machine] = (world.now, world.files?.losses(of: machine).count) }
    }

    private func hasStayedUp(_ machine: Int) -> Bool {
        working[machine].map { world.now - $0.since >= Self.leastUptime } ?? false
    }

    package func serverDidCrash(_ server: Int) {
        let machine: Int = numbers[server]
        if hasStayedUp(machine) { survivedLosses[machine] = working[machine]?.losses }
        if working[machine] != nil { lastStops[machine] = world.now }
        refusals[machine] = nil
    }

    package func diskWasReplaced(of server: Int) { survivedLosses[numbers[server]] = nil }

    /// Stops a server at its own request. A search starts it again.
    func stop(_ machine: Int, because reason: String) {
        world.note("stops itself: \(reason)", by: machine)
        let isRecovering: Bool = restarted.contains(machine) && !hasStayedUp(machine)
        let hasFailedSync: Bool = world.files?.hasFailedSync(on: machine) == true
        let refuses: Bool = isRecovering && world.files != nil && !hasFailedSync
        let count: Int = refuses ? refusals[machine, default: 0] + 1 : 0
        guard count < Self.mostRefusals else {
            return reportRefusal(
                by: machine,
                "it stopped itself after \(count) restarts in a row (\(reason)), "
                    + "each time before it had served for one second")
        }
        // A refusal is not the crash that caused it.
        if refuses { working[machine] = nil }
        world.setRunning(machine, false)
        refusals[machine] = count
        guard world.searchSteps > 0 else {
            return world.hint(
                "\(world.names[machine]) stopped itself (\(reason)). It stays down until the test starts it again.")
        }
        if !hasFailedSync, unexplained.insert(machine).inserted {
            world.hint("\(world.names[machine]) stopped itself at \(world.now) although no sync had failed: \(reason)")
        }
        world.after(.milliseconds(10) + world.nemesis.drawOutage()) { [world] in world.setRunning(machine, true) }
    }

    func runDidThrow(_ error: any Error, on machine: Int) {
        if error is NodeFiles.SyncError { return stop(machine, because: "run() threw the error of a failed sync") }
        // A step that sends and saves nothing would have no line to mark. This one stays out of the run's digest.
        world.simulator.trace.notifyListener(.note, subject: machine, text: "run() throws \(error)")
        if restarted.contains(machine), working[machine] == nil, world.files != nil {
            return reportRefusal(by: machine, "after a restart, its run() threw \(error) before it began to serve")
        }
        let losses: [String] = world.files?.losses(of: machine).suffix(2) ?? []
        let fact: String = "\(world.names[machine])'s run() threw an error: \(error)."
        world.fail(
            LabFailure(
                .runThrew, nodes: [machine], message: ([fact] + losses).joined(separator: " "),
                question: "Does the error show a bug? If it is expected, call node.stop instead of throwing it."))
    }

    private func reportRefusal(by machine: Int, _ fact: String) {
        let name: String = world.names[machine]
        let losses: [String] = Array((world.files?.losses(of: machine) ?? []).dropFirst(survivedLosses[machine] ?? 0))
        let sentences: [String] =
            ["\(name) could not recover: \(fact)."]
            + [lastStops[machine].map { "It last crashed while serving, at \($0)." }].compactMap(\.self)
            + (losses.isEmpty ? ["It has lost no data since its last recovery."] : losses.suffix(3))
        world.fail(
            LabFailure(
                .recoveryFailed, nodes: [machine], message: sentences.joined(separator: " "),
                question: """
                    Which change was not durable, or not complete, when \(name) stopped? Either order the changes and \
                    syncs so that this state cannot arise, or let the recovery accept it.
                    """))
    }
}
