import Harness
import KeyValueClients

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let paxos: Rubric = Rubric(
        lab: "Lab5PaxosKV", buildsOn: [.kit],
        requirements: [
            Requirement(
                "5A.1",
                """
                An acceptor never lowers its promise or accepts a ballot below it, its vote changes only when it \
                accepts a proposal, and every promise reports its latest vote.
                """,
                kinds: [.brokenPromise], isGeneral: true,
                tests: ["testAcceptorsInADuel"]),
            Requirement(
                "5A.2",
                "Accepting a ballot counts as promising it, and an acceptor accepts nothing below its promise.",
                kinds: [.brokenPromise],
                tests: ["testALateAccept"]),
            Requirement(
                "5A.3",
                """
                A promise, a vote and a proposer's largest ballot number are on disk before any message reports them, \
                and `init` loads them.
                """,
                kinds: [.notDurable], isGeneral: true,
                tests: ["testAnAcceptorRestarts"]),
            Requirement(
                "5A.4",
                """
                A proposer sends `Accept` only after a majority of distinct acceptors have promised that very ballot.
                """,
                kinds: [.unbackedValue],
                tests: ["testOneProposer", "testAcceptorsCountOnce"]),
            Requirement(
                "5A.5",
                """
                If those promises report any vote, the proposer proposes the value of the vote with the largest \
                ballot.
                """,
                kinds: [.unbackedValue], isGeneral: true,
                tests: ["testADuel", "testTheLargestVote", "testTheSmallestBallot", "testOthersValuesAreForgotten"]),
            Requirement(
                "5A.6",
                """
                At most one value is chosen in an instance, and a server returns a value only after a majority has \
                accepted it in one ballot.
                """,
                kinds: [.twoValuesChosen, .returnedUnchosen, .wrongDecision], isGeneral: true,
                tests: ["testVotesOfTwoBallots", "testAMinority", "testAReadFinishesAWrite", "testRandomSchedules"]),
            Requirement(
                "5A.7",
                "A proposer never proposes two values in one ballot, even across a restart.",
                kinds: [.twoValuesInOneBallot], isGeneral: true,
                tests: ["testASilentMajority", "testAProposerRestarts"]),
            Requirement(
                "5A.8",
                "A read finds any value that was chosen before it began.",
                kinds: [.missedValue], isGeneral: true,
                tests: ["testAReadOfNothing", "testSeveralAtOneServer"]),
            Requirement(
                "5A.9",
                "Each write gets exactly one version of its key, and what clients observe is linearizable.",
                kinds: [.writtenTwice, .wrongValue, .notLinearizable], isGeneral: true,
                tests: [
                    "testVersions", "testEqualWrites", "testLostAnswers", "testAskingAgain", "testAServerThatWasAway",
                    "testClients", "testUnreliable", "testCrashes", "testPartitions",
                ]),
            Requirement(
                "5A.10",
                """
                Reading versions that nobody wrote leaves nothing on disk: hundreds of such reads and one write add at \
                most 300 bytes.
                """,
                kinds: [.memoryGrows],
                tests: ["testReadsLeaveNothingBehind"]),
            Requirement(
                "5A.11",
                """
                An acceptor answers every request within 1 s, repeats its instance and ballot, names itself, and \
                grants exactly the ballots that are not below one that it has promised or accepted.
                """,
                kinds: [.wrongReply], isGeneral: true,
                tests: ["testAcceptorsInADuel"]),
            Requirement(
                "5A.12",
                """
                A promise reports the largest ballot that the acceptor had promised before, and a smaller ballot gets \
                a refusal that reports the larger one.
                """,
                kinds: [.impreciseReply], isGeneral: true,
                tests: ["testAcceptorsInADuel"]),
            Requirement(
                "5A.13",
                "A server's ballots have a positive number, and its index plus one as their proposer.",
                kinds: [.wrongBallot], isGeneral: true,
                tests: ["testOneProposer"]),
            Requirement(
                "5A.14",
                """
                A proposer forgets the votes that it saw in earlier attempts: if no promise reports a vote, it \
                proposes its own value, and a read proposes nothing.
                """,
                kinds: [.borrowedValue], isGeneral: true,
                tests: ["testOthersValuesAreForgotten"]),
            Requirement(
                "5A.15",
                "A server consults its own acceptor by message, as it does the others.",
                kinds: [.networkBypassed], isGeneral: true,
                tests: ["testAMinority"]),
            Requirement(
                "5A.16",
                """
                While a majority can communicate, competing proposers do not block each other and no pause grows \
                without limit: a proposal or read is never more than 10 s overdue.
                """,
                kinds: [.noDecision], isGeneral: true,
                tests: ["testADuelInLockstep", "testAMinority"]),
            Requirement(
                "5A.17",
                """
                With one acceptor down, a proposer gets a majority's answers within 30 round trips, and goes on within \
                3 round trips after that.
                """,
                kinds: [.tooSlow],
                tests: ["testADeadAcceptor"]),
            Requirement(
                "5A.18",
                """
                Without contention, a proposal or a read of nothing takes at most 4 round trips, a read of a value 6 \
                round trips, and a clerk's write 6.1 round trips on average.
                """,
                kinds: [.tooSlow],
                tests: ["testOneProposer", "testWritesAreCheap"],
                alsoIn: ["testAReadOfNothing"]),
            Requirement(
                "5A.19",
                """
                Without contention, three servers need at most 6 calls for a write (4 calls to any two acceptors) or a \
                read of nothing, and 9 calls for a read of a value.
                """,
                kinds: [.tooManyRPCs],
                tests: ["testOneProposer", "testWritesAreCheap"]),
            Requirement(
                "5A.20",
                """
                While a majority answers, a proposal or a read ends within 100 round trips, even if another acceptor \
                is slow; some tests with competing proposers allow more.
                """,
                kinds: [.tooSlow], isGeneral: true,
                tests: ["testADeadAcceptor"]),
            Requirement(
                "5A.21",
                """
                A refused proposer goes on above the largest ballot that any refusal reported, so it catches up within \
                3 ballots.
                """,
                kinds: [.tooManyRPCs],
                tests: ["testCatchingUp"]),
            Requirement(
                "5A.22",
                """
                A clerk does not visit every version that it missed: in a key with over a hundred versions, a late \
                write and a new client's read take at most 120 round trips together.
                """,
                kinds: [.tooSlow],
                tests: ["testALateClient"]),
            Requirement(
                "5A.23",
                "A clerk whose server is down or cut off asks another, and its write takes at most 3 s.",
                kinds: [.tooSlow],
                tests: ["testADeadServer"]),
            Requirement(
                "5A.24",
                """
                Every request of a clerk is answered, and those that waited through an outage are answered within 10 s \
                and 20,000 calls after it ends.
                """,
                kinds: [.unanswered], isGeneral: true,
                tests: ["testADeadServer"]),
            Requirement(
                "5A.25",
                "When all faults have ended, a new client can write and read within 10 s.",
                kinds: [.notRecovered], isGeneral: true,
                tests: ["testPartitions", "testSearchPaxos"]),
            Requirement(
                "5A.26",
                "The checker must be able to decide within its budget whether the clients' history is linearizable.",
                kinds: [.undecided], isGeneral: true,
                tests: ["testClients"]),
        ])
}
