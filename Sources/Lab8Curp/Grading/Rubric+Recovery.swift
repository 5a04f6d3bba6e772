import Harness
import KeyValueClients
import Lab2RaftGrading
import Lab7MembershipGrading

extension Rubric {
    /// Lab 8B: a new leader, and new members.
    static let recoveryRequirements: [Requirement] = [
        Requirement(
            "8B.1",
            """
            Before its marker, a new leader appends every command that is on enough of a majority's records to have \
            been completed, and no other.
            """,
            kinds: [.wrongValue, .storesDiffer],
            tests: [
                "testTheLeaderCrashesOfThree", "testTheLeaderCrashesOfFive", "testTheOldLeaderIsAWitness",
                "testAMinorityDisagrees", "testThePowerFails",
            ]),
        Requirement(
            "8B.2",
            """
            A leader collects the records anew in each term that it leads, and recovers from the newest view among the \
            replies.
            """,
            kinds: [.wrongValue],
            tests: [
                "testALeaderInAnOlderView", "testTwoViewsOfOneTerm", "testAServerLeadsAgain", "testQuestionsBrokenOff",
            ]),
        Requirement(
            "8B.3",
            """
            A witness that has answered `Collect` accepts nothing, even after a restart, until it has executed the \
            marker of that leader or a newer one.
            """,
            kinds: [.wronglyAccepted], tests: ["testWitnessesAreFrozen", "testAMarkerOfThePredecessor"]),
        Requirement(
            "8B.4",
            """
            A server never returns to an older view or forgets for which leader it was frozen, whatever crashes or \
            arrives late.
            """,
            kinds: [.viewWentBack], isGeneral: true, tests: ["testWitnessesAreFrozen", "testThePowerFails"]),
        Requirement(
            "8B.5",
            "A server accepts a command only for the view whose marker it executed last.",
            kinds: [.wronglyAccepted], tests: ["testALateMarker", "testADeposedLeaderOfFive", "testAServerIsReplaced"]),
        Requirement(
            "8B.6",
            "A new leader accepts no command and answers no get until it has executed its own marker.",
            kinds: [.wronglyAccepted, .beforeMarker], tests: ["testNothingBeforeTheMarker"]),
        Requirement(
            "8B.7",
            "No command is executed before the marker of the view in which it was accepted.",
            kinds: [.beforeMarker], isGeneral: true, tests: ["testTheLeaderCrashesOfThree"]),
        Requirement(
            "8B.8",
            "For each get, a quorum of the current voters confirms the term that the leader led when it answered.",
            kinds: [.wrongValue],
            tests: [
                "testADeposedLeader", "testADeposedLeaderOfFive", "testLearnersDoNotCount",
                "testAGetWhileMembersChange",
            ]),
        Requirement(
            "8B.9",
            "A clerk counts each server once, and discards an early result when the view changes.",
            kinds: [.unexpectedAnswer, .resultChanged],
            tests: ["testResultsThatNeverCameTrue", "testTheWordOfTheLastLeader"]),
        Requirement(
            "8B.10",
            """
            A leader that is deposed or removed replies to all waiting requests within 5 s, and a clerk finds the new \
            leader within 10 s, or within 5 s after all members that it knew have left.
            """,
            kinds: [.unanswered], tests: ["testResultsThatNeverCameTrue", "testThoseWhoHaveLeftAreAsked"]),
        Requirement(
            "8B.11",
            """
            A command keeps its number and is executed once across views, restarts and snapshots, and acknowledgements \
            in recovered commands are ignored.
            """,
            kinds: [.resultChanged, .storesDiffer],
            tests: ["testACommandComesAgain", "testAnAnswerIsLost", "testAcknowledgements"]),
        Requirement(
            "8B.12",
            """
            A witness keeps reporting each orphan until the leader has put it into the log, so all records are empty \
            after 1 s without requests.
            """,
            kinds: [.memoryGrows], tests: ["testAnOrphan"]),
        Requirement(
            "8B.13",
            """
            A snapshot carries the last view and its members, so a server that was down enters that view within 5 s, \
            and afterwards a new client writes and reads within 10 s.
            """,
            kinds: [.notRecovered], tests: ["testASnapshotOfTheFirstMarker", "testASnapshotTellsOfNewMembers"]),
        Requirement(
            "8B.14",
            """
            A server takes a snapshot when Raft's state reaches `maxRaftState`, so that 1 s after a write that state \
            is at most 8 times as large.
            """,
            kinds: [.stateTooLarge], tests: ["testASnapshotInsteadOfTheLog"]),
        Requirement(
            "8B.15",
            "A leader changes no members before its view is open.",
            kinds: [.notRecoverable, .wrongValue], tests: ["testMembersMustWait"]),
        Requirement(
            "8B.16",
            "A leader that is deposed before its view is open forgets the change of members that it was asked for.",
            kinds: [.goalNotReached], tests: ["testAGoalOfLongAgo"]),
        Requirement(
            "8B.17",
            """
            While the members change, no command completes before it is committed, until the marker of the new \
            members' view is executed.
            """,
            kinds: [.unexpectedAnswer, .wronglyAccepted], tests: ["testMembersAreChanging", "testHalfwayToNewMembers"]),
        Requirement(
            "8B.18",
            """
            After a change of members, even down to one, the leader opens a view for them within 5 s, and afterwards a \
            new client writes and reads within 10 s.
            """,
            kinds: [.notRecovered], tests: ["testOneMemberIsLeft", "testAServerIsReplaced"]),
        Requirement(
            "8B.19",
            """
            With an even number of members a clerk also waits for no more than a superquorum, such as 5 records \
            with six.
            """,
            kinds: [.tooSlow], tests: ["testASuperquorumOfSix"]),
        Requirement(
            "8B.20",
            "The history stays linearizable through crashes, partitions, snapshots and changes of members.",
            kinds: [.notLinearizable], isGeneral: true,
            tests: ["testChaos", "testChaosWithSnapshots", "testChaosWithOtherMembers", "testSearchRecovery"]),
    ]
}
