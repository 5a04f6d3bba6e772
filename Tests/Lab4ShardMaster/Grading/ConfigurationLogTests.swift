import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab4ShardMasterGrading
@testable import SimulatedWorld

/// Each invariant on configurations detects its violation and accepts correct behaviour.
final class ConfigurationLogTests: XCTestCase {
    private var log = ConfigurationLog(shards: 10)

    private func config(_ number: Int, _ shards: [Int], _ groups: [Int]) -> ShardConfig {
        ShardConfig(
            number: number, shards: shards, groups: Dictionary(uniqueKeysWithValues: groups.map { ($0, ["\($0)"]) }))
    }

    private func names(_ groups: [Int]) -> [Int: [String]] { config(0, [], groups).groups }

    /// Records a request and the resulting configuration, and returns the first violation.
    @discardableResult
    private func see(_ request: ShardRequest?, _ config: ShardConfig, by source: String = "M0") -> LabFailure? {
        if let request { _ = log.begin(request) }
        do throws(LabFailure) {
            try log.record(config, seenAt: [80], by: source)
            return log.takeFindings().first
        } catch {
            return error
        }
    }

    private let allOfOne = Array(repeating: 1, count: 10)
    private let halves = [1, 1, 1, 1, 1, 2, 2, 2, 2, 2]

    func testValidConfigurationSequencePasses() {
        XCTAssertNil(see(.join(names([1])), config(1, allOfOne, [1])))
        XCTAssertNil(see(.join(names([2])), config(2, halves, [1, 2])))
        XCTAssertNil(see(.move(shard: 0, group: 2), config(3, [2] + halves.dropFirst(), [1, 2])))
        // The next join rebalances the shards, which takes three moves.
        XCTAssertNil(see(.join(names([3])), config(4, [2, 1, 1, 1, 1, 2, 2, 3, 3, 3], [1, 2, 3])))
        XCTAssertNil(see(.leave([1, 2, 3]), config(5, Array(repeating: 0, count: 10), [])))
    }

    func testRedundantRequestIsNotNamedAsTheCause() {
        see(.join(names([1, 2])), config(1, halves, [1, 2]))
        let message = see(.leave([3]), config(2, allOfOne, [1, 2]))?.message ?? ""
        XCTAssert(message.hasPrefix("after the change from configuration 1,"), message)
        let next = see(nil, config(3, halves, [1, 2]))?.message ?? ""
        XCTAssert(next.contains(/Pending: .*the leave of group 3/), next)
    }

    func testDifferentConfigurationsWithSameNumberAreReported() {
        see(.join(names([1])), config(1, allOfOne, [1]))
        see(.join(names([2])), config(2, halves, [1, 2]))
        let failure = see(nil, config(2, halves.reversed(), [1, 2]), by: "M1")
        XCTAssertEqual(failure?.kind, .configurationsDiffer)
        XCTAssertEqual(failure?.index, 2)
        let message: String = failure?.message ?? ""
        XCTAssert(message.hasPrefix("M1 shows configuration 2"), message)
        XCTAssert(message.contains("but earlier M0 showed it as [1 1 1 1 1 2 2 2 2 2]"), message)
        // A dictionary's order can explain different owners, but not different groups.
        XCTAssertEqual(failure?.question?.contains("dictionary"), true)
        XCTAssertEqual(see(nil, config(2, allOfOne, [1]))?.question?.contains("dictionary"), false)
    }

    func testShardWithoutOwnerIsReported() {
        for owner in [0, 7] {
            log = ConfigurationLog(shards: 10)
            let failure = see(.join(names([1])), config(1, [owner] + allOfOne.dropFirst(), [1]))
            XCTAssertEqual(failure?.kind, .shardWithoutOwner)
        }
    }

    func testRepeatedJoinMayKeepExistingServers() throws {
        see(.join(names([1])), config(1, allOfOne, [1]))
        let request = ShardRequest.join([1: ["other"], 2: ["2"]])
        let number = log.begin(request)
        XCTAssertNil(see(nil, config(2, halves, [1, 2])))
        try log.end(number, request, since: 1)
        XCTAssertEqual(log.floor, 2)
    }

    func testNewGroupWithWrongServersIsReported() {
        let failure = see(.join([1: ["other"]]), config(1, allOfOne, [1]))
        XCTAssertEqual(failure?.kind, .unexpectedCommit)
        XCTAssert(failure?.message.contains(#"Group 1 has the servers ["1"]"#) == true)
    }

    func testUnbalancedShardsAreReported() {
        see(.join(names([1])), config(1, allOfOne, [1]))
        XCTAssertEqual(
            see(.join(names([2])), config(2, [1, 1, 1, 1, 1, 1, 2, 2, 2, 2], [1, 2]))?.kind, .unbalanced)
    }

    func testNeedlessMovesAreReported() {
        see(.join(names([1])), config(1, allOfOne, [1]))
        see(.join(names([2])), config(2, halves, [1, 2]))
        let failure = see(.join(names([3])), config(3, [2, 1, 1, 1, 3, 1, 2, 2, 3, 3], [1, 2, 3]))
        XCTAssertEqual(failure?.kind, .needlessMoves)
    }

    func testUnrequestedChangeIsReported() {
        see(.join(names([1])), config(1, allOfOne, [1]))
        see(.join(names([2])), config(2, halves, [1, 2]))
        XCTAssertEqual(see(nil, config(3, [2] + halves.dropFirst(), [1, 2]))?.kind, .unexpectedCommit)
    }

    func testMoveExecutedTwiceIsReported() {
        see(.join(names([1, 2])), config(1, halves, [1, 2]))
        let moved = [2] + halves.dropFirst()
        XCTAssertNil(see(.move(shard: 0, group: 2), config(2, moved, [1, 2])))
        XCTAssertNil(see(.move(shard: 0, group: 1), config(3, halves, [1, 2])))
        XCTAssertEqual(see(nil, config(4, moved, [1, 2]))?.kind, .unexpectedCommit)
    }

    func testConfigurationsMayBeObservedOutOfOrder() {
        _ = log.begin(.join(names([1])))
        XCTAssertNil(see(.join(names([2])), config(2, halves, [1, 2])))
        XCTAssertNil(see(nil, config(1, allOfOne, [1])))
    }

    func testLostAcknowledgedJoinIsReported() throws {
        let number = log.begin(.join(names([1])))
        XCTAssertThrowsError(try log.end(number, .join(names([1])), since: 0)) {
            XCTAssertEqual(($0 as? LabFailure)?.kind, .lostCommand)
        }
    }

    func testStaleQueryResultIsReported() throws {
        let number = log.begin(.join(names([1])))
        XCTAssertNil(see(nil, config(1, allOfOne, [1])))
        try log.end(number, .join(names([1])), since: 0)
        XCTAssertEqual(log.floor, 1)
        XCTAssertThrowsError(try log.answer(ShardConfig(), to: nil, since: log.floor, nodes: [])) {
            XCTAssertEqual(($0 as? LabFailure)?.kind, .notLinearizable)
        }
        try log.answer(ShardConfig(), to: 0, since: 1, nodes: [])
        XCTAssertThrowsError(try log.answer(ShardConfig(), to: 1, since: 1, nodes: [])) {
            XCTAssertEqual(($0 as? LabFailure)?.kind, .wrongValue)
        }
    }

    /// Compares `fewestMoves` with a brute-force search over all assignments of four shards.
    func testFewestMovesMatchesBruteForce() {
        let owners = [0, 1, 2, 3, 9]
        for groups in [[1], [1, 2], [1, 2, 3], [1, 2, 3, 4, 5]] {
            let divisions = all(4, of: groups).filter { division in
                let counts = groups.map { group in division.count { $0 == group } }
                return counts.max()! - counts.min()! <= 1
            }
            for shards in all(4, of: owners) {
                let fewest = divisions.map { zip($0, shards).count { $0 != $1 } }.min()
                XCTAssertEqual(ConfigurationLog.fewestMoves(of: shards, among: Set(groups)), fewest)
            }
        }
    }

    private func all(_ count: Int, of owners: [Int]) -> [[Int]] {
        (0..<count).reduce([[]]) { lists, _ in lists.flatMap { list in owners.map { list + [$0] } } }
    }
}
