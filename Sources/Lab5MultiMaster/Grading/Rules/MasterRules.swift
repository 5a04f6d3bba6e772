import Harness
import LabKit

/// All the invariants of the lab. Passes each message, replica state and client call to the invariants that need it.
struct MasterRules {
    private(set) var slots = DecidedSlots()
    var order = AgreedOrder(replicas: 3)
    /// Tracks which slot must be applied next.
    private(set) var turns = Turns()
    var reads = Reads()
    var checks: SafetyChecks = .all
    private var attempts = Attempts()
    private var choices = Choices()
    private var related = RelatedSlots()
    private var votes = Votes()
    /// The slots for which each write was proposed.
    private var proposed: [RequestID: Set<Slot>] = [:]
    /// The length of each column's decided prefix.
    private var decided = Frontier()
    private var slips: [LabFailure] = []

    /// Returns the minor violations found since the last call. They are not thrown, because the run continues.
    mutating func takeSlips() -> [LabFailure] {
        defer { slips = [] }
        return slips
    }

    // MARK: - Messages

    /// Checks and records an outgoing `AcceptSlot`.
    mutating func replica(_ sender: Int, didAsk receiver: Int, _ request: AcceptSlot) throws(LabFailure) {
        do {
            try attempts.check(request, from: sender, to: receiver)
            try choices.check(request, from: sender)
        } catch {
            try checks.raise(error)
        }
        votes.replica(sender, didAsk: request)
        slots.replica(sender, didAsk: request)
        try note(request.value, at: request.slot)
    }

    private mutating func note(_ value: SlotValue, at slot: Slot) throws(LabFailure) {
        guard let write = value.write else { return }
        try slot.checkNumber()
        proposed[write.id, default: []].insert(slot)
    }

    /// Checks and records a reply to `AcceptSlot`.
    mutating func replica(
        _ replica: Int, didAnswer request: AcceptSlot, _ reply: AcceptSlot.Reply
    ) throws(LabFailure) {
        switch reply {
        case .accepted(let value):
            // A replica that recovers another replica's undecided slot may learn the slot's write here, before the
            // owner has sent any request.
            try note(value, at: request.slot)
            votes.replica(replica, didAccept: value, in: request.ballot, at: request.slot)
            try slots.replica(replica, didAccept: value, in: request.ballot, at: request.slot)
        case .committed(let value):
            try self.replica(replica, treatsAsDecided: value, at: request.slot)
        case .refused(let ballot):
            guard ballot <= request.ballot else { return }
            let slip = LabFailure(
                .needlessRefusal, nodes: [replica], section: "step 1",
                message: """
                    R\(replica) refused ballot \(request.ballot.words) for \(request.slot), but the promise that it \
                    reported, \(ballot.words), is not larger.
                    """,
                question:
                    "Does the replica refuse only ballots below its promise? Does the refusal report that promise?"
            ).about([request.slot.oneLine])
            slips.append(slip)
        }
    }

    /// Records a replica's state for a slot when an `AcceptSlot` arrives.
    mutating func replica(_ replica: Int, isAskedAbout slot: Slot, knowing state: SlotState) {
        choices.replica(replica, isAskedAbout: slot, knowing: state)
    }

    /// Records that a request has reached a replica.
    mutating func request(_ request: AcceptSlot, didReach replica: Int) { choices.request(request, didReach: replica) }

    /// Checks that a replica's vote comes from accepting a proposal. It may also store a decided value as its vote.
    /// - Parameter moment: when the state was seen, in words that begin a sentence.
    func checkOrigin(
        of state: SlotState, of replica: Int, at slot: Slot, seen moment: @autoclosure () -> String
    ) throws(LabFailure) {
        guard !state.isCommitted, state.voted > .zero, let value = state.value, value != slots.value(at: slot),
            let objection = choices.objection(to: value, in: state.voted, at: slot, of: replica)
        else { return }
        let before = votes.lastState(of: replica, at: slot)
        let earlier = before.value.map { "a vote for \($0.oneLine) in ballot \(before.voted.words)" }
        let failure = LabFailure(
            .wrongVote, nodes: [replica], section: "step 1",
            message: """
                \(moment()), R\(replica) had a vote for \(value.oneLine) in ballot \(state.voted.words) of \(slot), \
                but \(objection). Before, it had \((before.voted > .zero ? earlier : nil) ?? "no vote").
                """,
            question: """
                Does a promise, including one for the replica's own attempt, leave the vote and its ballot unchanged? \
                Does the replica store a vote's ballot and value together?
                """
        ).about([slot.oneLine])
        try checks.raise(failure)
    }

    /// Checks the value in a reply, after the replica's state has been inspected.
    mutating func replica(
        _ replica: Int, didChoose reply: AcceptSlot.Reply, for request: AcceptSlot
    ) throws(LabFailure) {
        let known = choices.replica(replica, didAnswerAbout: request.slot)
        guard case .accepted(let value) = reply else { return }
        // The decided value is always correct, and this replica may have decided it since the request arrived.
        let isDecided = value == slots.value(at: request.slot) || slots.hasAnswer(value, at: request.slot, for: replica)
        if let slip = try choices.replica(replica, didAccept: value, request, knowing: isDecided ? nil : known) {
            slips.append(slip)
        }
    }

    /// Records that a reply has reached the proposer.
    mutating func answer(_ reply: AcceptSlot.Reply, to request: AcceptSlot, didArriveFrom replica: Int) {
        guard case .accepted(let value) = reply else { return }
        slots.answer(value, in: request.ballot, of: replica, didArriveAt: request.slot)
    }

    // MARK: - Replicas

    /// Checks a replica that announces a decision or reports one through `inspect`.
    mutating func replica(_ replica: Int, treatsAsDecided value: SlotValue, at slot: Slot) throws(LabFailure) {
        guard try slots.replica(replica, treatsAsDecided: value, at: slot, checks: checks) else { return }
        do { try related.slot(slot, isDecidedAs: value) } catch { try checks.raise(error) }
        while slots.value(at: next(of: slot.column)) != nil { decided.insert(next(of: slot.column)) }
    }

    /// Records that a replica has revealed a decision to other replicas or a client. If it made the decision itself,
    /// its own vote now counts as reported.
    /// - Returns: whether this is the first report of that vote.
    mutating func replica(_ replica: Int, didAnnounce slot: Slot) -> Bool {
        guard let (ballot, value) = slots.decision(at: slot), ballot.proposer == replica + 1,
            votes.vote(of: replica, at: slot) < ballot
        else { return false }
        votes.replica(replica, didAccept: value, in: ballot, at: slot)
        return true
    }

    /// Starts a new incarnation of a replica.
    mutating func replicaDidStart(_ replica: Int) {
        choices.replicaDidStart(replica)
        votes.replicaDidStart(replica)
    }

    private func next(of column: Int) -> Slot { Slot(column: column, number: decided[column] + 1) }

    /// Checks a replica's state for a slot.
    mutating func look(at replica: Int, _ slot: Slot, _ state: SlotState) throws(LabFailure) {
        do { try votes.look(at: replica, slot, state) } catch { try checks.raise(error) }
        if state.isCommitted, let value = state.value { try self.replica(replica, treatsAsDecided: value, at: slot) }
    }

    /// Checks the state that a replica loads from its disk.
    mutating func checkDisk(
        of replica: Int, _ slot: Slot, _ restored: SlotState, isTrial: Bool
    ) throws(LabFailure) {
        do { try votes.check(replica, slot, restored: restored, isTrial: isTrial) } catch { try checks.raise(error) }
    }

    /// The total number of attempts on all slots.
    var attemptCount: Int { attempts.count }

    /// The slots for which a replica has reported anything.
    func slots(of replica: Int) -> [Slot] { votes.slots(of: replica) }

    /// The number of slots for which a replica has reported anything.
    func slotCount(of replica: Int) -> Int { votes.count(of: replica) }

    /// Checks an applied slot, after the replica's state has been inspected.
    mutating func replica(_ replica: Int, didApply slot: Slot, _ write: Write?) throws(LabFailure) {
        guard let value = slots.value(at: slot) else {
            let failure = LabFailure(
                .notDecided, nodes: [replica], section: "step 2",
                message: "R\(replica) applied \(slot), but no replica has reported that slot as decided.",
                question: """
                    Does the replica apply a slot only when it is decided, and not when it has merely accepted a \
                    value?
                    """
            ).about([slot.oneLine])
            try checks.raise(failure.citing("5B.6"))
            if order.isAhead(replica) {
                try slot.checkColumn()
                try slot.checkNumber()
                _ = turns.replica(replica, isFirstToApply: slot, votes: votes) { _ in nil }
            }
            return try order.replica(replica, didApply: slot, write)
        }
        let isDone = value.write.map { order.place(of: $0) != nil } ?? true
        if write == nil ? isDone : write == value.write {
            let heads = turns.heads
            if order.isAhead(replica) {
                let slip = turns.replica(replica, isFirstToApply: slot, votes: votes) { [slots] in slots.value(at: $0) }
                if let slip { slips.append(slip) }
            }
            do {
                return try order.replica(replica, didApply: slot, write)
            } catch {
                throw error.kind == .orderInverted ? explain(inversion: error, heads: heads) : error
            }
        }
        throw LabFailure(
            .leftOut, nodes: [replica], section: "step 2",
            message: """
                R\(replica) applied \(write?.oneLine ?? "nothing") for \(slot), but the decided value is \
                \(value.oneLine)\(write == nil ? ", whose write has not been applied before" : "").
                """,
            question: """
                Does the replica skip a write only if it has already applied the same RequestID? Does it compare both \
                the client and the sequence number?
                """
        ).about([slot.oneLine])
    }

    /// Adds details to an ordering failure: the slot of the overtaken write, and the next unapplied slot of each
    /// column.
    private func explain(inversion: LabFailure, heads: [Slot]) -> LabFailure {
        var failure = inversion
        if let earlier = order.returned.first(where: { order.place(of: $0) == nil }) {
            let places = slots(of: earlier).filter { slots.value(at: $0)?.write?.id == earlier.id }
            if let slot = places.first, let value = slots.value(at: slot) {
                failure.message += " The earlier write is in \(slot), which is decided as \(value.oneLine)."
            }
        }
        let values = heads.map { "\($0): \(slots.value(at: $0)?.oneLine ?? "not decided")" }
        failure.message += " The heads of the columns were \(values.joined(separator: "; "))."
        return failure.about(heads.map(\.oneLine))
    }

    // MARK: - Clients

    /// The slots that can still affect a write's position. In each column where it was proposed, they range from the
    /// first slot not known to be decided to the write's own slot.
    func unsure(about write: Write) -> [Slot] {
        (proposed[write.id] ?? []).sorted().flatMap { slot in
            (decided[slot.column]..<max(decided[slot.column], slot.number)).map {
                Slot(column: slot.column, number: $0 + 1)
            }
        }
    }

    /// The slots for which a write was proposed.
    func slots(of write: Write) -> [Slot] { (proposed[write.id] ?? []).sorted() }

    /// Checks that the position of a returning write is certain.
    func check(_ replica: Int, didReturn write: Write) throws(LabFailure) {
        let own = slots(of: write).filter { slots.value(at: $0)?.write?.id == write.id }
        if order.place(of: write) != nil || own.contains(where: decided.contains) { return }
        let open = own.first.flatMap { slot in
            (1..<slot.number).map { Slot(column: slot.column, number: $0) }.first { slots.value(at: $0) == nil }
        }
        let fact =
            open.map { "the earlier slot \($0) is not decided. The write itself is decided, in slot \(own[0])" }
            ?? "no replica has reported a slot as decided with that write"
        let failure = LabFailure(
            .returnedTooEarly, nodes: [replica], section: "step 1",
            message: "R\(replica) returned from the write \(write.oneLine), but \(fact).",
            question: """
                Does a write wait until its slot and all earlier slots of that column are decided? An open slot can \
                still come to depend on later writes, and delays every slot after it.
                """
        ).about([write.oneLine, open?.oneLine])
        try checks.raise(failure)
    }
}
