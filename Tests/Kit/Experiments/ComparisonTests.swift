import Experiments
import XCTest

final class ComparisonTests: XCTestCase {
    private let yardstick = Yardstick(
        subject: "a cluster",
        figures: [
            .init("commit", "ms", grain: 5, hasTail: true), .init("crowd", "ms", grain: 20),
            .init("requests", "", grain: 20),
        ],
        reasons: [
            .init(["commit"], and: ["crowd"], "it waits.", section: "5.3", file: "A.swift"),
            .init(["crowd", "requests"], "one by one.", section: "5.3", file: "B.swift"),
            .init(["requests"], "too many.", section: "5.3", file: "C.swift"),
            .init(["crowd"], "slow.", section: "5.3", file: "D.swift"),
        ])

    private func compare(_ commit: Double, _ crowd: Double, _ requests: Double) -> Comparison {
        func measured(_ commit: Double, _ crowd: Double, _ requests: Double) -> Measured {
            Measured(by: yardstick, samples: ["commit": [commit], "crowd": [crowd], "requests": [requests]])
        }
        return Comparison(of: measured(commit, crowd, requests), with: measured(10, 20, 8))
    }

    func testFirstMatchingCauseCoversDependentMetrics() {
        XCTAssertEqual(compare(60, 200, 8).findings.map(\.sentence), ["it waits."])
        XCTAssertEqual(compare(60, 200, 8).findings.first?.figures, ["commit", "crowd"])
        XCTAssertEqual(compare(10, 1000, 400).findings.map(\.sentence), ["one by one."])
        XCTAssertEqual(compare(10, 20, 400).findings.map(\.sentence), ["too many."])
        XCTAssertEqual(compare(10, 200, 8).findings.map(\.sentence), ["slow."])
        XCTAssertEqual(compare(60, 1000, 400).findings.map(\.sentence), ["it waits.", "too many."])
    }

    func testSmallDifferencesAreNotReported() {
        XCTAssert(compare(10, 20, 8).findings.isEmpty)
        XCTAssert(compare(14, 29, 12).findings.isEmpty, "less than half as much again")
        XCTAssert(compare(14, 39, 27).findings.isEmpty, "more than that, but next to nothing")
        XCTAssert(compare(1, 2, 1).findings.isEmpty, "better")
    }

    func testTailLatencyHasItsOwnRow() {
        let samples = (1...200).map { $0 > 196 ? 100.0 : 10 }
        let mine = Measured(by: yardstick, samples: ["commit": samples])
        let other = Measured(by: yardstick, samples: ["commit": [10]])
        let rows = Comparison(of: mine, with: other).rows
        XCTAssertEqual(rows.map(\.learner), [10, 100, nil, nil])
        XCTAssertEqual(rows.map(\.isWorse), [false, true, false, false])
        XCTAssertEqual(Comparison(of: mine, with: other).findings.map(\.sentence), ["it waits."])
    }

    func testMissingMetricCountsAsWorseWithoutExplanation() {
        let other = Measured(by: yardstick, samples: ["crowd": [20]])
        let mine = Measured(by: yardstick, samples: [:])
        let comparison = Comparison(of: mine, with: other)
        XCTAssertEqual(comparison.rows.map(\.isWorse), [false, false, true, false])
        XCTAssert(comparison.findings.isEmpty)
    }
}
