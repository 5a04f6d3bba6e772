/// The reason why the simulator stopped a run: the code did something that is not allowed, or it reached a limit.
public struct SimulationFailure: Error, Equatable, Sendable {
    /// The kinds of simulation failure.
    public enum Kind: String, Sendable {
        /// Code kept running at one virtual instant without sleeping.
        case livelock
        /// The run exceeded its limit on steps, or on calls.
        case tooManySteps
        /// The run exceeded its limit on virtual time.
        case timeLimit
        /// The run deadlocked: no job is ready and no event is scheduled.
        case asleep
        /// Work arrived from another thread.
        case foreignThread
        /// Code slept on a real clock.
        case realSleep
        /// A second run was started while one is in progress.
        case nestedRun
        /// The runtime has no hook for global jobs.
        case noHook
    }

    /// What went wrong.
    public let kind: Kind
    /// The number of the machine that caused the failure, if any.
    public let machine: Int?
    /// When it happened.
    public let time: VirtualTime
    /// A description of the problem and how to fix it.
    public let message: String

    package init(kind: Kind, machine: Int?, time: VirtualTime, message: String) {
        self.kind = kind
        self.machine = machine
        self.time = time
        self.message = message
    }
}

extension SimulationFailure.Kind {
    /// The sentence that explains a failure of this kind.
    @_optimize(none)
    func message(machine: String, overdueSleeps: Int, time: VirtualTime, limits: Limits) -> String {
        switch self {
        // Each pass of such a loop can start many tasks, which take most of the steps.
        case .livelock where overdueSleeps > limits.stepsAtOneInstant / 100:
            """
            \(machine) slept \(overdueSleeps) times at \(time) until a deadline that had already passed. Such a sleep \
            returns at once, so time cannot advance. Does every pass of the loop set a later deadline, or sleep for \
            more than zero, whatever the server's role?
            """
        case .livelock:
            """
            \(machine) ran \(limits.stepsAtOneInstant) steps at \(time) without sleeping once. Check for a loop that \
            yields or retries without 'try await node.clock.sleep(for:)'.
            """
        case .tooManySteps:
            """
            the run took \(limits.steps) steps by \(time) and was stopped. \(machine) was the busiest machine at the \
            end. Check for messages or timers that multiply.
            """
        case .timeLimit:
            "the test did not finish within \(limits.time.nanoseconds / 1_000_000_000) seconds of virtual time."
        case .asleep:
            """
            the run deadlocked at \(time): the test is still waiting, but no timer is set and no message is in \
            transit. Check for a continuation that is never resumed, a stream that never ends, or code on the main \
            actor, which belongs to no node.
            """
        case .foreignThread:
            """
            work for \(machine) arrived from another thread at about \(time). Lab code must not use DispatchQueue, \
            Thread, real timers or real I/O, because a seed cannot replay them. Use Task and node.clock instead.
            """
        case .realSleep:
            """
            \(machine) slept on a real clock at \(time) (Task.sleep or ContinuousClock). Sleep in virtual time \
            instead, with 'try await node.clock.sleep(for:)'.
            """
        case .nestedRun:
            "a simulation is already running. A process can run only one simulation at a time."
        case .noHook:
            "this Swift runtime has no swift_task_enqueueGlobal_hook, so runs cannot be deterministic."
        }
    }
}
