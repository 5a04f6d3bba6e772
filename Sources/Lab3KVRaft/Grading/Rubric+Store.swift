import Harness
import KitSupport
import Lab2RaftGrading

extension Rubric {
    // Checks cite these requirements by number, because a test may cover several with the same failure kind.
    package static let impatientClerks: String = "3A.15"
    package static let speed: String = "3A.17"
    package static let smallDuplicateTable: String = "3A.18"
    package static let noRequestLeft: String = "3A.19"

    /// Lab 3A: the key/value store.
    static let storeRequirements: [Requirement] = [
        Requirement(
            "3A.1",
            """
            A clerk asks one server after another and never gives up, so it has its answer within 20 s once it can \
            reach a majority of servers that can communicate.
            """,
            kinds: [.unanswered], isGeneral: true,
            tests: ["testBasic", "testConcurrent", "testClerksLeaveALeaderThatIsCutOff", "testAllServersAreDown"]),
        Requirement(
            "3A.2",
            """
            The store is linearizable: each operation takes effect exactly once, at some instant between its call and \
            its return, whatever fails.
            """,
            kinds: [.wrongValue, .notLinearizable], isGeneral: true,
            tests: [
                "testBasic", "testConcurrent", "testManyPartitionsOneClient", "testManyPartitionsManyClients",
                "testOneLeaderAfterAnother",
            ],
            // A wrong value under a general load can have any cause, so these tests cite no narrower requirement.
            alsoIn: [
                "testPersistConcurrent", "testPersistConcurrentUnreliable", "testPersistPartition",
                "testPersistPartitionUnreliable", "testSnapshotRecoverManyClients", "testSnapshotUnreliable",
                "testSnapshotUnreliableRecover", "testSnapshotUnreliableRecoverConcurrentPartition",
                "testASnapshotForEachEntry",
            ]),
        Requirement(
            "3A.3",
            "Keys and values are any text, also empty or very long, and come back byte for byte.",
            kinds: [.wrongValue, .notLinearizable], tests: ["testAnyTextIsAKeyAndAValue"]),
        Requirement(
            "3A.4",
            """
            A server that does not lead says so at once, so ten new clients, one after the other, complete an append \
            each within 3.5 s.
            """,
            kinds: [.tooSlow], tests: ["testWhoDoesNotLeadSaysSo"]),
        Requirement(
            "3A.5",
            """
            A server answers a command only after it has been committed and executed, so servers in a minority answer \
            nobody.
            """,
            kinds: [.unexpectedAnswer], tests: ["testOnePartition"]),
        Requirement(
            "3A.6",
            """
            A server notices a command that was executed before its handler began to wait, so a single server answers \
            sixty operations from each of three clients within 3 s.
            """,
            kinds: [.tooSlow], tests: ["testAClusterOfOne"]),
        Requirement(
            "3A.7",
            """
            A get reflects every write that returned before it began, so a server never answers one from its own \
            state just because it believes that it leads.
            """,
            kinds: [.wrongValue, .notLinearizable],
            tests: [
                "testADeposedLeaderAnswersNobody", "testFollowersMayElectAnotherAtOnce",
                "testAGetThatIsGivenUpHasNoAnswer", "testAGetIsNotAnsweredWithAnEarlierOne",
                "testAnEarlierWriteVouchesForNoGet",
            ]),
        Requirement(
            "3A.8",
            """
            A put or an append is executed once, however often the clerk sends it, and two equal writes are two \
            writes.
            """,
            kinds: [.wrongValue, .notLinearizable],
            tests: [
                "testUnreliable", "testUnreliableOneKey", "testLostRepliesAreAskedForAgain",
                "testLostRepliesOverwriteNothing", "testEqualWritesAreDifferentWrites",
            ]),
        Requirement(
            "3A.9",
            """
            Every clerk has an ID that no other has, even after its machine restarts\
            \(inSwift: ", and a clerk whose machine crashes throws instead of returning").
            """,
            kinds: [.wrongValue, .notLinearizable], tests: ["testClientsRestart", "testManyClientsComeAndGo"]),
        Requirement(
            "3A.10",
            "Servers never forget a client's last write, so they recognise a copy however late it comes.",
            kinds: [.wrongValue, .notLinearizable],
            tests: ["testACopyComesAfterManyOthers", "testAClientIsAwayForLong"]),
        Requirement(
            "3A.11",
            "A waiting request never gets the result of another command that was committed at its index.",
            kinds: [.wrongValue, .notLinearizable],
            tests: ["testRequestsWaitOnLeadersThatChange", "testALeaderLeadsAgain"]),
        Requirement(
            "3A.12",
            """
            A leader that can commit answers a request within 5 s, even if others wait at the same time, an earlier \
            copy was lost with its leadership, or the client has restarted.
            """,
            kinds: [.unanswered],
            tests: ["testAGetIsNotAnsweredWithAnEarlierOne", "testALeaderLeadsAgain", "testClientsRestart"]),
        Requirement(
            "3A.13",
            """
            A request that waits on a deposed leader is completed within 3 s after the network heals (4 s for the put \
            in `testOnePartition`).
            """,
            kinds: [.tooSlow], tests: ["testOnePartition", "testAWaitingRequestHearsOfTheNewLeader"]),
        Requirement(
            "3A.14",
            """
            A clerk asks one server at a time, first the one that answered last, so twenty appends take at most 1 s \
            although two servers are down, and an operation among three servers takes at most 4.5 RPCs besides \
            heartbeats.
            """,
            kinds: [.tooSlow, .tooManyRPCs], tests: ["testClerksRememberTheLeader"],
            alsoIn: ["3A/testSpeed", "3B/testSpeed", "testSnapshotSize"]),
        Requirement(
            impatientClerks,
            """
            A clerk soon leaves a server that does not answer, even after an outage, so it has its answer within 10 s \
            after its leader is cut off (and the get in `testOnePartition` within 4 s after the network heals).
            """,
            kinds: [.tooSlow], tests: ["testAnOutageMakesNoClerkPatient"],
            alsoIn: ["testClerksLeaveALeaderThatIsCutOff", "testOnePartition"]),
        Requirement(
            "3A.16",
            """
            A clerk's pauses stay short: it is never silent for 4 s while servers refuse it, and has its answer \
            within 10 s after a long outage of all servers.
            """,
            kinds: [.tooSlow], tests: ["testPausesStayShort"], alsoIn: ["testAllServersAreDown"]),
        Requirement(
            speed,
            """
            One client completes at least 30 operations a second (40 operations a second in `testSnapshotSize`), not \
            counting the time that messages travel, which only `testSpeed` in the strict profile counts.
            """,
            kinds: [.tooSlow], tests: ["3A/testSpeed", "3B/testSpeed"], alsoIn: ["testSnapshotSize"]),
        Requirement(
            smallDuplicateTable,
            """
            The duplicate table has at most one entry for each client that has written, and none for a client that \
            only reads.
            """,
            kinds: [.memoryGrows], tests: ["testManyClientsComeAndGo"],
            alsoIn: [
                "testAWaitingRequestHearsOfTheNewLeader", "testRequestsWaitOnLeadersThatChange",
                "testOneLeaderAfterAnother", "testAClusterOfOne", "testClientsOfOneLeaderAfterAnother",
            ]),
        Requirement(
            noRequestLeft,
            """
            No request still waits in a server 3 s after every client has its answer, or 2 s after if no leader was \
            deposed (1 s on a single server).
            """,
            kinds: [.memoryGrows], tests: ["testAWaitingRequestHearsOfTheNewLeader"],
            alsoIn: [
                "testManyClientsComeAndGo", "testRequestsWaitOnLeadersThatChange", "testOneLeaderAfterAnother",
                "testAClusterOfOne", "testClientsOfOneLeaderAfterAnother",
            ]),
        Requirement(
            "3A.20",
            "A server that restarts rebuilds the store and the duplicate table by executing the whole log again.",
            kinds: [.wrongValue, .notLinearizable],
            tests: [
                "testPersistOneClient", "testPersistConcurrent", "testALongLogIsExecutedAgain",
                "testPersistConcurrentUnreliable", "testPersistPartition", "testPersistPartitionUnreliable",
                "testPersistPartitionUnreliableLinearizable",
            ]),
        Requirement(
            "3A.21",
            """
            When all faults have ended, a leader is elected within 5 s, and within 10 s a new client completes a put \
            and a get, or Raft alone applies a new command everywhere.
            """,
            kinds: [.notRecovered], isGeneral: true, tests: ["testPersistPartition", "testSearchStore"]),
        Requirement(
            "3A.22",
            "The checker can decide within five million steps whether the clients' history is linearizable.",
            kinds: [.undecided], isGeneral: true, tests: ["testPersistPartitionUnreliableLinearizable"]),
    ]
}
