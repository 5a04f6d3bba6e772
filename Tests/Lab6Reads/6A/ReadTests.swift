import Lab6ReadsGrading
import Lab6ReadsSolution
import LabKit

/// Lab 6A: gets that see all that was written before, though they leave nothing in the log.
final class ReadTests: LabTestCase {
    /// One client at a time, one for each mode.
    func testEveryMode() {
        reads(ReadServer.self, Clerk.self, points: 5) { try await $0.readInTurn(by: modes) }
    }

    /// There is one server, which is a majority by itself.
    func testOneServer() {
        reads(ReadServer.self, Clerk.self, servers: 1, points: 2) { try await $0.readInTurn(by: modes) }
    }

    /// Three of four servers are a majority, and clerks find whichever leads.
    func testFourServers() {
        reads(ReadServer.self, Clerk.self, servers: 4, points: 3) { cluster in
            for _ in 0..<4 { try await cluster.readWithoutTheLeader(by: modes) }
        }
    }

    /// What a get costs with three servers: messages, round trips and entries of the log.
    func testCostsWithThreeServers() {
        reads(ReadServer.self, Clerk.self, servers: 3, points: 5) { try await $0.expectCosts(of: modes) }
    }

    /// The same with five.
    func testCostsWithFiveServers() {
        reads(ReadServer.self, Clerk.self, points: 5) { try await $0.expectCosts(of: modes) }
    }

    /// A leader that is cut off, with one follower, doesn't know that another has gone on without it.
    func testADeposedLeader() {
        reads(ReadServer.self, Clerk.self, points: 7) {
            try await $0.readAtADeposedLeader(by: [.log, .readIndex, .clientDriven])
            try await $0.readWhileALeaderBeginsToFollow()
        }
    }

    /// A follower that is cut off with such a leader asks it how far to read.
    func testAFollowerOfADeposedLeader() {
        reads(ReadServer.self, Clerk.self, points: 6) { try await $0.readAtADeposedLeader(by: [.followerReadIndex]) }
    }

    /// A leader that was elected while two of five servers were down, and has never heard of them: a majority is one of
    /// all servers.
    func testALeaderThatKnowsFew() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            let strangers = [cluster.size - 2, cluster.size - 1]
            try await cluster.readAtADeposedLeader(by: modes, strangers: strangers)
        }
    }

    /// Such a leader has an answer for every client, and stays cut off: clerks must go on to another server.
    func testClientsLeaveADeposedLeader() {
        reads(ReadServer.self, Clerk.self, points: 5) { try await $0.readPastADeposedLeader(by: modes) }
    }

    /// A new leader doesn't know yet that its predecessor's last write is committed, also if it has led before, or if
    /// those who have elected it lack that write.
    func testANewLeader() {
        reads(ReadServer.self, Clerk.self, points: 7) { cluster in
            try await cluster.readAtANewLeader(by: modes)
            try await cluster.readAtALeaderThatReturns(by: .readIndex)
            try await cluster.readAtALeaderThatIsRefused(by: .readIndex)
        }
    }

    /// Answers to what was sent before a get came say nothing about the time since. They are late; meanwhile the leader
    /// is cut off, another is elected and writes, and a get comes to the old one.
    func testOldAnswersDoNotCount() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            try await cluster.readAmongOldAnswers(by: [.log, .readIndex])
            try await cluster.readAmongOldAnswers(by: [.readIndex], isAlone: false)
        }
    }

    /// A rival of the leader is elected, if anybody votes for it, when the leader has just been confirmed.
    func testARivalIsElected() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            for mode in [ReadMode.readIndex, .clientDriven] {
                try await cluster.defyARival(of: cluster.settle(cluster.makeClient(), "1"), by: mode)
            }
        }
    }

    /// A follower that lags behind must have executed the log as far as the leader says.
    func testAFollowerThatLags() {
        reads(ReadServer.self, Clerk.self, points: 6) { cluster in
            try await cluster.readAtAFollowerThatHasNothing()
            try await cluster.readAtAFollowerThatLags(by: [.followerReadIndex])
            try await cluster.readWhileTheLeaderAsks()
        }
    }

    /// Fifty gets within one round trip share the question whether the leader still leads. When they come within five,
    /// none waits for those that come after it.
    func testManyGetsShareAQuestion() {
        reads(ReadServer.self, Clerk.self, points: 5) { cluster in
            for roundTrips in [1, 5] { try await cluster.shareAQuestion(among: 50, within: roundTrips) }
        }
    }

    /// A write is committed while a get waits, and the get doesn't wait for another one.
    func testGetsAmongWrites() {
        reads(ReadServer.self, Clerk.self, points: 3) { try await $0.readAmongWrites(by: .readIndex) }
    }

    /// What servers ask each other for a get is lost, or the answers are.
    func testALostQuestion() {
        reads(ReadServer.self, Clerk.self, points: 4) { try await $0.loseQuestions(by: modes) }
    }

    /// Two of five servers are down. Gets are as fast as ever, whichever two these are.
    func testTwoServersAreDown() {
        reads(ReadServer.self, Clerk.self, points: 4) {
            try await $0.readWithoutTwoServers(by: [.log, .readIndex, .followerReadIndex])
        }
    }

    /// Messages are lost.
    func testUnreliable() {
        reads(ReadServer.self, Clerk.self, isUnreliable: true, points: 4) { try await $0.readInTurn(by: modes) }
    }

    /// Servers crash, are parted and slow, in all weathers.
    func testChaos() {
        reads(ReadServer.self, Clerk.self, hasWeather: true, points: 7) {
            try await $0.useAtRandom(modes: modes, for: .seconds(6))
        }
    }
}

/// Those of this part.
private let modes: [ReadMode] = [.log, .readIndex, .followerReadIndex, .clientDriven]
