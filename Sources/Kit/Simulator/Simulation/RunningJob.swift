/// The running job, and the executor on which it has asked to continue.
///
/// Waiting, yielding and hopping to another machine end a step. A hop within a machine does not, because the optimiser
/// removes some of those, and a run must not depend on it.
///
/// A hop enqueues the task that is running. A task that really waits, or yields, is enqueued only by some other job.
struct RunningJob {
    /// The maximum number of executor hops in one step, so that a polling loop cannot starve other tasks. The optimiser
    /// affects the number of hops, so the limit is far above what applying a whole log takes.
    private static let changesOfExecutorInOneStep: Int = 50_000
    /// The number of steps charged for reaching that limit, so that an endless loop of hops is soon reported as a
    /// livelock.
    static let stepsOfLongStep: Int = 500
    /// How often a machine may reach that limit after the run has ended, before its tasks are taken to be spinning.
    static let longStepsAfterRun: Int = 20

    private let address: UInt
    private let machine: ObjectIdentifier
    private var changesLeft: Int = Self.changesOfExecutorInOneStep
    private var hasHopped: Bool = false
    private(set) var hasReachedLimit: Bool = false
    /// Whether it runs on the machine's actors.
    private(set) var isIsolated: Bool

    /// - Returns: nil if the job's first hop ends the step.
    init?(_ job: UnownedJob, on machine: Machine, isIsolated: Bool) {
        guard job.isTask else { return nil }
        address = job.address
        self.machine = ObjectIdentifier(machine)
        self.isIsolated = isIsolated
    }

    /// - Returns: whether the job that was enqueued is this one, and continues in the current step.
    mutating func continues(as job: UnownedJob, on machine: Machine, isIsolated: Bool) -> Bool {
        guard address == job.address, self.machine == ObjectIdentifier(machine) else { return false }
        if isIsolated != self.isIsolated {
            guard changesLeft > 0 else { return false }
            changesLeft -= 1
            hasReachedLimit = changesLeft == 0
        }
        self.isIsolated = isIsolated
        hasHopped = true
        return true
    }

    /// Whether the job has hopped since the last call.
    mutating func takeHop() -> Bool {
        defer { hasHopped = false }
        return hasHopped
    }
}

extension UnownedJob {
    /// Identifies a task, whose job has the same address each time that it is enqueued.
    fileprivate var address: UInt { unsafeBitCast(self, to: UInt.self) }

    /// Whether the job is a task. Other kinds of job free themselves when they start, so a new job can get the same
    /// address.
    ///
    /// In Swift's ABI, a job's kind is the low byte of the flags that follow four pointers, and 0 for a task.
    var isTask: Bool {
        unsafeBitCast(self, to: UnsafeRawPointer.self)
            .load(fromByteOffset: 4 * MemoryLayout<UInt>.size, as: UInt32.self) & 0xff == 0
    }
}
