import Harness
import LabKit
import LabRPC
import Simulation

/// One leader after the other, each for a few round trips: the seed says who stands next, who hears it, whose answers
/// it hears, and what of all that comes some terms later.
///
/// Chaos leaves it to timers who leads, and seldom interrupts a leader between two messages. But Figure 8, and most of
/// what goes wrong in a service when leaders change, takes several leaders in a row that each get a part of their work
/// done. A succession has dozens of them. It demands nothing by itself: the rules watch, as always.
///
/// Choosing leaders and partitions round by round is from Bano et al., "Twins: BFT systems made robust" (OPODIS 2021).
package final class Succession: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// Who can talk to the server that stands or leads; the others are cut off, also from each other.
    private struct Audience {
        let speaker: Int
        let hearing: [Int]
        /// Those of the hearing whose answers arrive.
        let heard: [Int]
    }

    private let world: World
    private let numbers: [Int]
    private let names: [String]
    private let rules: RaftRules
    private let restart: ((Int) -> Void)?
    private let network: LockStep
    /// A former leader who is kept out of all that its successor does.
    private var outcast: Int?

    /// Takes over the messages among the servers of a group, until `run` is over.
    /// - Parameters:
    ///   - group: the servers.
    ///   - rules: who watches them.
    ///   - crashes: whether servers restart now and then.
    package init<Replica>(of group: ReplicaGroup<Replica>, watchedBy rules: RaftRules, crashes: Bool) {
        (world, numbers, names) = (group.world, group.numbers, group.names)
        self.rules = rules
        restart = crashes ? { group.crash($0, for: .zero) } : nil
        network = LockStep(among: group.numbers, in: group.world)
    }

    /// Holds elections, and lets each winner lead for a moment.
    /// - Parameters:
    ///   - elections: how many.
    ///   - lingering: how often a leader stays for a heartbeat or two, from 0 to 1; else it is for less time than a
    ///     commit and the news of it take. A service that works by timers needs more of that.
    ///   - work: gives the cluster something to do. It is called a few times for each leader, and told who that is.
    package func run(elections: Int, lingering: Double = 0.2, work: (_ leader: Int) -> Void) async throws {
        defer { network.end() }
        var leader: Int?
        for _ in 0..<elections {
            restartSome()
            network.review { _ in chance(0.2) ? .lost : .held }
            outcast = size > 2 && chance(0.3) ? leader : nil
            if chance(0.2) { try await standInVain(chooseHeir(after: leader)) }
            let heir = chooseHeir(after: leader)
            guard try await elect(heir) else { continue }
            leader = heir
            try await reign(of: heir, lingering: lingering, work: work)
        }
    }

    // MARK: - Elections

    private func restartSome() {
        guard let restart, chance(0.15) else { return }
        let share = chance(0.3) ? 1 : 0.4
        for server in servers where chance(share) && !world.leavesOut("faults") { restart(server) }
    }

    /// Mostly one who can win, but not always: voters must refuse the others.
    private func chooseHeir(after leader: Int?) -> Int {
        let others = servers.filter { $0 != leader }
        let (hopeful, hopeless) = (others.filter(canWin), others.filter { !canWin($0) })
        let choice = hopeful.isEmpty || !hopeless.isEmpty && chance(0.3) ? hopeless : hopeful
        return choice.isEmpty ? 0 : choice[world.random(below: choice.count)]
    }

    private func canWin(_ server: Int) -> Bool { supporters(of: server).count >= size / 2 }

    /// The others whose logs allow them to vote for a server (section 5.4.1).
    private func supporters(of server: Int) -> [Int] {
        let its = state(of: server)
        return servers.filter {
            $0 != server && $0 != outcast
                && (state(of: $0).lastTerm, state(of: $0).lastIndex) <= (its.lastTerm, its.lastIndex)
        }
    }

    /// - Returns: whether it has won. Its first messages as a leader have not arrived yet.
    private func elect(_ heir: Int) async throws -> Bool {
        let canWin = canWin(heir)
        // Who can't win asks all, so that each has to refuse.
        let needed =
            canWin ? Array(supporters(of: heir).shuffled(using: &world.random).prefix(size / 2)) : Array(servers)
        let audience = announce(drawAudience(of: heir, including: needed), "is to stand for election")
        let newest = servers.filter { state(of: $0).role == .leader }.map { state(of: $0).term }.max() ?? 0
        let leads = { (its: RaftState) in its.role == .leader && its.term >= newest }
        // It may have to hear of the newest term first, and to stand twice.
        let hasWon = try await withOthersWaiting(for: heir) {
            try await campaign(before: audience, for: .milliseconds(canWin ? 1600 : 900), until: leads)
        }
        if hasWon || !canWin { return hasWon }
        // With PreVote, voters may want to have heard of no leader for a while, by their own clocks.
        return try await campaign(before: audience, for: .milliseconds(1200), until: leads)
    }

    /// A candidate asks one other for its vote, and doesn't hear the answer in time. So the next one may win the same
    /// term, with a voter that has voted for another.
    private func standInVain(_ candidate: Int) async throws {
        guard let voter = servers.filter({ $0 != candidate }).randomElement(using: &world.random) else { return }
        let audience = announce(Audience(speaker: candidate, hearing: [voter], heard: []), "is to stand in vain")
        let term = state(of: candidate).term
        _ = try await withOthersWaiting(for: candidate) {
            try await campaign(before: audience, for: .milliseconds(800)) { $0.term > term }
        }
        try await network.pass { fate(of: $0, audience) }
    }

    /// Lets a server's election timer run out first: the others' clocks nearly stand still. Whoever takes itself for a
    /// leader keeps its clock, so that nothing lasts longer there than elsewhere that it may rely on.
    private func withOthersWaiting(for candidate: Int, _ body: () async throws -> Bool) async throws -> Bool {
        let waiting = servers.filter { $0 != candidate && state(of: $0).role != .leader }
        for server in waiting { world.setClockRate(0.02, of: numbers[server]) }
        defer { for server in waiting { world.setClockRate(1, of: numbers[server]) } }
        return try await body()
    }

    private func campaign(before audience: Audience, for duration: Duration, until isOver: (RaftState) -> Bool)
        async throws -> Bool
    {
        let (heir, end) = (audience.speaker, world.now + duration)
        while world.now < end {
            if state(of: heir).role == .candidate { letLateOnesArrive(at: heir) }
            try await network.pass { message in
                // Another leader's requests would put off its election.
                let (sender, receiver) = ends(of: message)
                let isRivals = !message.isReply && receiver == heir && state(of: sender).role == .leader
                return isRivals ? .lost : fate(of: message, audience)
            }
            if isOver(state(of: heir)) { return true }
        }
        return false
    }

    // MARK: - Leading

    private func reign(of leader: Int, lingering: Double, work: (Int) -> Void) async throws {
        for _ in 0...world.random(below: 3) {
            let rounds = chance(lingering) ? 12 + world.random(below: 15) : 1 + world.random(below: 7)
            try await lead(drawAudience(of: leader, including: []), rounds: rounds, work: work)
        }
        for deposed in servers where deposed != leader && state(of: deposed).role == .leader {
            if deposed == outcast || chance(0.3) { try await mislead(deposed, work: work) }
        }
        let all = servers.filter { $0 != leader }
        // What waits at the outcast meets the entries of its successor.
        if outcast != nil, chance(0.5) {
            try await lead(Audience(speaker: leader, hearing: all, heard: all), rounds: 12, work: work)
        }
        // Others have its last entries, and it doesn't hear that before it is deposed.
        if chance(0.3) { try await lead(Audience(speaker: leader, hearing: all, heard: []), rounds: 3, work: work) }
    }

    private func lead(_ audience: Audience, rounds: Int, work: (Int) -> Void) async throws {
        let leader = announce(audience, "leads").speaker
        for round in 0..<rounds {
            if chance(round == 0 ? 0.7 : 0.15) { work(leader) }
            letLateOnesArrive(at: leader)
            try await network.pass { fate(of: $0, audience) }
        }
    }

    /// A leader that doesn't know of its successor has work, and then all the answers that it had missed.
    private func mislead(_ deposed: Int, work: (Int) -> Void) async throws {
        let audience = announce(Audience(speaker: deposed, hearing: [], heard: []), "takes itself for the leader")
        for round in 0..<5 {
            if round == 2 { network.review { $0.isReply && ends(of: $0).receiver == deposed ? .delivered : .held } }
            if chance(0.4) { work(deposed) }
            try await network.pass { fate(of: $0, audience) }
        }
    }

    // MARK: - Messages

    private func drawAudience(of speaker: Int, including needed: [Int]) -> Audience {
        let (reach, echo) = ([0, 0.5, 1, 1][world.random(below: 4)], chance(0.3) ? 0.5 : 1)
        let hearing = servers.filter { $0 != speaker && $0 != outcast && (needed.contains($0) || chance(reach)) }
        return Audience(
            speaker: speaker, hearing: hearing, heard: hearing.filter { needed.contains($0) || chance(echo) })
    }

    /// Says it among the events, where a report shows it.
    private func announce(_ audience: Audience, _ deed: String) -> Audience {
        let list = { (servers: [Int]) in
            servers.isEmpty ? "nobody" : servers.map { self.names[$0] }.joined(separator: ", ")
        }
        let text =
            "\(names[audience.speaker]) \(deed), reaches \(list(audience.hearing)), hears \(list(audience.heard))"
        world.simulator.trace.record(.linksChanged, subject: MachineNames.tester, text: text)
        return audience
    }

    private func fate(of message: Message, _ audience: Audience) -> MessageFate {
        let (sender, receiver) = ends(of: message)
        if sender == receiver { return .delivered }
        guard sender == audience.speaker || receiver == audience.speaker else { return .lost }
        if audience.hearing.contains(receiver) || audience.heard.contains(sender) { return .delivered }
        return chance(message.isReply ? 0.6 : 0.15) ? .held : .lost
    }

    /// What is late does most harm when it comes to who stands or leads, or seems to come from there.
    private func letLateOnesArrive(at speaker: Int) {
        network.review { message in
            let (sender, receiver) = ends(of: message)
            return chance(sender == speaker || receiver == speaker ? 0.1 : 0.01) ? .delivered : .held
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
        try await succession(crashes: crashes).run(elections: elections) { leader in
            // So entries still wait for a service when its server's role or log changes.
            setServicePause(chance(0.2) ? .milliseconds(random(below: 150)) : nil, of: random(below: size))
            for _ in 0...(chance(0.2) ? random(below: 6) : 0) {
                number += 1
                _ = submit("command \(number)", to: leader)
            }
        }
    }

    /// The former name of `runLeaderChurn(elections:crashes:)`.
    @available(*, deprecated, renamed: "runLeaderChurn(elections:crashes:)")
    public func runSuccession(elections: Int, crashes: Bool) async throws {
        try await runLeaderChurn(elections: elections, crashes: crashes)
    }

    /// Leader churn among these servers, for a caller that has other work for them than commands.
    package func succession(crashes: Bool) -> Succession { Succession(of: group, watchedBy: rules, crashes: crashes) }
}
