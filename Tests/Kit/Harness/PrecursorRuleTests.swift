import Foundation
import RunRecord
import XCTest

@testable import Harness
@testable import SimulatedWorld

/// When a run that shows only a precursor of harm keeps its points, and whether the test then goes on to other seeds.
final class PrecursorRuleTests: XCTestCase {
    private static let precursor = LabFailure(.init(precursor: "votedTwice"), message: "two votes")
    private static let notDurable = LabFailure(.notDurable, message: "a lost vote")

    private let judge = Judge(test: "Lab9ATests.T/testPlain", rubric: .sample, profile: Profile(.standard, at: .fourth))

    private func run(by other: Judge? = nil, _ body: @escaping @Sendable (CustomCluster) async throws -> Void)
        -> RunResult
    {
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9), judge: other ?? judge, body: body)
        return Series(retries: false) { _ in scenario }.run(seed: 1)
    }

    func testOnlyAnInvariantsPrecursorCanBeHarmless() {
        var finding = Self.precursor
        XCTAssertNil(judge.cost(ofPrecursor: finding))
        XCTAssertNil(run { _ in throw Self.precursor }.restOfTest)
        finding.isOfRule = true
        XCTAssertEqual(judge.cost(ofPrecursor: finding), .cap)
    }

    func testLostStateCostsThePointsIfNothingWasEverSaved() {
        let unsaved = run { $0.world.violate(Self.notDurable) }
        XCTAssertFalse(unsaved.earnsPoints)
        XCTAssertEqual(
            unsaved.restOfTest?.sentence, "No server saved anything in the whole run, so this test loses its points.")
        XCTAssert(run { $0.world.violate(Self.precursor) }.earnsPoints)
    }

    func testVersion5LeavesMissingPersistenceToTheRubricsWork() {
        let judge = Judge(test: "Lab9ATests.T/testPlain", rubric: .sample, profile: Profile(.standard, at: .fifth))
        XCTAssert(run(by: judge) { $0.world.violate(Self.notDurable) }.earnsPoints)
    }

    func testASaveBeforeOrAfterLostStateKeepsThePoints() {
        for delay in [1, 3] {
            let result = run { cluster in
                cluster.addServers(["S0"]) { node, _, _ in Saver(node: node, delay: .seconds(delay)) }
                try await cluster.world.sleep(for: .seconds(2))
                cluster.world.violate(Self.notDurable)
                try await cluster.world.sleep(for: .seconds(2))
            }
            XCTAssertEqual(result.failure?.kind, .notDurable)
            XCTAssert(result.earnsPoints, "saved after \(delay) s")
        }
    }

    func testAHarmlessPrecursorDoesNotSpendTheFailureBudgetOfAScore() throws {
        var harmless = run { $0.world.violate(Self.precursor) }.verdict
        harmless.statistics.steps = 1_000_000
        let order = try JSONDecoder().decode(RunOrder.self, from: Data(#"{"seeds":[1],"proofs":{}}"#.utf8))
        let environments = [
            try LabEnvironment([:]), try LabEnvironment(["LAB_FAILURES": "1"], order: order),
            // The user asks only for the first failure.
            try LabEnvironment(["LAB_FAILURES": "1"]),
        ]
        let areSpent = environments.map { environment in
            var budget = FailureBudget(in: environment)
            return budget.isSpent(after: harmless)
        }
        XCTAssertEqual(areSpent, [false, false, true])
    }

    func testALimitOnFailuresAllowsExactlyThatMany() throws {
        var budget = FailureBudget(in: try LabEnvironment(["LAB_FAILURES": "3"]))
        let stall = sampleVerdict(failure: LabFailure(.noLeader, message: "a stall"))
        XCTAssertEqual((1...3).map { _ in budget.isSpent(after: stall) }, [false, false, true])
    }

    func testAStallAfterAPrecursorCostsThePointsInVersion5() {
        let judge = Judge(test: "Lab9ATests.T/testPlain", rubric: .sample, profile: Profile(.standard, at: .fifth))
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9), judge: judge) { cluster in
            cluster.world.violate(Self.precursor)
            try await cluster.world.sleep(for: .seconds(1))
            // A crash at this point would be reported together with this precursor.
            throw LabFailure(.noLeader, message: CurrentRun.precursor?.message ?? "none")
        }
        let result = Series(retries: false) { _ in scenario }.run(seed: 1)
        XCTAssertFalse(result.earnsPoints)
        XCTAssertEqual(result.restOfTest?.finding?.failure.message, "two votes")
        XCTAssertNil(CurrentRun.precursor)
    }

    func testOnlyPublicTestsOfVersion5OutsideMITsProfileMustSeeWork() {
        let work = Work(absence: "nothing was saved")
        let rubric = Rubric(
            lab: "Lab9Sample", buildsOn: [.kit], requirements: Rubric.sample.requirements, work: ["9A": work])
        func demand(_ test: String, _ name: Profile.Name, _ revision: Revision) -> Work? {
            Judge(test: "Lab9ATests.T/\(test)", rubric: rubric, profile: Profile(name, at: revision)).work
        }
        XCTAssertEqual(demand("testPlain", .standard, .fifth), work)
        XCTAssertNil(demand("testPlain", .standard, .fourth))
        XCTAssertNil(demand("testPlain", .mit, .fifth))
        XCTAssertNil(demand("testAdded", .standard, .fifth))
    }

    func testTheWorkOfATestOverridesThatOfItsPart() {
        let (usual, special) = (Work(absence: "nothing was saved"), Work(absence: "nothing was deleted"))
        let tests = ["testUsual", "testSpecial", "testExempt"]
        let rubric = Rubric(
            lab: "Lab9Sample", buildsOn: [.kit],
            requirements: [Requirement("9A.1", "It works.", kinds: [.tooSlow], tests: tests)],
            work: ["9A": usual, "testSpecial": special, "testExempt": nil])
        XCTAssertEqual(tests.map { rubric.work(of: TestName("Lab9ATests.T/\($0)")) }, [usual, special, nil])
    }

    // MARK: - Slips

    private func judgeOfBothSlips(at revision: Revision, advice: Bool = false) -> Judge {
        let requirements = [
            Requirement("9A.2", "Nobody is early.", kinds: [.tooSoon], tests: ["testBoth"]),
            Requirement("9A.3", "It is quick.", kinds: [.tooSlow], tests: ["testBoth"], isMITs: true),
        ]
        let rubric = Rubric(
            lab: "Lab9Sample", buildsOn: [.kit], requirements: requirements, advice: advice ? ["9A.2", "9A.3"] : [])
        return Judge(test: "Lab9ATests.T/testBoth", rubric: rubric, profile: Profile(.standard, at: revision))
    }

    private static let slips = [LabFailure(.tooSoon, message: "early"), LabFailure(.tooSlow, message: "slow")]

    func testTheMoreSeriousOfTwoSlipsFailsTheTest() {
        for slips in [Self.slips, Self.slips.reversed()] {
            let verdict = judgeOfBothSlips(at: .fourth).verdict(ending: nil, tolerated: slips)
            XCTAssertEqual(verdict.failure?.citation.requirement, "9A.3")
            XCTAssertEqual(verdict.warnings.map(\.citation.requirement), ["9A.2"])
        }
    }

    func testAdviceCostsPointsOnlyInVersion1() {
        for slip in Self.slips {
            XCTAssertEqual(judgeOfBothSlips(at: .first, advice: true).ruling(on: slip, in: []), .charged)
            XCTAssertEqual(judgeOfBothSlips(at: .second, advice: true).ruling(on: slip, in: []), .warning)
        }
    }

    func testWarningsAndMarksReachTheResultsFile() throws {
        var result = sampleVerdict()
        result.warnings = Self.slips.map(judgeOfBothSlips(at: .fourth).cite)
        result.marks = ["a split vote": true]
        let line = try JSONDecoder().decode(ResultLine.self, from: ResultsFile.line(for: result, test: "T", points: 1))
        XCTAssertEqual(line.warnings?.map(\.requirement), ["9A.2", "9A.3"])
        XCTAssertEqual(line.marks, result.marks)
    }
}

private actor Saver: LabActor {
    nonisolated let node: Node
    private let delay: Duration

    init(node: Node, delay: Duration) {
        self.node = node
        self.delay = delay
    }

    func run() async throws {
        try await node.clock.sleep(for: delay)
        node.disk.save(1)
    }
}
