/// The interface of Lab 7: a server that contains a Raft instance, in a cluster whose membership can change. The tests
/// create and crash these servers, submit commands to `raft`, and ask the leader to change the membership.
///
/// ```swift
/// public actor MemberServer: MemberPeer {
///     public nonisolated let node: Node
///     public nonisolated let raft: Raft
///     public init(node: Node, peers: [Peer], me: Int, first: Membership, apply: @escaping Apply) { … }
///     public func run() async throws { … }
///     public func membership() -> MembershipEntry { … }
///     public func propose(_ membership: Membership, after index: Int) -> ProposalAnswer { … }
///     public func change(to goal: Membership) { … }
///     public func readIndex() async -> Int? { … }
/// }
/// ```
public protocol MemberPeer: RaftService {
    /// Creates a new server, or restarts one from the state on `node.disk`.
    /// - Parameters:
    ///   - node: the machine that the server runs on.
    ///   - peers: all servers, in the same order on every server. Usually only some of them are members.
    ///   - me: this server's ID, which is its index in `peers`.
    ///   - first: the membership to use until the log contains one. It is the same on every server.
    ///   - apply: receives each committed entry in order. Pass an empty command for an entry that no client submitted.
    init(node: Node, peers: [Peer], me: Int, first: Membership, apply: @escaping Apply)

    /// The membership that this server currently uses. The graders call this method after every step.
    func membership() -> MembershipEntry

    /// Asks the leader to append a membership to its log. Returns immediately; the entry may never be committed.
    /// - Parameters:
    ///   - membership: the proposed voters and learners.
    ///   - index: the log index of the membership that the caller wants to replace.
    func propose(_ membership: Membership, after index: Int) -> ProposalAnswer

    /// Asks the leader to move the cluster to `goal`, in as many steps as necessary. Returns immediately.
    ///
    /// A new goal replaces the previous one. A leader that steps down abandons its goal, and the caller must ask the
    /// next leader. A server that is not the leader ignores the call, even if it is elected later.
    func change(to goal: Membership)

    /// The index up to which the log must be applied before a get that arrives now is answered (ReadIndex, Lab 6A). You
    /// need not implement this method: the default implementation commits an empty entry.
    /// - Returns: nil if this server is not the leader, or cannot confirm that it is.
    func readIndex() async -> Int?
}

extension MemberPeer {
    /// Appends an empty entry and waits until it is committed.
    public func readIndex() async -> Int? {
        let entry = await raft.start([])
        guard entry.isLeader else { return nil }
        while await raft.inspect().commitIndex < entry.index {
            guard (try? await node.clock.sleep(for: .milliseconds(5))) != nil else { return nil }
        }
        // Compare the term too, because a newer leader may have replaced the entry at this index (section 5.3).
        return await raft.logTerm(at: entry.index) == entry.term ? entry.index : nil
    }
}

/// The result of `propose`. If several cases apply, return the first of them.
public enum ProposalAnswer: Sendable, Hashable {
    /// This server is not the leader.
    case notLeader
    /// The membership that the caller wants to replace is not the last one in the leader's log.
    case outdated
    /// The last membership is not committed, or the leader has not committed an entry of its own term. Retry soon.
    case notYet
    /// Some quorum of the last membership and some quorum of the proposed one have no server in common.
    case notCoherent
    /// The given server would become a voter, but it lacks more than 100 entries.
    case lagging(Int)
    /// The leader has appended the membership at this index and now uses it.
    case accepted(index: Int)
}
