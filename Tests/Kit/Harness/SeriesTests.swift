import Experiments
import XCTest

@testable import Harness
@testable import HarnessCore

final class SeriesTests: XCTestCase {
    private let runs = Counter()

    private func series(
        steps: Int = 0, retries: Bool = true, _ body: @escaping @Sendable (World, _ run: Int) async throws -> Void
    ) -> Series {
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9)) { [runs] cluster in
            runs.count += 1
            try await body(cluster.world, runs.count)
        }
        return Series(steps: steps, retries: retries) { _ in scenario }
    }

    func testExcuseInLaterRunOfSearchIsShownOnce() {
        let search = series(steps: 100) { world, run in
            if run > 1 { world.noteExcuse(LabFailure(.misuse, message: "excused")) }
            try await world.sleep(for: .seconds(1))
        }
        let result = search.run(seed: 1)
        XCTAssertNil(result.failure)
        XCTAssertEqual(result.warnings.map { $0.failure.message.hasSuffix("excused") }, [true])
    }

    func testReachedCoverageMarkNeedsNoRetry() {
        let result = series { world, _ in world.mark("it happens").reach() }.run(seed: 1)
        XCTAssertEqual(runs.count, 1)
        XCTAssertFalse(Report.passed([result.verdict], test: "T.C/test").contains("note"))
    }

    func testMissedCoverageMarkIsRetriedAndFirstRunIsReported() {
        let retried = series { world, run in
            world.mark("it happens").reach(if: run == 3)
            try await world.sleep(for: .seconds(run))
        }
        let result = retried.run(seed: 7)
        XCTAssertEqual(runs.count, 3)
        XCTAssertEqual(result.marks, ["it happens": true])
        XCTAssertEqual(result.seed, 7)
        XCTAssertEqual(result.virtualSeconds, 1)
    }

    func testUnreachedCoverageMarkIsNotedWithoutFailing() {
        let result = series { world, _ in _ = world.mark("it happens") }.run(seed: 1)
        XCTAssertEqual(runs.count, 5)
        XCTAssertNil(result.failure)
        XCTAssert(Report.passed([result.verdict], test: "T.C/test").hasSuffix("it happens"))
    }

    func testMissedCoverageMarkRunsOnceIfRetriesAreDisabled() {
        _ = series(retries: false) { world, _ in _ = world.mark("it happens") }.run(seed: 1)
        XCTAssertEqual(runs.count, 1)
    }

    func testSearchStopsWhenStepBudgetIsSpent() {
        let result = series(steps: 100) { world, _ in try await world.sleep(for: .seconds(1)) }.run(seed: 1)
        XCTAssertGreaterThanOrEqual(result.steps, 100)
        XCTAssertLessThan(result.steps - result.steps / runs.count, 100)
    }

    func testASeedHasItsRareFaultsBesidesItsOrdinaryRuns() {
        final class Runs: @unchecked Sendable { var all: [(seed: UInt64, fault: RareFault?)] = [] }
        func runs(of seed: UInt64, hasRareFaults: Bool) -> [(seed: UInt64, fault: RareFault?)] {
            let runs = Runs()
            let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(9)) {
                runs.all.append(($0.world.seed, $0.world.rareFault))
            }
            _ = Series(steps: 10, retries: false, hasRareFaults: hasRareFaults) { _ in scenario }.run(seed: seed)
            return runs.all
        }
        for seed: UInt64 in 1...100 {
            let (plain, all) = (runs(of: seed, hasRareFaults: false), runs(of: seed, hasRareFaults: true))
            XCTAssertEqual(all.prefix(plain.count).map(\.seed), plain.map(\.seed))
            XCTAssertEqual(all.count { $0.fault == nil }, plain.count)
            XCTAssert(all.contains { $0.fault == .lateLinks })
            if seed % 4 == 1 { XCTAssert(all.contains { $0.fault == .longOutage }) }
        }
    }

    func testFailureInLaterRunFailsSeedAndIsReproducible() throws {
        let search = series(steps: 10_000) { world, _ in
            if world.seed > 1, world.random(below: 10) == 0 { throw LabFailure(.testError, message: "planted") }
        }
        let result = search.run(seed: 1)
        XCTAssertEqual(result.failure?.message, "planted")
        XCTAssertEqual(result.seed, 1)

        var experiment = Experiment(seed: 1)
        XCTAssertNil(search.run(experiment).failure)
        experiment.isSeries = true
        let own = try XCTUnwrap(search.run(experiment).seed)
        XCTAssertEqual(search.run(Experiment(seed: own)).digest, result.digest)
    }
}
