import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let shardMaster: Rubric = Rubric(
        lab: "Lab4ShardMaster", buildsOn: [.keyValue],
        requirements: [
            Requirement(
                "4A.1",
                """
                A join, leave or move returns only after it has taken effect, even if its administrator has just \
                restarted.
                """,
                kinds: [.lostCommand], isGeneral: true,
                tests: [
                    "testMulti", "testConcurrentMultiJoinAndLeave", "testAnotherEntryIsNoAnswer",
                    "testAdministratorsRestart",
                ]),
            Requirement(
                "4A.2",
                """
                Each configuration follows from the previous one by one request, executed exactly once: a join adds \
                the absent groups that it names, with their servers; a leave removes groups; and a move reassigns one \
                shard.
                """,
                kinds: [.unexpectedCommit.asHarm], isGeneral: true,
                tests: [
                    "testBasic", "testGroupsComeBackWithOtherServers", "testRepeatedMovesUndoNothing",
                    "testACopyComesAfterManyOthers", "testAnAdministratorIsAwayForLong", "testACopyFindsThingsChanged",
                    "testAnythingWhileServersCrash",
                ]),
            Requirement(
                "4A.3",
                """
                Configurations are numbered consecutively, never change, and are the same on every server, whatever \
                order a dictionary lists its keys in.
                """,
                kinds: [.configurationsDiffer], isGeneral: true,
                tests: ["testSameConfigurationOnAllServers", "testMinimalTransfers"]),
            Requirement(
                "4A.4",
                """
                A query returns the configuration with the given number, or the latest if there is none, and every \
                configuration has the number of shards that `init` was given.
                """,
                kinds: [.wrongValue], isGeneral: true,
                tests: ["testBasic", "testAnotherNumberOfShards"]),
            Requirement(
                "4A.5",
                """
                A query for the latest configuration never returns one that is older than a change or an answer that \
                preceded it.
                """,
                kinds: [.notLinearizable], isGeneral: true,
                tests: [
                    "testADeposedLeaderAnswersNobody", "testTheNextLeaderKnowsWhatWasDone",
                    "testAnEarlierQueryVouchesForNoOther",
                ]),
            Requirement(
                "4A.6",
                """
                Every shard belongs to a group of its configuration, or to nobody if there are no groups, so a move to \
                an absent group changes nothing.
                """,
                kinds: [.shardWithoutOwner], isGeneral: true,
                tests: ["testMoreGroupsThanShards", "testWhatIsThereIsDecidedAtExecution"]),
            Requirement(
                "4A.7",
                "After a join or a leave, any two groups differ by at most one shard.",
                kinds: [.unbalanced], isGeneral: true,
                tests: ["testMinimalTransfers", "testConcurrentJoinAndLeave"], isMITs: true),
            Requirement(
                "4A.8",
                "A join or a leave moves as few shards as an even division allows.",
                kinds: [.needlessMoves], isGeneral: true,
                tests: ["testMinimalTransfers"]),
            Requirement(
                "4A.9",
                "A request that changes nothing, or names something that does not exist, is answered within 10 s.",
                kinds: [.unanswered],
                tests: ["testRequestsNameWhatIsNotThere"]),
            Requirement(
                "4A.10",
                """
                A clerk retries until it has an answer, which arrives within 10 s once it can reach a working majority \
                (within 5 s from a former leader that leads again, and within 20 s after a long series of elections).
                """,
                kinds: [.unanswered], isGeneral: true,
                tests: [
                    "testClerksLeaveALeaderThatIsCutOff", "testAllServersAreDown", "testALeaderLeadsAgain",
                    "testOneLeaderAfterAnother",
                ]),
            Requirement(
                "4A.11",
                """
                The duplicate table has at most one entry for each administrator that changed something, and no \
                request keeps waiting in a server once every administrator has its answer.
                """,
                kinds: [.memoryGrows],
                tests: ["testManyAdministrators"]),
            Requirement(
                "4A.12",
                "When all faults have ended, the shard master answers a query within 10 s.",
                kinds: [.notRecovered], isGeneral: true,
                tests: ["testAnythingWhileServersCrash", "testSearchConfigurations"]),
        ],
        mitTests: [
            "testBasic", "testMulti", "testConcurrentJoinAndLeave", "testConcurrentMultiJoinAndLeave",
            "testMinimalTransfers", "testSameConfigurationOnAllServers",
        ], work: ["testMoreGroupsThanShards": .balancing])
}
