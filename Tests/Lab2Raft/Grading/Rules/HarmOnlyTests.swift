import LabKit
import Simulation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// With `.harmOnly`, a run continues past an early mistake, such as a double vote, until safety is actually violated.
final class HarmOnlyTests: XCTestCase {
    private var story: Story = Story(checks: .harmOnly)

    override func setUp() { story.tolerateSlips { _ in } }

    private func assertFinds(_ kind: LabFailure.Kind, line: UInt = #line, _ end: () throws -> Void) {
        XCTAssertThrowsError(try end(), line: line) { XCTAssertEqual(($0 as? LabFailure)?.kind, kind, line: line) }
    }

    func testASecondVoteLeadsToTwoLeaders() throws {
        try story.elect(0, voters: [1], term: 1)
        try story.step(2, .candidate, term: 1, vote: 2)
        try story.step(1, term: 1, vote: 2)
        assertFinds(.twoLeaders) { try story.step(2, .leader, term: 1, vote: 2) }
    }

    func testAnEarlyCommitLeadsToALostEntry() throws {
        try story.elect(0, voters: [1], term: 1)
        try story.step(0, .leader, term: 1, vote: 0, log: [1], commit: 1)
        assertFinds(.incompleteLeader) { try story.elect(1, voters: [2], term: 2) }
    }

    func testACommitIndexAheadOfTheLogSkipsNoEntry() throws {
        try story.step(1, term: 1, commit: 2)
        try story.step(1, term: 1, log: [1, 1, 1], commit: 3)
        XCTAssertEqual(story.cluster.committed.count, 3)
    }

    func testHarmOnlyAcceptsEntryRepairedInMiddleOfLog() throws {
        try story.step(0, .leader, term: 3, vote: 0, log: [2, 3], commit: 2)
        try story.step(1, term: 3, log: [1, 3])
        try story.step(1, term: 3, log: [2, 3], commit: 2)
        try story.step(2, term: 3, log: [1, 3])
        assertFinds(.commitMismatch) { try story.step(2, term: 3, log: [1, 3], commit: 2) }
    }

    func testHarmOnlyIgnoresReportedAndThrownPrecursors() {
        let precursor = LabFailure(.votedTwice, message: "")
        let harm = LabFailure(.twoLeaders, message: "")
        let ways: [@Sendable (World) throws -> Void] = [
            { $0.fail(precursor) }, { $0.violate(precursor) }, { try $0.report(precursor) },
        ]
        for (checks, expected) in [(SafetyChecks.all, precursor.kind), (.harmOnly, harm.kind)] {
            for way in ways {
                let failure = failure(with: checks) {
                    try way($0)
                    $0.violate(harm)
                }
                XCTAssertEqual(failure, expected)
            }
        }
        XCTAssertEqual(failure(with: .all) { _ in throw precursor }, .votedTwice)
        XCTAssertNil(failure(with: .harmOnly) { _ in throw precursor })
        XCTAssertEqual(
            failure(with: .harmOnly) { _ in throw LabFailure(.notDurable.asHarm, message: "") }, .notDurable)
    }

    private func failure(with checks: SafetyChecks, _ body: @escaping @Sendable (World) throws -> Void)
        -> LabFailure.Kind?
    {
        var scenario = Scenario(NoServers.self, (), timeLimit: .seconds(1)) { try body($0.world) }
        scenario.checks = checks
        return scenario.run(seed: 1).failure?.kind
    }
}

private final class NoServers: Cluster, Sendable {
    static let hasOwnService: Bool = false
    let world: World

    init(_ setup: Void, in world: World) { self.world = world }
    func start() {}
    func recover() async throws {}
    var figures: Figures { Figures(servers: 0, commits: 0, paper: "") }
}
