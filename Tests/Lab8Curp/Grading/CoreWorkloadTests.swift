import Lab8CurpGrading
import Simulation
import XCTest

@testable import Lab8CurpGrading

/// Compares the generated requests with YCSB's published keys and distributions.
final class CoreWorkloadTests: XCTestCase {
    /// These are the first keys that YCSB's load phase inserts.
    func testKeysMatchYCSB() {
        XCTAssertEqual(
            (0..<3).map(CoreWorkload.key),
            ["user6284781860667377211", "user8517097267634966620", "user1820151046732198393"])
    }

    /// The n-th number is drawn with a probability proportional to 1 / n^0.99.
    func testZipfianFrequenciesMatchFormula() {
        var random = SeededGenerator(seed: 8)
        let draws = 200_000
        var counts: [Int: Int] = [:]
        for _ in 0..<draws {
            counts[Zipfian.popular.number(Double.random(in: 0..<1, using: &random)), default: 0] += 1
        }
        for number in 0..<2 {
            let expected = Double(draws) / pow(Double(number + 1), 0.99) / 26.469_028
            XCTAssertEqual(Double(counts[number, default: 0]), expected, accuracy: 5 * expected.squareRoot())
        }
        // The generator (Gray's algorithm) is exact only for the first two numbers. The combined frequency of the first
        // thousand is off by a few per cent.
        let expected = (1...1000).reduce(0) { $0 + 1 / pow(Double($1), 0.99) } / 26.469_028
        let found = Double(counts.filter { $0.key < 1000 }.reduce(0) { $0 + $1.value }) / Double(draws)
        XCTAssertEqual(found, expected, accuracy: 0.02)
    }

    /// Half of A's requests are writes, one in twenty of B's, and none of C's.
    func testWriteFractionMatchesEachWorkload() {
        for (workload, share) in [(CoreWorkload.a(.uniform), 0.5), (.b(.zipfian), 0.05), (.c(.uniform), 0)] {
            var random = SeededGenerator(seed: 8)
            let writes = (0..<20_000).count { _ in !workload.next(using: &random).isRead }
            XCTAssertEqual(Double(writes) / 20_000, share, accuracy: 0.012, workload.name)
        }
    }

    /// Every record is requested, and only the Zipfian distribution is skewed.
    func testAllRecordsAreRequestedAndOnlyZipfianIsSkewed() {
        for distribution in CoreWorkload.Distribution.allCases {
            var random = SeededGenerator(seed: 8)
            var counts: [String: Int] = [:]
            for _ in 0..<100_000 {
                counts[CoreWorkload.c(distribution, records: 100).next(using: &random).key, default: 0] += 1
            }
            XCTAssertEqual(counts.count, 100)
            let most = Double(counts.values.max() ?? 0) / 1000
            XCTAssert(distribution == .uniform ? most < 1.2 : most > 3.5, "\(distribution): \(most) times the mean")
        }
    }
}
