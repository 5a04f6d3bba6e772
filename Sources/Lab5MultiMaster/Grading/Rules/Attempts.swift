import Harness
import LabKit

/// Every attempt has its own ballot, and every write its own slot (5B.1 and 5B.2).
struct Attempts {
    private struct Attempt: Hashable {
        let slot: Slot
        let ballot: Ballot
    }

    private var asked: [Attempt: (receiver: Int, request: AcceptSlot)] = [:]
    private var writes: [Slot: Write] = [:]

    /// The number of attempts. Resending a request is not a new attempt.
    var count: Int { asked.count }

    /// Checks that an `AcceptSlot` reuses neither a ballot nor a slot.
    mutating func check(_ request: AcceptSlot, from sender: Int, to receiver: Int) throws(LabFailure) {
        try checkBallot(request, from: sender, to: receiver)
        guard request.slot.column == sender, request.voted == .zero, let write = request.value.write else { return }
        let first = writes[request.slot] ?? write
        writes[request.slot] = first
        guard first != write else { return }
        throw LabFailure(
            .slotReused, nodes: [sender], section: "step 1",
            message:
                """
                R\(sender) proposed \(write.oneLine) for \(request.slot), but it had already proposed \(first.oneLine) \
                for that slot.
                """,
            question: """
                Does the replica save a new slot before it sends the first message about it? After a restart, does it \
                continue after the last slot that it used?
                """
        ).about([request.slot.oneLine])
    }

    private mutating func checkBallot(
        _ request: AcceptSlot, from sender: Int, to receiver: Int
    ) throws(LabFailure) {
        let attempt = Attempt(slot: request.slot, ballot: request.ballot)
        guard request.ballot.number >= 1, request.ballot.proposer == sender + 1 else {
            throw LabFailure(
                .malformedBallot, nodes: [sender], section: "step 1",
                message: """
                    R\(sender) used ballot \(request.ballot.words) for \(request.slot). Its ballots must have a number \
                    of at least 1, and \(sender + 1) as their proposer.
                    """,
                question: "Do ballot numbers start at 1 or above? Is the ballot's proposer `me + 1`?"
            ).about([request.slot.oneLine])
        }
        guard let first = asked[attempt] else { return asked[attempt] = (receiver, request) }
        // Resending to the same receiver is safe, because a replica votes only once in a ballot.
        if first.receiver == receiver { return }
        throw LabFailure(
            .ballotReused, nodes: [sender], section: "step 1",
            message: """
                R\(sender) asked R\(first.receiver) to accept \(first.request.value.oneLine) for \(request.slot) in \
                ballot \(request.ballot.words), and then asked R\(receiver) to accept \(request.value.oneLine) in the \
                same ballot.
                """,
            question: """
                Each receiver adds its own view, so one ballot could get two values. Does the replica use a new ballot \
                when it asks the third replica, and after a restart?
                """
        ).about([request.slot.oneLine])
    }
}
