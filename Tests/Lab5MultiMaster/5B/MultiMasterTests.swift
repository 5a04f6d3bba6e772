import Foundation
import Lab5MultiMasterGrading
import Lab5MultiMasterSolution
import LabKit

/// Lab 5B: three replicas that all take writes, each in one round trip. In every test, all replicas must apply the same
/// writes in the same linearizable order.
final class MultiMasterTests: LabTestCase {
    /// A client writes at each replica in turn. Every write must take one round trip and reach all stores.
    func testOneRoundTrip() {
        masters(Master.self, points: 3) { cluster in
            for number in 0..<9 {
                try await cluster.expectOneRoundTrip(cluster.append("\(number) ", by: number % cluster.size))
                try await cluster.pass(10)
            }
            try await cluster.expect(Set((0..<9).map(String.init)))
        }
    }

    /// Eight clients at each replica write the same key. Every write must take one round trip and be applied soon
    /// afterwards.
    ///
    /// There are always open slots, but none stays open long enough for another replica to finish it.
    func testAllWriteAtOnce() {
        masters(Master.self, points: 3) { cluster in
            // All clients write for 30 round trips. Conflicts must cost no extra round trip and no extra attempt.
            let calls = try await cluster.load(clients: 8, for: 30)
            for call in calls { try await cluster.expectOneRoundTrip(call) }
            try cluster.expectNobodyToFinish(slotsOf: calls.count)

            // Even the slowest write must be applied at its own replica within 2.5 round trips.
            let longest = calls.map { ($0.applied ?? cluster.now) - $0.start }.max() ?? .zero
            let roundTrips = longest / cluster.roundTrip
            cluster.world.enforces(2.5, "round trips", .tooSlow)
            guard roundTrips > 2.51 else { return }
            let failure = LabFailure(
                .tooSlow, section: "step 2",
                message: """
                    a write was applied at its own replica \
                    \(roundTrips.formatted(.number.precision(.fractionLength(0...2)))) round trips after it began, but \
                    the limit is 2.5.
                    """,
                question: """
                    Does a replica send CommitSlot as soon as a slot is decided? Does it apply every slot that is \
                    ready as soon as it learns a decision?
                    """)
            try cluster.world.report(failure)
        }
    }

    /// A write must take only one `AcceptSlot`, its reply and two `CommitSlot` requests, and slow replies must not
    /// cause extra attempts.
    ///
    /// The slow replies take two and a half round trips.
    func testFourMessages() {
        masters(Master.self, points: 2) { cluster in
            // Count the requests for thirty writes, made one at a time at each replica in turn.
            let accepts = cluster.messages.count(.requests(AcceptSlot.self))
            let commits = cluster.messages.count(.requests(CommitSlot.self))
            let writes = 30
            for number in 0..<writes {
                try await cluster.end(of: cluster.append("\(number) ", by: number % cluster.size))
                try await cluster.pass(Double(cluster.random(below: 3)))
            }

            // Every store must receive all writes, without a read to prompt it.
            cluster.world.enforces(30, "round trips", .tooSlow, citing: "5B.20")
            try await cluster.pass(30)
            try cluster.expectEverywhere(Set((0..<writes).map(String.init)))

            // Each write may cost one `AcceptSlot` and two `CommitSlot` requests.
            if accepts.count > writes || commits.count > 2 * writes {
                let failure = LabFailure(
                    .tooManyRPCs, section: "step 1",
                    message: """
                        \(writes) sequential writes took \(accepts.count) AcceptSlot and \(commits.count) CommitSlot \
                        requests, but the limits are \(writes) and \(2 * writes).
                        """,
                    question: """
                        Does a write send AcceptSlot to only one replica? Do the others record CommitSlot, and wait \
                        long enough, so that they do not finish the slot again?
                        """)
                try cluster.world.report(failure.citing("5B.21"))
            }

            // Slow replies must not make any replica try again.
            try await cluster.expectPatience()
        }
    }

    /// A write must be ordered after all writes that have returned, even when a dependency is known only through
    /// another slot.
    ///
    /// R2's write is held. R1's write is decided by R1 and R2, so it depends on R2's. R0's write is then decided by R0
    /// and R1. It must follow R1's, so it must also depend on R2's, which R0 knows only through R1.
    ///
    /// Next, R1's and R2's writes depend on each other, and R1's second write returns before R0's begins. All wait for
    /// R2's and are applied together, with R0's last. Finally, the first case is repeated with a restart of R1.
    func testIndirectDependencies() {
        masters(Master.self, points: 7) { cluster in
            // R0's write depends on R2's only through R1's.
            try await cluster.writeWithIndirectDependency(at: "x", isRestarted: false)

            // The replies to R2 are held, so its write stays open while R1 writes concurrently.
            try await cluster.pair([0: 1, 1: 2, 2: 1])
            let answers = cluster.messages.hold(.replies(to: AcceptSlot.self, to: [2]))
            let rivals = [cluster.append("c1 ", by: 2), cluster.append("b1 ", by: 1)]

            // Three writes return one after another, but all depend on the open slot.
            try await cluster.end(of: rivals[1])
            try await cluster.end(of: cluster.append("b2 ", by: 1))
            try await cluster.end(of: cluster.append("a1 ", by: 0))

            // R2's write is decided. The waiting writes must be applied in the order in which they returned.
            answers.end()
            try await cluster.end(of: rivals[0])
            try await cluster.expect(["a", "b", "c", "a1", "b1", "b2", "c1"])

            // The indirect dependency must also survive a restart of R1.
            cluster.messages.endAll()
            try await cluster.writeWithIndirectDependency(at: "y", isRestarted: true)
            try await cluster.expect(["a", "b", "c"], at: "y")
        }
    }

    /// A write that is decided before an earlier slot of its column must wait for that slot before it returns.
    ///
    /// Otherwise the earlier slot could depend on a later write, which would then be applied before both slots. The
    /// same holds at any replica: R0 also receives the second write, and learns that it is decided in R1's column.
    func testReturnsInOrder() {
        masters(Master.self, points: 7) { cluster in
            let outOfOrder = cluster.world.mark("a slot is decided before an earlier one of its column")

            // R1's first write is held.
            try await cluster.pair([0: 1, 1: 2])
            let held = cluster.hold("b1 ")
            let first = cluster.append("b1 ", by: 1)
            try await cluster.until("R1 sends AcceptSlot for its write") { held.heldCount > 0 }

            // Its second write is accepted, and is also retried at R0. Neither call may return while the first slot is
            // open.
            let answers = cluster.messages.count(.replies(to: AcceptSlot.self, to: [1]))
            let heldElsewhere = cluster.messages.hold(.requests(AcceptSlot.self, from: [0]))
            let second = cluster.append("b2 ", by: 1)
            let elsewhere = cluster.ask(again: second, by: 0)
            try await cluster.until("R1's second write is accepted") { answers.count > 0 }
            try await cluster.pass(1)
            func isDecided(_ call: ClientCall) -> Bool? {
                cluster.ownSlot(of: call).flatMap { cluster.inspect(1, $0)?.isCommitted }
            }
            outOfOrder.reach(if: [first, second].map(isDecided) == [false, true])

            // A later write returns at R0.
            heldElsewhere.end()
            try await cluster.end(of: cluster.append("a ", by: 0))

            // The first write is released. All calls must return, and each write must appear exactly once.
            held.end()
            for call in [first, second, elsewhere] { try await cluster.end(of: call) }
            try await cluster.expect(["a", "b1", "b2"])
        }
    }
}

extension MultiMasterCluster {
    /// Holds R2's write. R1 knows of it only as a dependency of its own write, and then R0 asks R1.
    /// - Parameter isRestarted: whether R1 restarts before R0 asks.
    fileprivate func writeWithIndirectDependency(at key: String, isRestarted: Bool) async throws {
        let indirect = world.mark("a write returns while a slot that it depends on indirectly is open")
        let pairing = try await pair([0: 1, 1: 2, 2: 0])
        let commits = loseCommits()
        let held = messages.hold(.requests(AcceptSlot.self, from: [2]))
        let late = append("c ", to: key, by: 2)
        try await until("R2 sends AcceptSlot for its write") { held.heldCount > 0 }
        try await end(of: append("b ", to: key, by: 1))
        if isRestarted {
            crash(1)
            start(1)
        }
        try await end(of: append("a ", to: key, by: 0))
        indirect.reach(if: !late.isOver)
        held.end()
        try await end(of: late)
        for rule in pairing + [commits] { rule.end() }
    }

    /// Checks that no replica finished another's slot, since every owner decides its slots within one round trip.
    fileprivate func expectNobodyToFinish(slotsOf writes: Int) throws {
        guard attemptCount > writes else { return }
        let failure = LabFailure(
            .finishedTooEarly, section: "step 4",
            message: """
                \(writes) writes took \(attemptCount) attempts, although no message was lost or delayed. Either an \
                owner made a second attempt, or another replica began to finish its slot.
                """,
            question: """
                Does the replica measure how long each slot has been open from when it first learned of that slot?
                """)
        try world.report(failure)
    }

    /// Delays replies to two and a half round trips. Neither the proposer nor the other replicas may time out.
    fileprivate func expectPatience() async throws {
        let before = attemptCount
        let late = messages.delay(.replies(to: AcceptSlot.self), by: roundTrip * 1.5)
        for replica in 0..<size {
            let call = append("late\(replica) ", by: replica)
            try await pass(3.5)
            let attempts = attemptCount - before
            if attempts > replica + 1 {
                let failure = LabFailure(
                    .tooManyRPCs, section: "steps 1 and 4",
                    message: """
                        replies took two and a half round trips, and the replicas made \(attempts) attempts for \
                        \(replica + 1) sequential writes.
                        """,
                    question: """
                        Does a replica wait about four round trips before it asks the third replica? Does it wait at \
                        least as long before it finishes another replica's slot?
                        """)
                try world.report(failure.citing("5B.22"))
            }
            try await end(of: call)
        }
        late.end()
    }

    /// Checks that every store contains these writes, without performing a read.
    fileprivate func expectEverywhere(_ expected: Set<String>) throws {
        for replica in 0..<size {
            let missing = expected.subtracting(stored(by: replica).split(separator: " ").map(String.init))
            guard let first = missing.min() else { continue }
            let failure = LabFailure(
                .tooSlow, nodes: [replica], section: "step 1",
                message: """
                    30 round trips after the last write, R\(replica) has not applied '\(first)' and \
                    \(missing.count - 1) other writes.
                    """,
                question: """
                    Does the proposer send CommitSlot to both other replicas? Do they apply the slot without waiting \
                    for a read?
                    """)
            try world.report(failure.citing("5B.20"))
        }
    }
}
