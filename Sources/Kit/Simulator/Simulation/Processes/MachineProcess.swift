/// The separate process in which a machine's code runs.
///
/// Its jobs share the simulator's ready list and run one at a time, so the run is the same as in a single process.
package protocol MachineProcess: AnyObject {
    /// Runs a job that the process has reported as ready, until it suspends.
    func run(job number: Int)
    /// Called when the run has ended and no longer needs the process.
    func runDidEnd()
    /// Whether the machine's jobs in this process are errands, which run only within a step of the other process.
    var hasErrands: Bool { get }
}

extension MachineProcess {
    package var hasErrands: Bool { true }
}

extension Machine {
    /// Runs `body` immediately, until it suspends, on behalf of a machine whose separate process is waiting for it.
    package func runErrand(_ body: @escaping @Sendable () async -> Void) {
        _ = Task(executorPreference: taskExecutor) { await body() }
        simulator?.runErrands()
    }
}

extension Simulator {
    /// Adds a job of a machine's separate process to the ready list.
    /// - Parameters:
    ///   - number: the job's ID in that process.
    ///   - machine: the machine.
    ///   - isIsolated: whether it is isolated to one of the machine's actors.
    package func makeReady(jobElsewhere number: Int, on machine: Machine, isIsolated: Bool) {
        append(.elsewhere(number), of: machine, isIsolated: isIsolated)
    }

    /// Fails the run because of a forbidden action in a machine's separate process.
    package func fail(_ kind: SimulationFailure.Kind, elsewhereOn machine: Machine) { fail(kind, machine: machine) }

    /// Resets the watchdog while the run waits for a machine's process. That wait has its own timeout.
    package func isWaiting(for machine: Machine) { Watchdog.beat(machine: machine.number) }
}
