import SimulatedWorld

// The moves for protocols with leaders. Choosing leaders and partitions round by round is from Bano et al., "Twins: BFT
// Systems Made Robust" (OPODIS 2021).
extension Adversary {
    /// Elects another leader, and lets it do part of its work.
    /// - Parameter chosen: the candidate; nil to draw one.
    func changeLeader(to chosen: Int? = nil) async throws {
        let former = target.leaders.first
        let excluded = target.servers.count > 2 && dice.chance(0.4) ? [former].compactMap(\.self) : []
        let possible = target.servers.filter { $0 != former && target.runs($0) }
        let known = possible.filter(recent.suffix(4).contains)
        let electable = possible.filter { canWin($0, without: excluded) }
        // Sometimes pick a candidate that should lose, to test that voters refuse it.
        guard
            let candidate = chosen ?? dice.pick(from: dice.pick(electable, electable, electable, known, possible))
                ?? possible.first
        else { return }
        if let former, dice.chance(0.4) {
            // Let the followers store the leader's last entries, but block their acknowledgements.
            connect(former, to: dice.some(of: target.others(than: former), dice.pick(1, 0.5)), from: [])
            work(former)
            try await waitBriefly()
        }
        try await elect(candidate, excluding: excluded)
        guard let leader = target.leaders.first else { return }
        if dice.chance(0.3) { work(leader, .read) }
        if dice.chance(0.75) { try await restrict(leader, excluding: excluded) }
        guard dice.chance(0.4) else { return }
        if excluded.isEmpty { heal() } else { separate(excluded) }
        try await probe()
    }

    /// One candidate gets the votes of a minority, and another one wins the same term.
    func splitVote() async throws {
        let possible = target.servers.filter { !target.leads($0) && target.runs($0) }
        let rivals = dice.sample(2, of: possible)
        guard let loser = rivals.first, let winner = rivals.last, loser != winner else { return }
        let rest = target.servers.filter { !rivals.contains($0) }
        let voters = dice.sample(dice.pick((target.servers.count - 3) / 2, 1), of: rest)
        connect(loser, to: voters, from: dice.some(of: voters, 0.5))
        try await startElection(at: loser)
        try await wait(.milliseconds(30))
        maybeRestartServer()
        // Sometimes let the winner ask the loser's voters, to test that they do not vote twice.
        try await elect(winner, excluding: dice.chance(0.6) ? [loser] + voters : [loser], asksAll: dice.chance(0.5))
        if target.leads(winner), dice.chance(0.85) {
            let unaware = dice.some(of: [loser], 0.8) + dice.some(of: rest.filter { !voters.contains($0) }, 0.5)
            try await restrict(winner, excluding: unaware)
        }
        if dice.chance(0.75) { try await elect(loser, excluding: dice.chance(0.5) ? [winner] : [], asksAll: true) }
    }

    /// Deposes a leader with requests in flight, re-elects it, and then delivers the replies from its earlier term.
    func reelect() async throws {
        try await settle()
        guard let leader = target.leaders.first else { return }
        let number = moveNumber
        let others = target.others(than: leader)
        let followers = dice.sample(dice.pick(1, 1, 1, 0, others.count), of: others)
        connect(leader, to: followers, from: followers)
        capture(at: leader, isOutgoing: false, onlyReplies: true)
        for _ in 0..<dice.number(in: 1...4) {
            work(leader)
            try await waitForRoundTrips(1)
        }
        try await wait(dice.pick(.milliseconds(20), .milliseconds(160)))
        messages.capture = nil
        let excluded = [[leader] + followers, [leader], []].first { some in
            others.contains { !some.contains($0) && canWin($0, without: some) }
        }
        guard let excluded,
            let successor = dice.pick(from: others.filter { !excluded.contains($0) && canWin($0, without: excluded) })
        else { return }
        try await elect(successor, excluding: excluded)
        if dice.chance(0.3) { separate(followers) } else { heal() }
        if dice.chance(0.85) { try await complete(.write, at: successor) }
        try await wait(dice.pick(.milliseconds(160), .milliseconds(20)))
        try await elect(leader, excluding: [])
        guard target.leads(leader) else { return }
        for _ in 0..<dice.number(in: 1...2) {
            let reached = dice.sample(dice.number(in: 0...others.count / 2), of: others)
            connect(leader, to: reached, from: reached)
            for _ in 0..<dice.number(in: 1...2) { work(leader) }
            if dice.chance(0.2) { administer?(leader) }
            releaseLate(dice.pick(1, 1, 0)) { $0.move == number }
            try await waitForRoundTrips(3)
        }
        if dice.chance(0.4) { try await replace(leader) }
    }

    /// Cuts off a leader that has just been working, so that it still trusts its lease and its followers.
    func depose() async throws {
        guard target.hasLeaders else { return }
        try await settle()
        guard let leader = target.leaders.first, target.servers.count > 2 else { return }
        let target = target
        let number = moveNumber
        let others = target.others(than: leader)
        // Keep the leader in a minority. If membership can change, its side may be larger, as some may be non-voters.
        let most = target.voters == nil ? (others.count - 2) / 2 : others.count - 1
        let side = [leader] + dice.sample(dice.pick(0, most, dice.number(in: 0...most)), of: others)
        let rest = others.filter { !side.contains($0) }
        skewClocks(against: leader)
        // Make a rival time out in advance, so that its vote requests can arrive right after the leader is cut off.
        let rival = dice.chance(0.5) ? dice.pick(from: rest) : nil
        if let rival {
            let term = target.term(of: rival)
            say("\(world.names[rival]) receives no requests")
            messages.isBlocked = { _, receiver, isReply in receiver == rival && !isReply }
            try await wait(.milliseconds(1500)) { target.term(of: rival) > term }
            capture(at: rival, isOutgoing: true)
            try await wait(.milliseconds(30))
            messages.capture = nil
        }
        if let administer, swarm.moves.contains(.administer), dice.chance(0.4) {
            administer(dice.chance(0.7) ? leader : anyServer())
            try await waitBriefly()
        }
        // Connect one follower at a time, to catch a leader that counts replies of different rounds as a quorum.
        if dice.chance(0.2) {
            for _ in 0..<dice.number(in: 1...3) {
                let follower = dice.sample(1, of: others)
                connect(leader, to: follower, from: follower)
                try await wait(dice.milliseconds(in: 100...200))
            }
        }
        if dice.chance(0.4) {
            work(leader, dice.pick(.read, .read, .write))
            capture(at: leader, isOutgoing: false, onlyReplies: true)
            try await waitForRoundTrips(dice.number(in: 2...4))
            if dice.chance(0.3) { try await wait(.milliseconds(110)) }
            messages.capture = nil
        }
        separate(side)
        for _ in 0..<dice.pick(0, 0, 1, 2) { try await complete(dice.pick(.write, .any), at: leader) }
        if swarm.moves.contains(.crash), dice.chance(0.5) {
            for server in dice.some(of: rest, 0.7) where server != rival { target.restart(server) }
        }
        if let rival {
            if dice.chance(0.5) { try await wait(dice.milliseconds(in: 0...300)) }
            releaseLate(1) { $0.move == number && $0.message.sender == rival }
        }
        try await replace(leader, with: side)
        guard dice.chance(0.5) else { return }
        heal()
        try await waitAWhile()
    }

    /// Waits until the others have replaced a leader that is cut off.
    /// - Parameter side: the servers that are cut off with it.
    func replace(_ leader: Int, with side: [Int] = []) async throws {
        let target = target
        let term = target.term(of: leader)
        let isReplaced = { target.leaders.first.map(target.term) ?? 0 > term }
        maybeRestartServer()
        if !isReplaced() { try await wait(.milliseconds(1500), until: isReplaced) }
        // Slow down the new leader's takeover, while clients send requests to both leaders.
        if dice.chance(0.25), let successor = target.leaders.first, successor != leader {
            let links = messages.isBlocked
            if dice.chance(0.5) { try await waitBriefly() }
            try await restrict(successor, excluding: side + [leader])
            try await complete(.any, at: leader)
            messages.isBlocked = links
            say("the earlier partition returns")
        }
        try await probe(side)
    }

    // MARK: - Elections

    /// The other running voters whose logs are no more up to date than the candidate's.
    private func supporters(of candidate: Int, without excluded: [Int]) -> [Int] {
        guard let end = target.view(of: candidate)?.logEnd else { return [] }
        return target.voters(for: candidate).filter { voter in
            voter != candidate && !excluded.contains(voter) && target.runs(voter)
                && target.view(of: voter).map { $0.logEnd <= end } == true
        }
    }

    func canWin(_ candidate: Int, without excluded: [Int]) -> Bool {
        supporters(of: candidate, without: excluded).count >= target.voters(for: candidate).count / 2
    }

    /// Makes a server start an election. If it wins, this returns before its first heartbeats arrive.
    func elect(_ candidate: Int, excluding excluded: [Int], asksAll: Bool = false) async throws {
        let target = target
        let canWin = canWin(candidate, without: excluded)
        let needed = dice.sample(
            target.voters(for: candidate).count / 2, of: supporters(of: candidate, without: excluded))
        let others = target.others(than: candidate).filter { !excluded.contains($0) && !needed.contains($0) }
        let more = dice.some(of: others, asksAll || !canWin ? 1 : dice.pick(0, 0.5, 1))
        connect(candidate, to: needed + more, from: needed + dice.some(of: more, dice.pick(1, 1, 0.5)))
        try await startElection(at: candidate)
        releaseLate(dice.pick(0, 0.5, 1)) { $0.message.receiver == candidate }
        maybeRestartServer()
        let hasWon = { target.leaders.first == candidate }
        if !hasWon() { try await wait(.milliseconds(50), until: hasWon) }
        guard canWin, !hasWon() else { return }
        // Try again, because the candidate's first attempt may have used a stale term.
        try await startElection(at: candidate)
        if !hasWon() { try await wait(.milliseconds(50), until: hasWon) }
        guard !hasWon(), dice.chance(0.7) else { return }
        // Voters may refuse until their own election timeouts expire, so cut off the old leaders and let anyone win.
        let former = target.leaders + excluded
        let term = target.leaders.first.map(target.term) ?? 0
        say("all servers except \(names(former.uniqued())) are connected")
        messages.isBlocked = { sender, receiver, _ in former.contains(sender) != former.contains(receiver) }
        try await wait(.seconds(2)) { target.leaders.first.map(target.term) ?? 0 > term }
    }

    /// Waits until a server starts an election, and delays the others' elections as far as the fault model allows.
    func startElection(at candidate: Int) async throws {
        let target = target
        let term = target.term(of: candidate)
        let isBlocked = messages.isBlocked
        // A leader's requests would reset the candidate's timer.
        messages.isBlocked = { sender, receiver, isReply in
            !isReply && receiver == candidate && target.leads(sender) || isBlocked(sender, receiver, isReply)
        }
        switch model.clocks {
        case .slowFollowers:
            slowed = target.others(than: candidate).filter { !target.leads($0) }
            for server in slowed { world.setClockRate(0.02, of: server) }
        case .bounded(let error):
            for server in target.servers { world.setClockRate(server == candidate ? 1 + error : 1 - error, of: server) }
        }
        try await wait(.milliseconds(1500)) {
            target.view(of: candidate).map { $0.term > term && $0.role != .follower } == true
        }
        restoreClocks()
    }

    // MARK: - Clocks

    func restoreClocks() {
        for server in slowed { world.setClockRate(1, of: server) }
        slowed = []
    }

    /// A lease is most at risk if the leader's clock is slow and all others are fast.
    private func skewClocks(against leader: Int) {
        guard case .bounded(let error) = model.clocks, dice.chance(0.7) else { return }
        for server in target.servers { world.setClockRate(server == leader ? 1 - error : 1 + error, of: server) }
    }
}
