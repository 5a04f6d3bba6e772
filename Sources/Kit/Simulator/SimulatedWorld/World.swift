import LabKit
import LabRPC
import Simulation

/// The environment of one run: the simulator, the network, the test's own machine, and the servers' disks.
public final class World: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The seed that determines every random choice in the run.
    public let seed: UInt64
    /// Which violations of safety end the run.
    package let checks: SafetyChecks
    /// The faults that the seed chose for this run.
    package internal(set) var faults: Faults
    package let simulator: Simulator
    /// The network between the servers.
    public let network: Network
    /// The rules for individual messages.
    public let messages: MessageControl
    /// The test's own random number generator.
    public var random: ChoiceStream
    /// Crashes servers at critical moments. It is off by default.
    public let nemesis: Nemesis

    /// Observations that may explain a failure, in the order in which they were made.
    package private(set) var hints: [String] = []
    /// The requests for which a server has had no handler, and has not registered one since.
    package internal(set) var missingHandlers: [String] = []
    /// The requests for which some server of a `CustomCluster` has had a handler.
    package internal(set) var servedMethods: Set<String> = []

    /// The run's non-fatal findings.
    package var findings: Findings = Findings()

    /// Whether each declared `Mark` has been reached.
    package internal(set) var marks: [String: Bool] = [:]

    /// Set in a shrunk run that ignores the test's own expectations.
    package var reduction: Reduction?

    /// The fault that `atEveryCrashPoint` injects in this run, if any.
    package var crashPoint: CrashPoint?
    /// The crash points that `atEveryCrashPoint` has collected so far; nil unless the scenario has called it.
    package internal(set) var crashPoints: [CrashPoint]?

    /// Whether the harness's own service takes snapshots.
    package var serviceTakesSnapshots: Bool = false

    /// Nil unless the test allows files.
    package var files: (any FileSimulation)?
    /// Called at each change and sync of a file, while `atEveryCrashPoint` runs. It may crash the machine.
    package internal(set) var fileCrashPoint: ((_ machine: Int, _ moment: String) -> Void)?

    /// By machine. Only the servers of a `CustomCluster` have one.
    package var supervisors: [Int: Supervisor] = [:]

    /// For how many steps the scenario's seed goes on making runs, if the scenario has begun a search.
    package var searchSteps: Int = 0

    /// The rare fault that this run should have, if it belongs to a lab's search.
    package private(set) lazy var rareFault: RareFault? =
        RareFault(seed: seed, choices: simulator.choices)

    /// The number of servers that shrinking has removed from the test.
    package var serversLeftOut = 0

    /// The parts for which the skeleton has logged "begin here".
    package private(set) var unwritten: Set<String> = []
    /// Whether a replay can compare the servers' steps with the lab's paper.
    package var hasPaperRules: Bool = false

    /// What the program under test has written; nil unless the run is to be compared with a second one.
    package var programOutput: [ProgramOutput]?

    package private(set) var names = MachineNames()

    /// Nil unless the run is recorded.
    package let recorder: Recorder?

    private let tester: Machine
    private var clockRates: ChoiceStream
    /// The clock rates that the test has set, by machine.
    private(set) var chosenClockRates: [Int: Double] = [:]
    private var boots = 0
    /// The latest long wait that timed out.
    private var expiredWait: (start: VirtualTime, end: VirtualTime)?
    /// The machines that are running, by number.
    private var platforms: [Int: SimulatedPlatform] = [:]
    /// Passes each machine's events to its group of servers.
    let directory = MachineDirectory()

    /// - Parameters:
    ///   - timeLimit: the virtual time within which the test must end.
    ///   - stepLimit: stops message storms. The default is over five times the reference's longest run.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - hasOwnService: whether the solution, and not the harness, provides the service that applies entries.
    ///   - choices: overrides the seed's choices; nil in an ordinary run.
    package init(
        seed: UInt64, timeLimit: Duration, stepLimit: Int = 1_000_000, isUnreliable: Bool = false,
        hasOwnService: Bool = false, isRecorded: Bool = false,
        choices: ChoiceBook? = nil, checks: SafetyChecks = .all
    ) {
        self.seed = seed
        self.checks = checks
        var faults = Faults(seed: seed, choices: choices)
        faults.isUnreliable = isUnreliable
        if hasOwnService { faults.applyPause = nil }
        self.faults = faults
        var limits = Limits()
        limits.time = .zero + timeLimit
        limits.steps = stepLimit
        simulator = Simulator(seed: seed, limits: limits, choices: choices)
        recorder = isRecorded ? Recorder(of: simulator) : nil
        network = Network(simulator: simulator, conditions: faults.reliable)
        network.conditions.setUnreliable(isUnreliable)
        network.backlog = Backlog(in: simulator)
        messages = MessageControl(network: network)
        random = ChoiceStream(seed: seed, purpose: "test", in: choices)
        clockRates = ChoiceStream(seed: seed, purpose: "clocks", in: choices)
        nemesis = Nemesis(ChoiceStream(seed: seed, purpose: "nemesis", in: choices))
        tester = simulator.boot(number: MachineNames.tester, name: names[MachineNames.tester])
        simulator.didStep = { [directory] in directory.machineDidStep($0) }
        network.kitObserver = directory
    }

    /// An independent stream of random choices.
    package func stream(for purpose: String) -> ChoiceStream {
        ChoiceStream(seed: seed, purpose: purpose, in: simulator.choices)
    }

    // MARK: - Running

    /// Runs a test until it returns or a finding ends it.
    /// - Returns: the failure, if any.
    package func run(_ body: @escaping @Sendable () async throws -> Void) -> LabFailure? {
        // The servers, the network and the world refer to each other, so the cycles must be broken.
        defer {
            for number in platforms.keys.sortedUnspecialised() { crash(platforms[number]!) }
            directory.runDidEnd()
            messages.close()
            network.gate = nil
            network.observer = nil
        }
        do {
            try simulator.run(on: tester, body)
            return nil
        } catch let error as LabFailure {
            return dated(error)
        } catch let error as SimulationFailure {
            return dated(LabFailure(error))
        } catch {
            // The solution's clerk may have thrown the error, so it counts against the solution.
            return dated(LabFailure(.testError, message: "the test itself threw an error: \(error)").citing("Kit.4"))
        }
    }

    /// Fills in the times of a failure that has just been detected.
    func dated(_ failure: LabFailure) -> LabFailure {
        var failure = failure
        // A check may have dated the failure already.
        if failure.virtualTime == 0 { failure.virtualTime = now.seconds }
        // If a wait has just timed out, the problem began when the wait did.
        if failure.since == nil, !failure.isOfRule, let expiredWait, expiredWait.end == now {
            // A test may warn after a first wait, and then wait longer.
            let warning: LabFailure? = findings.tolerated.last { !$0.isOfRule && $0.lastEvent == expiredWait.start }
            failure.since = warning?.since ?? expiredWait.start
        }
        return failure
    }

    /// Adds an observation to the report, should the run fail. It never fails a run by itself.
    package func hint(_ text: String) {
        if !hints.contains(text) { hints.append(text) }
    }

    /// Adds a line to the trace on behalf of a machine.
    package func note(_ line: String, by machine: Int) {
        simulator.trace.record(.note, subject: machine, text: line)
        if let part = Beginning.part(of: line) { unwritten.insert(part) }
    }

    // MARK: - Randomness

    /// Returns a random number in `0..<bound` from the test's own generator.
    public func random(below bound: Int) -> Int {
        guard accepts(bound > 0, "the bound is \(bound), but must be at least 1.") else { return 0 }
        return Int(random.next(below: UInt64(bound)))
    }

    /// Returns a random string of `length` letters and digits.
    public func randomWord(length: Int) -> String {
        guard accepts(length >= 0, "the length is \(length), but must be at least 0.") else { return "" }
        let letters = Array("abcdefghijklmnopqrstuvwxyz0123456789".utf8)
        let bytes = (0..<length).map { _ in letters[random(below: letters.count)] }
        return String(decoding: bytes, as: UTF8.self)
    }

    // MARK: - Time

    /// The virtual time since the start of the run.
    public var now: VirtualTime { simulator.now }

    /// Suspends the scenario for a duration of virtual time.
    public func sleep(for duration: Duration) async throws {
        try await pause(for: shortened(duration))
    }

    private func pause(for duration: Duration) async throws {
        try await tester.sleep(until: tester.localTime + duration)
    }

    /// Polls a condition until it holds or the time limit expires.
    /// - Parameters:
    ///   - limit: the longest time to wait.
    ///   - pause: the time between two polls.
    ///   - condition: checked at once, and after each pause.
    /// - Returns: whether the condition held within the limit.
    @discardableResult
    public func wait(
        within limit: Duration, lookingEvery pause: Duration = .milliseconds(20), until condition: () throws -> Bool
    ) async throws -> Bool {
        let start = now
        let limit = shortened(limit)
        check(pause: pause)
        while now - start < limit {
            if try condition() { return true }
            try await self.pause(for: pause)
        }
        if limit >= .seconds(1) { expiredWait = (start, now) }
        return false
    }

    /// Runs `body` and returns whether it finished within the limit. If it did not, it is cancelled.
    /// - Throws: any error that `body` throws.
    public func ends(within limit: Duration, _ body: @escaping @Sendable () async throws -> Void) async throws -> Bool {
        let hasEnded = Flag()
        let work = Task {
            defer { hasEnded.isSet = true }
            try await body()
        }
        try await wait(within: limit) { hasEnded.isSet }
        guard hasEnded.isSet else {
            work.cancel()
            return false
        }
        try await work.value
        return true
    }

    // MARK: - Shrinking

    /// How much of `thing` the test should omit. Always zero, except under `labs shrink`.
    /// - Parameters:
    ///   - thing: one word, such as `servers`, `commands`, `faults` or `waiting`.
    ///   - most: the greatest amount that can be left out.
    package func omission(of thing: String, atMost most: Int) -> Int {
        guard let choices = simulator.choices else { return 0 }
        return Int(choices.omission(of: thing, atMost: UInt64(max(0, most))))
    }

    /// Shrinking can cut a wait to as little as an eighth.
    private func shortened(_ duration: Duration) -> Duration {
        // Cutting a short wait would remove next to no events.
        guard simulator.choices != nil, duration >= .milliseconds(50) else { return duration }
        return duration * (8 - omission(of: "waiting", atMost: 7)) / 8
    }

    /// Whether shrinking removes the test's next action.
    package func leavesOut(_ thing: String) -> Bool { omission(of: thing, atMost: 1) == 1 }

    /// Schedules `body` to run after a delay while the scenario continues. It does not run if the test ends first.
    public func after(_ duration: Duration, _ body: @escaping @Sendable () -> Void) {
        tester.spawn {
            guard (try? await self.pause(for: duration)) != nil else { return }
            body()
        }
    }

    /// Starts a task on the test's own machine.
    package func spawn(_ body: @escaping @Sendable () async -> Void) { tester.spawn(body) }

    /// Sets the rate of a machine's clock. It survives restarts, until all faults end.
    /// - Parameter rate: 1 is true time, and 1.01 gains 1 %.
    package func setClockRate(_ rate: Double, of machine: Int) {
        simulator.trace.record(.clockChanged, subject: machine, text: "\(rate) times the true speed")
        chosenClockRates[machine] = rate
        faults.noteClock(rate: rate)
        platforms[machine]?.machine.setClockRate(rate)
    }

    /// Pauses a machine. Its code does not run and its messages wait, but its clock continues.
    package func pause(_ machine: Int, for duration: Duration) {
        simulator.trace.record(.paused, subject: machine, text: "\(duration)")
        platforms[machine]?.machine.pause(for: duration)
    }

    /// Ends a machine's pause early.
    package func resume(_ machine: Int) { platforms[machine]?.machine.endPause() }

    /// Ends a machine's pause, and resets a clock rate that the test has set.
    func endTimingFaults(on machine: Int) {
        platforms[machine]?.machine.endPause()
        if chosenClockRates[machine] != nil { setClockRate(1, of: machine) }
    }

    // MARK: - Network

    /// Sets the latency of all later messages, overriding the latency that the seed chose.
    public func setLatency(_ range: ClosedRange<Duration>) {
        faults.latency = range
        network.conditions.latency = faults.reliable.latency
    }

    // MARK: - Servers

    /// Whether any server has called another machine.
    package var hasServerCalls: Bool { network.traffic.callers.contains { names.isServer($0) } }

    /// Adds a machine, which can then be booted.
    /// - Returns: its number, counting from 0.
    package func addMachine(_ name: String, isServer: Bool) -> Int {
        let number = names.add(name, isServer: isServer)
        recorder?.didName(number, name, isServer: isServer)
        return number
    }

    /// The machine with this number; nil while it is down.
    package func machine(_ number: Int) -> Machine? { platforms[number]?.machine }

    /// The solution's server on a machine. Nil if it is down or runs in another process.
    package func server(on machine: Int) -> (any LabActor)? { directory.server(on: machine) }

    /// The variables of a server that runs in a program.
    package func reportedVariables(on machine: Int) -> [(name: String, value: String)]? {
        platforms[machine]?.process?.reportedVariables
    }

    /// What to read a service's variables from: a copy that its program makes, or else the server itself.
    package func service(on machine: Int) -> Any? {
        platforms[machine]?.process?.serviceVariables() ?? server(on: machine)
    }

    /// Starts or crashes a server of any group.
    package func setRunning(_ server: Int, _ isRunning: Bool) { directory.setRunning(server, isRunning) }

    /// Boots a machine with an old or new disk.
    package func boot(_ number: Int, disk: SimulatedDisk) -> SimulatedPlatform {
        boots += 1
        // The boot count seeds the machine's random numbers. Record it as a choice, so that shrinking can remove a
        // crash without changing later incarnations. The XOR makes the choice zero when servers boot in order.
        let usual = number + 1
        let life = stream(for: "lives").decide(boots ^ usual, below: .max, about: ChoiceTopic("", number)) ^ usual
        let machine = simulator.boot(
            number: number, name: names[number],
            clockRate: chosenClockRates[number] ?? faults.clockRate(using: &clockRates),
            isServer: names.isServer(number))
        let platform = SimulatedPlatform(
            machine: machine, world: self, disk: disk, randomPurpose: "boot \(life) of \(machine.name)")
        network.attach(machine, handler: platform)
        platforms[number] = platform
        return platform
    }

    /// Boots a hidden copy of a machine on its own disk, to see what a restart would restore.
    package func bootForTrial(_ number: Int, storage: Storage) -> SimulatedPlatform {
        let machine = simulator.bootForTrial(number: number, name: names[number])
        let disk = SimulatedDisk(storage: storage)
        return SimulatedPlatform(machine: machine, world: self, disk: disk, randomPurpose: "trial", isTrial: true)
    }

    /// Crashes a machine; its disk keeps what was saved.
    package func crash(_ platform: SimulatedPlatform) {
        network.detach(platform.machine)
        platform.machine.crash()
        platform.unplug()
        platforms[platform.machine.number] = nil
    }

    /// Crashes a client's machine, if it is running.
    func crashClient(_ number: Int) { platforms[number].map(crash) }

    /// Calls a server's `run()`, which a crash cancels.
    package func startIncarnation(of server: some LabActor, on platform: SimulatedPlatform) {
        if let process = platform.process { return process.startIncarnation() }
        platform.machine.spawn(on: server) {
            do {
                try await server.run()
            } catch is CancellationError {
                return
            } catch {
                guard platform.machine.isRunning else { return }
                let machine: Int = platform.machine.number
                if let supervisor = self.supervisors[machine] {
                    return supervisor.runDidThrow(error, on: machine)
                }
                self.runDidThrow("\(error)", on: platform)
            }
        }
    }

    /// Fails the run because a server's `run()` has thrown an error other than cancellation.
    package func runDidThrow(_ error: String, on platform: SimulatedPlatform) {
        guard platform.machine.isRunning else { return }
        fail(
            LabFailure(
                .runThrew, nodes: [platform.machine.number],
                message: """
                    \(platform.name)'s run() threw an error: \(error). run() may throw only the CancellationError that \
                    a crash causes. Catch other errors where they occur.
                    """))
    }

    /// Calls a server synchronously between two steps, as if from its own machine.
    ///
    /// It is `assumeIsolated` without the executor check, which costs more than most inspections. The check is
    /// unnecessary, because no code runs between two steps.
    package func visit<Server: LabActor, Value>(
        _ server: Server, on platform: SimulatedPlatform, _ body: (isolated Server) throws -> Value
    ) rethrows -> Value {
        try platform.machine.perform {
            try withoutActuallyEscaping(body) { try unsafeBitCast($0, to: ((Server) throws -> Value).self)(server) }
        }
    }

    /// Like `visit`, for a closure that is called after every step. The setup happens only once.
    package func visitor<Server: LabActor, Subject, Answer>(
        of server: Server, on platform: SimulatedPlatform, _ ask: @escaping (isolated Server, Subject) -> Answer
    ) -> (Subject) -> Answer {
        let ask = unsafeBitCast(ask, to: ((Server, Subject) -> Answer).self)
        return { [machine = platform.machine] subject in
            guard let simulator = machine.simulator else { return ask(server, subject) }
            let caller = simulator.makeCurrent(.passUnretained(machine))
            defer { simulator.makeCurrent(caller) }
            return ask(server, subject)
        }
    }
}
