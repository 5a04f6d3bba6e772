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
    private var pursuit: Task<Void, Error>?

    /// Creates a new server, or restarts one from the state on its disk.
    public init(node: Node, peers: [Peer], me: Int, first: Membership, apply: @escaping Apply) {
        self.node = node
        raft = Raft(node: node, peers: peers, me: me, apply: apply)
        raft.assumeIsolated { $0.begin(with: first) }
    }

    /// Runs Raft until the server crashes.
    public func run() async throws { try await raft.run() }

    /// The membership that this server currently uses.
    public func membership() -> MembershipEntry {
        raft.assumeIsolated { $0.current }
    }

    /// Asks this server to append a membership to its log.
    public func propose(_ membership: Membership, after index: Int) -> ProposalAnswer {
        raft.assumeIsolated { $0.propose(membership, after: index) }
    }

    /// Moves the cluster to the membership `goal`, in as many steps as necessary.
    public func change(to goal: Membership) {
        let (term, leads) = raft.assumeIsolated { $0.status() }
        guard leads else { return }
        pursuit?.cancel()
        pursuit = Task {
            while !Task.isCancelled, step(to: goal, in: term) { try await node.clock.sleep(for: .milliseconds(20)) }
        }
    }

    /// Proposes the next step, and returns whether there is more to do.
    private func step(to goal: Membership, in term: Int) -> Bool {
        let entry = membership(), now = entry.membership
        guard raft.assumeIsolated({ $0.status() }) == (term, true), now != goal else { return false }
        let strangers = goal.servers.filter { !now.contains($0) }
        if !strangers.isEmpty {
            _ = propose(Membership(voters: now.voters, learners: now.learners + strangers), after: entry.index)
        } else if propose(goal, after: entry.index) == .notCoherent {
            let joint = Voters.all([now.voters, goal.voters])
            _ = propose(
                Membership(voters: joint, learners: goal.learners.filter { !joint.contains($0) }), after: entry.index)
        }
        return true
    }

    /// The index that must be applied before a get is answered, or nil if this server cannot confirm that it leads.
    public func readIndex() async -> Int? {
        await raft.readIndex()
    }
}
