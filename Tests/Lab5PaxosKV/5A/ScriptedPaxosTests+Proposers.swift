import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import LabKit

// Servers propose and read, and the test holds, loses and repeats their messages.
extension ScriptedPaxosTests {
    /// One proposer, two acceptors: two phases, and each acceptor is asked once in each. Nobody tells a vote.
    func testOneProposer() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let (x, size) = (Instance(key: "x", version: 1), cluster.size)
            let votes = cluster.messages.count(.replies(to: Prepare.self) { $1.vote != nil })
            let blocked = cluster.block(0, from: [2])
            // Who asks S2 again does right.
            try await cluster.expectCost("have a value chosen", within: 4, calls: 4, to: [0, 1]) {
                cluster.propose("10", at: x, by: 0)
            }
            guard votes.count == 0 else {
                throw cluster.wrongDecision("an acceptor tells a vote, though none was asked for one.")
            }
            for rule in blocked { rule.end() }
            try await cluster.expectCost("read a value", within: 6, calls: 3 * size) { cluster.read(x, by: 1) }
            let empty = Instance(key: "x", version: 2)
            try await cluster.expectCost("read nothing", within: 4, calls: 2 * size) { cluster.read(empty, by: 2) }
        }
    }

    /// The proposers' part of a duel: who is refused finishes what the other has had chosen.
    func testADuel() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let (x, messages) = (Instance(key: "x", version: 1), cluster.messages)
            cluster.block(0, from: [2])
            cluster.block(2, from: [0])
            let firstAccepts = messages.hold(.requests(Accept.self, from: [0]))
            let first = cluster.propose("100", at: x, by: 0)
            try await cluster.until("S0 asks for its value to be accepted") { firstAccepts.heldCount > 0 }
            let prepares = messages.hold(.requests(Prepare.self, from: [0]))
            let secondAccepts = messages.hold(.requests(Accept.self, from: [2]))
            let second = cluster.propose("200", at: x, by: 2)
            try await cluster.until("S2 asks for its value to be accepted") { secondAccepts.heldCount > 0 }
            let refusals = messages.count(.replies(to: Accept.self, from: [1], to: [0]) { !$1.isGranted })
            firstAccepts.end()
            try await cluster.until("S1 refuses S0's value") { refusals.count > 0 }
            secondAccepts.end()
            try await cluster.expect(second, "200")
            prepares.end()
            try await cluster.expect(first, "200")
        }
    }

    /// A read of what nobody has written proposes nothing, and who writes later has its own value chosen. Another key's
    /// first version is another instance than this one's eleventh, though the letters are the same.
    func testAReadOfNothing() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let x = Instance(key: "x", version: 1)
            let accepts = cluster.messages.count(.requests(Accept.self))
            try await cluster.expect(cluster.read(x, by: 0), nil, within: 4)
            guard accepts.count == 0 else {
                throw cluster.wrongDecision(
                    "S0 read what nobody had written, and asked \(accepts.count) times to accept a value.")
            }
            try await cluster.expect(cluster.propose("first", at: x, by: 1), "first")
            try await cluster.expect(cluster.read(x, by: 2), "first")
            try await cluster.expect(cluster.propose("far", at: Instance(key: "x", version: 11), by: 1), "far")
            try await cluster.expect(cluster.read(Instance(key: "x1", version: 1), by: 2), nil)
        }
    }

    /// Answers that come twice or late are no more acceptors: every request arrives four times, and answers to the
    /// first attempt come during later ones, when only one acceptor is left. That is no majority.
    func testAcceptorsCountOnce() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let (x, messages) = (Instance(key: "x", version: 1), cluster.messages)
            cluster.world.network.conditions.repliesOutliveServers = true
            messages.repeat(.requests(Prepare.self), times: 3)
            messages.repeat(.requests(Accept.self), times: 3)
            let late = messages.hold(.replies(to: Prepare.self, from: [1, 2]))
            let attempts = messages.count(.requests(Prepare.self, from: [0], to: [0]))
            let proposal = cluster.propose("v", at: x, by: 0)
            try await cluster.pass(3)
            // A proposer that gives up on silent acceptors begins again; one that waits will hear these answers in
            // time.
            try await cluster.wait(roundTrips: 60) { attempts.count > 1 }
            cluster.crash(1)
            cluster.crash(2)
            late.end()
            try await cluster.pass(100)
            guard !proposal.isOver else {
                throw cluster.wrongDecision(
                    "S0 returned with no other acceptor alive. \(cluster.situation(of: x))", nodes: [0])
            }
            cluster.servers.startAll()
            try await cluster.expect(proposal, "v")
        }
    }

    /// Two acceptors that have accepted in different ballots are no majority: in one ballot S0's own accepts, in later
    /// ones only S1's. Each of the two has accepted the value, and it is not chosen, unless S0 asks again in the first.
    func testVotesOfTwoBallots() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let x = Instance(key: "x", version: 1)
            let blocked = cluster.block(0, from: [2])
            let first = cluster.messages.drop(.requests(Accept.self, from: [0], to: [1]))
            let proposal = cluster.propose("v", at: x, by: 0)
            try await cluster.until("S0's acceptor accepts its value") { cluster.inspect(0, x)?.vote != nil }
            let second = cluster.messages.drop(.requests(Accept.self, from: [0], to: [0]))
            first.end()
            try await cluster.until("S1 accepts the value, too") { cluster.inspect(1, x)?.vote != nil }
            try await cluster.pass(10)
            for rule in blocked + [second] { rule.end() }
            try await cluster.expect(proposal, "v")
        }
    }

    /// One server proposes and reads for several at once, and each has ballots and answers of its own. Of two values
    /// one is chosen. And who begins to read or to propose when a value is chosen finds it, though others, who began
    /// before, still wait for an acceptor that knew nothing of it.
    func testSeveralAtOneServer() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let (x, y, messages) = (Instance(key: "x", version: 1), Instance(key: "y", version: 1), cluster.messages)
            for (y, server) in [(y, 0), (Instance(key: "y", version: 2), 2)] {
                // S2's first ballots are refused for one of a smaller name.
                if server == 2 {
                    try await cluster.makeScript().prepare(Ballot(number: 1000, proposer: 1), y, at: [0, 1, 2])
                }
                for proposal in ["1", "2"].map({ cluster.propose($0, at: y, by: server) }) {
                    try await cluster.end(of: proposal, within: 300)
                }
            }
            let (writer, early, late) = (cluster.makeClient(), cluster.makeClient(), cluster.makeClient())
            for (client, server) in [(writer, 2), (early, 0), (late, 0)] { cluster.connect(client, to: [server]) }
            let accepts = messages.hold(.requests(Accept.self, from: [2]))
            async let write: Void = writer.put("x", "new")
            try await cluster.until("S2 asks for its value to be accepted") { accepts.heldCount > 0 }
            let blocked = cluster.block(0, from: [2])
            let answers = messages.hold(.replies(to: Prepare.self, from: [1], to: [0]))
            async let before = early.get("x")
            let reading = cluster.read(x, by: 0)
            try await cluster.until("S1 answers S0") { answers.heldCount > 0 }
            try await cluster.pass(1)
            for rule in blocked + [accepts] { rule.end() }
            try await write
            async let after: Void = late.expect("new", at: "x")
            let second = cluster.read(x, by: 0)
            try await cluster.pass(0.7)
            answers.end()
            try await cluster.expect(second, "new")
            try await after
            try await cluster.end(of: reading)
            _ = try await before
            for isVoted in [false, true] { try await cluster.comeDuringARead(isVoted: isVoted) }
        }
    }

    /// Two proposers thwart each other in lockstep, until chance ends it: each asks for promises just before the
    /// other's value comes to be accepted. If neither waits for a time that nobody can foresee, that goes on for ever.
    /// Two on one server do the same, so a time of the server's own is no way out.
    func testADuelInLockstep() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            for (server, delay) in [(2, 11), (0, 20)] {
                let x = Instance(key: "beside S\(server)", version: 1)
                let slow = cluster.messages.delay(.requests(Accept.self), by: .milliseconds(delay))
                let first = cluster.propose("100", at: x, by: 0)
                try await cluster.world.sleep(for: .microseconds(1000 * delay + 4500))
                let second = cluster.propose("200", at: x, by: server)
                let one = try await cluster.end(of: first, within: 150)
                let other = try await cluster.end(of: second, within: 150)
                slow.end()
                guard one != other else { continue }
                throw cluster.wrongDecision(
                    "S0 returned '\(one?.content ?? "")', and S\(server) '\(other?.content ?? "")'.",
                    nodes: [0, server])
            }
        }
    }
}

extension PaxosCluster {
    /// S1 reads what nobody has had chosen, and waits for S2's answer. Meanwhile a value is chosen, and S1 is asked to
    /// propose another one, and to read again: neither may end as the first read does, which may find nothing.
    /// - Parameter isVoted: whether the first read finds a vote when it only asks, so that it must have a ballot
    ///   promised; it waits for S2 then.
    fileprivate func comeDuringARead(isVoted: Bool) async throws {
        let (x, script) = (Instance(key: isVoted ? "a vote" : "no vote", version: 1), makeScript())
        if isVoted { try await script.accept(value("lost"), in: Ballot(number: 1, proposer: 10), x, at: [0]) }
        let blocked = [
            messages.drop(.requests(Prepare.self, from: [1], to: [0]) { !isVoted || $0.ballot > .zero }),
            messages.drop(.requests(Prepare.self, from: [1], to: [2]) { isVoted && $0.ballot == .zero }),
        ]
        let answers = messages.hold(.replies(to: Prepare.self, from: [2], to: [1]))
        let first = read(x, by: 1)
        try await until("S2 answers S1, which reads") { answers.heldCount > 0 }
        let larger = Ballot(number: (inspect(2, x)?.promised.number ?? 0) + 1000, proposer: 10)
        try await script.accept(value("new"), in: larger, x, at: [0, 2])
        let (proposal, second) = (propose("own", at: x, by: 1), read(x, by: 1))
        try await pass(0.7)
        for rule in blocked + [answers] { rule.end() }
        // Three proposers on one server may thwart each other for a while.
        try await expect(proposal, "new", within: 300)
        try await expect(second, "new", within: 300)
        try await end(of: first, within: 300)
    }

    /// What one proposer alone may take.
    /// - Parameter acceptors: whom calls count to; nil for all.
    fileprivate func expectCost(
        _ deed: String, within roundTrips: Double, calls limit: Int, to acceptors: Set<Int>? = nil,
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
                message: "to \(deed), with nobody else there, took \(count) calls; \(limit) are enough.",
                question: """
                    Each phase asks each acceptor once. Who is asked more often, or in a third phase? Or was a ballot \
                    refused, being below one that this server had heard of?
                    """))
    }
}
