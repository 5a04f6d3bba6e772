import LabKit
import LabRPC
import Simulation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// A scripted history of a cluster, which passes each server's state to a monitor after every step.
struct Story {
    private let monitor: SafetyMonitor
    private var time = VirtualTime.zero
    /// The servers that were seen before.
    private var known: Set<Int> = []
    /// The time from one step to the next.
    var pace = Duration.milliseconds(100)

    init(servers: Int = 3, stage: Stage = .persistence, checks: SafetyChecks = .all) {
        monitor = SafetyMonitor(names: (0..<servers).map { "S\($0)" }, stage: stage, checks: checks)
    }

    /// Reports a server's state after a step; `log` has the terms of its entries. A server's first step counts as a
    /// restart, so that a story can begin in any state.
    mutating func step(
        _ server: Int, _ role: Role = .follower, term: Int, vote: Int? = nil, log: [Int] = [], commit: Int = 0,
        isRestart: Bool = false, handling request: Request? = nil
    ) throws {
        time += pace
        let isRestart = isRestart || known.insert(server).inserted
        try monitor.look(
            at: server, Self.state(role, term, vote, log, commit), isRestart: isRestart, time: time,
            handling: request
        ) { log.indices.contains($0 - 1) ? log[$0 - 1] : nil }
    }

    /// A server starts on a new disk.
    mutating func begin(_ server: Int, _ role: Role = .follower, term: Int, log: [Int] = [], commit: Int = 0) throws {
        known.insert(server)
        cluster.newServer = server
        try step(server, role, term: term, log: log, commit: commit)
        start(server)
    }

    /// A server wins an election with the votes of others, which have the same log.
    mutating func elect(_ server: Int, voters: [Int], term: Int, log: [Int] = []) throws {
        try step(server, .candidate, term: term, vote: server, log: log)
        for voter in voters { try step(voter, term: term, vote: server, log: log) }
        try step(server, .leader, term: term, vote: server, log: log)
    }

    /// From now on, minor violations (slips) are passed to `take` instead of being thrown.
    func tolerateSlips(_ take: @escaping (LabFailure) -> Void) { monitor.didSlip = take }

    func takeHints(_ take: @escaping (String) -> Void) { monitor.cluster.hint = take }

    var cluster: ClusterView { monitor.cluster }

    /// A server sends a request.
    func send(_ request: Request) {
        monitor.willSend(LeavingMessage(request.method, arguments: request.arguments), from: request.sender)
    }

    mutating func start(_ server: Int) { monitor.serverDidStart(server, time: time) }

    /// A server replies to a request, either at once or after `deferReply`.
    mutating func reply(_ server: Int, handledSince step: Int = 0) {
        monitor.didAnswer(server, time: time)
        monitor.didSend(LeavingMessage(Question.self, arguments: [], handledSince: step), from: server)
    }

    mutating func deferReply(_ server: Int, since step: Int) { monitor.didDeferReply(server, since: step) }

    /// A reply arrives from a server that was in `term`.
    mutating func answer(from other: Int, term: Int, to server: Int, askedAgo: Duration = .zero) {
        monitor.replyDidArrive(at: server, from: other, term: term, asked: .zero + (time - .zero - askedAgo))
    }

    /// Reports the state that a server would restore if it restarted now.
    func trial(_ server: Int, term: Int, vote: Int? = nil, log: [Int] = []) throws {
        try monitor.checkTrial(of: server, Self.state(.follower, term, vote, log, 0)) {
            log.indices.contains($0 - 1) ? log[$0 - 1] : nil
        }
    }

    mutating func submit(_ command: String, to server: Int, index: Int, term: Int) throws {
        let submission = Submission(index: index, term: term, isLeader: true)
        try monitor.didSubmit(Array(command.utf8), to: server, submission)
    }

    mutating func apply(_ command: String, on server: Int, index: Int, term: Int) throws {
        try monitor.didApply(Array(command.utf8), index: index, term: term, by: server)
    }

    private static func state(_ role: Role, _ term: Int, _ vote: Int?, _ log: [Int], _ commit: Int) -> RaftState {
        RaftState(
            role: role, term: term, votedFor: vote, lastIndex: log.count, lastTerm: log.last ?? 0, commitIndex: commit)
    }
}

private enum Question: LabRPC.Method {
    static var name: String { "Question" }
    static func describe(arguments: [UInt8]) -> String { "" }
    static func describe(reply: [UInt8]) -> String { "" }
}

/// Asserts that the last steps of a story throw exactly this failure.
func assertViolates(
    _ kind: LabFailure.Kind, nodes: [Int], term: Int?, index: Int? = nil, section: String, says words: [String],
    file: StaticString = #filePath, line: UInt = #line, _ end: () throws -> Void
) {
    XCTAssertThrowsError(try end(), file: file, line: line) { error in
        guard let failure = error as? LabFailure else { return XCTFail("\(error)", file: file, line: line) }
        XCTAssertEqual(failure.kind.rawValue, kind.rawValue, failure.message, file: file, line: line)
        XCTAssertEqual(failure.nodes, nodes, "nodes", file: file, line: line)
        XCTAssertEqual(failure.term, term, "term", file: file, line: line)
        XCTAssertEqual(failure.index, index, "index", file: file, line: line)
        XCTAssertEqual(failure.section, section, "section", file: file, line: line)
        let text = failure.message + " " + (failure.question ?? "")
        XCTAssertNotNil(failure.question, file: file, line: line)
        for word in words {
            XCTAssert(text.contains(word), "'\(word)' is not in: \(text)", file: file, line: line)
        }
    }
}

extension SafetyMonitor {
    /// Names the servers S0, S1 and so on.
    convenience init(size: Int, stage: Stage) { self.init(names: (0..<size).map { "S\($0)" }, stage: stage) }
}

extension VirtualTime {
    /// One second after the beginning of a run.
    static let second = zero + .seconds(1)
}
