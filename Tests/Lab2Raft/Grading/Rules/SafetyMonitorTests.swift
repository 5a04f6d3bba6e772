import XCTest

@testable import Lab2RaftGrading
@testable import Lab2RaftRules

/// Checks that no invariant is missing from the monitor's explicit lists of observers for each event.
final class SafetyMonitorTests: XCTestCase {
    func testEachInvariantReceivesTheEventsItObserves() {
        let monitor = SafetyMonitor(names: ["S0", "S1", "S2"], stage: .persistence)
        func names(_ rules: [any Rule], where isWanted: (any Rule) -> Bool = { _ in true }) -> Set<String> {
            Set(rules.filter(isWanted).map { "\(type(of: $0))" })
        }
        let rules = monitor.rules
        XCTAssertEqual(names(monitor.startRules), names(rules) { $0 is any StartRule })
        XCTAssertEqual(names(monitor.requestRules), names(rules) { $0 is any RequestRule })
        XCTAssertEqual(names(monitor.replyRules), names(rules) { $0 is any ReplyRule })
        XCTAssertEqual(names(monitor.changeRules), names(rules) { $0 is any ChangeRule })
        XCTAssertEqual(names(monitor.waitingRules), names(rules) { $0 is any WaitingRule })
        XCTAssertEqual(names(monitor.submissionRules), names(rules) { $0 is any SubmissionRule })
        XCTAssertEqual(names(monitor.applyRules), names(rules) { $0 is any ApplyRule })
    }
}
