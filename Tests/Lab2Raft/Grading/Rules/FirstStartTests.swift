import XCTest

@testable import Lab2RaftRules
@testable import SimulatedWorld

/// What real libraries do when they start, and the mistakes that look like it.
final class FirstStartTests: XCTestCase {
    private func kind(_ body: (inout Story) throws -> Void, servers: Int = 3) -> String? {
        var story = Story(servers: servers)
        story.pace = .milliseconds(1)
        do { try body(&story) } catch { return (error as? LabFailure)?.kind.rawValue }
        return nil
    }

    func testOnlyASoleVoterMayLeadAtOnce() {
        let unrecorded: (inout Story) throws -> Void = { try $0.begin(0, .leader, term: 1) }
        let early: (inout Story) throws -> Void = {
            try $0.begin(0, term: 0)
            try $0.step(0, .candidate, term: 1, vote: 0)
        }
        XCTAssertNil(kind(unrecorded, servers: 1))
        XCTAssertNil(kind(early, servers: 1))
        XCTAssertNil(kind({ try $0.begin(0, .leader, term: 2, log: [1, 2], commit: 1) }, servers: 1))
        let resumed: (inout Story) throws -> Void = {
            try $0.step(0, term: 1, isRestart: true)
            try $0.step(0, .leader, term: 1)
        }
        XCTAssertNil(kind(resumed, servers: 1))
        XCTAssertEqual(kind(unrecorded, servers: 2), "unelectedLeader")
        XCTAssertEqual(kind(early, servers: 2), "electionTooSoon")
    }

    func testASoleVoterMayReuseOnlyAnIndexThatACrashHasFreed() {
        for (crashes, commit) in [(true, 0), (false, 0), (true, 1)] {
            let reuse: (inout Story) throws -> Void = { story in
                try story.begin(0, .leader, term: 1)
                try story.step(0, .leader, term: 1, log: [1], commit: commit)
                try story.submit("a", to: 0, index: 1, term: 1)
                if crashes { story.cluster.noteCrash(of: 0) }
                try story.submit("b", to: 0, index: 1, term: 1)
            }
            XCTAssertEqual(kind(reuse, servers: 1), crashes && commit == 0 ? nil : "wrongSubmission")
        }
    }

    func testServersMayBeginWithTheSameCommittedEntries() {
        for term in [0, 1] {
            XCTAssertNil(
                kind { story in
                    for server in 0..<3 { try story.begin(server, term: term, log: [term], commit: 1) }
                })
        }
    }

    func testOtherEntriesWithoutALeaderAreForeign() {
        XCTAssertEqual(kind { try $0.begin(0, term: 1, log: [1]) }, "foreignEntry")
        XCTAssertEqual(kind { try $0.begin(0, term: 0, log: [0]) }, "foreignEntry")
        for first in [[], [1, 1]] {
            let found = kind {
                try $0.begin(0, term: 1, log: first, commit: first.count)
                try $0.begin(1, term: 1, log: [1], commit: 1)
            }
            XCTAssertEqual(found, "foreignEntry")
        }
        let later = kind {
            try $0.begin(0, term: 0)
            try $0.step(0, term: 1, log: [1], commit: 1)
        }
        XCTAssertEqual(later, "foreignEntry")
    }

    func testALeaderMustHaveTheInitialEntries() {
        let found = kind { story in
            try story.begin(0, term: 1, log: [1], commit: 1)
            for server in [1, 2] { try story.begin(server, term: 1) }
            story.pace = .seconds(1)
            try story.elect(1, voters: [2], term: 2)
        }
        XCTAssertEqual(found, "incompleteLeader")
    }
}
