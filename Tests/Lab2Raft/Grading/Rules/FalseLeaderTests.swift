import LabRPC
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// Only leaders may send heartbeats. The checker infers which request type is a heartbeat from its effects.
final class FalseLeaderTests: XCTestCase {
    /// S0 leads term 1, and has sent heartbeats to S1 and S2.
    private func story(heartbeats: Int = 5) throws -> Story {
        var story = Story()
        try story.elect(0, voters: [1, 2], term: 1)
        for _ in 0..<heartbeats {
            story.send(.heartbeat(from: 0, term: 1))
            try story.step(1, term: 1, vote: 0, handling: .heartbeat(from: 0, term: 1))
            try story.step(2, term: 1, vote: 0, handling: .heartbeat(from: 0, term: 1))
        }
        return story
    }

    func testAcceptHeartbeatFromLeaderOfTerm() throws {
        var story = try story()
        try story.step(1, .candidate, term: 2, vote: 1)
        try story.step(0, term: 2, vote: 1, handling: .vote(from: 1, term: 2))
        try story.step(1, .leader, term: 2, vote: 1)
        try story.step(2, term: 2, vote: 1, handling: .heartbeat(from: 1, term: 2))
    }

    func testRejectHeartbeatFromNonLeaderInNewerTerm() throws {
        var story = try story()
        try story.step(1, .candidate, term: 2, vote: 1)
        try story.step(0, term: 2, vote: 1, handling: .vote(from: 1, term: 2))
        assertViolates(
            .falseLeader, nodes: [0, 2], term: 2, section: "5.2",
            says: [
                "S0 sent AppendEntries in term 2, but was never the leader of that term", "S2 adopted term 2",
                "before you start the task",
            ]
        ) { try story.step(2, term: 2, handling: .heartbeat(from: 0, term: 2)) }
    }

    func testRejectHeartbeatFromNonLeaderToCandidate() throws {
        var story = try story()
        try story.step(1, .candidate, term: 2, vote: 1)
        try story.step(0, term: 2, vote: 1, handling: .vote(from: 1, term: 2))
        assertViolates(
            .falseLeader, nodes: [0, 1], term: 2, section: "5.2",
            says: ["S0 sent AppendEntries in term 2", "S1 was a candidate and became a follower because of"]
        ) { try story.step(1, term: 2, vote: 1, handling: .heartbeat(from: 0, term: 2)) }
    }

    /// If a stale request deposes a leader, the receiver is at fault, and another invariant reports it.
    func testBlameReceiverForObeyingStaleRequest() throws {
        var story = try story()
        try story.elect(1, voters: [2], term: 2)
        story.answer(from: 2, term: 2, to: 1)
        assertViolates(
            .leaderSteppedDown, nodes: [1, 0], term: 2, section: "5.1",
            says: ["S1 led term 2", "S1 was handling AppendEntries from S0"]
        ) { try story.step(1, term: 2, vote: 1, handling: .heartbeat(from: 0, term: 1)) }
    }

    func testARepeatedTimeoutNowIsNoHeartbeat() throws {
        var story = try story()
        var hints = [String]()
        story.takeHints { hints.append($0) }
        for _ in 0..<5 { try story.step(1, term: 1, vote: 0, handling: .answer(from: 0, term: 1)) }
        try story.step(1, .candidate, term: 2, vote: 1, handling: .answer(from: 0, term: 1))
        XCTAssertEqual(hints, [])
    }

    /// A request of the heartbeat's type but with different contents may not be a heartbeat, so it is no violation.
    func testDifferentRequestOfHeartbeatTypeIsOnlyAHint() throws {
        var story = try story()
        var hints = [String]()
        story.takeHints { hints.append($0) }
        try story.step(1, .candidate, term: 2, vote: 1)
        try story.step(0, term: 2, vote: 1, handling: .vote(from: 1, term: 2))
        var notice = Request.heartbeat(from: 0, term: 2)
        notice.arguments[1] = 1
        try story.step(2, term: 2, handling: notice)
        XCTAssertEqual(hints.map { $0.contains("S0 sent AppendEntries in term 2") }, [true])
    }

    func testIgnoreUnclassifiedRequestTypes() throws {
        var story = try story(heartbeats: 4)
        try story.step(1, .candidate, term: 2, vote: 1)
        try story.step(0, term: 2, vote: 1, handling: .vote(from: 1, term: 2))
        try story.step(2, term: 2, handling: .heartbeat(from: 0, term: 2))
    }

    /// A solution may use a single request type for votes and heartbeats.
    func testIgnoreRequestTypesThatWinVotes() throws {
        var story = Story()
        for server in 0...2 { try story.step(server, term: 0) }
        try story.step(0, .candidate, term: 1, vote: 0)
        for voter in 1...2 { try story.step(voter, term: 1, vote: 0, handling: .heartbeat(from: 0, term: 1)) }
        try story.step(0, .leader, term: 1, vote: 0)
        for _ in 0..<9 { try story.step(1, term: 1, vote: 0, handling: .heartbeat(from: 0, term: 1)) }
        try story.step(2, .candidate, term: 2, vote: 2)
        try story.step(1, term: 2, handling: .heartbeat(from: 2, term: 2))
    }

    /// If replies are sent as separate requests, both followers and leaders send them.
    func testIgnoreRequestTypesThatFollowersSend() throws {
        var story = Story()
        try story.elect(0, voters: [1, 2], term: 1)
        for _ in 0..<5 { try story.step(0, .leader, term: 1, vote: 0, handling: .answer(from: 1, term: 1)) }
        for _ in 0..<5 { try story.step(1, term: 1, vote: 0, handling: .answer(from: 0, term: 1)) }
        try story.step(2, .candidate, term: 2, vote: 2)
        try story.step(1, term: 2, handling: .answer(from: 2, term: 2))
    }
}

extension Request {
    fileprivate static func heartbeat(from sender: Int, term: Int) -> Self {
        Self(sender: sender, method: AppendEntries.self, arguments: [UInt8(term), 0]) { [term] }
    }

    fileprivate static func answer(from sender: Int, term: Int) -> Self {
        Self(sender: sender, method: Answer.self) { [term] }
    }

    fileprivate static func vote(from sender: Int, term: Int) -> Self {
        Self(sender: sender, method: Vote.self) { [term] }
    }
}

private protocol Plain: LabRPC.Method {}

extension Plain {
    static var name: String { String(describing: Self.self) }
    static func describe(arguments: [UInt8]) -> String { "" }
    static func describe(reply: [UInt8]) -> String { "" }
}

private enum AppendEntries: Plain, LabelledMethod {
    static func terms(in arguments: [UInt8]) -> [Int] { [Int(arguments[0])] }
}

private enum Answer: Plain {}

private enum Vote: Plain {}
