import RunRecord
import XCTest

@testable import Harness
@testable import HarnessCore

/// Tests each profile's penalty for a precursor: a mistake, such as a double vote, that can lead to a safety violation.
final class RestOfTestTests: XCTestCase {
    private static let precursor = LabFailure(.init(precursor: "votedTwice"), message: "two votes")

    /// Runs a test in which an invariant finds a precursor.
    private func run(
        _ test: String = "testPlain", in name: Profile = .standard,
        then rest: @escaping @Sendable (World) throws -> Void = { _ in }
    ) -> RunResult {
        let judge = Judge(test: "Lab9ATests.T/\(test)", rubric: .sample, profile: name)
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9), judge: judge) { cluster in
            cluster.world.violate(Self.precursor)
            try await cluster.world.sleep(for: .seconds(1))
            try rest(cluster.world)
        }
        return Series(retries: false) { _ in scenario }.run(seed: 1)
    }

    func testResultsNameHarmButNoPrecursorOrStall() throws {
        let results = [
            run(), run(in: .strict), run { _ in throw LabFailure(.noLeader, message: "a stall") },
            run { $0.violate(LabFailure(.init(harm: "twoLeaders"), message: "two leaders")) },
        ]
        let lines = try results.map {
            try JSONDecoder().decode(ResultLine.self, from: ResultsFile.line(for: $0.verdict, test: "T", points: 1))
        }
        XCTAssertEqual(lines.map(\.failure?.harm), [nil, nil, nil, "twoLeaders"])
    }

    func testOnlyTheTimelineSeesTheEventsAfterAPrecursor() throws {
        let judge = Judge(test: "Lab9ATests.T/testPlain", rubric: .sample, profile: .standard)
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9), judge: judge) { cluster in
            cluster.world.note("first", by: MachineNames.tester)
            cluster.world.violate(Self.precursor)
            try await cluster.world.sleep(for: .seconds(1))
            cluster.world.note("second", by: MachineNames.tester)
            cluster.world.violate(LabFailure(.init(harm: "twoLeaders"), message: "two leaders"))
        }
        let series = Series(retries: false) { _ in scenario }
        let first: RunResult = series.decisiveRun(of: 1, isRecorded: true)
        let result: RunResult = series.continuing(first, seed: 1, isRecorded: true, mayBeDrawn: true)
        let bytes: [UInt8] = try XCTUnwrap(result.fullRecord(of: "T"))
        let restOfTest = try XCTUnwrap(String(decoding: bytes, as: UTF8.self).split(separator: "\n").dropLast().last)
        XCTAssertEqual(["sequel", "first", "second"].map { restOfTest.contains($0) }, [true, false, true])
        let record = try RecordedRun(reading: bytes)
        XCTAssertEqual(record.events.filter { $0.kind == .note }.count, 1)
        XCTAssertEqual(record.failure?["later"]?["kind"], .text("twoLeaders"))
        XCTAssertNotNil(record.failure?["requirementText"]?.text)
        XCTAssertEqual(result.causes()?.lines, first.causes()?.lines)
    }

    func testALineSaysIfTheTestKeepsItsPoints() {
        let harmless: RunResult = run()
        let harmful = run { $0.violate(LabFailure(.init(harm: "twoLeaders"), message: "two leaders")) }
        var unpaid = harmless
        unpaid.verdict.missingWork = "no server took a snapshot"
        let lines = [[harmless], [harmless, harmful], [unpaid]].map {
            Report.line(for: $0[0].verdict, among: $0.map(\.verdict))
        }
        XCTAssertEqual(lines.map { $0.hasSuffix("two votes (The test keeps its points.)") }, [true, false, false])
    }

    func testOnlyTheTestsOfTheCitedRequirementLoseTheirPoints() {
        let rubric = Rubric(
            lab: "Lab9Sample", buildsOn: [.kit],
            requirements: [
                Requirement("9A.1", "One vote a term.", kinds: [.votedTwice], isGeneral: true, tests: ["testVotes"]),
                Requirement("9A.2", "Also after a crash.", kinds: [.votedTwice], tests: ["testCrashes"]),
            ])
        var finding = Self.precursor
        finding.isOfRule = true
        let judge = Judge(test: "Lab9ATests.T/testCrashes", rubric: rubric, profile: .standard)
        XCTAssertEqual(judge.cost(ofPrecursor: finding), .cap)
        XCTAssertEqual(judge.cost(ofPrecursor: finding.citing("9A.2")), .capAndPoints)
        let general = Judge(test: "Lab9ATests.T/testVotes", rubric: rubric, profile: .standard)
        XCTAssertEqual(general.cost(ofPrecursor: finding.citing("9A.2")), .capAndPoints)
    }

    func testOnePrecursorDoesNotHideAnother() {
        func result(of test: String) -> RunResult {
            let judge = Judge(test: "Lab9ATests.T/\(test)", rubric: .sample, profile: .standard)
            let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9), judge: judge) { cluster in
                cluster.world.violate(LabFailure(.stateOutsideDisk, message: "a static variable"))
                try await cluster.world.sleep(for: .seconds(1))
                cluster.world.violate(Self.precursor)
            }
            return Series(retries: false) { _ in scenario }.run(seed: 1)
        }
        XCTAssertTrue(result(of: "testPlain").earnsPoints)
        let result = result(of: "testNew")
        XCTAssertFalse(result.earnsPoints)
        XCTAssertEqual(
            [result.failure?.kind, result.restOfTest?.finding?.failure.kind], [.stateOutsideDisk, .votedTwice])
        XCTAssertNil(result.harm)
    }

    func testAddedTestLosesPointsForTheRequirementThatItNames() {
        var finding = Self.precursor
        finding.isOfRule = true
        func judge(naming numbers: [String]) -> Judge {
            var judge = Judge(test: "Lab9AExam.T/testA", rubric: .sample, profile: .standard)
            judge.namedRequirements = numbers
            return judge
        }
        XCTAssertEqual(judge(naming: []).cost(ofPrecursor: finding), .cap)
        XCTAssertEqual(judge(naming: ["9A.10"]).cost(ofPrecursor: finding), .capAndPoints)
        let own = LabFailure(.init(rawValue: "lostWrite"), message: "")
        XCTAssertEqual(judge(naming: ["9A.10"]).cite(own).citation.requirement, "9A.10")
        XCTAssertEqual(
            ["9A.10", "9A.1", "9A.99"].map { judge(naming: [$0]).mistakeInNames == nil }, [true, false, false])
    }

    func testSummaryNamesLaterHarm() {
        var entry = Gradebook.Entry(test: "Lab9ATests.T/testPlain", points: 100)
        entry.add(run { _ in throw LabFailure(.init(harm: "twoLeaders"), message: "two leaders") }.verdict)
        let text = Summary(entries: [entry], seeds: 1).text ?? ""
        XCTAssert(text.contains("Harm followed in 1 test: twoLeaders."), text)
    }

    func testHarmlessViolationFailsTestAndCapsLabScore() throws {
        var entry = Gradebook.Entry(test: "Lab9ATests.T/testPlain", points: 100)
        entry.add(run().verdict)
        let text = Summary(entries: [entry], seeds: 1).text ?? ""
        XCTAssert(text.contains("Lab9A: 85 of 100 points, 0 of 1 test"), text)
        let line = try JSONDecoder().decode(
            ResultLine.self, from: ResultsFile.line(for: run().verdict, test: "T", points: 1))
        XCTAssertEqual([line.passed, line.earnsPoints], [false, true])
    }

    func testHarmlessViolationLosesPointsInTargetedTestOrStrictProfile() {
        XCTAssertFalse(run("testNew").earnsPoints)
        XCTAssertFalse(run(in: .strict).earnsPoints)
    }

    func testLaterFailureLosesPointsAndIsReportedAfterFirstViolation() {
        for name in [Profile.standard, .mit] {
            for kind in [LabFailure.Kind.applyMismatch, .noLeader] {
                let result = run(in: name) { _ in throw LabFailure(kind, message: "later") }
                XCTAssertFalse(result.earnsPoints)
                let text = FailureReport(of: result, test: "T").text
                XCTAssert(text.hasPrefix("T failed: votedTwice") && text.contains("points for \(kind.rawValue)"), text)
            }
        }
    }

    func testScenarioExpectationsStillApplyAfterHarmlessViolation() {
        XCTAssertFalse(run(then: { _ in throw Self.precursor }).earnsPoints)
        XCTAssertFalse(run(in: .mit) { try $0.report(Self.precursor) }.earnsPoints)
        XCTAssertFalse(run("testSpeed") { try $0.report(LabFailure(.tooSlow, message: "")) }.earnsPoints)
    }

    func testHarmlessViolationIsOnlyAWarningInMITProfile() {
        let result = run(in: .mit)
        XCTAssertNil(result.failure)
        XCTAssertEqual(result.warnings.map(\.citation.kind), ["votedTwice"])
    }
}
