import MITKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import MIT5ShardKVGrading
@testable import SimulatedWorld

final class ShardOwnersTests: XCTestCase {
    private var owners = ShardOwners()
    private var assigned: [Int: Set<Int>] = [:]

    private func report(_ group: Int, after executed: Int, serves: Set<Int>) -> LabFailure.Kind? {
        let state = ShardGroupState(executed: executed, serves: serves)
        do {
            try owners.record(.init(machine: group, name: "S\(group).0", state: state), of: group, assigned: assigned)
            return nil
        } catch {
            return error.kind
        }
    }

    override func setUp() {
        XCTAssertNil(report(1, after: 0, serves: [0, 1]))
        XCTAssertNil(report(2, after: 0, serves: []))
    }

    func testInstallingShardBeforeOwnerFreezesItFails() {
        XCTAssertEqual(report(2, after: 1, serves: [1]), .twoOwners)
    }

    func testFormerOwnerServingMovedShardFails() {
        XCTAssertNil(report(1, after: 5, serves: [0]))
        XCTAssertNil(report(2, after: 1, serves: [1]))
        XCTAssertEqual(report(1, after: 7, serves: [0, 1]), .twoOwners)
    }

    func testShardsOfNewGroupAreCheckedOnceAssigned() {
        XCTAssertNil(report(3, after: 0, serves: [0, 1]))
        XCTAssertNil(report(1, after: 5, serves: [0]))
        assigned[3] = [1]
        XCTAssertEqual(report(1, after: 7, serves: [0, 1]), .twoOwners)
    }

    func testLaggingOrReplayingServerIsNotASecondOwner() {
        XCTAssertNil(report(1, after: 5, serves: [0]))
        XCTAssertNil(report(2, after: 1, serves: [1]))
        for executed in 0..<5 { XCTAssertNil(report(1, after: executed, serves: [0, 1])) }
        XCTAssertEqual(owners.shards(of: 1), [0])
    }

    func testServersMustReportSameShardsAfterSameRequests() {
        XCTAssertEqual(report(1, after: 0, serves: [0]), .misuse)
    }
}

final class ShardMapTests: XCTestCase {
    private let first = ShardMap().joining(1, servers: ["S1.0", "S1.1"])

    func testQueryReturningUnproposedConflictingOrStaleConfigFails() {
        let second = first.joining(2, servers: ["S2.0"])
        let rival = first.joining(3, servers: ["S3.0"])
        let history = ShardMapHistory()
        func passes(_ config: ShardMap, floor: Int) -> Bool {
            (try? history.record(config, floor: floor, machines: [], name: "K0")) != nil
        }
        XCTAssertFalse(passes(first, floor: 0))
        [first, second, rival].forEach(history.propose)
        XCTAssertTrue(passes(second, floor: 0))
        XCTAssertFalse(passes(rival, floor: 0))
        XCTAssertTrue(passes(first, floor: 1))
        XCTAssertFalse(passes(first, floor: 2))
    }

    func testAJoinAndALeaveMoveOnlyTheShardsOfThatGroup() {
        var config = first
        for group in 2...13 {
            let next = config.joining(group, servers: [])
            let shares = next.groups.keys.map { group in next.shards.count { $0 == group } }
            XCTAssertLessThanOrEqual(shares.max()! - shares.min()!, 1)
            XCTAssertTrue(zip(config.shards, next.shards).allSatisfy { $0 == $1 || $1 == group })
            XCTAssertTrue(zip(next.shards, next.leaving(1).shards).allSatisfy { ($0 == $1) != ($0 == 1) })
            config = next
        }
    }

    func testShardMapParsesItsDescriptionAndRejectsMalformedText() {
        XCTAssertEqual(ShardMap(first.description), first)
        for text in ["", "1", "1|1,1", "x" + first.description, first.description + "|,"] {
            XCTAssertNil(ShardMap(text))
        }
    }
}
