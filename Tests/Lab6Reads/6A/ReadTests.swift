import Lab6ReadsGrading
import Lab6ReadsSolution
import LabKit

/// Lab 6A: gets that see all earlier writes without adding entries to the log. Tests use five servers by default.
final class ReadTests: LabTestCase {
    /// One client per mode writes in turn, and every client must read the latest value.
    func testEveryMode() {
        reads(ReadServer.self, Clerk.self, points: 5) { try await $0.readInTurn(by: modes) }
    }

    /// Gets in every mode must work with a single server, which is a majority by itself.
    func testOneServer() {
        reads(ReadServer.self, Clerk.self, servers: 1, points: 2) { try await $0.readInTurn(by: modes) }
    }

    /// The leader of four servers crashes repeatedly. Clerks must find the next leader and read correctly in every
    /// mode.
    func testFourServers() {
        reads(ReadServer.self, Clerk.self, servers: 4, points: 3) { cluster in
            for _ in 0..<4 { try await cluster.readWithoutTheLeader(by: modes) }
        }
    }

    /// With three servers, a get in each mode must stay within its limits on messages, round trips and log entries.
    func testCostsWithThreeServers() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 5) { try await $0.expectCosts(of: modes) }
    }

    /// With five servers, a get in each mode must stay within its limits on messages, round trips and log entries.
    func testCostsWithFiveServers() {
        reads(ReadServer.self, Clerk.self, points: 5) { try await $0.expectCosts(of: modes) }
    }

    /// A leader is cut off with one follower while a new leader writes. The old leader must not return a stale value.
    func testADeposedLeader() {
        reads(ReadServer.self, Clerk.self, points: 7) {
            try await $0.readAtADeposedLeader(by: [.log, .readIndex, .clientDriven])
            try await $0.readWhileALeaderBeginsToFollow()
        }
    }

    /// A follower is cut off with a deposed leader and asks it for the read index. It must not return a stale value.
    func testAFollowerOfADeposedLeader() {
        reads(ReadServer.self, Clerk.self, points: 6) { try await $0.readAtADeposedLeader(by: [.followerReadIndex]) }
    }

    /// A leader that was elected while two of five servers were down is cut off. It must count its majority among all
    /// five.
    func testALeaderThatKnowsFew() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            let strangers = [cluster.size - 2, cluster.size - 1]
            try await cluster.readAtADeposedLeader(by: modes, strangers: strangers)
        }
    }

    /// A deposed leader and one follower stay cut off from the other servers. Clerks must move on to a server that can
    /// answer.
    func testClientsLeaveADeposedLeader() {
        reads(ReadServer.self, Clerk.self, points: 5) { try await $0.readPastADeposedLeader(by: modes) }
    }

    /// A new leader does not yet know that its predecessor's last write is committed. Its gets must still return that
    /// write.
    ///
    /// The test repeats this with a server that was the leader before, and with voters that lack the write.
    func testANewLeader() {
        reads(ReadServer.self, Clerk.self, points: 7) { cluster in
            try await cluster.readAtANewLeader(by: modes)
            try await cluster.readAtALeaderThatReturns(by: .readIndex)
            try await cluster.readAtALeaderThatIsRefused(by: .readIndex)
        }
    }

    /// Replies to heartbeats that were sent before a get must not confirm it, however late they arrive and however slow
    /// the deposed leader's clock is.
    func testOldAnswersDoNotCount() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            try await cluster.readAmongOldAnswers(by: [.log, .readIndex])
            try await cluster.readAmongOldAnswers(by: [.readIndex], isAlone: false)
            try await cluster.readBetweenHeartbeats()
        }
    }

    /// A rival asks for votes just after the leader was confirmed. Later gets must not rely on that confirmation.
    func testARivalIsElected() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            for mode in [ReadMode.readIndex, .clientDriven] {
                try await cluster.defyARival(of: cluster.settle(cluster.makeClient(), "1"), by: mode)
            }
        }
    }

    /// A lagging follower must execute the log up to each get's own read index, and then answer every waiting get.
    func testAFollowerThatLags() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            try await cluster.readAtAFollowerThatHasNothing()
            try await cluster.readAtAFollowerThatLags(by: [.followerReadIndex])
            try await cluster.readWhileTheLeaderAsks()
        }
    }

    /// Fifty gets that arrive close together must share rounds of confirmation, and none may wait for later gets.
    ///
    /// They arrive within one round trip, and then within five.
    func testManyGetsShareAQuestion() {
        reads(ReadServer.self, Clerk.self, points: 2) { cluster in
            for roundTrips in [1, 5] { try await cluster.shareAQuestion(among: 50, within: roundTrips) }
        }
    }

    /// A write is committed while a get waits for confirmation. The get must not wait for a further entry.
    func testGetsAmongWrites() {
        reads(ReadServer.self, Clerk.self, points: 1) { try await $0.readAmongWrites(by: .readIndex) }
    }

    /// The requests or replies that confirm a get are lost once. That get must return, and later gets must be as fast
    /// as usual.
    func testALostQuestion() {
        reads(ReadServer.self, Clerk.self, points: 1) { try await $0.loseQuestions(by: modes) }
    }

    /// Two of five servers are down. Gets that the leader confirms must be as fast as usual, whichever two they are.
    func testTwoServersAreDown() {
        reads(ReadServer.self, Clerk.self, points: 1) {
            try await $0.readWithoutTwoServers(by: [.log, .readIndex, .followerReadIndex])
        }
    }

    /// Clients take turns to write and read in every mode while the network loses messages. Every get must return the
    /// latest value.
    func testUnreliable() {
        reads(ReadServer.self, Clerk.self, isUnreliable: true, points: 4) { try await $0.readInTurn(by: modes) }
    }

    /// Clients use every mode under crashes, partitions and other faults that the seed selects. Their history must
    /// be linearizable.
    func testChaos() {
        reads(ReadServer.self, Clerk.self, hasFaultProfile: true, points: 7) {
            try await $0.useAtRandom(modes: modes, for: .seconds(6))
        }
    }
}

/// The modes of this part.
private let modes: [ReadMode] = [.log, .readIndex, .followerReadIndex, .clientDriven]
