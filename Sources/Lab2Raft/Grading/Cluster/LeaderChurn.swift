import Harness
import LabKit
import LabRPC
import Simulation

/// Leader churn: a series of leaders that each last a few round trips. The seed chooses the next candidate, which of
/// its requests and replies arrive, and which of them arrive some terms later.
///
/// Random faults let timers choose the leader, and seldom interrupt it between two messages. But Figure 8, like most
/// bugs in a service's handling of leader changes, needs several leaders in a row that each do part of their work. This
/// class only produces such schedules; the invariants do the checking.
///
/// Choosing leaders and partitions round by round is from Bano et al., "Twins: BFT systems made robust" (OPODIS 2021).
package final class LeaderChurn: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The links of a candidate or leader. All other links are cut.
    private struct Links {
        let hub: Int
        let receivers: [Int]
        /// The receivers whose replies arrive.
        let responders: [Int]
    }

    private let world: World
    private let numbers: [Int]
    private let names: [String]
    private let rules: RaftRules
    private let restart: ((Int) -> Void)?
    private let network: LockStep
    /// A former leader that is cut off from the next one.
    private var excludedLeader: Int?
    /// The rival that has lost its entries and is being elected again.
    private(set) var returningLeader: Int?

    /// Takes over the messages among the servers of a group, until `run` is over.
    /// - Parameters:
    ///   - group: the servers.
    ///   - rules: the invariants, which know each server's state.
    ///   - crashes: whether servers restart now and then.
    package init<Replica>(of group: ReplicaGroup<Replica>, watchedBy rules: RaftRules, crashes: Bool) {
        world = group.world
        numbers = group.numbers
        names = group.names
        self.rules = rules
        restart = crashes ? { group.crash($0, for: .zero) } : nil
        network = LockStep(among: group.numbers, in: group.world)
    }

    /// Holds elections, and lets each winner lead for a moment.
    /// - Parameters:
    ///   - elections: the number of elections.
    ///   - lingering: the probability that a leader lasts for a heartbeat or two. Otherwise it is deposed before it can
    ///     announce a commit. A service that relies on timers needs a higher value.
    ///   - work: submits requests. It is called a few times for each leader, with that leader's ID.
    package func run(elections: Int, lingering: Double = 0.2, work: (_ leader: Int) -> Void) async throws {
        defer { network.end() }
        var leader: Int?
        for _ in 0..<elections {
            restartSome()
            network.review { _ in chance(0.2) ? .lost : .held }
            excludedLeader = size > 2 && chance(0.3) ? leader : nil
            if chance(0.2) { try await loseElection(chooseCandidate(after: leader)) }
            let candidate = chooseCandidate(after: leader)
            guard try await elect(candidate) else { continue }
            leader = candidate
            try await runTerm(of: candidate, lingering: lingering, work: work)
        }
    }

    // MARK: - Rivals

    /// Lets two rivals lead in turn, as in Figure 8, and then re-elects the one whose entries were overwritten. Random
    /// elections seldom have the right winner five times in a row.
    /// - Parameter work: submits one request.
    func runRivals(rounds: Int, work: (_ leader: Int) -> Void) async throws {
        defer { network.end() }
        for _ in 0..<rounds {
            excludedLeader = nil
            guard let first = servers.filter(canWin).randomElement(using: &world.random),
                let second = servers.filter({ $0 != first }).randomElement(using: &world.random),
                try await elect(first, without: nil)
            else { continue }
            work(first)
            try await replicate(from: first, without: nil)
            // Both append entries that reach nobody. The first one's log is longer, and the second one's is newer.
            for _ in 0..<3 + world.random(below: 3) { work(first) }
            guard try await elect(second, without: first) else { continue }
            work(second)
            // The followers confirm the first one's entries, which the second one then replaces.
            guard try await elect(first, without: second) else { continue }
            try await replicate(from: first, without: second)
            guard try await elect(second, without: first) else { continue }
            try await replicate(from: second, without: nil)
            returningLeader = first
            _ = try await elect(first, without: nil)
            returningLeader = nil
        }
    }

    /// Drops all delayed messages, and holds an election that the rival does not notice.
    private func elect(_ candidate: Int, without rival: Int?) async throws -> Bool {
        network.review { _ in .lost }
        excludedLeader = rival
        // With long timeouts, a voter may ignore candidates for seconds, and an old leader steps down as late.
        return try await elect(candidate, patience: .seconds(8))
    }

    /// Lets a leader reach all servers except its rival, for a heartbeat and a few round trips.
    private func replicate(from leader: Int, without rival: Int?) async throws {
        let followers: [Int] = servers.filter { $0 != leader && $0 != rival }
        let links: Links = Links(hub: leader, receivers: followers, responders: followers)
        try await lead(links, rounds: 18) { _ in }
        // Some leaders retry only with their next heartbeat. The last rounds bring back the followers' replies.
        var remaining: Int = 4
        for _ in 0..<200 {
            let own: RaftState = state(of: leader)
            let lags: Bool = followers.map(state).contains {
                ($0.lastTerm, $0.lastIndex) != (own.lastTerm, own.lastIndex)
            }
            remaining = lags ? 4 : remaining - 1
            guard remaining > 0, own.role == .leader else { return }
            try await network.pass { fate(of: $0, links) }
        }
    }

    // MARK: - Elections

    private func restartSome() {
        guard let restart, chance(0.15) else { return }
        let share = chance(0.3) ? 1 : 0.4
        for server in servers where chance(share) && !world.leavesOut("faults") { restart(server) }
    }

    /// Usually chooses a server that can win, but not always, because voters must also reject outdated candidates.
    private func chooseCandidate(after leader: Int?) -> Int {
        let others = servers.filter { $0 != leader }
        let electable = others.filter(canWin)
        let outdated = others.filter { !canWin($0) }
        let choice = electable.isEmpty || !outdated.isEmpty && chance(0.3) ? outdated : electable
        return choice.isEmpty ? 0 : choice[world.random(below: choice.count)]
    }

    private func canWin(_ server: Int) -> Bool { supporters(of: server).count >= size / 2 }

    /// The others whose logs allow them to vote for a server (section 5.4.1).
    private func supporters(of server: Int) -> [Int] {
        let own = state(of: server)
        return servers.filter {
            $0 != server && $0 != excludedLeader
                && (state(of: $0).lastTerm, state(of: $0).lastIndex) <= (own.lastTerm, own.lastIndex)
        }
    }

    /// - Parameter patience: how long a second attempt may take, if it should be longer than usual.
    /// - Returns: whether the candidate won. If so, its first heartbeats have not arrived yet.
    private func elect(_ candidate: Int, patience: Duration? = nil) async throws -> Bool {
        let canWin = canWin(candidate)
        // A candidate that cannot win asks every server, so that each has to reject it.
        let needed =
            canWin ? Array(supporters(of: candidate).shuffled(using: &world.random).prefix(size / 2)) : Array(servers)
        let links = announce(drawLinks(of: candidate, including: needed), "is to stand for election")
        let newest = servers.filter { state(of: $0).role == .leader }.map { state(of: $0).term }.max() ?? 0
        let leads = { (own: RaftState) in own.role == .leader && own.term >= newest }
        // It may need one election to learn the newest term, and a second to win.
        let hasWon = try await withOthersWaiting(for: candidate) {
            try await campaign(over: links, for: .milliseconds(canWin ? 1600 : 900), until: leads)
        }
        if hasWon || !canWin { return hasWon }
        // Retry with normal clocks, because with PreVote a voter may refuse until its own election timer expires.
        return try await campaign(over: links, for: patience ?? .milliseconds(1200), until: leads)
    }

    /// A candidate asks one server for its vote, and the reply does not arrive in time. The next candidate may then win
    /// the same term, although that server has already voted.
    private func loseElection(_ candidate: Int) async throws {
        guard let voter = servers.filter({ $0 != candidate }).randomElement(using: &world.random) else { return }
        let links = announce(Links(hub: candidate, receivers: [voter], responders: []), "is to stand in vain")
        let term = state(of: candidate).term
        _ = try await withOthersWaiting(for: candidate) {
            try await campaign(over: links, for: .milliseconds(800)) { $0.term > term }
        }
        try await network.pass { fate(of: $0, links) }
    }

    /// Nearly stops the other servers' clocks, so that the candidate times out first. A leader's clock keeps its speed,
    /// because its lease must not outlast the followers' timeouts.
    private func withOthersWaiting(for candidate: Int, _ body: () async throws -> Bool) async throws -> Bool {
        let waiting = servers.filter { $0 != candidate && state(of: $0).role != .leader }
        for server in waiting { world.setClockRate(0.02, of: numbers[server]) }
        defer { for server in waiting { world.setClockRate(1, of: numbers[server]) } }
        return try await body()
    }

    private func campaign(over links: Links, for duration: Duration, until isOver: (RaftState) -> Bool)
        async throws -> Bool
    {
        let candidate = links.hub
        let end = world.now + duration
        while world.now < end {
            if state(of: candidate).role == .candidate { releaseLateMessages(at: candidate) }
            try await network.pass { message in
                // Drop a leader's requests to the candidate, because they would reset its election timer.
                let (sender, receiver) = ends(of: message)
                let isFromLeader = !message.isReply && receiver == candidate && state(of: sender).role == .leader
                return isFromLeader ? .lost : fate(of: message, links)
            }
            if isOver(state(of: candidate)) { return true }
        }
        return false
    }

    // MARK: - Leading

    private func runTerm(of leader: Int, lingering: Double, work: (Int) -> Void) async throws {
        for _ in 0...world.random(below: 3) {
            let rounds = chance(lingering) ? 12 + world.random(below: 15) : 1 + world.random(below: 7)
            try await lead(drawLinks(of: leader, including: []), rounds: rounds, work: work)
        }
        for deposed in servers where deposed != leader && state(of: deposed).role == .leader {
            if deposed == excludedLeader || chance(0.3) { try await misleadStaleLeader(deposed, work: work) }
        }
        let all = servers.filter { $0 != leader }
        // Reconnect the former leader, so that the new entries overwrite those that its clients wait for.
        if excludedLeader != nil, chance(0.5) {
            try await lead(Links(hub: leader, receivers: all, responders: all), rounds: 12, work: work)
        }
        // The followers store the leader's last entries, but it is deposed before it finds out.
        if chance(0.3) { try await lead(Links(hub: leader, receivers: all, responders: []), rounds: 3, work: work) }
    }

    private func lead(_ links: Links, rounds: Int, work: (Int) -> Void) async throws {
        let leader = announce(links, "leads").hub
        for round in 0..<rounds {
            if chance(round == 0 ? 0.7 : 0.15) { work(leader) }
            releaseLateMessages(at: leader)
            try await network.pass { fate(of: $0, links) }
        }
    }

    /// A stale leader gets new requests, and then all the replies that it had missed.
    private func misleadStaleLeader(_ deposed: Int, work: (Int) -> Void) async throws {
        let links = announce(Links(hub: deposed, receivers: [], responders: []), "takes itself for the leader")
        for round in 0..<5 {
            if round == 2 { network.review { $0.isReply && ends(of: $0).receiver == deposed ? .delivered : .held } }
            if chance(0.4) { work(deposed) }
            try await network.pass { fate(of: $0, links) }
        }
    }

    // MARK: - Messages

    private func drawLinks(of hub: Int, including needed: [Int]) -> Links {
        let reach = [0, 0.5, 1, 1][world.random(below: 4)]
        let replyRate = chance(0.3) ? 0.5 : 1
        let receivers = servers.filter { $0 != hub && $0 != excludedLeader && (needed.contains($0) || chance(reach)) }
        return Links(
            hub: hub, receivers: receivers, responders: receivers.filter { needed.contains($0) || chance(replyRate) })
    }

    /// Adds the links to the events that a report shows.
    private func announce(_ links: Links, _ action: String) -> Links {
        let list = { (servers: [Int]) in
            servers.isEmpty ? "nobody" : servers.map { self.names[$0] }.joined(separator: ", ")
        }
        let text =
            "\(names[links.hub]) \(action), reaches \(list(links.receivers)), hears \(list(links.responders))"
        world.simulator.trace.record(.linksChanged, subject: MachineNames.tester, text: text)
        return links
    }

    private func fate(of message: Message, _ links: Links) -> MessageFate {
        let (sender, receiver) = ends(of: message)
        if sender == receiver { return .delivered }
        guard sender == links.hub || receiver == links.hub else { return .lost }
        if links.receivers.contains(receiver) || links.responders.contains(sender) { return .delivered }
        return chance(message.isReply ? 0.6 : 0.15) ? .held : .lost
    }

    /// Randomly delivers delayed messages. It favours those to or from `hub`, which are likeliest to expose a bug.
    private func releaseLateMessages(at hub: Int) {
        network.review { message in
            let (sender, receiver) = ends(of: message)
            return chance(sender == hub || receiver == hub ? 0.1 : 0.01) ? .delivered : .held
        }
    }

    // MARK: -

    private var size: Int { numbers.count }
    private var servers: Range<Int> { numbers.indices }

    private func state(of server: Int) -> RaftState { rules.lastSeen(server) }

    private func ends(of message: Message) -> (sender: Int, receiver: Int) {
        (message.sender - numbers[0], message.receiver - numbers[0])
    }

    private func chance(_ probability: Double) -> Bool { world.random.chance(probability) }
}

extension RaftCluster {
    /// Runs leader churn: a series of leaders that each last a few round trips and receive some commands. The seed
    /// chooses the next candidate, which of its requests and replies arrive, and which messages arrive terms later.
    /// - Parameters:
    ///   - elections: the number of elections. Each takes up to 5 s of the test's time.
    ///   - crashes: whether servers restart now and then.
    public func runLeaderChurn(elections: Int, crashes: Bool) async throws {
        try world.require("elections", elections, atLeast: 0)
        var number = 0
        defer { for server in 0..<size { setServicePause(nil, of: server) } }
        try await leaderChurn(crashes: crashes).run(elections: elections) { leader in
            // A slow service leaves entries unapplied when its server's role or log changes.
            setServicePause(chance(0.2) ? .milliseconds(random(below: 150)) : nil, of: random(below: size))
            for _ in 0...(chance(0.2) ? random(below: 6) : 0) {
                number += 1
                _ = submit("command \(number)", to: leader)
            }
        }
    }

    /// Leader churn among these servers, for a caller with its own workload.
    package func leaderChurn(crashes: Bool) -> LeaderChurn {
        LeaderChurn(of: group, watchedBy: rules, crashes: crashes)
    }
}
