import LabRPC
import SimulatedWorld
import Simulation

/// Attacks a cluster with a random sequence of moves, and then ends all faults.
///
/// It knows neither the solution's messages nor its timers. It times its moves by counting arrivals and by watching
/// what the servers report, so it can interrupt any design between any two messages. Its only check is that a bare
/// quorum makes progress.
package final class Adversary: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// No move starts after this many seconds, which leaves enough for recovery.
    private static let timeLimit: Double = 45
    /// The maximum number of commands submitted as background load when messages arrive. Each Raft command causes more
    /// messages, and no client waits for it, so the load could otherwise grow without bound.
    private static let maximumLoad: Int = 1000

    /// The kind of request that the adversary wants from a client. A read targets the most recent write.
    package enum Request: Sendable { case any, read, write }

    package let dice: Dice
    unowned let world: World
    let targets: [Target]
    let model: FaultModel
    let swarm: Swarm
    let messages: MessageFaults
    /// The machines of the clients that are waiting for a result.
    var busyClients: [Int] = []
    /// The machines of the clients whose clocks are slow, so that they wait long for a reply and retry seldom.
    var patientClients: [Int] = []
    /// How many requests each busy client has sent since its operation began or the network healed.
    var attempts: [Int: Int] = [:]
    /// The machine of the client that began the latest operation.
    var latestClient: Int?
    private var request: (_ server: Int, Request) -> Void = { _, _ in }
    private(set) var administer: ((_ server: Int) -> Void)?
    /// The group that the current move attacks.
    var target: Target
    /// The servers that earlier moves attacked, which later moves prefer.
    var recent: [Int] = []
    /// The servers whose clocks have nearly stopped.
    var slowed: [Int] = []
    /// For each server, the last term in which `askIfCandidate` sent it a client request.
    var candidacies: [Int: Int] = [:]
    var moveNumber: Int = 0
    /// The ends of the message that is about to arrive, for the condition of a `wait`.
    private(set) var arriving: (sender: Int, receiver: Int)?
    /// Whether arriving messages may start clients' requests.
    var hasBackgroundLoad: Bool = true
    /// Whether the faults have ended.
    package private(set) var isOver: Bool = false
    private var waiting: (timer: Task<Void, Never>, isOver: () -> Bool)?
    private var isWaking: Bool = false
    private var load: Int = 0

    /// - Parameter hasAdministration: whether `run` gets an `administer` function.
    package init(against targets: [Target], within model: FaultModel, hasAdministration: Bool = false, in world: World)
    {
        self.targets = targets
        self.model = model
        self.world = world
        target = targets[0]
        dice = Dice(world)
        let changesLeaders: Bool =
            model.separatesServers && targets[0].hasLeaders
        let possible = Move.allCases.filter { move in
            switch move {
            case .serve: false
            case .work, .release, .delay: true
            case .suspend: model.subject != .log
            // A bare log does not need this move: `Swarm.load` already submits commands just as messages arrive.
            case .coincide: model.subject != .log
            case .administer: hasAdministration
            case .crash: model.crashes
            case .restrict, .partition, .pause: model.separatesServers
            case .elect, .reelect, .depose: model.separatesServers && targets[0].hasLeaders
            // These two need to see candidates. And the state of an unknown protocol may expire in a long outage.
            case .split: model.separatesServers && targets[0].hasLeaders && !model.knowsOnlyLeaders
            case .outage, .regain: changesLeaders && !model.knowsOnlyLeaders
            case .churn: model.knowsOnlyLeaders
            case .interrupt: changesLeaders && model.subject == .service
            case .takeOver, .replay: changesLeaders && model.subject == .reads
            }
        }
        swarm = Swarm(of: possible, within: model, dice)
        messages = MessageFaults(swarm, in: world)
        swarm.configure(world, within: model, dice)
        if model.crashes { world.files?.searchWillBegin() }
        world.findings.circumstances.insert(.underAdversary)
    }

    /// Makes its moves, and ends all faults.
    /// - Parameters:
    ///   - demand: what a bare quorum must achieve in some runs, before the last servers return.
    ///   - work: makes a client's request, preferably at the server with this machine number.
    ///   - administer: makes an administrative request at that server, such as a change of membership.
    package func run(
        demanding demand: ProgressRequirement? = nil, work: @escaping (_ server: Int, Request) -> Void,
        administer: ((_ server: Int) -> Void)? = nil
    ) async throws {
        request = work
        self.administer = administer
        messages.interrupts = { [unowned self] in willArrive($0) }
        world.network.gate = messages
        // Break the reference cycle from these closures through the lab's clients to the adversary.
        defer {
            request = { _, _ in }
            self.administer = nil
            isOver = true
            messages.isBlocked = { _, _, _ in false }
            messages.interrupts = { _ in false }
            messages.capture = nil
            messages.copying = nil
            messages.meeting = nil
        }
        if model.hasRareFaults, let fault = world.rareFault { return try await inject(fault) }
        // Some runs skip this fault-free start, so that faults also hit the very first election.
        if !model.separatesServers || dice.chance(0.5) { try await serve() }
        for _ in 0..<swarm.moveCount where hasTime { try await move() }
        if model.hasRivals { try await playRivals() }
        if endsWithRefusal {
            try await refuseAcrossTerms()
        } else if let demand, model.separatesServers, dice.chance(0.7) {
            // A lab that needs a stable leader skips this, because an isolated follower would depose it on returning.
            try await healBareQuorums(demanding: demand)
        }
        endFaults()
    }

    package func work(_ server: Int, _ kind: Request = .any) { request(server, kind) }

    var hasTime: Bool { world.now.seconds < Self.timeLimit && world.simulator.steps < model.stepLimit }

    /// - Parameter isolation: the only fault that remains.
    func endFaults(except isolation: Isolation? = nil, saying text: String = "all faults end") {
        say(text)
        isOver = true
        releaseLate(dice.pick(0, 0.5, 1)) { isolation?.blocks($0.message) != true }
        messages.end()
        world.network.gate = isolation
        world.endFaults(among: targets.flatMap(\.servers))
        for client in busyClients { wake(client) }
        for target in targets { target.servers.forEach(target.boot) }
    }

    // MARK: - Waiting

    /// Waits until the time has passed, or until a condition holds just before a message arrives. That message meets
    /// whatever faults the adversary injects next.
    func wait(_ duration: Duration, until isOver: @escaping () -> Bool = { false }) async throws {
        let timer = Task { [world] in _ = try? await world.sleep(for: duration) }
        waiting = (timer, isOver)
        await timer.value
        waiting = nil
        isWaking = false
        guard world.simulator.ending == nil else { throw CancellationError() }
    }

    /// Waits for a few arrivals, which may leave any exchange of messages unfinished.
    func waitBriefly() async throws {
        var arrivals = dice.number(in: 0...dice.pick(1, 2, 4) * target.servers.count)
        try await wait(dice.pick(.milliseconds(25), .milliseconds(25), .milliseconds(120))) {
            arrivals -= 1
            return arrivals < 0
        }
    }

    /// Waits briefly, or long enough for a commit, or for some heartbeats.
    func waitAWhile() async throws {
        switch dice.number(in: 0...5) {
        case 0...2: try await waitBriefly()
        case 3, 4: try await wait(dice.milliseconds(in: 5...60))
        default: try await wait(dice.milliseconds(in: 100...300))
        }
    }

    /// Waits until a request can have reached a server and been answered.
    func waitForRoundTrips(_ count: Int) async throws {
        let conditions = world.network.conditions
        try await wait((world.faults.latency.upperBound + conditions.arrivalInterval) * 2 * count)
    }

    private func willArrive(_ message: Message) -> Bool {
        // Restore the clocks once a slowed server leads, because a leader may rely on its clock.
        if slowed.contains(where: target.leads) { restoreClocks() }
        arriving = (message.sender, message.receiver)
        if !isWaking, let waiting, waiting.isOver() {
            isWaking = true
            waiting.timer.cancel()
        }
        if isWaking { return true }
        if !message.isReply { throttle(message.sender) }
        guard hasBackgroundLoad else { return false }
        if model.asksCandidates, !message.isReply { askIfCandidate(message.sender) }
        if busyClients.count < 2, model.subject != .log || load < Self.maximumLoad, dice.chance(swarm.load) {
            load += 1
            world.spawn { self.work(self.likelyServer()) }
        }
        return false
    }

    // MARK: - Reporting

    /// Adds a move to the events that a report shows.
    func say(_ text: String) { world.simulator.trace.record(.adversary, subject: MachineNames.tester, text: text) }

    func names(_ machines: [Int]) -> String {
        machines.isEmpty ? "nobody" : machines.sorted().map { world.names[$0] }.joined(separator: ", ")
    }
}
