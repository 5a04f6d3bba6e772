import Harness
import Lab2RaftGrading
import MIT2KVServerGrading

extension Rubric {
    // Checks cite these requirements explicitly, because a failure's kind can match several requirements of one test.
    static let quorumsAnswer: String = "MIT4A.1"
    static let callsReturn: String = "MIT4A.6"
    static let clerksPersist: String = "MIT4B.1"
    package static let clerksMoveOn: String = "MIT4B.4"
    static let storeSpeed: String = "MIT4B.5"
    package static let smallStoreSnapshots: String = "MIT4C.5"

    /// The requirements of this lab, and how each profile counts its tests.
    package static let replicatedStore: Rubric = {
        let requirements = stateMachineRequirements + replicatedStoreRequirements + compactionRequirements
        let searches = ["testSearchStateMachine", "testSearchReplicatedStore", "testSearchCompaction"]
        return Rubric(
            lab: "MIT4KVRaft", buildsOn: [.raft], requirements: requirements,
            mitTests: requirements.flatMap(\.tests).uniqued().filter { !searches.contains($0) },
            advice: ["MIT4C.7"], work: ["MIT4B": .replication, "MIT4C": .snapshot])
    }()

    private static let stateMachineRequirements: [Requirement] = [
        Requirement(
            quorumsAnswer,
            """
            `submit` returns a response on the leader and `wrongLeader` elsewhere, so a caller that tries each server \
            has a response within 10 s (30 s if only a bare majority is connected after an adversary's faults).
            """,
            kinds: [.unanswered], tests: ["MIT4A/testBasic", "MIT4A/testConcurrent", "testLeaderFailure"],
            alsoIn: [
                "testLeaderPartition", "testRestartReplay", "testShutdown", "testRestartSubmit", "testSnapshot",
                "testSearchStateMachine", "testSearchCompaction",
            ]),
        Requirement(
            "MIT4A.2",
            """
            All servers execute the same requests in the same order, even after a restart, and each call of `submit` \
            takes effect at most once.
            """,
            kinds: [.replicasDiverge, .executedTwice], isGeneral: true,
            tests: ["testRestartReplay", "testSearchStateMachine"]),
        Requirement(
            "MIT4A.3", "Every connected server has executed a request within 30 s after another server did.",
            kinds: [.replicaLags], isGeneral: true, tests: ["MIT4A/testBasic", "testLeaderFailure"]),
        Requirement(
            "MIT4A.4",
            "`submit` never returns the response to another request, including one from before a restart.",
            kinds: [.wrongResponse], isGeneral: true, tests: ["testLeaderPartition", "testRestartSubmit"]),
        Requirement(
            "MIT4A.5",
            "A request has a response only after it has been committed, so servers in a minority return none.",
            kinds: [.unexpectedAnswer], isGeneral: true, tests: ["testLeaderPartition"]),
        Requirement(
            callsReturn,
            "Every call of `submit` returns within 10 s after its server crashes, or after all faults end.",
            kinds: [.unanswered], tests: ["testShutdown", "testLeaderPartition", "testRestartSubmit"]),
        Requirement(
            "MIT4A.7", "The calls that wait on a deposed leader return within 1 s after it is reconnected.",
            kinds: [.tooSlow], tests: ["testLeaderPartition"], isMITs: true),
    ]

    private static let replicatedStoreRequirements: [Requirement] = [
        Requirement(
            clerksPersist,
            """
            A clerk tries one server after another and never gives up, so it has its answer within 30 s once it can \
            reach a majority of servers that can communicate.
            """,
            kinds: [.unanswered, .needlessMaybe], isGeneral: true, tests: ["MIT4B/testBasic", "MIT4B/testConcurrent"]),
        Requirement(
            "MIT4B.2",
            """
            The store is linearizable by the rules of MIT2, whatever fails: a put that returns `ok` took effect once, \
            one that returns `maybe` at most once, and any other never.
            """,
            kinds: [.wrongValue, .notLinearizable], isGeneral: true,
            tests: [
                "testUnreliable", "testManyPartitionsOneClient", "testManyPartitionsManyClients",
                "testPersistOneClient", "testPersistConcurrent", "testPersistConcurrentUnreliable",
                "testPersistPartition", "testPersistPartitionUnreliable", "testSearchReplicatedStore",
            ]),
        Requirement(
            "MIT4B.3", "The checker can decide within five million steps whether the clients' history is linearizable.",
            kinds: [.undecided], isGeneral: true, tests: ["testPersistPartitionUnreliableLinearizable"]),
        Requirement(
            clerksMoveOn, "A put that waits on a minority completes within 4 s after the network heals.",
            kinds: [.tooSlow], tests: ["testOnePartition"], isMITs: true),
        Requirement(
            storeSpeed,
            """
            One client completes at least 30 operations a second, not counting the time that messages travel, which \
            only the strict profile counts.
            """,
            kinds: [.tooSlow], tests: ["MIT4B/testSpeed", "MIT4C/testSpeed"], isMITs: true),
        Requirement(
            "MIT4B.6", "A put with the current version returns `ok` if there are no faults and no other writers.",
            kinds: [.needlessRetry], tests: ["MIT4B/testSpeed", "MIT4C/testSpeed"], isMITs: true),
        Requirement(
            "MIT4B.7",
            """
            When all faults have ended, a leader is elected within 5 s, and within 10 s a new client completes a put \
            and a get.
            """,
            kinds: [.notRecovered], isGeneral: true, tests: ["testPersistPartition"]),
        Requirement(
            "MIT4B.8", "A server takes no snapshots if `maxRaftState` is nil.",
            kinds: [.unrequestedSnapshot], isGeneral: true, tests: ["MIT4B/testBasic"], isMITs: true),
    ]

    private static let compactionRequirements: [Requirement] = [
        Requirement(
            "MIT4C.1", "Logs do not grow without limit: servers take snapshots, and Raft discards what they replace.",
            kinds: [.logNeverCompacted], isGeneral: true, tests: ["testSnapshot"]),
        Requirement(
            "MIT4C.2",
            "After a hundred increments of the counter, Raft's saved state takes at most 2 times `maxRaftState`.",
            kinds: [.stateTooLarge], tests: ["testSnapshot"], isMITs: true),
        Requirement(
            "MIT4C.3",
            """
            A snapshot holds every key, value and version exactly as they were at its index, and a server continues \
            from it after a restart or InstallSnapshot.
            """,
            kinds: [.wrongValue, .notLinearizable],
            tests: [
                "testSnapshotRPC", "testSnapshotRecover", "testSnapshotRecoverManyClients", "testSnapshotUnreliable",
                "testSnapshotUnreliableRecover", "testSnapshotUnreliableRecoverConcurrentPartition",
                "testSnapshotUnreliableRecoverConcurrentPartitionLinearizable", "testSearchCompaction",
            ]),
        Requirement(
            "MIT4C.4", "Under the store, Raft's saved state takes at most 8 times `maxRaftState`.",
            kinds: [.stateTooLarge], isGeneral: true, tests: ["testSnapshotSize"], isMITs: true),
        Requirement(
            smallStoreSnapshots, "The snapshot of a store with one short key takes at most 500 bytes.",
            kinds: [.stateTooLarge], tests: ["testSnapshotSize"], isMITs: true),
        Requirement(
            "MIT4C.6",
            """
            A snapshot replaces only committed entries, never gives way to an older one, and is saved together with \
            the log that follows it.
            """,
            kinds: [.wrongSnapshot], isGeneral: true, tests: ["testSearchCompaction"]),
        Requirement(
            "MIT4C.7", "A server's commit index is at least the index of its snapshot, even after a restart.",
            kinds: [.commitBelowSnapshot], isGeneral: true, tests: ["testSnapshot"]),
    ]
}
