import Harness
import LabKit

/// All replicas apply the slots in one order (5B.10). In it, each write is applied once (5B.12), and after every write
/// that had returned when it began (5B.8).
///
/// Together with `Reads`, this checks linearizability without a search, because the order is known.
struct AgreedOrder {
    private struct Begun {
        /// The number of writes that had returned when this one began.
        let returned: Int
        let write: Write
    }

    /// The applied slots, each with the replica that applied it first.
    private var order: [(slot: Slot, write: Write?, replica: Int)] = []
    /// How many slots each replica's current incarnation has applied.
    private var positions: [Int]
    private var begun: [RequestID: Begun] = [:]
    private var places: [RequestID: Int] = [:]
    private(set) var returned: [Write] = []
    /// The index in `returned` of the first write that no replica has applied.
    private var firstMissing = 0

    /// - Parameter replicas: the number of replicas.
    init(replicas: Int) {
        positions = Array(repeating: 0, count: replicas)
    }

    /// How many slots a replica's current incarnation has applied.
    func position(of replica: Int) -> Int { positions[replica] }

    /// Whether no replica has applied more than this one, so that it is the first to apply the next slot.
    func isAhead(_ replica: Int) -> Bool { positions[replica] == order.count }

    /// How many slots a replica has applied up to its last write. Later slots leave no trace in its store.
    func visiblePosition(of replica: Int) -> Int {
        order[..<positions[replica]].lastIndex { $0.write != nil }.map { $0 + 1 } ?? 0
    }

    /// A write's position in the order, or nil if no replica has applied it.
    func place(of write: Write) -> Int? { places[write.id] }

    /// Resets the position of a restarting replica, which applies every slot again.
    mutating func replicaWillStart(_ replica: Int) { positions[replica] = 0 }

    /// Records that a client has begun a write. Retries are ignored.
    mutating func didBegin(_ write: Write) {
        if begun[write.id] == nil { begun[write.id] = Begun(returned: returned.count, write: write) }
    }

    /// Records that a write has returned.
    mutating func didReturn(_ write: Write) { returned.append(write) }

    /// Checks the next slot that a replica applies against the agreed order.
    /// - Parameter write: the write that it applies, or nil for an empty slot or a duplicate.
    mutating func replica(_ replica: Int, didApply slot: Slot, _ write: Write?) throws(LabFailure) {
        let position = positions[replica]
        positions[replica] += 1
        guard position == order.count else {
            let agreed = order[position]
            if agreed.slot == slot, agreed.write == write { return }
            throw differ(replica, position, slot, write)
        }
        order.append((slot, write, replica))
        guard let write else { return }
        if let place = places[write.id] { throw twice(replica, write, slot, order[place].slot) }
        places[write.id] = position
        try checkTime(of: write, at: slot, on: replica)
    }

    /// Checks that every write that returned before this one began has already been applied.
    private mutating func checkTime(of write: Write, at slot: Slot, on replica: Int) throws(LabFailure) {
        while firstMissing < returned.count, places[returned[firstMissing].id] != nil { firstMissing += 1 }
        guard firstMissing < begun[write.id]?.returned ?? 0 else { return }
        let earlier = returned[firstMissing]
        throw LabFailure(
            .orderInverted, nodes: [replica], section: "steps 1 and 2",
            message: """
                \(earlier.oneLine) had returned before \(write.oneLine) began, but R\(replica) applied \
                \(write.oneLine), in \(slot), before it. The order so far: \(latest()).
                """,
            question: """
                Does \(slot) depend on the earlier write, and on all of that write's dependencies? When the earlier \
                write returned, were all earlier slots of its column decided?
                """
        ).about([slot.oneLine, earlier.oneLine])
    }

    private func differ(_ replica: Int, _ position: Int, _ slot: Slot, _ write: Write?) -> LabFailure {
        let agreed = order[position]
        func words(_ slot: Slot, _ write: Write?) -> String { "\(slot) (\(write?.oneLine ?? "nothing to do"))" }
        let first: String = agreed.replica == replica ? "before a restart it" : "R\(agreed.replica)"
        return LabFailure(
            .ordersDiffer, nodes: [replica], section: "step 2",
            message: """
                R\(replica) applied \(words(slot, write)) at position \(position + 1) of its order, but \(first) \
                applied \(words(agreed.slot, agreed.write)) there.
                """,
            question: """
                Does the order depend only on decided values, and not on timing or on the replica's index? Does the \
                replica wait until every head that a slot leads to is decided?
                """
        ).about([slot.oneLine, agreed.slot.oneLine])
    }

    private func twice(_ replica: Int, _ write: Write, _ slot: Slot, _ earlier: Slot) -> LabFailure {
        LabFailure(
            .doneTwice, nodes: [replica], section: "step 2",
            message: """
                R\(replica) applied \(write.oneLine) in \(slot), but that write was already applied in \(earlier).
                """,
            question: """
                A client may retry at another replica. Does the replica remember the RequestIDs that it has applied, \
                and pass nil for a duplicate?
                """
        ).about([slot.oneLine, earlier.oneLine])
    }

    private func latest() -> String {
        let slots = order.suffix(8).map(\.slot.description).joined(separator: ", ")
        return order.count > 8 ? "…, \(slots)" : slots
    }
}

/// A read sees everything that was written or read before it began (5B.11).
struct Reads {
    /// The writes that a read must see.
    struct Goal {
        /// The number of writes that had returned when the read began.
        fileprivate let returned: Int
        /// The largest number of applied slots that any earlier read saw.
        fileprivate let position: Int
    }

    private var position = 0

    /// Returns the writes that a read must see if it begins now.
    func begin(_ order: AgreedOrder) -> Goal { Goal(returned: order.returned.count, position: position) }

    /// Checks a replica whose `synchronize()` has returned.
    mutating func replica(_ replica: Int, didReach goal: Goal, _ order: AgreedOrder) throws(LabFailure) {
        let applied = order.position(of: replica)
        let missed = order.returned.prefix(goal.returned).first { order.place(of: $0).map { $0 >= applied } ?? true }
        if let missed {
            throw stale(replica, "lacks \(missed.oneLine), which had returned before").about([missed.oneLine])
        }
        if applied < goal.position {
            throw stale(
                replica,
                """
                has applied only \(applied) slots, although a client had read a store with \(goal.position) before
                """)
        }
        position = max(position, order.visiblePosition(of: replica))
    }

    private func stale(_ replica: Int, _ fact: String) -> LabFailure {
        LabFailure(
            .readTooEarly, nodes: [replica], section: "step 3",
            message: "R\(replica) returned from synchronize(), but its store \(fact) the read began.",
            question: """
                Does every read ask another replica for its view, with a new request? Does it wait until both views \
                are applied, and throw if it is cancelled before then?
                """)
    }
}
