import Harness
import LabKit
import LabRPC
import Simulation

// Text for failure reports: the servers' states, the reasons for a lack of progress, and questions for the student.

extension RaftCluster {
    /// Formats server IDs as a list, such as `S0, S2 and S3`.
    public func names(_ servers: [Int]) -> String {
        let names = servers.map { "S\($0)" }
        guard let last = names.last else { return "no server" }
        return names.count == 1 ? last : names.dropLast().joined(separator: ", ") + " and " + last
    }

    /// Formats a count as `no server`, `1 server` or `3 servers`.
    func serverCount(_ count: Int) -> String {
        count == 0 ? "no server" : count == 1 ? "1 server" : "\(count) servers"
    }

    /// The state of every server, in one sentence each.
    public var situation: String {
        (0..<size).map { server in
            guard let state = inspect(server) else { return "S\(server) is down." }
            let cutOff = isConnected(server) ? "" : ", cut off"
            return """
                S\(server)\(cutOff): \(state.role.rawValue) in term \(state.term), log up to \(state.lastIndex), \
                committed up to \(state.commitIndex).
                """
        }
        .joined(separator: " ")
    }

    /// The question for the student when there is a leader but no progress.
    func stuckQuestion(_ leader: Int) -> String {
        let states = (0..<size).compactMap { inspect($0) }
        let hasSameLogs = states.allSatisfy {
            $0.lastIndex == states[0].lastIndex && $0.lastTerm == states[0].lastTerm
        }
        guard hasSameLogs, let state = inspect(leader), state.commitIndex < state.lastIndex else {
            return """
                Does the leader retry AppendEntries, and step back after a rejection, until every follower has its \
                log? Do followers learn the commit index and apply up to it? In the timeline, read the replies of a \
                follower that makes no progress.
                """
        }
        return """
            All logs are the same, but S\(leader) does not commit them. Does it update matchIndex after a successful \
            reply? Does it then raise commitIndex (Figure 2, rules for leaders)?
            """
    }

    /// A message that says how much time has passed since the last election attempt; nil if there is a leader or a
    /// recent candidate.
    package var silence: String? {
        guard let servers = rules.monitor?.cluster.servers,
            !connectedServers.contains(where: { status(of: $0)?.isLeader == true })
        else { return nil }
        let pause = world.now - (servers.compactMap(\.lastCandidacy).max() ?? .zero)
        return pause > .seconds(3) ? "No server was a candidate in the last \(pause.inSeconds) s." : nil
    }

    /// Describes the known reasons for a lack of progress: election timers that never fired, and refused votes.
    var obstacles: String {
        guard let cluster = rules.monitor?.cluster else { return "" }
        if cluster.servers.allSatisfy({ $0.lastCandidacy == nil }) {
            return "No server was ever a candidate: no election timer fired."
        }
        if let silence { return ([silence] + refusals(cluster)).joined(separator: " ") }
        var sentences: [String] = []
        for server in 0..<size where cluster.servers[server].state.role != .leader {
            guard let last = cluster.servers[server].lastCandidacy else {
                sentences.append("S\(server) was never a candidate: its election timer did not fire.")
                continue
            }
            let pause = world.now - last
            if pause > .seconds(3) { sentences.append("S\(server) was last a candidate \(pause.inSeconds) s ago.") }
        }
        return (sentences + refusals(cluster)).joined(separator: " ")
    }

    /// One sentence for each candidate of the last election, naming the servers that did not vote for it.
    private func refusals(_ cluster: ClusterView) -> [String] {
        if rules.monitor?.keepsVotes == true {
            return ["A server kept its votedFor when it entered a newer term, so it could not vote in that term."]
        }
        guard let term = cluster.candidates.keys.max(), let candidates = cluster.candidates[term] else { return [] }
        return candidates.keys.sorted().compactMap { candidate in
            let refusals = (0..<size).compactMap { refusal(of: $0, to: candidate, in: term, cluster) }
            if refusals.isEmpty { return nil }
            return "In term \(term) S\(candidate) was a candidate: \(refusals.joined(separator: "; "))."
        }
    }

    /// The question for the student when none of these servers is the leader.
    func electionQuestion(among servers: [Int]) -> String {
        let candidacies = servers.compactMap { rules.monitor?.cluster.servers[$0].lastCandidacy }
        guard let last = candidacies.max() else {
            return """
                Does the election timer fire when no leader of the current term sends requests? Does the server then \
                increment its term, become a candidate and request votes? Does inspect() report the role?
                """
        }
        guard world.now - last < .seconds(3) else {
            return "Does a candidate that neither wins nor loses start another election after a new timeout?"
        }
        return """
            Elections start, but no candidate wins. Does a candidate vote for itself and ask all other servers in \
            parallel? Does it become leader as soon as it has \(size / 2 + 1) of \(size) votes?
            """
    }

    private func refusal(of voter: Int, to candidate: Int, in term: Int, _ cluster: ClusterView) -> String? {
        guard voter != candidate, let end = cluster.candidates[term]?[candidate] else { return nil }
        if let other = cluster.votes[term]?[voter] { return other == candidate ? nil : "S\(voter) voted for S\(other)" }
        let state = cluster.servers[voter].state
        let isBehind = end.term != state.lastTerm ? end.term < state.lastTerm : end.index < state.lastIndex
        return isBehind ? "S\(voter) did not vote, because its log is more up-to-date" : "S\(voter) did not vote"
    }

    // MARK: - Terms

    // Helpers that explain an unexpected election.

    /// The time at which a server first entered a later term; nil if none has, or if invariants are not checked.
    package func end(ofTerm term: Int) -> VirtualTime? { successor(ofTerm: term)?.time }

    private func successor(ofTerm term: Int) -> (server: Int, time: VirtualTime)? {
        rules.monitor?.cluster.beginnings.filter { $0.key > term }.min { $0.key < $1.key }?.value
    }

    /// The newest term of any running server.
    var newestTerm: Int { (0..<size).compactMap { status(of: $0)?.term }.max() ?? 0 }

    /// Describes the server that started the next term and the last request that it received; empty if unknown.
    func prelude(toTermAfter term: Int) -> String {
        guard let (server, time) = successor(ofTerm: term) else { return "" }
        let number = group.numbers[server]
        let heard = world.simulator.trace.events.last {
            $0.time <= time && $0.kind.code == TraceKind.requestArrived.code && $0.subject == number
        }
        guard let heard, let request = heard.message else {
            return "S\(server) started the next term at \(time)."
        }
        return """
            S\(server) started the next term at \(time), \((time - heard.time).inMilliseconds) ms after the last \
            request that it received, \(world.names[request.sender])'s \(request.method.name).
            """
    }
}
