import Foundation
import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// When a run that shows only a precursor of harm keeps its points, and whether the test then goes on to other seeds.
final class PrecursorRuleTests: XCTestCase {
    private static let precursor = LabFailure(.init(precursor: "votedTwice"), message: "two votes")
    private static let notDurable = LabFailure(.notDurable, message: "a lost vote")

    private let judge = Judge(test: "Lab9ATests.T/testPlain", rubric: .sample, profile: .standard)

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

    func testMissingPersistenceIsLeftToTheRubricsWork() {
        XCTAssert(run { $0.world.violate(Self.notDurable) }.earnsPoints)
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
        let judge = Judge(test: "Lab9ATests.T/testPlain", rubric: .sample, profile: .standard)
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

    func testOnlyPublicTestsOutsideMITsProfileMustSeeWork() {
        let work = Work(absence: "nothing was saved")
        let rubric = Rubric(
            lab: "Lab9Sample", buildsOn: [.kit], requirements: Rubric.sample.requirements, work: ["9A": work])
        func demand(_ test: String, _ name: Profile) -> Work? {
            Judge(test: "Lab9ATests.T/\(test)", rubric: rubric, profile: name).work
        }
        XCTAssertEqual(demand("testPlain", .standard), work)
        XCTAssertNil(demand("testPlain", .mit))
        XCTAssertNil(demand("testAdded", .standard))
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

    private func judgeOfBothSlips(advice: Bool = false) -> Judge {
        let requirements = [
            Requirement("9A.2", "Nobody is early.", kinds: [.tooSoon], tests: ["testBoth"]),
            Requirement("9A.3", "It is quick.", kinds: [.tooSlow], tests: ["testBoth"], isMITs: true),
        ]
        let rubric = Rubric(
            lab: "Lab9Sample", buildsOn: [.kit], requirements: requirements, advice: advice ? ["9A.2", "9A.3"] : [])
        return Judge(test: "Lab9ATests.T/testBoth", rubric: rubric, profile: .standard)
    }

    private static let slips = [LabFailure(.tooSoon, message: "early"), LabFailure(.tooSlow, message: "slow")]

    func testTheMoreSeriousOfTwoSlipsFailsTheTest() {
        for slips in [Self.slips, Self.slips.reversed()] {
            let verdict = judgeOfBothSlips().verdict(ending: nil, tolerated: slips)
            XCTAssertEqual(verdict.failure?.citation.requirement, "9A.3")
            XCTAssertEqual(verdict.warnings.map(\.citation.requirement), ["9A.2"])
        }
    }

    func testAdviceCostsNoPoints() {
        for slip in Self.slips {
            XCTAssertEqual(judgeOfBothSlips().ruling(on: slip, in: []), .charged)
            XCTAssertEqual(judgeOfBothSlips(advice: true).ruling(on: slip, in: []), .warning)
        }
    }

    func testWarningsAndMarksReachTheResultsFile() throws {
        var result = sampleVerdict()
        result.warnings = Self.slips.map(judgeOfBothSlips().cite)
        result.marks = ["a split vote": true]
        let line = try JSONDecoder().decode(ResultLine.self, from: ResultsFile.line(for: result, test: "T", points: 1))
        XCTAssertEqual(line.warnings?.map(\.requirement), ["9A.2", "9A.3"])
        XCTAssertEqual(line.marks, result.marks)
    }
}
