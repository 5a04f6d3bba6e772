import Harness
import LabKit
import XCTest

@testable import Lab7MembershipGrading

/// The membership invariants on a series of states of S0, which is the only voter at first.
final class MembershipRulesTests: XCTestCase {
    private let world: World = World(seed: 1, timeLimit: .seconds(1))
    private let first: Membership = Membership(voters: .majority([0]))
    private var observed: MembershipRules.ObservedState?
    private var log: [Int] = []
    private var found: [LabFailure.Kind] = []
    private lazy var rules: MembershipRules = MembershipRules(first: first, in: world) { [unowned self] _ in
        observed
    } logTerm: { [unowned self] _, index in
        log.indices.contains(index - 1) && index >= observed?.state.snapshotIndex ?? 0 ? log[index - 1] : nil
    }

    override func setUp() {
        world.findings.ruling = { [unowned self] failure, _ in
            found.append(failure.kind)
            return .ignored
        }
    }

    /// Gives S0 a state in term 2.
    private func set(_ role: Role = .leader, log: [Int], commit: Int, snapshot: Int = 0, _ entry: MembershipEntry) {
        self.log = log
        let state = RaftState(
            role: role, term: 2, votedFor: 0, lastIndex: log.count, lastTerm: log.last ?? 0, commitIndex: commit,
            snapshotIndex: snapshot)
        observed = MembershipRules.ObservedState(state: state, entry: entry)
    }

    /// A commit within `start` happens between two inspections. The membership checker notices it only because Raft's
    /// invariants call `isQuorum`.
    func testMembershipCommittedBetweenStepsIsTrackedAfterSnapshot() {
        let entry = MembershipEntry(index: 2, membership: Membership(voters: first.voters, learners: [1]))
        set(log: [1, 1], commit: 1, entry)
        rules.look(at: 0)
        set(log: [1, 1, 2], commit: 3, entry)
        XCTAssert(rules.isQuorum(for: 0) { $0 == 0 })
        set(log: [1, 1, 2], commit: 3, snapshot: 3, entry)
        rules.look(at: 0)
        XCTAssertEqual(found, [])
        set(log: [1, 1, 2], commit: 3, snapshot: 3, MembershipEntry(index: 0, membership: first))
        rules.look(at: 0)
        XCTAssertEqual(found, [.wrongMembership])
    }
}
