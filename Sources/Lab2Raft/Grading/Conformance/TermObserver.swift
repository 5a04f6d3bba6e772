import Harness

/// Follows what a candidate or a leader makes of the replies that it receives in one term.
final class TermObserver {
    private struct Reply {
        let request: PaperRequest
        let bytes: [UInt8]
        let peer: Int

        var isRejection: Bool {
            request.kind == .appendEntries && MessageFields(bytes, answering: .appendEntries).flag == false
        }

        var words: String { "Reply from \(request.to): \(MessageFields.words(bytes)), to \(request.words)" }
    }

    /// A server may put off its reaction until its next heartbeat.
    private static let patience: Duration = .milliseconds(260)

    private let id: Int
    private let group: ObservedGroup
    private let machine: Machine?
    private let first: ServerState
    /// Its state at least `patience` ago, or at the start of the term, and the next such state.
    private(set) var earlier: ServerState
    private var sample: (state: ServerState, time: VirtualTime)
    private var peers: [PeerReplies]
    /// The replies that have arrived since its last step, and those at the instant of that step.
    private var unread: [Reply] = []
    private var latest: (time: VirtualTime, replies: [Reply]) = (.zero, [])
    /// For each peer, the oldest reply that has not had its effect yet.
    private var pending: [(step: Reaction, peer: Int, since: VirtualTime, place: DepartureLog.Place)] = []
    /// Nil until the leader's first request, because it may initialise them a few steps after its election.
    private var indexes: [Bookkeeping.Indexes]?
    private var hasSent: Bool = false

    init(of id: Int, in state: ServerState, group: ObservedGroup) {
        self.id = id
        self.group = group
        machine = group.world.machine(group.numbers[id])
        first = state
        earlier = state
        sample = (state, .zero)
        peers = group.names.map { _ in PeerReplies() }
    }

    private var localTime: VirtualTime { machine?.timeInRun ?? .zero }

    func didSend(_ request: PaperRequest, to peer: Int) {
        guard request.term == first.term else { return }
        peers[peer].didSend(request)
        if request.kind != .requestVote { hasSent = true }
    }

    func didReceive(_ reply: [UInt8], to request: PaperRequest, from peer: Int) {
        if peer != id { unread.append(Reply(request: request, bytes: reply, peer: peer)) }
    }

    /// Time in a pause does not count.
    func didResume() {
        sample.time = localTime
        pending = []
    }

    func didStep(to state: ServerState) {
        defer { unread = [] }
        guard state.role != .follower else { return pending = [] }
        if localTime - sample.time > Self.patience {
            earlier = sample.state
            sample = (state, localTime)
        }
        if latest.time != group.world.now { latest = (group.world.now, []) }
        latest.replies += unread
        for reply in unread where reply.request.term == state.term { add(reply, in: state) }
        if state.role == .leader, hasSent || indexes != nil && !(latest.replies.isEmpty && pending.isEmpty) {
            checkIndexes(in: state)
        }
        hasSent = false
        guard !pending.isEmpty else { return }
        for index in pending.indices {
            pending[index].step.state = state
            pending[index].step.matchIndex = indexes?[pending[index].peer].match
        }
        pending.removeAll { group.log.firstDeparture(of: $0.step, from: PaperRules.reaction) == nil }
    }

    func reportOverdueReactions() {
        while let oldest = pending.first, localTime - oldest.since > Self.patience {
            group.log.check(pending.removeFirst().step, against: PaperRules.reaction, at: oldest.place)
        }
    }

    private func add(_ reply: Reply, in state: ServerState) {
        let fields: MessageFields = MessageFields(reply.bytes, answering: reply.request.kind)
        if (try? fields[.term]) ?? .max <= state.term {
            peers[reply.peer].add(fields, to: reply.request, lastIndex: earlier.lastIndex)
        }
        // A leader may ignore late votes, and a server that has left.
        guard state.role == .candidate || reply.request.kind != .requestVote,
            group.hasFixedMembers || peers[reply.peer].streak.count > 3,
            !pending.contains(where: { $0.peer == reply.peer })
        else { return }
        let needed: Int = group.hasFixedMembers ? peers.count / 2 : peers.count
        let voters: [String] = state.role == .leader ? [] : zip(group.names, peers).filter { $1.hasVoted }.map(\.0)
        let step: Reaction = Reaction(
            request: reply.request, reply: fields, peer: peers[reply.peer],
            electors: voters.count >= needed && state.votedFor == id ? voters : nil,
            majorityIndex: peers.map { $0.promptlyAcknowledged }.sorted()[peers.count - needed], state: state)
        let place: DepartureLog.Place = .init(server: id, peer: reply.peer, time: group.world.now) {
            reply.request.kind == .requestVote ? .election(in: state.term) : .log(of: state)
        } details: { [names = group.names, follower = group.states[reply.peer]] in
            let own: [String] = ["State: \(state.words(names: names))", reply.words]
            return reply.isRejection ? own + ["\(reply.request.to) itself: \(follower.words(names: names))"] : own
        }
        pending.append((step, reply.peer, localTime, place))
    }

    private func checkIndexes(in state: ServerState) {
        let (next, match): ([Int?]?, [Int?]?) = (group.read(.nextIndex, of: id), group.read(.matchIndex, of: id))
        let all: [Bookkeeping.Indexes] = peers.indices.map { Bookkeeping.Indexes(next: next?[$0], match: match?[$0]) }
        defer { indexes = all }
        for peer in peers.indices where peer != id && all[peer] != indexes?[peer] {
            let replies: [Reply] = latest.replies.filter { $0.peer == peer && $0.request.kind != .requestVote }
            let step: Bookkeeping = Bookkeeping(
                peer: group.names[peer], old: indexes?[peer], new: all[peer], leader: state,
                follower: group.states[peer], lastIndexAtElection: first.lastIndex,
                acknowledged: peers[peer].acknowledged, answeredTerms: replies.map { $0.request.term },
                rejection: replies.count == 1 && replies[0].isRejection ? (replies[0].request, replies[0].bytes) : nil,
                hasFixedMembers: group.hasFixedMembers)
            let place: DepartureLog.Place = .init(server: id, peer: peer, time: group.world.now) { [weak self] in
                var scope: StepScope = .log(
                    of: state, including: [step.new.match.map { max($0, state.firstUncommitted) }])
                scope.isInForce = { [weak self] in self?.indexes?[peer] == step.new }
                return scope
            } details: { [names = group.names] in
                let changes: [String] = [
                    ("nextIndex", step.old?.next, step.new.next), ("matchIndex", step.old?.match, step.new.match),
                ].compactMap { name, old, new in new.map { "\(name) \(old.map { "\($0) -> " } ?? "")\($0)" } }
                return ["After: \(state.words(names: names))"] + replies.suffix(2).map(\.words) + [
                    "For \(step.peer): \(changes.joined(separator: ", "))",
                    "\(step.peer) itself: \(step.follower.words(names: names))",
                ]
            }
            group.log.check(step, against: PaperRules.bookkeeping, at: place)
        }
    }
}
