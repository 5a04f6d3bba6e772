import Harness
import KeyValueClients
import Lab2RaftGrading

extension Rubric {
    /// Lab 6B: leases and leadership transfer.
    static let leaseRequirements: [Requirement] = [
        Requirement(
            "6B.1",
            """
            A get by lease takes at most 2 messages and 1.5 round trips at the leader, or 4 messages and 2.5 round \
            trips at a follower, and appends nothing to the log beyond one empty entry in each term.
            """,
            kinds: [.tooManyRPCs, .tooSlow, .readInLog],
            tests: ["testCostsOfALeaseWithThreeServers", "testCostsOfALeaseWithFiveServers"],
            alsoIn: ["testANewLeaseholder"]),
        Requirement(
            "6B.2",
            """
            A lease starts when heartbeats that a majority has answered were sent, and ends before another leader can \
            be elected, even if the leader's clock is slow and the voters' clocks are fast by `clockError`.
            """,
            kinds: [.staleRead], tests: ["testALeaseRunsOut", "testWorseClocks", "testADeposedLeaseholder"]),
        Requirement(
            "6B.3",
            """
            A server that has received any request from the current leader grants no vote until the shortest election \
            timeout has passed.
            """,
            kinds: [.staleRead],
            tests: ["testADeafFollower", "testALateRival", "testAVoterHearsOnce", "testAVoterRefusesEntries"]),
        Requirement(
            "6B.4",
            "A follower that is bound by that promise does not adopt a candidate's term.",
            kinds: [.unstableTerm], tests: ["testADeafFollower"], alsoIn: ["testPromisesAfterATransfer"]),
        Requirement(
            "6B.5",
            "A voter keeps its promise when it restarts and when it learns of a newer term.",
            kinds: [.staleRead], tests: ["testAVoterRestarts"]),
        Requirement(
            "6B.6",
            """
            A server that has just started begins no election while a lease that it may have confirmed could still \
            last.
            """,
            kinds: [.leasePromiseBroken], tests: ["testWhoStartsWaits"]),
        Requirement(
            "6B.7",
            """
            Heartbeats of an older term bind no voter, so a leader is elected within 5 s, or within 10 s while a \
            deposed leader keeps sending them.
            """,
            kinds: [.noLeader], tests: ["testADeposedLeaseholder"]),
        Requirement(
            "6B.8",
            """
            A new leader has a lease only once a majority has answered it in its own term, and must still commit an \
            entry of that term before it reads.
            """,
            kinds: [.staleRead], tests: ["testANewLeaseholder"]),
        Requirement(
            "6B.9",
            """
            A follower has no lease of its own: it asks the leader for the read index, and executes the log up to it.
            """,
            kinds: [.staleRead], tests: ["testAFollowerThatLagsBehindALease"]),
        Requirement(
            "6B.10",
            """
            A leader checks its lease against the clock when a get arrives, because it may have been paused for \
            seconds.
            """,
            kinds: [.staleRead], tests: ["testALeaderStandsStill"]),
        Requirement(
            "6B.11",
            """
            `transferLeadership(to:)` makes a reachable successor the leader, at most 5 s later than it should, even \
            if the successor lacks entries, clients keep writing or an earlier transfer has failed.
            """,
            kinds: [.notHandedOver], isGeneral: true, tests: ["testLeadershipIsHandedOver"]),
        Requirement(
            "6B.12",
            "A transfer takes at most 500 ms, or 2 s if a third server is silent.",
            kinds: [.tooSlow], tests: ["testLeadershipIsHandedOver"],
            alsoIn: ["testALeaseEndsWithATransfer", "testPromisesAfterATransfer"]),
        Requirement(
            "6B.13",
            "A leader gives up its lease before it sends any message of a transfer, and for the rest of its term.",
            kinds: [.staleRead], tests: ["testALeaseEndsWithATransfer", "testALeaseDoesNotComeBack"]),
        Requirement(
            "6B.14",
            "Only the leader can release voters from their promise, and only for the transfer in its own term.",
            kinds: [.staleRead, .leasePromiseBroken], tests: ["testPromisesAfterATransfer", "testOnlyLeadersHandOver"]),
        Requirement(
            "6B.15",
            "Gets by ReadIndex stay correct however wrong the clocks are.",
            kinds: [.staleRead], tests: ["testClocksBeyondTheBound"]),
        Requirement(
            "6B.16",
            """
            Gets by lease stay linearizable through crashes, pauses and transfers, as long as no clock is worse than \
            `clockError`.
            """,
            kinds: [.notLinearizable], isGeneral: true, tests: ["testChaosInTime", "testSearchLeases"]),
    ]
}
