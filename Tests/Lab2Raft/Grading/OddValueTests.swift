import Lab2Raft
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// No number that a server reports traps the graders, or the replays that explain a failure.
final class OddValueTests: XCTestCase {
    private func failure(_ field: Field, _ value: Int, afterRestart: Bool = false) -> LabFailure? {
        let scenario = Scenario(
            RaftCluster<OddRaft>.self, .init(servers: 3, stage: .persistence), timeLimit: .seconds(60),
            judge: Judge(test: "Hidden.Odd/testValues", rubric: RaftCluster<OddRaft>.rubric, profile: .standard)
        ) { cluster in
            replacement = afterRestart ? nil : (field, value)
            cluster.snapshotInterval = 2
            for command in ["a", "b", "c"] { try await cluster.agree(on: command, servers: 3, retry: true) }
            replacement = (field, value)
            for server in 0..<3 { cluster.restart(server) }
            try await cluster.agree(on: "d", servers: 3, retry: true)
        }
        let series = Series(retries: false) { _ in
            replacement = nil
            return scenario
        }
        let result = series.run(seed: 1)
        if result.failure != nil { XCTAssertNil(Explainer(series: series).explain(result).note, "\(field) \(value)") }
        return result.failure
    }

    func testEveryOddNumberGetsAVerdict() {
        for field in Field.allCases {
            for value in [.min, -1, 99, .max] {
                for afterRestart in [false, true] {
                    let failure = failure(field, value, afterRestart: afterRestart)
                    // Only reports read `nextIndexes()`, and a follower's index is -1 in Go.
                    if [.nextIndex, .refusedIndex].contains(field) { XCTAssertNil(failure) }
                    if [.votedFor, .lastIndex].contains(field) { XCTAssertNotNil(failure, "\(field) \(value)") }
                }
            }
        }
    }

    func testVoteForNoServerIsAMisuseThatNamesTheRemedy() throws {
        let failure = try XCTUnwrap(failure(.votedFor, -1))
        XCTAssertEqual(failure.kind, .misuse)
        XCTAssert(failure.message.contains("inspect() reports -1 as votedFor; no vote is nil"), failure.message)
    }
}

private enum Field: CaseIterable {
    case term, votedFor, lastIndex, lastTerm, commitIndex, snapshotIndex, logTerm, nextIndex
    case startedIndex, refusedIndex, appliedIndex, appliedTerm

    func callAsFunction(_ value: Int) -> Int { replacement.flatMap { $0 == self ? $1 : nil } ?? value }
}

/// Used on the run's thread only, which is the test's own.
nonisolated(unsafe) private var replacement: (Field, Int)?

/// The reference, with one field of its results replaced. Both actors share a node, so they never run concurrently.
private actor OddRaft: RaftPeer {
    nonisolated let node: Node
    private let raft: Raft

    init(node: Node, peers: [Peer], me: Int, apply: @escaping Apply) {
        self.node = node
        raft = Raft(node: node, peers: peers, me: me) { message in
            switch message {
            case .command(let index, let term, let bytes):
                await apply(.command(index: Field.appliedIndex(index), term: Field.appliedTerm(term), bytes: bytes))
            case .snapshot(let index, let term, let bytes):
                await apply(.snapshot(index: Field.appliedIndex(index), term: Field.appliedTerm(term), bytes: bytes))
            }
        }
    }

    func run() async throws { try await raft.run() }
    func snapshot(upTo index: Int, state: [UInt8]) { raft.assumeIsolated { $0.snapshot(upTo: index, state: state) } }
    func status() -> (term: Int, isLeader: Bool) { (inspect().term, inspect().role == .leader) }
    func logTerm(at index: Int) -> Int? { raft.assumeIsolated { $0.logTerm(at: index) }.map { Field.logTerm($0) } }
    func nextIndexes() -> [Int]? { raft.assumeIsolated { $0.nextIndexes() }?.map { Field.nextIndex($0) } }

    func start(_ command: [UInt8]) -> Submission {
        var submission = raft.assumeIsolated { $0.start(command) }
        submission.index = (submission.isLeader ? Field.startedIndex : .refusedIndex)(submission.index)
        return submission
    }

    func inspect() -> RaftState {
        let state = raft.assumeIsolated { $0.inspect() }
        return RaftState(
            role: state.role, term: Field.term(state.term), votedFor: state.votedFor.map { Field.votedFor($0) },
            lastIndex: Field.lastIndex(state.lastIndex), lastTerm: Field.lastTerm(state.lastTerm),
            commitIndex: Field.commitIndex(state.commitIndex), snapshotIndex: Field.snapshotIndex(state.snapshotIndex))
    }
}
