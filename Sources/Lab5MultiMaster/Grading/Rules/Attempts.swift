import Harness
import LabKit

/// Every attempt has a ballot of its own, and every write a slot (rules 1 and 2).
struct Attempts {
    private struct Attempt: Hashable {
        let slot: Slot
        let ballot: Ballot
    }

    private var asked: [Attempt: (receiver: Int, request: AcceptSlot)] = [:]
    private var writes: [Slot: Write] = [:]

    /// How many there were. To send a message again is no new one.
    var count: Int { asked.count }

    /// A replica asks another to accept.
    mutating func check(_ request: AcceptSlot, from sender: Int, to receiver: Int) throws(LabFailure) {
        try checkBallot(request, from: sender, to: receiver)
        guard request.value.dependencies.contains(request.slot) else { throw blind(request, sender) }
        guard request.slot.column == sender, request.voted == .zero, let write = request.value.write else { return }
        let first = writes[request.slot] ?? write
        writes[request.slot] = first
        guard first != write else { return }
        throw LabFailure(
            .slotReused, nodes: [sender], section: "rule 1",
            message:
                "R\(sender) proposes \(write.oneLine) for \(request.slot), where it had proposed \(first.oneLine).",
            question: """
                Which slot of its column is free a replica must know after a crash, too: what is on its disk before \
                the first message about a slot leaves?
                """)
    }

    private mutating func checkBallot(
        _ request: AcceptSlot, from sender: Int, to receiver: Int
    ) throws(LabFailure) {
        let attempt = Attempt(slot: request.slot, ballot: request.ballot)
        guard request.ballot.number >= 1, request.ballot.proposer == sender + 1 else {
            throw LabFailure(
                .malformedBallot, nodes: [sender], section: "rule 2",
                message: """
                    R\(sender) uses ballot \(request.ballot.words) for \(request.slot). Its ballots have numbers from \
                    1, and \(sender + 1) as their proposer.
                    """,
                question: "Two replicas must never have the same ballot: who guarantees that?")
        }
        guard let first = asked[attempt] else { return asked[attempt] = (receiver, request) }
        // The same message again asks for nothing new.
        if first.receiver == receiver, first.request == request { return }
        throw LabFailure(
            .ballotReused, nodes: [sender], section: "rule 2",
            message: """
                R\(sender) has asked R\(first.receiver) to accept \(first.request.value.oneLine) for \(request.slot) \
                in ballot \(request.ballot.words), and asks R\(receiver) for \(request.value.oneLine) in the same \
                ballot.
                """,
            question: """
                Each of the others adds what it has seen itself, so the two may accept different values. Who could \
                tell these apart later, if their ballot is the same?
                """)
    }

    private func blind(_ request: AcceptSlot, _ sender: Int) -> LabFailure {
        LabFailure(
            .unrelatedSlots, nodes: [sender], section: "rule 1",
            message: "R\(sender) proposes \(request.value.oneLine) for \(request.slot), which doesn't see itself.",
            question: "A slot depends on all that is seen when it is proposed: is it written down before that is asked?"
        )
    }
}
