import Lab2Raft
import LabKit

/// A server in a cluster whose membership can change: a Raft instance, and a task that drives it towards a goal.
///
/// Raft stores memberships and decides which single steps are safe: one change at a time, and only to voters whose
/// quorums overlap the previous ones. This actor chains such steps to reach any membership.
public actor MemberServer: MemberPeer {
    /// The time between two proposals.
    private static let pause = Duration.milliseconds(25)

    /// The machine that this server runs on.
    public nonisolated let node: Node
    /// This server's Raft instance.
    public nonisolated let raft: Raft

    /// The requested membership, or nil if no change is in progress.
    private var goal: Membership?

    /// Creates a new server, or restarts one. Raft restores the saved state.
    public init(node: Node, peers: [Peer], me: Int, first: Membership, apply: @escaping Apply) {
        self.node = node
        raft = Raft(node: node, peers: peers, me: me, apply: apply)
        raft.assumeIsolated { $0.begin(with: first) }
    }

    /// Runs Raft until the server crashes.
    public func run() async throws {
        // A removed server may not know about its removal, and keeps starting elections. Servers that are in contact
        // with a leader must ignore it. Leases (Lab 6B) already do that, and this use does not depend on accurate
        // clocks.
        await raft.keepLeases(clockError: 0)
        try await raft.run()
    }

    // MARK: - Members

    // Both actors are on the same node, so Raft never runs while this actor does.

    /// The membership that this server currently uses.
    public func membership() -> MembershipEntry { raft.assumeIsolated { $0.membership()! } }

    /// Appends a membership to the log, if this server is the leader and the change is allowed.
    public func propose(_ membership: Membership, after index: Int) -> ProposalAnswer {
        raft.assumeIsolated { $0.propose(membership, after: index) }
    }

    /// Moves the cluster towards `goal` for as long as this server is the leader.
    public func change(to goal: Membership) {
        let isOnTheWay = self.goal != nil
        self.goal = goal
        // Run at most one task, so that there is a single sequence of proposals.
        if !isOnTheWay { _ = Task { try await pursueGoal() } }
    }

    /// Returns a read index after a quorum of the last membership has confirmed that this server is the leader.
    public func readIndex() async -> Int? { await raft.readIndex() }

    private func pursueGoal() async throws {
        defer { goal = nil }
        while let goal, membership().membership != goal {
            let current = membership()
            let answer = propose(current.membership.next(on: goal, from: base), after: current.index)
            if answer == .notLeader { return }
            // Whether the proposal was accepted or refused, the next one must wait for a commit or for a learner.
            try await node.clock.sleep(for: Self.pause)
        }
    }

    /// The voters on which the next step relies. Either half of a joint configuration can continue alone, and one half
    /// may have failed permanently, so this is the half that replied most recently.
    private var base: Voters {
        let voters = membership().membership.voters
        guard case .all(let groups) = voters else { return voters }
        return raft.assumeIsolated { $0.lastToFollow(of: groups) } ?? voters
    }
}
