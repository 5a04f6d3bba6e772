import Harness
import KitSupport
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

    /// The state of every server. Servers in the same state share a sentence.
    public var situation: String { situation(of: Array(0..<size)) { _ in "" } }

    /// - Parameter detail: ends the sentence about a running server.
    package func situation(of servers: [Int], detail: (Int) -> String) -> String {
        let states: [String?] = servers.map { server in
            guard let state = inspect(server) else { return nil }
            return """
                \(isConnected(server) ? "" : ", cut off"): \(state.role.rawValue) in term \(state.term), log up to \
                \(state.lastIndex), committed up to \(state.commitIndex)\(detail(server)).
                """
        }
        return states.uniqued().map { state in
            let alike: [Int] = zip(servers, states).filter { $1 == state }.map(\.0)
            return names(alike) + (state ?? (alike.count == 1 ? " is down." : " are down."))
        }
        .joined(separator: " ")
    }

    /// The question for the student when a command is not applied in time.
    /// - Parameter start: when the wait began.
    func stuckQuestion(since start: VirtualTime) -> String {
        let states: [(server: Int, state: RaftState)] = connectedServers.compactMap { server in
            inspect(server).map { (server, $0) }
        }
        guard let (leader, led) = states.filter({ $0.state.role == .leader }).max(by: { $0.state.term < $1.state.term })
        else { return electionQuestion(among: connectedServers) }
        let lagging: [Int] = states.filter { ($0.state.lastIndex, $0.state.lastTerm) != (led.lastIndex, led.lastTerm) }
            .map(\.server)
        let unaware: [Int] = states.filter { $0.state.commitIndex < led.commitIndex }.map(\.server)
        let advice: String
        if led.commitIndex < led.lastIndex, led.lastTerm < led.term {
            advice = """
                S\(leader) leads term \(led.term), but its last entry is from term \(led.lastTerm), so it must not \
                commit that entry by counting copies (Figure 8). Why was the leader of term \(led.lastTerm) replaced \
                before the entry was committed?
                """
        } else if !lagging.isEmpty {
            advice = """
                S\(leader)'s log differs from that of \(names(lagging)). What does S\(lagging[0]) reply to its \
                requests, and what does the leader send next?
                """
        } else if led.commitIndex < led.lastIndex, size == 1 {
            advice = """
                The last entry is from the current term, but S\(leader) has not committed it. A single server gets no \
                replies. Does the leader also try to raise commitIndex when \(word: .start) appends an entry? Does it \
                count its own log towards the majority?
                """
        } else if led.commitIndex < led.lastIndex {
            advice = """
                Every connected server has S\(leader)'s last entry, which is from the current term, but S\(leader) \
                has not committed it. Does it update matchIndex after a successful reply? Does it then raise \
                commitIndex (Figure 2, rules for leaders)?
                """
        } else if !unaware.isEmpty {
            advice = """
                S\(leader) has committed its whole log, but the commit index of \(names(unaware)) is lower. Does \
                every AppendEntries carry leaderCommit, and does a follower use it even if there are no entries?
                """
        } else {
            advice = """
                Every connected server has committed its whole log. Does \(word: .start) append the command? Does each \
                rise of commitIndex wake the \(word: .task) that applies entries, on leaders and on followers? Does \
                that \(word: .task) then apply all committed entries, and not only one?
                """
        }
        let elected: Int = electedTerms(since: start).count
        guard elected >= 3 else { return advice }
        return """
            \(elected) elections were won during this wait. Does a leader send heartbeats to every follower, \
            whatever it sends to the others? Does each one reset the election timer? \(advice)
            """
    }

    /// The terms that began at or after a time, and whose leader has sent a request.
    private func electedTerms(since start: VirtualTime) -> [Int] {
        guard let cluster = rules.monitor?.cluster else { return [] }
        return cluster.beginnings.filter { $0.value.time >= start && cluster.announcedTerms.contains($0.key) }.keys
            .sorted()
    }

    /// A message that says how much time has passed since the last election attempt; nil if there is a leader or a
    /// recent candidate.
    package var silence: String? {
        guard let servers = rules.monitor?.cluster.servers,
            !connectedServers.contains(where: { status(of: $0)?.isLeader == true })
        else { return nil }
        let pause = world.now - (servers.compactMap(\.lastCandidacy).max() ?? .zero)
        return pause > .seconds(3) ? "No server started an election in the last \(pause.inSeconds) s." : nil
    }

    /// Describes the known reasons for a lack of progress: elections that did not start, and split or refused votes.
    func obstacles(among servers: [Int]) -> String {
        if let sentence = repeatedSplitVotes(among: servers) { return sentence }
        guard let cluster = rules.monitor?.cluster else { return "" }
        if cluster.servers.allSatisfy({ $0.lastCandidacy == nil }) {
            // A design may lack that role, or the tests may be unable to read it.
            return cluster.candidates.isEmpty
                ? "No server was ever seen as a candidate." : refusals(cluster).joined(separator: " ")
        }
        if let silence { return ([silence] + refusals(cluster)).joined(separator: " ") }
        var sentences: [String] = []
        for server in 0..<size where cluster.servers[server].state.role != .leader {
            guard let last = cluster.servers[server].lastCandidacy else {
                sentences.append("S\(server) was never seen as a candidate.")
                continue
            }
            let pause = world.now - last
            if pause > .seconds(3) { sentences.append("S\(server) has started no election for \(pause.inSeconds) s.") }
        }
        return (sentences + refusals(cluster)).joined(separator: " ")
    }

    /// One sentence for each candidate of the last election, if nobody won it, naming who did not vote for it.
    private func refusals(_ cluster: ClusterView) -> [String] {
        if let keeper = rules.monitor?.keeperOfVote {
            return ["S\(keeper) kept its votedFor when it entered a newer term."]
        }
        guard let term = cluster.candidates.keys.max(), let candidates = cluster.candidates[term],
            cluster.leaders[term] == nil
        else { return [] }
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
            if rules.monitor?.cluster.servers.allSatisfy({ $0.lastCandidacy == nil }) == true,
                rules.monitor?.cluster.candidates.isEmpty == false
            {
                return """
                    Servers have voted for themselves. Do they ask the others for votes, and are those granted and \
                    counted?\(askIfReported: "the role")
                    """
            }
            let ofPreVotes: String =
                servers.contains { callsMade(by: $0) > 0 }
                ? "If a server first asks for pre-votes, does it count them correctly? " : ""
            return """
                \(ofPreVotes)\
                Does the election timer fire when no leader of the current term sends requests? Does the server then \
                increment its term, become a candidate and request votes?\(askIfReported: "the role")
                """
        }
        guard world.now - last < .seconds(3) else {
            return "Does a candidate that neither wins nor loses start another election after a new timeout?"
        }
        guard rules.monitor?.keeperOfVote == nil else { return "Is votedFor cleared whenever the term changes?" }
        guard repeatedSplitVotes(among: servers) == nil else {
            return """
                Is each election timeout drawn anew, from a range that is many times wider than the time that a \
                request takes? A timer that ticks should tick many times within that range.
                """
        }
        let recent: VirtualTime = VirtualTime(
            nanoseconds: world.now.nanoseconds - min(world.now.nanoseconds, 3_000_000_000))
        let cluster: ClusterView? = rules.monitor?.cluster
        if let term = electedTerms(since: recent).last,
            let winner = cluster?.leaders[term], servers.contains(winner)
        {
            return """
                S\(winner) led term \(term), but does not lead now. Does a leader keep sending heartbeats? Does \
                each one reset a follower's election timer?
                """
        }
        let latest: [Int] = cluster?.candidacies.filter { world.now - $0.time < .seconds(1) }.map(\.server) ?? []
        if let hasty = servers.first(where: { server in latest.count { $0 == server } > 10 }) {
            return """
                S\(hasty) started \(latest.count { $0 == hasty }) elections in the last second. Does the start of an \
                election reset the timer? Is the timeout much longer than a request and its reply take?
                """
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
        guard state.term >= term || cluster.hasAsked(voter, by: candidate, in: term) else {
            return "no request has reached S\(voter) yet"
        }
        let isBehind = end.term != state.lastTerm ? end.term < state.lastTerm : end.index < state.lastIndex
        return isBehind ? "S\(voter) did not vote, and its log is more up-to-date" : "S\(voter) did not vote"
    }

    // MARK: - Terms

    // Helpers that explain an unexpected election.

    /// The time at which a server first entered a later term; nil if none has, or if invariants are not checked.
    package func end(ofTerm term: Int) -> VirtualTime? { successor(ofTerm: term)?.time }

    private func successor(ofTerm term: Int) -> (server: Int, time: VirtualTime)? {
        rules.monitor?.cluster.beginnings.filter { $0.key > term }.min { $0.key < $1.key }?.value
    }

    func wasEndedByItsLeader(_ term: Int) -> Bool {
        successor(ofTerm: term).map { $0.server == rules.monitor?.cluster.leaders[term] } ?? false
    }

    /// The newest term of any running server.
    var newestTerm: Int { (0..<size).compactMap { status(of: $0)?.term }.max() ?? 0 }

    /// Describes the server that started the next term and the last request that it received; empty if unknown.
    func prelude(toTermAfter term: Int) -> String {
        guard let (server, time) = successor(ofTerm: term) else { return "" }
        guard !wasEndedByItsLeader(term) else {
            return "S\(server), the leader of term \(term), itself started the next term at \(time)."
        }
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
