import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

// Opening a view: frozen witnesses, their replies, and late or reordered markers.
extension RecoveryTests {
    /// A witness that has replied to `Collect` must accept no command for the old view until it executes the new
    /// marker.
    ///
    /// The test restarts the witness, shows it a newer term, and repeats the old leader's `Collect`. It also freezes a
    /// witness whose Raft has not learned the new term.
    func testWitnessesAreFrozen() {
        curp(CurpServer.self, Clerk.self, points: 7) { cluster in
            let onlyCollect = cluster.world.mark("a witness replies to Collect before its Raft learns the new term")
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            let active = try await cluster.settle(client)
            let others = cluster.others(than: active.leader)

            // The leader crashes. The next one sends `Collect`, but the replies are held, so it cannot open its view.
            let reports = cluster.messages.hold(.replies(to: Collect.self))
            cluster.servers.crash(active.leader)
            let leader = try await cluster.waitForQuestions(among: others, [reports])

            // A witness must stay frozen after a restart.
            let witness = others.first { $0 != leader }!
            cluster.servers.restart(witness)

            // A duplicate of the previous leader's `Collect` may arrive late.
            await script.repeatQuestions(ofTerm: active.view.term, to: others)

            /// Checks that witnesses refuse a command once they have answered a new leader's `Collect`. Returns those
            /// that have not answered yet and accepted the command.
            @discardableResult
            func expectFrozen(_ witnesses: [Int], in view: View, _ reason: String) async throws -> [Int] {
                let command = script.command(.put("1"), at: "k")
                let frozen = witnesses.filter { cluster.hasAnsweredCollect($0, after: view) }
                let replies = await script.record(command, at: witnesses, in: view)
                let accepting = zip(witnesses, replies).filter { $1 == .accepted }.map(\.0)
                for witness in accepting {
                    try cluster.expectNotAccepted(
                        frozen.contains(witness), by: witness, command, though: reason,
                        question: """
                            A new leader cannot recover a command that a witness accepts after replying to Collect. \
                            Does the witness save the term for which it is frozen? Does it stay frozen until it \
                            executes a marker of that term or a later one?
                            """)
                }
                return accepting
            }

            // A server that has replied must refuse a command for the old view.
            let accepting = try await expectFrozen(
                others, in: active.view, "a new leader has already collected its record for that view")
            if accepting.contains(leader) {
                cluster.world.hint("a new leader accepted a command for the old view while it collected the records.")
                reports.end()
                cluster.servers.start(active.leader)
                return try await cluster.completeAtACollectingLeader()
            }

            // Another leader is elected, and its `Collect` is delayed. The witness sees only the newer term.
            let questions = cluster.messages.hold(.requests(Collect.self))
            let term = cluster.servers.status(of: witness)?.term ?? 0
            cluster.servers.setClockRate(0.3, of: witness)
            cluster.servers.partition([[leader], [active.leader, witness]])
            cluster.servers.start(active.leader)
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                cluster.servers.status(of: witness)?.term ?? 0 > term
            }
            try await expectFrozen(
                [witness], in: active.view,
                """
                a new leader has already collected its record for that view, and since then it has seen only a newer \
                term and no marker
                """)
            cluster.servers.setClockRate(1, of: witness)
            _ = try await cluster.servers.waitForLeader(among: [active.leader, witness], within: .seconds(5))
            try await cluster.sleep(for: cluster.latency * 10)
            cluster.servers.heal()

            // Requests and replies are lost, so the leader must retry.
            for rule in [reports, questions] {
                rule.lose()
                rule.end()
            }
            _ = try await cluster.waitForView(after: active.view)
            try await client.append("x", "1")

            // In the new view, a late duplicate of the leader's own `Collect` must not freeze the witnesses again.
            let next = try await cluster.settle(client)
            await script.repeatQuestions(ofTerm: next.view.term, to: cluster.others(than: next.leader))
            try await cluster.expect(roundTrips: 1, since: "the witnesses are no longer frozen") {
                try await client.append("x", "2")
            }

            // One witness receives only `Collect` from the new leader, so its Raft stays in the previous term.
            try await cluster.expectQuiet()
            let deaf = cluster.others(than: next.leader)[0]
            cluster.servers.setClockRate(0.05, of: deaf)
            cluster.messages.drop(.requests(from: Set(0..<3), to: [deaf]))
            cluster.messages.delay(.requests(Collect.self, to: [deaf]), by: .zero)
            let report = cluster.messages.hold(.replies(to: Collect.self, from: [deaf]))
            cluster.servers.restart(next.leader)
            if try await cluster.world.wait(within: .seconds(5), until: { report.heldCount > 0 }) {
                onlyCollect.reach()
                await script.repeatQuestions(ofTerm: next.view.term, to: [deaf])
                try await expectFrozen(
                    [deaf], in: next.view,
                    """
                    a new leader has collected its record, and since then it has received only the old leader's \
                    Collect
                    """)
            }
            cluster.messages.endAll()
        }
    }

    /// A server knows the new term but has not executed the new marker. It must refuse commands for the new view.
    ///
    /// Executing the view marker would clear those commands from the server's witness record. Later, a new leader must
    /// recover a command although the first reply comes from that server.
    func testALateMarker() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 7) { cluster in
            let lateMarker = cluster.world.mark("a view opens while one witness lacks its marker")
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            let first = try await cluster.settle(client)

            // A new leader opens a view, but its requests to one server are held.
            let reports = cluster.messages.hold(.replies(to: Collect.self))
            cluster.servers.restart(first.leader)
            let leader = try await cluster.waitForQuestions(among: Array(0..<5), [reports])
            let term = cluster.servers.status(of: leader)?.term
            let late = cluster.others(than: leader)[cluster.servers.random(below: 4)]
            let entries = cluster.messages.hold(.requests(from: [leader], to: [late]))
            reports.end()
            try await cluster.world.wait(within: .seconds(1)) { cluster.inspect(leader)?.view ?? .none > first.view }

            // That server lacks the marker, so it must refuse a command for the new
            // view.
            let view = cluster.inspect(leader)?.view ?? .none
            let command = script.command(.put("1"), at: "k")
            let reply = await script.record(command, at: [late], in: view)[0]
            lateMarker.reach(if: view.term == term)
            try cluster.expectNotAccepted(
                reply == .accepted && view.term == term, by: late, command,
                though: "it has not executed the marker of that view",
                question: """
                    Does the witness take its view from the last marker that it executed, and not from Raft's term? A \
                    late marker would clear this command from the record.
                    """)

            // The next command is complete but only in the leader's log. The first reply to the next leader comes from
            // the late server, which is in the previous view.
            try await client.put("y", "1")
            try await cluster.wait(for: view, without: late)
            let log = cluster.holdLog(of: leader)
            try await client.put("x", "1")
            let others = Set(cluster.others(than: leader)).subtracting([late])
            cluster.messages.delay(.replies(to: Collect.self, from: others), by: cluster.latency * 4)
            cluster.servers.crash(leader)
            for rule in [entries, log] {
                rule.lose()
                rule.end()
            }

            // The next leader must use the records of the newest view, and recover the command.
            try await client.expect("1", at: "x")
            try await cluster.expectQuiet()
        }
    }

    /// Elects a leader that has not executed its predecessor's marker. It must recover from the newer view that the
    /// other witnesses report.
    func testALeaderInAnOlderView() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 6) { cluster in
            let election = cluster.world.mark("a server that has not executed the last marker is elected")
            let script = cluster.makeScript()
            let (active, late, isolation) = try await cluster.openViewUnseenByOne()
            let isElected = try await cluster.lose(active, to: late, isolatedBy: isolation, script)
            election.reach(if: isElected)
        }
    }

    /// A witness replies to a new leader's `Collect` and then executes the previous leader's marker. It must stay
    /// frozen.
    func testAMarkerOfThePredecessor() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 5) { cluster in
            let earlyReply = cluster.world.mark("a witness replies to Collect before it executes the previous marker")
            let client = cluster.makeClient()
            let script = cluster.makeScript()

            // A leader opens a view. One server, `late`, has the marker in its log but does not know that it is
            // committed.
            let (active, late, isolation) = try await cluster.openViewUnseenByOne()
            let others = Set(cluster.others(than: active.leader)).subtracting([late])

            // The next leader's `Collect` reaches `late` before any other request.
            let news = cluster.messages.hold(.requests(from: others, to: [late]))
            let questions = cluster.messages.hold(.requests(Collect.self, from: others, to: [late]))
            let reports = cluster.messages.hold(.replies(to: Collect.self))
            let report = cluster.messages.count(.replies(to: Collect.self, from: [late]))

            // The leader crashes, and the others elect the next one, whose view cannot open while the replies are held.
            cluster.servers.crash(active.leader)
            for rule in isolation { rule.lose() }
            _ = try await cluster.waitForQuestions(among: others.sorted(), [reports])

            // `late` replies to `Collect`, which freezes it for the new term.
            try await cluster.world.wait(within: .seconds(1)) { questions.heldCount > 0 }
            questions.release()
            try await cluster.sleep(for: cluster.latency)
            let hasReported = report.count > 0
            earlyReply.reach(if: hasReported)

            // The new leader's other requests arrive, so `late` can commit and execute the previous leader's marker.
            news.release()
            try await cluster.sleep(for: cluster.latency)

            // That marker must not unfreeze it: the new leader would never learn of a command that it recorded now.
            let command = script.command(.put("1"), at: "k")
            let reply = await script.record(command, at: [late], in: active.view)[0]
            try cluster.expectNotAccepted(
                hasReported && reply == .accepted, by: late, command,
                though: """
                    a new leader has already collected its record, and since then it has executed only the previous \
                    leader's marker
                    """,
                question: """
                    Does the witness stay frozen if a marker's term is older than the term for which it is frozen?
                    """)

            // All messages are delivered, and the cluster must complete a command again.
            for rule in isolation + [reports, questions, news] { rule.end() }
            try await client.append("x", "1")
        }
    }

    /// A server leads, is replaced, and leads again. It must collect the records again and recover a completed command.
    func testAServerLeadsAgain() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let reelection = cluster.world.mark("the first leader is elected again")
            let client = cluster.makeClient()
            let other = cluster.makeClient()

            // The first leader is cut off and replaced, and then follows the second.
            let first = try await cluster.settle(client)
            let others = cluster.others(than: first.leader)
            cluster.servers.partition([[first.leader], others])
            _ = try await cluster.servers.waitForLeader(among: others, within: .seconds(5))
            try await other.put("y", "1")
            cluster.servers.heal()
            _ = try await cluster.waitForView(after: first.view)
            let second = try await cluster.settle(client)

            // A command completes without reaching the followers' logs.
            let log = cluster.holdLog(of: second.leader)
            try await client.append("x", "1 ")

            // Hold the third server's vote requests, so that only the first leader can be elected.
            let silence = cluster.messages.hold(
                .requests(from: Set(others).subtracting([second.leader]), to: [first.leader]))
            cluster.servers.crash(second.leader)
            log.lose()
            log.end()
            var isElected = try await cluster.servers.waitForLeader(among: [first.leader], within: .seconds(5)) != nil
            if !isElected {
                isElected = try await cluster.servers.forceElection(of: first.leader)
            }
            reelection.reach(if: isElected)
            silence.lose()
            silence.end()

            // The new leader must recover the command from the records.
            try await other.expect("1 ", at: "x")
        }
    }

    /// A leader is deposed after one reply to `Collect`. When it leads again, it must not reuse that outdated reply.
    func testQuestionsBrokenOff() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 5) { cluster in
            let reelection = cluster.world.mark("a leader that was deposed while it collected records is elected again")
            let script = cluster.makeScript()

            // One server is elected, and receives only one witness's reply to `Collect`. That is not yet a majority.
            let first = try await cluster.settle(cluster.makeClient())
            let (server, witness) = (cluster.others(than: first.leader)[0], cluster.others(than: first.leader)[1])
            let others = Set(cluster.others(than: server))
            var silence = cluster.messages.hold(.requests(from: others, to: Set(0..<5)))
            var reports = cluster.messages.hold(.replies(to: Collect.self, from: others.subtracting([witness])))
            let report = cluster.messages.count(.replies(to: Collect.self, from: [witness]))
            var isElected = try await cluster.servers.waitForLeader(among: [server], within: .seconds(5)) != nil
            if !isElected {
                isElected = try await cluster.servers.forceElection(of: server)
            }
            let hasReported = try await cluster.world.wait(within: .seconds(1)) { report.count > 0 }
            try await cluster.sleep(for: cluster.latency * 2)

            // Another server is elected. A slow clock keeps the witness that replied from winning.
            cluster.servers.partition([[server], others.sorted()])
            cluster.servers.setClockRate(0.3, of: witness)
            for rule in [silence, reports] {
                rule.lose()
                rule.end()
            }
            _ = try await cluster.servers.waitForLeader(among: others.sorted(), within: .seconds(5))
            cluster.servers.heal()
            _ = try await cluster.waitForView(after: first.view)
            cluster.servers.setClockRate(1, of: witness)
            let active = try await cluster.settle(cluster.makeClient())
            guard active.leader != server, active.leader != witness else { return }

            // Four servers record a command. The new leader gets replies only from that witness and from the fifth
            // server.
            let rest = others.subtracting([active.leader, witness]).sorted()
            let log = cluster.holdLog(of: active.leader)
            try await cluster.complete(script.command(.append("1 "), at: "k"), by: script, in: active, without: rest[0])
            reports = cluster.messages.hold(.replies(to: Collect.self, from: [rest[1]]))
            silence = cluster.messages.hold(.requests(from: others, to: Set(0..<5)))

            // The leader crashes, and the first server is elected again.
            cluster.servers.crash(active.leader)
            log.lose()
            log.end()
            isElected = try await cluster.servers.waitForLeader(among: [server], within: .seconds(5)) != nil
            if !isElected {
                isElected = try await cluster.servers.forceElection(of: server)
            }
            reelection.reach(if: hasReported && isElected)
            silence.lose()
            silence.end()

            // It must recover the command. The witness's earlier reply did not contain it.
            try await cluster.expectRecovered("1 ", at: "k", after: active.view)
            reports.end()
        }
    }

    /// Sends commands and a get to a new leader before its marker is executed. It must accept no command and return no
    /// stale value.
    func testNothingBeforeTheMarker() {
        curp(CurpServer.self, Clerk.self, points: 7) { cluster in
            let client = cluster.makeClient()
            let reader = cluster.makeClient()
            let script = cluster.makeScript()
            _ = try await cluster.settle(reader)
            let active = try await cluster.settle(client)
            let others = cluster.others(than: active.leader)

            // The leader's replies to the reader are lost, so the reader moves on to the next server and may read there
            // first. That server is likely to be the next leader, because the third server's clock is slow.
            let losses = cluster.messages.drop(.replies(from: [active.leader], to: [reader.machine]))
            try await reader.put("y", "1")
            losses.end()

            // A command completes without reaching the followers' logs, and the leader crashes.
            let log = cluster.holdLog(of: active.leader)
            try await client.append("x", "1")
            let reports = cluster.messages.hold(.replies(to: Collect.self))
            cluster.servers.setClockRate(0.3, of: (active.leader + 2) % 3)
            cluster.servers.crash(active.leader)
            log.lose()
            log.end()

            // The new leader is still waiting for the records. It must refuse commands for both the old view and its
            // own.
            let leader = try await cluster.waitForQuestions(among: others, [reports])
            let term = cluster.servers.status(of: leader)?.term ?? 0
            func expectRefusal(_ reason: String) async throws {
                for view in [active.view, View(term: term, membership: 0)] {
                    let command = script.command(.put("1"), at: "k")
                    let reply = await script.propose(command, to: leader, in: view)
                    guard case .accepted = reply else { continue }
                    try cluster.expectNotAccepted(
                        true, by: leader, command, though: reason,
                        question: """
                            Does a new leader refuse commands until it has executed its own marker? Before that, it \
                            cannot know the results of earlier commands.
                            """)
                }
            }
            try await expectRefusal("it has not yet collected the records of a majority")

            // A get begins, which must not be answered from a store that lacks the completed command.
            let reading = reader.begin { try await $0.expect("1", at: "x") }
            try await cluster.sleep(for: cluster.latency * 4)

            // The records arrive, but the marker cannot be committed. The leader must still refuse commands.
            let entries = cluster.holdLog(of: leader)
            reports.end()
            try await cluster.sleep(for: cluster.latency * 2)
            try await expectRefusal("its marker is not committed")

            // The view opens. The get must return the recovered value, and new commands must complete.
            entries.end()
            cluster.servers.setClockRate(1, of: (active.leader + 2) % 3)
            try await cluster.expect(reading, roundTrips: 2000, since: "the new leader's view is open")
            try await client.append("x", "2")
            try await reader.expect("12", at: "x")
        }
    }
}
