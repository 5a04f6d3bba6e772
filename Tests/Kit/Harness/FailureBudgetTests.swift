import Foundation
import XCTest

@testable import Harness
@testable import HarnessCore

final class FailureBudgetTests: XCTestCase {
    /// Returns how many of these runs execute before the failure budget is spent.
    private func made(of kinds: [LabFailure.Kind], steps: Int = 1, isGraded: Bool) throws -> Int {
        let order = try JSONDecoder().decode(RunOrder.self, from: Data(#"{"seeds":[1],"proofs":{}}"#.utf8))
        let variables = isGraded ? ["LAB_FAILURES": "1"] : [:]
        var budget = FailureBudget(in: try LabEnvironment(variables, order: isGraded ? order : nil))
        let last = kinds.firstIndex { kind in
            var result = sampleVerdict(failure: LabFailure(kind, message: "It failed."))
            result.statistics.steps = steps
            return budget.isSpent(after: result)
        }
        return last.map { $0 + 1 } ?? kinds.count
    }

    func testGradingContinuesAfterStallUntilSafetyViolation() throws {
        let kinds: [LabFailure.Kind] = [.noLeader, .noLeader, .applyMismatch, .noLeader]
        XCTAssertEqual(try made(of: kinds, isGraded: true), 3)
    }

    func testHarmlessPrecursorDoesNotSpendTheBudget() throws {
        var result = sampleVerdict(failure: LabFailure(.votedTwice, message: "It failed."))
        result.statistics.steps = 1_000_000
        result.restOfTest = RestOfTest(cost: .cap, digest: "")
        var budget = FailureBudget(in: try LabEnvironment([:]))
        XCTAssertFalse(budget.isSpent(after: result))
    }

    func testGradedAndLocalRunsStopAfterThreeLongStalls() throws {
        let kinds = [LabFailure.Kind](repeating: .noLeader, count: 10)
        XCTAssertEqual(try made(of: kinds, steps: 40_000, isGraded: true), 3)
        XCTAssertEqual(try made(of: kinds, steps: 40_000, isGraded: false), 3)
    }
}
