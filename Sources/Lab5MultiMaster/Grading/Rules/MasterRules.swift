import Harness
import LabKit

/// All rules of the lab: what is told of messages, replicas and clients is held to each.
struct MasterRules {
    /// What is decided.
    private(set) var slots = DecidedSlots()
    /// In which order all is applied.
    var order = AgreedOrder(replicas: 3)
    /// Which slot comes next.
    private(set) var turns = Turns()
    /// What those find who read.
    var reads = Reads()
    private var attempts = Attempts()
    private var choices = Choices()
    private var related = RelatedSlots()
    private var votes = Votes()
    /// Where each write was proposed.
    private var proposed: [RequestID: Set<Slot>] = [:]
    /// Of each column, how many slots are decided from its first on without a gap.
    private var decided = Frontier()
    private var slips: [LabFailure] = []

    /// Returns the slips that were found since the last call. They are not thrown, because a run goes on after them.
    mutating func takeSlips() -> [LabFailure] {
        defer { slips = [] }
        return slips
    }

    // MARK: - Messages

    /// A replica asks another to accept.
    mutating func replica(_ sender: Int, didAsk receiver: Int, _ request: AcceptSlot) throws(LabFailure) {
        try attempts.check(request, from: sender, to: receiver)
        try choices.check(request, from: sender)
        votes.replica(sender, didAsk: request)
        note(request.value, at: request.slot)
    }

    private mutating func note(_ value: SlotValue, at slot: Slot) {
        if let write = value.write { proposed[write.id, default: []].insert(slot) }
    }

    /// A replica answers.
    mutating func replica(
        _ replica: Int, didAnswer request: AcceptSlot, _ reply: AcceptSlot.Reply
    ) throws(LabFailure) {
        switch reply {
        case .accepted(let value):
            // Who finishes a hole may hear of its write only now, before its owner has asked anybody.
            note(value, at: request.slot)
            votes.replica(replica, didAccept: value, in: request.ballot, at: request.slot)
            try slots.replica(replica, didAccept: value, in: request.ballot, at: request.slot)
        case .committed(let value):
            try self.replica(replica, takesForDecided: value, at: request.slot)
        case .refused(let ballot):
            guard ballot <= request.ballot else { return }
            let slip = LabFailure(
                .needlessRefusal, nodes: [replica], section: "rule 3",
                message: """
                    R\(replica) refuses ballot \(request.ballot.words) for \(request.slot), and says that it had \
                    promised \(ballot.words).
                    """,
                question:
                    "A replica refuses only what is below its promise, and who is refused must hear which that is.")
            slips.append(slip)
        }
    }

    /// A replica is asked to accept something for a slot, of which it knows this.
    mutating func replica(_ replica: Int, isAskedAbout slot: Slot, knowing state: SlotState) {
        choices.replica(replica, isAskedAbout: slot, knowing: state)
    }

    /// A replica has answered, and was looked at since.
    mutating func replica(
        _ replica: Int, didChoose reply: AcceptSlot.Reply, for request: AcceptSlot
    ) throws(LabFailure) {
        let known = choices.replica(replica, didAnswerAbout: request.slot)
        guard case .accepted(let value) = reply else { return }
        // What is decided must stand there, whatever this replica knew.
        let isDecided = value == slots.value(at: request.slot)
        if let slip = try choices.replica(replica, didAccept: value, request, knowing: isDecided ? nil : known) {
            slips.append(slip)
        }
    }

    /// An answer reaches who asked.
    mutating func answer(_ reply: AcceptSlot.Reply, to request: AcceptSlot, didArriveFrom replica: Int) {
        guard case .accepted(let value) = reply else { return }
        slots.answer(value, in: request.ballot, of: replica, didArriveAt: request.slot)
    }

    // MARK: - Replicas

    /// A replica tells that a slot is decided, or shows it.
    mutating func replica(_ replica: Int, takesForDecided value: SlotValue, at slot: Slot) throws(LabFailure) {
        guard try slots.replica(replica, takesForDecided: value, at: slot) else { return }
        try related.slot(slot, isDecidedAs: value)
        while slots.value(at: next(of: slot.column)) != nil { decided.insert(next(of: slot.column)) }
    }

    /// A replica lets others or a client know that a slot is decided. If it has decided that itself, its own vote
    /// counts from now on, like an answer.
    /// - Returns: whether that is so, and new.
    mutating func replica(_ replica: Int, didTellOf slot: Slot) -> Bool {
        guard let (ballot, value) = slots.decision(at: slot), ballot.proposer == replica + 1,
            votes.vote(of: replica, at: slot) < ballot
        else { return false }
        votes.replica(replica, didAccept: value, in: ballot, at: slot)
        return true
    }

    /// A replica begins a life.
    mutating func replicaDidStart(_ replica: Int) { choices.replicaDidStart(replica) }

    private func next(of column: Int) -> Slot { Slot(column: column, number: decided[column] + 1) }

    /// Looks at what a replica knows of a slot.
    mutating func look(at replica: Int, _ slot: Slot, _ state: SlotState) throws(LabFailure) {
        try votes.look(at: replica, slot, state)
        if state.isCommitted, let value = state.value { try self.replica(replica, takesForDecided: value, at: slot) }
    }

    /// Looks at what a replica would know, or does, that was created from its disk.
    mutating func lookAtDisk(
        of replica: Int, _ slot: Slot, _ restored: SlotState, isTrial: Bool
    ) throws(LabFailure) {
        try votes.check(replica, slot, restored: restored, isTrial: isTrial)
    }

    /// How many attempts there were at all slots.
    var attemptCount: Int { attempts.count }

    /// Of which slots a replica has told anything.
    func slots(of replica: Int) -> [Slot] { votes.slots(of: replica) }

    /// Of how many slots a replica has told anything.
    func slotCount(of replica: Int) -> Int { votes.count(of: replica) }

    /// A replica has applied a slot, and was looked at since.
    mutating func replica(_ replica: Int, didApply slot: Slot, _ write: Write?) throws(LabFailure) {
        guard let value = slots.value(at: slot) else {
            throw LabFailure(
                .notDecided, nodes: [replica], section: "rule 10",
                message: "R\(replica) applies \(slot), and nobody knows that to be decided.",
                question: "Only what is decided is applied: what else may still come to stand there?"
            ).citing("5B.6")
        }
        let isDone = value.write.map { order.place(of: $0) != nil } ?? true
        if write == nil ? isDone : write == value.write {
            if order.isAhead(replica) {
                let slip = turns.replica(replica, isFirstToApply: slot) { [slots] in slots.value(at: $0) }
                if let slip { slips.append(slip) }
            }
            return try order.replica(replica, didApply: slot, write)
        }
        throw LabFailure(
            .leftOut, nodes: [replica], section: "rule 12",
            message: """
                R\(replica) hands over \(write?.oneLine ?? "nothing") at \(slot), where \(value.oneLine) is decided\
                \(write == nil ? ", and that was never done" : "").
                """,
            question: "A write is left out only if it was done before: is it known by its client and its number?")
    }

    // MARK: - Clients

    /// The slots for which a write was proposed, with those before them in their columns that nobody has told to be
    /// decided.
    func unsure(about write: Write) -> [Slot] {
        (proposed[write.id] ?? []).sorted().flatMap { slot in
            (decided[slot.column]..<max(decided[slot.column], slot.number)).map {
                Slot(column: slot.column, number: $0 + 1)
            }
        }
    }

    /// Where a write was proposed.
    func slots(of write: Write) -> [Slot] { (proposed[write.id] ?? []).sorted() }

    /// A write returns at a replica: its place must be certain.
    func check(_ replica: Int, didReturn write: Write) throws(LabFailure) {
        let own = slots(of: write).filter { slots.value(at: $0)?.write?.id == write.id }
        if order.place(of: write) != nil || own.contains(where: decided.contains) { return }
        let open = own.first.flatMap { slot in
            (1..<slot.number).map { Slot(column: slot.column, number: $0) }.first { slots.value(at: $0) == nil }
        }
        let fact =
            open.map { "it is decided at \(own[0]), but \($0), which comes before that, isn't" } ?? "it isn't decided"
        throw LabFailure(
            .returnedTooEarly, nodes: [replica], section: "rule 8",
            message: "R\(replica) returns from \(write.oneLine), and \(fact).",
            question: """
                What is open may still come to depend on writes that begin only now, and all that follows it in its \
                column waits for it. When is a write's place certain?
                """)
    }
}
