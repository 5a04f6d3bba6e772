/// The process in which a machine's code runs, if it has one of its own.
///
/// The simulation treats its jobs like all others: they wait in the same list and run when they are drawn, one at a
/// time, so a run goes as if all machines were here.
package protocol MachineProcess: AnyObject {
    /// Runs a job that the process has called ready, until it suspends.
    func run(job number: Int)
    /// The run is over, and the process can go.
    func runDidEnd()
}

extension Machine {
    /// Does something for the machine's code, which runs in a process of its own and waits for it: now, as far as it
    /// goes without suspending.
    package func runErrand(_ body: @escaping @Sendable () async -> Void) {
        _ = Task(executorPreference: taskExecutor) { await body() }
        simulator?.runErrands()
    }
}

extension Simulator {
    /// A job is ready in the process of a machine.
    /// - Parameters:
    ///   - number: what the process calls the job.
    ///   - machine: the machine.
    ///   - isIsolated: whether it is isolated to one of the machine's actors.
    package func makeReady(jobElsewhere number: Int, on machine: Machine, isIsolated: Bool) {
        append(.elsewhere(number), of: machine, isIsolated: isIsolated)
    }

    /// The code of a machine has done in its own process what no simulation allows.
    package func fail(_ kind: SimulationFailure.Kind, elsewhereOn machine: Machine) { fail(kind, machine: machine) }

    /// The run waits for a machine's process, and knows for how long: that is no blocked thread.
    package func isWaiting(for machine: Machine) { Watchdog.beat(machine: machine.number) }
}
