import Foundation
import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import LabKit

/// Lab 5A: a key/value store of versions, each decided by an instance of Paxos. Whatever a test does, what clients see
/// must be linearizable.
final class PaxosKVTests: LabTestCase {
    /// One client at a time writes and reads, the newest version and older ones. The empty text is a value, too, and a
    /// client that restarts is another, also if it was writing.
    func testVersions() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let (writer, reader, idle) = (cluster.makeClient(), cluster.makeClient(), cluster.makeClient())
            try await reader.expect("", at: "x")
            try await reader.expect(nil, at: "x", version: 1)
            try await writer.put("x", "1")
            try await idle.expect("1", at: "x")
            try await writer.append("x", "2")
            try await reader.append("x", "3")
            try await reader.put("x", "4")
            try await writer.append("x", "5")
            for client in [writer, reader] { try await client.expect("45", at: "x") }
            for (place, content) in ["1", "12", "123", "4", "45"].enumerated() {
                try await cluster.makeClient().expect(content, at: "x", version: place + 1)
                // Who knows the newest has read, or written, that one only.
                try await reader.expect(content, at: "x", version: place + 1)
            }
            // What a client knew once doesn't say what there is by now.
            try await idle.expect("45", at: "x", version: 5)
            try await reader.expect("", at: "y")
            try await reader.expect(nil, at: "x", version: 6)
            try await reader.append("x", "6")
            try await writer.expect("456", at: "x")
            try await writer.put("x", "")
            try await reader.expect("", at: "x")
            try await reader.expect("", at: "x", version: 7)
            let another = cluster.restart(writer)
            try await another.append("x", "8")
            try await reader.expect("8", at: "x")
            let third = try await cluster.restartDuringAWrite(another, at: "x")
            try await third.append("x", "0")
            // Whether the write of which nobody heard is there or not, this one is.
            try await reader.get("x")
        }
    }

    /// What writes cost that nobody hinders: how long they take, and how many calls.
    func testWritesAreCheap() {
        paxos(PaxosServer.self, Clerk.self, points: 3) { cluster in
            let (client, writes) = (cluster.makeClient(), 20)
            try await client.put("x", "")
            let prepares = cluster.messages.count(.requests(Prepare.self))
            let accepts = cluster.messages.count(.requests(Accept.self))
            let start = cluster.now
            for number in 0..<writes { try await client.append("x", "\(number) ") }
            let (calls, limit) = (prepares.count + accepts.count, writes * 2 * cluster.size)
            let roundTrips = (cluster.now - start) / cluster.roundTrip / Double(writes)
            let longest = 6.1
            cluster.world.enforces(limit / writes, "calls", .tooManyRPCs)
            cluster.world.enforces(longest, "round trips", .tooSlow)
            if calls > limit {
                try cluster.world.report(
                    LabFailure(
                        .tooManyRPCs, section: "2.5",
                        message: """
                            \(writes) writes by one client alone took \(calls) calls between servers; \(limit) are \
                            enough.
                            """,
                        question: """
                            Does the clerk remember the newest version that it knows, and does a proposer ask each \
                            acceptor once?
                            """))
            }
            if roundTrips > longest {
                try cluster.world.report(
                    LabFailure(
                        .tooSlow, section: "2.5",
                        message: """
                            \(writes) writes by one client alone took \
                            \(roundTrips.formatted(.number.precision(.fractionLength(1)))) round trips each; 6 are \
                            enough: one to the server, and its two phases.
                            """,
                        question: "What does a proposer wait for that nobody else hinders?"))
            }
        }
    }

    /// Equal writes are different writes. A client writes what it wrote before, and another has written since; then two
    /// clients write the same to one key at the same time, and the key has two versions.
    func testEqualWrites() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let (first, second) = (cluster.makeClient(), cluster.makeClient())
            for (client, text) in [(first, "on"), (second, "off"), (first, "on")] { try await client.put("x", text) }
            try await second.expect("on", at: "x")
            for round in 0..<5 {
                let (key, writers) = ("\(round)", [cluster.makeClient(), cluster.makeClient()])
                try await withThrowingTaskGroup(of: Void.self) { group in
                    for writer in writers { group.addTask { try await writer.put(key, "5") } }
                    try await group.waitForAll()
                }
                let count = cluster.countWrites(of: key)
                guard count != 2 else { continue }
                throw LabFailure(
                    .wrongDecision, nodes: writers.map(\.machineNumber), section: "2.1",
                    message: """
                        two clients wrote '5' to '\(key)' and were told that it is done, but \(count) of the key's \
                        versions \(count == 1 ? "is" : "are") theirs.
                        """,
                    question: "By what does a clerk know that the value that was chosen is its own: by what it says?")
            }
        }
    }

    /// Answers are lost, so that a clerk asks again for what is done, whoever there is, while others write the same
    /// key.
    func testLostAnswers() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let (deaf, other) = (cluster.makeClient(), cluster.makeClient())
            for round in 0..<3 {
                try await deaf.append("x", "a\(round) ")
                cluster.setHearing(of: deaf, isDeaf: true)
                async let write: Void = deaf.append("x", "b\(round) ")
                for number in 0..<4 {
                    try await cluster.pass(Double(10 + cluster.random(below: 60)))
                    try await other.append("x", "c\(round).\(number) ")
                }
                cluster.setHearing(of: deaf, isDeaf: false)
                try await write
                try await other.get("x")
            }
        }
    }

    /// A clerk hears nothing, and asks another server for the same write, whose acceptor is the only one that has
    /// accepted it. That server is alone and can't know whether the write is done; the others decide that it isn't.
    /// Then it hears of the next version, and still of nothing else in this one.
    func testAskingAgain() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let (writer, other) = (cluster.makeClient(), cluster.makeClient())
            let lost = cluster.messages.drop(.requests(Accept.self, from: [0], to: [0]))
            let blocked = cluster.block(0, from: [2])
            cluster.connect(writer, to: [0])
            async let write: Void = writer.append("x", "a ")
            try await cluster.until("S1 accepts the write") {
                cluster.inspect(1, Instance(key: "x", version: 1))?.vote != nil
            }
            cluster.crash(0)
            for rule in blocked + [lost] { rule.end() }
            cluster.start(0)
            cluster.part([0, 1, 0])
            cluster.connect(writer, to: [1])
            // Three seconds: by then the clerk has asked S1.
            try await cluster.pass(300)
            cluster.connect(other, to: [0, 2])
            try await other.append("x", "b ")
            cluster.connect(writer, to: [])
            // Whatever S1 still does for the clerk comes to its end.
            try await cluster.pass(100)
            cluster.mend()
            try await other.append("x", "c ")
            cluster.connect(writer, to: [1])
            try await write
            try await other.expect("b c a ", at: "x")
        }
    }

    /// A client that was away for many versions finds the newest, and doesn't look at each, also if all servers have
    /// restarted since.
    func testALateClient() {
        paxos(PaxosServer.self, Clerk.self, points: 3) { cluster in
            let (late, busy, versions) = (cluster.makeClient(), cluster.makeClient(), 120)
            try await late.put("x", "first")
            for number in 0..<versions { try await busy.put("x", "\(number)") }
            for server in 0..<cluster.size {
                cluster.crash(server)
                cluster.start(server)
            }
            let start = cluster.now
            try await late.append("x", "!")
            try await cluster.makeClient().expect("\(versions - 1)!", at: "x")
            let (roundTrips, limit) = ((cluster.now - start) / cluster.roundTrip, versions)
            cluster.world.enforces(limit, "round trips", .tooSlow)
            guard roundTrips > Double(limit) else { return }
            try cluster.world.report(
                LabFailure(
                    .tooSlow, section: nil,
                    message: """
                        a client that had missed \(versions) versions, and one that knew none, took \
                        \(roundTrips.formatted(.number.precision(.fractionLength(0)))) round trips to write and to \
                        read; \(limit) are allowed.
                        """,
                    question: """
                        If an acceptor has accepted something in a version, what is known of the versions before it? \
                        Then who is behind needn't look at each.
                        """))
        }
    }

    /// Clients reach one server of five only, which was away for some versions. Its acceptor has votes for values that
    /// lost, and one in a version that nobody else has seen. As long as the server is alone it answers nobody; then it
    /// tells what a majority knows.
    func testAServerThatWasAway() {
        paxos(PaxosServer.self, Clerk.self, servers: 5, points: 5) { cluster in
            let (reader, writer, busy) = (cluster.makeClient(), cluster.makeClient(), cluster.makeClient())
            try await reader.put("x", "1")
            try await writer.expect("1", at: "x")
            for client in [reader, writer] { cluster.connect(client, to: [0]) }
            cluster.connect(busy, to: [1, 2, 3])
            cluster.part([0, 1, 1, 1, 2])
            for version in 2...5 {
                try await cluster.leaveAVote(at: 0, Instance(key: "x", version: version))
                try await busy.put("x", "\(version)")
            }
            try await cluster.leaveAVote(at: 0, Instance(key: "x", version: 6))
            let deaf = cluster.block(0, from: [0])
            async let read: Void = reader.expect("5", at: "x")
            try await cluster.pass(100)
            cluster.mend()
            try await read
            try await writer.append("x", "!")
            // One more version, of which S0 hears from S1 alone: the other two that it reaches know nothing of it.
            cluster.part([0, 1, 1, 1, 2])
            try await busy.append("x", "?")
            cluster.mend()
            for rule in deaf { rule.end() }
            cluster.block(0, from: [2, 3])
            try await reader.expect("5!?", at: "x")
        }
    }

    /// A server is down, or has lost the others, and clients ask another: one server after the other, and clients come
    /// that know nobody. Others reach no server at all for a while, and go on soon when they do; and so do those that
    /// have long asked servers which couldn't reach each other.
    func testADeadServer() {
        paxos(PaxosServer.self, Clerk.self, points: 3) { cluster in
            for server in 0..<cluster.size {
                cluster.crash(server)
                for _ in 0..<2 { try await cluster.expectAnAppend(when: "S\(server) is down") }
                cluster.start(server)
                cluster.part((0..<cluster.size).map { $0 == server ? 1 : 0 })
                for _ in 0..<2 { try await cluster.expectAnAppend(when: "S\(server) reaches no other server") }
                cluster.mend()
            }
            try await cluster.cutClientsOff()
            try await cluster.askWithoutAMajority()
        }
    }

    /// Five clients on three keys, in all weathers.
    func testClients() {
        paxos(PaxosServer.self, Clerk.self, hasWeather: true, points: 4) {
            try await $0.useKeys(clients: 5, operations: 12)
        }
    }

    /// Messages are lost.
    func testUnreliable() {
        paxos(PaxosServer.self, Clerk.self, isUnreliable: true, points: 4) {
            try await $0.useKeys(clients: 5, operations: 12)
        }
    }

    /// Servers crash, one at a time.
    func testCrashes() {
        paxos(PaxosServer.self, Clerk.self, hasWeather: true, points: 4) {
            try await $0.useKeys(clients: 4, operations: 12, crashes: true)
        }
    }

    /// Servers are parted, and crash, and messages are lost; here they are five.
    func testPartitions() {
        paxos(PaxosServer.self, Clerk.self, servers: 5, isUnreliable: true, points: 5) {
            try await $0.useKeys(clients: 4, operations: 12, crashes: true, partitions: true)
        }
    }
}

extension PaxosCluster {
    /// A client asks for an append, hears nothing, and restarts.
    fileprivate func restartDuringAWrite(
        _ client: PaxosClient<Clerk>, at key: String
    ) async throws -> PaxosClient<Clerk> {
        setHearing(of: client, isDeaf: true)
        let write = Task { try await client.append(key, "9") }
        try await pass(20)
        let restarted = restart(client)
        write.cancel()
        _ = await write.result
        setHearing(of: restarted, isDeaf: false)
        return restarted
    }

    /// A new client's append must be done in time.
    fileprivate func expectAnAppend(when situation: String) async throws {
        let (client, start) = (makeClient(), now)
        try await client.append("x", ".")
        let (duration, limit) = (now - start, Duration.seconds(3))
        world.enforces(limit, .tooSlow)
        guard duration > limit else { return }
        try world.report(
            LabFailure(
                .tooSlow, nodes: [client.machineNumber],
                message: "\(situation), and an append by a new client took \(duration.inSeconds) s; 3 are allowed.",
                question: """
                    How long does a clerk stay with a server that is silent, or that can't decide anything, and whom \
                    does it ask then?
                    """))
    }

    /// Clients reach nobody for a minute, or somewhat less. When they do again, what they had asked for is soon done.
    fileprivate func cutClientsOff() async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            let clients = (0..<3).map { _ in makeClient() }
            for client in clients {
                connect(client, to: [])
                group.addTask { try await client.append("y", ".") }
                try await pass(1000)
            }
            try await pass(3000)
            for client in clients { connect(client, to: Set(0..<size)) }
            let start = now
            try await group.waitForAll()
            let (duration, limit) = (now - start, Duration.seconds(10))
            world.enforces(limit, .unanswered)
            guard duration > limit else { return }
            throw LabFailure(
                .unanswered, nodes: clients.map(\.machineNumber),
                message: """
                    clients had reached no server for up to a minute, and when they did again their appends took \
                    \(duration.inSeconds) s; 10 are allowed.
                    """,
                question: "How long does a clerk wait until it asks again, and does that time ever stop growing?")
        }
    }

    /// Clients ask again and again for the same key, while no server reaches another. When they do, all is soon done.
    fileprivate func askWithoutAMajority() async throws {
        part(Array(0..<size))
        let clients = (0..<3).map { _ in makeClient() }
        let appends = clients.map { client in Task { try await client.append("z", ".") } }
        defer { for append in appends { append.cancel() } }
        try await world.sleep(for: .seconds(5))
        mend()
        let (start, before, isDone) = (now, world.network.traffic.calls, Flag())
        Task {
            for append in appends { try await append.value }
            isDone.isSet = true
        }
        var calls: Int { world.network.traffic.calls - before }
        let (limit, mostCalls) = (Duration.seconds(10), 20_000)
        world.enforces(limit, .unanswered)
        world.enforces(mostCalls, "calls", .unanswered)
        // Proposers that multiply would use up the steps of the run before the time is over, and that explains nothing.
        try await world.wait(within: limit) { isDone.isSet || calls > mostCalls }
        guard !isDone.isSet else { return }
        throw LabFailure(
            .unanswered, nodes: Array(0..<size),
            message: """
                for 5 s three clients asked for an append to one key, while no server could reach another. Since then \
                all have talked for \((now - start).inSeconds) s, in \(calls) calls, and not all three are done.
                """,
            question: """
                Each request of a clerk starts a proposer. What ends it when the clerk has given up and asked again? \
                If nothing does, they become ever more, and thwart each other.
                """)
    }

    /// Somebody has promises of all, and one acceptor alone accepts the value: it isn't chosen, and whoever comes next
    /// has a larger ballot.
    fileprivate func leaveAVote(at acceptor: Int, _ instance: Instance) async throws {
        let (script, ballot) = (makeScript(), Ballot(number: 1000, proposer: 10))
        try await script.prepare(ballot, instance, at: Array(0..<size))
        try await script.accept(value("lost \(instance.version)"), in: ballot, instance, at: [acceptor])
    }
}
