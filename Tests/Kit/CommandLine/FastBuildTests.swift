import Experiments
import GradePolicy
import XCTest

@testable import CommandSupport
@testable import StudentCommands

/// The fast build only saves time. If the builds disagree, the ordinary build's result counts.
final class FastBuildTests: XCTestCase {
    private let test = "Lab2ATests.ElectionTests/testReElection"
    private let pass = Outcome(failure: nil, digest: "a")
    private let failure = Outcome(failure: Outcome.Failure(rule: "twoLeaders", message: ""), digest: "b")

    func testFastBuildIsUsedOnlyForLongJobs() {
        XCTAssertTrue(FastBuild.pays(forRunsOf: 3600))
        XCTAssertFalse(FastBuild.pays(forRunsOf: 1200))
        XCTAssertTrue(FastBuild.pays(forRunsOf: 120, solutions: 30))
        XCTAssertFalse(FastBuild.pays(forRunsOf: 10, solutions: 3000))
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
}
