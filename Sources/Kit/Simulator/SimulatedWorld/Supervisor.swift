import LabKit
import LabRPC
import Simulation

/// Deals with the servers of a group that end by themselves, with `node.stop` or with an error from `run()`.
package final class Supervisor: LifecycleObserver, StepObserver {
    private let numbers: [Int]
    private unowned let world: World
    /// The servers whose current life is a restart.
    private var restarted: Set<Int> = []
    /// The servers that have served or sent in their current life, which ends a recovery.
    private var working: Set<Int> = []
    /// How many losses of data each server had when it last recovered.
    private var survivedLosses: [Int: Int] = [:]
    private var lastStops: [Int: VirtualTime] = [:]

    package init(of numbers: [Int], in world: World) {
        self.numbers = numbers
        self.world = world
        for number in numbers { world.supervisors[number] = self }
    }

    package func serverWillStart(_ server: Int) { working.remove(numbers[server]) }

    package func serverDidStart(_ server: Int, isRestart: Bool) {
        if isRestart { restarted.insert(numbers[server]) } else { restarted.remove(numbers[server]) }
    }

    package func serverDidStep(_ server: Int) {}

    package func messageDidLeave(_ server: Int, _ message: LeavingMessage) { serverIsAtWork(on: numbers[server]) }

    func serverIsAtWork(on machine: Int) {
        if working.insert(machine).inserted { survivedLosses[machine] = world.files?.losses(of: machine).count }
    }

    package func serverDidCrash(_ server: Int) {
        if working.contains(numbers[server]) { lastStops[numbers[server]] = world.now }
    }

    package func diskWasReplaced(of server: Int) { survivedLosses[numbers[server]] = nil }

    /// Stops a server at its own request, which only a failed sync excuses.
    func stop(_ machine: Int, because reason: String) {
        world.note("stops itself: \(reason)", by: machine)
        guard world.files?.hasFailedSync(on: machine) == true else { return reportStop(of: machine, because: reason) }
        world.setRunning(machine, false)
        if world.searchSteps > 0 {
            world.after(.milliseconds(10) + world.nemesis.drawOutage()) { [world] in world.setRunning(machine, true) }
        } else if world.files?.isSyncFailureChosen == true {
            world.hint(
                "\(world.names[machine]) stopped itself (\(reason)). It stays down until the test starts it again.")
        } else {
            // After an outage, the restart could undo a crash that the scenario has caused meanwhile.
            world.after(.zero) { [world] in world.setRunning(machine, true) }
        }
    }

    func runDidThrow(_ error: any Error, on machine: Int) {
        if error is NodeFiles.SyncError { return stop(machine, because: "run() threw the error of a failed sync") }
        // A step that sends and saves nothing would have no line to mark. This one stays out of the run's digest.
        world.simulator.trace.notifyListener(.note, subject: machine, text: "run() throws \(error)")
        if isRecovering(machine) {
            return reportRefusal(by: machine, "after a restart, its run() threw \(error) before it began to serve")
        }
        report(
            .runThrew, on: machine, "\(world.names[machine])'s run() threw an error: \(error).",
            question: "Does the error show a bug? If it is expected, catch it and keep the server running.")
    }

    private func isRecovering(_ machine: Int) -> Bool {
        restarted.contains(machine) && !working.contains(machine) && world.files != nil
    }

    private func reportStop(of machine: Int, because reason: String) {
        if isRecovering(machine) {
            return reportRefusal(by: machine, "after a restart, it stopped itself (\(reason)) before it began to serve")
        }
        report(
            .needlessStop, on: machine,
            "\(world.names[machine]) stopped itself (\(reason)), although no sync had failed since it started.",
            question: "Does the reason show a bug? If the test wants this server down, let the scenario crash it.")
    }

    private func report(_ kind: LabFailure.Kind, on machine: Int, _ fact: String, question: String) {
        let losses: [String] = world.files?.losses(of: machine).suffix(2) ?? []
        world.fail(
            LabFailure(kind, nodes: [machine], message: ([fact] + losses).joined(separator: " "), question: question))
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
