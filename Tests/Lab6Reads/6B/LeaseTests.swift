import Lab6ReadsGrading
import Lab6ReadsSolution
import LabKit

/// Lab 6B: leaders that ask nobody, and what clocks can do to them.
final class LeaseTests: LabTestCase {
    /// What a get by lease costs with three servers.
    func testCostsOfALeaseWithThreeServers() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 4) { try await $0.expectCosts(of: modes) }
    }

    /// The same with five, whose clocks are right.
    func testCostsOfALeaseWithFiveServers() {
        reads(ReadServer.self, Clerk.self, clockError: 0, points: 4) { try await $0.expectCosts(of: modes) }
    }

    /// The leader is cut off: its lease is over before another leader writes. Clocks are 5 % too slow or too fast.
    /// Then two followers answer it, one long after the other: that renews no lease.
    func testALeaseRunsOut() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            try await cluster.outliveALease()
            try await cluster.answerInTurn()
        }
    }

    /// The same with clocks that may be wrong by half, as the servers were told.
    func testWorseClocks() {
        reads(ReadServer.self, Clerk.self, clockError: 0.5, points: 6) { try await $0.outliveALease() }
    }

    /// Servers that start, each alone, stand for election no sooner than leases allow.
    func testWhoStartsWaits() {
        reads(ReadServer.self, Clerk.self, clockError: 0.5, points: 4) { try await $0.expectPatienceAfterStarts() }
    }

    /// A follower that hears nothing of the leader stands for election, while the others do hear it.
    func testADeafFollower() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            try await cluster.defyARival(of: leader)
            let successor = try await cluster.settle(cluster.makeClient(), "1")
            try await cluster.expectNoEffect(ofRival: (successor + 1) % cluster.size, on: successor)
        }
    }

    /// Such a follower asks for votes when the leader has been cut off for almost as long as its lease lasts, and
    /// clocks are wrong by half.
    func testALateRival() {
        reads(ReadServer.self, Clerk.self, clockError: 0.5, points: 4) { try await $0.defyALateRival() }
    }

    /// A voter that has confirmed the leader restarts, and is asked for its vote: of three servers, the other one
    /// stands for election. Then the same with one that was down when the leader was elected. At last one doesn't
    /// restart, but hears of a newer term.
    func testAVoterRestarts() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 6) { cluster in
            for wasAbsent in [false, true] { try await cluster.restartAVoter(thatWasAbsent: wasAbsent) }
            try await cluster.askAVoterWhoseTermGrows()
        }
    }

    /// The first that a voter hears of a term binds it, too; three servers.
    func testAVoterHearsOnce() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 4) { try await $0.askAVoterThatHasHeardOnce() }
    }

    /// A voter that lacks an entry refuses what a new leader sends it, and has heard that leader all the same; three
    /// servers.
    func testAVoterRefusesEntries() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 4) { try await $0.askAVoterThatRefuses() }
    }

    /// A get at a leader that was cut off long ago, and at its follower. Then one at a leader that only now hears
    /// answers of long ago. At last such a leader goes on telling the others that it leads.
    func testADeposedLeaseholder() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            try await cluster.readAtADeposedLeader(by: modes)
            try await cluster.readAmongOldAnswers(by: [.lease])
            try await cluster.electBesideADeposedLeader()
        }
    }

    /// A new leader with a lease doesn't know yet what its predecessor has committed. And one that no majority has
    /// answered has no lease, though it led a moment ago.
    func testANewLeaseholder() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            try await cluster.readAtANewLeader(by: modes)
            for isAnswered in [false, true] { try await cluster.readAtALeaderThatIsBackAtOnce(isAnswered: isAnswered) }
        }
    }

    /// A follower that lags behind asks a leader with a lease.
    func testAFollowerThatLagsBehindALease() {
        reads(ReadServer.self, Clerk.self, points: 4) { try await $0.readAtAFollowerThatLags(by: [.followerLease]) }
    }

    /// Leadership is handed over, from server to server, and clients hardly notice. Then one is to lead that is down,
    /// and one that lacks a write that is under way; one while another can't be reached, and one while many write.
    func testLeadershipIsHandedOver() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            let writer = cluster.makeClient()
            var leader = try await cluster.settle(writer, "before")
            for successor in 0..<cluster.size where successor != leader {
                // It lacks an entry that the others have.
                let lost = cluster.messages.drop(.requests(from: [leader], to: [successor]))
                try await writer.put("x", "for \(successor)")
                lost.end()
                try await cluster.handOver(from: leader, to: successor)
                leader = successor
                try await writer.put("x", "\(successor)")
                try await cluster.makeClient(.lease, nearest: successor).expect("\(successor)", at: "x")
                try await cluster.sleep(for: .milliseconds(300))
            }
            // One that can't: the leader goes on without a lease, and must ask for each get.
            let dead = (leader + 1) % cluster.size
            cluster.servers.crash(dead)
            cluster.transferLeadership(from: leader, to: dead)
            try await writer.put("x", "after")
            for (mode, nearest) in [(ReadMode.lease, leader), (.followerLease, (leader + 2) % cluster.size)] {
                try await cluster.expect(
                    cluster.makeClient(mode, nearest: nearest).begin("x"), "after",
                    because: "S\(leader) leads on, and all but S\(dead) run and can talk")
            }
            // By then it has given that one up, and can hand over to another.
            try await cluster.sleep(for: .seconds(2))
            try await cluster.handOver(from: leader, to: (leader + 2) % cluster.size)
            cluster.servers.start(dead)
            try await cluster.handOverDuringAWrite()
            try await cluster.handOverPastASilentServer(from: cluster.settle(writer, "before the silence"))
            try await cluster.leadAgainAfterABrokenTransfer()
            try await cluster.handOverWhileClientsWrite(from: cluster.settle(writer, "before the crowd"))
        }
    }

    /// Who hands over has no lease any more, whatever it hears of its successor: here, nothing.
    func testALeaseEndsWithATransfer() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            let writer = cluster.makeClient()
            let leader = try await cluster.settle(writer, "1")
            let reader = try await cluster.makeLeaseReader(leader, "1")
            let successor = (leader + 1) % cluster.size
            let term = cluster.servers.inspect(leader)?.term ?? 0
            try await cluster.handOver(from: leader, to: successor) {
                cluster.servers.inspect(successor)?.term ?? 0 > term
            }
            try await cluster.cutOff(leader, reader, "2")
            try await cluster.standDuringATransfer(from: cluster.settle(writer, "3"))
        }
    }

    /// Leadership was handed over, and all are bound to the new leader as they were to the old one, also by messages
    /// that are late.
    func testPromisesAfterATransfer() {
        reads(ReadServer.self, Clerk.self, points: 4) { cluster in
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            let successor = (leader + 1) % cluster.size
            try await cluster.handOver(from: leader, to: successor)
            try await cluster.defyARival(of: successor)
            try await cluster.handOverWithLateReleases(from: cluster.settle(cluster.makeClient(), "2"))
            try await cluster.defyARival(of: cluster.servers.checkOneLeader())
            try await cluster.handOverTwice(from: cluster.settle(cluster.makeClient(), "3"))
            try await cluster.defyAFormerSuccessor()
        }
    }

    /// Servers that don't lead are asked to hand over. Nothing comes of it, and the leader can rely on them as before.
    func testOnlyLeadersHandOver() {
        reads(ReadServer.self, Clerk.self, points: 4) { cluster in
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            // If the leader heard of it, it might give up its lease, and so make up for their mistake.
            let unheard = cluster.messages.drop(.requests(from: Set(cluster.others(than: leader)), to: [leader]))
            for other in cluster.others(than: leader) {
                cluster.transferLeadership(from: other, to: (other + 1) % cluster.size)
            }
            try await cluster.sleep(for: .milliseconds(200))
            unheard.end()
            try await cluster.defyARival(of: cluster.servers.checkOneLeader())
        }
    }

    /// The successor is down, so the leader leads on. Whom it has released stays free for the rest of the term,
    /// whatever the leader hears late of an earlier one.
    func testALeaseDoesNotComeBack() {
        reads(ReadServer.self, Clerk.self, points: 4) { cluster in
            try await cluster.hearLateOfATransfer()
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            let dead = (leader + 1) % cluster.size
            cluster.servers.crash(dead)
            cluster.transferLeadership(from: leader, to: dead)
            try await cluster.sleep(for: .seconds(2))
            try await cluster.defyARival(of: cluster.servers.checkOneLeader())
        }
    }

    /// A leader stands still for two seconds, and then finds answers that were in time when they came. Gets wait in it,
    /// too.
    func testALeaderStandsStill() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            let writer = cluster.makeClient()
            let leader = try await cluster.settle(writer, "1")
            let others = cluster.others(than: leader)
            var readers: [ReadClient<Clerk>] = []
            for _ in 0..<5 { readers.append(try await cluster.makeLeaseReader(leader, "1")) }
            let heartbeats = cluster.messages.count(.requests(from: [leader], to: Set(others)))
            try await cluster.wait(within: .seconds(1)) { heartbeats.count >= others.count }
            cluster.servers.pause(leader, for: .seconds(2))
            let end = cluster.world.now + .seconds(2)
            try await cluster.sleep(for: cluster.latency * 3)
            cluster.servers.partition([[leader], others])
            cluster.setReach(of: writer, to: others)
            try await writer.put("x", "2")
            for reader in readers { cluster.setReach(of: reader, to: [leader]) }
            try await cluster.sleep(for: max(.zero, end - cluster.world.now - .milliseconds(20)))
            let readings = readers.map { $0.begin("x") }
            try await cluster.sleep(for: .milliseconds(200))
            cluster.mend(readers + [writer])
            for reading in readings { try await cluster.expect(reading, "2") }
        }
    }

    /// Clocks are worse than the servers were told. Leases may fail then, and nothing else may.
    func testClocksBeyondTheBound() {
        reads(ReadServer.self, Clerk.self, points: 4) { try await $0.driftTooFar() }
    }

    /// Servers crash, are parted, stand still and hand over, and clocks are wrong, as far as they may be.
    func testChaosInTime() {
        reads(ReadServer.self, Clerk.self, hasWeather: true, points: 7) {
            try await $0.useAtRandom(modes: [.log, .readIndex] + modes, for: .seconds(6), isTimeWrong: true)
        }
    }
}

/// Those of this part.
private let modes: [ReadMode] = [.lease, .followerLease]
