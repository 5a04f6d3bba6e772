import Harness
import LabKit
import Simulation

// Who leads, and whether the cluster goes on.

extension MemberCluster {
    /// The servers that say they lead, that of the newest term first.
    public var leaders: [Int] {
        let terms = (0..<size).compactMap { server in
            servers.status(of: server).flatMap { $0.isLeader ? (server: server, term: $0.term) : nil }
        }
        return terms.sorted { $0.term > $1.term }.map(\.server)
    }

    /// Waits until one of some servers leads; all by default.
    /// - Parameter pause: the time between two looks.
    /// - Throws: `noLeader`.
    public func leader(
        among candidates: [Int]? = nil, within limit: Duration = .seconds(5),
        lookingEvery pause: Duration = .milliseconds(5)
    ) async throws -> Int {
        world.enforces(.seconds(3), .noLeader)
        let candidates = candidates ?? Array(0..<size)
        var leader: Int?
        try await world.wait(within: limit, lookingEvery: pause) {
            leader = leaders.first { candidates.contains($0) && servers.isConnected($0) }
            return leader != nil
        }
        if let leader { return leader }
        throw LabFailure(
            .noLeader, nodes: candidates, section: "6",
            message: """
                none of \(servers.names(candidates)) was elected in \(limit.inSeconds) s. \(servers.silence ?? "") \
                \(situation)
                """,
            question: """
                Whose votes does a candidate need, by the last membership in its own log? Do those give it their votes \
                who have yet to learn that they have any? And who stands for election without a vote?
                """)
    }

    /// Waits until a voter leads again. The other voters can't be heard, and their clocks are slow: so they rarely vote
    /// for themselves, and it needs no vote of the last leader, which may give none.
    /// - Returns: what keeps the others from being heard, until it ends.
    /// - Throws: `noLeader`.
    public func elect(_ server: Int) async throws -> MessageRule {
        let voters = membership(of: server)?.membership.voters.servers ?? []
        let others = voters.filter { $0 != server }
        let unheard = messages.drop(.requests(from: Set(others), to: Set(0..<size)))
        for other in others { servers.setClockRate(0.2, of: other) }
        _ = try await leader(among: [server], within: .seconds(10), lookingEvery: .microseconds(500))
        for other in others { servers.setClockRate(1, of: other) }
        return unheard
    }

    /// Waits until the first members have a leader, and a command.
    /// - Returns: the leader.
    public func settle() async throws -> Int {
        try await write()
        return try await leader()
    }

    /// The same with some servers down that will be needed. They lack more entries than a new voter may.
    public func settleWithout(_ absent: [Int]) async throws -> Int {
        for server in absent { servers.crash(server) }
        let leader = try await settle()
        try await write(many: 150)
        return leader
    }

    /// A client writes all the time from now on, until the scenario is over: to whoever leads.
    /// - Parameter pause: the time between two writes. A round trip takes 10 ms, and who sends one entry in each
    ///   must be able to catch up.
    public func beginWriting(every pause: Duration = .milliseconds(20)) {
        isWriting = true
        Task {
            while isWriting {
                if let leader = leaders.first { _ = submit(to: leader) }
                try await sleep(for: pause)
            }
        }
    }

    /// A new command must soon be committed, whoever leads.
    /// - Parameters:
    ///   - candidates: who may lead; all by default.
    ///   - limit: how long it may take, an election included.
    /// - Throws: `noAgreement`.
    public func write(among candidates: [Int]? = nil, within limit: Duration = .seconds(5)) async throws {
        world.enforces(.seconds(3), .noAgreement)
        waiting = (nil, world.now)
        defer { waiting = nil }
        let start = world.now
        while world.now - start < limit {
            let leader = try await leader(among: candidates, within: limit)
            guard let (command, place) = submit(to: leader), place.isLeader else {
                // Who says that it leads, and takes nothing, may do so for a moment only.
                try await sleep(for: .milliseconds(5))
                continue
            }
            let isDone = try await world.wait(within: .milliseconds(500), lookingEvery: .milliseconds(2)) {
                servers.command(at: place.index) == command
            }
            if isDone { return }
        }
        throw notCommitted(by: candidates ?? Array(0..<size), within: limit, since: start)
    }

    /// A leader must commit a new command in time.
    /// - Throws: `tooSlow` if it is late, and `noAgreement` if it is still not committed 3 s after that.
    public func write(at leader: Int, within limit: Duration) async throws {
        let (start, grace) = (world.now, Duration.seconds(3))
        world.enforces(limit, .tooSlow)
        world.enforces(grace, .noAgreement)
        guard let (command, place) = submit(to: leader), place.isLeader else {
            try expectStillLeader(leader)
            throw notCommitted(by: [leader], within: limit)
        }
        let isCommitted = { self.servers.command(at: place.index) == command }
        if try await world.wait(within: limit, lookingEvery: .milliseconds(1), until: isCommitted) { return }
        guard try await world.wait(within: grace, lookingEvery: .milliseconds(1), until: isCommitted) else {
            try expectStillLeader(leader)
            throw notCommitted(by: [leader], within: limit + grace, since: start)
        }
        try world.report(
            LabFailure(
                .tooSlow, nodes: [leader], index: place.index, section: "6",
                message: """
                    S\(leader) could reach a quorum, but took \((world.now - start).inMilliseconds) ms to commit a \
                    command; \(limit.inMilliseconds) ms are enough. \(situation)
                    """,
                question: "What does the leader wait for: the next heartbeat, or a server that it no longer needs?"))
    }

    /// Ends a scenario that needs a leader which has lost its leadership.
    /// - Throws: `unstableTerm`.
    func expectStillLeader(_ leader: Int) throws {
        guard servers.status(of: leader)?.isLeader != true else { return }
        throw world.endScenario(
            with: LabFailure(
                .unstableTerm, nodes: [leader], term: servers.status(of: leader)?.term, section: "6",
                message: "S\(leader) has lost its leadership, though nothing required that. \(situation)",
                question: "Which server started an election, or why did the leader step down?"))
    }

    /// Submits many commands in a short time, and waits until all are committed.
    public func write(many count: Int) async throws {
        let leader = try await leader()
        for number in 0..<count {
            _ = submit(to: leader)
            if number % 20 == 0 { try await sleep(for: .milliseconds(5)) }
        }
        try await write()
    }

    /// A server must soon have applied all that any other has.
    /// - Parameter event: ends the sentence "3 s after".
    public func expectAllApplied(on server: Int, after event: String) async throws {
        try await servers.expectApplied(upTo: servers.lastApplied, on: server, within: .seconds(3), after: event)
    }

    private func notCommitted(
        by leaders: [Int], within limit: Duration, since start: VirtualTime? = nil
    ) -> LabFailure {
        LabFailure(
            .noAgreement, nodes: leaders, since: start, section: "6",
            message: "no new command was committed in \(limit.inMilliseconds) ms. \(situation)",
            question: """
                Whose copies does the leader need, by the last membership in its log, and are all of them sent what \
                they lack?
                """)
    }

    /// A leader must take commands as long as it leads, though it can't commit them now. It may refuse some for a
    /// moment, to hand over its leadership.
    /// - Parameter reason: why it might not, to follow "though".
    /// - Throws: `refusedWhileLeaving`.
    public func expectTaken(by leader: Int, though reason: String) async throws {
        world.enforces(.seconds(2), .refusedWhileLeaving)
        let isTaken = try await world.wait(within: .seconds(2), lookingEvery: .milliseconds(20)) {
            servers.status(of: leader)?.isLeader != true || submit(to: leader)?.1.isLeader != false
        }
        if isTaken { return }
        try world.report(
            LabFailure(
                .refusedWhileLeaving, nodes: [leader], term: servers.status(of: leader)?.term, section: "6",
                message: """
                    S\(leader) says that it leads, and for 2 s its start() has refused every command. It must take \
                    them, though \(reason). \(situation)
                    """,
                question: "Until when does a leader lead that has no vote any more, and who takes commands meanwhile?"))
    }

    /// A leader can't commit anything now, however long it waits.
    /// - Parameter reason: why, to follow "because".
    /// - Throws: `unexpectedCommit`.
    public func expectNoWrite(
        at leader: Int, for duration: Duration = .milliseconds(300), because reason: String
    ) async throws {
        guard let (command, place) = submit(to: leader), place.isLeader else { return }
        try await sleep(for: duration)
        guard servers.command(at: place.index) == command else { return }
        throw LabFailure(
            .unexpectedCommit, nodes: [leader], term: place.term, index: place.index, section: "6",
            message: """
                S\(leader) committed a command at index \(place.index), which can't be committed, because \(reason). \
                \(situation)
                """,
            question: "Whose copies does the leader count, and by which membership?")
    }

    /// What the servers are doing that take part, or think so, and by which members they go.
    public var situation: String {
        let entries = (0..<size).map { membership(of: $0) }
        let lines = (0..<size).compactMap { server -> String? in
            guard let state = servers.inspect(server), let entry = entries[server] else { return "S\(server) is down." }
            guard entry.membership.contains(server) || state.role != .follower else { return nil }
            return """
                S\(server)\(servers.isConnected(server) ? "" : ", cut off"): \(state.role.rawValue) in term \
                \(state.term), log up to \(state.lastIndex), committed up to \(state.commitIndex), members of index \
                \(entry.index).
                """
        }
        let memberships = Set(entries.compactMap(\.self)).sorted { $0.index < $1.index }.map {
            "The members of index \($0.index): \($0.membership.words)."
        }
        return (lines + memberships).joined(separator: " ")
    }
}
