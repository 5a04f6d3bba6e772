import XCTest

@testable import Lab2Raft

/// Section 5.2: how candidates win and lose elections.
final class CandidateTests: XCTestCase {
    /// Section 5.2: "To begin an election, a follower increments its current term and transitions to candidate state.
    /// It then votes for itself and issues RequestVote RPCs".
    func testElectionIncrementsTermAndRequestsVotes() {
        var core = RaftCore.follower(2, of: 5, term: 4, votedFor: 1, log: [1, 3, 3])
        let request = core.standForElection()
        XCTAssertEqual(core.persistent.currentTerm, 5)
        XCTAssertEqual(core.persistent.votedFor, 2)
        XCTAssertEqual(core.role, .candidate(votes: [2]))
        XCTAssertTrue(core.effects.mustSave)
        XCTAssertEqual(request?.term, 5)
        XCTAssertEqual(request?.candidateID, 2)
        XCTAssertEqual(request?.lastLogIndex, 3)
        XCTAssertEqual(request?.lastLogTerm, 3)
    }

    /// Figure 2, "Rules for Servers: Candidates": a candidate whose election was split starts a new one, in a new term,
    /// and the votes of the old one don't count in it.
    func testSplitElectionIsFollowedByAnother() {
        var core = RaftCore.candidate(of: 5, term: 4)
        core.receiveVote(from: 1)
        XCTAssertEqual(core.standForElection()?.term, 5)
        XCTAssertEqual(core.role, .candidate(votes: [0]))
        core.receiveVote(from: 2)
        XCTAssertTrue(core.isCandidate, "one old vote, one new and its own are no majority of five")
        core.receiveVote(from: 3)
        XCTAssertTrue(core.isLeader)
    }

    /// Figure 2: only followers and candidates have an election time-out.
    func testLeaderStartsNoElection() {
        var core = RaftCore.leader(term: 4)
        XCTAssertNil(core.standForElection())
        XCTAssertEqual(core.term, 4)
        XCTAssertTrue(core.isLeader)
    }

    /// Section 5.2: "A candidate wins an election if it receives votes from a majority of the servers in the full
    /// cluster for the same term." One vote fewer is not enough, even if it is exactly half.
    func testMajorityWins() {
        for (size, needed) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (6, 4), (7, 4)] {
            var core = RaftCore.candidate(of: size, term: 1)
            for peer in 1..<max(needed, 1) {
                XCTAssertFalse(core.isLeader, "\(peer) of \(size)")
                core.receiveVote(from: peer)
            }
            XCTAssertTrue(core.isLeader, "\(needed) of \(size)")
        }
    }

    /// Only the vote that completes the majority starts the heartbeats.
    func testWinningVoteStartsHeartbeatsOnce() {
        var core = RaftCore.candidate(of: 5, term: 1)
        let yes = RequestVote.Reply(term: 1, voteGranted: true)
        let wins = (1...4).map { peer in
            core.effects = Effects()
            core.receive(yes, to: voteRequest(term: 1, from: 0), from: peer)
            return core.effects.startsHeartbeats
        }
        XCTAssertEqual(wins, [false, true, false, false])
    }

    /// Section 5.2: refusals aren't votes, and the same vote counts once, however often its reply arrives.
    func testRefusalsAndDuplicatesAreNotCounted() {
        var core = RaftCore.candidate(of: 5, term: 1)
        for peer in 1...4 { core.receiveVote(from: peer, granted: false) }
        XCTAssertTrue(core.isCandidate)
        for _ in 1...4 { core.receiveVote(from: 1) }
        XCTAssertTrue(core.isCandidate)
        core.receiveVote(from: 2)
        XCTAssertTrue(core.isLeader)
    }

    /// Section 5.2, "for the same term": a vote for an earlier candidacy comes too late.
    func testVotesOfAnEarlierTermAreNotCounted() {
        var core = RaftCore.candidate(of: 3, term: 4)
        core.receiveVote(from: 1, askedIn: 3)
        XCTAssertEqual(core.role, .candidate(votes: [0]))
        core.receiveVote(from: 1, askedIn: 4)
        XCTAssertTrue(core.isLeader)
    }

    /// A vote that arrives after the election neither elects the loser nor resets the winner's follower progress.
    func testVotesAfterTheElectionChangeNothing() {
        var loser = RaftCore.candidate(of: 3, term: 4)
        _ = loser.answer(heartbeat(term: 4))
        loser.receiveVote(from: 2)
        XCTAssertTrue(loser.isFollower)

        var winner = RaftCore.leader(of: 5, term: 4, log: [1])
        winner.receiveSuccess(upTo: 1, from: 1)
        let before = winner.role
        winner.receiveVote(from: 4)
        XCTAssertEqual(winner.role, before)
    }

    /// Section 5.2: a candidate that receives a request from a leader of the same or a newer term steps down; "if the
    /// term in the RPC is smaller than the candidate's current term, then the candidate rejects the RPC and continues".
    func testCandidateStepsDownForALegitimateLeader() {
        for (leaderTerm, stepsDown) in [(3, false), (4, true), (5, true)] {
            var core = RaftCore.candidate(term: 4)
            _ = core.answer(heartbeat(term: leaderTerm))
            XCTAssertEqual(core.isFollower, stepsDown, "a leader of term \(leaderTerm)")
            XCTAssertEqual(core.effects.restartsElectionTimer, stepsDown, "a leader of term \(leaderTerm)")
        }
    }

    /// A candidate steps down even if the leader's request fails the consistency check.
    func testCandidateStepsDownDespiteLogMismatch() {
        var core = RaftCore.candidate(term: 4)
        let reply = core.answer(heartbeat(term: 4, previous: 9, of: 3))
        XCTAssertFalse(reply.success)
        XCTAssertTrue(core.effects.restartsElectionTimer)
        XCTAssertTrue(core.isFollower)
    }

    /// Figure 2, "Volatile state on leaders: reinitialized after election": a new leader resets `nextIndex` and
    /// `matchIndex`, because their values from an earlier term may be stale.
    func testNewLeaderResetsFollowerProgress() {
        var core = RaftCore.leader(of: 3, term: 4, log: [1, 2])
        core.receiveSuccess(upTo: 2, from: 1)
        core.receiveRefusal(after: 2, index: 1, from: 2)
        _ = core.answer(heartbeat(term: 5))
        core.startElection()
        core.receiveVote(from: 2)
        XCTAssertTrue(core.isLeader)
        for peer in 1...2 {
            XCTAssertEqual(core.progress(of: peer)?.nextIndex, 3)
            XCTAssertEqual(core.progress(of: peer)?.matchIndex, 0)
        }
    }

    /// Section 5.2: a single server is a majority, both for elections and for commits.
    func testSingleServerElectsItselfAndCommits() {
        var core = RaftCore.follower(of: 1, term: 0)
        XCTAssertNil(core.append([1]), "not before it is elected")
        core.startElection()
        XCTAssertTrue(core.isLeader)
        XCTAssertEqual(core.append([1]), 1)
        XCTAssertEqual(core.append([2]), 2)
        XCTAssertEqual(core.commitIndex, 2)
        XCTAssertEqual(core.applyAll(), [1, 2])
    }

    /// Section 5.4.2 in a cluster of one: even there, entries of an older term are committed only with an entry of the
    /// current term.
    func testRestartedSingleServerCommitsOnlyWithCurrentTermEntry() {
        var core = RaftCore.follower(of: 1, term: 3, log: [1, 3])
        core.startElection()
        XCTAssertEqual(core.commitIndex, 0)
        _ = core.append([1])
        XCTAssertEqual(core.commitIndex, 3)
    }
}
