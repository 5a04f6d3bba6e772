import Harness
import LabKit
import Simulation

// Allowances for published Raft designs that are slower or send more messages than MIT's tester permits. Such a
// design violates only an advisory requirement, and the test continues with a looser limit.

extension RaftCluster {
    /// The extra time that a test allows for a slower published design.
    package static var grace: Duration { .seconds(40) }

    func number(of requirement: String) -> String { rules.renumbering[requirement] ?? requirement }

    /// The newest term observed on any server. Reading it does not call `inspect()`.
    package var lastSeenTerm: Int { (0..<size).map { rules.lastSeen($0).term }.max() ?? 0 }

    /// Whether outdated candidates explain why there is no leader yet. etcd resets the election timer for every newer
    /// term, so without PreVote the server that can win must happen to time out first.
    /// - Parameter term: `lastSeenTerm` when the wait began.
    package func excusesSlowElection(among servers: [Int], sinceTerm term: Int) throws -> Bool {
        let states = servers.filter(isConnected).map(rules.lastSeen)
        let terms = (states.map(\.term).max() ?? 0) &- term
        guard terms >= 2, !states.contains(where: { $0.role == .leader }),
            states.contains(where: { ($0.lastTerm, $0.lastIndex) != (states[0].lastTerm, states[0].lastIndex) })
        else { return false }
        try world.report(
            LabFailure(
                .tooSlow, nodes: servers, section: "5.2",
                message: """
                    \(names(servers)) have gone through \(terms) terms, and none of them leads now. Some of them have \
                    outdated logs. \(situation)
                    """,
                question: """
                    Does a server reset its election timer when it refuses a candidate, or adopts a newer term? Then \
                    candidates that cannot win keep delaying the one that can.
                    """
            ).citing(number(of: Rubric.promptElections)))
        return true
    }

    /// Whether slow elections or a long log repair explain why a command is not applied yet. If so, this makes the
    /// network reliable, because both need many round trips to finish.
    func excusesSlowAgreement(sinceTerm term: Int) throws -> Bool {
        guard
            try excusesSlowElection(among: connectedServers, sinceTerm: term) || excusesSlowRepair()
                || excusesLostVotes(sinceTerm: term)
        else { return false }
        conditions.setUnreliable(false)
        conditions.setLongReordering(false)
        return true
    }

    /// Whether elections keep being held on a network that loses their messages. With PreVote and a bare majority, a
    /// third of them fail, so a correct server with long timeouts can be unlucky for ten seconds.
    private func excusesLostVotes(sinceTerm term: Int) -> Bool {
        guard LabEnvironment.current.profile == .standard, conditions.requestLoss > 0,
            let cluster = rules.monitor?.cluster
        else { return false }
        let terms: Set<Int> = Set(cluster.candidacies.filter { $0.term > term && isConnected($0.server) }.map(\.term))
        // `leaders` also holds a candidate whose votes were granted and then lost.
        guard terms.count >= 3, terms.isDisjoint(with: cluster.announcedTerms) else { return false }
        world.note("votes may have been lost, so the test stops losing messages", by: MachineNames.tester)
        return true
    }

    /// The time that a leader may need for its followers' logs if it steps back by one entry with each heartbeat, as
    /// dqlite does.
    var timeForRepair: Duration {
        .milliseconds(200) * (rules.monitor?.cluster.longestRepair(among: connectedServers) ?? 0)
    }

    /// The paper and hashicorp/raft decrement `nextIndex`, which takes a round trip for each entry.
    private func excusesSlowRepair() throws -> Bool {
        guard let cluster = rules.monitor?.cluster else { return false }
        let entries = cluster.longestRepair(
            among: connectedServers)
        guard entries > 10 else { return false }
        try world.report(
            LabFailure(
                .tooSlow, nodes: connectedServers, section: "5.3",
                message: """
                    a command was not applied in time, and a follower still lacks \(entries) entries. \(situation)
                    """,
                question: """
                    Does the leader step back one entry per round trip? It can skip a whole term (end of section 5.3).
                    """
            ).citing(number(of: Rubric.fastBacktracking)))
        return true
    }

    /// Whether etcd-style replication explains the excess RPCs. etcd sends each follower the entry and the commit index
    /// separately, and sends each reply as its own RPC. A heartbeat may also trigger a retry.
    /// - Parameters:
    ///   - count: the RPCs that the servers made.
    ///   - bound: the usual limit for them.
    ///   - duration: the time in which they committed the commands.
    package func excusesRPCs(_ count: Int, above bound: Int, forCommands commands: Int, in duration: Duration) throws
        -> Bool
    {
        let heartbeats = Int(duration / .milliseconds(100)) + 1
        // A message that arrives twice is answered twice.
        let limit = 4 * (commands + heartbeats) * (size - 1) * (conditions.duplication > 0 ? 2 : 1)
        guard count > bound, count <= limit else { return false }
        try world.report(
            LabFailure(
                .tooManyRPCs, nodes: connectedServers,
                message: "the servers used \(count) RPCs to commit \(commands) commands, but \(bound) are enough.",
                question: """
                    Does the leader send all waiting entries in one request? Does it send its commit index with the \
                    next entries or heartbeat, instead of in an extra message?
                    """
            ).citing(number(of: Rubric.batchedCommands)))
        return true
    }
}
