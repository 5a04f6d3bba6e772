import Harness
import KitSupport
import Lab2RaftGrading

extension Rubric {
    // A check cites this requirement by number, because its test covers another one with the same failure kind.
    package static let smallSnapshots: String = "3B.18"

    /// Lab 3B: snapshots.
    static let snapshotRequirements: [Requirement] =
        compaction + installation(numbered: ["3B.9", "3B.10", "3B.11", "3B.12"]) + restoration

    private static let compaction: [Requirement] = [
        Requirement(
            "3B.1",
            """
            Logs do not grow without limit: the service takes snapshots, and Raft discards the entries that they \
            replace.
            """,
            kinds: [.logNeverCompacted], isGeneral: true,
            tests: [
                "testSnapshotBasic", "testSnapshotsWhileClientsOnlyRead", "testALargeStoreHasAShortLog",
                "testSnapshotsWhileOthersWait",
            ]),
        Requirement(
            "3B.2",
            """
            A snapshot replaces only committed entries, never gives way to an older one, and is saved, sent and \
            applied together with the index and term of its own last entry.
            """,
            kinds: [.wrongSnapshot], isGeneral: true,
            tests: [
                "testSnapshotBasic", "testASnapshotOvertakesTheService", "testASnapshotIsTakenWhileOneLeaves",
                "testASnapshotIsPassedOn", "testOldRequestsAfterRestarts", "testSnapshotsInChaos",
                "testSearchSnapshots",
            ]),
        Requirement(
            "3B.3",
            "With a snapshot after every tenth entry, Raft's saved state takes at most 2,000 bytes.",
            kinds: [.stateTooLarge], tests: ["testSnapshotBasic"],
            alsoIn: [
                "testSnapshotInstall", "testSnapshotInstallUnreliable", "testSnapshotInstallCrash",
                "testSnapshotInstallUnreliableCrash", "testRepeatedAndLateSnapshots",
            ], isMITs: true),
        Requirement(
            "3B.4",
            "Entries keep their indexes after a snapshot, even when all servers restart.",
            kinds: [.wrongSubmission], tests: ["testSnapshotAllCrash"]),
        Requirement(
            "3B.5",
            """
            Every snapshot, also one from the leader, is saved in one call with the log that follows it, and later \
            saves keep it.
            """,
            kinds: [.wrongSnapshot, .notDurable],
            tests: [
                "testSnapshotInit", "testSnapshotInstallCrash", "testSnapshotInstallUnreliableCrash",
                "testCrashDuringSnapshot",
            ]),
        Requirement(
            "3B.6",
            """
            A follower that lacks compacted entries gets the leader's snapshot, hands it to its service and goes on \
            from there, so it catches up within 30 s and applies a new command within 10 s.
            """,
            kinds: [.noAgreement],
            tests: [
                "testSnapshotInstall", "testSnapshotInstallUnreliable", "testASnapshotReachesAnIdleService",
                "testASnapshotReplacesALongerLog", "testTheLeaderGoesOnBeforeTheAnswer", "testRepeatedAndLateSnapshots",
            ]),
        Requirement(
            "3B.7",
            """
            A leader sends its snapshot promptly to a follower that needs it, and to no other: a follower catches up \
            within 6 s after it is reconnected, 4 s after it starts, or 2 s if it has the snapshot already, and one \
            that needs no snapshot costs at most 40,000 bytes.
            """,
            kinds: [.tooManyBytes, .tooSlow], tests: ["testANewLeaderSendsNobodyItsSnapshot"],
            alsoIn: [
                "testASnapshotReachesAnIdleService", "testASnapshotReplacesALongerLog",
                "testTheLeaderGoesOnBeforeTheAnswer", "testRepeatedAndLateSnapshots",
                "testASnapshotEndsWhereTheTermChanges",
            ]),
        Requirement(
            "3B.8",
            """
            A service gets each command once and in order from where its last snapshot ends, and never a snapshot \
            that is older than what it has.
            """,
            kinds: [.applyOrder], isGeneral: true,
            tests: ["testRepeatedAndLateSnapshots", "testOneSnapshotAfterAnother"]),
    ]

    private static let restoration: [Requirement] = [
        Requirement(
            "3B.13",
            "A server's commit index is at least the index of its snapshot, even after a restart.",
            kinds: [.commitBelowSnapshot], isGeneral: true, tests: ["testASnapshotReachesAnIdleService"]),
        Requirement(
            "3B.14",
            """
            After a restart the service goes on from the last snapshot, which it gets from Raft or reads from the \
            disk.
            """,
            kinds: [.wrongValue, .notLinearizable],
            tests: [
                "testASnapshotOfTheFirstEntry", "testSnapshotRecover", "testSnapshotRecoverManyClients",
                "testAnyTextComesBackFromASnapshot",
            ]),
        Requirement(
            "3B.15",
            """
            A snapshot holds the keys, the values and the duplicate table exactly as they were at its index, and \
            replaces all three when it is installed.
            """,
            kinds: [.wrongValue, .notLinearizable],
            tests: [
                "testSnapshotRPC", "testSnapshotsAmongManyCommands", "testALargeSnapshotReplacesAll",
                "testDuplicatesAcrossSnapshots", "testSnapshotUnreliable", "testSnapshotUnreliableRecover",
                "testSnapshotUnreliableRecoverConcurrentPartition",
                "testSnapshotUnreliableRecoverConcurrentPartitionLinearizable", "testASnapshotForEachEntry",
                "testClientsOfOneLeaderAfterAnother",
            ]),
        Requirement(
            "3B.16",
            """
            A request that waits at an index which an arriving snapshot covers is not answered as if it had been \
            executed there.
            """,
            kinds: [.wrongValue, .notLinearizable], tests: ["testASnapshotAnswersNobody"]),
        Requirement(
            "3B.17",
            "Raft's saved state never takes more than 8 times `\(word: .maxRaftState)`, also while clients only read.",
            kinds: [.stateTooLarge], tests: ["testSnapshotSize", "testSnapshotsWhileClientsOnlyRead"],
            alsoIn: [
                "testSnapshotRPC", "testSnapshotRecover", "testSnapshotRecoverManyClients", "testSnapshotUnreliable",
                "testSnapshotUnreliableRecover", "testSnapshotUnreliableRecoverConcurrentPartition",
                "testSnapshotUnreliableRecoverConcurrentPartitionLinearizable", "testCrashDuringSnapshot",
                "testALargeStoreHasAShortLog", "testSnapshotsWhileOthersWait",
            ], isMITs: true),
        Requirement(
            smallSnapshots,
            "The snapshot of a store with one short key and one client takes at most 500 bytes.",
            kinds: [.stateTooLarge], tests: ["testSnapshotSize"]),
        Requirement(
            "3B.19",
            "A server takes no snapshots if `\(word: .maxRaftState)` is \(word: .noLimit).",
            kinds: [.unrequestedSnapshot], isGeneral: true, tests: ["testBasic"]),
    ]
}
