import LinearizabilitySearch
import Sampling
import XCTest

@testable import LinearizabilityCore

/// The search gives up at a violation without backtracking through the whole history.
final class DeadEndTests: XCTestCase {
    func testAnImpatientSearchStopsWhereAFullOneDoes() {
        var shortcuts = 0
        let seeds = sampleSize(400, of: 10_000)
        for seed in 1...seeds {
            let operations = RandomHistory(
                dice: Dice(seed: UInt64(seed)), clients: 4 + seed % 5, operations: 250, lies: 100,
                crashes: [25, 100, .max][seed % 3]
            ).register(values: 2 + seed % 4)
            func search(patience: Int) -> (rank: Int?, left: Int) {
                var history = NumberedHistory(operations, CompareAndSetRegister())
                var search = Search(history)
                search.patience = patience
                var steps = Int.max
                guard case .none(_, let rank) = search.run(&history.transitions, steps: &steps) else { return (nil, 0) }
                return (rank, steps)
            }
            let full = search(patience: .max)
            let impatient = search(patience: 1)
            XCTAssertEqual(impatient.rank, full.rank, "seed \(seed)")
            if impatient.left > full.left { shortcuts += 1 }
        }
        XCTAssertGreaterThan(shortcuts, seeds / 20)
    }

    func testALateViolationNeedsFewMoreStepsThanAValidHistory() throws {
        var history = RandomHistory(dice: Dice(seed: 1), clients: 8, operations: 20_000, lies: .max, crashes: .max)
            .register(values: 5)
        var left = Int.max
        guard case .linearizable = try check(history, CompareAndSetRegister(), steps: &left) else { return XCTFail() }
        history += [
            RegisterEntry(client: 0, input: .write(1), output: .done, call: 1_000_000, end: 1_000_001),
            RegisterEntry(client: 0, input: .read, output: .value(2), call: 1_000_002, end: 1_000_003),
        ]
        let verdict = try check(history, CompareAndSetRegister(), budget: 2 * (.max - left))
        guard case .notLinearizable(let evidence) = verdict else { return XCTFail("\(verdict.word)") }
        XCTAssertEqual(evidence.core, [20_000, 20_001])
        XCTAssertTrue(hasValidPrefix(evidence, of: history, CompareAndSetRegister()))
    }
}
