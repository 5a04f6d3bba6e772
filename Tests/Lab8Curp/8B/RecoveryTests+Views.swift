import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

// How a new leader opens its view: witnesses that are frozen, reports, and markers, late and out of order.
extension RecoveryTests {
    /// When a witness has told a new leader what it has on record, it may add nothing for the old one.
    func testWitnessesAreFrozen() {
        curp(CurpServer.self, Clerk.self, points: 7) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            let reign = try await cluster.settle(client)
            let others = cluster.others(than: reign.leader)
            let reports = cluster.messages.hold(.replies(to: Collect.self))
            cluster.servers.crash(reign.leader)
            let leader = try await cluster.waitForQuestions(among: others, [reports])
            // Who has answered may crash, and must know of it all the same.
            let witness = others.first { $0 != leader }!
            cluster.servers.restart(witness)
            // What its predecessor has asked may come again, and late.
            await script.repeatQuestions(ofTerm: reign.view.term, to: others)
            func expectFrozen(_ witnesses: [Int], in view: View, _ reason: String) async throws {
                let command = script.command(.put("1"), at: "k")
                for (witness, reply) in zip(witnesses, await script.record(command, at: witnesses, in: view)) {
                    try cluster.expectNotAccepted(
                        reply == .accepted, by: witness, command, though: reason,
                        question: """
                            What a witness accepts after it has answered Collect, nobody will ever find. What does it \
                            remember of the question, also if it crashes, and what alone ends that?
                            """)
                }
            }
            try await expectFrozen(
                others, in: reign.view, "a new leader has already counted what was on record in that view")
            // Another is elected, and its questions are late: all that the witness hears of it is a newer term.
            let questions = cluster.messages.hold(.requests(Collect.self))
            let term = cluster.servers.status(of: witness)?.term ?? 0
            cluster.servers.setClockRate(0.3, of: witness)
            cluster.servers.partition([[leader], [reign.leader, witness]])
            cluster.servers.start(reign.leader)
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                cluster.servers.status(of: witness)?.term ?? 0 > term
            }
            try await expectFrozen(
                [witness], in: reign.view,
                """
                a new leader has already counted what was on record in that view, and all that came since is a newer \
                term, and no marker
                """)
            cluster.servers.setClockRate(1, of: witness)
            _ = try await cluster.servers.waitForLeader(among: [reign.leader, witness], within: .seconds(5))
            try await cluster.sleep(for: cluster.latency * 10)
            cluster.servers.heal()
            // Questions and answers get lost, so the leader has to ask again.
            for rule in [reports, questions] {
                rule.lose()
                rule.end()
            }
            _ = try await cluster.waitForView(after: reign.view)
            try await client.append("x", "1")
            let next = try await cluster.settle(client)
            await script.repeatQuestions(ofTerm: next.view.term, to: cluster.others(than: next.leader))
            try await cluster.expect(roundTrips: 1, since: "witnesses aren't frozen any more") {
                try await client.append("x", "2")
            }
            // All that a witness hears of a new leader is its question, so its Raft stays in the term of the last one.
            try await cluster.expectQuiet()
            let deaf = cluster.others(than: next.leader)[0]
            cluster.servers.setClockRate(0.05, of: deaf)
            cluster.messages.drop(.requests(from: Set(0..<3), to: [deaf]))
            cluster.messages.delay(.requests(Collect.self, to: [deaf]), by: .zero)
            let report = cluster.messages.hold(.replies(to: Collect.self, from: [deaf]))
            cluster.servers.restart(next.leader)
            if try await cluster.world.wait(within: .seconds(5), until: { report.heldCount > 0 }) {
                await script.repeatQuestions(ofTerm: next.view.term, to: [deaf])
                try await expectFrozen(
                    [deaf], in: next.view,
                    "it has told a new leader what is on record, and all that came since is the old one's question")
            }
            cluster.messages.endAll()
        }
    }

    /// A server knows the new term long before it has the new marker, which will clear its record.
    func testALateMarker() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 7) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            let first = try await cluster.settle(client)
            let reports = cluster.messages.hold(.replies(to: Collect.self))
            cluster.servers.restart(first.leader)
            let leader = try await cluster.waitForQuestions(among: Array(0..<5), [reports])
            let late = cluster.others(than: leader)[cluster.servers.random(below: 4)]
            let entries = cluster.messages.hold(.requests(from: [leader], to: [late]))
            reports.end()
            try await cluster.world.wait(within: .seconds(1)) { cluster.inspect(leader)?.view ?? .none > first.view }
            let view = cluster.inspect(leader)?.view ?? .none
            let command = script.command(.put("1"), at: "k")
            let reply = await script.record(command, at: [late], in: view)[0]
            try cluster.expectNotAccepted(
                reply == .accepted, by: late, command, though: "it has not executed the marker of that view",
                question: """
                    The marker clears the record when it comes. By what does a witness know the view that it is in: by \
                    its term, or by the last marker that it has executed?
                    """)
            // What comes next is complete, and only in the leader's log. Another will hear from the late one first,
            // which is in the view before.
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
            try await client.expect("1", at: "x")
            try await cluster.expectQuiet()
        }
    }

    /// A new leader has its predecessor's marker in its log, and has not executed it: it is in the view before, and
    /// those that it hears from aren't.
    func testALeaderInAnOlderView() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 6) { cluster in
            let script = cluster.makeScript()
            let (reign, late, deafness) = try await cluster.openViewUnseenByOne()
            try await cluster.lose(reign, to: late, whoWasDeafBy: deafness, script)
        }
    }

    /// A witness is asked by a new leader, and only then hears that its predecessor's marker is committed.
    func testAMarkerOfThePredecessor() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 5) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            let (reign, late, deafness) = try await cluster.openViewUnseenByOne()
            let others = Set(cluster.others(than: reign.leader)).subtracting([late])
            // The next leader's questions reach it before anything else.
            let news = cluster.messages.hold(.requests(from: others, to: [late]))
            let questions = cluster.messages.hold(.requests(Collect.self, from: others, to: [late]))
            let reports = cluster.messages.hold(.replies(to: Collect.self))
            let report = cluster.messages.count(.replies(to: Collect.self, from: [late]))
            cluster.servers.crash(reign.leader)
            for rule in deafness { rule.lose() }
            _ = try await cluster.waitForQuestions(among: others.sorted(), [reports])
            try await cluster.world.wait(within: .seconds(1)) { questions.heldCount > 0 }
            questions.release()
            try await cluster.sleep(for: cluster.latency)
            let hasReported = report.count > 0
            news.release()
            try await cluster.sleep(for: cluster.latency)
            let command = script.command(.put("1"), at: "k")
            let reply = await script.record(command, at: [late], in: reign.view)[0]
            try cluster.expectNotAccepted(
                hasReported && reply == .accepted, by: late, command,
                though: """
                    a new leader has already counted what was on record there, and all that came since is a marker of \
                    its predecessor
                    """,
                question: "For which leader is a witness frozen, and whose marker ends that?")
            for rule in deafness + [reports, questions, news] { rule.end() }
            try await client.append("x", "1")
        }
    }

    /// A server leads, then another, then the first again, which must ask what is on record as if it never had.
    func testAServerLeadsAgain() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let (client, other) = (cluster.makeClient(), cluster.makeClient())
            let first = try await cluster.settle(client)
            let others = cluster.others(than: first.leader)
            cluster.servers.partition([[first.leader], others])
            _ = try await cluster.servers.waitForLeader(among: others, within: .seconds(5))
            try await other.put("y", "1")
            cluster.servers.heal()
            _ = try await cluster.waitForView(after: first.view)
            let second = try await cluster.settle(client)
            let log = cluster.holdLog(of: second.leader)
            try await client.append("x", "1 ")
            // The third server can't ask for votes.
            let silence = cluster.messages.hold(
                .requests(from: Set(others).subtracting([second.leader]), to: [first.leader]))
            cluster.servers.crash(second.leader)
            log.lose()
            log.end()
            _ = try await cluster.servers.waitForLeader(among: [first.leader], within: .seconds(5))
            silence.lose()
            silence.end()
            try await other.expect("1 ", at: "x")
        }
    }

    /// A server is elected, and deposed when it has heard from one witness. Later it leads again, and must ask that one
    /// again, too: there is more on its record by now.
    func testQuestionsBrokenOff() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 5) { cluster in
            let script = cluster.makeScript()
            let first = try await cluster.settle(cluster.makeClient())
            let (server, witness) = (cluster.others(than: first.leader)[0], cluster.others(than: first.leader)[1])
            let others = Set(cluster.others(than: server))
            var silence = cluster.messages.hold(.requests(from: others, to: Set(0..<5)))
            var reports = cluster.messages.hold(.replies(to: Collect.self, from: others.subtracting([witness])))
            let report = cluster.messages.count(.replies(to: Collect.self, from: [witness]))
            _ = try await cluster.servers.waitForLeader(among: [server], within: .seconds(5))
            try await cluster.world.wait(within: .seconds(1)) { report.count > 0 }
            try await cluster.sleep(for: cluster.latency * 2)
            // Somebody else is elected, and not that witness.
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
            let reign = try await cluster.settle(cluster.makeClient())
            guard reign.leader != server, reign.leader != witness else { return }
            // Four have a command on record. Of these the new leader hears from that witness only, and from the fifth.
            let rest = others.subtracting([reign.leader, witness]).sorted()
            let log = cluster.holdLog(of: reign.leader)
            try await cluster.complete(script.command(.append("1 "), at: "k"), by: script, in: reign, without: rest[0])
            reports = cluster.messages.hold(.replies(to: Collect.self, from: [rest[1]]))
            silence = cluster.messages.hold(.requests(from: others, to: Set(0..<5)))
            cluster.servers.crash(reign.leader)
            log.lose()
            log.end()
            _ = try await cluster.servers.waitForLeader(among: [server], within: .seconds(5))
            silence.lose()
            silence.end()
            try await cluster.expectRecovered("1 ", at: "k", after: reign.view)
            reports.end()
        }
    }

    /// A new leader takes no command before its marker is executed, and answers no get: it doesn't know what is
    /// complete.
    func testNothingBeforeTheMarker() {
        curp(CurpServer.self, Clerk.self, points: 7) { cluster in
            let (client, reader, script) = (cluster.makeClient(), cluster.makeClient(), cluster.makeScript())
            _ = try await cluster.settle(reader)
            let reign = try await cluster.settle(client)
            let others = cluster.others(than: reign.leader)
            // The reader hears nothing from the leader, and gets its answer from the next server. So it may go there
            // first when it reads, and that is likely the one that leads then: the third's clock is slow.
            let losses = cluster.messages.drop(.replies(from: [reign.leader], to: [reader.machine]))
            try await reader.put("y", "1")
            losses.end()
            let log = cluster.holdLog(of: reign.leader)
            try await client.append("x", "1")
            let reports = cluster.messages.hold(.replies(to: Collect.self))
            cluster.servers.setClockRate(0.3, of: (reign.leader + 2) % 3)
            cluster.servers.crash(reign.leader)
            log.lose()
            log.end()
            let leader = try await cluster.waitForQuestions(among: others, [reports])
            let term = cluster.servers.status(of: leader)?.term ?? 0
            func expectRefusal(_ reason: String) async throws {
                for view in [reign.view, View(term: term, membership: 0)] {
                    let command = script.command(.put("1"), at: "k")
                    let reply = await script.propose(command, to: leader, in: view)
                    guard case .accepted = reply else { continue }
                    try cluster.expectNotAccepted(
                        true, by: leader, command, though: reason,
                        question: """
                            Nothing of its own term may stand in the log before the marker, and a result can't be \
                            known before all is executed that comes first. When is a new leader open for commands?
                            """)
                }
            }
            try await expectRefusal("it has not heard from a majority yet what is on record")
            let reading = reader.begin { try await $0.expect("1", at: "x") }
            try await cluster.sleep(for: cluster.latency * 4)
            let entries = cluster.holdLog(of: leader)
            reports.end()
            try await cluster.sleep(for: cluster.latency * 2)
            try await expectRefusal("its marker is not committed")
            entries.end()
            cluster.servers.setClockRate(1, of: (reign.leader + 2) % 3)
            try await cluster.expect(reading, roundTrips: 2000, since: "the new leader is open")
            try await client.append("x", "2")
            try await reader.expect("12", at: "x")
        }
    }
}
