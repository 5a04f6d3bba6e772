// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
import LabKit

/// A Raft server.
public actor Raft: RaftPeer {
    private struct Replica {
        var cursor: Int
        var stored = 0
        var serial = 0
        var isBusy = false
    }

    private static let pulse = Duration.milliseconds(110)
    private static let patience = Duration.milliseconds(400) ... .milliseconds(750)
    private static let batchBytes = 256 * 1024

    public nonisolated let node: Node
    private let peers: [Peer]
    private let me: Int
    private let others: [Int]
    private let apply: Apply
    private var journal: Journal
    private var role = Role.follower
    private var supporters: Set<Int> = []
    private var replicas: [Replica] = []
    private var watermark = 0
    private var delivered = 0
    private var isDelivering = false
    private var deadline: NodeClock.Instant

    public init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        self.node = node
        self.peers = peers
        self.me = me
        self.apply = apply
        others = peers.indices.filter { $0 != me }
        journal = Journal(disk: node.disk)
        deadline = node.clock.now + node.random.duration(in: Self.patience)
    }

    public func run() async throws {
        node.serve(Canvass.self) { await self.answer($0) }
        node.serve(Push.self) { await self.answer($0) }
        while true {
            try await node.clock.sleep(until: deadline)
            guard node.clock.now >= deadline else { continue }
            rewind()
            if role != .leader { stand() }
        }
    }

    public func start(_ command: [UInt8]) -> Submission {
        guard role == .leader else { return Submission(index: 0, term: journal.epoch, isLeader: false) }
        journal.append(Entry(epoch: journal.epoch, payload: command))
        journal.sync()
        tally()
        for peer in others { feed(peer) }
        return Submission(index: journal.end, term: journal.epoch, isLeader: true)
    }

    public func status() -> (term: Int, isLeader: Bool) { (journal.epoch, role == .leader) }

    public func inspect() -> RaftState {
        RaftState(
            role: role, term: journal.epoch, votedFor: journal.choice, lastIndex: journal.end, lastTerm: tip.epoch,
            commitIndex: watermark)
    }

    public func logTerm(at index: Int) -> Int? { index >= 1 && index <= journal.end ? journal.epoch(at: index) : nil }

    private var tip: Position { position(journal.end) }
    private func position(_ index: Int) -> Position { Position(epoch: journal.epoch(at: index), offset: index) }
    private func rewind() { deadline = node.clock.now + node.random.duration(in: Self.patience) }

    /// Adopts a newer epoch. The caller syncs the journal.
    private func meet(_ epoch: Int) {
        guard epoch > journal.epoch else { return }
        if role == .leader { rewind() }
        role = .follower
        journal.set(epoch: epoch, choice: nil)
    }

    // MARK: - Elections

    private func stand() {
        journal.set(epoch: journal.epoch + 1, choice: me)
        journal.sync()
        role = .candidate
        supporters = []
        let request = Canvass(sender: me, epoch: journal.epoch, tip: tip)
        for peer in others {
            Task {
                guard let reply = await peers[peer].call(request) else { return }
                meet(reply.epoch)
                journal.sync()
                if reply.isGranted, role == .candidate, journal.epoch == request.epoch { count(peer) }
            }
        }
        count(me)
    }

    private func count(_ voter: Int) {
        supporters.insert(voter)
        guard 2 * supporters.count > peers.count else { return }
        role = .leader
        replicas = peers.map { _ in Replica(cursor: journal.end) }
        let epoch = journal.epoch
        Task {
            while role == .leader, journal.epoch == epoch {
                for peer in others { push(to: peer) }
                try await node.clock.sleep(for: Self.pulse)
            }
        }
    }

    private func answer(_ request: Canvass) -> Canvass.Reply {
        defer { journal.sync() }
        meet(request.epoch)
        guard request.epoch == journal.epoch, (journal.choice ?? request.sender) == request.sender,
            (request.tip.epoch, request.tip.offset) >= (tip.epoch, tip.offset)
        else { return Canvass.Reply(isGranted: false, epoch: journal.epoch) }
        if journal.choice == nil { journal.set(epoch: request.epoch, choice: request.sender) }
        rewind()
        return Canvass.Reply(isGranted: true, epoch: journal.epoch)
    }

    // MARK: - Leading

    private func feed(_ peer: Int) {
        if !replicas[peer].isBusy, replicas[peer].cursor < journal.end { push(to: peer) }
    }

    private func push(to peer: Int) {
        let cursor = replicas[peer].cursor
        var (end, size) = (cursor, 0)
        while end < journal.end, size < Self.batchBytes {
            size += journal.entries[end].payload.count + 16
            end += 1
        }
        let request = Push(
            sender: me, epoch: journal.epoch, base: position(cursor), watermark: watermark,
            batch: Array(journal.entries[cursor..<end]))
        replicas[peer].serial += 1
        replicas[peer].isBusy = true
        let serial = replicas[peer].serial
        Task { settle(await peers[peer].call(request), of: request, serial: serial, from: peer) }
    }

    private func settle(_ reply: Push.Reply?, of request: Push, serial: Int, from peer: Int) {
        if let reply { meet(reply.epoch) }
        journal.sync()
        guard role == .leader, journal.epoch == request.epoch else { return }
        if serial == replicas[peer].serial { replicas[peer].isBusy = false }
        switch reply?.outcome {
        case nil, .fenced:
            return
        case .stored:
            replicas[peer].stored = max(replicas[peer].stored, request.base.offset + request.batch.count)
            replicas[peer].cursor = max(replicas[peer].cursor, replicas[peer].stored)
            tally()
        case .diverged(let outline, let floor):
            guard request.base.offset == replicas[peer].cursor else { break }
            let shared = outline.first { journal.epoch(at: journal.end(ofEpoch: $0.epoch)) == $0.epoch }
            let match = shared.map { min($0.offset, journal.end(ofEpoch: $0.epoch)) } ?? floor
            replicas[peer].cursor = max(match, replicas[peer].stored)
        }
        feed(peer)
    }

    private func tally() {
        let ends = peers.indices.map { $0 == me ? journal.end : replicas[$0].stored }.sorted(by: >)
        let index = ends[peers.count / 2]
        if journal.epoch(at: index) == journal.epoch { raiseWatermark(to: index) }
    }

    // MARK: - Following

    private func answer(_ request: Push) -> Push.Reply {
        meet(request.epoch)
        let outcome = request.epoch == journal.epoch ? take(request) : .fenced
        journal.sync()
        if case .stored = outcome {
            raiseWatermark(to: min(request.watermark, request.base.offset + request.batch.count))
        }
        return Push.Reply(outcome: outcome, epoch: journal.epoch)
    }

    private func take(_ request: Push) -> Push.Outcome {
        role = .follower
        rewind()
        let base = request.base
        guard base.offset <= journal.end, journal.epoch(at: base.offset) == base.epoch else {
            var outline: [Position] = []
            var index = min(base.offset, journal.end)
            while index > watermark {
                outline.append(position(index))
                index = journal.end(ofEpoch: journal.epoch(at: index) - 1)
            }
            return .diverged(outline: outline, watermark: watermark)
        }
        for (index, entry) in zip((base.offset + 1)..., request.batch) {
            if index <= journal.end {
                if journal.epoch(at: index) == entry.epoch { continue }
                journal.cut(to: index - 1)
            }
            journal.append(entry)
        }
        return .stored
    }

    // MARK: - Applying

    private func raiseWatermark(to index: Int) {
        guard index > watermark else { return }
        watermark = index
        guard !isDelivering else { return }
        isDelivering = true
        Task {
            while delivered < watermark {
                let entry = journal.entries[delivered]
                delivered += 1
                await apply(.command(index: delivered, term: entry.epoch, bytes: entry.payload))
            }
            isDelivering = false
        }
    }
}
