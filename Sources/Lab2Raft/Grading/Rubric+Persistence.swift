import Harness
import KitSupport

extension Rubric {
    /// Lab 2C: persistence.
    static let persistenceRequirements: [Requirement] = [
        Requirement(
            "2C.1",
            """
            A server's term, vote and log are on its disk before it sends a message that depends on them, and \
            \(word: .restore) restores them.
            """,
            kinds: [.notDurable], isGeneral: true,
            tests: [
                "testPersist1", "testPersist2", "testPersist3", "testCrashAfterReply", "testCrashAfterVote",
                "testWhatWasGivenUpStaysGone", "testCommandsOfAnyBytesSurvive",
            ]),
        Requirement(
            "2C.2",
            "A leader saves an entry before it counts its own copy, also in a cluster of one.",
            kinds: [.notDurable], tests: ["testAClusterOfOneRestarts", "testLeadersCrashOnceTheyCommit"]),
        Requirement(
            "2C.3",
            "Term, vote and log are saved in one call, because the power may fail between two.",
            kinds: [.notDurable], tests: ["testThePowerFailsDuringElections", "testPersistenceInChaos"]),
        Requirement(
            "2C.4",
            """
            A server that restarts knows only what is on its disk, so it keeps nothing in \(word: .globalVariable)s.
            """,
            kinds: [.stateOutsideDisk], isGeneral: true, tests: ["testPersist1"]),
        Requirement(
            "2C.5",
            "Servers that restart do not wait for the leader that they had voted for, and elect another within 5 s.",
            kinds: [.noLeader], tests: ["testTheLeaderStaysDown"]),
        Requirement(
            "2C.6",
            """
            A follower that restarts applies its log again within 3 s even if no new command comes, and any new \
            command is applied within 10 s.
            """,
            kinds: [.noAgreement], tests: ["testAFollowerRestartsInAQuietCluster"]),
        Requirement(
            "2C.7",
            """
            A leader initialises `nextIndex` and `matchIndex` anew in each term, so a restarted follower catches up \
            within 30 s, and new commands are applied within 10 s.
            """,
            kinds: [.noAgreement], tests: ["testALeaderLeadsAgain"]),
        Requirement(
            "2C.8",
            "No committed entry is lost, however often leaders and followers crash.",
            kinds: [.incompleteLeader, .lostCommand],
            tests: [
                "testFigure8", "testReliableChurn", "testUnreliableChurn", "testRestartsBetweenLeaders",
                "testSearchPersistence",
            ]),
        Requirement(
            "2C.9",
            """
            A leader repeats requests without waiting for late replies, so a command is applied within 10 s even if \
            messages are lost and replies come seconds late.
            """,
            kinds: [.noAgreement], tests: ["testUnreliableAgree", "testFigure8Unreliable"]),
        Requirement(
            "2C.10", "A server saves a new term before it sends any message in that term.",
            kinds: [.termNotSaved], isGeneral: true, tests: ["testCrashAfterVote"]),
    ]
}
