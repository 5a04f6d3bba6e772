import Lab2Raft
import Lab2RaftGrading
import XCTest

/// The leader churn generator asserts nothing itself. If it elected no leaders, the tests that use it would pass
/// vacuously.
final class SuccessionTests: XCTestCase {
    func testLeaderChurnElectsEveryServerAndLosesSomeEntries() {
        let scenario = Scenario(
            RaftCluster<Raft>.self, .init(servers: 5, stage: .persistence), timeLimit: .seconds(300)
        ) {
            cluster in
            var leaders = [Int: Int]()
            var taken = 0
            try await cluster.leaderChurn(crashes: true).run(elections: 60) { leader in
                guard let submission = cluster.submit("command \(taken)", to: leader), submission.isLeader else {
                    return
                }
                leaders[submission.term] = leader
                taken += 1
            }
            XCTAssertGreaterThan(leaders.count, 30)
            XCTAssertEqual(Set(leaders.values).count, 5)
            XCTAssertGreaterThan(cluster.commitCount, taken / 2)
            XCTAssertLessThan(cluster.commitCount, taken - 5)
        }
        for seed: UInt64 in 1...3 { XCTAssertNil(scenario.run(seed: seed).failure?.message) }
    }
}
