import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import LabKit

// Servers crash and restart: what must be on their disks, and what the others can do without them.
extension ScriptedPaxosTests {
    /// A proposer restarts, and never uses a ballot again. It crashed when one acceptor had its value, and proposes
    /// another to those that have none. First its own acceptor has never heard of the ballot, then it has accepted in
    /// it. Then it comes back to that instance when it has had values chosen in others. Then the ballot is that of its
    /// second attempt. At last a refusal has made it jump far ahead, and after the restart it hears only the same.
    func testAProposerRestarts() {
        paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
            let parts = [(1, 2, 0), (0, 1, 2), (1, 2, 0), (1, 2, 0), (1, 2, 0)]
            for (version, (voter, witness, other)) in parts.enumerated() {
                let x = Instance(key: "accepted by S\(voter)", version: version + 1)
                let (isBusy, isRefused, isBehind) = (version == 2, version == 3, version == 4)
                if isBehind { try await cluster.makeScript().prepare(ballot(100_000, 10), x, at: [0, 1, 2]) }
                let blocked = cluster.block(0, from: [other])
                let lost = cluster.messages.drop(.requests(Accept.self, from: [0], to: [witness]))
                let first = isRefused ? cluster.messages.hold(.requests(Accept.self, from: [0], to: [voter])) : nil
                _ = cluster.propose("v1", at: x, by: 0)
                if let first { try await cluster.refuse(first, at: voter, x) }
                try await cluster.until("S\(voter) accepts S0's value") { cluster.inspect(voter, x)?.vote != nil }
                let used = cluster.inspect(voter, x)?.vote?.ballot ?? .zero
                cluster.crash(0)
                for rule in blocked + [lost] { rule.end() }
                cluster.start(0)
                if isBusy { try await cluster.proposeElsewhere(below: used) }
                var others = cluster.block(0, from: [voter])
                if isBehind {
                    // The witness's refusal would tell it of its own old ballot, and so make up for its disk.
                    let low = MessageMatch.requests(Prepare.self, from: [0], to: [witness]) {
                        $0.ballot > .zero && $0.ballot < used
                    }
                    others.append(cluster.messages.drop(low))
                }
                try await cluster.expect(cluster.propose("v1b", at: x, by: 0), "v1b")
                if let vote = cluster.inspect(witness, x)?.vote, vote.ballot <= used {
                    throw LabFailure(
                        .notDurable, nodes: [0], section: "2.5",
                        message: "S0 used ballot \(used.oneLine), restarted, and proposes in \(vote.ballot.oneLine).",
                        question: "Is the largest number that a proposer has used on its disk before it uses it?")
                }
                for rule in others { rule.end() }
                for server in 0..<cluster.size { try await cluster.expect(cluster.read(x, by: server), "v1b") }
            }
        }
    }

    /// An acceptor restarts, and knows what it has accepted: a value is chosen, and a proposer hears of that acceptor
    /// and of one that knows nothing. Then a reader asks right behind an Accept: what it is told must be on disk, too.
    func testAnAcceptorRestarts() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let x = Instance(key: "x", version: 1)
            cluster.block(0, from: [2])
            try await cluster.expect(cluster.propose("v", at: x, by: 0), "v")
            cluster.crash(1)
            cluster.start(1)
            cluster.block(2, from: [0])
            try await cluster.expect(cluster.propose("w", at: x, by: 2), "v")

            let script = cluster.makeScript()
            for lag in 0..<4 {
                let (y, value) = (Instance(key: "y\(lag)", version: 1), cluster.value("u"))
                try await script.prepare(ballot(1, 10), y, at: [0, 1])
                async let accepted = script.accept(value, in: ballot(1, 10), y, at: [0])
                try await cluster.world.sleep(for: .microseconds(lag))
                try await script.prepare(.zero, y, at: [0])
                _ = try await accepted
            }
        }
    }

    /// A minority decides nothing, and half of four servers is one: neither one acceptor that accepts, nor two that
    /// answer, nor two that have accepted when three answer. When the others are back, everything is decided, also
    /// after half a minute.
    func testAMinority() {
        paxos(PaxosServer.self, Clerk.self, servers: 4, points: 4) { cluster in
            try await cluster.acceptAlone()
            try await cluster.askHalf()
            try await cluster.finishHalf()
            try await cluster.askNobody()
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
            try await cluster.pass(100)
            guard !proposal.isOver, !isWritten.isSet else {
                throw cluster.wrongDecision("two servers of four, alone, have decided something.", nodes: [0, 3])
            }
            cluster.servers.startAll()
            try await cluster.expect(proposal, "v")
            try await write
            try await client.expect("1", at: "y")
        }
    }

    /// One acceptor that is down costs little: what is proposed or read goes on as soon as the other two have answered,
    /// also if both refuse.
    func testADeadAcceptor() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            cluster.crash(1)
            for version in 1...10 {
                let (x, value) = (Instance(key: "x", version: version), "\(version)")
                try await cluster.proposeInHaste(value, at: x, by: version % 2 == 0 ? 0 : 2)
                try await cluster.readInHaste(x, value)
            }
            // Who asks a server that is down soon hears that nobody is there; one that answers late costs more time.
            cluster.start(1)
            cluster.messages.delay(.replies(to: Prepare.self, from: [1]), by: .seconds(3))
            let x = Instance(key: "refused", version: 1)
            try await cluster.makeScript().prepare(Ballot(number: 1000, proposer: 10), x, at: [0, 2])
            try await cluster.expect(cluster.propose("v", at: x, by: 0), "v")
        }
    }

    /// Reading what nobody has written leaves nothing on any disk, also not when something else is saved later.
    /// Some of the time answers come one after the other, and then one acceptor gives none.
    func testReadsLeaveNothingBehind() {
        paxos(PaxosServer.self, Clerk.self, points: 3) { cluster in
            try await cluster.expect(cluster.propose("v", at: Instance(key: "x", version: 1), by: 0), "v")
            let before = (0..<cluster.size).map { cluster.diskSize(of: $0) }
            for version in 2...200 {
                if version == 80 { cluster.messages.delay(.replies(from: [1], to: [0, 1, 2]), by: .milliseconds(2)) }
                if version == 140 { cluster.messages.drop(.replies(from: [2], to: [0, 1, 2])) }
                try await cluster.expect(cluster.read(Instance(key: "x", version: version), by: version % 3), nil)
            }
            cluster.messages.endAll()
            let client = cluster.makeClient()
            for version in 201...300 { try await client.expect(nil, at: "x", version: version) }
            try await cluster.expect(cluster.propose("w", at: Instance(key: "y", version: 1), by: 0), "w")
            let bound = 300
            cluster.world.enforces(bound, "bytes", .memoryGrows)
            for server in 0..<cluster.size {
                let grown = cluster.diskSize(of: server) - before[server]
                guard grown > bound else { continue }
                let failure = LabFailure(
                    .memoryGrows, nodes: [server], section: "2.5",
                    message: """
                        299 versions that nobody had written were read, and one was written. S\(server)'s disk holds \
                        \(grown) bytes more than before.
                        """,
                    question: """
                        Who only asks needs no promise: the ballot zero is granted and leaves nothing behind. Or can \
                        one promise stand for all versions in which nothing was accepted?
                        """)
                try cluster.world.report(failure)
            }
        }
    }

    /// Proposers and readers at random, with losses, copies and crashes, on a few instances.
    func testRandomSchedules() {
        paxos(PaxosServer.self, Clerk.self, points: 6) { cluster in
            let world = cluster.world
            world.setLatency(.milliseconds(1) ... .milliseconds(20))
            world.network.conditions.requestLoss = 0.15
            world.network.conditions.replyLoss = 0.15
            world.network.conditions.duplication = 0.12
            world.network.conditions.repliesOutliveServers = true
            world.nemesis.crashAfterReply = 0.02
            world.nemesis.crashAfterSave = 0.01
            let instances = (1...12).map { Instance(key: "x", version: $0) }
            for (round, x) in instances.enumerated() {
                for server in 0..<cluster.size { _ = cluster.propose("\(round) of S\(server)", at: x, by: server) }
                for _ in 0..<2 { _ = cluster.read(x, by: cluster.random(below: cluster.size)) }
                try await cluster.pass(Double(cluster.random(below: 10)))
            }
            try await cluster.pass(20)
            cluster.endFaults()
            for x in instances { try await cluster.expectOneValue(of: x) }
        }
    }
}

extension PaxosCluster {
    /// S0 has restarted, and has values chosen in other instances. If its numbers begin too low, its next ballot is one
    /// that it used before.
    fileprivate func proposeElsewhere(below used: Ballot) async throws {
        for version in 1...20 {
            let y = Instance(key: "elsewhere", version: version)
            try await expect(propose("w", at: y, by: 0), "w")
            let numbers = (0..<size).compactMap { inspect($0, y)?.vote?.ballot.number }
            if (numbers.max() ?? 0) + 1 >= used.number { return }
        }
    }

    /// Somebody else has a ballot promised with the same number as S0's, before S0's value comes.
    fileprivate func refuse(_ accepts: MessageRule, at acceptor: Int, _ x: Instance) async throws {
        try await until("S0 asks for its value to be accepted") { accepts.heldCount > 0 }
        let number = inspect(acceptor, x)?.promised.number ?? 0
        try await makeScript().prepare(Ballot(number: number, proposer: 10), x, at: [acceptor])
        accepts.end()
    }

    /// Three of four promise, but one acceptor alone accepts: nothing is decided, and no read returns the value.
    fileprivate func acceptAlone() async throws {
        let x = Instance(key: "alone", version: 1)
        let blocked = block(0, from: [3])
        let lost = messages.drop(.requests(Accept.self, from: [0], to: [1, 2]))
        let proposal = propose("v", at: x, by: 0)
        try await until("S0's acceptor accepts its value") { inspect(0, x)?.vote != nil }
        let reading = read(x, by: 0)
        try await pass(10)
        guard !proposal.isOver else {
            throw wrongDecision("S0 returned when no other acceptor had accepted. \(situation(of: x))", nodes: [0])
        }
        for rule in blocked + [lost] { rule.end() }
        try await expect(proposal, "v")
        try await end(of: reading)
    }

    /// Three acceptors of four have accepted a value. A server that reads it reaches two of them, of which none is its
    /// own, and can't know whether it is chosen.
    fileprivate func askHalf() async throws {
        let x = Instance(key: "half", version: 1)
        try await makeScript().accept(value("v"), in: Ballot(number: 1, proposer: 10), x, at: [0, 1, 3])
        let blocked = block(3, from: [2, 3])
        let reading = read(x, by: 3)
        try await pass(50)
        // The value is chosen, so returning it is safe. The next step finds a read that counts two as a majority.
        if reading.isOver {
            let failure = LabFailure(
                .networkBypassed, nodes: [3], section: "2.2",
                message: "S3 read a value and returned, though only S0 and S1 of four acceptors got its messages.",
                question: """
                    How many acceptors of four are a majority? And is a server's own acceptor asked by message, like \
                    the others?
                    """)
            try world.report(failure)
        }
        for rule in blocked { rule.end() }
        try await expect(reading, "v")
    }

    /// Two acceptors of four have accepted a value. They are most of the three that a reader hears, but no majority: it
    /// must finish the value before it returns it.
    fileprivate func finishHalf() async throws {
        let x = Instance(key: "accepted by half", version: 1)
        try await makeScript().accept(value("v"), in: Ballot(number: 1, proposer: 10), x, at: [0, 1])
        let blocked = block(2, from: [3])
        try await expect(read(x, by: 2), "v")
        for rule in blocked { rule.end() }
    }

    /// A server reaches no acceptor for half a minute. When it does again, what it was to propose is soon decided.
    fileprivate func askNobody() async throws {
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
                no acceptor had heard S0 for half a minute. Now all hear it, and after 10 s it has not returned all \
                values that it was to propose then.
                """,
            question: "How long does a proposer pause after an attempt that failed, and does that ever stop growing?")
    }

    /// With S1 silent a server has a value chosen, and goes on whenever two acceptors have answered.
    fileprivate func proposeInHaste(_ value: String, at x: Instance, by server: Int) async throws {
        let promises = messages.count(.replies(to: Prepare.self, to: [server]) { $0.ballot > .zero && $1.isGranted })
        let accepts = messages.count(.requests(Accept.self, from: [server]))
        let accepted = messages.count(.replies(to: Accept.self, to: [server]) { $1.isGranted })
        let proposal = propose(value, at: x, by: server)
        try await until("two acceptors of three promise S\(server) a ballot", within: 30) { promises.count > 1 }
        try await until("S\(server), whom two of three promised, proposes a value", within: 3) { accepts.count > 0 }
        try await until("two acceptors of three accept S\(server)'s value", within: 30) { accepted.count > 1 }
        try await until("S\(server) returns the value that two of three have accepted", within: 3) { proposal.isOver }
        try await expect(proposal, value)
        for rule in [promises, accepts, accepted] { rule.end() }
    }

    /// With S1 silent S0 reads a value, and goes on when two acceptors have answered.
    fileprivate func readInHaste(_ x: Instance, _ value: String) async throws {
        let answers = messages.count(.replies(to: Prepare.self, to: [0]))
        let requests = [
            messages.count(.requests(Prepare.self, from: [0])), messages.count(.requests(Accept.self, from: [0])),
        ]
        let reading = read(x, by: 0)
        // Who knows already what is chosen asks nobody.
        try await until("two acceptors of three answer S0, which reads", within: 30) {
            reading.isOver || answers.count > 1
        }
        let asked = requests.map(\.count)
        try await until("S0, whose read two of three have answered, returns or asks for more", within: 3) {
            reading.isOver || requests.map(\.count) != asked
        }
        try await expect(reading, value)
        for rule in requests + [answers] { rule.end() }
    }

    /// Once a server has read a value, all read it. Before that a majority may know of no vote, and a read returns
    /// nothing, though a single vote is left that the next reader meets and finishes.
    fileprivate func expectOneValue(of x: Instance) async throws {
        let values = [
            try await end(of: read(x, by: 0)), try await end(of: read(x, by: 1)), try await end(of: read(x, by: 2)),
        ]
        guard Set(values.drop { $0 == nil }).count > 1 else { return }
        throw wrongDecision(
            """
            servers read one after the other different values of \(x.oneLine): \
            \(values.map { $0?.content ?? "nothing" }.joined(separator: ", ")).
            """)
    }
}
