import LabRPC
import SimulatedWorld

// The moves that send client requests while a group has no leader or is changing leaders.
extension Adversary {
    /// Denies the group a quorum for up to 20 s, to catch clients that stop retrying.
    func outage() async throws {
        // Only early in a run, because a client with a long back-off needs the remaining time to finish.
        guard world.now.seconds < 20 else { return }
        try await settle()
        let target: Target = target
        let duration: Duration = .seconds(dice.pick(2, 2, 5, 20))
        say("\(names(target.servers)) have no quorum for \(duration.inSeconds) s")
        if model.crashes, dice.chance(0.7) {
            target.servers.forEach(target.stop)
        } else {
            messages.isBlocked = { sender, receiver, _ in
                sender != receiver && (target.contains(sender) || target.contains(receiver))
            }
        }
        for _ in 0..<dice.number(in: 1...3) { work(anyServer(), dice.pick(.write, .write, .any)) }
        try await wait(duration)
        try await settle()
    }

    /// Makes a losing candidate depose a leader that has pending requests, and then re-elects that leader. Only the
    /// term reveals that its leadership was interrupted.
    func regain() async throws {
        try await settle()
        guard let leader = target.leaders.first, let rival = dice.pick(from: target.others(than: leader)) else {
            return
        }
        connect(rival, to: [leader], from: [])
        for _ in 0..<dice.number(in: 1...3) { work(leader) }
        try await startElection(at: rival)
        try await wait(.milliseconds(50)) { [target] in !target.leads(leader) }
        guard !target.leads(leader) else { return }
        try await elect(leader, excluding: dice.some(of: [rival], 0.5))
        if dice.chance(0.5) { try await restrict(leader) } else { try await serve() }
    }

    /// Deposes a leader after it has replicated some writes, but before it can commit them. The clients receive a
    /// refusal, although the next leader commits their writes.
    func interrupt() async throws {
        let ends: [Int] = targets.map(logEndOfLeader)
        try await settle()
        // Attack the group whose log grew during `settle()`, because it is likely to get the next write too.
        target = dice.pick(from: zip(targets, ends).filter { logEndOfLeader(of: $0) > $1 })?.0 ?? target
        guard let leader = target.leaders.first, target.servers.count > 2 else { return }
        let others: [Int] = target.others(than: leader)
        connect(leader, to: others, from: [])
        for _ in 0..<dice.number(in: 1...3) {
            if let client = steer(.write, to: leader, avoiding: []) { setPatient(true, client) }
        }
        try await waitForRoundTrips(target.servers.count + 3)
        guard let successor = dice.pick(from: others.filter { canWin($0, without: [leader]) }) else { return }
        try await elect(successor, excluding: [leader])
        try await settle()
    }

    /// Delivers reads to a new leader just as it learns that the latest write is committed, to catch a leader that
    /// answers before applying that write.
    func takeOver() async throws {
        try await settle()
        guard let former = target.leaders.first, target.servers.count > 2,
            let successor = dice.pick(from: target.others(than: former).filter { canWin($0, without: [former]) })
        else { return }
        if model.crashes, dice.chance(0.8) { target.restart(successor) }
        try await elect(successor, excluding: [former])
        guard let leader = target.leaders.first, leader != former else { return }
        let number: Int = moveNumber
        let others: [Int] = target.others(than: leader)
        connect(leader, to: others, from: others)
        let target: Target = target
        say("replies to \(world.names[leader]) are held for a moment")
        messages.capture = (
            number, { sender, receiver, isReply in isReply && receiver == leader && target.contains(sender) }
        )
        // The first read may make the leader append an entry of its term.
        steer(.read, to: leader, avoiding: others)
        try await waitForRoundTrips(others.count / 2 + 2)
        messages.meeting = MessageFaults.Meeting(server: leader)
        for _ in 0..<4 { steer(.read, to: leader, avoiding: others) }
        try await waitForRoundTrips(others.count / 2 + 1)
        messages.capture = nil
        releaseLate(1) { $0.move == number }
        messages.endMeeting()
        try await waitForRoundTrips(2)
    }

    /// Tests that a deposed leader does not confirm new reads with old replies. Holds some replies during a follower
    /// read, deposes the leader and starts new reads. Then repeats the follower's requests and releases the replies.
    func replay() async throws {
        try await settle()
        guard let leader = target.leaders.first, target.servers.count > 2 else { return }
        let target: Target = target
        let number: Int = moveNumber
        let others: [Int] = target.others(than: leader)
        let slow: [Int] = dice.sample(others.count / 2, of: others)
        say("replies from \(names(slow)) to \(world.names[leader]) are held for a moment")
        messages.capture = (
            number, { sender, receiver, isReply in isReply && receiver == leader && slow.contains(sender) }
        )
        messages.copying = (number, leader)
        // Start several reads, because only some clients read at a follower.
        for follower in (others + others).prefix(4) {
            steer(.read, to: follower, avoiding: target.others(than: follower))
        }
        try await waitForRoundTrips(others.count + 3)
        messages.capture = nil
        messages.copying = nil
        say("\(world.names[leader]) cannot communicate with the other servers")
        messages.isBlocked = { sender, receiver, _ in (sender == leader) != (receiver == leader) }
        try await wait(.milliseconds(1500)) { target.leaders.first != leader }
        guard let successor = target.leaders.first, successor != leader else { return }
        if let writer = steer(.write, to: successor, avoiding: [leader]) {
            for _ in 0..<others.count + 5 where busyClients.contains(writer) { try await waitForRoundTrips(1) }
        }
        for _ in 0..<3 { steer(.read, to: leader, avoiding: others) }
        try await waitForRoundTrips(others.count + 1)
        for areReplies in [false, true] {
            releaseLate(1) { $0.move == number && $0.message.isReply == areReplies }
            try await waitForRoundTrips(1)
        }
    }

    /// Sends a client request to a candidate, once per term, so that the request races with its election.
    func askIfCandidate(_ server: Int) {
        guard target.contains(server), let view = target.view(of: server), view.role == .candidate,
            candidacies.updateValue(view.term, forKey: server) != view.term
        else { return }
        world.spawn { self.work(server) }
    }

    /// Starts a client request, and briefly blocks the client from the `avoided` servers. No replies are dropped.
    /// - Returns: the client's machine; nil if no client was free, or the lab has none.
    @discardableResult
    private func steer(_ kind: Request, to server: Int, avoiding avoided: [Int]) -> Int? {
        latestClient = nil
        work(server, kind)
        guard let client = latestClient else { return nil }
        messages.detours[client] = MessageFaults.Detour(
            avoided: avoided, losesReplies: false, end: world.now + .milliseconds(300))
        return client
    }

    private func logEndOfLeader(of group: Target) -> Int {
        group.leaders.first.flatMap(group.view)?.logEnd.index ?? 0
    }
}
