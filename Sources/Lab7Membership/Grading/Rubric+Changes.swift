import Harness
import Lab2RaftGrading

extension Rubric {
    /// Lab 7A: arbitrary membership changes.
    static let changeRequirements: [Requirement] = [
        Requirement(
            "7A.1",
            """
            While a quorum of the last membership can communicate, a leader is elected, commands are committed, and \
            all voters and learners apply them (tests wait at least 3 s).
            """,
            kinds: [.noLeader, .noAgreement], isGeneral: true,
            tests: ["testAllServersAreReplaced", "testManyGroupsTogether", "testTheLeaderCrashesOnTheWay"]),
        Requirement(
            "7A.2",
            """
            A server always uses the last membership in its log or snapshot, committed or not, even after entries are \
            removed and after a restart (section 6).
            """,
            kinds: [.wrongMembership], isGeneral: true,
            tests: [
                "testAChangeIsTakenBack", "testTwoMembershipsAtOneIndex", "testOneOfTwoChangesStays",
                "testALateRequest", "testManyChangesAreMissed", "testASnapshotTellsTheMembers",
                "testASnapshotTakesAChangeBack", "testTheMembersBeforeASnapshot", "testTheMembersAfterASnapshot",
                "testAVoteInASnapshot",
            ]),
        Requirement(
            "7A.3",
            """
            Every election and every commit needs a quorum of that membership, in which learners do not count, nor \
            does a leader without a vote.
            """,
            kinds: [.committedTooEarly, .unexpectedCommit, .unelectedLeader], isGeneral: true,
            tests: ["testAllServersAreReplaced", "testALearner", "testTheLeaderIsRemoved"]),
        Requirement(
            "7A.4",
            """
            `propose` appends every valid membership within 2 s, and within 50 ms if nothing remains to be committed \
            and no new voter lags.
            """,
            kinds: [.wrongProposalAnswer], isGeneral: true, tests: ["testWhichStepsAreCoherent", "testTheWayBack"]),
        Requirement(
            "7A.5",
            "A leader appends a membership only when the previous one is committed.",
            kinds: [.twoChanges], isGeneral: true, tests: ["testNoWayBackYet"]),
        Requirement(
            "7A.6",
            "A leader appends a membership only after it has committed an entry of its own term.",
            kinds: [.changedTooSoon], isGeneral: true,
            tests: ["testTwoLeadersWithOtherPlans", "testTwoLeadersAndSingleServers"]),
        Requirement(
            "7A.7",
            """
            A leader appends a membership only if each of its quorums shares a server with each quorum of the previous \
            one.
            """,
            kinds: [.incoherentChange], isGeneral: true, tests: ["testWhichStepsAreCoherent"]),
        Requirement(
            "7A.8",
            """
            `propose(_:after:)` refuses a proposal that does not name the leader's last membership, so that no change \
            is silently undone.
            """,
            kinds: [.changeOverwritten], isGeneral: true, tests: ["testTwoAdministrators", "testAChangeIsTakenBack"]),
        Requirement(
            "7A.9",
            "When `propose` refuses, it gives the first reason that applies, in the order of `ProposalAnswer`.",
            kinds: [.wrongRefusalReason], isGeneral: true, tests: ["testNoWayBackYet"]),
        Requirement(
            "7A.10",
            "`propose` gives a learner a vote if and only if it lacks at most 100 entries.",
            kinds: [.lagMisjudged], isGeneral: true, tests: ["testWhoLacksEntries"]),
        Requirement(
            "7A.11",
            """
            A leader forgets the progress of a server that was removed and ignores its late replies, so a server that \
            returns with an empty disk gets no vote while it lacks over 100 entries.
            """,
            kinds: [.lagMisjudged], tests: ["testALostDisk", "testALostSnapshot"]),
        Requirement(
            "7A.12",
            """
            A server grants votes even if its own log gives it or the candidate none, so a new membership can elect a \
            leader and commit (tests wait at least 3 s).
            """,
            kinds: [.noLeader, .noAgreement],
            tests: [
                "testNewVotersDoNotKnowYet", "testOnlyTheNewVoterKnows", "testACandidateIsAStranger",
                "testARemovedServerIsNeeded",
            ]),
        Requirement(
            "7A.13",
            """
            A server without a vote starts no election, unless it has just lost its vote and does not know whether \
            that is committed.
            """,
            kinds: [.candidateWithoutVote], isGeneral: true, tests: ["testTheFirstLearner"]),
        Requirement(
            "7A.14",
            """
            A server that has just lost its vote keeps starting elections until that is committed, even after a \
            restart, because it may have the longest log (tests wait at least 3 s, and 30 s after the restart).
            """,
            kinds: [.noLeader, .noAgreement], tests: ["testOldVotersAreStillNeeded", "testTheLeaderBecomesALearner"]),
        Requirement(
            "7A.15",
            """
            A leader that is losing its vote accepts commands until it steps down, and never refuses them for 2 s on \
            end.
            """,
            kinds: [.refusedWhileLeaving], isGeneral: true, tests: ["testTheLeaderIsRemoved"]),
        Requirement(
            "7A.16",
            """
            A leader commits the membership that takes its vote away (tests wait at least 2 s), even if it was elected \
            without a vote and no client writes, and then steps down within 5 s.
            """,
            kinds: [.goalNotReached],
            tests: ["testTheLeaderIsRemoved", "testTheLeaderBecomesALearner", "testOldVotersAreStillNeeded"]),
        Requirement(
            "7A.17",
            """
            Unless its goal names that server, a leader does not keep sending requests to one that was never a member, \
            or whose removal both have known for over a second.
            """,
            kinds: [.outsiderDisturbed], isGeneral: true, tests: ["testTwoAdministrators", "testTheFirstLearner"]),
        Requirement(
            "7A.18",
            """
            The leader, and any server that has had a request from it within the shortest election timeout, ignores a \
            candidate and its term, so a removed server cannot depose the leader.
            """,
            kinds: [.unstableTerm], tests: ["testARemovedServerIsBack", "testOnlyASnapshotWasHeard"]),
        Requirement(
            "7A.19",
            """
            Requests from a leader of an older term keep no server from voting, so the others elect a leader and \
            commit (tests wait at least 3 s).
            """,
            kinds: [.noLeader, .noAgreement], tests: ["testAnOldLeaderHoldsUpNobody"]),
        Requirement(
            "7A.20",
            """
            `readIndex()` returns an index only when a quorum of the last membership has confirmed the leader, and \
            never one below what was already committed.
            """,
            kinds: [.wrongReadIndex], isGeneral: true,
            tests: ["testAReadNeedsBothGroups", "testAReadNeedsVoters", "testAReadAtALeaderThatLeaves"]),
        Requirement(
            "7A.21",
            """
            `readIndex()` returns an index within 5 s at a leader that has a quorum, even if an earlier get was \
            waiting for servers that have since lost their vote.
            """,
            kinds: [.noReadIndex], isGeneral: true,
            tests: ["testOneServerIsLeft", "testTheQuorumShrinksWhileAGetWaits"]),
        Requirement(
            "7A.22",
            """
            A leader does not wait for servers that have left: it commits a command within 100 ms after the quorum has \
            shrunk, and within 500 ms while a removed server starts elections.
            """,
            kinds: [.tooSlow], tests: ["testOneServerIsLeft"], alsoIn: ["testTheWayBack", "testARemovedServerIsBack"]),
        Requirement(
            "7A.23",
            """
            A leader commits each accepted membership (tests wait at least 2 s), and `change(to:)` reaches its newest \
            goal (at least 5 s), stops there, and is forgotten when the server does not lead.
            """,
            kinds: [.goalNotReached], isGeneral: true,
            tests: [
                "testTheWayToAnyMembers", "testTheWayWaits", "testTwoGoals", "testALeaderIsAskedAgain",
                "testTheFirstStepIsLost",
            ]),
        Requirement(
            "7A.24",
            "A snapshot holds the service's state after exactly the committed entries that it replaces, as in Lab 3B.",
            kinds: [.wrongSnapshot], isGeneral: true, tests: ["testASnapshotTellsTheMembers"]),
        Requirement(
            "7A.25",
            "When all faults have ended, all members apply a new command within 15 s.",
            kinds: [.notRecovered], isGeneral: true, tests: ["testChangesInChaos", "testSearchChanges"]),
    ]
}
