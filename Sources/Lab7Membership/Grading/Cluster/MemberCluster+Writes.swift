import Harness
import LabKit
import Simulation

// Checks of elections and progress.

extension MemberCluster {
    /// The servers that claim to be leader, ordered from the newest term to the oldest.
    package var leaders: [Int] {
        let terms = (0..<size).compactMap { server in
            servers.status(of: server).flatMap { $0.isLeader ? (server: server, term: $0.term) : nil }
        }
        return terms.sorted { $0.term > $1.term }.map(\.server)
    }

    /// Waits until one of the candidates is leader. By default, every server is a candidate. A limit of 5 s grows to
    /// 15 s if one to four elections have failed in that time.
    /// - Parameter pause: the polling interval.
    /// - Throws: `noLeader`.
    public func leader(
        among candidates: [Int]? = nil, within limit: Duration = .seconds(5),
        lookingEvery pause: Duration = .milliseconds(5)
    ) async throws -> Int {
        servers.group.check(candidates ?? [])
        world.enforces(.seconds(3), .noLeader)
        let candidates = candidates ?? Array(0..<size)
        var leader: Int?
        func isElected() -> Bool {
            leader = leaders.first { candidates.contains($0) && servers.isConnected($0) }
            return leader != nil
        }
        let term: Int = servers.lastSeenTerm
        var limit: Duration = limit
        try await world.wait(within: limit, lookingEvery: pause, until: isElected)
        // With long timeouts, the usual limit holds only a few elections, which the scenario's faults can all spoil.
        if leader == nil, limit == .seconds(5), (1...4).contains(servers.lastSeenTerm &- term),
            isElected() || !leaders.contains(where: servers.isConnected)
        {
            try await world.wait(within: limit * 2, lookingEvery: pause, until: isElected)
            limit *= 3
        }
        if let leader { return leader }
        throw LabFailure(
            .noLeader, nodes: candidates, section: "6",
            message: """
                none of \(servers.names(candidates)) was elected in \(limit.inSeconds) s. \(servers.silence ?? "") \
                \(situation)
                """,
            question: """
                Does a candidate count votes by the last membership in its own log, and its own vote in every group \
                that it belongs to, also the old one of a joint configuration? Does a server grant votes even if its \
                own log gives it no vote? Does a server that has just lost its vote still start elections?
                """)
    }

    /// Makes a given voter the leader. The test drops the other voters' requests and slows their clocks, so they rarely
    /// vote for themselves. The server then does not need the vote of the previous leader, which may refuse it.
    /// - Returns: the rule that drops the other voters' requests. The caller must end it.
    /// - Throws: `noLeader`.
    package func elect(_ server: Int) async throws -> MessageRule {
        let voters = membership(of: server)?.membership.voters.servers ?? []
        let others = voters.filter { $0 != server }
        let unheard = messages.drop(.requests(from: Set(others), to: Set(0..<size)))
        for other in others { servers.setClockRate(0.2, of: other) }
        do {
            _ = try await leader(among: [server], within: .seconds(10), lookingEvery: .microseconds(500))
        } catch let failure as LabFailure where failure.kind == .noLeader {
            guard try await electByAnswers(server, of: others) else { throw failure }
        }
        for other in others { servers.setClockRate(1, of: other) }
        return unheard
    }

    /// Delivers another voter's request only if it directly follows a request from `server`. Such a request may carry a
    /// vote, because some solutions send replies as separate RPCs.
    /// - Returns: whether the server was elected.
    private func electByAnswers(_ server: Int, of others: [Int]) async throws -> Bool {
        let asked = messages.count(.requests(from: [server], to: Set(others)))
        let answers = messages.hold(.requests(from: Set(others), to: [server]))
        defer {
            answers.lose()
            for rule in [asked, answers] { rule.end() }
        }
        var count = 0
        var deadline = world.now
        return try await world.wait(within: .seconds(10), lookingEvery: .microseconds(500)) {
            if asked.count > count {
                count = asked.count
                deadline = world.now + Self.latency * 3
            }
            if world.now < deadline { answers.release() } else { answers.lose() }
            return leaders.first == server
        }
    }

    /// Waits until the cluster has elected a leader and committed a command.
    /// - Returns: the leader.
    public func settle() async throws -> Int {
        try await write()
        return try await leader()
    }

    /// Crashes the given servers, settles the cluster, and commits so many entries that those servers lag too far to
    /// become voters.
    package func settleWithout(_ absent: [Int]) async throws -> Int {
        for server in absent { servers.crash(server) }
        let leader = try await settle()
        try await write(many: 150)
        return leader
    }

    /// Starts a client that keeps writing to the current leader until the scenario ends.
    /// - Parameter pause: the time between writes. A round trip takes 10 ms, and a leader that sends one entry per
    ///   round trip must be able to catch up.
    public func beginWriting(every pause: Duration = .milliseconds(20)) {
        world.check(pause: pause)
        isWriting = true
        _ = Task {
            while isWriting {
                if let leader = leaders.first { _ = submit(to: leader) }
                try await sleep(for: pause)
            }
        }
    }

    /// Checks that some leader soon commits a new command.
    /// - Parameters:
    ///   - candidates: the servers that may lead; all by default.
    ///   - limit: the time allowed, including an election.
    /// - Throws: `noAgreement`.
    public func write(among candidates: [Int]? = nil, within limit: Duration = .seconds(5)) async throws {
        servers.group.check(candidates ?? [])
        world.enforces(.seconds(3), .noAgreement)
        waiting = (nil, world.now)
        defer { waiting = nil }
        let start = world.now
        while world.now - start < limit {
            let leader = try await leader(among: candidates, within: limit)
            guard let (command, place) = submit(to: leader), place.isLeader else {
                // A leader may refuse commands briefly, for example while it transfers leadership.
                try await sleep(for: .milliseconds(5))
                continue
            }
            let isDone = try await world.wait(within: .milliseconds(500), lookingEvery: .milliseconds(2)) {
                servers.command(at: place.index) == command
            }
            if isDone { return }
        }
        let fact: String = """
            for \(limit.inMilliseconds) ms, the test kept submitting commands to the leader. Each was refused, or no \
            server applied it at its index within 500 ms.
            """
        throw notCommitted(by: candidates ?? Array(0..<size), fact, since: start)
    }

    /// Like `write`, while a rival's requests do not reach the server that can win. With a narrow range of timeouts,
    /// the rival can enter every term first and spoil its election, so a second attempt slows the rival's clock.
    package func write(among candidates: [Int], within limit: Duration = .seconds(5), despite rival: Int) async throws {
        do {
            try await write(among: candidates, within: limit)
        } catch let failure as LabFailure where [.noLeader, .noAgreement].contains(failure.kind) {
            servers.setClockRate(0.3, of: rival)
            try await write(among: candidates, within: .seconds(30))
            servers.setClockRate(1, of: rival)
        }
    }

    /// Checks that the given leader commits a new command within the limit.
    /// - Throws: `tooSlow` if it is late, and `noAgreement` if it is still not committed 3 s after that.
    public func write(at leader: Int, within limit: Duration) async throws {
        let start = world.now
        let grace = Duration.seconds(3)
        world.enforces(limit, .tooSlow)
        world.enforces(grace, .noAgreement)
        guard let (command, place) = submit(to: leader), place.isLeader else {
            try expectStillLeader(leader)
            throw notCommitted(by: [leader], "S\(leader) reports that it is the leader, but refused a command.")
        }
        let isCommitted = { self.servers.command(at: place.index) == command }
        if try await world.wait(within: limit, lookingEvery: .milliseconds(1), until: isCommitted) { return }
        guard try await world.wait(within: grace, lookingEvery: .milliseconds(1), until: isCommitted) else {
            try expectStillLeader(leader)
            let fact: String = """
                S\(leader) accepted a command for index \(place.index), but no server applied it there within \
                \((limit + grace).inMilliseconds) ms.
                """
            throw notCommitted(by: [leader], fact, since: start)
        }
        try world.report(
            LabFailure(
                .tooSlow, nodes: [leader], index: place.index, section: "6",
                message: """
                    S\(leader) could reach a quorum, but took \((world.now - start).inMilliseconds) ms to commit a \
                    command. The limit is \(limit.inMilliseconds) ms. \(situation)
                    """,
                question: "Does the leader wait for the next heartbeat, or for a server that it no longer needs?"))
    }

    /// Ends the scenario if the leader that it depends on has stepped down.
    /// - Throws: `unstableTerm`.
    func expectStillLeader(_ leader: Int) throws {
        guard servers.status(of: leader)?.isLeader != true else { return }
        throw world.endScenario(
            with: LabFailure(
                .unstableTerm, nodes: [leader], term: servers.status(of: leader)?.term, section: "6",
                message: "S\(leader) lost its leadership, although no fault required that. \(situation)",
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

    /// Checks that a server soon applies every entry that any other server has applied.
    /// - Parameter event: the words that follow "3 s after" in the report.
    package func expectAllApplied(on server: Int, after event: String) async throws {
        let index: Int = servers.lastApplied
        let term: Int = servers.lastSeenTerm
        do {
            try await servers.expectApplied(upTo: index, on: server, within: .seconds(3), after: event)
        } catch let failure as LabFailure where servers.lastSeenTerm > term {
            // A server that returns can cause an election, for which Lab 2 allows 5 s.
            guard try await world.wait(within: .seconds(5), until: { servers.lastApplied(on: server) >= index }) else {
                throw failure
            }
        }
    }

    private func notCommitted(by leaders: [Int], _ fact: String, since start: VirtualTime? = nil) -> LabFailure {
        LabFailure(
            .noAgreement, nodes: leaders, since: start, section: "6",
            message: "\(fact) \(situation)",
            question: """
                Does the leader count replicas by the last membership in its log? Does it send every voter and \
                learner the entries that it lacks?
                """)
    }

    /// Checks that a leader accepts commands until it steps down, even if it cannot commit them now. It may refuse them
    /// briefly to transfer its leadership.
    /// - Parameter reason: why a solution might refuse them. It follows "even though" in the report.
    /// - Throws: `refusedWhileLeaving`.
    package func expectTaken(by leader: Int, though reason: String) async throws {
        world.enforces(.seconds(2), .refusedWhileLeaving)
        let isTaken = try await world.wait(within: .seconds(2), lookingEvery: .milliseconds(20)) {
            servers.status(of: leader)?.isLeader != true || submit(to: leader)?.1.isLeader != false
        }
        if isTaken { return }
        try world.report(
            LabFailure(
                .refusedWhileLeaving, nodes: [leader], term: servers.status(of: leader)?.term, section: "6",
                message: """
                    S\(leader) reports that it is the leader, but its start() refused every command for 2 s. It must \
                    accept commands, even though \(reason). \(situation)
                    """,
                question: """
                    Does a leader that has lost its vote keep accepting commands until that change is committed?
                    """))
    }

    /// Checks that the leader does not commit a new command during the given time.
    /// - Parameter reason: why it cannot commit. It follows "because" in the report.
    /// - Throws: `unexpectedCommit`, or `goalNotReached` if the leader has changed the membership by itself.
    public func expectNoWrite(
        at leader: Int, for duration: Duration = .milliseconds(300), because reason: String
    ) async throws {
        let isAccepted: Mark = world.mark("a leader without a quorum accepts a command")
        servers.group.check([leader])
        guard let (command, place) = submit(to: leader), place.isLeader else { return }
        isAccepted.reach()
        try await sleep(for: duration)
        guard servers.command(at: place.index) == command else { return }
        // `reason` no longer applies if the leader has moved past the proposed membership, so report that instead.
        // Raft's invariants have already checked the commit against the actual membership.
        if let lastProposed, let entry = membership(of: leader), entry.index > lastProposed {
            throw LabFailure(
                .goalNotReached, nodes: [leader], index: entry.index, section: "6",
                message: """
                    the test proposed the membership at index \(lastProposed), and requested no other. S\(leader) \
                    still went on to another at index \(entry.index). \(situation)
                    """,
                question:
                    "Does propose append exactly one membership? Only change(to:) may leave a joint one by itself."
            )
        }
        throw LabFailure(
            .unexpectedCommit, nodes: [leader], term: place.term, index: place.index, section: "6",
            message: """
                S\(leader) committed a command at index \(place.index) without a quorum: \(reason). \(situation)
                """,
            question: "Does the leader count only the replicas of voters, by the last membership in its log?")
    }

    /// Describes every server that is down or belongs to a membership in use, and those memberships.
    public var situation: String {
        let entries = (0..<size).map { membership(of: $0) }
        // A new server that is stuck does not know yet that it is a member.
        let shown: [Int] = (0..<size).filter { server in
            servers.inspect(server)?.role != .follower || entries.contains { $0?.membership.contains(server) == true }
        }
        let states: String = servers.situation(of: shown) { ", membership at index \(entries[$0]?.index ?? 0)" }
        let memberships = Set(entries.compactMap(\.self)).sorted { $0.index < $1.index }.map {
            "The membership at index \($0.index) is \($0.membership.words)."
        }
        return ([states] + memberships).joined(separator: " ")
    }
}
