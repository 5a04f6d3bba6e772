import Foundation
import LabKit
import XCTest

@testable import Lab2RaftRules
@testable import SimulatedWorld

/// A vote or commit that looks unsafe is excused only if the disk holds a log entry, such as a no-op, that the server
/// does not report.
final class HiddenEntriesTests: XCTestCase {
    private struct Entry: Encodable {
        let term: Int
        let command: [UInt8] = [2, 4]
    }

    private struct Saved: Encodable {
        let log: [Entry]
        /// A decoy: the checker must not mistake these numbers for the terms of a log that ends in a no-op.
        let nextIndex: [Int] = [2, 4]

        init(_ terms: [Int]) { log = terms.map { Entry(term: $0) } }
    }

    /// The terms of the entries on each server's disk.
    private var disks: [[Int]] = [[], [], []]
    private var savesJSON: Bool = false

    /// The warnings and the violation that some steps cause.
    private func findings(_ steps: (inout Story) throws -> Void) -> [LabFailure.Kind?] {
        var story: Story = Story()
        var kinds: [LabFailure.Kind?] = []
        story.cluster.hiddenEntries.didExcuse = { kinds.append($0.kind) }
        story.cluster.hiddenEntries.savedState = { [self] server in
            let saved: Saved = Saved(disks[server])
            let bytes: [UInt8]? = try? savesJSON ? Array(JSONEncoder().encode(saved)) : WireEncoder().encode(saved)
            return Block(bytes: bytes ?? [])
        }
        do { try steps(&story) } catch { kinds.append((error as? LabFailure)?.kind) }
        return kinds
    }

    /// Step (c) of Figure 8: S0 leads term 4 and commits an entry of term 2, while S2 has one of term 3.
    private func commit(leader: [Int], follower: [Int]) -> [LabFailure.Kind?] {
        disks = [leader, follower, [3]]
        return findings { story in
            try story.step(2, term: 3, log: [3])
            try story.elect(0, voters: [1], term: 4, log: [2])
            try story.step(0, .leader, term: 4, vote: 0, log: [2], commit: 1)
        }
    }

    /// S1 votes for S0, which led term 2 and reports a shorter log.
    private func vote(whenAsking: [Int], whenGranted: [Int]) -> [LabFailure.Kind?] {
        findings { story in
            try story.elect(0, voters: [2], term: 2, log: [1])
            try story.step(2, .candidate, term: 3, vote: 2, log: [1])
            disks[0] = whenAsking
            try story.step(0, .candidate, term: 4, vote: 0, log: [1])
            disks[0] = whenGranted
            try story.step(1, term: 2, log: [1, 1])
            try story.step(1, term: 4, vote: 0, log: [1, 1])
        }
    }

    func testNoOpOnQuorumExcusesCommitWithWarning() {
        XCTAssertEqual(commit(leader: [2, 2, 4], follower: [2, 2, 4]), [.extraEntry])
        savesJSON = true
        XCTAssertEqual(commit(leader: [2, 2, 4], follower: [2, 2, 4]), [.extraEntry])
    }

    func testNoOpOnLeaderAloneDoesNotExcuseCommit() {
        XCTAssertEqual(commit(leader: [2, 2, 4], follower: [2, 2]), [.committedOldTerm])
    }

    func testSavedNextIndexDoesNotExcuseCommit() {
        XCTAssertEqual(commit(leader: [2], follower: [2]), [.committedOldTerm])
    }

    func testListWithoutReportedEntriesDoesNotExcuseCommit() {
        XCTAssertEqual(commit(leader: [4], follower: [4]), [.committedOldTerm])
    }

    func testHiddenNoOpJustifiesVoteOnlyIfSavedBeforeRequestVote() {
        XCTAssertEqual(vote(whenAsking: [1, 2], whenGranted: [1]), [.extraEntry])
        XCTAssertEqual(vote(whenAsking: [1], whenGranted: [1, 2]), [.votedForOutdated])
    }

    func testEntryOfTermWithoutLeaderDoesNotExcuseVote() {
        XCTAssertEqual(vote(whenAsking: [1, 3], whenGranted: [1, 3]), [.votedForOutdated])
    }
}
