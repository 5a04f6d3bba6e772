import Experiments
import Simulation
import XCTest

/// The search for the decisive step, on synthetic runs of 1,000 steps.
final class MomentSearchTests: XCTestCase {
    /// - Parameter share: the probability that a rerun fails if it diverges at a step.
    private func search(failingWith rule: String = "twoLeaders", share: @escaping (Int) -> Double) -> MomentSearch {
        let original = Outcome(failure: Outcome.Failure(rule: "twoLeaders", message: ""), steps: 1000)
        return MomentSearch(seed: 7, original: original) { experiments in
            experiments.map { experiment in
                var generator = SeededGenerator(seed: experiment.plan.turn?.seed ?? experiment.seed)
                let fails = Double(generator.next(below: 1000)) < 1000 * share(experiment.plan.turn?.step ?? 0)
                return Outcome(failure: fails ? Outcome.Failure(rule: rule, message: "") : nil, steps: 1000)
            }
        }
    }

    func testFindsStepThatMakesFailureInevitable() throws {
        for sealed in [1, 2, 83, 500, 777, 1000] {
            let finding = try search { $0 >= sealed ? 1 : 0.1 }.find()
            XCTAssertEqual(finding.seal.step, sealed - 1)
            XCTAssertEqual(finding.decisive?.step, sealed - 1)
            XCTAssertNil(finding.climb)
        }
    }

    /// A mistake in step 400 does no harm before step 900.
    func testDecisiveStepCanPrecedeInevitableFailure() throws {
        let finding = try search { $0 > 900 ? 1 : $0 > 400 ? 0.75 : 0 }.find()
        XCTAssertEqual(finding.climb?.step, 400)
        XCTAssertEqual(finding.seal.step, 900)
        XCTAssertEqual(finding.decisive?.step, 400)
    }

    func testNoStepIsDecisiveIfFailureRateRisesGradually() throws {
        XCTAssertNil(try search { Double($0) / 1000 }.find().decisive)
    }

    func testUnavoidableFailureHasNoDecisiveStep() throws {
        XCTAssertTrue(try search { _ in 1 }.failsWithEverySeed())
        XCTAssertFalse(try search { _ in 0.5 }.failsWithEverySeed())
        let finding = try search { _ in 1 }.find()
        XCTAssertEqual(finding.curve.map(\.share), Array(repeating: 1, count: finding.curve.count))
        XCTAssertNil(finding.decisive)
    }

    func testOtherKindsOfFailureDoNotCount() throws {
        let search = search(failingWith: "noLeader") { _ in 1 }
        XCTAssertFalse(try search.failsWithEverySeed())
        XCTAssertEqual(try search.find().curve.dropLast().map(\.failures).max(), 0)
    }
}
