import Harness
import LabKit

// Scenarios with new leaders, and with leaders that do not know that they were deposed.

extension ReadCluster {
    /// Runs one client per mode. Each writes in turn, and all read the result.
    package func readInTurn(by modes: [ReadMode]) async throws {
        let clients = modes.map { makeClient($0) }
        for client in clients { try await client.expect("", at: "nobody wrote this") }
        for round in 0..<3 {
            for writer in clients {
                try await writer.put("x", "\(round) ")
                try await writer.append("x", writer.mode.rawValue)
                for reader in clients { try await reader.expect("\(round) \(writer.mode.rawValue)", at: "x") }
            }
        }
    }

    /// Crashes the leader. New clerks must find the next one.
    package func readWithoutTheLeader(by modes: [ReadMode]) async throws {
        let leader = try await settle(makeClient(), "1")
        servers.crash(leader)
        try await readInTurn(by: modes)
        servers.start(leader)
    }

    /// Cuts off the leader and one follower while the others elect a new leader and write.
    ///
    /// A get at those two must return the new value or not return. A write that only the old leader has must still take
    /// effect once its clerk tries another server.
    /// - Parameters:
    ///   - modes: the modes of the gets.
    ///   - strangers: servers that are down until the cut, so the leader has had no reply from them in its term.
    package func readAtADeposedLeader(by modes: [ReadMode], strangers: [Int] = []) async throws {
        let writer = makeClient()
        for server in strangers { servers.crash(server) }
        let leader = try await settle(writer, "1")
        let follower = (1..<size).map { (leader + $0) % size }.first { !strangers.contains($0) }!
        let minority = [leader, follower]
        let majority = others(than: leader).filter { $0 != follower }
        // In each mode, one get waits for a long time, and another begins just before the network heals. The second
        // clerk had to search for the leader, which is not its first server.
        let readers =
            modes.map { makeClient($0, nearest: $0.isAtFollower ? follower : leader) }
            + modes.map { makeClient($0, nearest: $0.isAtFollower ? [follower] : [majority[0], leader, follower]) }
        for reader in readers { try await reader.expect("1", at: "x") }
        let stranded = makeClient(nearest: leader)
        servers.partition([minority, majority])
        for server in strangers { servers.start(server) }
        for client in readers + [stranded] { setReach(of: client, to: minority) }
        // Exempt gets through the log: a server may leave them unanswered until another entry fills their index.
        let askers = Set(readers.filter { $0.mode != .log }.map(\.machine))
        let asked = messages.count(.requests(from: askers, to: Set(minority)))
        let answered = messages.count(.replies(from: Set(minority), to: askers))
        setReach(of: writer, to: majority)
        for number in 1...10 { try await writer.put("x", "1.\(number)") }
        try await writer.put("x", "2")
        var readings = readers.prefix(modes.count).map { $0.begin("x") }
        try await sleep(for: .seconds(1))
        readings += readers.dropFirst(modes.count).map { $0.begin("x") }
        async let write: Void = stranded.put("y", "done")
        try await sleep(for: .milliseconds(20))

        // At first, the minority learns of the new term only from replies, which are slightly delayed.
        let unheard = messages.drop(.requests(from: Set(majority), to: Set(minority)))
        let late = messages.delay(.replies(from: Set(majority), to: Set(minority)), by: .milliseconds(1))
        servers.heal()
        try await sleep(for: .milliseconds(150))
        for rule in [unheard, late] { rule.end() }
        for client in readers + [stranded, writer] { setReach(of: client, to: Array(0..<size)) }
        for reading in readings { try await expect(reading, "2") }
        try await write
        try await writer.expect("done", at: "y")
        try await expectAnswers(
            answered, to: asked, from: minority,
            since: "S\(leader) was deposed, and the network has been healed",
            question: "When a leader steps down, does it fail the gets that are waiting for confirmation?")
    }

    /// Cuts off the leader and one follower for good. Clients reach every server, and must find one that can answer.
    package func readPastADeposedLeader(by modes: [ReadMode]) async throws {
        let writer = makeClient()
        let leader = try await settle(writer, "1")
        let follower = (leader + 1) % size
        let readers = modes.map { makeClient($0, nearest: $0.isAtFollower ? follower : leader) }
        for reader in readers { try await reader.expect("1", at: "x") }
        servers.partition([[leader, follower], others(than: leader).filter { $0 != follower }])
        try await writer.put("x", "2")
        for reading in readers.map({ $0.begin("x") }) {
            try await expect(
                reading, "2",
                because: """
                    the client reaches all servers, and only the old leader S\(leader) and S\(follower) are cut off \
                    from the majority
                    """)
        }
    }

    /// Crashes a leader just after it has committed a write and replied to the client. Its successor has the entry, and
    /// must learn that it is committed before it answers a get.
    package func readAtANewLeader(by modes: [ReadMode]) async throws {
        let writer = makeClient()
        for mode in modes {
            let leader = try await settle(writer, "before")
            let others = others(than: leader)
            let last = servers.inspect(leader)?.lastIndex ?? 0
            let term = servers.inspect(leader)?.term ?? 0
            try await crash(leader, afterCommitting: mode.rawValue, for: writer)
            world.enforces(.seconds(5), .noLeader)
            guard let successor = try await servers.waitForLeader(among: others, within: .seconds(5)) else {
                throw LabFailure(
                    .noLeader, nodes: others, section: "5.2",
                    message: """
                        S\(leader) crashed, and no other server was elected within 5 s. \(servers.silence ?? "") \
                        \(situation)
                        """)
            }
            let nearest = mode.isAtFollower ? others.first { $0 != successor }! : successor
            // The first get has to wait, and the others arrive while it does.
            var readings: [Reading] = []
            for reader in (0..<3).map({ _ in makeClient(mode, nearest: nearest) }) {
                readings.append(reader.begin("x"))
                try await sleep(for: latency / 5)
            }
            for reading in readings { try await expect(reading, mode.rawValue) }
            if mode != .log { try expectOneEntryATerm(after: last + 1, inTerm: term) }
            servers.start(leader)
        }
    }

    /// Commits a write on the leader and two followers, and crashes the leader and one of those followers.
    ///
    /// The servers that lack the write elect the other follower, and at first reject its entries. Those rejections
    /// confirm its leadership, but not what is committed.
    package func readAtALeaderThatIsRefused(by mode: ReadMode) async throws {
        let election = world.mark("a new leader is elected by servers that lack the last write")
        let writer = makeClient()
        let leader = try await settle(writer, "before")
        let others = others(than: leader)
        let successor = others[0]
        let witness = others[1]
        let strangers = others.dropFirst(2)
        try await crash(leader, afterCommitting: "after", for: writer, with: [successor, witness])
        servers.crash(witness)
        // Only `successor` can win, because no other running server has all entries.
        let isElected = try await wait(within: .seconds(10)) { servers.status(of: successor)?.isLeader == true }
        election.reach(if: isElected)
        // Hold the first rejection until the get has arrived.
        let late = messages.hold(.replies(from: Set(strangers), to: [successor]))
        let reading = makeClient(mode, nearest: successor).begin("x")
        try await sleep(for: latency * 4)
        late.end()
        try await expect(reading, "after")
        for server in [leader, witness] { servers.start(server) }
    }

    /// Crashes a leader after it has committed a write and replied to the client, but before any follower knows.
    /// - Parameter holders: the followers that have the entry by then; all of them by default.
    func crash(
        _ leader: Int, afterCommitting value: String, for writer: ReadClient<Clerk>, with holders: [Int]? = nil
    ) async throws {
        let others = others(than: leader)
        let last = servers.inspect(leader)?.lastIndex ?? 0
        let holders = holders ?? others
        let unheard = messages.drop(.requests(from: [leader], to: Set(others).subtracting(holders)))
        async let write: Void = writer.put("x", value)
        try await wait(within: .seconds(2)) { holders.allSatisfy { servers.inspect($0)?.lastIndex ?? 0 > last } }
        for other in others { servers.setLink(from: leader, to: other, isUp: false) }
        try await write
        servers.crash(leader)
        servers.heal()
        unheard.end()
    }

    /// Checks that gets have appended at most one entry per term.
    /// - Parameters:
    ///   - index: the last log index before the gets.
    ///   - term: the term before the gets.
    /// - Throws: `readInLog`.
    private func expectOneEntryATerm(after index: Int, inTerm term: Int) throws {
        let states = (0..<size).compactMap { servers.inspect($0) }
        let end = states.map(\.lastIndex).max() ?? index
        let newest = states.map(\.term).max() ?? term
        guard end - index > newest &- term else { return }
        try world.report(
            LabFailure(
                .readInLog, nodes: servers.connectedServers, term: newest, section: "8",
                message: """
                    three gets reached a new leader within \((latency / 5 * 2).inMilliseconds) ms and added \
                    \(end - index) entries to the log, but one entry per term is enough. \(situation)
                    """,
                question: """
                    If the leader's log already has an entry of its term, even an uncommitted one, does a get wait for \
                    that entry instead of appending another?
                    """))
    }
}
