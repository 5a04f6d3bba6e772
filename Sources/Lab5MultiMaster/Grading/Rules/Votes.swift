import Harness
import LabKit

/// A replica's promise and vote only grow (5B.3), and are on disk before any message reports them (5B.13).
struct Votes {
    private var reported: [Int: [Slot: SlotState]] = [:]
    private var seen: [Int: [Slot: SlotState]] = [:]

    /// Records a request, which shows that the sender has promised the ballot and recorded the value.
    mutating func replica(_ replica: Int, didAsk request: AcceptSlot) {
        raise(replica, request.slot) { state in
            state.promised = max(state.promised, request.ballot)
            guard request.voted > state.voted else { return }
            state.voted = request.voted
            state.value = request.value
        }
    }

    /// Records a vote that a replica has reported.
    mutating func replica(_ replica: Int, didAccept value: SlotValue, in ballot: Ballot, at slot: Slot) {
        raise(replica, slot) { state in
            state.promised = max(state.promised, ballot)
            guard ballot >= state.voted else { return }
            state.voted = ballot
            state.value = value
        }
    }

    private mutating func raise(_ replica: Int, _ slot: Slot, _ body: (inout SlotState) -> Void) {
        body(&reported[replica, default: [:]][slot, default: SlotState()])
    }

    /// The ballot of the latest vote that a replica has reported for a slot.
    func vote(of replica: Int, at slot: Slot) -> Ballot { reported[replica]?[slot]?.voted ?? .zero }

    /// The slots for which a replica has reported anything.
    func slots(of replica: Int) -> [Slot] { (reported[replica] ?? [:]).keys.sorted() }

    /// The number of slots for which a replica has reported anything.
    func count(of replica: Int) -> Int { reported[replica]?.count ?? 0 }

    /// A replica's state for a slot when this incarnation was last inspected.
    func lastState(of replica: Int, at slot: Slot) -> SlotState { seen[replica]?[slot] ?? SlotState() }

    /// Forgets a restarted replica's last inspected state, because a crash may lose anything that it had not reported.
    mutating func replicaDidStart(_ replica: Int) { seen[replica] = nil }

    /// Checks a replica's state between two steps.
    mutating func look(at replica: Int, _ slot: Slot, _ state: SlotState) throws(LabFailure) {
        let before = lastState(of: replica, at: slot)
        seen[replica, default: [:]][slot] = state
        // The promise no longer matters once the slot is decided.
        guard !state.isCommitted else { return }
        let fact: String
        if before.isCommitted {
            fact = "knew that \(slot) is decided, but no longer does"
        } else if state.floor < before.promised {
            fact = """
                had promised \(before.promised.words) for \(slot), but its promise is now only \(state.promised.words)
                """
        } else if state.voted < before.voted {
            fact = """
                had accepted ballot \(before.voted.words) for \(slot), but its vote is now only in \
                \(state.voted.words)
                """
        } else {
            return
        }
        throw LabFailure(
            .voteWentBack, nodes: [replica], section: "step 1", message: "R\(replica) \(fact).",
            question: """
                Can a late request or reply lower the promise, replace the vote or undo a decision? Does accepting a \
                ballot also raise the promise?
                """
        ).about([slot.oneLine])
    }

    /// Compares the state that a replica loaded from disk with what it has reported.
    /// - Parameter isTrial: whether the replica was created only for this check, without a crash.
    mutating func check(
        _ replica: Int, _ slot: Slot, restored: SlotState, isTrial: Bool
    ) throws(LabFailure) {
        if !isTrial { seen[replica, default: [:]][slot] = restored }
        guard let reported = reported[replica]?[slot], !restored.isCommitted else { return }
        let fact: String
        let found: String
        // A replica that only proposes to recover another replica's slot need not have saved a value.
        if restored.value == nil, slot.column == replica || reported.voted > .zero {
            fact = "a value for \(slot)"
            found = "none"
        } else if restored.floor < reported.promised {
            fact = "a promise of \(reported.promised.words) for \(slot)"
            found = "only \(restored.promised.words)"
        } else if restored.voted < reported.voted {
            fact = "a vote in \(reported.voted.words) for \(slot)"
            found = "only \(restored.voted.words)"
        } else if restored.voted == reported.voted, let value = reported.value, restored.value != value {
            fact = "a vote for \(value.oneLine) in \(slot)"
            found = restored.value?.oneLine ?? "nothing"
        } else {
            return
        }
        throw LabFailure(
            .notDurable, nodes: [replica], section: "step 1",
            message: """
                R\(replica) reported \(fact). A replica created from its disk \
                \(isTrial ? "right now" : "after a crash") has \(found) when init returns.
                """,
            question: """
                Does the replica call node.disk.save before a message or a returning write reveals the state? Does the \
                proposer save its own vote too? Does init load the state?
                """
        ).about([slot.oneLine])
    }
}

extension SlotState {
    /// The largest ballot that the replica has promised or accepted. It need not store the latter as a promise.
    fileprivate var floor: Ballot { max(promised, voted) }
}
