import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import LabKit

// Tests in which servers propose and read while their messages are held, dropped and duplicated.
extension ScriptedPaxosTests {
    /// A single proposer reaches two acceptors. Its proposal, and later reads, must stay within the limits on calls and
    /// round trips.
    func testOneProposer() {
        paxos(PaxosServer.self, Clerk.self, points: 2) { cluster in
            // S0 proposes, and reaches only itself and S1.
            let x = Instance(key: "x", version: 1)
            let size = cluster.size
            let accepts = cluster.messages.count(.requests(Accept.self))
            let votes = cluster.messages.count(.replies(to: Prepare.self) { $1.vote != nil && accepts.count == 0 })
            let blocked = cluster.block(0, from: [2])
            // Calls to S2 do not count, because retrying them is correct.
            try await cluster.expectCost("a proposal", within: 4, calls: 4, to: [0, 1]) {
                cluster.propose("10", at: x, by: 0)
            }

            // The instance was new, so no promise may have reported a vote.
            guard votes.count == 0 else {
                throw cluster.wrongDecision("an acceptor reported a vote before any value had been proposed.")
            }

            // S1 reads the chosen value, which S2's acceptor has missed.
            for rule in blocked { rule.end() }
            try await cluster.expectCost(
                """
                a read of a chosen value
                """, within: 6, calls: 3 * size
            ) { cluster.read(x, by: 1) }

            // A read that finds no vote has nothing to complete, so it must be cheaper.
            let empty = Instance(key: "x", version: 2)
            try await cluster.expectCost(
                """
                a read of an unwritten version
                """, within: 4, calls: 2 * size
            ) { cluster.read(empty, by: 2) }
        }
    }

    /// Two proposers compete. The one that is refused must adopt and return the value that the other got chosen.
    func testADuel() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            // S0 and S2 cannot reach each other, so S1 is in both majorities.
            let x = Instance(key: "x", version: 1)
            let messages = cluster.messages
            cluster.block(0, from: [2])
            cluster.block(2, from: [0])

            // S0 completes phase 1, and its `Accept` requests are held.
            let firstAccepts = messages.hold(.requests(Accept.self, from: [0]))
            let first = cluster.propose("100", at: x, by: 0)
            try await cluster.until("S0 sends Accept for its value") { firstAccepts.heldCount > 0 }

            // S2 completes phase 1 too, with a larger ballot. S0 cannot retry yet.
            let prepares = messages.hold(.requests(Prepare.self, from: [0]))
            let secondAccepts = messages.hold(.requests(Accept.self, from: [2]))
            let second = cluster.propose("200", at: x, by: 2)
            try await cluster.until("S2 sends Accept for its value") { secondAccepts.heldCount > 0 }

            // S0's `Accept` arrives, and S1 must refuse it.
            let refusals = messages.count(.replies(to: Accept.self, from: [1], to: [0]) { !$1.isGranted })
            firstAccepts.end()
            try await cluster.until("S1 refuses S0's value") { refusals.count > 0 }

            // S2's value is chosen.
            secondAccepts.end()
            try await cluster.expect(second, "200")

            // S0 retries, and must adopt that value.
            prepares.end()
            try await cluster.expect(first, "200")
        }
    }

    /// A read of an unwritten version must return nil and propose nothing, so that a later proposal gets its own value
    /// chosen.
    ///
    /// Version 1 of "x1" and version 11 of "x" must also be different instances.
    func testAReadOfNothing() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            // A read of an unwritten version must return nil without sending `Accept`.
            let x = Instance(key: "x", version: 1)
            let accepts = cluster.messages.count(.requests(Accept.self))
            try await cluster.expect(cluster.read(x, by: 0), nil, within: 4)
            guard accepts.count == 0 else {
                throw cluster.wrongDecision(
                    "S0 sent \(accepts.count) Accept requests while it read a version that had never been written.")
            }

            // The version is still free, so the first proposal must win.
            try await cluster.expect(cluster.propose("first", at: x, by: 1), "first")
            try await cluster.expect(cluster.read(x, by: 2), "first")

            // Two instances must stay distinct even if key and version spell the same text.
            try await cluster.expect(cluster.propose("far", at: Instance(key: "x", version: 11), by: 1), "far")
            try await cluster.expect(cluster.read(Instance(key: "x1", version: 1), by: 2), nil)
        }
    }

    /// Every request arrives four times, and old replies arrive late. A proposer must not mistake them for a majority.
    func testAcceptorsCountOnce() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let stalePromises = cluster.world.mark("promises for an earlier attempt are still in flight")

            // Every request is duplicated, so S0's own acceptor replies four times. The other acceptors' replies are
            // held.
            let x = Instance(key: "x", version: 1)
            let messages = cluster.messages
            cluster.world.network.conditions.repliesOutliveServers = true
            messages.repeat(.requests(Prepare.self), times: 3)
            messages.repeat(.requests(Accept.self), times: 3)
            let late = messages.hold(.replies(to: Prepare.self, from: [1, 2]))
            let attempts = messages.count(.requests(Prepare.self, from: [0], to: [0]))
            let proposal = cluster.propose("v", at: x, by: 0)
            try await cluster.pass(3)

            // Wait for a second attempt, which makes the held replies stale. If the proposer never times out,
            // they stay valid.
            try await cluster.wait(roundTrips: 300) { attempts.count > 1 }
            stalePromises.reach(if: attempts.count > 1)

            // S1 and S2 crash, and their old replies arrive. Only one acceptor can accept, so S0 must not return.
            cluster.crash(1)
            cluster.crash(2)
            late.end()
            try await cluster.pass(100)
            guard !proposal.isOver else {
                throw cluster.wrongDecision(
                    "S0 returned while all other acceptors were down. \(cluster.situation(of: x))", nodes: [0])
            }

            // With a majority running again, the proposal must finish.
            cluster.servers.startAll()
            try await cluster.expect(proposal, "v")
        }
    }

    /// Two acceptors accept the same value in different ballots. The proposer must not treat that value as chosen.
    ///
    /// S0's own acceptor accepts in one ballot, and only S1 accepts in later ones. S0 may also resend its first ballot.
    func testVotesOfTwoBallots() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let twoBallots = cluster.world.mark("two acceptors accept one value in different ballots")

            // At first, only S0's own acceptor receives `Accept`.
            let x = Instance(key: "x", version: 1)
            let blocked = cluster.block(0, from: [2])
            let first = cluster.messages.drop(.requests(Accept.self, from: [0], to: [1]))
            let proposal = cluster.propose("v", at: x, by: 0)
            try await cluster.until("S0's acceptor accepts its value") { cluster.inspect(0, x)?.vote != nil }

            // Then only S1 does. If S0 has changed its ballot, the two votes are not a majority, and it must not
            // return.
            let second = cluster.messages.drop(.requests(Accept.self, from: [0], to: [0]))
            first.end()
            try await cluster.until("S1 accepts the value, too") { cluster.inspect(1, x)?.vote != nil }
            twoBallots.reach(if: cluster.inspect(0, x)?.vote?.ballot != cluster.inspect(1, x)?.vote?.ballot)
            try await cluster.pass(10)

            // All requests arrive again, and the proposal must finish.
            for rule in blocked + [second] { rule.end() }
            try await cluster.expect(proposal, "v")
        }
    }

    /// One server runs several proposals and reads at once. Each must use its own ballots and its own replies.
    ///
    /// A call that begins after a value is chosen must find it, even while earlier calls still wait for an acceptor
    /// that had no vote.
    func testSeveralAtOneServer() {
        // One server proposes two values for one instance at once. Both proposals must finish.
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let overlap = cluster.world.mark(
                "a read begins after a write, while a read from before it still waits")
            let x = Instance(key: "x", version: 1)
            let y = Instance(key: "y", version: 1)
            let messages = cluster.messages
            for (y, server) in [(y, 0), (Instance(key: "y", version: 2), 2)] {
                // Make the acceptors refuse S2's first ballots, by promising a larger number with a
                // smaller proposer ID.
                if server == 2 {
                    try await cluster.makeScript().prepare(Ballot(number: 1000, proposer: 1), y, at: [0, 1, 2])
                }
                for proposal in ["1", "2"].map({ cluster.propose($0, at: y, by: server) }) {
                    try await cluster.end(of: proposal, within: 300)
                }
            }

            // A write at S2 completes phase 1, and its `Accept` requests are held.
            let writer = cluster.makeClient()
            let early = cluster.makeClient()
            let late = cluster.makeClient()
            for (client, server) in [(writer, 2), (early, 0), (late, 0)] { cluster.connect(client, to: [server]) }
            let accepts = messages.hold(.requests(Accept.self, from: [2]))
            async let write: Void = writer.put("x", "new")
            try await cluster.until("S2 sends Accept for its value") { accepts.heldCount > 0 }

            // Two reads begin at S0. S1 replies that it has no vote, and that reply is held.
            let blocked = cluster.block(0, from: [2])
            let answers = messages.hold(.replies(to: Prepare.self, from: [1], to: [0]))
            async let before = early.get("x")
            let reading = cluster.read(x, by: 0)
            try await cluster.until("S1 replies to S0") { answers.heldCount > 0 }
            try await cluster.pass(1)

            // The write is chosen and returns.
            for rule in blocked + [accepts] { rule.end() }
            try await write

            // Two more reads begin at S0 before S1's stale reply arrives. They must return the new value.
            async let after: Void = late.expect("new", at: "x")
            let second = cluster.read(x, by: 0)
            overlap.reach(if: !reading.isOver)
            try await cluster.pass(0.7)
            answers.end()
            try await cluster.expect(second, "new")
            try await after

            // The earlier reads overlap the write, so either result is correct.
            try await cluster.end(of: reading)
            _ = try await before

            // A new proposal must not share the result of a waiting read either.
            for isVoted in [false, true] { try await cluster.startCallsDuringARead(isVoted: isVoted) }
        }
    }

    /// Two proposers keep preempting each other in lockstep. Random pauses must let both finish with the same value.
    ///
    /// Each proposer sends `Prepare` just before the other's `Accept` arrives. The test repeats this with two proposers
    /// on one server, so a fixed pause per server does not help.
    func testADuelInLockstep() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let preemption = cluster.world.mark("a proposer's Accept is refused because of its rival")
            for (server, delay) in [(2, 11), (0, 20)] {
                // `Accept` is slow, and the second proposer starts just in time to preempt the first.
                let x = Instance(key: "beside S\(server)", version: 1)
                let slow = cluster.messages.delay(.requests(Accept.self), by: .milliseconds(delay))
                let refusals = cluster.messages.count(.replies(to: Accept.self) { !$1.isGranted })
                let first = cluster.propose("100", at: x, by: 0)
                try await cluster.world.sleep(for: .microseconds(1000 * delay + 4500))
                let second = cluster.propose("200", at: x, by: server)

                // Both must finish, with the same value.
                let one = try await cluster.end(of: first, within: 150)
                let other = try await cluster.end(of: second, within: 150)
                slow.end()
                preemption.reach(if: refusals.count > 0)
                guard one != other else { continue }
                throw cluster.wrongDecision(
                    """
                    two proposals for one instance returned different values: S0 returned '\(one?.content ?? "")', and \
                    S\(server) returned '\(other?.content ?? "")'.
                    """,
                    nodes: [0, server])
            }
        }
    }
}

extension PaxosCluster {
    /// S1 reads an undecided instance and waits for S2's reply. Meanwhile a value is chosen, and S1 starts a proposal
    /// and a second read. Neither may share the result of the first read, which may be nil.
    /// - Parameter isVoted: whether the first read's query finds a vote, so that the read waits for S2 in phase 1.
    fileprivate func startCallsDuringARead(isVoted: Bool) async throws {
        let overlap = world.mark("a proposal begins while a read of that instance waits")
        let x = Instance(key: isVoted ? "a vote" : "no vote", version: 1)
        let script = makeScript()
        if isVoted { try await script.accept(value("lost"), in: Ballot(number: 1, proposer: 10), x, at: [0]) }
        let blocked = [
            messages.drop(.requests(Prepare.self, from: [1], to: [0]) { !isVoted || $0.ballot > .zero }),
            messages.drop(.requests(Prepare.self, from: [1], to: [2]) { isVoted && $0.ballot == .zero }),
        ]
        let answers = messages.hold(.replies(to: Prepare.self, from: [2], to: [1]))
        let first = read(x, by: 1)
        try await until("S2 replies to S1's read") { answers.heldCount > 0 }
        let larger = Ballot(number: try number(1000, abovePromiseOf: 2, x), proposer: 10)
        try await script.accept(value("new"), in: larger, x, at: [0, 2])
        let proposal = propose("own", at: x, by: 1)
        let second = read(x, by: 1)
        overlap.reach(if: !first.isOver)
        try await pass(0.7)
        for rule in blocked + [answers] { rule.end() }
        // Three proposers on one server may preempt each other for a while.
        try await expect(proposal, "new", within: 300)
        try await expect(second, "new", within: 300)
        try await end(of: first, within: 300)
    }

    /// Checks the cost of one call without contention.
    /// - Parameter acceptors: the acceptors whose requests are counted, or nil for all.
    fileprivate func expectCost(
        _ action: String, within roundTrips: Double, calls limit: Int, to acceptors: Set<Int>? = nil,
        _ body: () -> Proposal
    ) async throws {
        let calls = messages.count(.requests(Prepare.self, to: acceptors))
        let accepts = messages.count(.requests(Accept.self, to: acceptors))
        try await end(of: body(), within: roundTrips)
        let count = calls.count + accepts.count
        calls.end()
        accepts.end()
        world.enforces(limit, "calls", .tooManyRPCs)
        guard count > limit else { return }
        try world.report(
            LabFailure(
                .tooManyRPCs, section: "2.5",
                message: "without contention, \(action) took \(count) calls, but the limit is \(limit).",
                question: """
                    Does each phase send one request to each acceptor? Is there a third phase? Does the first ballot \
                    exceed every ballot that this server has seen?
                    """))
    }
}
