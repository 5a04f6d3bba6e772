import LabKit
import XCTest

@testable import Lab4ShardMaster

/// Shards are divided evenly, and few move.
final class RebalancingTests: XCTestCase {
    func testShardsAreUnassignedWithoutGroups() {
        XCTAssertEqual([1, 2, 3, 0].rebalanced(among: []), [0, 0, 0, 0])
    }

    func testFirstGroupGetsAllShards() {
        XCTAssertEqual([0, 0, 0].rebalanced(among: [5]), [5, 5, 5])
    }

    func testMostLoadedGroupKeepsExtraShard() {
        // With three groups and ten shards, one group gets four. Group 2 does, because it has the most now.
        let shards = [1, 1, 2, 2, 2, 2, 2, 2, 3, 3]
        XCTAssertEqual(shards.rebalanced(among: [1, 2, 3]), [1, 1, 2, 2, 2, 2, 1, 3, 3, 3])
    }

    func testSurplusGroupsGetNoShards() {
        XCTAssertEqual([1, 1, 1].rebalanced(among: [1, 2, 3, 4, 5]), [1, 2, 3])
        XCTAssertEqual([4, 2, 9].rebalanced(among: [1, 2, 3, 4, 5]), [4, 2, 1])
    }

    func testBalancedAssignmentIsUnchanged() {
        let shards = [3, 1, 2, 3, 1, 2, 3, 1, 2, 3]
        XCTAssertEqual(shards.rebalanced(among: [1, 2, 3]), shards)
    }
}
