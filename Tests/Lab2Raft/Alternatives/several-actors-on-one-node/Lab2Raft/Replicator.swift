import LabKit

/// Replicates the log to one follower for one term.
actor Replicator: LabActor {
    /// The result of the follower's consistency check.
    enum Finding {
        case matches(upTo: Int)
        case differs(after: Int)
    }

    nonisolated let node: Node
    private weak var raft: Raft?
    private let peer: Peer
    private let follower: Int
    private let term: Term
    /// The last log index that the leader has reported to this actor.
    private var end: Int
    /// The index just before the next entry to send.
    private var previous: Int
    private var matched = 0
    private var sent = 0
    private var isAwaited = false

    init(node: Node, raft: Raft, peer: Peer, follower: Int, term: Term, end: Int) {
        self.node = node
        self.raft = raft
        self.peer = peer
        self.follower = follower
        self.term = term
        self.end = end
        previous = end
    }

    /// Sends heartbeats as long as the leadership lasts.
    func run() async throws {
        while await raft?.leads(term) == true {
            send()
            try await node.clock.sleep(for: .milliseconds(100))
        }
    }

    func logHasGrown(to index: Int) {
        end = max(end, index)
        sendNews()
    }

    private func sendNews() {
        if sent > 0, !isAwaited, previous < end { send() }
    }

    private func send() {
        sent += 1
        isAwaited = true
        let (number, index) = (sent, previous)
        Task { await self.exchange(number, after: index) }
    }

    private func exchange(_ number: Int, after index: Int) async {
        guard let request = await raft?.request(after: index, in: term) else { return }
        var finding: Finding?
        if let reply = await peer.call(request) { finding = await raft?.digest(reply, to: request, from: follower) }
        if number == sent { isAwaited = false }
        guard let finding else { return }
        switch finding {
        case .matches(let last):
            matched = max(matched, last)
            previous = max(previous, last)
        case .differs(let last):
            if index == previous { previous = max(matched, last) }
        }
        sendNews()
    }
}
