import XCTest

@testable import MaintainerCommands

final class FreshSeedsTests: XCTestCase {
    private func batches(scripted: Int, searches: [String]) -> [FreshSeeds.Batch] {
        var seeds = FreshSeeds(for: (0..<scripted).map { "t\($0)" } + searches, searches: searches, from: 5003)
        return (0..<100).map { _ in
            let batch = seeds.next()
            seeds.didSpend(1, on: batch)
            return batch
        }
    }

    func testSearchesGetMostOfTheTimeAndNoRunIsRepeated() {
        let all = batches(scripted: 20, searches: ["a", "b", "c"])
        XCTAssertEqual(all.count(where: \.isSearch), 80)
        let runs = all.flatMap { batch in batch.tests.map { "\($0) \(batch.seed)" } }
        XCTAssertEqual(Set(runs).count, runs.count)
        XCTAssertEqual(runs.count { $0.hasSuffix(" 5003") }, 23)
        XCTAssertEqual(all.map(\.seed).min(), 5003)
    }

    func testSeedsAdvanceWithOnlyScriptedOrOnlySearchTests() {
        XCTAssertEqual(batches(scripted: 5, searches: []).last?.seed, 5102)
        XCTAssertEqual(batches(scripted: 0, searches: ["a"]).last?.seed, 5102)
    }
}
