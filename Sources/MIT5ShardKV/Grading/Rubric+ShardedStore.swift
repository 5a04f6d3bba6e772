import Harness
import KeyValueClients
import MIT2KVServerGrading
import MIT4KVRaftGrading

extension Rubric {
    static let clerksFindOwners: String = "MIT5A.2"
    static let changesComplete: String = "MIT5A.3"
    package static let oldShardsAreDeleted: String = "MIT5A.7"
    package static let runningGroupsAnswer: String = "MIT5A.8"
    package static let unmovedShardsAnswer: String = "MIT5A.9"
    package static let unmovedShardsAreFast: String = "MIT5A.10"
    static let storeRecovers: String = "MIT5A.11"
    static let honestReports: String = "MIT5A.12"
    static let changesWait: String = "MIT5B.1"
    static let successorsComplete: String = "MIT5B.2"

    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let shardedStore: Rubric = {
        let requirements: [Requirement] = shardRequirements + controllerRequirements
        let tests: [String] = requirements.flatMap(\.tests).uniqued()
        return Rubric(
            lab: "MIT5ShardKV", buildsOn: [.replicatedStore], requirements: requirements,
            mitTests: tests.filter { !$0.hasPrefix("testSearch") && $0 != "testDelayedDeletion" })
    }()

    private static let shardRequirements: [Requirement] = [
        Requirement(
            "MIT5A.1",
            """
            A query returns a configuration that was proposed, never an older one than an earlier query did, and \
            always the same one for a number.
            """,
            kinds: [.impossibleConfiguration], isGeneral: true, tests: ["testInitQuery"]),
        Requirement(
            clerksFindOwners,
            "A clerk retries until the owner of the key's shard answers, even if its former owner has been shut down.",
            kinds: [.unanswered, .needlessMaybe], isGeneral: true, tests: ["testStaticOneShardGroup"]),
        Requirement(
            changesComplete,
            "Every call of a controller returns, and without a rival, `changeConfig` makes its configuration current.",
            kinds: [.changeIncomplete], isGeneral: true, tests: ["testJoinBasic"]),
        Requirement(
            "MIT5A.4", "Only the owner of a shard answers for its keys.",
            kinds: [.notSharded], isGeneral: true, tests: ["testJoinBasic", "testJoinLeaveBasic"]),
        Requirement(
            "MIT5A.5", "At most one group serves a shard at any time.",
            kinds: [.twoOwners], isGeneral: true,
            tests: ["testManyJoinLeaveReliable", "testManyJoinLeaveUnreliable", "testSearchMoves"]),
        Requirement(
            "MIT5A.6",
            """
            What clients observe is linearizable while shards move and groups restart, and a put that may have taken \
            effect at any group returns `ok` or `maybe`.
            """,
            kinds: [.wrongValue, .notLinearizable], isGeneral: true,
            tests: [
                "testShutdown", "testOneConcurrentClerkReliable", "testManyConcurrentClerkReliable",
                "testOneConcurrentClerkUnreliable", "testManyConcurrentClerkUnreliable", "testDelayedDeletion",
            ]),
        Requirement(
            oldShardsAreDeleted,
            """
            A group deletes the shards that it has given away: after a join, the two groups' snapshots together take \
            at most 10,000 bytes more than the first group's did before.
            """,
            kinds: [.stateTooLarge], tests: ["testDeleteBasic"], isMITs: true),
        Requirement(
            runningGroupsAnswer, "While other groups are down, a client reads the keys of two groups within 2 s.",
            kinds: [.unanswered], tests: ["testProgressShutdown"]),
        Requirement(
            unmovedShardsAnswer,
            "A group keeps serving the shards that do not move, so a four-second series of gets ends within 8 s.",
            kinds: [.unanswered], tests: ["testProgressJoin"]),
        Requirement(
            unmovedShardsAreFast, "While other shards move, one client completes at least 100 gets in those 4 s.",
            kinds: [.tooSlow], tests: ["testProgressJoin"], isMITs: true),
        Requirement(
            storeRecovers,
            "When all faults and changes have ended, a new client reads a key of each shard within 15 s.",
            kinds: [.notRecovered], isGeneral: true),
        Requirement(
            honestReports,
            """
            `inspect()` reports the shards that the server really serves, and the servers of a group report the same \
            shards after the same number of requests.
            """,
            kinds: [.misuse], alsoIn: ["testSearchMoves"]),
        Requirement(
            "MIT5A.13", "The checker must be able to decide within its budget whether the history is linearizable.",
            kinds: [.undecided], isGeneral: true),
    ]

    private static let controllerRequirements: [Requirement] = [
        Requirement(
            changesWait, "A change waits for a group that is down, and ends within 2 s of that group's restart.",
            kinds: [.changeIncomplete], tests: ["testJoinLeave"]),
        Requirement(
            successorsComplete,
            """
            `initController` completes a change that a failed controller has begun, and a controller begins a change \
            within 3 s, even if a group is down.
            """,
            kinds: [.changeIncomplete], tests: ["testRecoverCtrler", "testSearchFailedControllers"]),
        Requirement(
            "MIT5C.1",
            "Among rivals, every call of a controller returns, even if a group that it needed has left and is gone.",
            kinds: [.changeIncomplete],
            tests: ["testConcurrentReliable", "testAcquireLockConcurrentUnreliable", "testPartitionControllerJoin"],
            alsoIn: [
                "testPartitionRecoveryReliableNoClerk", "testPartitionRecoveryUnreliableNoClerk",
                "testPartitionRecoveryReliableClerks", "testPartitionRecoveryUnreliableClerks",
                "testSearchRivalControllers",
            ]),
        Requirement(
            "MIT5C.2", "A controller that was replaced, or whose proposal lost, harms no shard and no configuration.",
            kinds: [.twoOwners, .impossibleConfiguration, .wrongValue, .notLinearizable],
            tests: [
                "testPartitionRecoveryReliableNoClerk", "testPartitionRecoveryUnreliableNoClerk",
                "testPartitionRecoveryReliableClerks", "testPartitionRecoveryUnreliableClerks",
                "testSearchRivalControllers",
            ]),
    ]
}
