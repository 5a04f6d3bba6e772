import Lab2Raft
import LabKit

/// A server in a cluster whose membership can change. See Sources/Lab7Membership/HANDOUT.md#the-interface.
///
/// Most of the work extends your own Raft. Put it in new files, so that your Lab 2 code stays easy to read:
///
///     Labs/Lab2Raft/Voters+Quorum.swift    extension Voters { public func isQuorum(…) -> Bool { … } }
///     Labs/Lab2Raft/Raft+Membership.swift  extension Raft { public func propose(…) -> ProposalAnswer { … } }
public actor MemberServer: MemberPeer {
    /// The machine that this server runs on.
    public nonisolated let node: Node
    /// This server's Raft instance.
    public nonisolated let raft: Raft
    private let first: Membership

    /// Creates a new server, or restarts one from the state on its disk.
    public init(node: Node, peers: [Peer], me: Int, first: Membership, apply: @escaping Apply) {
        self.node = node
        self.first = first
        raft = Raft(node: node, peers: peers, me: me, apply: apply)
        // 7A: Give Raft the initial membership before it runs. Both actors are on the same node, so you can call Raft
        // without `await`, inside `raft.assumeIsolated`. See
        // Sources/Lab7Membership/HANDOUT.md#step-1-count-quorums-in-one-place.
    }

    /// Runs Raft until the server crashes.
    public func run() async throws { try await raft.run() }

    /// The membership that this server currently uses.
    public func membership() -> MembershipEntry {
        // 7A: Return the last membership in Raft's log, whether or not it is committed (requirement 7A.2).
        MembershipEntry(index: 0, membership: first)
    }

    /// Asks this server to append a membership to its log.
    public func propose(_ membership: Membership, after index: Int) -> ProposalAnswer {
        node.log("begin here (Lab 7A): propose(_:after:) changes no members yet")
        // 7A: If this server is the leader and the change is allowed, append the entry and use it immediately. See
        // Sources/Lab7Membership/HANDOUT.md#step-2-keep-the-membership-in-the-log.
        return .notLeader
    }

    /// Moves the cluster to the membership `goal`, in as many steps as necessary.
    public func change(to goal: Membership) {
        // 7A: Propose one membership after another until the goal is reached. This method must return immediately, so
        // do the work in a task, and never run two such tasks. See
        // Sources/Lab7Membership/HANDOUT.md#step-6-reach-any-goal.
    }

    /// The index that must be applied before a get is answered, or nil if this server cannot confirm that it leads.
    public func readIndex() async -> Int? {
        // This version works. You may replace it with ReadIndex from Lab 6A, which needs no entry. See
        // Sources/Lab7Membership/HANDOUT.md#step-7-reads-and-shrinking-quorums.
        let entry = await raft.start([])
        guard entry.isLeader else { return nil }
        while await raft.inspect().commitIndex < entry.index {
            guard (try? await node.clock.sleep(for: .milliseconds(5))) != nil else { return nil }
        }
        return await raft.logTerm(at: entry.index) == entry.term ? entry.index : nil
    }
}
