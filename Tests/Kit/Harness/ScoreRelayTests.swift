import Foundation
import XCTest

@testable import Harness
@testable import HarnessCore

/// Tests how the results of several test executables are combined into one score.
final class ScoreRelayTests: XCTestCase {
    private let file = URL(fileURLWithPath: temporaryPath())

    override func tearDown() { try? FileManager.default.removeItem(at: file) }

    private func relay(_ target: String, among targets: Set<String> = ["A", "B", "C"], session: String = "1")
        -> ScoreRelay
    {
        ScoreRelay(target: target, among: targets, session: session, file: file)
    }

    private func run(_ target: String, isFinished: Bool = true) {
        let relay = relay(target)
        XCTAssertFalse(relay.isLast)
        relay.save(relay.earlierEntries + [.init(test: "\(target).T/test", points: 1)], isFinished: isFinished)
    }

    func testLastRunnerSeesAllEarlierResults() {
        run("C")
        run("A")
        XCTAssert(relay("B").isLast && relay("B").isComplete)
        XCTAssertEqual(relay("B").earlierEntries.map(\.test), ["C.T/test", "A.T/test"])
    }

    func testACrashLeavesTheScoreIncomplete() {
        run("A", isFinished: false)
        run("B")
        XCTAssert(relay("C").isLast)
        XCTAssertFalse(relay("C").isComplete)
    }

    func testNewTestSessionDiscardsEarlierResults() {
        run("A")
        XCTAssertEqual(relay("B", session: "2").earlierEntries.count, 0)
        XCTAssertEqual(relay("B", among: ["B"]).earlierEntries.count, 0)
    }
}
