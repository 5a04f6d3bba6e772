// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
import LabKit

public actor Raft: RaftPeer {
    /// In ticks of 50 ms.
    private static let electionTicks = 8

    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private let apply: Apply

    private var state: Stable { didSet { toWrite.continuation.yield() } }
    private var snapshot: [UInt8]
    private var savedSnapshotIndex: Int
    private var role = Role.follower
    private var leader: Int?
    private var votes: [Int: Bool] = [:]
    private var progress: [Progress] = []
    private var applied = 0
    private var elapsed = 0
    private var timeout: Int

    private var inbox: [Message] = []
    /// The votes and confirmations that wait for the next write.
    private var promises: [(message: Message, peer: Int)] = []
    private let toStep = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let toWrite = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
    private let toApply = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        (self.node, self.peers, self.me, self.apply) = (node, peers, me, apply)
        let saved = node.disk.load(Stable.self) ?? Stable()
        (snapshot, savedSnapshotIndex) = (node.disk.snapshot, saved.snapshotIndex)
        timeout = Int.random(in: Self.electionTicks..<2 * Self.electionTicks, using: &node.random)
        state = saved
    }

    private var others: [Int] { peers.indices.filter { $0 != me } }
    private var quorum: Int { peers.count / 2 + 1 }

    public func start(_ command: [UInt8]) -> Submission {
        guard role == .leader else { return Submission(index: 0, term: state.term, isLeader: false) }
        propose(command)
        return Submission(index: state.last, term: state.term, isLeader: true)
    }

    public func snapshot(upTo index: Int, state bytes: [UInt8]) {
        guard index > state.snapshotIndex else { return }
        snapshot = bytes
        state.compact(upTo: index)
    }

    public func status() -> (term: Int, isLeader: Bool) { (state.term, role == .leader) }

    public func inspect() -> RaftState {
        RaftState(
            role: role, term: state.term, votedFor: state.vote, lastIndex: state.last, lastTerm: state.lastTerm,
            commitIndex: state.commit, snapshotIndex: state.offset)
    }

    public func logTerm(at index: Int) -> Int? { index == 0 ? nil : state.term(at: index) }

    // MARK: - Loops

    public func run() async throws {
        node.serve(Message.self) { await self.receive($0) }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await self.runTicks() }
            group.addTask { await self.runSteps() }
            group.addTask { try await self.runDisk() }
            group.addTask { await self.runApplier() }
            try await group.waitForAll()
        }
    }

    private func receive(_ message: Message) -> Message.Reply {
        inbox.append(message)
        toStep.continuation.yield()
        return Message.Reply()
    }

    private func runSteps() async {
        for await _ in toStep.stream {
            // Messages that arrive at the same instant share a step.
            try? await node.clock.sleep(for: .microseconds(20))
            let messages = inbox
            inbox = []
            for message in messages { step(message) }
        }
    }

    private func runTicks() async throws {
        // Servers that start together must not tick together.
        try await node.clock.sleep(for: node.random.duration(in: .zero ... .milliseconds(50)))
        while true {
            try await node.clock.sleep(for: .milliseconds(50))
            elapsed += 1
            if role == .leader { tickAsLeader() } else if elapsed >= timeout { campaign() }
        }
    }

    private func runDisk() async throws {
        for await _ in toWrite.stream {
            let (written, bytes, kept) = (state, snapshot, promises)
            promises = []
            try await node.clock.sleep(for: .milliseconds(1))
            if written.snapshotIndex == savedSnapshotIndex {
                node.disk.save(written)
            } else {
                node.disk.save(written, snapshot: bytes)
            }
            savedSnapshotIndex = written.snapshotIndex
            for (message, peer) in kept {
                if peer == me { step(message) } else { post(message, to: peer) }
            }
        }
    }

    private func runApplier() async {
        toApply.continuation.yield()
        for await _ in toApply.stream {
            while applied < state.commit {
                applied = max(applied + 1, state.snapshotIndex)
                let term = state.term(at: applied) ?? 0
                await apply(
                    applied == state.snapshotIndex
                        ? .snapshot(index: applied, term: term, bytes: snapshot)
                        : .command(index: applied, term: term, bytes: state[applied].data))
            }
        }
    }

    private func send(_ message: Message, to peer: Int) {
        var message = message
        (message.term, message.from) = (state.term, me)
        guard message.kind == .voteResponse || message.kind == .appendResponse else { return post(message, to: peer) }
        promises.append((message, peer))
        toWrite.continuation.yield()
    }

    private func post(_ message: Message, to peer: Int) {
        Task {
            let receipt = await peers[peer].call(message, timeout: .milliseconds(500))
            guard message.kind == .snapshot, role == .leader, state.term == message.term,
                progress[peer].state == .snapshot
            else { return }
            progress[peer].enter(.probe, next: max(progress[peer].match, receipt == nil ? 0 : message.index) + 1)
            progress[peer].isProbeSent = true
        }
    }

    // MARK: - Elections

    private func become(_ role: Role, in term: Int) {
        if term != state.term { (state.term, state.vote) = (term, nil) }
        (self.role, leader, votes, elapsed) = (role, role == .leader ? me : nil, [:], 0)
        timeout = Int.random(in: Self.electionTicks..<2 * Self.electionTicks, using: &node.random)
    }

    private func campaign() {
        become(.candidate, in: state.term + 1)
        state.vote = me
        send(Message(kind: .voteResponse), to: me)
        for peer in others { send(Message(kind: .vote, index: state.last, logTerm: state.lastTerm), to: peer) }
    }

    private func tickAsLeader() {
        if elapsed >= Self.electionTicks {
            elapsed = 0
            guard others.count(where: { progress[$0].isActive }) + 1 >= quorum else {
                return become(.follower, in: state.term)
            }
            for peer in others { progress[peer].isActive = false }
        }
        guard elapsed.isMultiple(of: 2) else { return }
        for peer in others {
            send(Message(kind: .heartbeat, commit: min(progress[peer].match, state.commit)), to: peer)
        }
    }

    private func step(_ message: Message) {
        if message.term > state.term {
            if message.kind == .vote, leader != nil, elapsed < Self.electionTicks { return }
            become(.follower, in: message.term)
        } else if message.term < state.term {
            if message.kind == .heartbeat || message.kind == .append {
                send(Message(kind: .appendResponse), to: message.from)
            }
            return
        }
        switch message.kind {
        case .vote: vote(on: message)
        case .voteResponse where role == .candidate: count(message)
        case .append, .heartbeat, .snapshot: follow(message)
        case .appendResponse where role == .leader: confirm(message)
        case .heartbeatResponse where role == .leader:
            let peer = message.from
            (progress[peer].isActive, progress[peer].isProbeSent) = (true, false)
            if progress[peer].match < state.last || progress[peer].state == .probe { sendAppend(to: peer, must: true) }
        default: break
        }
    }

    private func vote(on request: Message) {
        let isFree = state.vote == request.from || state.vote == nil && leader == nil
        let isGranted = isFree && (request.logTerm, request.index) >= (state.lastTerm, state.last)
        if isGranted { (state.vote, elapsed) = (request.from, 0) }
        send(Message(kind: .voteResponse, isRejection: !isGranted), to: request.from)
    }

    private func count(_ response: Message) {
        votes[response.from] = votes[response.from] ?? !response.isRejection
        if votes.values.count(where: { $0 }) >= quorum, votes[me] == true {
            become(.leader, in: state.term)
            progress = peers.map { _ in Progress(next: state.last + 1) }
            propose([])
        } else if votes.values.count(where: { !$0 }) > peers.count - quorum {
            become(.follower, in: state.term)
        }
    }

    // MARK: - The leader's log

    private func propose(_ data: [UInt8]) {
        state.entries.append(Entry(term: state.term, data: data))
        send(Message(kind: .appendResponse, index: state.last), to: me)
        for peer in others { sendAppend(to: peer) }
    }

    /// - Parameter must: whether to send an empty append if too many are in flight.
    private func sendAppend(to peer: Int, must: Bool = false) {
        let their = progress[peer]
        guard their.state != .snapshot, !their.isProbeSent, must || !their.isFull else { return }
        guard let logTerm = state.term(at: their.next - 1) else {
            guard their.isActive else { return }
            let index = state.snapshotIndex
            progress[peer].enter(.snapshot, next: index + 1)
            return send(
                Message(kind: .snapshot, index: index, logTerm: state.term(at: index) ?? 0, snapshot: snapshot),
                to: peer)
        }
        let entries = Array(state.entries[(their.next - state.offset - 1)...].prefix(their.isFull ? 0 : 64))
        send(
            Message(kind: .append, index: their.next - 1, logTerm: logTerm, commit: state.commit, entries: entries),
            to: peer)
        progress[peer].sentCommit = state.commit
        if their.state == .probe {
            progress[peer].isProbeSent = !entries.isEmpty
        } else if !entries.isEmpty {
            progress[peer].next += entries.count
            progress[peer].inFlight.append(progress[peer].next - 1)
        }
    }

    private func confirm(_ response: Message) {
        let (peer, their) = (response.from, progress[response.from])
        progress[peer].isActive = true
        if response.isRejection {
            if their.state == .replicate, response.index > their.match {
                progress[peer].enter(.probe, next: their.match + 1)
            } else if their.state == .probe, response.index == their.next - 1 {
                let meeting = state.lastIndex(upTo: response.hint, atMost: response.logTerm)
                progress[peer].enter(.probe, next: max(min(response.index, meeting + 1), their.match + 1))
            } else {
                return
            }
            return sendAppend(to: peer)
        }
        guard response.index > their.match || response.index == their.match && their.state == .probe,
            response.index > 0
        else { return }
        (progress[peer].match, progress[peer].next) = (response.index, max(their.next, response.index + 1))
        progress[peer].inFlight.removeAll { $0 <= response.index }
        if their.state == .probe || their.state == .snapshot && response.index >= state.offset {
            progress[peer].enter(.replicate, next: response.index + 1)
        }
        let index = progress.map(\.match).sorted(by: >)[quorum - 1]
        if index > state.commit, state.term(at: index) == state.term {
            commit(upTo: index)
            for other in others { sendAppend(to: other) }
        } else if peer != me, their.sentCommit < min(state.commit, response.index) {
            sendAppend(to: peer)
        }
        while peer != me, progress[peer].state == .replicate, progress[peer].next <= state.last,
            progress[peer].next > state.offset, !progress[peer].isFull
        {
            sendAppend(to: peer)
        }
    }

    private func commit(upTo index: Int) {
        guard index > state.commit else { return }
        state.commit = index
        toApply.continuation.yield()
    }

    // MARK: - A follower's log

    private func follow(_ message: Message) {
        if role != .follower { become(.follower, in: state.term) }
        (leader, elapsed) = (message.from, 0)
        var response = Message(kind: .appendResponse, index: state.commit)
        let isMatch = state.term(at: message.index) == message.logTerm
        if message.kind == .heartbeat {
            commit(upTo: message.commit)
            response = Message(kind: .heartbeatResponse)
        } else if message.index < state.commit {
            // The committed entries match the leader's.
        } else if message.kind == .snapshot {
            if !isMatch {
                snapshot = message.snapshot
                (state.offset, state.offsetTerm) = (message.index, message.logTerm)
                (state.snapshotIndex, state.entries) = (message.index, [])
            }
            commit(upTo: message.index)
            response.index = message.index
        } else if isMatch {
            for (index, entry) in zip((message.index + 1)..., message.entries)
            where state.term(at: index) != entry.term {
                state.entries.replaceSubrange((index - state.offset - 1)..., with: [entry])
            }
            response.index = message.index + message.entries.count
            commit(upTo: min(message.commit, response.index))
        } else {
            response.hint = state.lastIndex(upTo: message.index, atMost: message.logTerm)
            (response.index, response.isRejection) = (message.index, true)
            response.logTerm = state.term(at: response.hint) ?? 0
        }
        send(response, to: message.from)
    }
}
