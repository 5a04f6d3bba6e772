import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import LabKit

// Tests in which servers crash and restart.
extension ScriptedPaxosTests {
    /// A proposer crashes after one acceptor has accepted its value. After it restarts, it must not use that ballot
    /// again.
    ///
    /// The restarted proposer then proposes another value to the acceptors that have no vote. There are five cases: its
    /// own acceptor never saw the ballot; its own acceptor accepted it; it decides other instances first; the ballot
    /// was that of its second attempt; and a refusal had made it jump far ahead.
    func testAProposerRestarts() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let otherValue = cluster.world.mark("a restarted proposer gets another value chosen")
            let parts = [(1, 2, 0), (0, 1, 2), (1, 2, 0), (1, 2, 0), (1, 2, 0)]
            for (version, (voter, witness, other)) in parts.enumerated() {
                // Each case has its own instance. In the last one, a large promise makes S0 jump far ahead.
                let x = Instance(key: "accepted by S\(voter)", version: version + 1)
                let isBusy = version == 2
                let isRefused = version == 3
                let isBehind = version == 4
                if isBehind { try await cluster.makeScript().prepare(ballot(100_000, 10), x, at: [0, 1, 2]) }

                // S0 gets promises from two acceptors, but only one of them accepts its value.
                let blocked = cluster.block(0, from: [other])
                let lost = cluster.messages.drop(.requests(Accept.self, from: [0], to: [witness]))
                let first = isRefused ? cluster.messages.hold(.requests(Accept.self, from: [0], to: [voter])) : nil
                _ = cluster.propose("v1", at: x, by: 0)
                if let first { try await cluster.refuse(first, at: voter, x) }
                try await cluster.until("S\(voter) accepts S0's value") { cluster.inspect(voter, x)?.vote != nil }
                let used = cluster.inspect(voter, x)?.vote?.ballot ?? .zero

                // S0 restarts. Only its disk can tell it which ballot it has used.
                cluster.crash(0)
                for rule in blocked + [lost] { rule.end() }
                cluster.start(0)
                if isBusy { try await cluster.proposeElsewhere(below: used) }

                // S0 proposes another value, and cannot reach the acceptor that has the vote.
                var others = cluster.block(0, from: [voter])
                if isBehind {
                    // Drop smaller ballots. A refusal would remind the proposer of its old ballot, and so hide a
                    // failure to save it.
                    let low = MessageMatch.requests(Prepare.self, from: [0], to: [witness]) {
                        $0.ballot > .zero && $0.ballot < used
                    }
                    others.append(cluster.messages.drop(low))
                }
                do {
                    try await cluster.expect(cluster.propose("v1b", at: x, by: 0), "v1b")
                } catch let failure as LabFailure where failure.kind == .wrongDecision {
                    // It is also safe to complete the interrupted proposal.
                    guard cluster.mayBeChosen("v1", at: x) else { throw failure }
                    for rule in others { rule.end() }
                    continue
                }

                // The new value must have been accepted in a larger ballot.
                otherValue.reach()
                if let vote = cluster.inspect(witness, x)?.vote, vote.ballot <= used {
                    throw LabFailure(
                        .notDurable, nodes: [0], section: "2.5",
                        message: """
                            S0 used ballot \(used.oneLine) before a restart and ballot \(vote.ballot.oneLine) after \
                            it, which is not larger.
                            """,
                        question: """
                            Does the proposer save its largest ballot number before it uses the ballot? Does init load \
                            that number?
                            """)
                }

                // Every server must read the new value.
                for rule in others { rule.end() }
                for server in 0..<cluster.size { try await cluster.expect(cluster.read(x, by: server), "v1b") }
            }
        }
    }

    /// An acceptor restarts after a value is chosen, and must still report its vote to the next proposer.
    ///
    /// The other acceptor in that proposer's majority has no vote. Then a query arrives just after an `Accept`, and the
    /// vote that the reply reports must already be on disk.
    func testAnAcceptorRestarts() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            // A value is chosen by S0 and S1.
            let x = Instance(key: "x", version: 1)
            cluster.block(0, from: [2])
            try await cluster.expect(cluster.propose("v", at: x, by: 0), "v")

            // S1 restarts. It is the only acceptor in S2's majority that has voted, so S2 depends on its disk.
            cluster.crash(1)
            cluster.start(1)
            cluster.block(2, from: [0])
            try await cluster.expect(cluster.propose("w", at: x, by: 2), "v")

            // A query arrives up to 3 µs after an `Accept`. An invariant checks that a vote is saved before it is
            // reported.
            let script = cluster.makeScript()
            for lag in 0..<4 {
                let y = Instance(key: "y\(lag)", version: 1)
                let value = cluster.value("u")
                try await script.prepare(ballot(1, 10), y, at: [0, 1])
                async let accepted = script.accept(value, in: ballot(1, 10), y, at: [0])
                try await cluster.world.sleep(for: .microseconds(lag))
                try await script.prepare(.zero, y, at: [0])
                _ = try await accepted
            }
        }
    }

    /// Two of four servers are not a majority and must decide nothing. All proposals must finish once the others
    /// return.
    ///
    /// There are four cases: only one acceptor accepts; only two acceptors reply; three reply, but only two of them
    /// have accepted; and an outage lasts half a minute.
    func testAMinority() {
        paxos(PaxosServer.self, Clerk.self, servers: 4, points: 2) { cluster in
            // Run the four cases, each in its own instances.
            try await cluster.acceptAlone()
            try await cluster.readFromHalfTheAcceptors()
            try await cluster.finishHalf()
            try await cluster.proposeDuringOutage()

            // Two of the four servers crash, and then a proposal and a client's write begin.
            let client = cluster.makeClient()
            cluster.crash(1)
            cluster.crash(2)
            let x = Instance(key: "x", version: 1)
            let proposal = cluster.propose("v", at: x, by: 0)
            let isWritten = Flag()
            async let write: Void = {
                try await client.put("y", "1")
                isWritten.isSet = true
            }()

            // Neither may return without a majority.
            try await cluster.pass(100)
            guard !proposal.isOver, !isWritten.isSet else {
                throw cluster.wrongDecision(
                    """
                    \(proposal.isOver ? "S0's proposal" : "a client's write") returned while only two of four servers \
                    were running.
                    """, nodes: [0, 3])
            }

            // The servers restart, and both must finish.
            cluster.servers.startAll()
            try await cluster.expect(proposal, "v")
            try await write
            try await client.expect("1", at: "y")
        }
    }

    /// One acceptor is down or slow. Proposals and reads must continue as soon as the other two reply, even if both
    /// refuse.
    func testADeadAcceptor() {
        paxos(PaxosServer.self, Clerk.self, points: 2) { cluster in
            // S1 is down. Proposals and reads must not wait for it.
            cluster.crash(1)
            for version in 1...10 {
                let x = Instance(key: "x", version: version)
                let value = "\(version)"
                try await cluster.expectPromptProposal(value, at: x, by: version % 2 == 0 ? 0 : 2)
                try await cluster.expectPromptRead(x, value)
            }

            // A call to a crashed server fails quickly, so a slow server is the harder case.
            cluster.start(1)
            cluster.messages.delay(.replies(to: Prepare.self, from: [1]), by: .seconds(3))
            let x = Instance(key: "refused", version: 1)
            try await cluster.makeScript().prepare(Ballot(number: 1000, proposer: 10), x, at: [0, 2])
            try await cluster.expect(cluster.propose("v", at: x, by: 0), "v")
        }
    }

    /// Hundreds of reads of unwritten versions must leave nothing on disk, even after a later write saves the state.
    ///
    /// For some reads, the replies arrive at different times. For others, one acceptor does not reply.
    func testReadsLeaveNothingBehind() {
        paxos(PaxosServer.self, Clerk.self, points: 1) { cluster in
            // Measure the disks after one write.
            try await cluster.expect(cluster.propose("v", at: Instance(key: "x", version: 1), by: 0), "v")
            let before = (0..<cluster.size).map { cluster.diskSize(of: $0) }

            // Servers read unwritten versions, first with all replies on time, then with late ones, and then with lost
            // ones.
            for version in 2...200 {
                if version == 80 { cluster.messages.delay(.replies(from: [1], to: [0, 1, 2]), by: .milliseconds(2)) }
                if version == 140 { cluster.messages.drop(.replies(from: [2], to: [0, 1, 2])) }
                try await cluster.expect(cluster.read(Instance(key: "x", version: version), by: version % 3), nil)
            }

            // A client reads a hundred more. A final write makes the acceptors save whatever they have kept in memory.
            cluster.messages.endAll()
            let client = cluster.makeClient()
            for version in 201...300 { try await client.expect(nil, at: "x", version: version) }
            try await cluster.expect(cluster.propose("w", at: Instance(key: "y", version: 1), by: 0), "w")

            // Each disk may have grown by that one write, but not by the reads.
            let bound = 300
            cluster.world.enforces(bound, "bytes", .memoryGrows)
            for server in 0..<cluster.size {
                let grown = cluster.diskSize(of: server) - before[server]
                guard grown > bound else { continue }
                let failure = LabFailure(
                    .memoryGrows, nodes: [server], section: "2.5",
                    message: """
                        after reads of 299 unwritten versions and one write, S\(server)'s disk has grown by \(grown) \
                        bytes.
                        """,
                    question: """
                        Does a read first query the acceptors with the ballot zero? Does the acceptor store nothing \
                        for such a query? Alternatively, does one promise cover all versions of a key that have no \
                        vote?
                        """)
                try cluster.world.report(failure)
            }
        }
    }

    /// Servers propose and read at random under message loss, duplication and crashes. They must agree on the value of
    /// each instance.
    func testRandomSchedules() {
        paxos(PaxosServer.self, Clerk.self, points: 6) { cluster in
            // Messages are delayed, lost and duplicated, and servers crash right after a reply or a save.
            let world = cluster.world
            world.setLatency(.milliseconds(1) ... .milliseconds(20))
            world.network.conditions.requestLoss = 0.15
            world.network.conditions.replyLoss = 0.15
            world.network.conditions.duplication = 0.12
            world.network.conditions.repliesOutliveServers = true
            world.nemesis.crashAfterReply = 0.02
            world.nemesis.crashAfterSave = 0.01

            // In each of twelve instances, all servers propose at once, and two reads compete with them.
            let instances = (1...12).map { Instance(key: "x", version: $0) }
            for (round, x) in instances.enumerated() {
                for server in 0..<cluster.size { _ = cluster.propose("\(round) of S\(server)", at: x, by: server) }
                for _ in 0..<2 { _ = cluster.read(x, by: cluster.random(below: cluster.size)) }
                try await cluster.pass(Double(cluster.random(below: 10)))
            }

            // The faults end. Once a read has returned a value, all later reads must return it.
            try await cluster.pass(20)
            cluster.endFaults()
            for x in instances { try await cluster.expectOneValue(of: x) }
        }
    }
}

extension PaxosCluster {
    /// Has the restarted S0 decide other instances until its ballot number is just below `used`. If S0 lost its ballot
    /// counter in the crash, its next proposal then reuses that ballot.
    fileprivate func proposeElsewhere(below used: Ballot) async throws {
        for version in 1...20 {
            let y = Instance(key: "elsewhere", version: version)
            try await expect(propose("w", at: y, by: 0), "w")
            let numbers = (0..<size).compactMap { inspect($0, y)?.vote?.ballot.number }
            if (numbers.max() ?? 0) &+ 1 >= used.number { return }
        }
    }

    /// Makes an acceptor promise a larger ballot with the same number as S0's, before S0's `Accept` arrives.
    fileprivate func refuse(_ accepts: MessageRule, at acceptor: Int, _ x: Instance) async throws {
        try await until("S0 sends Accept for its value") { accepts.heldCount > 0 }
        let number = inspect(acceptor, x)?.promised.number ?? 0
        try await makeScript().prepare(Ballot(number: number, proposer: 10), x, at: [acceptor])
        accepts.end()
    }

    /// Three of four acceptors promise, but only one accepts. No value is chosen, and no read may return one.
    fileprivate func acceptAlone() async throws {
        let x = Instance(key: "alone", version: 1)
        let blocked = block(0, from: [3])
        let lost = messages.drop(.requests(Accept.self, from: [0], to: [1, 2]))
        let proposal = propose("v", at: x, by: 0)
        try await until("S0's acceptor accepts its value") { inspect(0, x)?.vote != nil }
        let reading = read(x, by: 0)
        try await pass(10)
        guard !proposal.isOver else {
            throw wrongDecision("S0 returned although no other acceptor had accepted. \(situation(of: x))", nodes: [0])
        }
        for rule in blocked + [lost] { rule.end() }
        try await expect(proposal, "v")
        try await end(of: reading)
    }

    /// Three of four acceptors have accepted a value. A reader reaches only two of them, and not its own acceptor, so
    /// it cannot know that the value is chosen.
    fileprivate func readFromHalfTheAcceptors() async throws {
        let x = Instance(key: "half", version: 1)
        try await makeScript().accept(value("v"), in: Ballot(number: 1, proposer: 10), x, at: [0, 1, 3])
        let blocked = block(3, from: [2, 3])
        let reading = read(x, by: 3)
        try await pass(50)
        // Returning here is still safe, because the value is chosen. `finishHalf` tests the case in which counting two
        // of four as a majority is unsafe.
        if reading.isOver {
            let failure = LabFailure(
                .networkBypassed, nodes: [3], section: "2.2",
                message: "S3 returned from a read although its requests reached only S0 and S1 of the four acceptors.",
                question: """
                    Does a majority of four acceptors require three? Does the server consult its own acceptor by \
                    message, as it does the others?
                    """)
            try world.report(failure)
        }
        for rule in blocked { rule.end() }
        try await expect(reading, "v")
    }

    /// Two of four acceptors have accepted a value. They are most of the three that reply to a reader, but they are not
    /// a majority, so the reader must complete the proposal.
    fileprivate func finishHalf() async throws {
        let x = Instance(key: "accepted by half", version: 1)
        try await makeScript().accept(value("v"), in: Ballot(number: 1, proposer: 10), x, at: [0, 1])
        let blocked = block(2, from: [3])
        try await expect(read(x, by: 2), "v")
        for rule in blocked { rule.end() }
    }

    /// A server reaches no acceptor for half a minute. Its proposals must finish soon after the outage ends.
    fileprivate func proposeDuringOutage() async throws {
        for server in 1..<size { crash(server) }
        let blocked = block(0, from: [0])
        let proposals = (1...3).map { propose("v\($0)", at: Instance(key: "unheard \($0)", version: 1), by: 0) }
        try await pass(3000)
        for rule in blocked { rule.end() }
        servers.startAll()
        let limit = Duration.seconds(10)
        world.enforces(limit, .noDecision)
        if try await world.wait(within: limit, until: { proposals.allSatisfy(\.isOver) }) { return }
        throw LabFailure(
            .noDecision, nodes: [0], section: "2.4",
            message: """
                S0 could reach no acceptor for half a minute. The network healed 10 s ago, but some of its proposals \
                have still not returned.
                """,
            question: "Does the proposer's pause after a failed attempt have an upper limit?")
    }

    /// Checks that a proposer continues as soon as two acceptors have replied, while S1 is down.
    fileprivate func expectPromptProposal(_ value: String, at x: Instance, by server: Int) async throws {
        let promises = messages.count(.replies(to: Prepare.self, to: [server]) { $0.ballot > .zero && $1.isGranted })
        let accepts = messages.count(.requests(Accept.self, from: [server]))
        let accepted = messages.count(.replies(to: Accept.self, to: [server]) { $1.isGranted })
        let proposal = propose(value, at: x, by: server)
        try await until("two of three acceptors promise S\(server)'s ballot", within: 30) { promises.count > 1 }
        try await until("S\(server) sends Accept after two of three promises", within: 3) { accepts.count > 0 }
        try await until("two of three acceptors accept S\(server)'s value", within: 30) { accepted.count > 1 }
        try await until("S\(server) returns the value that two of three have accepted", within: 3) { proposal.isOver }
        try await expect(proposal, value)
        for rule in [promises, accepts, accepted] { rule.end() }
    }

    /// Checks that S0's read continues as soon as two acceptors have replied, while S1 is down.
    fileprivate func expectPromptRead(_ x: Instance, _ value: String) async throws {
        let answers = messages.count(.replies(to: Prepare.self, to: [0]))
        let requests = [
            messages.count(.requests(Prepare.self, from: [0])), messages.count(.requests(Accept.self, from: [0])),
        ]
        let reading = read(x, by: 0)
        // A server that already knows the chosen value needs no messages.
        try await until("two of three acceptors reply to S0's read", within: 30) {
            reading.isOver || answers.count > 1
        }
        let asked = requests.map(\.count)
        try await until("S0's read returns or continues after two of three replies", within: 3) {
            reading.isOver || requests.map(\.count) != asked
        }
        try await expect(reading, value)
        for rule in requests + [answers] { rule.end() }
    }

    /// Checks that once a read has returned a value, all later reads return it. An earlier read may return nil, if its
    /// majority misses a single vote that the next reader finds and completes.
    fileprivate func expectOneValue(of x: Instance) async throws {
        var values: [PaxosValue?] = []
        // Where one promise covers all versions of a key, a read competes with every proposal that is still running.
        for server in 0..<3 { values.append(try await end(of: read(x, by: server), within: 300)) }
        guard Set(values.drop { $0 == nil }).count > 1 else { return }
        throw wrongDecision(
            """
            consecutive reads of \(x.oneLine) at S0, S1 and S2 returned different values: \
            \(values.map { $0?.content ?? "nothing" }.joined(separator: ", ")).
            """)
    }
}
