import SimulatedWorld

// Two rivals that cannot reach each other compete for the same voters. A wrong vote or commit does harm only after
// several elections in a row with the right winners, which independent moves seldom produce.
extension Adversary {
    /// These moves come last, because they need equal logs and would undo what the other moves have built up.
    func playRivals() async throws {
        guard target.servers.count > 2 else { return }
        if hasTime, dice.chance(0.5), !world.leavesOut("faults") { try await contestTerm() }
        if hasTime, dice.chance(0.7), !world.leavesOut("faults") { try await alternateLeaders() }
    }

    /// Tests for double voting: one rival wins a term, the voters may restart, and the other rival asks them in the
    /// same term.
    func contestTerm() async throws {
        guard let leader = try await equaliseLogs() else { return }
        let rivals: [Int] = dice.sample(2, of: target.others(than: leader))
        var voters: [Int] = target.servers.filter { !rivals.contains($0) }
        guard try await campaign(rivals[0], among: voters, attempts: 1) else { return }
        // Also test that a heartbeat does not clear a vote, and that the winner remembers voting for itself.
        if dice.chance(0.3) { try await waitForRoundTrips(1) }
        if dice.chance(0.3) { voters.append(rivals[0]) }
        if model.crashes, dice.chance(0.8) { voters.forEach(target.restart) }
        try await campaign(rivals[1], among: voters, attempts: 1)
    }

    /// The rivals lead in turn, and append entries that reach nobody. Then one replicates its log, and the other asks
    /// for votes. With two such turns and no new entry in the last, this is Figure 8 of the Raft paper.
    private func alternateLeaders() async throws {
        guard var leader = try await equaliseLogs(), target.view(of: leader)?.logEnd.index != 0,
            var rival = dice.pick(from: target.others(than: leader))
        else { return }
        let voters: [Int] = target.others(than: leader).filter { $0 != rival }
        let turns: Int = dice.pick(0, 1, 1, 2, 2, 2, 3)
        for _ in 0..<turns {
            connect(leader, to: [], from: [])
            // Append several entries, to catch voters that prefer a longer log to one with a newer term.
            for _ in 0..<dice.number(in: 2...5) { work(leader) }
            guard try await campaign(rival, among: voters, attempts: 2) else { return }
            swap(&leader, &rival)
        }
        connect(leader, to: voters, from: voters)
        if turns < 2 { work(leader) }
        try await waitForLog(of: leader, on: voters)
        try await waitForRoundTrips(1)
        try await campaign(rival, among: voters, attempts: 2)
    }

    /// Heals the network, and lets the followers catch up.
    /// - Returns: the leader, if there is one.
    private func equaliseLogs() async throws -> Int? {
        try await settle()
        if let leader = target.leaders.first { try await waitForLog(of: leader, on: target.servers) }
        return target.leaders.first
    }

    private func waitForLog(of leader: Int, on followers: [Int]) async throws {
        guard let end = target.view(of: leader)?.logEnd else { return }
        let isReplicated: () -> Bool = { [target] in
            followers.allSatisfy { target.view(of: $0).map { $0.logEnd >= end } == true }
        }
        if !isReplicated() { try await wait(.milliseconds(500), until: isReplicated) }
    }

    /// Lets a server ask some voters, whether or not it deserves their votes. A deposed leader steps down first.
    /// - Returns: whether the candidate won. If so, its first heartbeats have not arrived yet.
    @discardableResult
    private func campaign(_ candidate: Int, among voters: [Int], attempts: Int) async throws -> Bool {
        let leads: () -> Bool = { [target] in target.leads(candidate) }
        connect(candidate, to: voters, from: voters)
        for _ in 0..<attempts {
            try await startElection(at: candidate)
            if !leads() { try await wait(.milliseconds(50), until: leads) }
            if leads() { return true }
        }
        return false
    }
}
