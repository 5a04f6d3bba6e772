// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
import LabKit

/// Owns term, vote, log and commit index. Sending entries and applying them is left to other actors on the same node.
public actor Raft: RaftPeer {
    private struct Durable: Codable {
        var term = Term()
        var vote: Int?
        var log = Columns()
    }

    private static let patience = Duration.milliseconds(400) ... .milliseconds(750)

    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private let courier: Courier
    private let grown = Signal()
    private var state: Durable
    private var role = Role.follower
    private var commitIndex = 0
    private var deadline: NodeClock.Instant
    private var voters: Set<Int> = []
    private var matched: [Int] = []
    private var replicators: [Replicator] = []

    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        self.node = node
        self.peers = peers
        self.me = me
        courier = Courier(node: node, apply: apply)
        state = node.disk.load(Durable.self) ?? Durable()
        deadline = node.clock.now + node.random.duration(in: Self.patience)
    }

    public func run() async throws {
        node.serve(Canvass.self) { await self.answer($0) }
        node.serve(Replicate.self) { await self.answer($0) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.watch() }
            group.addTask { await self.announceGrowth() }
            group.addTask { await self.courier.run() }
            try await group.waitForAll()
        }
    }

    public func start(_ command: [UInt8]) -> Submission {
        guard role == .leader else { return Submission(index: 0, term: termNumber, isLeader: false) }
        state.log.append(command, in: state.term)
        node.disk.save(state)
        note(state.log.count, storedBy: me)
        grown.raise()
        return Submission(index: state.log.count, term: termNumber, isLeader: true)
    }

    public func status() -> (term: Int, isLeader: Bool) { (termNumber, role == .leader) }

    public func inspect() -> RaftState {
        RaftState(
            role: role, term: termNumber, votedFor: state.vote, lastIndex: state.log.count,
            lastTerm: Int(state.log.last.term.number), commitIndex: commitIndex)
    }

    public func logTerm(at index: Int) -> Int? {
        index >= 1 && index <= state.log.count ? Int(state.log.id(at: index).term.number) : nil
    }

    private var termNumber: Int { Int(state.term.number) }
    private var others: [Int] { peers.indices.filter { $0 != me } }

    private func observe(_ term: Term) {
        guard term > state.term else { return }
        state.term = term
        state.vote = nil
        role = .follower
        replicators = []
        node.disk.save(state)
    }

    // MARK: - Elections

    private func postpone() {
        deadline = node.clock.now + node.random.duration(in: Self.patience)
    }

    private func watch() async throws {
        while true {
            try await node.clock.sleep(until: deadline)
            guard node.clock.now >= deadline else { continue }
            postpone()
            if role != .leader { stand() }
        }
    }

    private func stand() {
        state.term = state.term.next
        state.vote = me
        node.disk.save(state)
        role = .candidate
        voters = []
        let request = Canvass(term: state.term, candidate: me, last: state.log.last)
        for peer in others { Task { await self.ask(peer, request) } }
        count(voteOf: me)
    }

    private func ask(_ peer: Int, _ request: Canvass) async {
        guard let reply = await peers[peer].call(request) else { return }
        observe(reply.term)
        guard role == .candidate, request.term == state.term, reply.term == state.term else { return }
        if reply.choice == me { count(voteOf: peer) }
    }

    private func count(voteOf voter: Int) {
        voters.insert(voter)
        guard voters.count > peers.count / 2 else { return }
        role = .leader
        matched = Array(repeating: 0, count: peers.count)
        matched[me] = state.log.count
        for peer in others {
            let replicator = Replicator(
                node: node, raft: self, peer: peers[peer], follower: peer, term: state.term, end: state.log.count)
            replicators.append(replicator)
            Task { try? await replicator.run() }
        }
    }

    private func answer(_ request: Canvass) -> Canvass.Reply {
        observe(request.term)
        if request.term == state.term {
            if state.vote == nil, request.last >= state.log.last {
                state.vote = request.candidate
                node.disk.save(state)
            }
            if state.vote == request.candidate { postpone() }
        }
        return Canvass.Reply(term: state.term, choice: state.vote)
    }

    // MARK: - Leading

    func leads(_ term: Term) -> Bool { role == .leader && state.term == term }

    func request(after index: Int, in term: Term) -> Replicate? {
        guard leads(term) else { return nil }
        return Replicate(
            term: term, previous: state.log.id(at: index), piece: state.log.piece(after: index, atMost: 128),
            committed: commitIndex)
    }

    func digest(_ reply: Replicate.Reply, to request: Replicate, from peer: Int) -> Replicator.Finding? {
        observe(reply.term)
        guard leads(request.term) else { return nil }
        if let rejection = reply.rejection { return .differs(after: state.log.floor(of: rejection).index) }
        note(request.end, storedBy: peer)
        return .matches(upTo: request.end)
    }

    private func announceGrowth() async {
        for await _ in grown.raised {
            let (audience, end) = (replicators, state.log.count)
            for replicator in audience { await replicator.logHasGrown(to: end) }
        }
    }

    private func note(_ index: Int, storedBy server: Int) {
        matched[server] = max(matched[server], index)
        let agreed = matched.sorted(by: >)[peers.count / 2]
        if state.log.id(at: agreed).term == state.term { commit(upTo: agreed) }
    }

    // MARK: - Following

    private func answer(_ request: Replicate) -> Replicate.Reply {
        observe(request.term)
        guard request.term == state.term else { return Replicate.Reply(term: state.term, rejection: state.log.last) }
        role = .follower
        postpone()
        guard state.log.contains(request.previous) else {
            return Replicate.Reply(term: state.term, rejection: state.log.floor(of: request.previous))
        }
        if state.log.merge(request.piece, after: request.previous.index) { node.disk.save(state) }
        commit(upTo: min(request.committed, request.end))
        return Replicate.Reply(term: state.term, rejection: nil)
    }

    private func commit(upTo index: Int) {
        while commitIndex < index {
            commitIndex += 1
            let term = Int(state.log.id(at: commitIndex).term.number)
            courier.post(.command(index: commitIndex, term: term, bytes: state.log.commands[commitIndex - 1]))
        }
    }
}
