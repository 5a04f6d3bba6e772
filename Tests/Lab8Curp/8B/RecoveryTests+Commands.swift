import Lab8CurpGrading
import Lab8CurpSolution
import LabKit

// Commands that are recovered, duplicated, acknowledged, orphaned or never committed.
extension RecoveryTests {
    /// The deposed leader is the only other witness that replies to the new leader. A completed command must still be
    /// recovered.
    func testTheOldLeaderIsAWitness() {
        curp(CurpServer.self, Clerk.self, points: 6) { cluster in
            let client = cluster.makeClient()
            let other = cluster.makeClient()
            _ = try await cluster.settle(client)
            let active = try await cluster.settle(other)

            // A command completes while the leader's entries are held, so the followers have it only on record.
            let log = cluster.holdLog(of: active.leader)
            let others = Set(cluster.others(than: active.leader))
            let silence = cluster.messages.hold(.replies(to: Collect.self, from: others))
            try await client.append("x", "1 ")

            // The followers elect a new leader. Their replies to `Collect` are held, so it must use the old leader's
            // record.
            _ = try await cluster.waitForView(after: active.view)
            for rule in [log, silence] {
                rule.lose()
                rule.end()
            }

            // The command must have been recovered, and executed once.
            try await other.expect("1 ", at: "x")
            try await cluster.expectEverywhere("1 ", at: "x")
        }
    }

    /// One of five witnesses reports a command that conflicts with a completed one. The new leader must recover the
    /// completed command first.
    func testAMinorityDisagrees() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 6) { cluster in
            let client = cluster.makeClient()
            let other = cluster.makeClient()
            let script = cluster.makeScript()
            _ = try await cluster.settle(client)
            let active = try await cluster.settle(other)
            let others = cluster.others(than: active.leader)
            let odd = others[cluster.servers.random(below: others.count)]

            // One witness records a conflicting command. The other four complete the client's append.
            let log = cluster.holdLog(of: active.leader)
            let orphan = script.command(.append("0 "), at: "x")
            // The request is duplicated, but must count as one command.
            for _ in 1...2 { _ = await script.record(orphan, at: [odd], in: active.view) }
            try await cluster.expect(roundTrips: 1, since: "4 of 5 servers can record it, and 4 are enough") {
                try await client.append("x", "1 ")
            }

            // The leader crashes before the followers have the entry, and the next one waits for the records.
            let reports = others.map { cluster.messages.hold(.replies(to: Collect.self, from: [$0])) }
            let complaints = cluster.messages.drop(.requests(ReportOrphan.self, from: Set(others)))
            cluster.servers.crash(active.leader)
            log.lose()
            log.end()
            let leader = try await cluster.waitForQuestions(among: others, reports)

            // The conflicting command is reported as an orphan before recovery ends. The leader must not append it yet.
            for _ in 1...3 { await script.report(orphan, to: leader) }
            complaints.end()

            // The leader gets two replies. One is from the witness with the conflicting command, unless
            // that is the leader.
            let rest = others.filter { $0 != odd && $0 != leader }
            let heard = (leader == odd ? [] : [odd]) + rest
            for witness in heard.prefix(2) { reports[others.firstIndex(of: witness)!].end() }
            _ = try await cluster.waitForView(after: active.view)

            // The witness must have dropped the command. A leader is exempt: it may have recorded it
            // again as an orphan.
            if odd != leader { try cluster.expectOffTheRecord(orphan, at: odd) }

            // The completed append must have been executed first.
            for report in reports { report.end() }
            try await other.put("y", "what was found is executed by now")
            // The conflicting append may be executed afterwards, as an orphan.
            let value = cluster.values(of: leader)?["x"] ?? ""
            guard !value.hasPrefix("1 ") else { return }
            throw LabFailure(
                .wrongValue, nodes: [leader], section: "3.4",
                message: """
                    four of five servers had recorded "append '1 '", so it was complete. One server had recorded \
                    "append '0 '". After recovery, the value at S\(leader) is '\(value)'.
                    """,
                question: """
                    Does a new leader recover only the commands that reach the threshold? Does it refuse Propose and \
                    ReportOrphan until its view is open?
                    """)
        }
    }

    /// Resends commands after a leader crash, after a snapshot and during their execution. Each must be executed once
    /// and keep its result.
    func testACommandComesAgain() {
        curp(CurpServer.self, Clerk.self, maxRaftState: 2000, points: 6) { cluster in
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            var active = try await cluster.settle(client)

            // The followers have the commands both in their logs and in their witness records, so recovery may append
            // them again.
            let answers = cluster.messages.hold(
                .replies(from: Set(cluster.others(than: active.leader)), to: [active.leader]))
            let early = script.command(.append("0 "), at: "e")
            let command = script.command(.append("1 "), at: "k")
            let put = script.command(.put("old"), at: "p")
            // A client may have several commands in progress, and they may arrive out of order.
            for command in [command, early, put] { try await cluster.complete(command, by: script, in: active) }

            // The leader crashes, and two of the commands are sent again to the next one.
            cluster.servers.crash(active.leader)
            answers.end()
            active = try await cluster.waitForView(after: active.view)
            // Overwrite the value first, so that executing the old put a second time would be visible.
            _ = await script.propose(script.command(.put("new"), at: "p"), to: active.leader, in: active.view)
            for command in [command, put] { _ = await script.propose(command, to: active.leader, in: active.view) }
            try await cluster.expectEverywhere("0 ", at: "e")
            try await cluster.expectEverywhere("1 ", at: "k")
            try await cluster.expectEverywhere("new", at: "p")

            // A swap is executed, and all servers take snapshots and restart. A duplicate must return the same result.
            let swap = script.command(.compareAndSwap(old: "0 ", new: "zero"), at: "e")
            _ = await script.propose(swap, to: active.leader, in: active.view)
            try await cluster.expectEverywhere("zero", at: "e")
            cluster.servers.startAll()
            for number in 1...60 { try await client.put("x", "\(number), and more, so that the log grows") }
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            cluster.servers.startAll()
            active = try await cluster.waitForView(after: active.view)
            try await cluster.expect("0 ", asResultOf: swap, by: script, in: active)
            _ = await script.propose(command, to: active.leader, in: active.view)
            _ = await script.record(command, at: cluster.others(than: active.leader), in: active.view)
            try await client.append("x", ".")
            try await cluster.expectQuiet()

            // The client acknowledges the results, so the servers discard them, but duplicates can still arrive. A
            // delayed command with an older acknowledgement must not undo the newer one.
            let slow = script.command(.put("."), at: "s")
            let last = script.command(.put("."), at: "q", firstIncomplete: 5)
            for command in [last, slow] {
                try await cluster.complete(command, by: script, in: active)
                try await cluster.expectEverywhere(".", at: command.key)
            }
            for command in [command, put] { _ = await script.propose(command, to: active.leader, in: active.view) }
            try await client.append("x", ".")
            try await cluster.expectEverywhere("1 ", at: "k")
            try await cluster.expectEverywhere("new", at: "p")

            // Finally, a command arrives again while it is being executed.
            try await cluster.repeatWhileItIsExecuted(by: script, in: active)
        }
    }

    /// Drops the replies to an executed command and changes the view. The clerk must retry with the same ID, so the
    /// command runs once.
    func testAnAnswerIsLost() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let retry = cluster.world.mark("a clerk retries an executed command after the view has changed")
            let client = cluster.makeClient()
            let active = try await cluster.settle(client)

            // A command is executed, but its client receives no reply. Then the leader crashes.
            let answers = cluster.messages.drop(.replies(from: Set(0..<3), to: [client.machine]))
            let attempt = client.begin { try await $0.append("x", "1 ") }
            try await cluster.sleep(for: cluster.latency * 6)
            cluster.servers.crash(active.leader)
            _ = try await cluster.waitForView(after: active.view)

            // The clerk reaches only witnesses until they have reported the new view.
            let proposals = cluster.messages.drop(.requests(Propose.self, from: [client.machine]))
            let refusals = cluster.messages.count(.replies(to: Record.self, to: [client.machine]))
            answers.end()
            let isRefused = try await cluster.world.wait(within: .seconds(5)) { refusals.count > 0 }
            let count = proposals.count
            let isRetried = try await cluster.world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
                proposals.count > count
            }
            retry.reach(if: isRefused && isRetried)

            // The retry reaches the new leader, which must recognize it and not append twice.
            proposals.end()
            try await cluster.expect(attempt, roundTrips: 2000, since: "the command has been executed")
            try await cluster.expectEverywhere("1 ", at: "x")
        }
    }

    /// Crashes the leader when completed commands acknowledge earlier ones. Recovery must execute all of them.
    ///
    /// For another client, the second command is recovered and the first arrives only afterwards.
    func testAcknowledgements() {
        curp(CurpServer.self, Clerk.self, points: 5) { cluster in
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            let active = try await cluster.settle(client)

            // Four commands complete without reaching the followers' logs. Each acknowledges all earlier ones.
            let log = cluster.holdLog(of: active.leader)
            for number in 1...4 {
                let command = script.command(.append("\(number)"), at: "k\(number)", firstIncomplete: number)
                try await cluster.complete(command, by: script, in: active)
            }

            // Two gets of one key don't conflict.
            try await cluster.expectNoFalseConflict {
                for _ in 1...2 { try await cluster.complete(script.command(.get, at: "k"), by: script, in: active) }
            }

            // Another client completes its second command, and has not sent its first.
            let other = cluster.makeScript()
            let late = other.command(.append("late"), at: "first")
            try await cluster.complete(other.command(.put("1"), at: "second"), by: other, in: active)

            // The leader crashes, and the next one recovers the commands from the records.
            cluster.servers.crash(active.leader)
            log.lose()
            log.end()
            let next = try await cluster.waitForView(after: active.view)

            // The late command must still be executed, and no acknowledgement may have suppressed a recovered one.
            _ = await other.propose(late, to: next.leader, in: next.view)
            try await cluster.expectEverywhere("late", at: "first")
            for number in 1...4 { try await cluster.expectEverywhere("\(number)", at: "k\(number)") }
        }
    }

    /// Leaves commands on records that never reach the leader's log. The witnesses must report them until all records
    /// are empty.
    ///
    /// Ten commands of all kinds go to two followers, whose first reports are lost. Ten more go only to the leader's
    /// witness. Finally, the leader must detect a conflict with an uncommitted orphan in its log.
    func testAnOrphan() {
        curp(CurpServer.self, Clerk.self, points: 3) { cluster in
            let lostReports = cluster.world.mark("the followers' first reports of orphans are lost")
            let client = cluster.makeClient()
            let script = cluster.makeScript()
            let active = try await cluster.settle(client)
            let others = cluster.others(than: active.leader)
            let losses = others.map { cluster.messages.drop(.requests(ReportOrphan.self, from: [$0])) }
            for witnesses in [others, [active.leader]] {
                // Witnesses record ten commands that no client proposes to the leader.
                let operations: [CurpCommand.Operation] = [
                    .put("nobody waits for this"), .get, .append("nor for this"), .delete,
                    .compareAndSwap(old: "", new: "1"),
                ]
                for (number, key) in (["x"] + (1...9).map { "x\($0)" }).enumerated() {
                    let orphan = script.command(operations[number % operations.count], at: key)
                    _ = await script.record(orphan, at: witnesses, in: active.view)
                }

                // The first reports are lost, so the witnesses must repeat them until their records are empty.
                let areLost = try await cluster.world.wait(within: .seconds(1)) { losses.allSatisfy { $0.count > 0 } }
                lostReports.reach(if: areLost)
                for loss in losses { loss.end() }
                try await cluster.expectQuiet()

                // The orphans must no longer keep a write off the fast path.
                try await cluster.expect(roundTrips: 1, since: "nothing is on record any more") {
                    try await client.put("x", "1")
                }
                try await cluster.expectQuiet()
            }

            // An orphan is reported to a leader that cannot commit. A command on the same key then conflicts with it.
            let orphan = script.command(.put("1"), at: "k")
            let swap = script.command(.compareAndSwap(old: "", new: "2"), at: "k")
            _ = await script.record(orphan, at: [others[0]], in: active.view)
            let log = cluster.holdLog(of: active.leader)
            let last = cluster.lastIndex(at: active.leader)
            await script.report(orphan, to: active.leader)

            // A leader need not append an orphan immediately.
            if cluster.lastIndex(at: active.leader) > last,
                case .accepted = await script.propose(swap, to: active.leader, in: active.view)
            {
                // Accepting the swap is a bug only if the appended entry was the orphan, which the swap's
                // result reveals.
                log.end()
                try cluster.expectNotAccepted(
                    await script.sync(swap.id, at: active.leader) == .executed(result: "1"), by: active.leader, swap,
                    though: "an uncommitted orphan in its log writes that key",
                    question: """
                        Does the leader's conflict check include the commands that it appended because of \
                        ReportOrphan?
                        """)
            }

            // The leader can commit again, and the records must become empty.
            log.end()
            try await cluster.expectQuiet()
        }
    }

    /// Crashes all servers while twenty completed commands are only in the leader's log. All twenty must survive, even
    /// after a second crash.
    ///
    /// The recovered commands are committed together, so snapshots are due before the second crash.
    func testThePowerFails() {
        curp(CurpServer.self, Clerk.self, maxRaftState: 1500, points: 6) { cluster in
            let clients = (0..<5).map { _ in cluster.makeClient() }

            // This puts more than one view marker in the log.
            cluster.servers.restart(try await cluster.settle(clients[0]).leader)
            for client in clients { _ = try await cluster.settle(client) }
            let active = try await cluster.waitForView(after: .none)

            // Five clients complete four appends each, while the leader's entries are held.
            let log = cluster.holdLog(of: active.leader)
            try await withThrowingTaskGroup(of: Void.self) { group in
                for client in clients {
                    group.addTask {
                        for number in 1...4 { try await client.append("\(client.machine).\(number)", "\(number)") }
                    }
                }
                try await group.waitForAll()
            }

            // All servers crash and restart, twice. Every append must be there each time.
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

    /// A partitioned leader returns early results that are never committed. Clerks must not use them, and the leader
    /// must answer all waiting requests after it rejoins.
    func testResultsThatNeverCameTrue() {
        curp(CurpServer.self, Clerk.self, points: 6) { cluster in
            let client = cluster.makeClient()
            let lonely = cluster.makeClient()
            let script = cluster.makeScript()
            _ = try await cluster.settle(lonely)
            let active = try await cluster.settle(client)

            // The leader is cut off from the other servers, and keeps receiving commands that it cannot commit.
            let others = cluster.others(than: active.leader)
            cluster.servers.partition([[active.leader], others])
            // This client reaches only the old leader, which may accept its command repeatedly.
            let droppedRequests = cluster.messages.drop(.requests(from: [lonely.machine], to: Set(others)))
            let asked = cluster.messages.count(.requests(from: [lonely.machine], to: [active.leader]))
            let answered = cluster.messages.count(.replies(from: [active.leader], to: [lonely.machine]))
            let attempt = lonely.begin { try await $0.append("y", "1 ") }
            // This clerk also reaches only the old leader. Its swap has a different result when it is finally executed.
            let (swap, droppedSwapRequests) = cluster.beginSwap(at: "z", withoutReaching: others)
            for number in 1...3 {
                let command = script.command(.append("\(number)"), at: "k\(number)")
                _ = await script.propose(command, to: active.leader, in: active.view)
                _ = await script.record(command, at: [others[0]], in: active.view)
            }

            // The others elect a leader and complete two writes. The first client must still be waiting.
            for key in ["x", "z"] { try await client.put(key, "1") }
            try await cluster.sleep(for: .seconds(3))
            try cluster.expectOpen(
                attempt, because: "it has reached only one server, whose repeated replies count once")

            // The swap's clerk now reaches the other two servers. They are no superquorum, so it takes the slow path.
            droppedSwapRequests.end()
            try await cluster.sleep(for: .seconds(2))

            // The network heals. The swap must have failed, and the old leader must answer every waiting request.
            cluster.servers.heal()
            try cluster.expectNoSwap(try await swap.value, at: "z")
            droppedRequests.end()
            try await client.append("x", "2")
            try await cluster.expectEverywhere("12", at: "x")
            try await cluster.expect(attempt, roundTrips: 2000, since: "all servers can be reached again")
            try await cluster.expect(answered, toReach: asked, by: active.leader)
            try await cluster.expectEverywhere("1 ", at: "y")
            try await cluster.expectEverywhere("1", at: "z")

            // These commands may or may not be executed, even now as orphans, but all servers must agree.
            for key in ["k1", "k2", "k3"] {
                try await cluster.expectEverywhere(at: key) { cluster.values(of: others[0])?[key] ?? "" }
            }
        }
    }

    /// A clerk has an early result from a deposed leader and records from the next view. It must not combine them to
    /// complete the command.
    func testTheWordOfTheLastLeader() {
        curp(CurpServer.self, Clerk.self, servers: 5, points: 5) { cluster in
            let client = cluster.makeClient()
            let active = try await cluster.settle(client)
            let others = cluster.others(than: active.leader)

            // The leader is cut off from the other servers. Only it receives the client's command, and it returns an
            // early result.
            cluster.servers.partition([[active.leader], others])
            let records = cluster.messages.hold(.requests(from: [client.machine], to: Set(others)))
            let attempt = client.begin { try await $0.append("x", "1 ") }
            try await cluster.sleep(for: cluster.latency * 3)

            // The clerk can reach no leader from now on, while the others elect one and open a new view.
            let questions = [
                cluster.messages.hold(.requests(Propose.self, from: [client.machine])),
                cluster.messages.hold(.requests(Sync.self, from: [client.machine])),
            ]
            _ = try await cluster.servers.waitForLeader(among: others, within: .seconds(5))
            cluster.servers.heal()
            _ = try await cluster.waitForView(after: active.view)

            // The witnesses receive the clerk's requests. Their replies must not complete the command.
            records.end()
            try await cluster.sleep(for: .seconds(2))
            try cluster.expectOpen(
                attempt,
                because: """
                    its only result came from a leader that was deposed before the witnesses recorded the command, \
                    and the new leader has not replied yet
                    """)

            // The clerk reaches the new leader, and the command must be executed once.
            for question in questions { question.end() }
            try await cluster.expect(attempt, roundTrips: 2000, since: "all servers can be reached again")
            try await cluster.expectEverywhere("1 ", at: "x")
        }
    }
}
