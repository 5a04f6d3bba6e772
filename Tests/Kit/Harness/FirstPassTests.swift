import BuildLayout
import XCTest

@testable import Harness

/// Which findings end `labs test` after one seed. Tests/Project/Programs/programs.sh runs the pass itself.
final class FirstPassTests: XCTestCase {
    func testOnlyUnsafeBehaviourStallsAndCrashesAreDecisive() {
        let rows: [(String, Severity, Bool)] = [
            ("twoLeaders", .safety, true), ("noLeader", .liveness, true), ("crashed", .liveness, true),
            ("tooManyRPCs", .efficiency, false), ("nondeterminism", .liveness, false),
            (Citation.notJudgedKind, .liveness, false),
        ]
        for (kind, severity, isDecisive) in rows {
            let citation = Citation(kind: kind, severity: severity, requirement: nil, sentence: nil)
            XCTAssertEqual(FirstPass.isDecisive(citation), isDecisive, kind)
        }
        XCTAssertFalse(FirstPass.isDecisive(nil))
    }

    func testTimeLeftFollowsThePaceSoFar() {
        func text(_ remaining: Double) -> String? {
            TimeLeft(done: 2, remaining: remaining, after: .seconds(20))?.description
        }
        XCTAssertEqual(text(4), "about 40 s left")
        XCTAssertEqual(text(18), "about 3 min left")
        XCTAssertEqual(text(1080), "about 3 h left")
        XCTAssertNil(TimeLeft(done: 0, remaining: 5, after: .seconds(20)))
    }
}
