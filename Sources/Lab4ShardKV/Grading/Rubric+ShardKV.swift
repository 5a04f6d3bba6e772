import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let shardKV: Rubric = Rubric(
        lab: "Lab4ShardKV", buildsOn: [.shardMaster],
        requirements: [
            Requirement(
                "4B.1",
                """
                A group serves only the shards that its current configuration gives it, whatever configuration a \
                client knows.
                """,
                kinds: [.foreignShard, .unexpectedAnswer], isGeneral: true,
                tests: [
                    "testStaticShards", "testRejection", "testClientsOfAnOldConfiguration", "testTheLastGroupLeaves",
                ]),
            Requirement(
                "4B.2",
                "A group answers gets for its own shards within 2 s, even when the client can reach no other group.",
                kinds: [.unanswered],
                tests: ["testStaticShards", "testRejection"]),
            Requirement(
                "4B.3",
                "A group applies the configurations one at a time, in order, and skips none.",
                kinds: [.configurationSkipped], isGeneral: true,
                tests: ["testSeveralConfigurationsBehind"]),
            Requirement(
                "4B.4",
                """
                A group serves a shard only after the previous owner has applied the configuration that takes it away.
                """,
                kinds: [.twoGroupsServe], isGeneral: true,
                tests: [
                    "testJoinLeave", "testMissChange", "testJoinAndLeaveAtOnce", "testRestartInAMigration",
                    "testAShardReturnsBeforeItsAcknowledgement",
                ]),
            Requirement(
                "4B.5",
                """
                What clients observe is linearizable, no shard is destroyed, and each operation takes effect exactly \
                once, even when its shard moves.
                """,
                kinds: [.wrongValue, .notLinearizable, .shardDestroyed], isGeneral: true,
                tests: [
                    "testSnapshot", "testConcurrent1", "testConcurrent2", "testConcurrent3", "testUnreliable1",
                    "testUnreliable2", "testUnreliable3", "testChallenge1Concurrent", "testConcurrentMoves",
                    "testAShardComesTwice", "testHandOverRepliesAreLostAndRepeated", "testACopyComesAfterManyOthers",
                    "testACopyComesWhenTheShardIsBack", "testAClientIsAwayForLong", "testADeposedLeaderAnswersNobody",
                    "testTheNextLeaderKnowsWhatWasWritten", "testASnapshotAnswersNobody",
                    "testAnArrivalVouchesForNoGet",
                ]),
            Requirement(
                "4B.6",
                """
                Acknowledged writes are on the disks of a majority of their group, so the values that the tests of \
                deletion write take at least 37,500 bytes.
                """,
                kinds: [.stateTooSmall],
                tests: ["testWhoHasLeftDeletesAll"],
                alsoIn: ["testChallenge1Delete", "testDeletionAfterLostAnswers"]),
            Requirement(
                "4B.7",
                """
                No migration or clerk gets stuck: a client never waits through 20 s in which no group applies a \
                configuration or receives a shard.
                """,
                kinds: [.unanswered], isGeneral: true,
                tests: [
                    "testRequestsNameWhatIsNotThere", "testTheMasterIsUnreachable",
                    "testAGroupComesBackWithAnotherServer", "testANewClientAsksNobodyWhoHasLeft", "testAServerIsBehind",
                    "testAnArrivalDeletesNothingElse", "testAnArrivalIsNotCommitted", "testAnotherEntryIsNoArrival",
                    "testCrashBetweenHandOverAndAcknowledgement", "testLeadersLeadAgain",
                ]),
            Requirement(
                "4B.8",
                """
                A hand-over needs only its two groups: it ends within 5 s while the shard master is unreachable, and \
                within 10 s while the receiver of an earlier shard is down.
                """,
                kinds: [.unanswered],
                tests: ["testAHandOverNeedsNoMaster"],
                alsoIn: ["testAGroupThatCannotBeReachedHoldsUpNobody"]),
            Requirement(
                "4B.9",
                """
                A group learns the next configuration within 10 s, even if one server of the shard master is down or \
                behind.
                """,
                kinds: [.unanswered],
                tests: ["testAMasterIsDown"]),
            Requirement(
                "4B.10",
                """
                A new leader finishes the migrations that its predecessors began within 12 s, even if no client sends \
                it a request.
                """,
                kinds: [.unanswered],
                tests: ["testOneLeaderAfterAnother"]),
            Requirement(
                "4B.11",
                """
                A client that restarts is a new client, and each of its appends is answered within 5 s when there are \
                no faults.
                """,
                kinds: [.unanswered],
                tests: ["testClientsRestart"]),
            Requirement(
                "4B.12", "Raft's state on a disk is at most 8 times `maxRaftState`, also during a migration.",
                kinds: [.stateTooLarge], tests: ["testSnapshot", "testAWaitingClerkAsksSeldom"],
                alsoIn: ["testStaticShards", "testJoinLeave", "testChallenge2Unaffected", "testChallenge2Partial"]),
            Requirement(
                "4B.13", "A server takes no snapshots if `maxRaftState` is nil.",
                kinds: [.unrequestedSnapshot], tests: ["testJoinLeave"], alsoIn: ["testStaticShards"], isMITs: true),
            Requirement(
                "4B.14",
                """
                A group deletes the shards that it has handed over (challenge one): all disks together hold at most \
                117,000 bytes for thirty values of a thousand bytes, and 126,000 bytes for ten values of three \
                thousand.
                """,
                kinds: [.stateTooLarge],
                tests: ["testChallenge1Delete", "testDeletionAfterLostAnswers"],
                alsoIn: ["testWhoHasLeftDeletesAll"]),
            Requirement(
                "4B.15",
                """
                A group serves the shards that it keeps without interruption, and each new shard as soon as it arrives \
                (challenge two): a client reads and writes them within 10 s, even if other shards can never arrive.
                """,
                kinds: [.unanswered, .stoppedServing],
                tests: ["testChallenge2Unaffected", "testChallenge2Partial"]),
            Requirement(
                "4B.16",
                """
                A shard is served by its new group within 3 s, whether it is pushed or pulled, even if the old \
                and the new group are each slow to reach one server of the other, and a third group is slow or down.
                """,
                kinds: [.tooSlow],
                tests: ["testAGroupThatCannotBeReachedHoldsUpNobody"]),
            Requirement(
                "4B.17",
                """
                A server's duplicate tables have at most one entry for each client and shard, and no request keeps \
                waiting in a server once every client has its answer.
                """,
                kinds: [.memoryGrows],
                tests: ["testManyClientsComeAndGo"]),
            Requirement(
                "4B.18",
                """
                Two hundred consecutive appends take at most 6.667 s, and a shard that moves is served by its new \
                group within 1.5 s.
                """,
                kinds: [.tooSlow],
                tests: ["testSpeed"]),
            Requirement(
                "4B.19",
                """
                The service uses at most 380 RPCs a second for heartbeats and polling, 5 RPCs for each append and 60 \
                RPCs more for a series of appends; a follower makes at most 10 RPCs in two seconds besides \
                answers to its leader, and groups stop calling each other within 10 s of the last move.
                """,
                kinds: [.tooManyRPCs],
                tests: ["testSpeed"]),
            Requirement(
                "4B.20",
                "Clerks and servers communicate only by messages, so an append takes at least 2 RPCs.",
                kinds: [.tooFewRPCs],
                tests: ["testSpeed"]),
            Requirement(
                "4B.21",
                """
                Clerks and groups pause before they retry: while one client waits for a shard, the service uses at \
                most 1,180 RPCs a second.
                """,
                kinds: [.tooManyRPCs],
                tests: ["testAWaitingClerkAsksSeldom", "testWhoIsBehindIsAskedSeldom"]),
            Requirement(
                "4B.22",
                """
                A client that has waited for a shard, however long, has its answer within 2 s after the shard is \
                served.
                """,
                kinds: [.tooSlow],
                tests: ["testAWaitingClerkAsksSeldom"]),
            Requirement(
                "4B.23",
                """
                When all faults have ended and all groups join, a new client can write and read a key of every shard \
                within 15 s.
                """,
                kinds: [.notRecovered], isGeneral: true,
                tests: ["testSeveralConfigurationsBehind", "testSearchMigrations"]),
            Requirement(
                "4B.24",
                """
                `inspect()` reports the shards that the state machine really serves, so within 5 s of that recovery \
                every group reports all of its own.
                """,
                kinds: [.misuse],
                tests: ["testJoinLeave"]),
            Requirement(
                "4B.25",
                "The checker must be able to decide within its budget whether the clients' history is linearizable.",
                kinds: [.undecided], isGeneral: true,
                tests: ["testUnreliable3"]),
        ],
        mitTests: [
            "testStaticShards", "testJoinLeave", "testSnapshot", "testMissChange", "testConcurrent1", "testConcurrent2",
            "testConcurrent3", "testUnreliable1", "testUnreliable2", "testUnreliable3", "testRejection",
            "testChallenge1Delete", "testChallenge1Concurrent", "testChallenge2Unaffected", "testChallenge2Partial",
        ],
        work: [
            "4B": .migration, "testStaticShards": nil, "testRejection": nil, "testSnapshot": .snapshot,
            "testASnapshotAnswersNobody": .snapshot, "testWhoHasLeftDeletesAll": .deletion,
        ])
}
