import LabRPC
import SimulatedWorld

/// The faults that one run enables. A random subset finds more bugs than all faults together, because faults mask each
/// other (Groce et al., "Swarm Testing", ISSTA 2012).
struct Swarm {
    /// The enabled moves, each repeated according to its weight.
    let moves: [Move]
    let moveCount: Int
    /// The share of blocked messages that arrive much later.
    let keeping: Double
    /// Whether random faults also occur between moves. They find other bugs, but often disrupt a move's setup.
    let isNoisy: Bool
    let amongServers: Noise
    let withClients: Noise
    /// The probability that a message's arrival also releases a late message.
    let releasing: Double
    /// The probability that a client becomes active when a message arrives.
    let load: Double
    /// The probability that a client's request is followed by an administrative one.
    let administering: Double
    /// The probability that a client loses its replies for a while.
    let losingReplies: Double
    /// The probability of a crash between two phases of a move.
    let crashing: Double

    /// The probabilities of faults for a message that is not blocked.
    struct Noise {
        var loss: Double = 0
        var delay: Double = 0
        var repetition: Double = 0

        init() {}

        init(_ dice: Dice) {
            loss = dice.pick(0, 0, 0.03, 0.15)
            delay = dice.pick(0, 0, 0.03, 0.15)
            repetition = dice.pick(0, 0, 0.05, 0.3)
        }
    }

    init(of possible: [Move], within model: FaultModel, _ dice: Dice) {
        let enabled = possible.filter { dice.chance($0.popularity(within: model)) }
        moves =
            repeatElement(.serve, count: dice.pick(1, 1, 3))
            + enabled.flatMap { repeatElement($0, count: dice.pick(1, 2, 4) * $0.weight(within: model)) }
        moveCount = dice.number(in: 6...24)
        keeping = dice.pick(0, 0.1, 0.5, 0.9)
        isNoisy = dice.chance(0.5)
        amongServers = isNoisy && model.separatesServers ? Noise(dice) : Noise()
        var withClients = isNoisy || !model.separatesServers ? Noise(dice) : Noise()
        if !model.repeatsClientRequests { withClients.repetition = 0 }
        self.withClients = withClients
        releasing = isNoisy ? dice.pick(0, 0.01, 0.05) : 0
        load = dice.pick(0, 0, 0.02, 0.06)
        administering = moves.contains(.administer) ? dice.pick(0, 0.2, 0.6) : 0
        losingReplies = dice.pick(0, 0, 0.1, 0.3)
        crashing = moves.contains(.crash) ? dice.pick(0, 0.05, 0.2) : 0
    }

    /// Sets the faults that the network and the nemesis inject by themselves.
    func configure(_ world: World, within model: FaultModel, _ dice: Dice) {
        let names = moves.uniqued().map(\.rawValue).joined(separator: ", ")
        world.beginFaults(named: "an adversary with these moves: \(names)")
        let slowest: Duration = dice.pick(.milliseconds(1), .microseconds(200), .milliseconds(3), .milliseconds(10))
        world.setLatency((dice.chance(0.2) ? slowest : .microseconds(50))...slowest)
        world.network.conditions.repliesOutliveServers = true
        world.network.conditions.silence = .zero ... .milliseconds(99)
        guard isNoisy else { return }
        world.network.conditions.duplication = model.repeatsClientRequests ? dice.pick(0, 0, 0.3) : 0
        world.network.conditions.losesEarlierReplies = model.separatesServers && dice.chance(0.15)
        // Messages that arrive together with each other or with timers interleave at every await.
        world.network.conditions.arrivalInterval = dice.pick(.zero, .zero, .milliseconds(5), .milliseconds(15))
        world.network.conditions.timerWait = dice.pick(.zero, .zero, .milliseconds(25))
        guard moves.contains(.crash) else { return }
        world.nemesis.crashAfterSave = dice.pick(0, 0, 0.01, 0.04)
        world.nemesis.crashAfterReply = dice.pick(0, 0, 0.01, 0.03)
        world.nemesis.crashAfterCommit = dice.pick(0, 0, 0, 0.1)
        world.nemesis.longestOutage = dice.pick(.milliseconds(2), .milliseconds(100))
    }
}

/// Something that the adversary does.
enum Move: String, CaseIterable {
    /// Heals the network and lets clients work.
    case serve
    /// Lets clients work under the current faults.
    case work
    /// Lets a server reach only some others for a few messages.
    case restrict
    case elect
    /// Two candidates divide the votes of one term.
    case split
    /// A leader loses its leadership, and leads again.
    case reelect
    /// Isolates an active leader, and then asks it to read its successor's writes.
    case depose
    case partition
    case crash
    case pause
    /// Delivers late messages.
    case release
    /// Holds what a server sends for one request, and delivers it after other moves.
    case delay
    /// Makes an administrative request, such as a change of membership.
    case administer
    /// Pauses a client between its request and its retry, for some moves, many writes or half a minute.
    case suspend
    /// Lets clients' requests reach a server at the same instant as another server's message.
    case coincide
    /// Keeps a group without a quorum for up to twenty seconds, while clients wait.
    case outage
    /// A leader steps down, and wins the very next election.
    case regain
    /// A leader learns that it is deposed while clients wait for writes that its successor will commit.
    case interrupt
    /// Reads reach a new leader together with the replies that let it commit.
    case takeOver
    /// Replays an earlier read's requests and delayed replies to a deposed leader.
    case replay
    /// Cuts off one leader after another, each soon after its election.
    case churn

    /// The fraction of runs that enable this move.
    func popularity(within model: FaultModel) -> Double {
        switch self {
        case .suspend: model.subject == .service ? 0.45 : 0.1
        case .split: model.subject == .log ? 0.6 : 0.15
        case .reelect: model.subject == .log ? 0.45 : 0.3
        case .crash: model.subject == .log ? 0.7 : 0.5
        case .administer, .takeOver, .replay: 0.75
        case .outage: model.subject == .service ? 0.3 : 0.1
        case .regain: 0.25
        case .churn: 0.85
        case .coincide: model.subject == .service ? 0.75 : 0.45
        default: weight(within: model) > 1 ? 0.75 : 0.45
        }
    }

    func weight(within model: FaultModel) -> Int {
        switch (self, model.subject) {
        case (.elect, .log), (.elect, .service), (.depose, .service), (.delay, .reads): 2
        case (.takeOver, .reads): 2
        case (.churn, _): 8
        case (.depose, .reads), (.replay, .reads): 4
        default: 1
        }
    }
}
