import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

final class TermExchangeTests: XCTestCase {
    func testReportIgnoredNewerTermInReply() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(2, term: 3)
        story.answer(from: 2, term: 3, to: 0)
        for _ in 0..<5 { try story.step(0, .leader, term: 1, vote: 0, log: [1]) }
        assertViolates(
            .termIgnored, nodes: [0, 2], term: 1, section: "5.1",
            says: [
                "S0 is still a leader in term 1, though S2, which had reached term 3, replied to it",
                "the current term of its sender",
            ]
        ) { try story.step(0, .leader, term: 1, vote: 0, log: [1, 1]) }
    }

    func testAStaleReplyMayBeDiscarded() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(2, term: 3)
        story.answer(from: 2, term: 3, to: 0, askedAgo: .milliseconds(250))
        for _ in 0..<5 { try story.step(0, .leader, term: 1, vote: 0) }
    }

    /// A paused server handles a reply only when it resumes.
    func testPausedServerMayAdoptTermLate() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        try story.step(2, term: 3)
        story.answer(from: 2, term: 3, to: 0)
        for _ in 0..<5 { try story.step(2, term: 3) }
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.step(0, term: 3, log: [1])
    }

    func testTheReplyOfARemovedServerMayBeIgnored() throws {
        var story = Story()
        try story.elect(0, voters: [1], term: 1)
        story.cluster.electorate = Voters([0, 1])
        try story.step(2, term: 3)
        story.answer(from: 2, term: 3, to: 0)
        for _ in 0..<5 { try story.step(0, .leader, term: 1, vote: 0) }
    }

    func testAcceptNewerTermAdoptedFromReply() throws {
        var story = Story()
        try story.step(2, term: 3)
        story.answer(from: 2, term: 3, to: 0)
        for _ in 0..<3 { try story.step(0, term: 3) }
    }

    func testRestartedServerNeedNotAdoptTermOfEarlierReply() throws {
        var story = Story()
        story.answer(from: 2, term: 3, to: 0)
        try story.step(0, term: 0, isRestart: true)
        for vote in 0..<3 { try story.step(0, term: 1 + vote) }
    }
}
