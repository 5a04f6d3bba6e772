import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

/// Lab 8A: commands that conflict with nothing take one round trip.
final class FastPathTests: LabTestCase {
    /// A command takes one round trip, one message to each server, and one entry of the log.
    func testOneRoundTripWithThreeServers() {
        curp(CurpServer.self, Clerk.self, points: 5) { try await $0.completeInOneRoundTrip() }
    }

    /// The same with five.
    func testOneRoundTripWithFiveServers() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) { try await $0.completeInOneRoundTrip() }
    }

    /// Of three servers all must have it on record.
    func testASuperquorumOfThree() {
        curp(CurpServer.self, Clerk.self, points: 4) { try await $0.needSuperquorum() }
    }

    /// Of five, four.
    func testASuperquorumOfFive() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) { try await $0.needSuperquorum() }
    }

    /// Of seven, six.
    func testASuperquorumOfSeven() {
        curp(CurpServer.self, Clerk.self, servers: 7, points: 4) { try await $0.needSuperquorum() }
    }

    /// Of nine, seven.
    func testASuperquorumOfNine() {
        curp(CurpServer.self, Clerk.self, servers: 9, points: 2) { try await $0.needSuperquorum() }
    }

    /// Two clients write the same key at nearly the same time: the second has to wait for the log. Two round trips are
    /// enough for it if the leader sends each entry at once, and three if it waits for the answer to the one before.
    func testAConflictWaitsForTheLog() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let (one, other) = (cluster.makeClient(), cluster.makeClient())
            _ = try await cluster.settle(one)
            _ = try await cluster.settle(other)
            for number in 1...5 {
                let first = one.begin { try await $0.put("x", "first \(number)") }
                try await cluster.sleep(for: cluster.latency * 1.2)
                let second = other.begin { try await $0.put("x", "second \(number)") }
                try await cluster.expect(first, roundTrips: 1, since: "nothing came before it")
                try await cluster.expect(second, roundTrips: 3, since: "by then a majority has it in its log")
                // If the first put was slow, it may have reached the leader after the second.
                if let end = first.end, end - first.start <= cluster.latency * 2.8 {
                    try await one.expect("second \(number)", at: "x")
                } else {
                    try await one.get("x")
                }
                try await cluster.expectQuiet()
            }
        }
    }

    /// Only one witness knows of a conflict. If that isn't the leader, the leader tells a result at once, and that
    /// isn't enough. If it is, its own record is one too few, and it may not say that it has one.
    func testOneWitnessDisagrees() {
        curp(CurpServer.self, Clerk.self, points: 4) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            let reign = try await cluster.settle(client)
            let follower = cluster.others(than: reign.leader)[cluster.servers.random(below: 2)]
            let cases: [(Int, CurpCommand.Operation)] = [
                (follower, .put("0")), (follower, .get), (reign.leader, .delete),
            ]
            for (number, (witness, operation)) in cases.enumerated() {
                let key = "x\(number)"
                _ = await script.record(script.command(operation, at: key), at: [witness], in: reign.view)
                // The entry may have to wait for the answer to a heartbeat.
                try await cluster.expect(roundTrips: 3, since: "by then a majority has it in its log") {
                    try await client.put(key, "1")
                }
            }
        }
    }

    /// One of three servers is down. No superquorum is left, but nobody waits in vain for the third.
    func testAFollowerIsDownOfThree() {
        curp(CurpServer.self, Clerk.self, points: 5) { try await $0.goOnWithoutAFollower(roundTrips: 2) }
    }

    /// One of five is down: the others are enough.
    func testAFollowerIsDownOfFive() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) { try await $0.goOnWithoutAFollower(roundTrips: 1) }
    }

    /// A write that was in conflict is in the leader's log and on nobody's record. What comes after it conflicts all
    /// the same.
    func testWhatIsOnNoRecord() {
        curp(CurpServer.self, Clerk.self, points: 6) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            let reign = try await cluster.settle(client)
            let others = Set(cluster.others(than: reign.leader))
            let question = """
                With what does a leader compare a command before it tells a result: with what is on record, or with \
                all that is in its log and not executed?
                """
            func expectConflict(_ command: CurpCommand, _ reason: String) async throws {
                let reply = await script.propose(command, to: reign.leader, in: reign.view)
                guard case .accepted = reply else { return }
                try cluster.expectNotAccepted(
                    true, by: reign.leader, command, though: reason, question: question)
            }
            // The first is in all logs, and the leader doesn't know yet. The second stays in its own.
            let answers = cluster.messages.hold(.replies(from: others, to: [reign.leader]))
            _ = await script.propose(script.command(.put("1"), at: "k"), to: reign.leader, in: reign.view)
            let entries = cluster.holdLog(of: reign.leader)
            let second = script.command(.put("2"), at: "k")
            try await expectConflict(second, "another write to that key was not committed yet")
            answers.end()
            try await cluster.sleep(for: cluster.latency * 2)
            // It comes again, and by now conflicts with nothing. The rules see to it that nobody says that it is on
            // record and hasn't put it there.
            _ = await script.propose(second, to: reign.leader, in: reign.view)
            try await expectConflict(
                script.command(.get, at: "k"), "the write before it is in the log, and not committed")
            entries.end()
        }
    }

    /// A write is complete, and only the leader has it in its log. Whoever reads now must see it. Nobody may see
    /// another one that isn't complete, and in the leader's log, too.
    func testAGetAfterAWrite() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let (writer, reader) = (cluster.makeClient(), cluster.makeClient())
            _ = try await cluster.settle(writer)
            let reign = try await cluster.settle(reader)
            let last = cluster.lastIndex(at: reign.leader)
            let log = cluster.holdLog(of: reign.leader)
            try await cluster.expectFastPath(since: "nothing conflicts with it") {
                try await writer.put("x", "1")
            }
            let reading = reader.begin { try await $0.expect("1", at: "x") }
            try await cluster.sleep(for: cluster.latency * 6)
            log.end()
            try await cluster.expect(reading, roundTrips: 5, since: "the write is committed two round trips before")
            try cluster.expect(entries: 1, since: last, at: reign.leader, after: "a write and a get")
            // This one has reached the leader only. It isn't complete, and may be lost.
            try await cluster.expectQuiet()
            let records = cluster.messages.drop(.requests(Record.self, from: [writer.machine]))
            let entries = cluster.holdLog(of: reign.leader)
            let writing = writer.begin { try await $0.put("y", "1") }
            try await cluster.sleep(for: cluster.latency * 1.2)
            let early = reader.begin { try cluster.expectExecuted(try await $0.get("y"), at: "y") }
            try await cluster.sleep(for: cluster.latency * 6)
            for rule in [entries, records] { rule.end() }
            try await cluster.expect(early, roundTrips: 50, since: "the write can be committed")
            try await cluster.expect(writing, roundTrips: 50, since: "all servers can be reached again")
        }
    }

    /// A leader is asked for the result of a command that has never reached it: the question was faster, or the command
    /// is lost. Its client must hear that, to ask again.
    func testACommandThatNeverCame() {
        curp(CurpServer.self, Clerk.self, points: 3) { cluster in
            let script = cluster.makeScript()
            let leader = try await cluster.settle(cluster.makeClient()).leader
            let command = script.command(.put("1"), at: "k")
            cluster.world.enforces(.seconds(1), .unanswered)
            guard await script.sync(command.id, at: leader) == nil else { return }
            throw LabFailure(
                .unanswered, nodes: [leader], section: "3.2.3",
                message: """
                    S\(leader) was asked for the result of a command (Sync) that isn't in its log, and has said \
                    nothing for a second: \(command.id).
                    """,
                question: """
                    Its client can ask again as soon as it knows that the command never came. For which commands does \
                    the leader wait until they are executed, and what does it say of all others?
                    """)
        }
    }

    /// A witness is asked when the command is long executed: nobody would take it off the record again. Of the first
    /// command the client has said by then that it has the result, of the second it hasn't. Then a command comes when
    /// its client's next one is executed: it isn't late for that, and must be kept.
    func testALateRecord() {
        curp(CurpServer.self, Clerk.self, points: 4) { cluster in
            let client = cluster.makeClient()
            let reign = try await cluster.settle(client)
            let witness = cluster.others(than: reign.leader)[0]
            let late = cluster.messages.hold(.requests(Record.self, to: [witness]))
            for key in ["x", "y"] { try await client.append(key, "1 ") }
            try await cluster.sleep(for: .milliseconds(300))
            late.end()
            try await cluster.sleep(for: cluster.latency * 3)
            try await cluster.expectQuiet()
            for key in ["x", "y"] {
                try await cluster.expect(roundTrips: 1, since: "nothing is on record") {
                    try await client.append(key, "2 ")
                }
                try await cluster.expectQuiet()
            }

            let script = cluster.makeScript()
            let (first, second) = (script.command(.put("1"), at: "first"), script.command(.put("2"), at: "second"))
            try await cluster.complete(second, by: script, in: reign)
            try await cluster.expectEverywhere("2", at: "second")
            // The leader is asked only afterwards, so nobody can have executed it when the record is looked at.
            if await script.record(first, at: [witness], in: reign.view) == [.accepted] {
                try cluster.expectOnRecord(first, at: witness, after: second)
            }
            _ = await script.propose(first, to: reign.leader, in: reign.view)
            try await cluster.expectEverywhere("1", at: "first")
        }
    }

    /// Three clients count together. Each adds one only if nobody else has meanwhile, and is told so.
    func testCompareAndSwap() {
        curp(CurpServer.self, Clerk.self, isUnreliable: true, points: 5) {
            try await $0.countTogether(clients: 3, attempts: 12)
            try await $0.swapInVain()
        }
    }

    /// Four clients write for a while. When nobody asks for anything, nothing is left of it but the last results. Nor
    /// is anything left of a key that was deleted.
    func testNothingIsLeftBehind() {
        curp(CurpServer.self, Clerk.self, points: 4) { cluster in
            let clients = 4
            try await cluster.useAtRandom(clients: clients, for: .seconds(4), isChaotic: false)
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expectQuiet()
            try await cluster.expectNoTrace(ofWhatIsDeletedBy: cluster.makeClient())
            for server in 0..<cluster.size {
                // Two clients more: one has begun the test, one has just deleted a key.
                guard let remembered = cluster.inspect(server)?.remembered, remembered > clients + 2 else { continue }
                try cluster.world.report(
                    LabFailure(
                        .memoryGrows, nodes: [server], section: "3.5",
                        message: """
                            S\(server) remembers \(remembered) results and waiting commands, though nobody has asked \
                            for anything for a second, and there were \(clients + 2) clients, one command at a time.
                            """,
                        question:
                            "A client tells with each command which results it has: who forgets those, and who doesn't?"
                    ).citing("8A.19"))
            }
        }
    }

    /// Eight clients at the same three keys.
    func testManyClients() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) {
            try await $0.useAtRandom(clients: 8, for: .seconds(3), isChaotic: false)
        }
    }

    /// Messages are lost.
    func testUnreliable() {
        curp(CurpServer.self, Clerk.self, isUnreliable: true, points: 4) {
            try await $0.useAtRandom(clients: 4, for: .seconds(5), isChaotic: false)
        }
    }
}
