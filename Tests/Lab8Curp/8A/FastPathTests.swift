import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

/// Lab 8A: commands that conflict with nothing take one round trip.
final class FastPathTests: LabTestCase {
    /// With three servers, a command without conflicts must take one round trip, one request per server and one log
    /// entry.
    ///
    /// One extra request is allowed. Fifty commands on different keys must also fit in the witnesses' records at the
    /// same time.
    func testOneRoundTripWithThreeServers() {
        curp(CurpServer.self, Clerk.self, points: 5) { try await $0.completeInOneRoundTrip() }
    }

    /// With five servers, a command without conflicts must take one round trip, one request per server and one log
    /// entry.
    func testOneRoundTripWithFiveServers() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) { try await $0.completeInOneRoundTrip() }
    }

    /// Delivers records one at a time to three servers. The command must complete when all three have it, and never
    /// without the leader's reply.
    func testASuperquorumOfThree() {
        curp(CurpServer.self, Clerk.self, points: 4) { try await $0.needSuperquorum() }
    }

    /// Delivers records one at a time to five servers. The command must complete exactly when four have it.
    func testASuperquorumOfFive() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) { try await $0.needSuperquorum() }
    }

    /// Delivers records one at a time to seven servers. The command must complete exactly when six have it.
    func testASuperquorumOfSeven() {
        curp(CurpServer.self, Clerk.self, servers: 7, points: 4) { try await $0.needSuperquorum() }
    }

    /// Delivers records one at a time to nine servers. The command must complete exactly when seven have it.
    func testASuperquorumOfNine() {
        curp(CurpServer.self, Clerk.self, servers: 9, points: 2) { try await $0.needSuperquorum() }
    }

    /// Two clients write the same key at nearly the same time. The first must take one round trip, and the second at
    /// most three.
    ///
    /// The second write takes two round trips if the leader sends each entry immediately, and three if it first waits
    /// for the reply to its previous request.
    func testAConflictWaitsForTheLog() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let conflict = cluster.world.mark("a put conflicts with one that took the fast path")
            let one = cluster.makeClient()
            let other = cluster.makeClient()
            _ = try await cluster.settle(one)
            _ = try await cluster.settle(other)
            for number in 1...5 {
                // The second put begins while the first is on record but not committed, so it must wait for the log.
                let first = one.begin { try await $0.put("x", "first \(number)") }
                try await cluster.sleep(for: cluster.latency * 1.2)
                let second = other.begin { try await $0.put("x", "second \(number)") }
                try await cluster.expect(first, roundTrips: 1, since: "nothing came before it")
                try await cluster.expect(second, roundTrips: 3, since: "by then a majority has it in its log")

                // If the first put was slow, it may have reached the leader after the second.
                if let end = first.end, end - first.start <= cluster.latency * 2.8 {
                    conflict.reach()
                    try await one.expect("second \(number)", at: "x")
                } else {
                    try await one.get("x")
                }

                // The records must be empty before the next round.
                try await cluster.expectQuiet()
            }
        }
    }

    /// Plants a conflicting command on one of three witnesses. A write must then take the slow path, in at most three
    /// round trips.
    ///
    /// If that witness is a follower, the leader's early result is not enough. If it is the leader, the leader must not
    /// reply "accepted", because it cannot record the write.
    func testOneWitnessDisagrees() {
        curp(CurpServer.self, Clerk.self, points: 4) { cluster in
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            let active = try await cluster.settle(client)
            let follower = cluster.others(than: active.leader)[cluster.servers.random(below: 2)]

            // One witness records a command that never reaches the leader's log.
            let cases: [(Int, CurpCommand.Operation)] = [
                (follower, .put("0")), (follower, .get), (active.leader, .delete),
            ]
            for (number, (witness, operation)) in cases.enumerated() {
                let key = "x\(number)"
                _ = await script.record(script.command(operation, at: key), at: [witness], in: active.view)

                // Allow a third round trip, because the leader may wait for a heartbeat's reply before
                // it sends the entry.
                try await cluster.expect(roundTrips: 3, since: "by then a majority has it in its log") {
                    try await client.put(key, "1")
                }
            }
        }
    }

    /// Crashes one of three servers, so no superquorum is left. Writes must take two round trips and gets one, without
    /// waiting for that server.
    func testAFollowerIsDownOfThree() {
        curp(CurpServer.self, Clerk.self, points: 2) { try await $0.goOnWithoutAFollower(roundTrips: 2) }
    }

    /// Crashes one of five servers. The other four are a superquorum, so writes and gets must still take one round
    /// trip.
    func testAFollowerIsDownOfFive() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) { try await $0.goOnWithoutAFollower(roundTrips: 1) }
    }

    /// The leader must detect a conflict with a write that is in its log but on no record.
    ///
    /// That write was not recorded because it conflicted with an earlier one.
    func testWhatIsOnNoRecord() {
        curp(CurpServer.self, Clerk.self, points: 6) { cluster in
            let conflict = cluster.world.mark(
                "a command reaches the leader before a conflicting one is executed")
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            let active = try await cluster.settle(client)
            let others = Set(cluster.others(than: active.leader))
            let question = """
                Before it returns an early result, does the leader check the command against every unexecuted command \
                in its log, and not only against its record?
                """
            func expectConflict(_ command: CurpCommand, with earlier: CurpCommand, _ reason: String) async throws {
                let reply = await script.propose(command, to: active.leader, in: active.view)
                conflict.reach(if: !cluster.hasExecuted(earlier.id, at: active.leader))
                guard case .accepted = reply, !cluster.hasExecuted(earlier.id, at: active.leader) else { return }
                try cluster.expectNotAccepted(
                    true, by: active.leader, command, though: reason, question: question)
            }

            // The first write is in all logs, but the leader does not know that yet. The second stays in the leader's
            // log.
            let answers = cluster.messages.hold(.replies(from: others, to: [active.leader]))
            let first = script.command(.put("1"), at: "k")
            _ = await script.propose(first, to: active.leader, in: active.view)
            let entries = cluster.holdLog(of: active.leader)
            let second = script.command(.put("2"), at: "k")
            try await expectConflict(second, with: first, "another write to that key was not committed yet")

            // The leader commits the first write, which clears it from the record.
            answers.end()
            try await cluster.sleep(for: cluster.latency * 2)

            // The second write is resent and now has no conflict. The invariants catch a leader that accepts it without
            // recording it.
            _ = await script.propose(second, to: active.leader, in: active.view)

            // A get of that key still conflicts with the second write.
            try await expectConflict(
                script.command(.get, at: "k"), with: second,
                "an earlier write to that key is in the log and not committed")
            entries.end()
        }
    }

    /// A get must see a completed write that is only in the leader's log, and must not see an incomplete one.
    func testAGetAfterAWrite() {
        curp(CurpServer.self, Clerk.self, points: 3) { cluster in
            let writer = cluster.makeClient()
            let reader = cluster.makeClient()
            _ = try await cluster.settle(writer)
            let active = try await cluster.settle(reader)

            // The leader can commit nothing, so the write must complete on the fast path.
            let last = cluster.lastIndex(at: active.leader)
            let log = cluster.holdLog(of: active.leader)
            try await cluster.expectFastPath(since: "nothing conflicts with it") {
                try await writer.put("x", "1")
            }

            // A get of that key must wait for the commit and return the new value. It must add no log entry.
            let reading = reader.begin { try await $0.expect("1", at: "x") }
            try await cluster.sleep(for: cluster.latency * 6)
            log.end()
            try await cluster.expect(reading, roundTrips: 5, since: "the write can be committed by then")
            try cluster.expect(entries: 1, since: last, at: active.leader, after: "a write and a get")

            // This write reaches only the leader, so it is not complete and may be lost.
            try await cluster.expectQuiet()
            let records = cluster.messages.drop(.requests(Record.self, from: [writer.machine]))
            let entries = cluster.holdLog(of: active.leader)
            let writing = writer.begin { try await $0.put("y", "1") }
            try await cluster.sleep(for: cluster.latency * 1.2)

            // A get may return that value only after the write has been executed.
            let early = reader.begin { try cluster.expectExecuted(try await $0.get("y"), at: "y") }
            try await cluster.sleep(for: cluster.latency * 6)
            for rule in [entries, records] { rule.end() }
            try await cluster.expect(early, roundTrips: 50, since: "the write can be committed")
            try await cluster.expect(writing, roundTrips: 50, since: "all servers can be reached again")
        }
    }

    /// Sends `Sync` for a command that never reached the leader. The leader must reply within a second, so that the
    /// clerk can retry.
    func testACommandThatNeverCame() {
        curp(CurpServer.self, Clerk.self, points: 3) { cluster in
            // A scripted client asks about a command that it has never sent. Any reply will do.
            let script = cluster.makeScript()
            let leader = try await cluster.settle(cluster.makeClient()).leader
            let command = script.command(.put("1"), at: "k")
            cluster.world.enforces(.seconds(1), .unanswered)
            guard await script.sync(command.id, at: leader) == nil else { return }
            throw LabFailure(
                .unanswered, nodes: [leader], section: "3.2.3",
                message: """
                    S\(leader) received Sync for a command that is not in its log, and did not reply within a second: \
                    \(command.id).
                    """,
                question: """
                    Does the leader wait only for commands that are pending in its log, and refuse Sync immediately \
                    for unknown ones?
                    """)
        }
    }

    /// Delivers `Record` after its command was executed, and expects it not to be recorded. An unexecuted command that
    /// arrives out of order must be recorded.
    ///
    /// Two records arrive late. The client has acknowledged the result of the first command, but not that of the
    /// second.
    func testALateRecord() {
        curp(CurpServer.self, Clerk.self, points: 2) { cluster in
            let outOfOrder = cluster.world.mark("a witness accepts a client's command after executing a later one")
            let client = cluster.makeClient()
            let active = try await cluster.settle(client)
            let witness = cluster.others(than: active.leader)[0]

            // Two commands are executed while their `Record` requests to one witness are held.
            let late = cluster.messages.hold(.requests(Record.self, to: [witness]))
            for key in ["x", "y"] { try await client.append(key, "1 ") }
            try await cluster.sleep(for: .milliseconds(300))

            // The requests arrive. They must leave nothing on record, so new writes to the same keys must take one
            // round trip.
            late.end()
            try await cluster.sleep(for: cluster.latency * 3)
            try await cluster.expectQuiet()
            for key in ["x", "y"] {
                try await cluster.expect(roundTrips: 1, since: "nothing is on record") {
                    try await client.append(key, "2 ")
                }
                try await cluster.expectQuiet()
            }

            // A client's second command is executed first. A witness that then accepts its first command must record
            // it.
            let script = cluster.makeScript()
            let first = script.command(.put("1"), at: "first")
            let second = script.command(.put("2"), at: "second")
            try await cluster.complete(second, by: script, in: active)
            try await cluster.expectEverywhere("2", at: "second")

            // The leader receives the command only afterwards, so no server can have executed it at this check.
            if await script.record(first, at: [witness], in: active.view) == [.accepted] {
                outOfOrder.reach()
                try cluster.expectOnRecord(first, at: witness, after: second)
            }

            // The first command reaches the leader, and must still be executed.
            _ = await script.propose(first, to: active.leader, in: active.view)
            try await cluster.expectEverywhere("1", at: "first")
        }
    }

    /// Three clients increment a counter with compare-and-swap on a lossy network. The total must equal the number of
    /// successful swaps.
    ///
    /// Each client must see its own increments, and a swap that expects a different value must fail.
    func testCompareAndSwap() {
        curp(CurpServer.self, Clerk.self, isUnreliable: true, points: 5) {
            try await $0.countTogether(clients: 3, attempts: 12)
            try await $0.expectMismatchedSwapsToFail()
        }
    }

    /// After four clients stop, servers must keep no records, no waiting commands, no deleted keys, and at most one
    /// result per client.
    func testNothingIsLeftBehind() {
        curp(CurpServer.self, Clerk.self, points: 3) { cluster in
            // Four clients work for four seconds and stop. All records must become empty.
            let clients = 4
            try await cluster.useAtRandom(clients: clients, for: .seconds(4), isChaotic: false)
            try await cluster.sleep(for: .seconds(1))
            try await cluster.expectQuiet()

            // A deleted key must leave no trace.
            try await cluster.expectNoTrace(ofWhatIsDeletedBy: cluster.makeClient())

            // Each server may remember one result per client.
            for server in 0..<cluster.size {
                // There are two more clients: one wrote the first value, and one has just deleted a key.
                guard let remembered = cluster.inspect(server)?.remembered, remembered > clients + 2 else { continue }
                try cluster.world.report(
                    LabFailure(
                        .memoryGrows, nodes: [server], section: "3.5",
                        message: """
                            S\(server) still keeps \(remembered) results and waiting commands after a second without \
                            requests. There were only \(clients + 2) clients, each with one command at a time.
                            """,
                        question:
                            """
                            Does every server discard the results below a command's firstIncomplete? Does the leader \
                            drop a pending command once it is executed?
                            """
                    ).citing("8A.19"))
            }
        }
    }

    /// Eight clients read and write the same three keys. The history must be linearizable.
    func testManyClients() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 4) {
            try await $0.useAtRandom(clients: 8, for: .seconds(3), isChaotic: false)
        }
    }

    /// Four clients read and write on a lossy network. Every operation must finish, and the history must be
    /// linearizable.
    func testUnreliable() {
        curp(CurpServer.self, Clerk.self, isUnreliable: true, points: 4) {
            try await $0.useAtRandom(clients: 4, for: .seconds(5), isChaotic: false)
        }
    }
}
