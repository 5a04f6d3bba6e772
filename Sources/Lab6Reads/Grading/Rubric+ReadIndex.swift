import Harness
import KeyValueClients
import Lab2RaftGrading

extension Rubric {
    /// Lab 6A: reads that a majority confirms.
    static let readIndexRequirements: [Requirement] = [
        Requirement(
            "6A.1",
            """
            In every mode a get returns the value that the completed writes have left, and each write takes effect \
            once.
            """,
            kinds: [.wrongValue], isGeneral: true, tests: ["testEveryMode", "testOneServer", "testUnreliable"]),
        Requirement(
            "6A.2",
            """
            A get returns within 5 s once its client can reach a majority, so a clerk tries another server when one is \
            silent, refuses or has been deposed.
            """,
            kinds: [.unanswered], isGeneral: true,
            tests: ["testOneServer", "testFourServers", "testClientsLeaveADeposedLeader"],
            alsoIn: [
                "testADeposedLeader", "testAFollowerOfADeposedLeader", "testALeaderThatKnowsFew",
                "testAFollowerThatLags",
            ]),
        Requirement(
            "6A.3",
            """
            A get never returns a value that was overwritten before the get began, even at a leader that does not know \
            that it has been deposed.
            """,
            kinds: [.staleRead], isGeneral: true, tests: ["testADeposedLeader"]),
        Requirement(
            "6A.4",
            "A leader is confirmed only by a majority of all servers, itself counted once, that are all in its term.",
            kinds: [.staleRead], tests: ["testALeaderThatKnowsFew"]),
        Requirement(
            "6A.5",
            "A confirmation or a log entry counts for a get only if it was requested after that get arrived.",
            kinds: [.staleRead], tests: ["testOldAnswersDoNotCount", "testARivalIsElected"]),
        Requirement(
            "6A.6",
            "A new leader answers no get before it has committed and executed an entry of its own term (section 8).",
            kinds: [.staleRead], tests: ["testANewLeader"]),
        Requirement(
            "6A.7",
            """
            For each get a follower obtains a confirmed read index from the leader, and executes the log up to it \
            before it reads.
            """,
            kinds: [.staleRead], tests: ["testAFollowerOfADeposedLeader", "testAFollowerThatLags"]),
        Requirement(
            "6A.8",
            """
            A server replies to every waiting get within 10 s after it has executed the entries that the get needs, or \
            has learned that it was deposed.
            """,
            kinds: [.unanswered], tests: ["testADeposedLeader", "testAFollowerThatLags"]),
        Requirement(
            "6A.9",
            "A get returns within 10 s even if the requests or replies that were to confirm it are lost.",
            kinds: [.unanswered], tests: ["testALostQuestion"]),
        Requirement(
            "6A.10",
            "Except in the mode `log`, gets append nothing to the log beyond one empty entry in each term.",
            kinds: [.readInLog], tests: ["testCostsWithThreeServers", "testCostsWithFiveServers"],
            alsoIn: ["testANewLeader"]),
        Requirement(
            "6A.11",
            """
            With three servers a get takes at most 10 messages by `log`, 6 messages by `readIndex`, 8 messages by \
            `followerReadIndex` and 4 messages by `clientDriven`, and with five servers at most 18 messages, 10 \
            messages, 12 messages and 6 messages.
            """,
            kinds: [.tooManyRPCs], tests: ["testCostsWithThreeServers", "testCostsWithFiveServers"]),
        Requirement(
            "6A.12",
            """
            A get does not wait for the next heartbeat: it takes at most 2.5 round trips by `log` or `readIndex`, 3.5 \
            round trips by `followerReadIndex` and 1.5 round trips by `clientDriven`.
            """,
            kinds: [.tooSlow], tests: ["testCostsWithThreeServers", "testCostsWithFiveServers"]),
        Requirement(
            "6A.13",
            """
            Concurrent gets share rounds of confirmation: each follower receives at most 2 more requests than the \
            number of round trips during which gets arrive, and no get takes over 3.5 round trips.
            """,
            kinds: [.tooManyRPCs, .tooSlow], tests: ["testManyGetsShareAQuestion"]),
        Requirement(
            "6A.14",
            """
            A write that commits while a get waits does not delay it: at most two of ten such gets take over 8 round \
            trips.
            """,
            kinds: [.tooSlow], tests: ["testGetsAmongWrites"]),
        Requirement(
            "6A.15",
            """
            Once a get has recovered from a lost confirmation, later gets take at most 0.5 round trips more than the \
            table of modes shows; the same limit holds while a minority is down, except in `clientDriven`.
            """,
            kinds: [.tooSlow], tests: ["testTwoServersAreDown", "testALostQuestion"]),
        Requirement(
            "6A.16",
            "The history of all clients' operations is linearizable.",
            kinds: [.notLinearizable], isGeneral: true, tests: ["testChaos", "testSearchReads"]),
        Requirement(
            "6A.17",
            "The history of all clients' operations is simple enough for the linearizability check to finish.",
            kinds: [.undecided], isGeneral: true, tests: ["testChaos"]),
        Requirement(
            "6A.18",
            """
            When all faults have ended, a leader is elected within 5 s and a new client writes and reads within 10 s, \
            and a server that leads for a second time completes a write within 5 s.
            """,
            kinds: [.notRecovered], isGeneral: true, tests: ["testChaos"], alsoIn: ["testANewLeader"]),
    ]
}
