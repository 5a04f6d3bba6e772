import Lab6ReadsGrading
import Lab6ReadsSolution
import LabKit

/// Lab 6B: reads by lease, under clock drift and leadership transfer. Tests use five servers by default.
final class LeaseTests: LabTestCase {
    /// With three servers, a get by lease must stay within its limits on messages, round trips and log entries.
    func testCostsOfALeaseWithThreeServers() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 4) { try await $0.expectCosts(of: modes) }
    }

    /// With five servers and exact clocks, a get by lease must stay within its limits on messages, round trips and log
    /// entries.
    func testCostsOfALeaseWithFiveServers() {
        reads(ReadServer.self, Clerk.self, clockError: 0, points: 4) { try await $0.expectCosts(of: modes) }
    }

    /// The leader is cut off while clocks are wrong by 5%. Its lease must end before another leader writes.
    ///
    /// Then two followers answer the leader, one long after the other. That must not renew the lease.
    func testALeaseRunsOut() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            try await cluster.outliveALease()
            try await cluster.answerInTurn()
        }
    }

    /// The leader is cut off while clocks are wrong by 50%, as `clockError` allows. Its lease must end before another
    /// leader writes.
    func testWorseClocks() {
        reads(ReadServer.self, Clerk.self, clockError: 0.5, points: 6) { try await $0.outliveALease() }
    }

    /// Servers restart in isolation. None may start an election while a lease that it may have confirmed could still
    /// last.
    func testWhoStartsWaits() {
        reads(ReadServer.self, Clerk.self, clockError: 0.5, points: 4) { try await $0.expectPatienceAfterStarts() }
    }

    /// One follower receives nothing from the leader and starts elections. It must not win while the leader reaches the
    /// others.
    func testADeafFollower() {
        reads(ReadServer.self, Clerk.self, points: 1) { cluster in
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            try await cluster.defyARival(of: leader)
            let successor = try await cluster.settle(cluster.makeClient(), "1")
            try await cluster.expectNoEffect(ofRival: (successor + 1) % cluster.size, on: successor)
        }
    }

    /// A rival asks for votes just before a cut-off leader's lease ends, with clocks wrong by 50%. No get may be stale.
    func testALateRival() {
        reads(ReadServer.self, Clerk.self, clockError: 0.5, points: 4) { try await $0.defyALateRival() }
    }

    /// One of three servers confirms the leader, restarts, and is asked for its vote. It must keep its promise.
    ///
    /// The test repeats this with a voter that was down during the leader's election, and with one that learns of a
    /// newer term instead of restarting.
    func testAVoterRestarts() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 6) { cluster in
            for wasAbsent in [false, true] { try await cluster.restartAVoter(thatWasAbsent: wasAbsent) }
            try await cluster.askAVoterWhoseTermGrows()
        }
    }

    /// One of three servers misses an election and receives a single request from the new leader. That request must
    /// bind it.
    func testAVoterHearsOnce() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 4) { try await $0.askAVoterThatHasHeardOnce() }
    }

    /// One of three servers lacks an entry and rejects the new leader's request. That request must still bind it.
    func testAVoterRefusesEntries() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 4) { try await $0.askAVoterThatRefuses() }
    }

    /// A deposed leader and its follower must not answer by lease, and its old heartbeats must not block an election.
    ///
    /// Late replies to old heartbeats must not renew its lease either.
    func testADeposedLeaseholder() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            try await cluster.readAtADeposedLeader(by: modes)
            try await cluster.readAmongOldAnswers(by: [.lease])
            try await cluster.electBesideADeposedLeader()
        }
    }

    /// A new leader must commit an entry of its term before it reads by lease. Replies from an earlier term give it no
    /// lease.
    func testANewLeaseholder() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            try await cluster.readAtANewLeader(by: modes)
            for isAnswered in [false, true] { try await cluster.readAtALeaderThatIsBackAtOnce(isAnswered: isAnswered) }
        }
    }

    /// A lagging follower gets the read index from a leader with a lease. It must execute the log up to that index
    /// first.
    func testAFollowerThatLagsBehindALease() {
        reads(ReadServer.self, Clerk.self, points: 4) { try await $0.readAtAFollowerThatLags(by: [.followerLease]) }
    }

    /// Leadership is transferred from server to server. Every transfer to a reachable server must complete in time, and
    /// clients must be served throughout.
    ///
    /// The cases include a successor that is down, one that lacks a write in progress, an unreachable third server, a
    /// leader that is deposed during a transfer and elected again, and clients that keep writing.
    func testLeadershipIsHandedOver() {
        reads(ReadServer.self, Clerk.self, points: 2) { cluster in
            let writer = cluster.makeClient()
            var leader = try await cluster.settle(writer, "before")
            for successor in 0..<cluster.size where successor != leader {
                // The successor lacks an entry that the others have.
                let lost = cluster.messages.drop(.requests(from: [leader], to: [successor]))
                try await writer.put("x", "for \(successor)")
                lost.end()
                try await cluster.handOver(from: leader, to: successor)
                leader = successor
                try await writer.put("x", "\(successor)")
                try await cluster.makeClient(.lease, nearest: successor).expect("\(successor)", at: "x")
                try await cluster.sleep(for: .milliseconds(300))
            }

            // This transfer cannot succeed. The leader continues without a lease, and must confirm each get.
            let dead = (leader + 1) % cluster.size
            cluster.servers.crash(dead)
            cluster.transferLeadership(from: leader, to: dead)
            try await writer.put("x", "after")
            for (mode, nearest) in [(ReadMode.lease, leader), (.followerLease, (leader + 2) % cluster.size)] {
                try await cluster.expect(
                    cluster.makeClient(mode, nearest: nearest).begin("x"), "after",
                    because: """
                        S\(leader) is still the leader, and all servers except S\(dead) are running and connected
                        """)
            }

            // By then the leader has abandoned that transfer, and can start another.
            try await cluster.sleep(for: .seconds(2))
            try await cluster.handOver(from: leader, to: (leader + 2) % cluster.size)
            cluster.servers.start(dead)

            // Transfers must also work during a write, past a silent server, after a broken transfer, and under load.
            try await cluster.handOverDuringAWrite()
            try await cluster.handOverPastASilentServer(from: cluster.settle(writer, "before the silence"))
            try await cluster.leadAgainAfterABrokenTransfer()
            try await cluster.handOverWhileClientsWrite(from: cluster.settle(writer, "before the crowd"))
        }
    }

    /// A leader starts a transfer and is cut off before it learns the outcome. It must no longer answer by lease.
    func testALeaseEndsWithATransfer() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            // A client reads by lease at the leader.
            let writer = cluster.makeClient()
            let leader = try await cluster.settle(writer, "1")
            let reader = try await cluster.makeLeaseReader(leader, "1")

            // The leader starts a transfer, and the successor starts its election.
            let successor = (leader + 1) % cluster.size
            let term = cluster.servers.inspect(leader)?.term ?? 0
            try await cluster.handOver(from: leader, to: successor) {
                cluster.servers.inspect(successor)?.term ?? 0 > term
            }

            // The leader is cut off. Once the next leader has committed a write, the old value must not be returned.
            try await cluster.cutOff(leader, reader, "2")

            // The same holds if a rival uses the votes that a transfer has released.
            try await cluster.standDuringATransfer(from: cluster.settle(writer, "3"))
        }
    }

    /// After a transfer, voters must keep their promise to the new leader, even when messages of the transfer arrive
    /// late.
    func testPromisesAfterATransfer() {
        reads(ReadServer.self, Clerk.self, points: 4) { cluster in
            // After a transfer, a rival must not be elected during the new leader's lease.
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            let successor = (leader + 1) % cluster.size
            try await cluster.handOver(from: leader, to: successor)
            try await cluster.defyARival(of: successor)

            // The same holds if two voters receive the transfer's messages only after the election.
            try await cluster.handOverWithLateReleases(from: cluster.settle(cluster.makeClient(), "2"))
            try await cluster.defyARival(of: cluster.servers.checkOneLeader())

            // A successor whose transfer was overtaken by another must ignore its late message.
            try await cluster.handOverTwice(from: cluster.settle(cluster.makeClient(), "3"))

            // A former successor's later election is an ordinary one, so the voters' promises apply to it.
            try await cluster.defyAFormerSuccessor()

            // It must also ignore copies of the messages that made it the leader.
            try await cluster.deliverATransferDuringALease(asCopies: true)
        }
    }

    /// Followers are asked to transfer leadership. They must ignore that and keep their promise to the leader.
    func testOnlyLeadersHandOver() {
        reads(ReadServer.self, Clerk.self, points: 4) { cluster in
            let leader = try await cluster.settle(cluster.makeClient(), "1")

            // Drop the followers' requests to the leader. It might otherwise give up its lease, and so hide their bug.
            let unheard = cluster.messages.drop(.requests(from: Set(cluster.others(than: leader)), to: [leader]))
            for other in cluster.others(than: leader) {
                cluster.transferLeadership(from: other, to: (other + 1) % cluster.size)
            }
            try await cluster.sleep(for: .milliseconds(200))
            unheard.end()

            // A rival must still not be elected during the leader's lease.
            try await cluster.defyARival(of: cluster.servers.checkOneLeader())

            // The same holds right after such calls, before a heartbeat can renew the promises.
            let next = try await cluster.settle(cluster.makeClient(), "2")
            try await cluster.defyARival(of: next) { rival in
                let voters = cluster.others(than: next).filter { $0 != rival }
                for voter in voters { cluster.transferLeadership(from: voter, to: voters[0]) }
                try await cluster.sleep(for: cluster.latency / 5)
            }
        }
    }

    /// A transfer fails because the successor is down. The lease must not return in that term, even if messages of an
    /// earlier transfer arrive late.
    func testALeaseDoesNotComeBack() {
        reads(ReadServer.self, Clerk.self, points: 4) { cluster in
            // A transfer's messages arrive after the leader has abandoned it, and then during the next leader's own
            // transfer.
            try await cluster.completeAnAbandonedTransfer()
            try await cluster.hearLateOfATransfer()

            // The leader starts a transfer to a crashed server, and has time to abandon it.
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            let dead = (leader + 1) % cluster.size
            cluster.servers.crash(dead)
            cluster.transferLeadership(from: leader, to: dead)
            try await cluster.sleep(for: .seconds(2))

            // The voters may have been released from their promises, so a rival's election must not cause a stale read.
            try await cluster.defyARival(of: cluster.servers.checkOneLeader())
        }
    }

    /// A leader is paused for two seconds and then finds old replies and new gets waiting. It must notice that its
    /// lease has expired.
    func testALeaderStandsStill() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            // Five clients read by lease at the leader.
            let writer = cluster.makeClient()
            let leader = try await cluster.settle(writer, "1")
            let others = cluster.others(than: leader)
            var readers: [ReadClient<Clerk>] = []
            for _ in 0..<5 { readers.append(try await cluster.makeLeaseReader(leader, "1")) }

            // The leader is paused just after a round of heartbeats, so the replies wait for it.
            let heartbeats = cluster.messages.count(.requests(from: [leader], to: Set(others)))
            try await cluster.wait(within: .seconds(1)) { heartbeats.count >= others.count }
            cluster.servers.pause(leader, for: .seconds(2))
            let end = cluster.world.now + .seconds(2)
            try await cluster.sleep(for: cluster.latency * 3)

            // The others elect a new leader, which commits a new value.
            cluster.servers.partition([[leader], others])
            cluster.setReach(of: writer, to: others)
            try await writer.put("x", "2")

            // The five clients send gets to the old leader just before it resumes. The waiting replies must not renew
            // its lease.
            for reader in readers { cluster.setReach(of: reader, to: [leader]) }
            try await cluster.sleep(for: max(.zero, end - cluster.world.now - .milliseconds(20)))
            let readings = readers.map { $0.begin("x") }
            try await cluster.sleep(for: .milliseconds(200))

            // The network heals, and every get must return the new value.
            cluster.heal(readers + [writer])
            for reading in readings { try await cluster.expect(reading, "2") }
        }
    }

    /// Clocks are much worse than `clockError`. Gets by lease may be stale, but gets by ReadIndex must stay correct.
    func testClocksBeyondTheBound() {
        reads(ReadServer.self, Clerk.self, points: 4) { try await $0.driftTooFar() }
    }

    /// Clients read by lease under crashes, partitions, pauses, transfers and clock drift up to `clockError`. Their
    /// history must be linearizable.
    func testChaosInTime() {
        reads(ReadServer.self, Clerk.self, hasFaultProfile: true, points: 7) {
            try await $0.useAtRandom(modes: [.log, .readIndex] + modes, for: .seconds(6), isTimeWrong: true)
        }
    }
}

/// The modes of this part.
private let modes: [ReadMode] = [.lease, .followerLease]
