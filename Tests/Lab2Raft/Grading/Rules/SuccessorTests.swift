import LabRPC
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// Leadership transfer: a leader may tell another server to start an election at once.
final class SuccessorTests: XCTestCase {
    /// S0 leads term 1 and has sent heartbeats to S2. S1 has just restarted.
    private func story() throws -> Story {
        var story = Story()
        story.pace = .milliseconds(30)
        try story.elect(0, voters: [1, 2], term: 1)
        for _ in 0..<5 { try story.step(2, term: 1, vote: 0, handling: .of(Heartbeat.self)) }
        story.start(1)
        return story
    }

    func testAcceptImmediateElectionOnTimeoutNow() throws {
        var story = try story()
        try story.step(1, .candidate, term: 2, vote: 1, handling: .of(TimeoutNow.self))
    }

    func testAcceptElectionShortlyAfterTimeoutNow() throws {
        var story = try story()
        try story.step(1, term: 1, vote: 0, handling: .of(TimeoutNow.self))
        try story.step(1, .candidate, term: 2, vote: 1)
    }

    func testReportElectionRightAfterHeartbeat() throws {
        var story = try story()
        try story.step(1, term: 1, vote: 0, handling: .of(Heartbeat.self))
        story.reply(1)
        assertViolates(
            .electionTooSoon, nodes: [1], term: 2, section: "5.2",
            says: ["only 30 ms after it received a request from the leader of its term"]
        ) { try story.step(1, .candidate, term: 2, vote: 1) }
    }

    /// Until a server replies to a heartbeat, the heartbeat may still be queued, so an election is no violation.
    func testQueuedHeartbeatNeedNotResetTimer() throws {
        var story = try story()
        for _ in 0..<4 { try story.step(2, term: 1, vote: 0, handling: .of(Heartbeat.self)) }
        try story.step(1, term: 1, vote: 0, handling: .of(Heartbeat.self))
        try story.step(1, .candidate, term: 2, vote: 1)
    }

    /// A leader may confirm its leadership with requests that are not heartbeats.
    func testLeadershipCheckNeedNotResetTimer() throws {
        var story = try story()
        try story.step(0, .leader, term: 1, vote: 0, log: [1])
        try story.step(2, term: 1, vote: 0, log: [1], handling: .of(Heartbeat.self))
        for _ in 0..<5 { try story.step(2, term: 1, vote: 0, log: [1], handling: .of(Question.self)) }
        try story.step(1, term: 1, vote: 0, handling: .of(Question.self))
        story.reply(1)
        try story.step(1, .candidate, term: 2, vote: 1)
    }
}

extension Request {
    /// A request that S0 sends in term 1.
    fileprivate static func of(_ method: any LabRPC.Method.Type) -> Self { Self(sender: 0, method: method) { [1] } }
}

private enum Heartbeat: LabRPC.Method {
    static var name: String { "Heartbeat" }
    static func describe(arguments: [UInt8]) -> String { "" }
    static func describe(reply: [UInt8]) -> String { "" }
}

private enum Question: LabRPC.Method {
    static var name: String { "Question" }
    static func describe(arguments: [UInt8]) -> String { "" }
    static func describe(reply: [UInt8]) -> String { "" }
}

private enum TimeoutNow: LabRPC.Method {
    static var name: String { "TimeoutNow" }
    static func describe(arguments: [UInt8]) -> String { "" }
    static func describe(reply: [UInt8]) -> String { "" }
}
