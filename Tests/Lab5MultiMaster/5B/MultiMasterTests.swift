import Foundation
import Lab5MultiMasterGrading
import Lab5MultiMasterSolution
import LabKit

/// Lab 5B: three replicas that all take writes, each in one round trip. Whatever a test does, all replicas do the same
/// writes in an order that clients can't tell from one copy's.
final class MultiMasterTests: LabTestCase {
    /// One write at a time, at each replica in turn: one round trip each.
    func testOneRoundTrip() {
        masters(Master.self, points: 6) { cluster in
            for number in 0..<9 {
                try await cluster.expectOneRoundTrip(cluster.append("\(number) ", by: number % cluster.size))
                try await cluster.pass(10)
            }
            try await cluster.expect(Set((0..<9).map(String.init)))
        }
    }

    /// Eight clients at each replica write the same key, one write after the other: one round trip each, all the same,
    /// and each is applied there soon after. There are always open slots, but none is open for long.
    func testAllWriteAtOnce() {
        masters(Master.self, points: 8) { cluster in
            let calls = try await cluster.load(clients: 8, for: 30)
            for call in calls { try await cluster.expectOneRoundTrip(call) }
            try cluster.expectNobodyToFinish(slotsOf: calls.count)
            let longest = calls.map { ($0.applied ?? cluster.now) - $0.start }.max() ?? .zero
            let roundTrips = longest / cluster.roundTrip
            cluster.world.enforces(2.5, "round trips", .tooSlow)
            guard roundTrips > 2.51 else { return }
            let failure = LabFailure(
                .tooSlow, section: "rule 10",
                message: """
                    a write was applied where it was written \
                    \(roundTrips.formatted(.number.precision(.fractionLength(0...2)))) round trips after it had begun; \
                    2.5 are enough.
                    """,
                question: """
                    What does the replica wait for before it applies a slot, and who tells it that the others are \
                    decided?
                    """)
            try cluster.world.report(failure)
        }
    }

    /// A write takes four messages, and nobody finishes what others are about to, also if that takes two and a half
    /// round trips.
    func testFourMessages() {
        masters(Master.self, points: 4) { cluster in
            let accepts = cluster.messages.count(.requests(AcceptSlot.self))
            let commits = cluster.messages.count(.requests(CommitSlot.self))
            let writes = 30
            for number in 0..<writes {
                try await cluster.end(of: cluster.append("\(number) ", by: number % cluster.size))
                try await cluster.pass(Double(cluster.random(below: 3)))
            }
            cluster.world.enforces(30, "round trips", .tooSlow, citing: "5B.20")
            try await cluster.pass(30)
            try cluster.expectEverywhere(Set((0..<writes).map(String.init)))
            if accepts.count > writes || commits.count > 2 * writes {
                let failure = LabFailure(
                    .tooManyRPCs, section: "rule 5",
                    message: """
                        \(writes) writes, one after the other, took \(accepts.count) requests to accept and \
                        \(commits.count) to commit; \(writes) and \(2 * writes) are enough.
                        """,
                    question: """
                        One of the others is asked, and both are told. If slots are finished a second time: who didn't \
                        hear, or didn't heed, that they were decided, or couldn't wait?
                        """)
                try cluster.world.report(failure.citing("5B.21"))
            }
            try await cluster.expectPatience()
        }
    }

    /// A write comes after all that had returned, also if only another write tells of it: R2's is on its way. R1's is
    /// decided by R1 and R2, and so comes after R2's; then R0's is decided by R0 and R1. R0's must come after R1's, and
    /// so it must depend on R2's too, of which nobody but R1 has told R0.
    ///
    /// Then R1's and R2's depend on each other, and R1's next returns before R0's begins. All wait for R2's, and are
    /// applied at once: R0's comes last. At last the first story again, and R1 restarts before R0 asks it.
    func testIndirectDependencies() {
        masters(Master.self, points: 7) { cluster in
            try await cluster.writeAfterHearsay(at: "x", isRestarted: false)

            try await cluster.pair([0: 1, 1: 2, 2: 1])
            let answers = cluster.messages.hold(.replies(to: AcceptSlot.self, to: [2]))
            let rivals = [cluster.append("c1 ", by: 2), cluster.append("b1 ", by: 1)]
            try await cluster.end(of: rivals[1])
            try await cluster.end(of: cluster.append("b2 ", by: 1))
            try await cluster.end(of: cluster.append("a1 ", by: 0))
            answers.end()
            try await cluster.end(of: rivals[0])
            try await cluster.expect(["a", "b", "c", "a1", "b1", "b2", "c1"])

            cluster.messages.endAll()
            try await cluster.writeAfterHearsay(at: "y", isRestarted: true)
            try await cluster.expect(["a", "b", "c"], at: "y")
        }
    }

    /// A write that is decided before the one before it in its column waits for that. It may not return yet: a write
    /// that begins elsewhere now could still be drawn before both, by the first. That holds wherever its client has
    /// asked: R0 was asked for the second write, too, and hears that it is decided in R1's column.
    func testReturnsInOrder() {
        masters(Master.self, points: 7) { cluster in
            try await cluster.pair([0: 1, 1: 2])
            let held = cluster.hold("b1 ")
            let first = cluster.append("b1 ", by: 1)
            try await cluster.until("R1 asks for its write to be accepted") { held.heldCount > 0 }
            let answers = cluster.messages.count(.replies(to: AcceptSlot.self, to: [1]))
            let heldElsewhere = cluster.messages.hold(.requests(AcceptSlot.self, from: [0]))
            let second = cluster.append("b2 ", by: 1)
            let elsewhere = cluster.ask(again: second, by: 0)
            try await cluster.until("R1's second write is accepted") { answers.count > 0 }
            try await cluster.pass(1)
            heldElsewhere.end()
            try await cluster.end(of: cluster.append("a ", by: 0))
            held.end()
            for call in [first, second, elsewhere] { try await cluster.end(of: call) }
            try await cluster.expect(["a", "b1", "b2"])
        }
    }
}

extension MultiMasterCluster {
    /// R2's write is held up. R1 knows of it only since its own depends on it, and then R0 asks R1.
    /// - Parameter isRestarted: whether R1 restarts before that.
    fileprivate func writeAfterHearsay(at key: String, isRestarted: Bool) async throws {
        let pairing = try await pair([0: 1, 1: 2, 2: 0])
        let commits = loseCommits()
        let held = messages.hold(.requests(AcceptSlot.self, from: [2]))
        let late = append("c ", to: key, by: 2)
        try await until("R2 asks for its write to be accepted") { held.heldCount > 0 }
        try await end(of: append("b ", to: key, by: 1))
        if isRestarted {
            crash(1)
            start(1)
        }
        try await end(of: append("a ", to: key, by: 0))
        held.end()
        try await end(of: late)
        for rule in pairing + [commits] { rule.end() }
    }

    /// Every owner decides its slots within a round trip, and so nobody else may have begun to finish one.
    fileprivate func expectNobodyToFinish(slotsOf writes: Int) throws {
        guard attemptCount > writes else { return }
        let failure = LabFailure(
            .finishedTooEarly, section: "rule 9",
            message: """
                \(writes) writes took \(attemptCount) attempts, though each was decided within a round trip by the \
                replica that it was asked of: somebody finishes slots that are open for less than four.
                """,
            question: """
                How long a slot has been open is counted from when it was first heard of. From when does your replica \
                count while new slots come all the time?
                """)
        try world.report(failure)
    }

    /// Answers take two and a half round trips: nobody may give up who asked, or who waits for a slot's owner.
    fileprivate func expectPatience() async throws {
        let before = attemptCount
        let late = messages.delay(.replies(to: AcceptSlot.self), by: roundTrip * 1.5)
        for replica in 0..<size {
            let call = append("late\(replica) ", by: replica)
            try await pass(3.5)
            let attempts = attemptCount - before
            if attempts > replica + 1 {
                let failure = LabFailure(
                    .tooManyRPCs, section: "rules 2 and 9",
                    message: """
                        answers took two and a half round trips, and replicas made \(attempts) attempts at slots for \
                        \(replica + 1) writes, one after the other.
                        """,
                    question: """
                        How long does a replica wait for the other before it asks the third, and how long may a slot \
                        be open before somebody else finishes it?
                        """)
                try world.report(failure.citing("5B.22"))
            }
            try await end(of: call)
        }
        late.end()
    }

    /// All stores must hold this by now, though nobody reads.
    fileprivate func expectEverywhere(_ expected: Set<String>) throws {
        for replica in 0..<size {
            let missing = expected.subtracting(stored(by: replica).split(separator: " ").map(String.init))
            guard let first = missing.min() else { continue }
            let failure = LabFailure(
                .tooSlow, nodes: [replica], section: "rule 5",
                message: """
                    30 round trips after the last write R\(replica) has not applied '\(first)', and \
                    \(missing.count - 1) more.
                    """,
                question: "Who tells the others that a slot is decided, and what do they do when they hear it?")
            try world.report(failure.citing("5B.20"))
        }
    }
}
