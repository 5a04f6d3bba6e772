import Harness
import LabKit

/// What a replica accepts follows from what the two know that take part in the attempt (rule 3): what either has
/// accepted, in the larger ballot, unchanged; else the write, after all that either had seen.
///
/// That holds before anybody knows whether the slot is decided, for whoever accepts doesn't know it either.
struct Choices {
    private struct Place: Hashable {
        let replica: Int
        let slot: Slot
    }

    private struct Question {
        /// What the replica knew when it was asked.
        let known: SlotState
        /// How many requests it is dealing with. Of several nobody knows which one comes first.
        var count = 0
        var isAlone = true
    }

    private struct Vote: Hashable {
        let slot: Slot
        let ballot: Ballot
    }

    private var questions: [Place: Question] = [:]
    private var accepted: [Vote: SlotValue] = [:]

    /// A replica begins a life: it deals with nothing.
    mutating func replicaDidStart(_ replica: Int) {
        questions = questions.filter { $0.key.replica != replica }
    }

    /// A replica is asked about a slot, of which it knows this.
    mutating func replica(_ replica: Int, isAskedAbout slot: Slot, knowing state: SlotState) {
        let place = Place(replica: replica, slot: slot)
        var question = questions[place] ?? Question(known: state)
        question.isAlone = question.count == 0
        question.count += 1
        questions[place] = question
    }

    /// A replica has answered.
    /// - Returns: what it knew when it was asked; nil if that is uncertain.
    mutating func replica(_ replica: Int, didAnswerAbout slot: Slot) -> SlotState? {
        let place = Place(replica: replica, slot: slot)
        guard var question = questions[place] else { return nil }
        question.count -= 1
        questions[place] = question.count > 0 ? question : nil
        return question.isAlone ? question.known : nil
    }

    /// A replica asks another to accept what it has accepted itself: that must be what was accepted in that ballot.
    func check(_ request: AcceptSlot, from sender: Int) throws(LabFailure) {
        guard let value = accepted[Vote(slot: request.slot, ballot: request.voted)], value != request.value else {
            return
        }
        throw LabFailure(
            .wrongVote, nodes: [sender], section: "rule 2",
            message: """
                R\(sender) says that it has accepted \(request.value.oneLine) for \(request.slot) in ballot \
                \(request.voted.words). What was accepted there in that ballot is \(value.oneLine).
                """,
            question: """
                What was accepted may be decided, and somebody may know it: may who brings it to others add what it \
                has seen since?
                """)
    }

    /// A replica accepts a value.
    /// - Parameter known: what it knew when it was asked; nil if that is uncertain.
    /// - Returns: a slip, if it leaves the slot empty without need.
    mutating func replica(
        _ replica: Int, didAccept value: SlotValue, _ request: AcceptSlot, knowing known: SlotState?
    ) throws(LabFailure) -> LabFailure? {
        let vote = Vote(slot: request.slot, ballot: request.ballot)
        accepted[vote] = accepted[vote] ?? value
        guard let known, !known.isCommitted else { return nil }
        let last = max(known.voted, request.voted)
        guard last > .zero else { return try check(value, of: replica, request, known.value) }
        let votes = [(known.voted, known.value), (request.voted, request.value)].filter { $0.0 == last }.compactMap(\.1)
        guard let first = votes.first, !votes.contains(value) else { return nil }
        throw LabFailure(
            .wrongVote, nodes: [replica], section: "rule 3",
            message: """
                \(known.voted == last ? "R\(replica)" : "Who asks R\(replica)") had accepted \(first.oneLine) for \
                \(request.slot) in ballot \(last.words). Now R\(replica) accepts \(value.oneLine) there, in ballot \
                \(request.ballot.words).
                """,
            question: """
                Two replicas may have accepted the earlier value, and then it is decided. May anything be added to it, \
                or taken from it?
                """)
    }

    /// Neither of the two has accepted anything.
    private func check(
        _ value: SlotValue, of replica: Int, _ request: AcceptSlot, _ own: SlotValue?
    ) throws(LabFailure) -> LabFailure? {
        let seen = request.value.dependencies.union(own?.dependencies ?? Frontier())
        let write = request.value.write ?? own?.write
        let seesAll = value.dependencies.isSuperset(of: seen)
        if write == nil || value.write == write, seesAll { return nil }
        // A write that loses its slot gets another, so that does no harm.
        let isHarmless = seesAll && value.write == nil
        let failure = LabFailure(
            isHarmless ? .slotLeftEmpty : .wrongVote, nodes: [replica], section: "rule 3",
            message: """
                R\(replica) is asked to accept \(request.value.oneLine) for \(request.slot), where it had \
                \(own.map { "written down \($0.oneLine)" } ?? "nothing"). Neither of the two has accepted anything \
                there, and R\(replica) accepts \(value.oneLine).
                """,
            question: """
                What is only written down binds nobody. If one of the two knows the write, what stands there, and \
                after what?
                """)
        guard isHarmless else { throw failure }
        return failure
    }
}
