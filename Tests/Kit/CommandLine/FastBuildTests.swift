import Experiments
import GradePolicy
import XCTest

@testable import CommandSupport
@testable import Grading
@testable import StudentCommands

/// The fast build only saves time. If the builds disagree, the ordinary build's result counts.
final class FastBuildTests: XCTestCase {
    private let test = "Lab2ATests.ElectionTests/testReElection"
    private let pass = Outcome(failure: nil, digest: "a")
    private let failure = Outcome(failure: Outcome.Failure(rule: "twoLeaders", message: ""), digest: "b")

    func testFastBuildIsUsedOnlyForLongJobsFromVersion3() {
        XCTAssertTrue(FastBuild.pays(forRunsOf: 3600, hasKit: false))
        XCTAssertFalse(FastBuild.pays(forRunsOf: 240, hasKit: false))
        XCTAssertTrue(FastBuild.pays(forRunsOf: 240, hasKit: true))
        XCTAssertTrue(FastBuild.pays(forRunsOf: 120, solutions: 30, hasKit: false))
        XCTAssertFalse(FastBuild.pays(forRunsOf: 10, solutions: 3000, hasKit: true))
    }

    func testOrdinaryBuildRerunsAllFailuresAndSomePasses() {
        let graders = FastGraders(bundle: "")
        let repeated = (1...150 as ClosedRange<UInt64>).filter { seed in
            let outcome = seed == 7 ? failure : pass
            var isRepeated = false
            _ = graders.outcome(of: test, seed: seed) {
                outcome
            } ordinary: {
                isRepeated = true
                return outcome
            }
            return isRepeated
        }
        XCTAssertEqual(repeated, [1, 7, 101])
        XCTAssertNil(graders.disagreement)
    }

    func testAfterADisagreementOnlyTheOrdinaryBuildRuns() {
        for (fast, ordinary) in [(failure, pass), (pass, failure), (pass, Outcome(failure: nil, digest: "c"))] {
            let graders = FastGraders(bundle: "")
            XCTAssertEqual(
                graders.outcome(of: test, seed: 42, fast: { fast }, ordinary: { ordinary }).digest, ordinary.digest)
            XCTAssert(graders.disagreement?.contains("testReElection with seed 0x2a") == true)
            XCTAssertEqual(graders.outcome(of: test, seed: 43, fast: { failure }, ordinary: { pass }).digest, "a")
        }
    }

    func testOrdinaryBuildMustConfirmSubmissionFailures() {
        func result(_ message: String?, _ digests: [UInt64: String]) -> TestResult {
            let failure = message.map { Ledger.Failure(kind: "noLeader", message: $0, question: nil, section: nil) }
            return TestResult(passes: digests.count, seeds: 2, failure, digests: digests)
        }
        let fast = ["a": result(nil, [1: "x", 2: "y"]), "b": result("fast", [1: "z"])]
        let merged = Confirmation.merging(["b": result("ordinary", [1: "z"])], into: fast)
        XCTAssertEqual(merged, ["a": result(nil, [1: "x", 2: "y"]), "b": result("ordinary", [1: "z"])])
        XCTAssertNil(Confirmation.merging(["b": result(nil, [1: "z", 2: "w"])], into: fast))
        XCTAssertNil(Confirmation.merging(["b": result("ordinary", [1: "other"])], into: fast))
    }
}
