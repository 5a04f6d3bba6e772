import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

// What becomes of commands: recovered, asked for again, acknowledged, without their clients, and never committed.
extension RecoveryTests {
    /// The old leader was deposed, and is the only witness that the new one hears from.
    func testTheOldLeaderIsAWitness() {
        curp(CurpServer.self, Clerk.self, points: 6) { cluster in
            let (client, other) = (cluster.makeClient(), cluster.makeClient())
            _ = try await cluster.settle(client)
            let reign = try await cluster.settle(other)
            let log = cluster.holdLog(of: reign.leader)
            let others = Set(cluster.others(than: reign.leader))
            let silence = cluster.messages.hold(.replies(to: Collect.self, from: others))
            try await client.append("x", "1 ")
            _ = try await cluster.waitForView(after: reign.view)
            for rule in [log, silence] {
                rule.lose()
                rule.end()
            }
            try await other.expect("1 ", at: "x")
            try await cluster.expectEverywhere("1 ", at: "x")
        }
    }

    /// One witness of five has a command on record that conflicts with a completed one, and the new leader hears from
    /// it.
    func testAMinorityDisagrees() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 6) { cluster in
            let (client, other, script) = (cluster.makeClient(), cluster.makeClient(), cluster.makeScript())
            _ = try await cluster.settle(client)
            let reign = try await cluster.settle(other)
            let others = cluster.others(than: reign.leader)
            let odd = others[cluster.servers.random(below: others.count)]
            let log = cluster.holdLog(of: reign.leader)
            let orphan = script.command(.append("0 "), at: "x")
            // It comes twice, and is one command all the same.
            for _ in 1...2 { _ = await script.record(orphan, at: [odd], in: reign.view) }
            try await cluster.expect(roundTrips: 1, since: "4 of 5 servers can record it, and 4 are enough") {
                try await client.append("x", "1 ")
            }
            let reports = others.map { cluster.messages.hold(.replies(to: Collect.self, from: [$0])) }
            let complaints = cluster.messages.drop(.requests(ReportOrphan.self, from: Set(others)))
            cluster.servers.crash(reign.leader)
            log.lose()
            log.end()
            let leader = try await cluster.waitForQuestions(among: others, reports)
            // Of all that is in no log, the leader hears first of the odd one's command. But now is not the time.
            for _ in 1...3 { await script.report(orphan, to: leader) }
            complaints.end()
            // It gets two answers, one of them that of the odd one, if it isn't that itself.
            let rest = others.filter { $0 != odd && $0 != leader }
            let heard = (leader == odd ? [] : [odd]) + rest
            for witness in heard.prefix(2) { reports[others.firstIndex(of: witness)!].end() }
            _ = try await cluster.waitForView(after: reign.view)
            // A leader may have put it on record anew, as an orphan.
            if odd != leader { try cluster.expectOffTheRecord(orphan, at: odd) }
            for report in reports { report.end() }
            try await other.put("y", "what was found is executed by now")
            // The other may follow, as an orphan.
            let value = cluster.values(of: leader)?["x"] ?? ""
            guard !value.hasPrefix("1 ") else { return }
            throw LabFailure(
                .wrongValue, nodes: [leader], section: "3.4",
                message: """
                    four of five servers had "append '1 '" on record, so that it was complete, and one had "append \
                    '0 '". Now the value is '\(value)'.
                    """,
                question: """
                    In how many answers must a new leader find a command before it puts it into the log? And what may \
                    come before that, be it from a client or from a witness (ReportOrphan)?
                    """)
        }
    }

    /// A command comes again after its leader has crashed, and again after a snapshot has taken the place of the log.
    func testACommandComesAgain() {
        curp(CurpServer.self, Clerk.self, maxRaftState: 2000, points: 6) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            var reign = try await cluster.settle(client)
            // The others have it in their logs, and on record: it may be put into the log twice.
            let answers = cluster.messages.hold(
                .replies(from: Set(cluster.others(than: reign.leader)), to: [reign.leader]))
            let early = script.command(.append("0 "), at: "e")
            let command = script.command(.append("1 "), at: "k")
            let put = script.command(.put("old"), at: "p")
            // A client may have several under way, and a later one may come first.
            for command in [command, early, put] { try await cluster.complete(command, by: script, in: reign) }
            cluster.servers.crash(reign.leader)
            answers.end()
            reign = try await cluster.waitForView(after: reign.view)
            // A put that is done twice does harm, too, if there was another in between.
            _ = await script.propose(script.command(.put("new"), at: "p"), to: reign.leader, in: reign.view)
            for command in [command, put] { _ = await script.propose(command, to: reign.leader, in: reign.view) }
            try await cluster.expectEverywhere("0 ", at: "e")
            try await cluster.expectEverywhere("1 ", at: "k")
            try await cluster.expectEverywhere("new", at: "p")
            let swap = script.command(.compareAndSwap(old: "0 ", new: "zero"), at: "e")
            _ = await script.propose(swap, to: reign.leader, in: reign.view)
            try await cluster.expectEverywhere("zero", at: "e")
            cluster.servers.startAll()
            for number in 1...60 { try await client.put("x", "\(number), and more, so that the log grows") }
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            cluster.servers.startAll()
            reign = try await cluster.waitForView(after: reign.view)
            try await cluster.expect("0 ", asResultOf: swap, by: script, in: reign)
            _ = await script.propose(command, to: reign.leader, in: reign.view)
            _ = await script.record(command, at: cluster.others(than: reign.leader), in: reign.view)
            try await client.append("x", ".")
            try await cluster.expectQuiet()
            // Its client has the results, and says so: nobody remembers them. The network does.
            // One that it sent before it had them comes only after that, and takes nothing back.
            let slow = script.command(.put("."), at: "s")
            let last = script.command(.put("."), at: "q", firstIncomplete: 5)
            for command in [last, slow] {
                try await cluster.complete(command, by: script, in: reign)
                try await cluster.expectEverywhere(".", at: command.key)
            }
            for command in [command, put] { _ = await script.propose(command, to: reign.leader, in: reign.view) }
            try await client.append("x", ".")
            try await cluster.expectEverywhere("1 ", at: "k")
            try await cluster.expectEverywhere("new", at: "p")
            try await cluster.repeatWhileItIsExecuted(by: script, in: reign)
        }
    }

    /// A command is executed, and its client hears no answer, but that there is a new view. So it asks again.
    func testAnAnswerIsLost() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let client = cluster.makeClient()
            let reign = try await cluster.settle(client)
            let answers = cluster.messages.drop(.replies(from: Set(0..<3), to: [client.machine]))
            let attempt = client.begin { try await $0.append("x", "1 ") }
            try await cluster.sleep(for: cluster.latency * 6)
            cluster.servers.crash(reign.leader)
            _ = try await cluster.waitForView(after: reign.view)
            // It reaches witnesses only, as long as they haven't told it.
            let proposals = cluster.messages.drop(.requests(Propose.self, from: [client.machine]))
            let refusals = cluster.messages.count(.replies(to: Record.self, to: [client.machine]))
            answers.end()
            try await cluster.world.wait(within: .seconds(5)) { refusals.count > 0 }
            let count = proposals.count
            try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                proposals.count > count
            }
            proposals.end()
            try await cluster.expect(attempt, roundTrips: 2000, since: "it is executed")
            try await cluster.expectEverywhere("1 ", at: "x")
        }
    }

    /// A client has the result of one command, and says so with the next. Both have to be found. Of another
    /// client's commands the second is found, and the first comes only then.
    func testAcknowledgements() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            let reign = try await cluster.settle(client)
            let log = cluster.holdLog(of: reign.leader)
            for number in 1...4 {
                let command = script.command(.append("\(number)"), at: "k\(number)", firstIncomplete: number)
                try await cluster.complete(command, by: script, in: reign)
            }
            // Two gets of one key don't conflict.
            try await cluster.expectNoFalseConflict {
                for _ in 1...2 { try await cluster.complete(script.command(.get, at: "k"), by: script, in: reign) }
            }
            let other = cluster.makeScript()
            let late = other.command(.append("late"), at: "first")
            try await cluster.complete(other.command(.put("1"), at: "second"), by: other, in: reign)
            cluster.servers.crash(reign.leader)
            log.lose()
            log.end()
            let next = try await cluster.waitForView(after: reign.view)
            _ = await other.propose(late, to: next.leader, in: next.view)
            try await cluster.expectEverywhere("late", at: "first")
            for number in 1...4 { try await cluster.expectEverywhere("\(number)", at: "k\(number)") }
        }
    }

    /// A client has asked two witnesses, and crashed before it reached the leader. What they say first of it is lost.
    /// Another has asked the leader as if it were a witness, and nobody else. Each had ten commands under way.
    /// At last an orphan is in the leader's log, and not committed, when a command comes that conflicts with it.
    func testAnOrphan() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let (client, script) = (cluster.makeClient(), cluster.makeScript())
            let reign = try await cluster.settle(client)
            let others = cluster.others(than: reign.leader)
            let losses = others.map { cluster.messages.drop(.requests(ReportOrphan.self, from: [$0])) }
            for witnesses in [others, [reign.leader]] {
                let operations: [CurpCommand.Operation] = [
                    .put("nobody waits for this"), .get, .append("nor for this"), .delete,
                    .compareAndSwap(old: "", new: "1"),
                ]
                for (number, key) in (["x"] + (1...9).map { "x\($0)" }).enumerated() {
                    let orphan = script.command(operations[number % operations.count], at: key)
                    _ = await script.record(orphan, at: witnesses, in: reign.view)
                }
                try await cluster.world.wait(within: .seconds(1)) { losses.allSatisfy { $0.count > 0 } }
                for loss in losses { loss.end() }
                try await cluster.expectQuiet()
                try await cluster.expect(roundTrips: 1, since: "nothing is on record any more") {
                    try await client.put("x", "1")
                }
                try await cluster.expectQuiet()
            }

            let orphan = script.command(.put("1"), at: "k")
            let swap = script.command(.compareAndSwap(old: "", new: "2"), at: "k")
            _ = await script.record(orphan, at: [others[0]], in: reign.view)
            let (log, last) = (cluster.holdLog(of: reign.leader), cluster.lastIndex(at: reign.leader))
            await script.report(orphan, to: reign.leader)
            // A leader may take its time with an orphan.
            if cluster.lastIndex(at: reign.leader) > last,
                case .accepted = await script.propose(swap, to: reign.leader, in: reign.view)
            {
                try cluster.expectNotAccepted(
                    true, by: reign.leader, swap,
                    though: "an orphan that writes that key is in its log, and not committed",
                    question: """
                        A leader looks for conflicts with all that is in its log and not executed. Does that include \
                        what a witness has reported (ReportOrphan)?
                        """)
            }
            log.end()
            try await cluster.expectQuiet()
        }
    }

    /// Twenty commands are complete, and in no log but the leader's, when all servers lose their power. All of them are
    /// committed at once then, snapshots are due, and the power fails again.
    func testThePowerFails() {
        curp(CurpServer.self, Clerk.self, maxRaftState: 1500, points: 6) { cluster in
            let clients = (0..<5).map { _ in cluster.makeClient() }
            // There is more than one marker in the log then.
            cluster.servers.restart(try await cluster.settle(clients[0]).leader)
            for client in clients { _ = try await cluster.settle(client) }
            let reign = try await cluster.waitForView(after: .none)
            let log = cluster.holdLog(of: reign.leader)
            try await withThrowingTaskGroup(of: Void.self) { group in
                for client in clients {
                    group.addTask {
                        for number in 1...4 { try await client.append("\(client.machine).\(number)", "\(number)") }
                    }
                }
                try await group.waitForAll()
            }
            for _ in 1...2 {
                for server in 0..<cluster.size { cluster.servers.crash(server) }
                log.lose()
                log.end()
                cluster.servers.startAll()
                for client in clients {
                    for number in 1...4 { try await clients[0].expect("\(number)", at: "\(client.machine).\(number)") }
                }
                try await cluster.expectQuiet()
            }
        }
    }

    /// A leader that is cut off tells results that never come true. When it is back, nothing of them is left.
    func testResultsThatNeverCameTrue() {
        curp(CurpServer.self, Clerk.self, points: 6) { cluster in
            let (client, lonely, script) = (cluster.makeClient(), cluster.makeClient(), cluster.makeScript())
            _ = try await cluster.settle(lonely)
            let reign = try await cluster.settle(client)
            let others = cluster.others(than: reign.leader)
            cluster.servers.partition([[reign.leader], others])
            // This one reaches nobody else, and may be told again and again that its command is accepted.
            let road = cluster.messages.drop(.requests(from: [lonely.machine], to: Set(others)))
            let asked = cluster.messages.count(.requests(from: [lonely.machine], to: [reign.leader]))
            let answered = cluster.messages.count(.replies(from: [reign.leader], to: [lonely.machine]))
            let attempt = lonely.begin { try await $0.append("y", "1 ") }
            // So does this one, whose command has another result when it is executed at last.
            let (swap, sideRoad) = cluster.beginSwap(at: "z", withoutReaching: others)
            for number in 1...3 {
                let command = script.command(.append("\(number)"), at: "k\(number)")
                _ = await script.propose(command, to: reign.leader, in: reign.view)
                _ = await script.record(command, at: [others[0]], in: reign.view)
            }
            for key in ["x", "z"] { try await client.put(key, "1") }
            try await cluster.sleep(for: .seconds(3))
            try cluster.expectOpen(
                attempt, because: "it has reached one server only, however often that has said the same")
            // With two of three servers it takes the result from the log.
            sideRoad.end()
            try await cluster.sleep(for: .seconds(2))
            cluster.servers.heal()
            try cluster.expectNoSwap(try await swap.value, at: "z")
            road.end()
            try await client.append("x", "2")
            try await cluster.expectEverywhere("12", at: "x")
            try await cluster.expect(attempt, roundTrips: 2000, since: "all servers can be reached again")
            try await cluster.expect(answered, toReach: asked, by: reign.leader)
            try await cluster.expectEverywhere("1 ", at: "y")
            try await cluster.expectEverywhere("1", at: "z")
            let found = cluster.values(of: others[0]) ?? [:]
            // Whether the new leader has found one of them or not, all servers agree.
            for number in 1...3 { try await cluster.expectEverywhere(found["k\(number)"] ?? "", at: "k\(number)") }
        }
    }

    /// A leader has told a client a result, and nobody else has the command. Another is elected, and the client is told
    /// nothing more than that the others have it on record now.
    func testTheWordOfTheLastLeader() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 5) { cluster in
            let client = cluster.makeClient()
            let reign = try await cluster.settle(client)
            let others = cluster.others(than: reign.leader)
            cluster.servers.partition([[reign.leader], others])
            let records = cluster.messages.hold(.requests(from: [client.machine], to: Set(others)))
            let attempt = client.begin { try await $0.append("x", "1 ") }
            try await cluster.sleep(for: cluster.latency * 3)
            let questions = [
                cluster.messages.hold(.requests(Propose.self, from: [client.machine])),
                cluster.messages.hold(.requests(Sync.self, from: [client.machine])),
            ]
            _ = try await cluster.servers.waitForLeader(among: others, within: .seconds(5))
            cluster.servers.heal()
            _ = try await cluster.waitForView(after: reign.view)
            records.end()
            try await cluster.sleep(for: .seconds(2))
            try cluster.expectOpen(
                attempt,
                because: """
                    the only leader that has told it a result was deposed before others had the command on record, and \
                    its successor has not answered yet
                    """)
            for question in questions { question.end() }
            try await cluster.expect(attempt, roundTrips: 2000, since: "all servers can be reached again")
            try await cluster.expectEverywhere("1 ", at: "x")
        }
    }
}
