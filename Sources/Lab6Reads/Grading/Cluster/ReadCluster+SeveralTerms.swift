import Harness
import LabKit

// Scenarios in which state from one term must not be used in another.

extension ReadCluster {
    /// Deposes a leader that has answered gets, and elects it again after its successor crashes.
    ///
    /// The re-elected leader must learn the commit index afresh. Gets from its earlier term still wait for indexes
    /// beyond the end of its truncated log, and must not block new requests.
    package func readAtALeaderThatReturns(by mode: ReadMode) async throws {
        let reelection = world.mark("a deposed leader is elected again")
        let writer = makeClient()
        let leader = try await settle(writer, "1")
        try await makeClient(mode, nearest: leader).expect("1", at: "x")
        let others = others(than: leader)
        servers.partition([[leader], others])
        setReach(of: writer, to: others)
        let stranded = (0..<30).map { _ in makeClient(nearest: leader) }
        for client in stranded { setReach(of: client, to: [leader]) }
        let readings = stranded.map { $0.begin("x") }
        try await writer.put("x", "2")
        // Retries by these clients would make the log longer.
        for client in stranded { setReach(of: client, to: []) }
        heal([writer])
        let successor = try await settle(writer, "3")
        try await crash(successor, afterCommitting: "4", for: writer)
        // Drop the other servers' requests, so that only the old leader can be elected.
        let unheard = messages.drop(.requests(from: Set(others), to: Set(0..<size)))
        var isElected = try await wait(within: .seconds(10)) { servers.status(of: leader)?.isLeader == true }
        if !isElected { isElected = try await servers.forceElection(of: leader) }
        reelection.reach(if: isElected)
        unheard.end()
        try await expect(makeClient(mode, nearest: leader).begin("x"), "4")
        try await expectToTakeWrites(
            leader, though: "was cut off and deposed while clients read through its log",
            question: """
                Can a request that waits for a high index from S\(leader)'s earlier term block a request that waits \
                for a lower index?
                """)
        servers.start(successor)
        heal(stranded)
        try await wait(within: .seconds(5)) { readings.allSatisfy { $0.value != nil } }
    }

    /// Checks that a re-elected leader completes a write.
    /// - Parameters:
    ///   - past: what happened to the leader, as a phrase that follows its name.
    ///   - question: what the student should check.
    /// - Throws: `notRecovered`.
    func expectToTakeWrites(_ leader: Int, though past: String, question: String) async throws {
        let writer = makeClient(nearest: leader)
        world.enforces(.seconds(5), .notRecovered)
        guard try await !world.ends(within: .seconds(5), { try await writer.put("x", "again") }) else { return }
        let role: String = servers.status(of: leader)?.isLeader == true ? "the leader" : "not the leader"
        throw LabFailure(
            .notRecovered, nodes: [leader], term: servers.inspect(leader)?.term, section: "8",
            message: """
                S\(leader) \(past). It is \(role) now, and reaches a majority. A new client's put has not returned \
                after 5 s. \(situation)
                """,
            question: question)
    }

    /// Sends gets to a new leader that does not know that it was deposed.
    ///
    /// While they wait, the server starts to follow its successor and receives the first new write, but not the second.
    /// It is then in the same term as all others, but was never the leader of that term. The entry that it appended to
    /// learn the commit index has been overwritten.
    package func readWhileALeaderBeginsToFollow() async throws {
        let staleLeader = world.mark("gets are sent to a new leader that is already deposed")
        let writer = makeClient()
        let first = try await settle(writer, "1")
        servers.crash(first)
        guard let leader = try await servers.waitForLeader(among: others(than: first), within: .seconds(5)) else {
            return
        }
        servers.start(first)
        for reading in try await beginGets(by: [.clientDriven, .readIndex], atDeposed: leader, writer) {
            try await expect(reading, "3")
        }
        staleLeader.reach()
    }

    /// Transfers leadership away and straight back. No majority answers the leader in its new term, so it has no lease,
    /// however slow its clock is. Then it is deposed, and gets arrive as in `readWhileALeaderBeginsToFollow`.
    /// - Parameter isAnswered: whether one follower answers, and another's reply from the earlier term arrives late.
    /// - Throws: `staleRead`.
    package func readAtALeaderThatIsBackAtOnce(isAnswered: Bool) async throws {
        // In a shrunk run with fewer servers, one reply would be a majority, and give the leader a lease.
        guard world.serversLeftOut == 0 else { return }
        let roundTrip = world.mark("leadership is transferred away and straight back")
        let unconfirmed: Mark = world.mark("a get reaches a leader that no majority has answered")
        defer { messages.endAll() }
        let writer = makeClient()
        let leader = try await settle(writer, "1")
        let others = others(than: leader)
        let (between, slow) = (others[0], others[1])
        let old = messages.hold(.replies(from: [slow], to: [leader]))
        try await wait(within: heartbeatLimit) { old.heldCount > 0 }
        // Let the follower's later replies bypass the hold.
        messages.delay(.replies(from: [slow], to: [leader]), by: .zero)
        for (from, to) in [(leader, between), (between, leader)] {
            transferLeadership(from: from, to: to)
            // A solution that waits for the held reply does not reach this case.
            guard try await wait(within: .milliseconds(500), until: { servers.status(of: to)?.isLeader == true })
            else { return }
        }
        roundTrip.reach()
        let silent = Set(others.dropFirst(isAnswered ? 1 : 0))
        messages.drop(.replies(from: silent, to: [leader]))
        // A follower may answer with a request of its own.
        messages.drop(.requests(from: silent, to: [leader]))
        if isAnswered { try await waitForAnswers(1, of: between, to: leader) }
        // Make a wrongly held lease last until another leader is elected.
        servers.setClockRate(0.02, of: leader)
        try await sleep(for: latency * 2.2)
        // If a majority has answered after all, the lease is valid. Stop, because drift this large breaks even a
        // correct lease.
        if let state = servers.inspect(leader), state.lastTerm == state.term, state.commitIndex == state.lastIndex {
            return servers.setClockRate(1, of: leader)
        }
        unconfirmed.reach()
        if isAnswered { old.end() }
        let reading = try await beginGets(by: [.lease], atDeposed: leader, writer)[0]
        servers.setClockRate(1, of: leader)
        do {
            try await expect(reading, "3")
        } catch var failure as LabFailure where failure.kind == .staleRead {
            failure.message = """
                S\(leader) transferred its leadership and was elected again at once. No majority answered it in its \
                new term, so it had no lease, however slow its clock was. \(failure.message)
                """
            failure.question = """
                Does a new leader discard the confirmation times from its earlier term? Does it ignore late replies to \
                requests from that term?
                """
            throw failure
        }
    }

    /// Drops a new leader's requests while the others write '2' and '3' to 'x'. Then starts gets at that leader, and
    /// delivers the first write to it. Ends all message rules before it returns.
    private func beginGets(
        by modes: [ReadMode], atDeposed leader: Int, _ writer: ReadClient<Clerk>
    ) async throws -> [Reading] {
        let others = Set(others(than: leader))
        messages.drop(.requests(from: [leader], to: others))
        let late = messages.hold(.requests(from: others, to: [leader]))
        setReach(of: writer, to: others.sorted())
        try await writer.put("x", "2")
        // The next heartbeats announce that the write is committed.
        for _ in 0..<2 { try await waitForQuiet() }
        messages.drop(.requests(from: others, to: [leader]))
        try await writer.put("x", "3")
        let readings = modes.map { makeClient($0, nearest: leader).begin("x") }
        try await sleep(for: latency * 4)
        late.release()
        try await sleep(for: latency * 10)
        messages.endAll()
        setReach(of: writer, to: Array(0..<size))
        return readings
    }
}
