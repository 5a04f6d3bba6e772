import Lab2Raft
import Lab2RaftGrading
import XCTest

/// A succession asserts nothing by itself, so one that elected nobody would let everything pass.
final class SuccessionTests: XCTestCase {
    func testAllLeadAndOnlySomeOfTheirWorkLasts() {
        let scenario = Scenario(
            RaftCluster<Raft>.self, .init(servers: 5, stage: .persistence), timeLimit: .seconds(300)
        ) {
            cluster in
            var (leaders, taken) = ([Int: Int](), 0)
            try await cluster.succession(crashes: true).run(elections: 60) { leader in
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
