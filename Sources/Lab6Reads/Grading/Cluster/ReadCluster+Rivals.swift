import Harness
import LabKit

// Scenarios in which a rival seeks election just after the leader was confirmed.

extension ReadCluster {
    /// Makes one follower start an election, delivers its vote requests just after a heartbeat, and cuts off the
    /// leader.
    ///
    /// With leases, the voters must keep their promise. Without leases, replies from before a get must not count for
    /// it.
    /// - Parameters:
    ///   - leader: the current leader.
    ///   - mode: the mode of the gets at that leader.
    ///   - rival: the server that starts the election; by default the first running follower.
    ///   - prelude: runs before the rival's requests arrive, and receives the rival.
    package func defyARival(
        of leader: Int, by mode: ReadMode = .lease, standing rival: Int? = nil,
        after prelude: (Int) async throws -> Void = { _ in }
    ) async throws {
        let rivalry = world.mark("a rival asks for votes just after the leader was confirmed")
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
        rivalry.reach(if: candidacy.heldCount > 0)
        candidacy.end()
        try await cutOff(leader, reader, "after")
        messages.endAll()
    }

    /// Delivers a rival's vote requests at the last moment of a cut-off leader's lease, with the worst allowed clocks.
    package func defyALateRival() async throws {
        let rivalry = world.mark("a rival asks for votes just before the leader's lease ends")
        // An election, a write and a get must fit into a few milliseconds.
        setLatency(.milliseconds(1))
        var lease: Duration?
        // The first round measures the lease.
        for _ in 0..<2 {
            let leader = try await settle(makeClient(), "before")
            let reader = try await makeLeaseReader(leader, "before")
            let others = others(than: leader)
            messages.drop(.requests(from: [leader], to: [others[0]]))
            let candidacy = messages.hold(.requests(from: [others[0]], to: Set(0..<size)))
            // The rival's clock almost stops as it sends its first request, so that no call of its own times out.
            let first: FirstRequest = FirstRequest(of: others[0]) { [weak self] in
                self?.servers.setClockRate(0.01, of: others[0])
            }
            if lease != nil { messages.add(first) }
            try await waitForCandidacy(of: others[0], after: leader)
            try await waitForHeartbeats(of: leader)
            messages.drop(.requests(from: [leader], to: Set(others)))
            setClockRates(of: leader, 1 - clockError, andOthers: 1 + clockError)
            if let lease {
                if first.action == nil { servers.setClockRate(0.01, of: others[0]) }
                try await sleep(for: max(.zero, lease - latency * 10))
                first.action = nil
                servers.setClockRate(1 + clockError, of: others[0])
                rivalry.reach(if: candidacy.heldCount > 0)
                candidacy.end()
                try await cutOff(leader, reader, "after")
            } else {
                lease = try await lengthOfLease(reader)
            }
            setClockRates(of: leader, 1, andOthers: 1)
            messages.endAll()
        }
    }

    /// Restarts a voter twice after it has confirmed the leader, while the third server asks for its vote.
    /// - Parameter wasAbsent: whether the voter was down during the leader's election, and so did not vote for it.
    package func restartAVoter(thatWasAbsent wasAbsent: Bool) async throws {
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
        // The promise must survive a second restart too.
        try await sleep(for: latency / 5)
        servers.restart(voter)
        try await cutOff(leader, reader, "2")
        deaf.end()
    }

    /// Lets a voter that has missed several elections receive and answer a single request from the leader, from which
    /// it learns the term. Then the third server asks for its vote.
    package func askAVoterThatHasHeardOnce() async throws {
        let writer = makeClient()
        var leader = try await settle(writer, "1")
        let voter = (leader + 1) % size
        servers.crash(voter)
        // Run enough elections that the voter is still behind after it starts one itself.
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

    /// Delivers one more request from the leader to a voter, and its reply. Drops all later requests.
    private func letOneRequestPass(from leader: Int, to voter: Int) async throws {
        let heartbeats = messages.count(.requests(from: [leader], to: [voter]))
        try await wait(within: heartbeatLimit) { heartbeats.count > 0 }
        messages.drop(.requests(from: [leader], to: [voter]))
        try await sleep(for: latency * 2.2)
    }

    /// Lets a voter that lacks an entry reject a new leader's request, and then has the third server ask for its vote.
    /// The leader may count a rejection towards its lease, so the voter must still withhold that vote.
    package func askAVoterThatRefuses() async throws {
        let election = world.mark("a new leader takes over while a voter lacks an entry")
        let leader = try await settle(makeClient(), "1")
        let (successor, voter) = (others(than: leader)[0], others(than: leader)[1])
        let unheard = messages.drop(.requests(from: [leader], to: [voter]))
        // The new leader repeats its request until it receives a rejection.
        let refusals = messages.drop(.replies(from: [voter], to: [successor]))
        try await makeClient(nearest: leader).put("x", "2")
        transferLeadership(from: leader, to: successor)
        // The old leader's vote is enough. A solution that waits for more does not reach this case.
        let isElected = try await wait(within: .milliseconds(500)) {
            self.servers.status(of: successor)?.isLeader == true
        }
        unheard.end()
        guard isElected else { return refusals.end() }
        election.reach()
        try await defyARival(of: successor, standing: leader) { _ in
            refusals.end()
            try await self.letOneRequestPass(from: successor, to: voter)
        }
    }

    /// Lets a former leader learn of a newer term from a late reply, just after it has confirmed its successor. It can
    /// no longer follow the successor, but it has still promised not to vote for the third server.
    package func askAVoterWhoseTermGrows() async throws {
        let election = world.mark("a transfer completes without the third server's vote")
        let voter = try await settle(makeClient(), "1")
        let (leader, rival) = (others(than: voter)[0], others(than: voter)[1])
        let late = messages.hold(.requests(from: [voter], to: [rival]))
        transferLeadership(from: voter, to: leader)
        // A solution that waits for the third server does not reach this case.
        let isElected = try await wait(within: .milliseconds(500)) {
            self.servers.status(of: leader)?.isLeader == true
        }
        guard isElected else { return late.end() }
        election.reach()
        try await defyARival(of: leader, standing: rival) { _ in
            late.end()
            try await self.sleep(for: self.latency * 2.2)
        }
    }

    /// Lets a deposed leader that receives nothing keep sending heartbeats. These stale heartbeats must not stop the
    /// others from electing a new leader when the current one crashes.
    /// - Throws: `noLeader`.
    package func electBesideADeposedLeader() async throws {
        let staleHeartbeats: Mark = world.mark(
            "a deposed leader still sends heartbeats when its successor crashes")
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
        staleHeartbeats.reach(if: servers.status(of: deposed)?.isLeader == true)
        let voters = others.filter { $0 != leader }
        world.enforces(.seconds(10), .noLeader)
        guard try await servers.waitForLeader(among: voters, within: .seconds(10)) != nil else {
            let role: String = servers.status(of: deposed)?.isLeader == true ? "still" : "no longer"
            throw LabFailure(
                .noLeader, nodes: voters, section: "5.2",
                message: """
                    the leader S\(leader) crashed, and none of \(servers.names(voters)) was elected within 10 s, \
                    although they are connected. The earlier leader S\(deposed) can send to them but receives nothing, \
                    and \(role) claims to lead. \(situation)
                    """,
                question: "Does a voter renew its promise only for a leader of its current term or a newer one?")
        }
        servers.start(leader)
        heal([writer])
    }

    /// Checks that a leader stays in office while one follower misses its heartbeats. The rival's requests to the
    /// leader are dropped, because a leader may step down for a newer term.
    /// - Throws: `unstableTerm`.
    package func expectNoEffect(ofRival rival: Int, on leader: Int) async throws {
        let deaf = messages.drop(.requests(from: [leader], to: [rival]))
        let mute = messages.drop(.requests(from: [rival], to: [leader]))
        try await expectToLeadOn(
            leader, for: .seconds(2), despite: rival,
            """
            received nothing from it, while all other servers did and replied
            """)
        for rule in [deaf, mute] { rule.end() }
    }

    /// Checks that a leader stays in office.
    /// - Parameter event: what happened to the rival, as a phrase that follows its name.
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
                    S\(leader) is no longer the leader of term \(term), although the only fault was that S\(rival) \
                    \(event). \(situation)
                    """,
                question: """
                    Was S\(rival) allowed to start an election? Does a server that has just received a heartbeat \
                    refuse the vote without adopting the candidate's term?
                    """))
    }

    /// Cuts off the leader with its readers, and writes at the next leader as soon as there is one. A get that begins
    /// after that write must return the new value or not return.
    /// - Parameters:
    ///   - leader: the server to cut off.
    ///   - reader: a client that has already read at that server.
    ///   - value: the value to write.
    /// - Throws: `staleRead`.
    package func cutOff(_ leader: Int, _ reader: ReadClient<Clerk>, _ value: String) async throws {
        let others = others(than: leader)
        let term = servers.inspect(leader)?.term ?? 0
        servers.partition([[leader], others])
        let late = makeClient(reader.mode, nearest: leader)
        // A client that confirms the leader itself must reach the other servers.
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
            // If the leader does not answer at once by lease, it cannot answer at all.
            guard try await wait(within: .milliseconds(50), until: { reading.value != nil }) else { break }
            if reading.value == value { break }
            if wasWritten { throw staleRead(reading, value) }
        }
        let reading = try await lateReading
        try await sleep(for: .milliseconds(100))
        heal([reader, late])
        try await expect(reading, value)
    }

    /// Writes 'x' as early as possible, with a client that asks the new leader first.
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

    /// Reconnects all servers to each other, and these clients to all servers.
    public func heal(_ clients: [ReadClient<Clerk>]) {
        servers.heal()
        for client in clients { setReach(of: client, to: Array(0..<size)) }
    }

    /// Waits until a server has started a newer term than the leader's or, with PreVote, has asked other followers.
    package func waitForCandidacy(of rival: Int, after leader: Int) async throws {
        let term = servers.inspect(leader)?.term ?? 0
        let candidacy: Mark = world.mark("a server that receives no heartbeats asks for votes")
        let requests: MessageRule = messages.count(.requests(from: [rival], to: Set(others(than: leader))))
        let hasAsked: Bool = try await wait(within: .seconds(5)) {
            servers.inspect(rival)?.term ?? 0 > term || requests.count > 0
        }
        requests.end()
        candidacy.reach(if: hasAsked)
    }

    /// How long to wait for a leader's next heartbeat.
    var heartbeatLimit: Duration { .seconds(1) }

    /// Waits until a leader has sent heartbeats to all followers and received their replies.
    func waitForHeartbeats(of leader: Int) async throws {
        let others = others(than: leader)
        let heartbeats = messages.count(.requests(from: [leader], to: Set(others)))
        try await wait(within: heartbeatLimit) { heartbeats.count >= others.count }
        heartbeats.end()
        try await sleep(for: latency * 2.2)
    }
}

/// Acts as a machine's next request leaves, which is before the call's timeout is set.
private final class FirstRequest: MessageWatcher {
    private let machine: Int
    /// Nil once it has run.
    var action: (() -> Void)?

    init(of machine: Int, action: @escaping () -> Void) {
        self.machine = machine
        self.action = action
    }

    func messageDidLeave(_ message: Message) { if message.sender == machine, !message.isReply { action.take()?() } }
    func messageDidArrive(_ message: Message) {}
}
