import Harness
import Lab6Reads
import Lab6ReadsGrading
import LabKit
import XCTest

/// The reference's gets cost exactly the lower bound of their mode.
final class CostTests: XCTestCase {
    func testSingleGetCostsTheLowerBound() {
        for servers in [3, 5] { for mode in ReadMode.allCases { expectLeast(mode, servers: servers, reads: 1) } }
    }

    func testConcurrentGetsShareOneConfirmationRound() {
        for servers in [3, 5] { for reads in [10, 100] { expectLeast(.readIndex, servers: servers, reads: reads) } }
    }

    private func expectLeast(_ mode: ReadMode, servers: Int, reads: Int) {
        let result = Scenario(
            ReadCluster<ReadServer, Clerk>.self, .init(servers: servers), timeLimit: .seconds(60)
        ) { cluster in
            try await cluster.makeClient().put("x", "1")
            let cost = try await cluster.measure(mode, reads: reads)
            let least = mode.cost(servers: servers, reads: reads)
            XCTAssertEqual(cost.messages, least.messages, accuracy: 1e-9, "\(mode), \(servers) servers")
            XCTAssertEqual(cost.roundTrips, least.roundTrips, accuracy: 0.01, "\(mode), \(servers) servers")
            XCTAssertEqual(cost.entries, least.entries, "\(mode), \(servers) servers")
            XCTAssertEqual(cost.saves, least.saves, "\(mode), \(servers) servers")
        }
        .run(seed: 1)
        XCTAssertNil(result.failure)
    }
}
