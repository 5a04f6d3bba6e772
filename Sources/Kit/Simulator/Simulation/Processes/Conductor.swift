/// Who decides what runs when in the process of a single machine: the simulation of all machines, which is in another
/// process. The one here only holds the machine and its jobs.
package protocol Conductor: AnyObject {
    /// A job could run now.
    func jobIsReady(_ job: UnownedJob, isIsolated: Bool)
    /// An event is to happen when the machine's clock shows `time`.
    func eventIsScheduled(_ event: any Event, at time: VirtualTime)
}

extension Simulator {
    /// Hands all decisions to somebody else. From now on this thread is that of the run.
    /// - Parameters:
    ///   - conductor: who decides.
    ///   - hook: the runtime's `swift_task_enqueueGlobal_hook`.
    package func follow(_ conductor: any Conductor, hook: UnsafeMutableRawPointer) {
        GlobalExecutorHook.variable = hook
        precondition(GlobalExecutorHook.isInstalled && RunThread.begin(), "a process follows one conductor")
        self.conductor = conductor
        GlobalExecutorHook.simulator = self
    }

    /// Sets the clock of the machine.
    package func setTime(_ time: VirtualTime) { now = time }

    /// Runs a job of a machine until it suspends.
    package func run(_ job: UnownedJob, on machine: Machine, isIsolated: Bool) {
        perform(as: machine) { run(.here(job), on: machine, isIsolated: isIsolated) }
    }

    /// What the machine's code has done that no simulation allows; nil if nothing.
    package var astray: SimulationFailure.Kind? {
        if RunThread.takeForeignWork() != nil { return .foreignThread }
        guard case .failure(let error as SimulationFailure) = ending else { return nil }
        return error.kind
    }
}
