import LabKit
import XCTest

@testable import Lab2Raft

/// Section 7: a snapshot replaces a prefix of the log.
final class SnapshotTests: XCTestCase {
    /// A follower whose service has applied `count` entries.
    private func follower(log terms: [Int], applied count: Int) -> RaftCore {
        var core = RaftCore.follower(term: terms.last ?? 0, log: terms)
        _ = core.answer(heartbeat(term: core.term, previous: terms.count, of: terms.last ?? 0, commit: count))
        XCTAssertEqual(core.applyAll().count, count)
        return core
    }

    private func install(term: Int, index: Int, of entryTerm: Int) -> InstallSnapshot {
        InstallSnapshot(term: term, leaderID: 1, lastIncludedIndex: index, lastIncludedTerm: entryTerm, data: [8])
    }

    func testCompactionKeepsIndexesAndTerms() {
        var core = follower(log: [1, 1, 2, 2, 3], applied: 4)
        core.compact(upTo: 3, into: [3])
        XCTAssertEqual(core.log.terms, [2, 3])
        XCTAssertEqual(core.log.lastIndex, 5)
        XCTAssertEqual(core.log.term(at: 3), 2)
        XCTAssertEqual(core.log.term(at: 4), 2)
        XCTAssertNil(core.log.term(at: 2))
        for (index, why) in [(3, "the same again"), (2, "an older one"), (5, "what the service has not applied")] {
            core.compact(upTo: index, into: [9])
            XCTAssertEqual(core.log.snapshotIndex, 3, why)
            XCTAssertEqual(core.snapshot, [3], why)
        }
    }

    func testHeartbeatsResendSnapshotOnlyIfSmall() {
        for (size, copies) in [(1 << 20, 3), (1 << 20 + 1, 1)] {
            var core = RaftCore.leader(term: 1)
            _ = core.append([1])
            core.receiveSuccess(upTo: 1, from: 1)
            _ = core.applyAll()
            core.compact(upTo: 1, into: [UInt8](repeating: 0, count: size))
            core.effects = Effects()
            for _ in 0..<3 { core.sendHeartbeats() }
            XCTAssertEqual([1, 2].map { peer in core.effects.requests.count { $0.peer == peer } }, [3, copies])
            // A lost snapshot is sent again.
            core.receive(nil, to: install(term: 1, index: 1, of: 1), number: copies, from: 2)
            XCTAssertNotNil(core.nextRequest(to: 2))
        }
    }

    func testARestartBeginsAtTheSnapshot() {
        var core = follower(log: [1, 1, 2], applied: 3)
        core.compact(upTo: 2, into: [7])
        var restarted = RaftCore(me: 0, peerCount: 3, restored: core.persistent, snapshot: core.snapshot)
        XCTAssertEqual(restarted.commitIndex, 2)
        XCTAssertEqual(restarted.nextToApply(), .snapshot(index: 2, term: 1, bytes: [7]))
        XCTAssertNil(restarted.nextToApply())
    }

    /// Figure 13, step 6: entries after the snapshot are kept if the log has its last entry.
    func testInstallSnapshotKeepsMatchingSuffixOrDiscardsLog() {
        var same = RaftCore.follower(term: 3, log: [1, 1, 3])
        _ = same.answer(install(term: 3, index: 2, of: 1))
        XCTAssertEqual(same.log.terms, [3])
        XCTAssertEqual(same.commitIndex, 2)
        var other = RaftCore.follower(term: 3, log: [1, 1, 1])
        _ = other.answer(install(term: 3, index: 2, of: 2))
        XCTAssertEqual(other.log.terms, [])
        XCTAssertEqual(other.log.lastTerm, 2)
        var short = RaftCore.follower(term: 3, log: [1])
        _ = short.answer(install(term: 3, index: 7, of: 2))
        XCTAssertEqual(short.log.lastIndex, 7)
        XCTAssertEqual(short.nextToApply(), .snapshot(index: 7, term: 2, bytes: [8]))
    }

    func testAnOldSnapshotChangesNothing() {
        var core = follower(log: [1, 1, 2], applied: 3)
        let before = core.persistent
        core.effects = Effects()
        XCTAssertEqual(core.answer(install(term: 1, index: 9, of: 1)).term, 2)
        XCTAssertFalse(core.effects.restartsElectionTimer, "it is from a deposed leader")
        _ = core.answer(install(term: 2, index: 3, of: 2))
        XCTAssertTrue(core.effects.restartsElectionTimer, "it is late, but from the leader")
        XCTAssertFalse(core.effects.mustSaveSnapshot)
        XCTAssertFalse(core.effects.startsApplying)
        XCTAssertEqual(core.persistent, before)
    }

    /// A follower skips the entries that its snapshot covers, and appends the rest.
    func testAppendEntriesSkipsEntriesCoveredBySnapshot() {
        var core = follower(log: [1, 1, 2], applied: 3)
        core.compact(upTo: 3, into: [])
        let reply = core.answer(appendRequest(term: 2, previous: 1, of: 1, terms: [1, 2, 2]))
        XCTAssertTrue(reply.success)
        XCTAssertEqual(core.log.terms, [2])
        XCTAssertEqual(core.log.lastIndex, 4)
        let all = core.answer(appendRequest(term: 2, terms: [1, 1]))
        XCTAssertTrue(all.success)
        XCTAssertEqual(core.log.lastIndex, 4)
    }

    func testLeaderSendsSnapshotToFollowerMissingCompactedEntries() {
        var core = RaftCore.leader(term: 2, log: [])
        for number in 1...4 { XCTAssertEqual(core.append([UInt8(number)]), number) }
        core.receiveSuccess(upTo: 4, from: 1)
        XCTAssertEqual(core.applyAll(), [1, 2, 3, 4])
        core.compact(upTo: 3, into: [7])
        guard case .snapshot(let request, let number)? = core.nextRequest(to: 2) else {
            return XCTFail("it can send no entries that it doesn't have")
        }
        XCTAssertEqual(request.lastIncludedIndex, 3)
        XCTAssertEqual(request.lastIncludedTerm, 2)
        XCTAssertEqual(request.data, [7])
        XCTAssertEqual(core.appendEntries(for: 1)?.entries, [], "it lacks nothing")
        core.receive(InstallSnapshot.Reply(term: 2), to: request, number: number, from: 2)
        XCTAssertEqual(core.appendEntries(for: 2)?.prevLogIndex, 3)
        XCTAssertEqual(core.progress(of: 2)?.matchIndex, 3)
    }

    func testSnapshotAndCompactedLogAreSavedAtomically() {
        let platform = MemoryPlatform()
        var durable = DurableCore(me: 0, peerCount: 3, disk: Node(platform: platform).disk)
        _ = durable.step { $0.answer(appendRequest(term: 1, terms: [1, 1, 1])) }
        _ = durable.step { $0.answer(heartbeat(term: 1, previous: 3, of: 1, commit: 3)) }
        _ = durable.step { $0.applyAll() }
        let saves = platform.saves
        _ = durable.step { $0.compact(upTo: 2, into: [5]) }
        XCTAssertEqual(platform.saves, saves + 1)
        XCTAssertEqual(Node(platform: platform).disk.snapshot, [5])
        _ = durable.step { $0.compact(upTo: 2, into: [6]) }
        XCTAssertEqual(Node(platform: platform).disk.snapshot, [5], "an older one is not saved")
    }
}
