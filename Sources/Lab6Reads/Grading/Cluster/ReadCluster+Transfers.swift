import Harness
import LabKit

// Leadership is handed over: Lab 6B.

extension ReadCluster {
    /// Has a leader hand over to a server that hears it, and has all entries or can have them at once.
    /// - Parameters:
    ///   - leader: who is asked to.
    ///   - successor: who is to lead.
    ///   - limit: how long that may take.
    ///   - hasHappened: what to wait for; by default that the successor leads.
    /// - Throws: `tooSlow` if that takes longer, and `notHandedOver` if it has not happened 5 s after that.
    public func handOver(
        from leader: Int, to successor: Int, within limit: Duration = .milliseconds(500),
        until hasHappened: (() -> Bool)? = nil
    ) async throws {
        let (start, wasLeader) = (world.now, servers.status(of: leader)?.isLeader == true)
        transferLeadership(from: leader, to: successor)
        let hasHappened = hasHappened ?? { self.servers.status(of: successor)?.isLeader == true }
        let grace = Duration.seconds(5)
        world.enforces(limit, .tooSlow)
        world.enforces(grace, .notHandedOver)
        if try await wait(within: limit, until: hasHappened) { return }
        guard wasLeader else {
            throw world.endScenario(
                with: LabFailure(
                    .unstableTerm, nodes: [leader], section: "5.2",
                    message: """
                        S\(leader) was to hand its leadership over to S\(successor), but had already lost it, though a \
                        majority could reach it. \(situation)
                        """))
        }
        let (term, situation) = (servers.inspect(leader)?.term, situation)
        let isLate = try await wait(within: grace, until: hasHappened)
        let outcome = isLate ? "It took \((world.now - start).inMilliseconds) ms" : "Nor does it 5 s after that"
        var failure = LabFailure(
            isLate ? .tooSlow : .notHandedOver, nodes: [leader, successor], term: term,
            message: """
                S\(leader) was asked to hand its leadership over to S\(successor), which it could reach. \
                \(limit.inMilliseconds) ms later S\(successor) doesn't lead. \(situation) \(outcome).
                """,
            question: """
                The leader tells its successor to stand for election at once. Has that one all entries by then, also \
                if clients write all the time? And who refuses its vote because it has just heard the leader: how can \
                it know that the leader wishes so? And does the leader wait for an answer of somebody who may be down?
                """)
        failure.lastEvent = start + limit
        guard isLate else { throw failure }
        try world.report(failure)
    }

    /// A leader hands over while eight clients write all the time.
    public func handOverWhileClientsWrite(from leader: Int) async throws {
        let writers = (0..<8).map { _ in makeClient() }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (number, writer) in writers.enumerated() {
                group.addTask { for _ in 0..<40 { try await writer.put("x\(number)", "1") } }
            }
            try await sleep(for: .milliseconds(50))
            try await handOver(from: leader, to: others(than: leader)[0])
            try await group.waitForAll()
        }
    }

    /// A leader hands over, while a third server hears nothing of it, and can't be heard. Nobody needs that one, and a
    /// call may take seconds to tell that there is no answer.
    public func handOverPastASilentServer(from leader: Int) async throws {
        let (successor, silent) = (others(than: leader)[0], others(than: leader)[1])
        let silence = [
            messages.drop(.requests(from: [silent], to: Set(0..<size))),
            messages.hold(.requests(from: [leader], to: [silent])),
        ]
        try await handOver(from: leader, to: successor, within: .seconds(2))
        for rule in silence { rule.end() }
    }

    /// While a leader begins to hand over, another's request for votes reaches those that it has released. It doesn't
    /// hear yet that they are, and is cut off.
    public func standDuringATransfer(from leader: Int) async throws {
        try await defyARival(of: leader) { rival in
            let successor = self.others(than: leader).first { $0 != rival }!
            self.messages.hold(.replies(from: Set(self.others(than: leader)), to: [leader]))
            self.transferLeadership(from: leader, to: successor)
            try await self.sleep(for: self.latency * 1.5)
        }
    }

    /// A leader hands over, and two voters hear so late that they are released that there is a new leader already.
    public func handOverWithLateReleases(from leader: Int) async throws {
        let others = others(than: leader)
        let late = messages.hold(.requests(from: [leader], to: Set(others.suffix(2))))
        transferLeadership(from: leader, to: others[0])
        // The other votes are enough. Who waits for more has not handed over, and there is nothing to see.
        try await wait(within: .milliseconds(500)) { self.servers.status(of: others[0])?.isLeader == true }
        try await sleep(for: latency * 4)
        late.end()
        try await sleep(for: latency * 4)
    }

    /// A leader tells one server to stand for election, and then another, which does. The first hears of it when there
    /// is a new leader, and must not stand any more.
    public func handOverTwice(from leader: Int) async throws {
        let (hasty, successor) = (others(than: leader)[0], others(than: leader)[1])
        try await waitForQuiet()
        let late = messages.hold(.requests(from: [leader], to: [hasty]))
        transferLeadership(from: leader, to: hasty)
        try await sleep(for: .milliseconds(120))
        transferLeadership(from: leader, to: successor)
        let isHandedOver = try await wait(within: .milliseconds(200)) {
            self.servers.status(of: successor)?.isLeader == true
        }
        try await sleep(for: latency * 4)
        late.end()
        guard isHandedOver else { return }
        let term = servers.status(of: successor)?.term ?? 0
        try await expectToLeadOn(
            successor, for: .milliseconds(500), despite: hasty,
            "heard late what S\(leader) had sent it as the leader of the term before")
        // A lost leadership is only a slip, but a vote of a server that has confirmed a lease is unsafe.
        guard let state = servers.inspect(hasty), state.term > term, state.votedFor == hasty,
            servers.status(of: successor)?.term != term
        else { return }
        throw LabFailure(
            .leasePromiseBroken, nodes: [hasty, successor], term: state.term, section: "5.2",
            message: """
                S\(hasty) voted for itself while S\(successor), which it had just confirmed, could hold a lease. It \
                had received a late message of a transfer by S\(leader), the leader of an earlier term.
                """,
            question: "Does a server compare the term of a transfer's message with its current term?")
    }

    /// A leader hands over while a write is under way. All others have its entry, and only the successor doesn't, which
    /// can't win without it, though the leader knows of nothing committed that it lacks.
    public func handOverDuringAWrite() async throws {
        let writer = makeClient()
        let leader = try await settle(writer, "begin")
        let (successor, voters) = (others(than: leader)[0], others(than: leader).dropFirst())
        try await waitForQuiet()
        let last = servers.inspect(leader)?.lastIndex ?? 0
        let lost = messages.drop(.requests(from: [leader], to: [successor]))
        let late = messages.delay(.replies(from: Set(voters), to: [leader]), by: latency * 4)
        async let write: Void = writer.put("x", "under way")
        try await wait(within: .milliseconds(100)) {
            voters.allSatisfy { self.servers.inspect($0)?.lastIndex ?? 0 > last }
        }
        // Now they answer.
        try await sleep(for: latency / 5)
        for rule in [lost, late] { rule.end() }
        try await handOver(from: leader, to: successor)
        try await write
    }

    /// A leader hands over to a server that hears nothing of it, and is elected all the same, since the others are
    /// released. That one begins to hand over itself, to a server that is down, and hears only now what the first has
    /// sent. It was about another term's lease.
    public func hearLateOfATransfer() async throws {
        let leader = try await settle(makeClient(), "1")
        let (successor, dead) = (others(than: leader)[0], others(than: leader)[1])
        let late = messages.hold(.requests(from: [leader], to: [successor]))
        transferLeadership(from: leader, to: successor)
        let isElected = try await wait(within: .seconds(2)) { self.servers.status(of: successor)?.isLeader == true }
        guard isElected else { return late.end() }
        servers.crash(dead)
        transferLeadership(from: successor, to: dead)
        try await sleep(for: latency * 4)
        late.end()
        try await sleep(for: latency * 4)
        try await defyARival(of: successor)
        servers.start(dead)
    }

    /// A leader hands over, and has its leadership back at once the same way. Then its first successor stands for
    /// election again, and this time nobody wishes it.
    public func defyAFormerSuccessor() async throws {
        let leader = try await settle(makeClient(), "1")
        let former = others(than: leader)[0]
        try await handOver(from: leader, to: former)
        try await makeClient().put("x", "2")
        try await handOver(from: former, to: leader)
        try await defyARival(of: leader, standing: former)
    }

    /// A leader begins to hand over to a server that lacks an entry, and is deposed by another before that one has it.
    /// Later it leads again, and must take writes like any leader.
    /// - Throws: `notRecovered`.
    public func leadAgainAfterABrokenTransfer() async throws {
        let writer = makeClient()
        let leader = try await settle(writer, "begin")
        let (successor, rival) = (others(than: leader)[0], others(than: leader)[1])
        messages.drop(.requests(from: [leader], to: [successor]))
        messages.drop(.requests(from: [successor], to: Set(0..<size)))
        try await writer.put("x", "not for all")
        try await waitForQuiet()
        messages.drop(.requests(from: [leader], to: [rival]))
        let candidacy = messages.hold(.requests(from: [rival], to: Set(0..<size)))
        try await waitForCandidacy(of: rival, after: leader)
        transferLeadership(from: leader, to: successor)
        try await sleep(for: latency * 1.5)
        candidacy.end()
        try await wait(within: .milliseconds(500)) { servers.status(of: leader)?.isLeader == false }
        try await sleep(for: .milliseconds(200))
        messages.endAll()

        let next = try await settle(writer, "between")
        if next != leader { try await handOver(from: next, to: leader) }
        try await expectToTakeWrites(
            leader,
            though: """
                began to hand over to S\(successor), which lacked an entry, and was deposed before that one had it
                """,
            question: """
                What does a leader do otherwise while it hands over, and what ends that if it is deposed meanwhile?
                """)
    }
}
