import Experiments
import XCTest

final class ProportionTests: XCTestCase {
    /// The expected values come from R's `prop.test(…, correct = FALSE)`, which computes the Wilson interval.
    func testIntervalMatchesWilsonScoreInterval() {
        let known: [(hits: Int, runs: Int, least: Double, most: Double)] = [
            (0, 10, 0, 0.2775), (1, 10, 0.0179, 0.4042), (5, 10, 0.2366, 0.7634), (10, 10, 0.7225, 1),
            (15, 148, 0.0624, 0.1605),
        ]
        for (hits, runs, least, most) in known {
            let interval = Proportion(hits: hits, runs: runs).interval
            XCTAssertEqual(interval.lowerBound, least, accuracy: 0.00005, "\(hits) of \(runs)")
            XCTAssertEqual(interval.upperBound, most, accuracy: 0.00005, "\(hits) of \(runs)")
        }
    }

    func testIntervalWithoutRunsIsZeroToOne() { XCTAssertEqual(Proportion().interval, 0...1) }

    /// If the true proportion is 2 %, about 95 % of all samples have an interval that contains it.
    func testIntervalHas95PercentCoverage() {
        let runs = 500
        let share = 0.02
        var probability = pow(1 - share, Double(runs))
        var held = 0.0
        for hits in 0...runs {
            if Proportion(hits: hits, runs: runs).interval.contains(share) { held += probability }
            probability *= Double(runs - hits) / Double(hits + 1) * share / (1 - share)
        }
        XCTAssertEqual(held, 0.95, accuracy: 0.02)
    }

    func testIntervalIsFormattedWithTwoDigits() {
        XCTAssertEqual(Proportion(hits: 0, runs: 2000).words, "0 to 0.19 %")
        XCTAssertEqual(Proportion(hits: 3, runs: 2000).words, "0.05 to 0.44 %")
        XCTAssertEqual(Proportion(hits: 50, runs: 61).words, "71 to 90 %")
        XCTAssertEqual(Proportion(hits: 61, runs: 61).words, "94 to 100 %")
    }
}
