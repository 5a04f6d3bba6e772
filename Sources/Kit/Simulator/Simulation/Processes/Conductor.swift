/// Forwards scheduling from a machine's own process to the main simulator in another process. The local simulator only
/// holds the machine and its jobs.
package protocol Conductor: AnyObject {
    /// Called when a job becomes ready to run.
    func jobIsReady(_ job: UnownedJob, isIsolated: Bool)
    /// Called when an event is scheduled for `time` on the machine's clock.
    func eventIsScheduled(_ event: any Event, at time: VirtualTime)
}

extension Simulator {
    /// Delegates all scheduling, and makes the calling thread the run's thread.
    /// - Parameters:
    ///   - conductor: receives the jobs and events to schedule.
    ///   - hook: the runtime's `swift_task_enqueueGlobal_hook`.
    package func follow(_ conductor: any Conductor, hook: UnsafeMutableRawPointer) {
        GlobalExecutorHook.variable = hook
        precondition(GlobalExecutorHook.isInstalled && RunThread.begin(), "a process follows one conductor")
        self.conductor = conductor
        GlobalExecutorHook.simulator = self
        StandardClocks.follow(self)
    }

    /// Sets the clock of the machine.
    package func setTime(_ time: VirtualTime) { now = time }

    /// Runs a job of a machine until it suspends.
    package func run(_ job: UnownedJob, on machine: Machine, isIsolated: Bool) {
        perform(as: machine) { run(.here(job), on: machine, isIsolated: isIsolated) }
    }

    /// The forbidden action, such as a real sleep, that the machine's code has performed; nil if there is none.
    package var forbiddenAction: SimulationFailure.Kind? {
        if RunThread.takeForeignWork() != nil { return .foreignThread }
        guard case .failure(let error as SimulationFailure) = ending else { return nil }
        return error.kind
    }
}
