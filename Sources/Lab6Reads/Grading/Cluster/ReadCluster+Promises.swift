import Harness
import LabKit

// Lab 6B: a follower must not start an election during a lease. An early election alone proves nothing, so a scenario
// that sees one repeats the situation with the leader cut off, and uses a get to show that the lease is still in use.

extension ReadCluster {
    /// Checks that a restarted server waits out a full lease before it starts an election, because it may have
    /// confirmed one just before the crash.
    ///
    /// The scenario measures the lease by cutting off a leader. Then it repeatedly restarts all servers in isolation.
    /// - Throws: `leasePromiseBroken`.
    package func expectPatienceAfterStarts() async throws {
        let leader = try await settle(makeClient(), "1")
        let reader = try await makeLeaseReader(leader, "1")
        try await waitForQuiet()
        servers.partition((0..<size).map { [$0] })
        setReach(of: reader, to: [leader])
        let lease = try await lengthOfLease(reader)
        let shortest = lease * ((1 + clockError) / (1 - clockError))
        for _ in 0..<6 {
            for server in 0..<size { servers.restart(server) }
            let terms = (0..<size).map { servers.inspect($0)?.term ?? 0 }
            let hasStood = { (0..<self.size).contains { self.servers.inspect($0)?.term ?? 0 > terms[$0] } }
            guard try await wait(within: shortest, until: hasStood) else { continue }
            world.hint(
                """
                a lease lasted \(lease.inMilliseconds) ms, so a server that may have confirmed it must wait \
                \(shortest.inMilliseconds) ms after a restart. One started an election sooner.
                """)
            heal([reader])
            for _ in 0..<6 { try await restartFollowersDuringALease() }
            return
        }
        heal([reader])
    }

    /// Restarts all followers just after they have confirmed the leader, with the worst allowed clocks.
    private func restartFollowersDuringALease() async throws {
        let leader = try await settle(makeClient(), "1")
        let reader = try await makeLeaseReader(leader, "1")
        try await waitForQuiet()
        let followers = followers(of: leader)
        setClockRates(of: leader, 1 - clockError, andOthers: 1 + clockError)
        servers.partition((0..<size).map { [$0] })
        for follower in followers { servers.restart(follower) }
        try await expectNoCandidate(
            among: followers, duringLeaseOf: leader, reader, after: "it restarted",
            question: """
                Does a server wait as long after a restart as after a heartbeat? Is the lease short enough if the \
                leader's clock is slow and a voter's clock is fast?
                """)
        setClockRates(of: leader, 1, andOthers: 1)
        heal([reader])
    }

    /// Starts a transfer to one server, and then completes a transfer to another. The first server receives its message
    /// only after the election, and must ignore it.
    package func handOverTwice(from leader: Int) async throws {
        let secondTransfer = world.mark("a second transfer completes while the first is delayed")
        guard let (hasty, successor, deliver) = try await overtakeATransfer(from: leader) else { return }
        deliver()
        secondTransfer.reach()
        let term = servers.status(of: successor)?.term ?? 0
        try await expectToLeadOn(
            successor, for: .milliseconds(500), despite: hasty,
            "received a late message from S\(leader), the leader of the previous term")
        // Losing leadership is only a minor violation, but it is unsafe for a server to vote during a lease that it
        // confirmed.
        guard hasVotedForItself(hasty, after: term), servers.status(of: successor)?.term != term else { return }
        world.hint("a server started an election soon after it received a transfer message of an earlier term.")
        try await deliverATransferDuringALease()
    }

    /// Delivers a transfer's messages while the leader of a later term is cut off, and still has its lease.
    /// - Parameter asCopies: whether they are copies from a completed transfer. That also tests a leader that needs a
    ///   reply before it lets its successor start.
    package func deliverATransferDuringALease(asCopies: Bool = false) async throws {
        let delivery: Mark? =
            asCopies ? world.mark("copies of an old transfer arrive during a lease") : nil
        let first = try await settle(makeClient(), "1")
        let transfer: LateTransfer? =
            asCopies ? try await completeTwoTransfers(from: first) : try await overtakeATransfer(from: first)
        guard let (hasty, leader, deliver) = transfer else { return }
        let reader = try await makeLeaseReader(leader, "1")
        let followers = followers(of: leader).filter { $0 == hasty }
        servers.partition([[leader], others(than: leader)])
        deliver()
        let hadLease: Bool = try await expectNoCandidate(
            among: followers, duringLeaseOf: leader, reader,
            after: "it received a late transfer message from S\(first), the leader of an earlier term",
            question: "Does a server ignore a transfer message whose term is not its current term?")
        delivery?.reach(if: hadLease && !followers.isEmpty)
        heal([reader])
    }

    /// The first and the second successor, and a function that delivers the first transfer's messages.
    typealias LateTransfer = (hasty: Int, successor: Int, deliver: () -> Void)

    /// Holds a transfer's messages to one server, and completes a transfer to another.
    /// - Returns: nil if the second transfer did not complete.
    private func overtakeATransfer(from leader: Int) async throws -> LateTransfer? {
        let (hasty, successor) = (others(than: leader)[0], others(than: leader)[1])
        try await waitForQuiet()
        servers.setClockRate(0.01, of: hasty)
        let late = messages.hold(.requests(from: [leader], to: [hasty]))
        transferLeadership(from: leader, to: hasty)
        try await sleep(for: .milliseconds(120))
        // A leader may ignore the call until it has abandoned the first transfer.
        var isHandedOver: Bool = false
        for _ in 0..<8 where !isHandedOver {
            transferLeadership(from: leader, to: successor)
            isHandedOver = try await wait(within: .milliseconds(500)) {
                self.servers.status(of: successor)?.isLeader == true
            }
        }
        servers.setClockRate(1, of: hasty)
        try await sleep(for: latency * 4)
        if isHandedOver { return (hasty, successor, late.end) }
        late.end()
        return nil
    }

    /// Keeps reading at a cut-off leader until its lease expires, and checks that no follower starts an election
    /// meanwhile.
    /// - Parameter event: what happened to the followers, as a clause that follows "after".
    /// - Throws: `leasePromiseBroken`.
    /// - Returns: whether the leader had a lease at first.
    @discardableResult
    private func expectNoCandidate(
        among followers: [Int], duringLeaseOf leader: Int, _ reader: ReadClient<Clerk>, after event: String,
        question: String
    ) async throws -> Bool {
        let term = servers.inspect(leader)?.term ?? 0
        let start = world.now
        setReach(of: reader, to: [leader])
        while world.now - start < .seconds(2) {
            let candidate = followers.first { hasVotedForItself($0, after: term) }
            let reading = reader.begin("x")
            guard try await wait(within: .milliseconds(50), until: { reading.value != nil }) else {
                return reading.start > start
            }
            guard let candidate else { continue }
            throw LabFailure(
                .leasePromiseBroken, nodes: [candidate, leader], term: term, section: "5.2",
                message: """
                    S\(candidate) followed S\(leader), and voted for itself in a newer term within \
                    \((reading.start - start).inMilliseconds) ms after \(event). S\(leader) was cut off, and still \
                    answered a later get by lease. No clock was wrong by more than \((clockError * 100).formatted()) %.
                    """,
                question: question)
        }
        return true
    }

    /// The servers that are followers in the term of a leader. There are none if it is no longer the leader.
    private func followers(of leader: Int) -> [Int] {
        guard let state = servers.inspect(leader), state.role == .leader else { return [] }
        return others(than: leader).filter { server in
            servers.inspect(server).map { $0.role == .follower && $0.term == state.term } ?? false
        }
    }

    private func hasVotedForItself(_ server: Int, after term: Int) -> Bool {
        servers.inspect(server).map { $0.term > term && $0.votedFor == server } ?? false
    }
}
