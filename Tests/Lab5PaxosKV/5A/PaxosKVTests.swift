import Foundation
import Lab5PaxosKVGrading
import Lab5PaxosKVSolution
import LabKit

/// Lab 5A: a key/value store in which an instance of Paxos decides each version. In every test, the clients' history
/// must be linearizable.
final class PaxosKVTests: LabTestCase {
    /// Clients take turns to write a key, and must read the correct value of its newest version and of older ones.
    ///
    /// The empty string is a value too. A restarted client is a new client, even if it crashed during a write.
    func testVersions() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let writer = cluster.makeClient()
            let reader = cluster.makeClient()
            let idle = cluster.makeClient()

            // A key starts out empty, with no version.
            try await reader.expect("", at: "x")
            try await reader.expect(nil, at: "x", version: 1)

            // Two clients write five versions, each of which must stay readable.
            try await writer.put("x", "1")
            try await idle.expect("1", at: "x")
            try await writer.append("x", "2")
            try await reader.append("x", "3")
            try await reader.put("x", "4")
            try await writer.append("x", "5")
            for client in [writer, reader] { try await client.expect("45", at: "x") }
            for (place, content) in ["1", "12", "123", "4", "45"].enumerated() {
                try await cluster.makeClient().expect(content, at: "x", version: place + 1)
                // A client that has seen only the newest version must also be able to read older ones.
                try await reader.expect(content, at: "x", version: place + 1)
            }

            // A client must find a version that is newer than the last one it saw.
            try await idle.expect("45", at: "x", version: 5)

            // Another key and the next version must still be unwritten.
            try await reader.expect("", at: "y")
            try await reader.expect(nil, at: "x", version: 6)
            try await reader.append("x", "6")
            try await writer.expect("456", at: "x")

            // An empty value must get a version like any other.
            try await writer.put("x", "")
            try await reader.expect("", at: "x")
            try await reader.expect("", at: "x", version: 7)

            // A restarted client's writes must not be mistaken for its earlier ones, even after a crash during a write.
            let another = cluster.restart(writer)
            try await another.append("x", "8")
            try await reader.expect("8", at: "x")
            let third = try await cluster.restartDuringAWrite(another, at: "x")
            try await third.append("x", "0")
            // The new write must be present, whether or not the interrupted one is.
            try await reader.get("x")
        }
    }

    /// One client writes 20 times without contention, and must stay within the limits on calls and round trips.
    func testWritesAreCheap() {
        paxos(PaxosServer.self, Clerk.self, points: 2) { cluster in
            // A first write lets the clerk find the key's newest version.
            let client = cluster.makeClient()
            let writes = 20
            try await client.put("x", "")

            // Count the calls and the time that twenty more writes take.
            let prepares = cluster.messages.count(.requests(Prepare.self))
            let accepts = cluster.messages.count(.requests(Accept.self))
            let start = cluster.now
            for number in 0..<writes { try await client.append("x", "\(number) ") }
            let calls = prepares.count + accepts.count
            let limit = writes * 2 * cluster.size
            let roundTrips = (cluster.now - start) / cluster.roundTrip / Double(writes)
            let longest = 6.1
            cluster.world.enforces(limit / writes, "calls", .tooManyRPCs)
            cluster.world.enforces(longest, "round trips", .tooSlow)

            // Each write may send one request per phase to each acceptor.
            if calls > limit {
                try cluster.world.report(
                    LabFailure(
                        .tooManyRPCs, section: "2.5",
                        message: """
                            \(writes) writes by a single client took \(calls) calls between servers, but the limit is \
                            \(limit).
                            """,
                        question: """
                            Does the clerk remember the newest version that it has seen? Does the proposer send each \
                            acceptor one request per phase?
                            """))
            }

            // Without contention, a proposer has no reason to wait.
            if roundTrips > longest {
                try cluster.world.report(
                    LabFailure(
                        .tooSlow, section: "2.5",
                        message: """
                            \(writes) writes by a single client took \
                            \(roundTrips.formatted(.number.precision(.fractionLength(1)))) round trips each, but 6 are \
                            enough for the clerk's request and both phases.
                            """,
                        question: """
                            Does the proposer sleep, or wait for a timeout, even when no other proposer competes with \
                            it?
                            """))
            }
        }
    }

    /// Writes of the same text are different writes, and each must get its own version.
    ///
    /// A client repeats an earlier write after another client has written. Then two clients write the same text to one
    /// key at the same time.
    func testEqualWrites() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            // The first client's second "on" is a new write, so it must replace "off".
            let first = cluster.makeClient()
            let second = cluster.makeClient()
            for (client, text) in [(first, "on"), (second, "off"), (first, "on")] { try await client.put("x", text) }
            try await second.expect("on", at: "x")

            // Two clients write the same text to a new key at the same time.
            for round in 0..<5 {
                let key = "\(round)"
                let writers = [cluster.makeClient(), cluster.makeClient()]
                try await withThrowingTaskGroup(of: Void.self) { group in
                    for writer in writers { group.addTask { try await writer.put(key, "5") } }
                    try await group.waitForAll()
                }

                // Both writes have returned, so each must have its own version.
                let count = cluster.countWrites(of: key)
                guard count != 2 else { continue }
                throw LabFailure(
                    .wrongDecision, nodes: writers.map(\.machineNumber), section: "2.1",
                    message: """
                        two clients each completed a write of '5' to '\(key)', but \(count) of the key's versions \
                        \(count == 1 ? "is" : "are") theirs.
                        """,
                    question: "Does the clerk recognize its own write by the RequestID, and not by the text?")
            }
        }
    }

    /// Replies to a clerk are lost while another client writes the same key. The retried write must take effect once.
    func testLostAnswers() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let retry = cluster.world.mark("a clerk retries a write that is already chosen")
            let deaf = cluster.makeClient()
            let other = cluster.makeClient()
            for round in 0..<3 {
                // A client stops receiving replies, so its clerk keeps retrying an append that may already be chosen.
                try await deaf.append("x", "a\(round) ")
                cluster.setReplies(to: deaf, areDropped: true)
                async let write: Void = deaf.append("x", "b\(round) ")

                // Meanwhile, another client adds four versions.
                for number in 0..<4 {
                    try await cluster.pass(Double(10 + cluster.random(below: 60)))
                    try await other.append("x", "c\(round).\(number) ")
                }

                // The replies arrive again. The append must return, and a read must find it only once.
                retry.reach(if: cluster.countWrites(of: "x") >= 6 * (round + 1))
                cluster.setReplies(to: deaf, areDropped: false)
                try await write
                try await other.get("x")
            }
        }
    }

    /// A clerk retries a write that only one acceptor has accepted, and another write wins that version. The write must
    /// move to a later version.
    ///
    /// The clerk retries at that acceptor's server, which is cut off and cannot know the outcome. The server later sees
    /// the next version, but still holds its losing vote for the contested one.
    func testAskingAgain() {
        paxos(PaxosServer.self, Clerk.self, points: 4) { cluster in
            let lostVersion = cluster.world.mark(
                "a write that one acceptor has accepted loses its version")
            let writer = cluster.makeClient()
            let other = cluster.makeClient()

            // Only S1 accepts a write that S0 proposes, and S0 restarts.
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

            // S1 is cut off from the other servers, and the clerk can reach only S1.
            cluster.partition([0, 1, 0])
            cluster.connect(writer, to: [1])
            // Give the clerk three seconds to retry at S1.
            try await cluster.pass(300)

            // Another client's write wins that version at S0 and S2.
            cluster.connect(other, to: [0, 2])
            try await other.append("x", "b ")
            cluster.connect(writer, to: [])
            // Let S1 finish any work for the clerk.
            try await cluster.pass(100)

            // The network heals, and S1 sees the next version. The clerk retries there, and its write must appear once.
            cluster.heal()
            try await other.append("x", "c ")
            cluster.connect(writer, to: [1])
            try await write
            // The write comes first if it was chosen after all, for example because S0 called its own
            // acceptor directly.
            let isFirst = cluster.mayBeChosen("a ", at: Instance(key: "x", version: 1))
            lostVersion.reach(if: !isFirst)
            try await other.expect(isFirst ? "a b c " : "b c a ", at: "x")
        }
    }

    /// A client that has missed 120 versions must find the newest without visiting each, even after all servers
    /// restart.
    func testALateClient() {
        paxos(PaxosServer.self, Clerk.self, points: 1) { cluster in
            // One client writes once, and then misses 120 versions.
            let late = cluster.makeClient()
            let busy = cluster.makeClient()
            let versions = 120
            try await late.put("x", "first")
            for number in 0..<versions { try await busy.put("x", "\(number)") }

            // All servers restart, so they know only what they have saved.
            for server in 0..<cluster.size {
                cluster.crash(server)
                cluster.start(server)
            }

            // The late client appends and a new client reads. Both must find the newest version.
            let start = cluster.now
            try await late.append("x", "!")
            try await cluster.makeClient().expect("\(versions - 1)!", at: "x")

            // Visiting every version would take longer than the limit.
            let roundTrips = (cluster.now - start) / cluster.roundTrip
            let limit = versions
            cluster.world.enforces(limit, "round trips", .tooSlow)
            guard roundTrips > Double(limit) else { return }
            try cluster.world.report(
                LabFailure(
                    .tooSlow, section: nil,
                    message: """
                        a write by a client that had missed \(versions) versions and a read by a new client took \
                        \(roundTrips.formatted(.number.precision(.fractionLength(0)))) round trips together, but the \
                        limit is \(limit).
                        """,
                    question: """
                        If an acceptor has a vote in some version, all earlier versions are decided. Does the clerk \
                        use this to skip ahead?
                        """))
        }
    }

    /// Clients reach only one of five servers, which missed several versions. It must answer from a majority, not from
    /// its own stale votes.
    ///
    /// Its acceptor has votes for values that lost, and a vote in a version that no other server has seen. While the
    /// server is cut off, it must not answer.
    func testAServerThatWasAway() {
        paxos(PaxosServer.self, Clerk.self, servers: 5, points: 5) { cluster in
            let staleVote = cluster.world.mark(
                "a server answers while its acceptor has votes for values that lost")

            // Two clients see the first version, and can then reach only S0.
            let reader = cluster.makeClient()
            let writer = cluster.makeClient()
            let busy = cluster.makeClient()
            try await reader.put("x", "1")
            try await writer.expect("1", at: "x")
            for client in [reader, writer] { cluster.connect(client, to: [0]) }

            // S0 is cut off while a majority writes four more versions. Its acceptor gets votes for values that are not
            // chosen.
            cluster.connect(busy, to: [1, 2, 3])
            cluster.partition([0, 1, 1, 1, 2])
            for version in 2...5 {
                try await cluster.leaveAVote(at: 0, Instance(key: "x", version: version))
                try await busy.put("x", "\(version)")
            }
            try await cluster.leaveAVote(at: 0, Instance(key: "x", version: 6))

            // A read waits at S0, which cannot reach even its own acceptor. When the network heals, it must return the
            // newest value.
            let deaf = cluster.block(0, from: [0])
            async let read: Void = reader.expect("5", at: "x")
            try await cluster.pass(100)
            cluster.heal()
            do {
                try await read
            } catch let failure as LabFailure where failure.kind == .wrongValue {
                // A server that reads its own acceptor directly can find the leftover vote, and may
                // safely get it chosen.
                guard cluster.mayBeChosen("lost 6", at: Instance(key: "x", version: 6)) else { throw failure }
                cluster.checksHistory = false
                return
            }

            // A write through S0 must build on that value.
            staleVote.reach()
            try await writer.append("x", "!")

            // S0 can learn the next version only from S1. The other two acceptors that it reaches have not seen it.
            cluster.partition([0, 1, 1, 1, 2])
            try await busy.append("x", "?")
            cluster.heal()
            for rule in deaf { rule.end() }
            cluster.block(0, from: [2, 3])
            try await reader.expect("5!?", at: "x")
        }
    }

    /// Clients must switch servers when one is down or cut off, and must finish soon after a long outage ends.
    ///
    /// Each server fails in turn while new clients append. Then clients reach no server for up to a minute. Finally,
    /// clients keep retrying while no server can reach another.
    func testADeadServer() {
        paxos(PaxosServer.self, Clerk.self, points: 2) { cluster in
            for server in 0..<cluster.size {
                // Clients must get past a server that is down.
                cluster.crash(server)
                for _ in 0..<2 { try await cluster.expectAnAppend(when: "S\(server) is down") }
                cluster.start(server)

                // They must also get past a server that receives their requests but cannot reach a majority.
                cluster.partition((0..<cluster.size).map { $0 == server ? 1 : 0 })
                for _ in 0..<2 { try await cluster.expectAnAppend(when: "S\(server) reaches no other server") }
                cluster.heal()
            }

            // Clients must finish soon after a long outage, whether they had no server or the servers had no majority.
            try await cluster.cutClientsOff()
            try await cluster.askWithoutAMajority()
        }
    }

    /// Five clients use three keys concurrently, under faults that the seed selects. Their history must be
    /// linearizable.
    func testClients() {
        paxos(PaxosServer.self, Clerk.self, hasFaultProfile: true, points: 4) {
            try await $0.useKeys(clients: 5, operations: 12)
        }
    }

    /// Five clients use three keys while the network loses messages. Their history must be linearizable.
    func testUnreliable() {
        paxos(PaxosServer.self, Clerk.self, isUnreliable: true, points: 4) {
            try await $0.useKeys(clients: 5, operations: 12)
        }
    }

    /// Four clients use three keys while servers crash one at a time. Their history must be linearizable.
    func testCrashes() {
        paxos(PaxosServer.self, Clerk.self, hasFaultProfile: true, points: 4) {
            try await $0.useKeys(clients: 4, operations: 12, crashes: true)
        }
    }

    /// Four clients use five servers under partitions, crashes and message loss. Their history must be linearizable.
    func testPartitions() {
        paxos(PaxosServer.self, Clerk.self, servers: 5, isUnreliable: true, points: 5) {
            try await $0.useKeys(clients: 4, operations: 12, crashes: true, partitions: true)
        }
    }
}

extension PaxosCluster {
    /// Restarts a client while it waits for the reply to an append.
    fileprivate func restartDuringAWrite(
        _ client: PaxosClient<Clerk>, at key: String
    ) async throws -> PaxosClient<Clerk> {
        setReplies(to: client, areDropped: true)
        let write = Task { try await client.append(key, "9") }
        try await pass(20)
        let restarted = restart(client)
        write.cancel()
        _ = await write.result
        setReplies(to: restarted, areDropped: false)
        return restarted
    }

    /// Checks that a new client's append finishes in time.
    fileprivate func expectAnAppend(when situation: String) async throws {
        let client = makeClient()
        let start = now
        try await client.append("x", ".")
        let duration = now - start
        let limit = Duration.seconds(3)
        world.enforces(limit, .tooSlow)
        guard duration > limit else { return }
        try world.report(
            LabFailure(
                .tooSlow, nodes: [client.machineNumber],
                message: """
                    while \(situation), an append by a new client took \(duration.inSeconds) s, but the limit is 3 s.
                    """,
                question: """
                    Does the clerk time out on a server that does not reply or cannot reach a majority? Does it then \
                    try a different server?
                    """))
    }

    /// Disconnects clients for up to a minute. Their appends must finish soon after they are reconnected.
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
            let duration = now - start
            let limit = Duration.seconds(10)
            world.enforces(limit, .unanswered)
            guard duration > limit else { return }
            throw LabFailure(
                .unanswered, nodes: clients.map(\.machineNumber),
                message: """
                    clients could reach no server for up to a minute. After they were reconnected, their appends took \
                    \(duration.inSeconds) s, but the limit is 10 s.
                    """,
                question: "Does the clerk's pause between retries have an upper limit?")
        }
    }

    /// Clients keep retrying one key while no server can reach another. They must finish soon after the network heals.
    fileprivate func askWithoutAMajority() async throws {
        partition(Array(0..<size))
        let clients = (0..<3).map { _ in makeClient() }
        let appends = clients.map { client in Task { try await client.append("z", ".") } }
        defer { for append in appends { append.cancel() } }
        try await world.sleep(for: .seconds(5))
        heal()
        let start = now
        let before = world.network.traffic.calls
        let isDone = Flag()
        _ = Task {
            for append in appends { try await append.value }
            isDone.isSet = true
        }
        var calls: Int { world.network.traffic.calls - before }
        let limit = Duration.seconds(10)
        let mostCalls = 20_000
        world.enforces(limit, .unanswered)
        world.enforces(mostCalls, "calls", .unanswered)
        // Stop early if proposers pile up. Otherwise the run would hit its step limit, which explains nothing.
        try await world.wait(within: limit) { isDone.isSet || calls > mostCalls }
        guard !isDone.isSet else { return }
        throw LabFailure(
            .unanswered, nodes: Array(0..<size),
            message: """
                three clients tried for 5 s to append to one key while no server could reach another. The network \
                healed \((now - start).inSeconds) s and \(calls) calls ago, but not all the appends have returned.
                """,
            question: """
                Does a server stop proposing for a request once the clerk has timed out? If not, every retry adds a \
                proposer, and they block each other.
                """)
    }

    /// Leaves a vote that is not chosen at one acceptor. All acceptors promise its ballot, so the next one is larger.
    fileprivate func leaveAVote(at acceptor: Int, _ instance: Instance) async throws {
        let script = makeScript()
        let ballot = Ballot(number: 1000, proposer: 10)
        try await script.prepare(ballot, instance, at: Array(0..<size))
        try await script.accept(value("lost \(instance.version)"), in: ballot, instance, at: [acceptor])
    }
}
