import Harness

/// The history of a group's states and messages in a replay.
final class ObservedGroup {
    /// The requests from one server to another.
    final class Channel {
        var lastSending: VirtualTime?
        /// How many were sent since the last one arrived.
        var undelivered: Int = 0
        var arrivals: [VirtualTime] = []
        var replies: [(time: VirtualTime, bytes: [UInt8])] = []
        var lastRequest, lastReply: Message?
    }

    let names: [String]
    let numbers: [Int]
    let world: World
    let log: DepartureLog
    /// By sender and receiver.
    let channels: [[Channel]]
    var isRunning: [Bool]
    /// The latest state of each server, even if it is down.
    private(set) var states: [ServerState]
    private(set) var histories: [[(time: VirtualTime, state: RaftState)]]
    private(set) var campaignTerms, ledTerms: [Set<Int>]
    /// The roles that any server has been seen in. A design may lack a role, or the tests may be unable to read it, so
    /// the absence of any other role supports no statement.
    private(set) var seenRoles: Set<Role> = []
    var restarts: [[VirtualTime]]
    private(set) var highestLeaderCommit: Int = 0
    private let rules: RaftRules
    private var variables: [PaperName: PeerVariable?] = [:]

    init(names: [String], numbers: [Int], rules: RaftRules, world: World) {
        self.names = names
        self.numbers = numbers
        self.rules = rules
        self.world = world
        log = DepartureLog(names: names)
        channels = names.map { _ in names.map { _ in Channel() } }
        isRunning = names.map { _ in false }
        states = names.indices.map { ServerState(rules.lastSeen($0), log: []) }
        histories = names.map { _ in [] }
        campaignTerms = names.map { _ in [] }
        ledTerms = campaignTerms
        restarts = names.map { _ in [] }
    }

    var hasFixedMembers: Bool { rules.hasFixedMembers }

    /// A machine's server ID; nil if it is not in the group.
    func id(of machine: Int?) -> Int? {
        guard let machine, machine >= numbers[0], machine < numbers[0] + numbers.count else { return nil }
        return machine - numbers[0]
    }

    func add(_ state: ServerState, of id: Int) {
        states[id] = state
        isRunning[id] = true
        histories[id].append((world.now, state.reported))
        seenRoles.insert(state.role)
        if state.role != .follower { campaignTerms[id].insert(state.term) }
        guard state.role == .leader else { return }
        ledTerms[id].insert(state.term)
        highestLeaderCommit = max(highestLeaderCommit, state.commitIndex)
    }

    func add(_ message: Message, _ event: TraceKind, at id: Int, peer: Int) {
        let incoming: Channel = channels[peer][id]
        switch event.code {
        case TraceKind.requestSent.code:
            channels[id][peer].lastSending = world.now
            channels[id][peer].undelivered += 1
        case TraceKind.requestArrived.code:
            incoming.undelivered = 0
            incoming.arrivals.append(world.now)
            incoming.lastRequest = message
        case TraceKind.replySent.code:
            incoming.replies.append((world.now, message.reply ?? []))
            incoming.lastReply = message
        default: break
        }
    }

    /// A leader's `nextIndex` or `matchIndex` for each server.
    func read(_ name: PaperName, of id: Int) -> [Int?]? {
        guard let probe = rules.probes[id] else { return nil }
        if name == .nextIndex, let reported = probe.nextIndexes(), reported.count == names.count {
            return reported.map { $0 }
        }
        if variables[name] == nil {
            let found: PeerVariable? = world.simulator.unwatched {
                PeerVariable.find(name.spellings, in: probe.raft, peers: names.count)
            }
            variables[name] = .some(found)
            if found == nil { log.missing.insert(name) }
        }
        return variables[name]??.read(in: probe.raft)
    }
}
