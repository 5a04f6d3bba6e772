import Harness
import LabKit

// Leaders that were deposed and don't know it, and leaders that are new.

extension ReadCluster {
    /// A client for each mode writes a little and reads what others wrote.
    public func readInTurn(by modes: [ReadMode]) async throws {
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

    /// The leader crashes, and clerks that know nothing yet must find the next one.
    public func readWithoutTheLeader(by modes: [ReadMode]) async throws {
        let leader = try await settle(makeClient(), "1")
        servers.crash(leader)
        try await readInTurn(by: modes)
        servers.start(leader)
    }

    /// The leader is cut off with one follower; the others elect another, which writes. Whoever asks the two from then
    /// on hears nothing, or the new value. A write that only the old leader has is done all the same, once its clerk
    /// has asked another.
    /// - Parameters:
    ///   - modes: how clients read.
    ///   - strangers: servers that are down until then, so that the leader has never heard of them in its term.
    public func readAtADeposedLeader(by modes: [ReadMode], strangers: [Int] = []) async throws {
        let writer = makeClient()
        for server in strangers { servers.crash(server) }
        let leader = try await settle(writer, "1")
        let follower = (1..<size).map { (leader + $0) % size }.first { !strangers.contains($0) }!
        let (minority, majority) = ([leader, follower], others(than: leader).filter { $0 != follower })
        // One of each mode asks for long, another begins just before the network is whole again. The clerk of that one
        // has had to look for the leader: it isn't the first server that it knows.
        let readers =
            modes.map { makeClient($0, nearest: $0.isAtFollower ? follower : leader) }
            + modes.map { makeClient($0, nearest: $0.isAtFollower ? [follower] : [majority[0], leader, follower]) }
        for reader in readers { try await reader.expect("1", at: "x") }
        let stranded = makeClient(nearest: leader)
        servers.partition([minority, majority])
        for server in strangers { servers.start(server) }
        for client in readers + [stranded] { setReach(of: client, to: minority) }
        // Gets through the log end with their entries, and those only when the log is long enough again.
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

        // At first the two hear of the new leader only what the others answer, and that a little late.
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
            since: "S\(leader) was deposed, and has known it",
            question: """
                A get waits in a leader until a majority has confirmed it. What ends its waiting when the server \
                learns that it doesn't lead any more?
                """)
    }

    /// A leader is cut off, with one follower, and stays so. Clients reach every server, and must find those that can
    /// answer.
    public func readPastADeposedLeader(by modes: [ReadMode]) async throws {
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
                    it reaches all servers, and all but S\(leader), which led before, and S\(follower) can talk to a \
                    majority
                    """)
        }
    }

    /// A leader commits a write, tells the client, and crashes before it tells anybody else. Its successor has the
    /// entry, and must find out that it is committed before it answers a get.
    public func readAtANewLeader(by modes: [ReadMode]) async throws {
        let writer = makeClient()
        for mode in modes {
            let leader = try await settle(writer, "before")
            let others = others(than: leader)
            let (last, term) = (servers.inspect(leader)?.lastIndex ?? 0, servers.inspect(leader)?.term ?? 0)
            try await crash(leader, afterCommitting: mode.rawValue, for: writer)
            world.enforces(.seconds(5), .noLeader)
            guard let successor = try await servers.waitForLeader(among: others, within: .seconds(5)) else {
                throw LabFailure(
                    .noLeader, nodes: others, section: "5.2",
                    message: """
                        S\(leader) crashed, and in 5 s none of the others was elected. \(servers.silence ?? "") \
                        \(situation)
                        """)
            }
            let nearest = mode.isAtFollower ? others.first { $0 != successor }! : successor
            // The first has to wait. Those that follow it closely come before that is over.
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

    /// A leader commits a write with two followers, tells the client, and crashes; so does one of the two. The other is
    /// elected by those who lack the write. At first they refuse its entries: by that it learns that it leads, and not
    /// what is committed.
    public func readAtALeaderThatIsRefused(by mode: ReadMode) async throws {
        let writer = makeClient()
        let leader = try await settle(writer, "before")
        let others = others(than: leader)
        let (successor, witness, strangers) = (others[0], others[1], others.dropFirst(2))
        try await crash(leader, afterCommitting: "after", for: writer, with: [successor, witness])
        servers.crash(witness)
        // Nobody else has all entries.
        try await wait(within: .seconds(10)) { servers.status(of: successor)?.isLeader == true }
        // So it doesn't hear of the first refusal before the get has come.
        let late = messages.hold(.replies(from: Set(strangers), to: [successor]))
        let reading = makeClient(mode, nearest: successor).begin("x")
        try await sleep(for: latency * 4)
        late.end()
        try await expect(reading, "after")
        for server in [leader, witness] { servers.start(server) }
    }

    /// A leader commits a write, tells the client, and crashes before it tells anybody else.
    /// - Parameter heirs: who has the entry by then; by default all others.
    func crash(
        _ leader: Int, afterCommitting value: String, for writer: ReadClient<Clerk>, with heirs: [Int]? = nil
    ) async throws {
        let (others, last) = (others(than: leader), servers.inspect(leader)?.lastIndex ?? 0)
        let heirs = heirs ?? others
        let unheard = messages.drop(.requests(from: [leader], to: Set(others).subtracting(heirs)))
        async let write: Void = writer.put("x", value)
        try await wait(within: .seconds(2)) { heirs.allSatisfy { servers.inspect($0)?.lastIndex ?? 0 > last } }
        for other in others { servers.setLink(from: leader, to: other, isUp: false) }
        try await write
        servers.crash(leader)
        servers.heal()
        unheard.end()
    }

    /// Gets have put one entry into the log at most for each leader there was since.
    /// - Parameters:
    ///   - index: where the log ended before.
    ///   - term: the term until then.
    /// - Throws: `readInLog`.
    private func expectOneEntryATerm(after index: Int, inTerm term: Int) throws {
        let states = (0..<size).compactMap { servers.inspect($0) }
        let (end, newest) = (states.map(\.lastIndex).max() ?? index, states.map(\.term).max() ?? term)
        guard end - index > newest - term else { return }
        try world.report(
            LabFailure(
                .readInLog, nodes: servers.connectedServers, term: newest, section: "8",
                message: """
                    a leader was new, and three gets came to it within \((latency / 5 * 2).inMilliseconds) ms: they \
                    left \(end - index) entries in the log, and one in a term is enough. \(situation)
                    """,
                question: """
                    The first get at a new leader needs an entry of its term. What does the next one need, that comes \
                    before this entry is committed?
                    """))
    }
}
