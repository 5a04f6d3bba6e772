import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab4ShardKVGrading
@testable import Lab4ShardMasterGrading
@testable import SimulatedWorld

/// Each invariant on groups detects its violation and accepts correct behaviour.
final class ShardRulesTests: XCTestCase {
    private var rules = ShardRules()
    private var configurations = ConfigurationLog(shards: 4)

    override func setUp() {
        let groups = [100: ["S100.0"], 101: ["S101.0"]]
        for (number, shards) in [[100, 100, 100, 100], [100, 100, 101, 101], [100, 101, 101, 101]].enumerated() {
            let isFirst = number == 0
            let request: ShardRequest =
                number == 2 ? .move(shard: 1, group: 101) : .join(isFirst ? [100: ["S100.0"]] : [101: ["S101.0"]])
            _ = configurations.begin(request)
            let config = ShardConfig(
                number: number + 1, shards: shards, groups: isFirst ? [100: ["S100.0"]] : groups)
            XCTAssertNoThrow(try configurations.record(config, seenAt: [], by: "M0"))
        }
    }

    /// Checks a server that reports this configuration and these shards, and returns the first violation.
    @discardableResult
    private func see(_ group: Int, in number: Int, serving shards: [Int]) -> LabFailure? {
        let state = ShardKVState(
            configuration: configurations[number] ?? ShardConfig(shards: 4), serves: shards,
            duplicateTableEntries: 0, waitingRequests: 0)
        do throws(LabFailure) {
            _ = try rules.look(at: group, "S\(group).0", of: group, state, &configurations)
            return rules.takeFindings().first
        } catch {
            return error
        }
    }

    func testOddNumbersInAServersStateGetAVerdict() {
        let odd = [.min, -1, 0, 99, .max]
        for (number, shard) in odd.flatMap({ number in odd.map { (number, $0) } }) {
            var (rules, log) = (ShardRules(), configurations)
            rules.demandsService = true
            var state = ShardKVState(
                configuration: log.latest, serves: [shard, shard], duplicateTableEntries: 0, waitingRequests: 0)
            state.configuration.number = number
            do throws(LabFailure) {
                _ = try rules.look(at: 0, "S100.0", of: 100, state, &log)
                XCTAssert(shard == 0 && number != .max)
            } catch {
                XCTAssertEqual(error.kind, number == .max || shard == 0 ? .misuse : .foreignShard, error.message)
            }
        }
    }

    func testServingUnownedShardIsToleratedInHarmOnlyMode() {
        rules.checks = .harmOnly
        rules.demandsService = true
        XCTAssertNil(see(100, in: 1, serving: [0, 1, 2, 3, 9]))
        XCTAssertNil(see(100, in: 2, serving: [0, 1, 2]))
    }

    func testInterruptedServiceOfRetainedShardIsReported() {
        rules.demandsService = true
        XCTAssertNil(see(100, in: 1, serving: [0, 1, 2, 3]))
        let failure = see(100, in: 2, serving: [0])
        XCTAssertEqual(failure?.kind, .stoppedServing)
        XCTAssertEqual(
            failure?.message,
            "S100.0 served shard 1 in configuration 1 but does not serve it in configuration 2, although its "
                + "group has owned the shard throughout (challenge 2).")
    }

    func testCorrectMigrationPasses() {
        XCTAssertNil(see(100, in: 1, serving: [0, 1, 2, 3]))
        XCTAssertNil(see(101, in: 1, serving: []))
        XCTAssertNil(see(101, in: 2, serving: []))
        XCTAssertNil(see(100, in: 2, serving: [0, 1]))
        XCTAssertNil(see(101, in: 2, serving: [2]))
        XCTAssertNil(see(101, in: 2, serving: [2, 3]))
        XCTAssertNil(see(100, in: 3, serving: [0]))
        XCTAssertNil(see(101, in: 3, serving: [1, 2, 3]))
    }

    func testSkippedConfigurationIsReported() {
        see(100, in: 1, serving: [0, 1, 2, 3])
        XCTAssertEqual(see(100, in: 3, serving: [0])?.kind, .configurationSkipped)
    }

    func testRestartedServerMayReplayEarlierConfigurations() {
        see(100, in: 1, serving: [0, 1, 2, 3])
        see(100, in: 2, serving: [0, 1])
        XCTAssertNil(see(100, in: 1, serving: [0, 1, 2, 3]))
        XCTAssertNil(see(100, in: 2, serving: [0, 1]))
    }

    func testServingUnownedShardIsReported() {
        see(100, in: 1, serving: [0, 1, 2, 3])
        let failure = see(100, in: 2, serving: [0, 1, 2])
        XCTAssertEqual(failure?.kind, .foreignShard)
        XCTAssertEqual(failure?.index, 2)
    }

    func testTwoGroupsServingOneShardAreReported() {
        see(100, in: 1, serving: [0, 1, 2, 3])
        see(101, in: 1, serving: [])
        let failure = see(101, in: 2, serving: [2])
        XCTAssertEqual(failure?.kind, .twoGroupsServe)
        XCTAssertEqual(failure?.nodes, [100, 101], "the previous owner may be the one at fault")
    }
}
