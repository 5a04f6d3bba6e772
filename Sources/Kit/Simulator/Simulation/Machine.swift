/// One incarnation of a simulated machine: its executor, its clock, and everything that ends when it crashes.
///
/// A restart creates a new `Machine` with the same number. State that survives a crash is stored elsewhere.
///
/// ```swift
/// let machine = simulator.boot(number: 0, name: "S0")
/// machine.spawn { try? await machine.sleep(until: machine.localTime + .milliseconds(50)) }
/// machine.crash()
/// ```
public final class Machine: @unchecked Sendable {
    // @unchecked: a run has one thread. The executor rejects work from any other.

    /// The number that identifies the machine in traces and on the network. A restart does not change it.
    public let number: Int
    /// The name that reports use, such as `S2`.
    public let name: String
    /// The rate of the machine's clock: 1 is accurate, and 1.01 is 1 % fast.
    public private(set) var clockRate: Double

    /// The machine's simulator, or nil once the run has ended.
    public internal(set) var simulator: Simulator?
    /// False after a crash.
    public private(set) var isRunning = true

    let actorExecutor: MachineActorExecutor
    let taskExecutor: MachineTaskExecutor
    private var bound = BoundList()
    /// The number of jobs run at `busyInstant`, to identify a machine that loops without sleeping.
    var stepsAtInstant = 0
    var busyInstant = VirtualTime.zero
    /// The number of sleeps at `busyInstant` whose deadline had already passed.
    var overdueSleeps: Int = 0
    /// Where the machine's latest task was suspended shortly before a livelock, in a recorded run.
    var latestTaskAddresses: [UInt] = []
    /// The same for the latest task that went on to an overdue sleep. That task may have started all the others.
    fileprivate var overdueTaskAddresses: [UInt]?
    package var spinningTaskAddresses: [UInt] { overdueTaskAddresses ?? latestTaskAddresses }
    /// Jobs run after the crash.
    var stepsAfterCrash = 0
    /// Steps that reached the limit on executor hops after the run had ended.
    var longStepsAfterRun: Int = 0
    /// Whether this machine's clock has always matched the simulator's time.
    private var isClockTrue: Bool
    /// The simulator's time and the local time at the last change of the clock's rate.
    private var clockChange = (time: VirtualTime.zero, local: VirtualTime.zero)
    /// When the current pause ends; nil if the machine is not paused.
    private var pauseEnd: VirtualTime?
    /// The jobs that became ready during the pause.
    private var heldJobs: [(work: Work, isIsolated: Bool)] = []

    /// This machine's copy of the lab code's static variables; nil if it uses the shared copy.
    var staticValues: StaticVariables.Values?

    /// The separate process in which the machine's code runs, if any.
    package var process: (any MachineProcess)?

    /// Whether this is a hidden copy of a server, which the trace omits.
    private let isTrial: Bool

    init(number: Int, name: String, clockRate: Double, isTrial: Bool = false, simulator: Simulator) {
        self.isTrial = isTrial
        self.number = number
        self.name = name
        self.clockRate = clockRate
        isClockTrue = clockRate == 1
        self.simulator = simulator
        actorExecutor = MachineActorExecutor(number: number, name: name)
        taskExecutor = MachineTaskExecutor(number: number, name: name)
        actorExecutor.machine = self
        taskExecutor.machine = self
    }

    /// Releases the simulator after the run, so that a task that never ends does not keep it alive.
    func retire() {
        process?.runDidEnd()
        process = nil
        simulator = nil
        actorExecutor.machine = nil
        taskExecutor.machine = nil
    }

    // MARK: - Tasks

    /// The executor that the machine's actors run on. It is valid for as long as the machine exists.
    public var unownedExecutor: UnownedSerialExecutor { actorExecutor.asUnownedSerialExecutor() }

    /// Starts a task that is cancelled when the machine crashes. Its child tasks also run on this machine.
    /// - Parameters:
    ///   - actor: the actor to start on, if any. Passing it saves two executor hops.
    ///   - body: the task's code.
    public func spawn(on actor: (any Actor)? = nil, _ body: @escaping @Sendable () async -> Void) {
        guard isRunning else { return }
        let root = RootTask()
        bound.append(root)
        if let actor {
            root.task = perform { start(body, as: root, on: actor) }
        } else {
            root.task = Task(executorPreference: taskExecutor) {
                await body()
                self.bound.remove(root)
            }
        }
    }

    private func start(
        _ body: @escaping @Sendable () async -> Void, as root: RootTask, on actor: some Actor
    ) -> Task<Void, Never> {
        actor.assumeIsolated { actor in
            Task {
                _ = actor  // A task that mentions its isolated actor starts there.
                await body()
                self.bound.remove(root)
            }
        }
    }

    /// Binds an item to this machine, so that a crash notifies it.
    /// - Returns: false if the machine has already crashed. The item is then not bound, and `machineDidCrash` is not
    ///   called.
    public func bind(_ item: BoundToMachine) -> Bool {
        guard isRunning else { return false }
        bound.append(item)
        return true
    }

    /// Unbinds an item. It does nothing if the item is not bound.
    public func release(_ item: BoundToMachine) {
        bound.remove(item)
    }

    /// Whether the caller is on the run's thread. If it is not, the run fails, and the caller must do nothing.
    public func isOnRunThread() -> Bool { actorExecutor.isOnRunThread() }

    /// Where the oldest task that `spawn` started is suspended, if the machine has no timer and no pending call.
    /// Call it between two steps.
    package var idleTaskAddresses: [UInt] {
        // A task that has just woken has no timer yet.
        guard !isPaused, simulator?.ready.hasJob(of: self) != true else { return [] }
        var items: [BoundToMachine] = []
        bound.forEach { items.append($0) }
        let tasks: [Task<Void, Never>] = items.compactMap { ($0 as? RootTask)?.task }
        guard !items.contains(where: { $0 is any Event }), let task = tasks.first else { return [] }
        return SuspendedTask.addresses(of: unsafeBitCast(task, to: UnsafeRawPointer.self))
    }

    // MARK: - Crash

    /// Crashes the machine. Nothing that it does afterwards has an effect. Its tasks are cancelled, its sleeps throw
    /// `CancellationError`, and its waiting tasks are resumed so that they can end and free their memory.
    public func crash() {
        guard isRunning else { return }
        isRunning = false
        if !isTrial { simulator?.trace.record(.crashed, subject: number) }
        endPause()
        perform {
            while let item = bound.popFirst() { item.machineDidCrash() }
        }
    }

    /// Resumes a task of this machine. `body` must resume the task's continuation.
    /// - Parameter isActorWaiting: whether the waiting code is isolated to one of the machine's actors.
    public func resume(isActorWaiting: Bool, _ body: () -> Void) {
        guard let simulator else { return body() }
        simulator.resume(on: self, isActorWaiting: isActorWaiting, body)
    }

    /// Runs a test's call on this machine, including its nonisolated code and child tasks. On the test's machine, that
    /// code would ignore this machine's pauses, and its number of steps would depend on the optimiser.
    @inline(never)
    package func host<Value>(_ body: () async throws -> Value) async rethrows -> Value {
        try await withTaskExecutorPreference(taskExecutor, operation: body)
    }

    /// Runs `body` on behalf of this machine. Any jobs that it enqueues belong to this machine.
    public func perform<Value>(_ body: () throws -> Value) rethrows -> Value {
        guard let simulator else { return try body() }
        let caller = simulator.makeCurrent(.passUnretained(self))
        defer { simulator.makeCurrent(caller) }
        return try body()
    }

    // MARK: - Time

    /// The current time on this machine's clock.
    public var localTime: VirtualTime {
        localTime(at: simulator?.now ?? .zero)
    }

    private func localTime(at time: VirtualTime) -> VirtualTime {
        if isClockTrue { return time }
        let passed = Double(time.nanoseconds - clockChange.time.nanoseconds) * clockRate
        return clockChange.local.advanced(byNanoseconds: UInt64(passed))
    }

    /// Changes the rate of the machine's clock. A sleep still ends when the clock reaches its deadline. The timeouts of
    /// pending calls do not change.
    /// - Parameter rate: a positive number, where 1 is accurate.
    public func setClockRate(_ rate: Double) {
        clockChange = (simulator?.now ?? .zero, localTime)
        clockRate = rate
        isClockTrue = false
        bound.forEach { $0.clockDidChange() }
    }

    /// Returns the simulator's time at which this machine's clock shows `local`.
    public func trueTime(ofLocal local: VirtualTime) -> VirtualTime {
        if isClockTrue { return local }
        guard local > clockChange.local else { return clockChange.time }
        let nanoseconds = (Double(local.nanoseconds - clockChange.local.nanoseconds) / clockRate).rounded(.up)
        guard nanoseconds < 0x1p63 else { return VirtualTime(nanoseconds: .max) }
        // Correct any rounding error, because a task that wakes must find that its deadline has passed.
        var time = clockChange.time.advanced(byNanoseconds: UInt64(nanoseconds))
        while localTime(at: time) < local { time.nanoseconds += 1 }
        return time
    }

    /// Suspends the task until this machine's clock reaches `deadline`. It yields even if the deadline has passed.
    /// - Parameters:
    ///   - deadline: when to resume.
    ///   - isolation: the caller's actor. Staying on it avoids executor hops, each of which costs a job.
    /// - Throws: `CancellationError` when the task is cancelled or the machine crashes.
    public func sleep(until deadline: VirtualTime, isolation: isolated (any Actor)? = #isolation) async throws {
        try await sleep(until: deadline, followsClock: true, isolation: isolation)
    }

    /// - Parameter followsClock: false if `deadline` is the simulator's own time, as for a device.
    @inline(__always)
    package func sleep(until deadline: VirtualTime, followsClock: Bool, isolation: isolated (any Actor)?) async throws {
        guard isOnRunThread() else { throw CancellationError() }
        guard isRunning, !Task.isCancelled, let simulator else {
            // Always yield, so that a loop that ignores the error takes steps and is stopped by the step limit.
            await Task.yield()
            throw CancellationError()
        }
        let sleeper = Sleeper(
            machine: self, deadline: followsClock ? deadline : VirtualTime(nanoseconds: .max),
            isActorWaiting: isolation != nil)
        sleeper.followsClock = followsClock
        try await withTaskCancellationHandler {
            _ = isolation  // Capturing it keeps the closure on the caller's actor.
            try await withUnsafeThrowingContinuation { continuation in
                guard sleeper.begin(continuation) else { return }
                simulator.schedule(sleeper, at: followsClock ? trueTime(ofLocal: deadline) : deadline)
            }
        } onCancel: {
            sleeper.cancel()
        }
    }

    // MARK: - Pauses

    /// Pauses the machine, as a long garbage collection would. None of its code runs, but its clock advances. Messages
    /// that arrive during the pause are handled when the machine resumes.
    public func pause(for duration: Duration) {
        guard isRunning, let simulator else { return }
        pauseEnd = max(pauseEnd ?? .zero, simulator.now + duration)
        simulator.schedule(PauseEnd(of: self), at: simulator.now + duration)
    }

    package var isPaused: Bool { pauseEnd != nil }

    /// Resumes the machine if it is paused.
    public func endPause() {
        guard pauseEnd != nil else { return }
        pauseEnd = nil
        for held in heldJobs { simulator?.append(held.work, of: self, isIsolated: held.isIsolated) }
        heldJobs = []
    }

    fileprivate func pauseDidEnd() {
        if let pauseEnd, let simulator, pauseEnd <= simulator.now { endPause() }
    }

    /// Defers a job if the machine is paused.
    /// - Returns: whether the job was deferred.
    func holds(_ work: Work, isIsolated: Bool) -> Bool {
        guard pauseEnd != nil else { return false }
        heldJobs.append((work, isIsolated))
        return true
    }
}

/// The event that resumes a paused machine.
private final class PauseEnd: Event {
    private let paused: Machine

    init(of machine: Machine) {
        paused = machine
    }

    var machine: Machine? { nil }

    func happen() { paused.pauseDidEnd() }
}

/// A task that `spawn` started.
private final class RootTask: BoundToMachine, @unchecked Sendable {
    var task: Task<Void, Never>?

    override func machineDidCrash() { task?.cancel() }
}

/// A sleeping task, which wakes at its deadline, on cancellation or on a crash, whichever comes first.
private final class Sleeper: BoundToMachine, Event, @unchecked Sendable {
    private let sleeping: Machine
    private let deadline: VirtualTime
    private let isActorWaiting: Bool
    private var continuation: UnsafeContinuation<Void, any Error>?
    private var isCancelled = false
    var followsClock: Bool = true

    init(machine: Machine, deadline: VirtualTime, isActorWaiting: Bool) {
        sleeping = machine
        self.deadline = deadline
        self.isActorWaiting = isActorWaiting
    }

    var machine: Machine? { sleeping }
    // A sleep that has ended early stays in the event queue, but no longer counts as a timer.
    var isTimer: Bool { continuation != nil }

    /// - Returns: false if the sleep was already cancelled, or the machine has crashed.
    func begin(_ continuation: UnsafeContinuation<Void, any Error>) -> Bool {
        guard !isCancelled, sleeping.bind(self) else {
            continuation.resume(throwing: CancellationError())
            return false
        }
        self.continuation = continuation
        if deadline <= sleeping.localTime {
            sleeping.overdueSleeps += 1
            if !sleeping.latestTaskAddresses.isEmpty { sleeping.overdueTaskAddresses = sleeping.latestTaskAddresses }
        }
        return true
    }

    func happen() {
        // If the clock has slowed down, this event is early, and `clockDidChange` has scheduled a later one.
        if !followsClock || sleeping.localTime >= deadline { end(.success(())) }
    }

    override func clockDidChange() {
        if followsClock { sleeping.simulator?.schedule(self, at: sleeping.trueTime(ofLocal: deadline)) }
    }

    func cancel() {
        guard sleeping.isOnRunThread() else { return }
        isCancelled = true
        end(.failure(CancellationError()))
    }

    override func machineDidCrash() { end(.failure(CancellationError())) }

    /// Wakes the task. Only the first call has an effect.
    private func end(_ result: Result<Void, any Error>) {
        guard let continuation else { return }
        self.continuation = nil
        sleeping.release(self)
        sleeping.resume(isActorWaiting: isActorWaiting) { continuation.resume(with: result) }
    }
}
