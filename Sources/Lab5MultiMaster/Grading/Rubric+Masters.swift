import Harness

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let multiMaster: Rubric = Rubric(
        lab: "Lab5MultiMaster", buildsOn: [.kit],
        requirements: [
            Requirement(
                "5B.1",
                """
                A replica never proposes two writes for one slot, and of any two decided slots at least one depends \
                on the other.
                """,
                kinds: [.slotReused, .unrelatedSlots], isGeneral: true,
                tests: ["testOneRoundTrip", "testAllWriteAtOnce", "testALostSlot"]),
            Requirement(
                "5B.2",
                "Each attempt has a ballot of its own, and goes to only one other replica.",
                kinds: [.ballotReused], isGeneral: true,
                tests: ["testAskingTheOther"]),
            Requirement(
                "5B.3",
                """
                A replica keeps its promises, changes its vote only by accepting, and accepts the earlier vote with \
                the larger ballot unchanged or, if there is none, a value that depends on all that either replica had \
                seen.
                """,
                kinds: [.wrongVote, .voteWentBack, .wrongAnswer], isGeneral: true,
                tests: ["testAcceptedByOneOnly", "testAnAnswerTooLate", "testARaceForASlot"]),
            Requirement(
                "5B.4",
                "A replica treats a slot as decided only when two replicas have accepted the same value in one ballot.",
                kinds: [.notDecided], isGeneral: true,
                tests: ["testFourMessages"]),
            Requirement(
                "5B.5",
                "A decided slot never changes, not even in its dependencies.",
                kinds: [.slotDecidedTwice], isGeneral: true,
                tests: ["testWhatIsDecidedStays", "testALateQuestion"]),
            Requirement(
                "5B.6",
                "A replica applies only slots that are decided; having accepted one is not enough.",
                kinds: [.notDecided],
                tests: ["testAcceptedByOneOnly"]),
            Requirement(
                "5B.7",
                """
                A write that a replica has taken on ends up in every store, even if it loses its slot or the replica \
                crashes.
                """,
                kinds: [.wrongStore], isGeneral: true,
                tests: ["testAHole", "testALostSlot"]),
            Requirement(
                "5B.8",
                """
                A write returns only when its slot and all earlier slots of that column are decided, and it is applied \
                after every write that returned before it began.
                """,
                kinds: [.returnedTooEarly, .orderInverted], isGeneral: true,
                tests: ["testReturnsInOrder", "testIndirectDependencies"]),
            Requirement(
                "5B.9",
                """
                While two replicas can communicate, open slots and holes get finished: `AcceptSlot` is answered within \
                1 s, and no write or read is more than 10 s overdue.
                """,
                kinds: [.notSettled], isGeneral: true,
                tests: ["testAHole", "testADeadReplica", "testAReplicaAlone"]),
            Requirement(
                "5B.10",
                "All replicas apply the slots in the same order.",
                kinds: [.ordersDiffer], isGeneral: true,
                tests: ["testAllWriteAtOnce", "testClients", "testPartitions", "testRandomSchedules"]),
            Requirement(
                "5B.11",
                "A read sees every write that had returned, and everything that any read had seen, before it began.",
                kinds: [.readTooEarly], isGeneral: true,
                tests: ["testReadsElsewhere", "testReadsAmongWrites"]),
            Requirement(
                "5B.12",
                "Each decided write is applied exactly once, even if its client asks several replicas.",
                kinds: [.doneTwice, .leftOut], isGeneral: true,
                tests: ["testAskingElsewhere"]),
            Requirement(
                "5B.13",
                """
                A proposal, a promise or a vote is on the replica's disk before a message or a client learns of it, \
                and `init` loads it.
                """,
                kinds: [.notDurable], isGeneral: true,
                tests: ["testRestarts"]),
            Requirement(
                "5B.14",
                "A replica's ballots have a positive number, and its index plus one as their proposer.",
                kinds: [.malformedBallot], isGeneral: true,
                tests: ["testOneRoundTrip"]),
            Requirement(
                "5B.15",
                "A replica refuses only a ballot below its promise, and its refusal reports that promise.",
                kinds: [.needlessRefusal], isGeneral: true,
                tests: ["testAnAnswerTooLate"]),
            Requirement(
                "5B.16",
                """
                If neither replica of an attempt has voted and either knows the slot's write, that write is accepted \
                rather than an empty slot.
                """,
                kinds: [.slotLeftEmpty], isGeneral: true,
                tests: ["testARaceForASlot"]),
            Requirement(
                "5B.17",
                """
                A replica applies next the head that needs the fewest columns, and among equals the one in the first \
                column.
                """,
                kinds: [.outOfTurn], isGeneral: true,
                tests: ["testAllWriteAtOnce"]),
            Requirement(
                "5B.18",
                """
                Without faults a write returns after 1 round trip, and its replica applies it within 2.5 round trips, \
                even when all replicas write the same key.
                """,
                kinds: [.tooSlow],
                tests: ["testOneRoundTrip", "testAllWriteAtOnce"]),
            Requirement(
                "5B.19",
                """
                With one replica down, a write returns within 12 round trips, and later writes after 1 round trip, \
                because a replica first asks the one that answered last.
                """,
                kinds: [.tooSlow],
                tests: ["testADeadReplica"]),
            Requirement(
                "5B.20",
                """
                Decisions spread without reads: a replica knows of one within 3 round trips of receiving `CommitSlot`, \
                and all replicas apply a write within 30 round trips.
                """,
                kinds: [.tooSlow],
                tests: ["testFourMessages"]),
            Requirement(
                "5B.21",
                "Without faults, a write takes one `AcceptSlot` and at most two `CommitSlot` requests.",
                kinds: [.tooManyRPCs],
                tests: ["testFourMessages"]),
            Requirement(
                "5B.22",
                """
                A replica starts no new attempt while an answer takes only two and a half round trips; after a longer \
                silence it asks the third replica, in a larger ballot.
                """,
                kinds: [.tooManyRPCs],
                tests: ["testFourMessages"],
                alsoIn: ["testAskingTheOther"]),
            Requirement(
                "5B.23",
                "A replica leaves an open slot to its owner for 4 round trips, even after a restart.",
                kinds: [.finishedTooEarly],
                tests: ["testARaceForASlot"],
                alsoIn: ["testAllWriteAtOnce"]),
            Requirement(
                "5B.24",
                "Another replica begins to finish an abandoned slot or a hole within 16 round trips.",
                kinds: [.tooSlow],
                tests: ["testARaceForASlot"],
                alsoIn: ["testAcceptedByOneOnly"]),
            Requirement(
                "5B.25",
                """
                A read does not wait for writes that begin after it: while clients keep writing, it returns within 10 \
                round trips.
                """,
                kinds: [.tooSlow],
                tests: ["testReadsAmongWrites"]),
            Requirement(
                "5B.26",
                """
                While two replicas can communicate, a write or a read returns within 30 round trips, even if many \
                slots were abandoned; most tests allow more.
                """,
                kinds: [.tooSlow], isGeneral: true,
                tests: ["testADeadReplica"]),
            Requirement(
                "5B.27",
                "When all faults have ended, a write at each replica and reads at all of them end within 10 s.",
                kinds: [.notRecovered], isGeneral: true,
                tests: ["testRandomSchedules", "testSearchOrders"]),
        ])
}
