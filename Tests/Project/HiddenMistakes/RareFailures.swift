import Lab2RaftSolution
import LabHarness
import XCTest

final class RareFailures: LabTestCase {
    /// It is long enough to be shared with a worker, which gets one of the two seeds.
    func testTwoSeeds() {
        raft(Raft.self, servers: 5, points: 1) { cluster in
            try await cluster.sleep(for: .seconds(100))
            XCTAssertFalse([5, 6].contains(cluster.world.seed))
        }
    }

    func testCrash() {
        simulate { _ in fatalError("planted") }
    }
}
