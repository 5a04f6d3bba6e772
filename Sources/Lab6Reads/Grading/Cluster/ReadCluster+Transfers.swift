import Harness
import LabKit

// Lab 6B: scenarios with leadership transfer.

extension ReadCluster {
    /// Asks a leader to transfer leadership to a reachable server that is up to date or can catch up at once.
    /// - Parameters:
    ///   - leader: the current leader.
    ///   - successor: the server that should become the leader.
    ///   - limit: the time limit.
    ///   - hasHappened: the condition to wait for; by default, that the successor is the leader.
    /// - Throws: `tooSlow` if it takes longer, and `notHandedOver` if it has not happened 5 s after the limit.
    package func handOver(
        from leader: Int, to successor: Int, within limit: Duration = .milliseconds(500),
        until hasHappened: (() -> Bool)? = nil
    ) async throws {
        let start = world.now
        let wasLeader = servers.status(of: leader)?.isLeader == true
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
                        S\(leader) was about to transfer leadership to S\(successor), but had already lost it, \
                        although it could reach a majority. \(situation)
                        """))
        }
        let term = servers.inspect(leader)?.term
        let situation = situation
        let isLate = try await wait(within: grace, until: hasHappened)
        let outcome =
            isLate ? "It took \((world.now - start).inMilliseconds) ms" : "It was still not the leader 5 s after that"
        var failure = LabFailure(
            isLate ? .tooSlow : .notHandedOver, nodes: [leader, successor], term: term,
            message: """
                S\(leader) was asked to transfer leadership to S\(successor), which it could reach, but \
                \(limit.inMilliseconds) ms later S\(successor) was not the leader. \(situation) \(outcome).
                """,
            question: """
                If no TimeoutNow follows the test's call, does the server's transferLeadership(to:) have exactly the \
                contract's signature, without async? Does the leader refuse new commands and bring the successor up to \
                date before it sends TimeoutNow? Do voters know that this election is a transfer, so that they may \
                vote? Does the leader avoid waiting for a server that may be down?
                """)
        failure.lastEvent = start + limit
        guard isLate else { throw failure }
        try world.report(failure)
    }

    /// Transfers leadership while eight clients keep writing.
    package func handOverWhileClientsWrite(from leader: Int) async throws {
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

    /// Transfers leadership while a third server is unreachable. That server is not needed, and a call to it may take
    /// seconds to fail.
    package func handOverPastASilentServer(from leader: Int) async throws {
        let (successor, silent) = (others(than: leader)[0], others(than: leader)[1])
        let silence = [
            messages.drop(.requests(from: [silent], to: Set(0..<size))),
            messages.hold(.requests(from: [leader], to: [silent])),
        ]
        try await handOver(from: leader, to: successor, within: .seconds(2))
        for rule in silence { rule.end() }
    }

    /// Delivers a rival's vote requests just after a transfer has released the voters from their lease promises. The
    /// leader receives no replies, and is then cut off.
    package func standDuringATransfer(from leader: Int) async throws {
        try await defyARival(of: leader) { rival in
            let successor = self.others(than: leader).first { $0 != rival }!
            self.messages.hold(.replies(from: Set(self.others(than: leader)), to: [leader]))
            self.transferLeadership(from: leader, to: successor)
            try await self.sleep(for: self.latency * 1.5)
        }
    }

    /// Transfers leadership, and delays the old leader's messages to two voters until there is a new leader.
    package func handOverWithLateReleases(from leader: Int) async throws {
        let lateMessages = world.mark("a transfer's messages reach two voters after the election")
        let others = others(than: leader)
        let late = messages.hold(.requests(from: [leader], to: Set(others.suffix(2))))
        transferLeadership(from: leader, to: others[0])
        // The other votes are enough. A solution that waits for more does not reach this case.
        let isElected = try await wait(within: .milliseconds(500)) {
            self.servers.status(of: others[0])?.isLeader == true
        }
        try await sleep(for: latency * 4)
        lateMessages.reach(if: isElected && late.heldCount > 0)
        late.end()
        try await sleep(for: latency * 4)
    }

    /// Transfers leadership during a write. Only the successor lacks the entry, and cannot win without it, although the
    /// leader does not yet know that the entry is committed.
    package func handOverDuringAWrite() async throws {
        let writer = makeClient()
        let leader = try await settle(writer, "begin")
        let successor = others(than: leader)[0]
        let voters = others(than: leader).dropFirst()
        try await waitForQuiet()
        let last = servers.inspect(leader)?.lastIndex ?? 0
        let lost = messages.drop(.requests(from: [leader], to: [successor]))
        let late = messages.delay(.replies(from: Set(voters), to: [leader]), by: latency * 4)
        async let write: Void = writer.put("x", "under way")
        try await wait(within: .milliseconds(100)) {
            voters.allSatisfy { self.servers.inspect($0)?.lastIndex ?? 0 > last }
        }
        // Give the voters time to send their replies while the delay still applies.
        try await sleep(for: latency / 5)
        for rule in [lost, late] { rule.end() }
        try await handOver(from: leader, to: successor)
        try await write
    }

    /// Holds a transfer's messages to the successor, which is elected anyway. The successor starts its own transfer to
    /// a crashed server, and then receives the old messages. They must not affect the lease of the new term.
    package func hearLateOfATransfer() async throws {
        let lateMessages = world.mark("messages of an earlier transfer reach a leader during its own transfer")
        let leader = try await settle(makeClient(), "1")
        let (successor, dead) = (others(than: leader)[0], others(than: leader)[1])
        let late = messages.hold(.requests(from: [leader], to: [successor]))
        transferLeadership(from: leader, to: successor)
        var isElected = try await wait(within: .seconds(2)) { self.servers.status(of: successor)?.isLeader == true }
        // The successor wins unaided only if the leader sends each voter a message that releases its promise.
        if !isElected { isElected = try await electWithoutATransfer(successor) }
        guard isElected else { return late.end() }
        servers.crash(dead)
        transferLeadership(from: successor, to: dead)
        try await sleep(for: latency * 4)
        lateMessages.reach(if: late.heldCount > 0)
        late.end()
        try await sleep(for: latency * 4)
        try await defyARival(of: successor)
        servers.start(dead)
    }

    /// Keeps all other servers from reaching each other, so that only this one can be elected.
    /// - Returns: whether it is the leader afterwards.
    private func electWithoutATransfer(_ server: Int) async throws -> Bool {
        let others = Set(others(than: server))
        let unheard = messages.drop(.requests(from: others, to: others))
        defer { unheard.end() }
        guard try await wait(within: .seconds(10), until: { servers.status(of: server)?.isLeader == true }) else {
            return false
        }
        return try await settle(makeClient(), "1") == server
    }

    /// Transfers leadership away and straight back. Then the first successor starts another election, which is not part
    /// of a transfer.
    package func defyAFormerSuccessor() async throws {
        let leader = try await settle(makeClient(), "1")
        let former = others(than: leader)[0]
        try await handOver(from: leader, to: former)
        try await makeClient().put("x", "2")
        try await handOver(from: former, to: leader)
        try await defyARival(of: leader, standing: former)
    }

    /// Deposes a leader during a transfer to a server that lacks an entry. When that leader is elected again, it must
    /// accept writes.
    /// - Throws: `notRecovered`.
    package func leadAgainAfterABrokenTransfer() async throws {
        let interruption = world.mark("a leader is deposed during a transfer")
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
        let hasSteppedDown = { self.servers.status(of: leader)?.isLeader == false }
        var isDeposed = try await wait(within: .milliseconds(500), until: hasSteppedDown)
        if !isDeposed {
            // This leader ignores the rival. Silence it, and keep it in a transfer until the others have replaced it.
            messages.drop(.requests(from: [leader], to: Set(0..<size)))
            for _ in 0..<50 where !isDeposed {
                transferLeadership(from: leader, to: successor)
                isDeposed = try await wait(within: .milliseconds(100), until: hasSteppedDown)
            }
        }
        interruption.reach(if: isDeposed)
        try await sleep(for: .milliseconds(200))
        messages.endAll()

        let next = try await settle(writer, "between")
        if next != leader { try await handOver(from: next, to: leader) }
        let event: String = isDeposed ? "was deposed during" : "was asked for"
        try await expectToTakeWrites(
            leader,
            though: "\(event) a transfer to S\(successor), which still lacked an entry",
            question: """
                Does a leader that is deposed during a transfer end the transfer, so that it accepts commands in a \
                later term?
                """)
    }
}
