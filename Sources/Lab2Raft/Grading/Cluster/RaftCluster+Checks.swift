import Foundation
import Harness
import KitSupport
import LabKit
import Simulation

// The checks that scenarios run on a cluster. Each check waits in virtual time as long as MIT's tester waits in real
// time, and throws a `LabFailure` that says what was wrong.

extension RaftCluster {
    // MARK: - Leaders and terms

    /// Waits for about half a second, and then until a connected server reports that it leads.
    ///
    /// Like MIT's tester, it polls up to ten times, about every half second. Several connected servers may claim to
    /// lead different terms, because an old leader may not yet know of the new one. It waits longer while votes keep
    /// being split, unless the network is fast and the election timeouts show no sign of being random.
    /// - Parameter servers: the servers to poll; nil for all connected servers.
    /// - Returns: the leader of the newest term that one of them leads.
    /// - Throws: `twoLeaders` if two connected servers lead one term; `noLeader` if there is no leader after about 5
    ///   seconds.
    @discardableResult
    public func checkOneLeader(among servers: [Int]? = nil) async throws -> Int {
        group.check(servers ?? [])
        world.enforces(.seconds(5), .noLeader)
        let start = world.now
        let term = lastSeenTerm
        let wait = beginWait(for: .leader)
        defer { endWait(wait) }
        for _ in 0..<10 {
            try await sleep(for: .milliseconds(450 + random(below: 100)))
            if let leader = try newestLeader(among: servers ?? connectedServers) { return leader }
        }
        let lateLeader: Int? =
            if try excusesSlowElection(among: servers ?? connectedServers, sinceTerm: term) {
                try await waitForLeader(among: servers ?? connectedServers, within: Self.grace)
            } else {
                try await waitOutSplitVotes(among: servers ?? connectedServers, since: start)
            }
        if let leader = lateLeader {
            // Let the leader's first heartbeats arrive, as the pauses above would.
            try await sleep(for: .milliseconds(200))
            return leader
        }
        if world.checksArguments, hasFixedMembers, !(servers ?? connectedServers).contains(where: reachesMajority) {
            throw LabFailure.mistake(
                "no server that it polls can reach \(size / 2 + 1) of the \(size) servers, so none can be elected.")
        }
        // The ten pauses add up to only about five seconds.
        let seconds: Int64 = max(5, (world.now - start).components.seconds)
        // Where members change, a quorum need not be a majority of all servers.
        let quorum: String = hasFixedMembers ? " and a majority of \(size)" : ""
        throw LabFailure(
            .noLeader, nodes: servers ?? connectedServers, since: start, section: "5.2",
            message: """
                no leader among \(names(servers ?? connectedServers)) after \(seconds) seconds, though they are \
                connected\(quorum). \(situation) \(obstacles(among: servers ?? connectedServers))
                """,
            question: electionQuestion(among: servers ?? connectedServers))
    }

    /// Returns the leader with the newest term among these servers.
    /// - Throws: `twoLeaders` if two of them lead one term.
    func newestLeader(among servers: [Int]) throws -> Int? {
        var leaders: [Int: Int] = [:]
        for server in servers {
            guard let status = status(of: server), status.isLeader else { continue }
            if let other = leaders[status.term] {
                throw LabFailure(
                    .twoLeaders, nodes: [other, server], term: status.term, section: "5.2",
                    message: "S\(other) and S\(server) both lead term \(status.term).",
                    question: """
                        Can a server vote for two candidates in one term? Does a candidate count a vote from another \
                        term?
                        """)
            }
            leaders[status.term] = server
        }
        return leaders.max { $0.key < $1.key }?.value
    }

    /// Checks that all connected servers are in one term.
    /// - Returns: the term.
    @discardableResult
    public func checkTerms() throws -> Int {
        let terms = connectedServers.compactMap { server in status(of: server).map { (server, $0.term) } }
        guard let first = terms.first else { return 0 }
        if let other = terms.first(where: { $0.1 != first.1 }) {
            throw LabFailure(
                .termsDisagree, nodes: [first.0, other.0], term: max(first.1, other.1), section: "5.1",
                message: """
                    S\(first.0) is in term \(first.1) and S\(other.0) is in term \(other.1), though a leader has had \
                    time to reach both.
                    """,
                question: """
                    Does a server compare the term of every request and every reply with its own, and adopt a newer \
                    one?
                    """)
        }
        return first.1
    }

    /// The newest term of the connected servers, in a scenario that gives them no reason for an election. If their
    /// terms differ, an election is under way, which is reported as a minor violation.
    /// - Parameter fault: the harmless fault, if any, to end the sentence "though nothing failed".
    package func settledTerm(though fault: String = "") throws -> Int {
        let terms = connectedServers.compactMap { status(of: $0)?.term }
        try expectSameTerm(terms.min() ?? 0, as: terms.max() ?? 0, though: fault)
        return terms.max() ?? 0
    }

    /// Polls until one of the given servers reports that it leads.
    /// - Returns: the server; nil if there was none in time.
    public func waitForLeader(
        among servers: [Int], within limit: Duration, lookingEvery pause: Duration = .milliseconds(20)
    ) async throws -> Int? {
        group.check(servers)
        world.check(pause: pause)
        var leader: Int?
        try await world.wait(within: limit, lookingEvery: pause) {
            leader = try newestLeader(among: servers)
            return leader != nil
        }
        return leader
    }

    /// Measures how long a disconnected server waits before each of its elections.
    ///
    /// A server that uses PreVote (section 9.6 of Ongaro's thesis) does not raise its term, so its rounds of requests
    /// are timed instead. It may send several rounds in one timeout, so many more rounds are collected.
    /// - Parameters:
    ///   - server: the server.
    ///   - count: how many intervals to measure.
    ///   - limit: the longest time to watch.
    /// - Returns: the intervals.
    package func waitsBeforeElections(
        of server: Int, count: Int, within limit: Duration
    ) async throws -> [Duration] {
        var terms: [VirtualTime] = []
        var rounds: [VirtualTime] = []
        var term = status(of: server)?.term
        var calls = callsMade(by: server)
        var lastCall = VirtualTime?.none
        let start = world.now
        while world.now - start < limit, terms.isEmpty ? rounds.count <= 8 * count : terms.count <= count {
            try await sleep(for: .milliseconds(1))
            if status(of: server)?.term != term {
                term = status(of: server)?.term
                terms.append(world.now)
            }
            guard callsMade(by: server) > calls else { continue }
            calls = callsMade(by: server)
            // Requests within 50 ms of each other count as one round.
            if lastCall.map({ world.now - $0 > .milliseconds(50) }) ?? true { rounds.append(world.now) }
            lastCall = world.now
        }
        let elections = terms.isEmpty ? rounds : terms
        return zip(elections.dropFirst(), elections).map { $0 - $1 }
    }

    /// When `receiver` last started to handle a request from `sender`; nil if it never did.
    package func lastRequest(from sender: Int, to receiver: Int) -> VirtualTime? {
        rules.lastHeard(by: receiver, from: sender)
    }

    /// Waits up to one second until `receiver` starts to handle the next request from `sender`.
    package func waitForRequest(from sender: Int, to receiver: Int) async throws {
        let last = rules.lastHeard(by: receiver, from: sender)
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
            rules.lastHeard(by: receiver, from: sender) != last
        }
    }

    /// Checks that no connected server claims to lead.
    /// - Parameter servers: the servers to poll; nil for all connected servers.
    public func checkNoLeader(among servers: [Int]? = nil) throws {
        group.check(servers ?? [])
        for server in servers ?? connectedServers {
            guard let status = status(of: server), status.isLeader else { continue }
            // The invariants have confirmed that a majority elected this server, so it is a stale leader.
            if rules.areChecked {
                try world.report(
                    LabFailure(
                        .staleLeader, nodes: [server], term: status.term, section: "5.1",
                        message: """
                            S\(server) still claims to lead term \(status.term), although it cannot reach a majority. \
                            \(situation)
                            """,
                        question: "Does a leader step down as soon as a request or a reply brings a newer term?"))
                continue
            }
            throw LabFailure(
                .unexpectedLeader, nodes: [server], term: status.term, section: "5.2",
                message: """
                    S\(server) claims to lead term \(status.term), but no majority of the \(size) servers can \
                    communicate.
                    """,
                question: """
                    Does a candidate need the votes of a majority of all servers, including those that it cannot \
                    reach?
                    """)
        }
    }

    // MARK: - Agreement

    /// Finds a leader, submits a command, and waits until the given number of servers have applied it.
    ///
    /// Like MIT's `one`, it allows 2 seconds for each attempt.
    /// - Parameters:
    ///   - command: the command, which must be unique within the scenario.
    ///   - servers: how many servers must apply it.
    ///   - retry: whether to submit again, as a client would, if the command is not applied within 2 seconds.
    ///   - limit: the virtual time for all attempts together (MIT: 10 s).
    /// - Returns: the index at which it was applied.
    /// - Throws: `noAgreement`.
    @discardableResult
    public func agree(
        on command: String, servers: Int, retry: Bool, within limit: Duration = .seconds(10)
    ) async throws -> Int {
        world.check(servers >= 0 && servers <= size, "'servers' is \(servers), but must be 0 to \(size).")
        if world.leavesOut("agreements") { return lastApplied }
        let start = world.now
        let servers = min(servers, size)
        world.enforces(retry ? limit : .seconds(2), .noAgreement)
        let wait = beginWait(for: .agreement(command: command, servers: servers))
        defer { endWait(wait) }
        let term = lastSeenTerm
        var candidate = 0
        var allowed = limit
        var attempts: [(index: Int, wasCommitted: Bool)] = []
        while true {
            if world.now - start >= allowed {
                guard retry, allowed == limit, try excusesSlowAgreement(sinceTerm: term) else { break }
                allowed += Self.grace + timeForRepair
                world.simulator.extendTimeLimit(by: timeForRepair)
            }
            guard let index = submitToLeader(command, startingAt: &candidate) else {
                try await sleep(for: .milliseconds(50))
                continue
            }
            if try await isApplied(command, at: index, servers: servers) { return index }
            if !retry { throw noAgreement(on: command, at: index, servers: servers, within: .seconds(2)) }
            attempts.append((index: index, wasCommitted: commitCount >= index))
        }
        throw noAgreement(on: command, at: nil, servers: servers, within: allowed, since: start, after: attempts)
    }

    /// Submits to the connected servers in turn until one says it leads.
    private func submitToLeader(_ command: String, startingAt candidate: inout Int) -> Int? {
        for _ in 0..<size {
            candidate = (candidate + 1) % size
            guard isConnected(candidate), let submission = hand(command, to: candidate) else { continue }
            if submission.isLeader { return submission.index }
        }
        return nil
    }

    /// Waits up to 2 seconds until the given number of servers have applied the command at this index.
    private func isApplied(_ command: String, at index: Int, servers: Int) async throws -> Bool {
        try await world.wait(within: .seconds(2)) {
            committedCount(at: index) >= servers && self.command(at: index) == command
        }
    }

    /// Each attempt watches only its own index, so the command may well have been applied at an earlier one.
    private func outcome(of attempts: [(index: Int, wasCommitted: Bool)], servers: Int) -> String {
        guard let last = attempts.last else { return "" }
        let missed: String = "it was not applied by \(serverCount(servers)) within 2 s"
        guard attempts.count > 1 else {
            let state: String = last.wasCommitted ? " That index was committed in that time." : ""
            return " At index \(last.index), which \(word: .start) returned, \(missed).\(state)"
        }
        let indexes: String = attempts.map { "\($0.index)" }.joined(separator: ", ")
        let committed: Int = attempts.filter { $0.wasCommitted }.count
        let share: String = committed == attempts.count ? "every attempt" : "\(committed) of the attempts"
        let state: String = committed == 0 ? "" : " In \(share), that index was committed in time."
        return " Each time, \(missed) at the newest index that \(word: .start) had returned (\(indexes)).\(state)"
    }

    private func noAgreement(
        on command: String, at index: Int?, servers: Int, within limit: Duration, since start: VirtualTime? = nil,
        after attempts: [(index: Int, wasCommitted: Bool)] = []
    ) -> LabFailure {
        let fact: String
        if let index {
            fact = "was not applied at index \(index) by \(serverCount(servers))"
        } else if attempts.isEmpty {
            fact = "was not accepted by any connected server"
        } else {
            fact = attempts.count == 1 ? "was submitted once" : "was submitted \(attempts.count) times"
        }
        let progress =
            index.map { committedCount(at: $0) }
            .map { $0 == 0 ? " No server applied anything there." : " \(serverCount($0)) applied something there." }
            ?? ""
        let leader = connectedServers.filter { status(of: $0)?.isLeader == true }
            .max { (inspect($0)?.term ?? 0) < (inspect($1)?.term ?? 0) }
        return LabFailure(
            .noAgreement, nodes: connectedServers, index: index, since: start, section: "5.3",
            message: """
                \(oneLine(bytes: Array(command.utf8))) \(fact) within \(limit.inSeconds) s; connected: \
                \(names(connectedServers)).\(progress)\(outcome(of: attempts, servers: servers)) \(situation) \
                \(leader == nil ? "None of them leads. \(obstacles(among: connectedServers))" : "")
                """,
            question: stuckQuestion(since: start ?? world.now))
    }

    /// Waits up to about 30 seconds until the given number of servers have applied an index.
    /// - Parameter term: the wait ends if a server moves past this term; nil to wait regardless.
    /// - Returns: the command; nil if a newer term began.
    /// - Throws: `noAgreement` if too few applied it.
    public func waitForCommit(at index: Int, servers: Int, term: Int? = nil) async throws -> String? {
        world.check(servers >= 0 && servers <= size, "'servers' is \(servers), but must be 0 to \(size).")
        world.enforces(.seconds(30), .noAgreement)
        let start = world.now
        let wait = beginWait(for: .index(index, servers: servers))
        defer { endWait(wait) }
        var pause = Duration.milliseconds(10)
        for _ in 0..<30 {
            if committedCount(at: index) >= servers { return command(at: index) }
            try await sleep(for: pause)
            if pause < .seconds(1) { pause *= 2 }
            if let term, (0..<size).contains(where: { (status(of: $0)?.term ?? 0) > term }) { return nil }
        }
        guard committedCount(at: index) < servers else { return command(at: index) }
        throw LabFailure(
            .noAgreement, nodes: connectedServers, index: index, since: start, section: "5.3",
            message: """
                index \(index) was applied by \(serverCount(committedCount(at: index))) within 30 s, but \(servers) \
                should have applied it; connected: \(names(connectedServers)). \(situation)
                """,
            question: """
                Does a new leader bring every reachable follower up to date? Find the follower that makes no progress, \
                and read its replies in the timeline.
                """)
    }

    // MARK: - Recovery

    // After any scenario, the cluster must make progress again soon after the faults end.

    /// Ends every fault, starts and connects all servers, and waits until the cluster works again.
    /// - Parameter stage: decides whether a leader is enough, or all servers must also apply a new command.
    /// - Throws: `notRecovered`, with the likely reasons.
    func recover(to stage: Stage) async throws {
        endFaults()
        let start = world.now
        let leader = try await waitForLeader(within: .seconds(5))
        guard stage >= .replication else { return }
        world.enforces(.seconds(10), .notRecovered)
        do {
            try await agree(on: "after every fault", servers: size, retry: true, within: .seconds(10))
        } catch let failure as LabFailure where failure.kind == .noAgreement {
            throw LabFailure(
                .notRecovered, nodes: connectedServers, term: status(of: leader)?.term, since: start, section: "5.3",
                message: """
                    all faults have ended and all servers are running and connected, but for 10 seconds no new command \
                    was applied by all of them within 2 s at the index that \(word: .start) had returned. \(situation) \
                    \(newestLeaders.isEmpty ? obstacles(among: connectedServers) : "")
                    """,
                question: stuckQuestion(since: start))
        }
    }

    /// Ends every fault, and starts and connects all servers.
    public func endFaults() {
        world.endFaults(among: group.numbers)
        for server in 0..<size { setServicePause(nil, of: server) }
        heal()
        startAll()
    }

    package func waitForLeader(within limit: Duration) async throws -> Int {
        world.enforces(limit, .notRecovered)
        let term: Int = lastSeenTerm
        var allowed: Duration = limit
        try await world.wait(within: limit) { !newestLeaders.isEmpty }
        if newestLeaders.isEmpty, try excusesSlowElection(among: connectedServers, sinceTerm: term) {
            allowed += Self.grace
            world.simulator.extendTimeLimit(by: Self.grace)
            try await world.wait(within: Self.grace) { !newestLeaders.isEmpty }
        }
        if let leader = newestLeaders.first { return leader }
        throw LabFailure(
            .notRecovered, nodes: connectedServers, section: "5.2",
            message: """
                all faults have ended and all servers are running and connected, but no server was seen to lead the \
                newest term within \(allowed.inSeconds) seconds. \(situation) \(obstacles(among: connectedServers))
                """,
            question: """
                Does the election timer run in every follower and candidate, including a former leader? Does a server \
                reject a candidate that it is free to vote for?
                """)
    }

    /// The servers that claim to lead the newest term of any running server.
    private var newestLeaders: [Int] {
        let states = (0..<size).compactMap { server in status(of: server).map { (server, $0) } }
        let newest = states.map(\.1.term).max()
        return states.filter { $0.1.isLeader && $0.1.term == newest }.map(\.0)
    }
}
