import Harness
import LabKit

/// A slot is decided once (5B.4 and 5B.5): after two replicas have accepted a value in one ballot, every vote in that
/// ballot or a larger one is for that value.
///
/// Only reported votes count. The proposer accepts last, and reports its vote by treating the slot as decided.
struct DecidedSlots {
    private struct Vote {
        let replica: Int
        let ballot: Ballot
        let value: SlotValue
    }

    private var votes: [Slot: [Vote]] = [:]
    /// The votes whose reply has reached the proposer.
    private var answers: [Slot: [Vote]] = [:]
    /// The ballots in which a proposer has reported its own vote in a later request.
    private var completed: [Slot: Set<Ballot>] = [:]
    private var decided: [Slot: (ballot: Ballot, value: SlotValue)] = [:]
    /// The values that replicas treated as decided without two votes, in runs that continue after that violation.
    private var claimed: [Slot: SlotValue] = [:]

    /// The decided value of a slot, or nil if no replica has reported one.
    func value(at slot: Slot) -> SlotValue? { decided[slot]?.value ?? claimed[slot] }

    /// The decided value of a slot and its ballot, or nil if no replica has reported one.
    func decision(at slot: Slot) -> (ballot: Ballot, value: SlotValue)? { decided[slot] }

    /// How many slots are decided.
    var count: Int { decided.count }

    /// Checks a vote that a replica reports.
    mutating func replica(
        _ replica: Int, didAccept value: SlotValue, in ballot: Ballot, at slot: Slot
    ) throws(LabFailure) {
        let vote = Vote(replica: replica, ballot: ballot, value: value)
        if let decided = decided[slot], ballot >= decided.ballot, value != decided.value {
            throw twice(slot, decided.value, decided.ballot, vote)
        }
        votes[slot, default: []].append(vote)
    }

    /// Records that a vote has reached the proposer.
    mutating func answer(_ value: SlotValue, in ballot: Ballot, of replica: Int, didArriveAt slot: Slot) {
        answers[slot, default: []].append(Vote(replica: replica, ballot: ballot, value: value))
    }

    /// Whether a reply that accepts this value has reached a replica, which may then have voted for it too.
    func hasAnswer(_ value: SlotValue, at slot: Slot, for replica: Int) -> Bool {
        answers[slot]?.contains { $0.ballot.proposer == replica + 1 && $0.value == value } ?? false
    }

    /// Records the vote that a request reports. If it is in the sender's own ballot, the other voter can tell that the
    /// slot is decided.
    mutating func replica(_ sender: Int, didAsk request: AcceptSlot) {
        if request.voted.proposer == sender + 1 { completed[request.slot, default: []].insert(request.voted) }
    }

    /// Checks a replica that treats a slot as decided.
    /// - Returns: whether this is the first report of the decision.
    mutating func replica(
        _ replica: Int, treatsAsDecided value: SlotValue, at slot: Slot, checks: SafetyChecks
    ) throws(LabFailure) -> Bool {
        if let first = self.value(at: slot) {
            guard first != value else { return false }
            let status: String = decided[slot] == nil ? "was earlier treated as decided" : "is decided"
            throw LabFailure(
                .slotDecidedTwice, nodes: [replica], section: "step 1",
                message: """
                    \(slot) \(status) as \(first.oneLine), but R\(replica) treats it as decided as \(value.oneLine).
                    """,
                question: """
                    Does the replica leave a decided slot unchanged, including its dependencies? Does it reply \
                    `.committed` before it does anything else?
                    """
            ).about([slot.oneLine])
        }
        let known = (answers[slot] ?? []).filter {
            $0.value == value && ($0.ballot.proposer == replica + 1 || completed[slot]?.contains($0.ballot) == true)
        }
        guard let ballot = known.map(\.ballot).max() else {
            try checks.raise(notDecided(slot, value, replica))
            claimed[slot] = value
            return true
        }
        decided[slot] = (ballot, value)
        let other = (votes[slot] ?? []).first { $0.ballot >= ballot && $0.value != value }
        if let other { throw twice(slot, value, ballot, other) }
        return true
    }

    private func notDecided(_ slot: Slot, _ value: SlotValue, _ replica: Int) -> LabFailure {
        let reported = (votes[slot] ?? []).map { "R\($0.replica) accepted \($0.value.oneLine) in \($0.ballot.words)" }
        return LabFailure(
            .notDecided, nodes: [replica], section: "step 1",
            message: """
                R\(replica) treats \(slot) as decided as \(value.oneLine), but it has received no reply that accepts \
                this value in a ballot of R\(replica)'s, and no other replica has reported a decision. \
                \(reported.isEmpty ? "No replica has replied with a vote" : reported.joined(separator: "; ")).
                """,
            question: """
                Does the replica decide only after an `.accepted` reply to its own ballot? Does it decide the value in \
                the reply, and not the value that it sent?
                """
        ).about([slot.oneLine])
    }

    private func twice(_ slot: Slot, _ value: SlotValue, _ ballot: Ballot, _ vote: Vote) -> LabFailure {
        LabFailure(
            .slotDecidedTwice, nodes: [vote.replica], section: "step 1",
            message: """
                \(slot) was decided in ballot \(ballot.words) as \(value.oneLine), but R\(vote.replica) accepted \
                \(vote.value.oneLine) for it in ballot \(vote.ballot.words).
                """,
            question: """
                Do both replicas of an attempt use the vote with the larger ballot? Does a proposer ignore a reply if \
                it has promised a larger ballot since it sent the request?
                """
        ).about([slot.oneLine])
    }
}
