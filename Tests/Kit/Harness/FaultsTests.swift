import LabRPC
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// How a run's faults are chosen, described and ended.
final class FaultsTests: XCTestCase {
    private let profiles: [FaultProfile] = [
        .fair, .duplicates, .reordering, .powerFailures(0.1), .crashes(0.2), .longPartitions,
    ]

    private func world(seed: UInt64, isTimed: Bool = false) -> World {
        let world = World(seed: seed, timeLimit: .seconds(60))
        world.begin(oneOf: profiles, isTimed: isTimed)
        return world
    }

    func testSeedsCycleThroughTheFaultProfiles() {
        XCTAssertEqual((1...6).map { world(seed: $0).faults.profile }, profiles)
        XCTAssertEqual((7...12).map { world(seed: $0).faults.profile }, profiles)
        XCTAssertNotNil(world(seed: 0).faults.profile, "any seed has one")
    }

    func testTimedScenariosHaveNoSlowProfile() {
        let timed = (1...6).map { world(seed: $0, isTimed: true).faults.profile }
        XCTAssertEqual(timed, [.fair, .duplicates, .fair, .fair, .fair, .fair])
    }

    func testFaultProfileConfiguresNetworkAndNemesis() {
        XCTAssertEqual(world(seed: 2).network.conditions.duplication, 0.3)
        XCTAssertEqual(world(seed: 3).network.conditions.requestDelay, .zero ... .milliseconds(40))
        XCTAssertEqual(world(seed: 3).network.conditions.replyHold, 0.1)
        XCTAssertEqual(world(seed: 4).nemesis.crashAfterSave, 0.1)
        XCTAssertEqual(world(seed: 4).nemesis.longestOutage, .milliseconds(300))
        XCTAssertEqual(world(seed: 5).nemesis.crashAfterReply, 0.2)
        XCTAssertTrue(world(seed: 5).network.conditions.repliesOutliveServers)
    }

    func testDescriptionListsActiveFaults() {
        var faults = world(seed: 4).faults
        faults.latency = .milliseconds(5) ... .milliseconds(5)
        faults.applyPause = .milliseconds(2)
        faults.isUnreliable = true
        XCTAssertEqual(
            "\(faults)".replacing(/no clock drift|clock drift up to ±[0-9.]+ %/, with: "clocks"),
            """
            unreliable network, messages take 5.0 ms, clocks, a service that takes up to 2 ms for an entry, servers \
            crash right after a save
            """)
    }

    func testTheReportNamesTheClockRatesThatWereSet() {
        let world = world(seed: 1)
        func clocks(after rate: Double) -> [Substring] {
            world.setClockRate(rate, of: 0)
            return "\(world.faults)".split(separator: ", ").filter { $0.contains("clock") }
        }
        XCTAssertEqual(clocks(after: 1), ["no clock drift"])
        XCTAssertEqual(clocks(after: 0.02), ["some clocks set to 2 % of the true speed"])
        XCTAssertEqual(clocks(after: 1.1), ["some clocks set to between 2 and 110 % of the true speed"])
        XCTAssertEqual(clocks(after: 1), ["some clocks set to between 2 and 110 % of the true speed"])
        var drifting = (1...).lazy.map { Faults(seed: $0) }.first { $0.clockDrift == 0.01 }!
        drifting.noteClock(rate: 0.995)
        XCTAssert("\(drifting)".contains("drift up to ±1.0 %, some clocks set to 99.5 % of"), "\(drifting)")
    }

    func testEndFaultsRestoresNetworkAndStopsCrashes() {
        let world = world(seed: 5)
        world.network.setLink(from: 0, to: 1, isUp: false)
        world.network.setLink(from: 0, to: 7, isUp: false)
        world.network.setSlowdown(20, of: 1)
        world.network.conditions.setUnreliable(true)
        world.endFaults(among: [0, 1])
        XCTAssertEqual(world.network.conditions, world.faults.reliable)
        XCTAssertEqual(world.nemesis.crashAfterReply, 0)
        XCTAssertEqual(world.nemesis.crashAfterSave, 0)
        XCTAssertTrue(world.network.canReach(from: 0, to: 1))
        XCTAssertFalse(world.network.canReach(from: 0, to: 7), "others are the scenario's affair")
    }
}
