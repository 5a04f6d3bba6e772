/// A deterministic simulator with virtual time.
///
/// Everything runs on one thread. A seeded generator picks the next job from those that are ready. When no job is
/// ready, the clock jumps to the next event. A run is a pure function of the seed and the code.
///
/// ```swift
/// let simulator = Simulator(seed: 0x2a)
/// let machine = simulator.boot(number: 0, name: "S0")
/// try simulator.run(on: machine) {
///     try await machine.sleep(until: machine.localTime + .seconds(600))  // takes microseconds
/// }
/// ```
public final class Simulator: @unchecked Sendable {
    // @unchecked: a run has one thread, see RunThread.

    /// The seed that determines every random choice in the run.
    public let seed: UInt64
    /// Overrides the seed's choices. It is nil in an ordinary run.
    public let choices: ChoiceBook?
    /// The limits at which the run is stopped.
    public private(set) var limits: Limits
    /// By how much the time limit has been extended.
    package private(set) var addedTime: Duration = .zero
    /// The events of the run.
    public let trace: Trace
    /// The current virtual time.
    public internal(set) var now = VirtualTime.zero
    /// The machine whose code is running.
    public var currentMachine: Machine? { running?.takeUnretainedValue() }
    /// Backs `currentMachine`. It is unmanaged because the caller keeps the machine alive, and reference counting at
    /// each step took 3 % of a run.
    private var running: Unmanaged<Machine>? {
        didSet { if statics != nil { loadStatics() } }
    }
    /// Called between steps, so that invariants can be checked while no lab code is running.
    ///
    /// It is called after each step of any machine, also the one in which the machine crashed.
    public var didStep: ((Machine) -> Void)?
    /// Called when the run reaches its limit, while the machines are still running. The callback can find out what is
    /// still pending and stop the run with a more specific failure.
    public var didRunOut: (() -> Void)?
    /// Called at the moment at which the run fails, before the rest of that step.
    package var didFail: ((any Error) -> Void)?
    /// Called after the run's last step, while the machines are still running. The trace is already closed.
    package var willShutDown: (() -> Void)?
    /// Called once, after the last step at or before `probeTime`. It must not affect the run.
    package var probe: (() -> Void)?
    package var probeTime: VirtualTime = VirtualTime(nanoseconds: .max)
    /// Called after every few hundred steps, to show progress. It must not affect the run.
    package var didProgress: (() -> Void)?
    /// True during `didProgress`, which needs the real time.
    private(set) var isShowingProgress: Bool = false
    /// Whether `Date()` and the standard clocks show virtual time during the run. Set it before the run.
    package var takesOverClocks: Bool = true
    /// Called when the run's code reads a standard clock on a system where that clock stays real.
    package var didReadRealClock: (() -> Void)?
    /// Lets `labs play` drive the run. While this is set, no event fires by itself, and the run outlasts its body. The
    /// closure is called whenever no job is ready, and must eventually stop the run or clear this property.
    package var director: (() -> Void)?
    /// Nil unless the run is recorded.
    package var causes: CauseTracker?
    /// The number of jobs that have run.
    public private(set) var steps = 0

    private var events = EventQueue()
    private(set) var ready = ReadyList()
    private var order: ChoiceStream
    private var machines: [Machine] = []
    private var trials: [Machine] = []
    /// The result of the run, or nil while it is in progress.
    public private(set) var ending: Result<Void, any Error>?
    private var stepsAtInstant = 0
    /// Whether jobs that are made ready now are about to hop to their machine's actor executor.
    private var startsOnActor = false
    private var runningJob: RunningJob?
    /// An external scheduler that receives all jobs and events; nil if the simulator schedules them itself.
    var conductor: (any Conductor)?
    /// The static variables of lab code; nil if it has none that can change.
    private let statics: StaticVariables?
    /// The values of the static variables for all machines that have no copy of their own.
    private lazy var sharedValues = statics!.makeValues()
    /// Local jobs of machines whose lab code runs in another process; see `runErrands`.
    private var errands: [(work: Work, machine: Machine, isIsolated: Bool)] = []

    /// - Parameters:
    ///   - seed: equal seeds give equal runs.
    ///   - limits: the limits at which the run is stopped.
    ///   - traceCapacity: how many of the latest events are kept in full.
    ///   - choices: overrides the seed's choices. It is nil in an ordinary run.
    public convenience init(
        seed: UInt64, limits: Limits = Limits(), traceCapacity: Int = 1024, choices: ChoiceBook? = nil
    ) {
        self.init(
            seed: seed, limits: limits, traceCapacity: traceCapacity, choices: choices, statics: StaticVariables.ofLabs)
    }

    init(
        seed: UInt64, limits: Limits = Limits(), traceCapacity: Int = 1024, choices: ChoiceBook? = nil,
        statics: StaticVariables?
    ) {
        self.statics = statics
        self.seed = seed
        self.choices = choices
        self.limits = limits
        trace = Trace(capacity: traceCapacity)
        order = ChoiceStream(seed: seed, purpose: "scheduler", in: choices)
        choices?.simulator = self
    }

    // MARK: - Machines and events

    /// Starts a machine.
    /// - Parameters:
    ///   - number: identifies the machine in traces and on the network. A restarted machine keeps its number.
    ///   - name: the name that reports use.
    ///   - clockRate: the rate of its clock, where 1 is accurate.
    ///   - isServer: whether it has its own copy of the static variables. All other machines share one copy.
    public func boot(number: Int, name: String, clockRate: Double = 1, isServer: Bool = false) -> Machine {
        let machine = Machine(number: number, name: name, clockRate: clockRate, simulator: self)
        if isServer { machine.staticValues = statics?.makeValues() }
        machines.append(machine)
        trace.record(.started, subject: number)
        // A task that is still finishing after the run has ended may boot a machine, which must not keep running.
        if ending != nil { machine.crash() }
        return machine
    }

    /// Starts a temporary machine, for example to check what a restart would recover from a disk. The machine is not in
    /// the trace or on the network. Crash it when you have finished.
    public func bootForTrial(number: Int, name: String) -> Machine {
        let machine = Machine(number: number, name: name, clockRate: 1, isTrial: true, simulator: self)
        machine.staticValues = statics?.makeValues()
        // Keep the machine alive, because its tasks need its executor until they end.
        trials.append(machine)
        return machine
    }

    /// Schedules an event for `time`, or for now if that time has passed.
    public func schedule(_ event: any Event, at time: VirtualTime) {
        if let conductor { return conductor.eventIsScheduled(event, at: time) }
        events.insert(event, at: max(time, now))
    }

    /// Returns the time of a machine's next timer within the bounds, if any. It scans all scheduled events.
    public func nextTimer(of machine: Machine, from start: VirtualTime, to end: VirtualTime) -> VirtualTime? {
        events.firstTime(in: start.nanoseconds...max(start, end).nanoseconds) { $0.isTimer && $0.machine === machine }
    }

    /// Removes all scheduled events and returns them in order, for a `director`.
    package func takeEvents() -> [(time: VirtualTime, event: any Event)] {
        var taken: [(time: VirtualTime, event: any Event)] = []
        while let time = events.nextTime { taken.append((time, events.removeFirst())) }
        return taken
    }

    /// Lets a `director` wait for input without triggering the watchdog.
    package func unwatched<Value>(_ body: () -> Value) -> Value {
        Watchdog.runDidEnd()
        defer { Watchdog.runDidBegin() }
        return body()
    }

    /// Runs `body`, which resumes a suspended task on `machine`.
    ///
    /// Swift resumes every continuation as nonisolated code, which then needs an extra job to hop to its actor. The
    /// waiting task's isolation is known, so its job starts directly on the actor's executor instead.
    /// - Parameter isActorWaiting: whether the suspended code is isolated to an actor of `machine`.
    func resume(on machine: Machine, isActorWaiting: Bool, _ body: () -> Void) {
        startsOnActor = isActorWaiting
        defer { startsOnActor = false }
        perform(as: machine, body)
    }

    /// Runs `body` with `machine` as the current machine.
    package func perform<Value>(as machine: Machine?, _ body: () throws -> Value) rethrows -> Value {
        let caller = makeCurrent(machine.map(Unmanaged.passUnretained))
        defer { makeCurrent(caller) }
        return try body()
    }

    /// Half of `perform`, for callers in other files that cannot afford a generic call.
    /// - Returns: the machine that was current, which the caller must restore.
    @discardableResult
    package func makeCurrent(_ machine: Unmanaged<Machine>?) -> Unmanaged<Machine>? {
        defer { running = machine }
        return running
    }

    /// Swaps in the current machine's copy of the static variables.
    private func loadStatics() {
        if let currentMachine { statics?.load(currentMachine.staticValues ?? sharedValues) }
    }

    // MARK: - The run

    /// Runs `body` as a task on `machine` and advances virtual time until the task ends. All machines are then crashed,
    /// so that their tasks end and free their memory. A simulator can run only once.
    /// - Throws: what `body` throws, the error given to `stop(with:)`, or a `SimulationFailure`.
    public func run(on machine: Machine, _ body: @escaping @Sendable () async throws -> Void) throws {
        try run(on: machine, hasHook: GlobalExecutorHook.isInstalled, body)
    }

    /// - Parameter hasHook: whether jobs for the global executor are intercepted, which determinism requires.
    func run(on machine: Machine, hasHook: Bool, _ body: @escaping @Sendable () async throws -> Void) throws {
        guard machine.simulator === self else { fatalError("a simulator runs once, on a machine of its own") }
        guard hasHook else { throw failure(.noHook, machine: nil) }
        guard RunThread.begin() else { throw failure(.nestedRun, machine: nil) }
        GlobalExecutorHook.simulator = self
        Watchdog.runDidBegin()
        StandardClocks.follow(self)
        defer {
            shutDown()
            StandardClocks.restore()
            Watchdog.runDidEnd()
            GlobalExecutorHook.simulator = nil
            RunThread.end()
        }
        machine.spawn {
            do {
                try await body()
                if self.director == nil { self.end(.success(())) }
            } catch {
                if self.director == nil { self.end(.failure(error)) }
            }
        }
        while ending == nil { step() }
        try ending!.get()
    }

    /// Allows for time that the test itself has used up.
    package func extendTimeLimit(by duration: Duration) {
        limits.time = limits.time + duration
        addedTime += duration
    }

    /// Ends the run after the current step.
    public func stop(with error: any Error) {
        end(.failure(error))
    }

    private func end(_ result: Result<Void, any Error>) {
        guard ending == nil else { return }
        ending = result
        if case .failure(let error) = result { didFail?(error) }
    }

    func fail(_ kind: SimulationFailure.Kind, machine: Machine?) {
        stop(with: failure(kind, machine: machine))
    }

    private func failure(_ kind: SimulationFailure.Kind, machine: Machine?) -> SimulationFailure {
        SimulationFailure(
            kind: kind, machine: machine?.number, time: now,
            message: kind.message(
                machine: machine?.name ?? "the test", overdueSleeps: machine?.overdueSleeps ?? 0, time: now,
                limits: limits))
    }

    /// The machine that runs a job for the global executor: the one whose code enqueued the job, or the first machine
    /// if the simulator did.
    var machineForGlobalJob: Machine? { currentMachine ?? machines.first }

    /// Enqueues a job to run at the current virtual time.
    /// - Parameter isIsolated: whether it is isolated to one of the machine's actors.
    func makeReady(_ job: UnownedJob, on machine: Machine, isIsolated: Bool) {
        if runningJob?.continues(as: job, on: machine, isIsolated: isIsolated) == true { return }
        let isIsolated = isIsolated || startsOnActor
        if let conductor { return conductor.jobIsReady(job, isIsolated: isIsolated) }
        guard machine.process?.hasErrands != true else {
            return errands.append((.here(job), machine, isIsolated))
        }
        append(.here(job), of: machine, isIsolated: isIsolated)
    }

    func append(_ work: Work, of machine: Machine, isIsolated: Bool) {
        causes?.jobIsReady(ready.added, on: machine.number)
        ready.append(work, of: machine, isIsolated: isIsolated)
    }

    /// Immediately runs the local jobs of machines whose lab code is in another process, such as the service's handling
    /// of an applied entry. In a single process, that work would be part of the current step.
    package func runErrands() {
        while !errands.isEmpty {
            let errand = errands.removeFirst()
            perform(as: errand.machine) { run(errand.work, on: errand.machine, isIsolated: errand.isIsolated) }
        }
    }

    /// From now on, the newest job usually runs first, so that a busy task can overtake an older one by many steps.
    /// Swift allows that, but a uniform choice seldom does it.
    package func favourNewestJobs() { ready.favoursNewest = true }

    /// Runs one job, or lets the next event happen if no job is ready. All events of one instant happen before the jobs
    /// that they make ready, so that the seed may interleave those in any way.
    private func step() {
        if let number = RunThread.takeForeignWork() {
            return fail(.foreignThread, machine: machines.last { $0.number == number })
        }
        if let next = ready.draw(using: &order) {
            return run(next)
        }
        causes?.reset()
        if let director { return director() }
        if var lateness = choices?.takeTimerDelays() {
            events.postpone { lateness.delay(of: $0) }
        }
        if let time = events.nextTime {
            guard time <= limits.time else {
                didRunOut?()
                return fail(.timeLimit, machine: nil)
            }
            advance(to: time)
            while ending == nil, events.nextTime == time {
                let event = events.removeFirst()
                perform(as: event.machine) { event.happen() }
                causes?.reset()
            }
        } else {
            fail(.asleep, machine: nil)
        }
    }

    /// Moves the clock forward. No event happens.
    package func advance(to time: VirtualTime) {
        guard time > now else { return }
        if time > probeTime { probe.take()?() }
        now = time
        trace.now = time
        stepsAtInstant = 0
    }

    private func run(_ next: ReadyJob) {
        let machine = next.machine
        if machine.holds(next.work, isIsolated: next.isIsolated) { return }
        let isAlive = machine.isRunning
        if !isAlive {
            machine.stepsAfterCrash += 1
            // A task that keeps running after its machine's crash is eventually suspended for good.
            guard machine.stepsAfterCrash <= limits.stepsAfterCrash else { return }
        }
        if stepsAtInstant >= limits.stepsAtOneInstant - 4 * RunningJob.stepsOfLongStep { noteSpinning(next) }
        count(machine)
        causes?.jobWillRun(next.number, on: machine.number)
        running = Unmanaged.passUnretained(machine)
        run(next.work, on: machine, isIsolated: next.isIsolated)
        running = nil
        if isAlive, ending == nil { didStep?(machine) }
        if steps & 255 == 0, ending == nil { showProgress() }
    }

    private func showProgress() {
        isShowingProgress = true
        didProgress?()
        isShowingProgress = false
    }

    func run(_ work: Work, on machine: Machine, isIsolated: Bool) {
        switch work {
        case .elsewhere(let number): machine.process?.run(job: number)
        case .here(let job): runStep(of: job, on: machine, isIsolated: isIsolated)
        }
    }

    /// An isolated job runs without its task's executor preference, which is not known here. Swift treats that as a
    /// change of executor, and enqueues the task at each hop, even a hop to its current actor.
    private func runStep(of job: UnownedJob, on machine: Machine, isIsolated: Bool) {
        let outer = runningJob
        defer { runningJob = outer }
        runningJob = RunningJob(job, on: machine, isIsolated: isIsolated)
        repeat {
            if runningJob?.isIsolated ?? isIsolated {
                job.runSynchronously(on: machine.unownedExecutor)
            } else {
                job.runSynchronously(on: machine.taskExecutor.asUnownedTaskExecutor())
            }
        } while runningJob?.takeHop() == true
        guard runningJob?.hasReachedLimit == true else { return }
        stepsAtInstant += RunningJob.stepsOfLongStep
        if ending != nil { machine.longStepsAfterRun += 1 }
    }

    /// Reports that a synchronous call to another machine has returned, so the watchdog does not treat the thread as
    /// blocked. These calls count as steps of the current instant, so an endless loop of them is still detected.
    public func callDidReturn() {
        stepsAtInstant += 1
        if stepsAtInstant <= limits.stepsAtOneInstant { Watchdog.beat(machine: currentMachine?.number ?? -1) }
    }

    private func count(_ machine: Machine) {
        steps += 1
        stepsAtInstant += 1
        trace.mixStep(of: machine.number)
        Watchdog.beat(machine: machine.number)
        if machine.busyInstant != now {
            machine.busyInstant = now
            machine.stepsAtInstant = 0
            machine.overdueSleeps = 0
        }
        machine.stepsAtInstant += 1
        guard ending == nil else { return }
        if stepsAtInstant > limits.stepsAtOneInstant {
            fail(.livelock, machine: busiestMachine)
        } else if steps > limits.steps {
            fail(.tooManySteps, machine: busiestMachine)
        }
    }

    @inline(never)
    private func noteSpinning(_ next: ReadyJob) {
        guard trace.hasListener, ending == nil, case .here(let job) = next.work, job.isTask else { return }
        next.machine.latestTaskAddresses = SuspendedTask.addresses(of: unsafeBitCast(job, to: UnsafeRawPointer.self))
    }

    /// The machine that took most of the steps at this instant.
    @_optimize(none)
    private var busiestMachine: Machine? {
        machines.filter { $0.busyInstant == now }.max { $0.stepsAtInstant < $1.stepsAtInstant }
    }

    /// Crashes every machine and lets their tasks end.
    private func shutDown() {
        trace.isClosed = true
        choices?.runDidEnd()
        probe.take()?()
        willShutDown?()
        willShutDown = nil
        for machine in machines + trials { machine.crash() }
        while let next = ready.draw(using: &order) {
            run(next)
            if next.machine.longStepsAfterRun >= RunningJob.longStepsAfterRun { abandonTasks(of: next.machine) }
        }
        events.removeAll()
        for machine in machines + trials { machine.retire() }
        machines.removeAll()
        trials.removeAll()
        statics?.reset()
        didStep = nil
        didRunOut = nil
        didProgress = nil
        didReadRealClock = nil
        director = nil
    }

    /// Suspends a crashed machine's tasks for good. The steps that a spinning task would have used up are still
    /// counted, because they decide how long a search goes on.
    private func abandonTasks(of machine: Machine) {
        let remaining: Int = max(0, limits.stepsAfterCrash - machine.stepsAfterCrash)
        machine.stepsAfterCrash += remaining
        steps += remaining
    }
}
