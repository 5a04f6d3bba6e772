import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The hints that a report adds about possible causes of a failure.
final class HintTests: XCTestCase {
    /// Even a correct server can miss a request just after it starts, so a single miss produces no hint.
    func testRepeatedlyUnhandledRequestsProduceHint() {
        let once = runOnce(ServesNothing.self) { try await $0.agree(on: "abc", servers: 3, retry: false) }
        XCTAssertEqual(once.evidence.hints, [])
        let result = runOnce(ServesNothing.self) { try await $0.agree(on: "abc", servers: 3, retry: true) }
        XCTAssertEqual(result.failure?.kind, .noAgreement)
        XCTAssertEqual(
            result.evidence.hints,
            [
                """
                a server received CopyLog but has no handler for it, so the caller gets no reply. Call \
                node.serve(CopyLog.self) { … } at the start of run().
                """
            ])
    }

    func testCrashBeforeAnySaveProducesHint() {
        let result = runOnce(Good.self) { cluster in
            cluster.crash(1)
            cluster.crash(2)
            throw LabFailure(.testError, message: "made up")
        }
        XCTAssertEqual(result.evidence.hints.count, 2)
        XCTAssert(result.evidence.hints[0].contains("when S1 crashed, no server had saved anything on its disk yet"))
    }

    func testCrashAfterSaveProducesNoHint() {
        let result = runOnce(SavesItsNumber.self) { cluster in
            try await cluster.sleep(for: .seconds(1))
            cluster.crash(1)
            throw LabFailure(.testError, message: "made up")
        }
        XCTAssertEqual(result.evidence.hints, [])
    }

    func testPassingRunHasNoHints() {
        XCTAssertEqual(runOnce(Good.self) { $0.crash(1) }.evidence.hints, [])
    }
}

private actor ServesNothing: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func run() async throws {}
}

private actor SavesItsNumber: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }
    func run() async throws { node.disk.save(site.me) }
}
