import Harness

/// Crashes and stalls workers, and repeats their requests. It never harms the coordinator or loses a message.
///
/// This replaces the kit's `Adversary`, which injects faults between messages. MapReduce bugs need faults between file
/// operations.
final class WorkerFaults: ArrivalGate, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The fault probabilities for one run of the randomized search.
    private struct Plan {
        /// The probability of a crash at each stage of a file operation.
        let crash: Double
        let stall: Double
        /// The probability that a stalled worker resumes at each stage of another worker's file operation.
        let resume: Double
        /// The probability that a request is duplicated.
        let repetition: Double
    }

    /// The maximum number of duplicated requests. Each duplicate may claim a task that then has to time out, so more
    /// could make a correct job miss its deadline.
    private static let mostRepetitions: Int = 3

    /// Crashes the worker on a machine, and restarts it after an outage.
    var crash: (_ machine: Int, _ outage: Duration) -> Void = { _, _ in }
    /// The machines of the workers that have not exited.
    var workers: [Int] = []
    private unowned let world: World
    private var crashMark: Mark?
    private var plan: Plan?
    /// The stalled workers, each with the earliest time at which it resumes.
    private var stalled: [(machine: Int, until: VirtualTime)] = []
    private var repetitions: Int = 0
    private var operationsBeforeOutage: Int = 0

    init(in world: World) { self.world = world }

    /// Resumes the stalled workers, and injects no more faults. A worker that is down still restarts.
    func end() {
        guard plan != nil || crashMark != nil else { return }
        say("all faults end")
        plan = nil
        crashMark = nil
        for worker in stalled { world.resume(worker.machine) }
        stalled = []
    }

    private func say(_ text: String) {
        world.simulator.trace.record(.adversary, subject: MachineNames.tester, text: text)
    }

    // MARK: - MIT's faults

    /// From now on, a third of the application's calls crash their worker, and a third take up to ten seconds.
    func beginInApplication() {
        world.beginFaults(named: "workers crash or are slow in map and reduce")
        crashMark = world.mark("a worker crashes")
    }

    /// - Returns: how long the call takes; nil for its usual time.
    func applicationWasCalled(on machine: Machine) -> Duration? {
        guard let crashMark else { return nil }
        guard world.random.chance(0.33) else {
            return world.random.chance(0.5) ? world.random.duration(in: .zero ... .milliseconds(9999)) : nil
        }
        crashMark.reach()
        crash(machine.number, .milliseconds(10))
        return nil
    }

    // MARK: - The search

    /// Each run enables only some faults, because faults mask each other.
    func beginSearch() {
        let plan: Plan = Plan(
            crash: pick(0, 0, 0.01, 0.04), stall: pick(0, 0.02, 0.05, 0.1), resume: pick(0.02, 0.1, 0.3),
            repetition: pick(0, 0, 0.1, 0.3))
        let kinds: [(String, Double)] = [("crash", plan.crash), ("stall", plan.stall), ("repeat", plan.repetition)]
        let moves: [String] = kinds.filter { $0.1 > 0 }.map(\.0)
        world.beginFaults(
            named: "an adversary with these moves: \(moves.isEmpty ? "none" : moves.joined(separator: ", "))")
        world.findings.circumstances.insert(.underAdversary)
        world.network.gate = self
        self.plan = plan
    }

    /// The long outage: all workers stall at one of the first file operations, so the job cannot be done yet.
    func stallAllWorkers() async throws {
        world.allowTimeForRareFault()
        world.findings.circumstances.insert(.underAdversary)
        operationsBeforeOutage = 1 + world.random(below: 6)
        defer { operationsBeforeOutage = 0 }
        guard try await world.wait(within: .seconds(3), until: { operationsBeforeOutage == 0 }) else { return }
        try await world.sleep(for: RareFault.outage)
    }

    private func countTowardsOutage() {
        operationsBeforeOutage -= 1
        guard operationsBeforeOutage == 0 else { return }
        say("all workers stall for \(RareFault.outage.inSeconds) s")
        for worker in workers { world.pause(worker, for: RareFault.outage) }
    }

    /// - Parameter moment: where in the operation the machine is, such as "before it reads 'a'".
    func fileOperationWillProceed(on machine: Machine, _ moment: @autoclosure () -> String) {
        if operationsBeforeOutage > 0, workers.contains(machine.number) { countTowardsOutage() }
        guard let plan, machine.isRunning, workers.contains(machine.number) else { return }
        // Resume stalled workers in the middle of another worker's file operation, to provoke races. A stall of random
        // length would rarely end in so short a window.
        for worker in stalled where worker.until <= world.now && world.random.chance(plan.resume) {
            say("\(world.names[worker.machine]) resumes")
            stalled.removeAll { $0.machine == worker.machine }
            world.resume(worker.machine)
        }
        if world.random.chance(plan.crash) {
            say("\(machine.name) crashes \(moment())")
            crash(machine.number, world.random.duration(in: .zero ... .seconds(2)))
        } else if stalled.count + 1 < workers.count, world.random.chance(plan.stall) {
            say("\(machine.name) stalls \(moment())")
            stalled.append((machine.number, world.now + pick(.seconds(9), .seconds(9), .zero, .seconds(19))))
            machine.pause(for: .seconds(3600))
        }
    }

    func fate(ofArriving message: Message) -> ArrivalFate {
        guard let plan, !message.isReply, repetitions < Self.mostRepetitions, world.random.chance(plan.repetition)
        else { return .delivered }
        repetitions += 1
        let longest: Duration = pick(.milliseconds(1), .milliseconds(100), .seconds(15))
        world.after(world.random.duration(in: .zero...longest)) { [self] in
            guard self.plan != nil else { return }
            say("a request from \(world.names[message.sender]) arrives again")
            message.repeatRequest()
        }
        return .delivered
    }

    /// One of the options. Shrinking prefers the first.
    private func pick<Option>(_ options: Option...) -> Option { options[world.random(below: options.count)] }
}
