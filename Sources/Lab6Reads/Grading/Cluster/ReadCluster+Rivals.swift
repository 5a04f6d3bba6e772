import Harness
import LabKit

// A leader has just been confirmed, and another is elected all the same: no sooner than it may be.

extension ReadCluster {
    /// A follower hears nothing of the leader and stands for election, while the others do hear it. Its requests arrive
    /// when they have just done so, and then the leader is cut off. Leases are worth something only if those who
    /// promised not to vote haven't; without leases no answer may count that was given before.
    /// - Parameters:
    ///   - leader: who leads.
    ///   - mode: how clients read there.
    ///   - rival: who stands for election; by default the first of the others that runs.
    ///   - prelude: what happens before the rival's requests arrive; it is told the rival.
    public func defyARival(
        of leader: Int, by mode: ReadMode = .lease, standing rival: Int? = nil,
        after prelude: (Int) async throws -> Void = { _ in }
    ) async throws {
        try await makeClient(nearest: leader).put("x", "before")
        let reader = makeClient(mode, nearest: leader)
        try await reader.expect("before", at: "x")
        let others = others(than: leader)
        let rival = rival ?? others.first { servers.isRunning($0) }!
        messages.drop(.requests(from: [leader], to: [rival]))
        let candidacy = messages.hold(.requests(from: [rival], to: Set(0..<size)))
        try await waitForCandidacy(of: rival, after: leader)
        try await waitForHeartbeats(of: leader)
        try await prelude(rival)
        candidacy.end()
        try await cutOff(leader, reader, "after")
        messages.endAll()
    }

    /// A rival's request for votes comes at the last moment at which a leader that is cut off still answers by its
    /// lease, while clocks are as wrong as they may be.
    public func defyALateRival() async throws {
        // So an election, a write and a get fit into a few milliseconds.
        setLatency(.milliseconds(1))
        var lease: Duration?
        // The first time, the leader shows how long its lease lasts.
        for _ in 0..<2 {
            let leader = try await settle(makeClient(), "before")
            let reader = try await makeLeaseReader(leader, "before")
            let others = others(than: leader)
            messages.drop(.requests(from: [leader], to: [others[0]]))
            let candidacy = messages.hold(.requests(from: [others[0]], to: Set(0..<size)))
            try await waitForCandidacy(of: others[0], after: leader)
            try await waitForHeartbeats(of: leader)
            messages.drop(.requests(from: [leader], to: Set(others)))
            setClockRates(of: leader, 1 - clockError, andOthers: 1 + clockError)
            if let lease {
                try await sleep(for: max(.zero, lease - latency * 10))
                candidacy.end()
                try await cutOff(leader, reader, "after")
            } else {
                lease = try await lengthOfLease(reader)
            }
            setClockRates(of: leader, 1, andOthers: 1)
            messages.endAll()
        }
    }

    /// Of three servers, one has confirmed the leader and restarts, twice in a row, and the other asks it for its vote.
    /// - Parameter wasAbsent: whether it was down when the leader was elected, and so has not voted for it.
    public func restartAVoter(thatWasAbsent wasAbsent: Bool) async throws {
        let writer = makeClient()
        if wasAbsent {
            let leader = try await settle(writer, "0")
            let absent = (leader + 2) % size
            servers.crash(absent)
            servers.restart(leader)
            try await writer.put("x", "1")
            servers.start(absent)
        }
        let absent = wasAbsent ? (0..<size).first { servers.inspect($0)?.votedFor == nil } : nil
        let leader = try await settle(writer, "1")
        let reader = try await makeLeaseReader(leader, "1")
        let voter = absent ?? (leader + 2) % size
        guard let rival = others(than: leader).first(where: { $0 != voter }) else { return }
        let deaf = messages.drop(.requests(from: [leader], to: [rival]))
        try await waitForCandidacy(of: rival, after: leader)
        servers.restart(voter)
        // What ends its promise is time, and not that it has remembered it once.
        try await sleep(for: latency / 5)
        servers.restart(voter)
        try await cutOff(leader, reader, "2")
        deaf.end()
    }

    /// Of three servers, one has missed some elections, and is bound to nobody. It hears the leader once, learns of its
    /// term by that, and answers. Then the third one asks it for its vote.
    public func askAVoterThatHasHeardOnce() async throws {
        let writer = makeClient()
        var leader = try await settle(writer, "1")
        let voter = (leader + 1) % size
        servers.crash(voter)
        // So many that it is still behind when it has stood for election itself.
        for _ in 0..<4 {
            servers.restart(leader)
            leader = try await settle(writer, "1")
        }
        let deaf = messages.drop(.requests(from: [leader], to: [voter]))
        try await defyARival(of: leader) { [self] _ in
            let mute = messages.drop(.requests(from: [voter], to: Set(0..<size)))
            servers.start(voter)
            try await waitForCandidacy(of: voter, after: voter)
            for rule in [deaf, mute] { rule.end() }
            try await letOneRequestPass(from: leader, to: voter)
        }
    }

    /// A voter hears the leader once more, and is heard. What the leader sends it after that gets lost.
    private func letOneRequestPass(from leader: Int, to voter: Int) async throws {
        let heartbeats = messages.count(.requests(from: [leader], to: [voter]))
        try await wait(within: .milliseconds(200)) { heartbeats.count > 0 }
        messages.drop(.requests(from: [leader], to: [voter]))
        try await sleep(for: latency * 2.2)
    }

    /// Of three servers, one lacks an entry, and refuses what a new leader sends it. That may be a confirmation to the
    /// leader, so it binds the voter like any other. Then the third one stands for election, and asks it for its vote.
    public func askAVoterThatRefuses() async throws {
        let leader = try await settle(makeClient(), "1")
        let (successor, voter) = (others(than: leader)[0], others(than: leader)[1])
        let unheard = messages.drop(.requests(from: [leader], to: [voter]))
        // As long as the new leader hears of no refusal, it sends the same again.
        let refusals = messages.drop(.replies(from: [voter], to: [successor]))
        try await makeClient(nearest: leader).put("x", "2")
        transferLeadership(from: leader, to: successor)
        // The old leader's vote is enough. Who waits for more has not handed over, and there is nothing to see.
        let isElected = try await wait(within: .milliseconds(500)) {
            self.servers.status(of: successor)?.isLeader == true
        }
        unheard.end()
        guard isElected else { return refusals.end() }
        try await defyARival(of: successor, standing: leader) { _ in
            refusals.end()
            try await self.letOneRequestPass(from: successor, to: voter)
        }
    }

    /// Of three servers, one led before. An answer that comes late tells it of a newer term, when it has just confirmed
    /// its successor. It can't follow that one any more, but it has promised not to vote for the third.
    public func askAVoterWhoseTermGrows() async throws {
        let voter = try await settle(makeClient(), "1")
        let (leader, rival) = (others(than: voter)[0], others(than: voter)[1])
        let late = messages.hold(.requests(from: [voter], to: [rival]))
        transferLeadership(from: voter, to: leader)
        // Who waits for the third has not handed over, and there is nothing to see.
        let isElected = try await wait(within: .milliseconds(500)) {
            self.servers.status(of: leader)?.isLeader == true
        }
        guard isElected else { return late.end() }
        try await defyARival(of: leader, standing: rival) { _ in
            late.end()
            try await self.sleep(for: self.latency * 2.2)
        }
    }

    /// A leader was deposed, hears nobody, and goes on telling the others that it leads. They are bound to their new
    /// leader, and not to this one: when the new one crashes, they must elect another.
    /// - Throws: `noLeader`.
    public func electBesideADeposedLeader() async throws {
        let writer = makeClient()
        let deposed = try await settle(writer, "1")
        let others = others(than: deposed)
        for other in others {
            servers.setLink(from: deposed, to: other, isUp: false)
            servers.setLink(from: other, to: deposed, isUp: false)
        }
        setReach(of: writer, to: others)
        try await writer.put("x", "2")
        guard let leader = try await servers.waitForLeader(among: others, within: .seconds(5)) else { return }
        for other in others { servers.setLink(from: deposed, to: other, isUp: true) }
        servers.crash(leader)
        let voters = others.filter { $0 != leader }
        world.enforces(.seconds(10), .noLeader)
        guard try await servers.waitForLeader(among: voters, within: .seconds(10)) != nil else {
            throw LabFailure(
                .noLeader, nodes: voters, section: "5.2",
                message: """
                    S\(leader) led and crashed, and in 10 s none of \(servers.names(voters)) was elected, though they \
                    can talk to each other. S\(deposed) led before, hears nobody, and still sends them heartbeats of \
                    its old term. \(situation)
                    """,
                question: "Whose heartbeats bind a voter: of which term must they be?")
        }
        servers.start(leader)
        mend([writer])
    }

    /// As long as a follower hears nothing of the leader, and the others do, the leader leads on. It isn't asked for
    /// its vote itself: a leader may give way to a newer term.
    /// - Throws: `unstableTerm`.
    public func expectNoEffect(ofRival rival: Int, on leader: Int) async throws {
        let deaf = messages.drop(.requests(from: [leader], to: [rival]))
        let mute = messages.drop(.requests(from: [rival], to: [leader]))
        try await expectToLeadOn(
            leader, for: .seconds(2), despite: rival, "heard nothing of it: all others did, and it heard them")
        for rule in [deaf, mute] { rule.end() }
    }

    /// - Parameter event: what the rival did, to follower its name.
    func expectToLeadOn(
        _ leader: Int, for duration: Duration, despite rival: Int, _ event: String
    ) async throws {
        let term = servers.status(of: leader)?.term ?? 0
        let isDeposed = { self.servers.status(of: leader).map { !$0.isLeader || $0.term != term } ?? true }
        guard try await world.wait(within: duration, until: isDeposed) else { return }
        try world.report(
            LabFailure(
                .unstableTerm, nodes: [leader, rival], term: term, since: servers.end(ofTerm: term), section: "5.2",
                message: """
                    S\(leader) doesn't lead term \(term) any more, though nothing failed but that S\(rival) \(event). \
                    \(situation)
                    """,
                question: """
                    Why does S\(rival) stand for election, and may it? And what do servers do with its newer term that \
                    have just heard the leader, and what does the leader itself?
                    """))
    }

    /// The leader is cut off now, with clients that read there. As soon as another is elected, it is given a write. Who
    /// reads from then on must hear nothing, or the new value.
    /// - Parameters:
    ///   - leader: who is cut off.
    ///   - reader: a client that has read there.
    ///   - value: what is written.
    /// - Throws: `staleRead`.
    public func cutOff(_ leader: Int, _ reader: ReadClient<Clerk>, _ value: String) async throws {
        let (others, term) = (others(than: leader), servers.inspect(leader)?.term ?? 0)
        servers.partition([[leader], others])
        let late = makeClient(reader.mode, nearest: leader)
        // One that confirms the leader itself must reach those that it asks.
        let reachable = reader.mode == .clientDriven ? Array(0..<size) : [leader]
        for client in [reader, late] { setReach(of: client, to: reachable) }
        let isWritten = Flag()
        async let lateReading: Reading = {
            try await self.write(value, toSuccessorAmong: others, after: term)
            isWritten.isSet = true
            return late.begin("x")
        }()
        while true {
            let wasWritten = isWritten.isSet
            let reading = reader.begin("x")
            // Whom the leader doesn't answer at once, by lease, it won't answer at all.
            guard try await wait(within: .milliseconds(50), until: { reading.value != nil }) else { break }
            if reading.value == value { break }
            if wasWritten { throw staleRead(reading, value) }
        }
        let reading = try await lateReading
        try await sleep(for: .milliseconds(100))
        mend([reader, late])
        try await expect(reading, value)
    }

    /// Writes 'x' as early as it can be done: with a client that asks the new leader first.
    private func write(_ value: String, toSuccessorAmong others: [Int], after term: Int) async throws {
        var successor: Int?
        try await wait(within: .seconds(5)) {
            successor = others.first { server in
                servers.inspect(server).map { $0.role == .leader && $0.term > term } ?? false
            }
            return successor != nil
        }
        let writer = makeClient(nearest: successor ?? others[0])
        setReach(of: writer, to: others)
        try await writer.put("x", value)
    }

    /// The servers reach each other again, and these clients all of them.
    public func mend(_ clients: [ReadClient<Clerk>]) {
        servers.heal()
        for client in clients { setReach(of: client, to: Array(0..<size)) }
    }

    /// Waits until a server has begun a newer term than the leader's. Who asks the others first whether it could win
    /// may never begin one.
    public func waitForCandidacy(of rival: Int, after leader: Int) async throws {
        let term = servers.inspect(leader)?.term ?? 0
        try await wait(within: .milliseconds(1500)) { servers.inspect(rival)?.term ?? 0 > term }
    }

    /// Waits until a leader has sent heartbeats to all, and has their answers.
    private func waitForHeartbeats(of leader: Int) async throws {
        let others = others(than: leader)
        let heartbeats = messages.count(.requests(from: [leader], to: Set(others)))
        try await wait(within: .milliseconds(200)) { heartbeats.count >= others.count }
        heartbeats.end()
        try await sleep(for: latency * 2.2)
    }
}
