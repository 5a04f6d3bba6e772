import Harness
import LabKit

/// The value that a replica accepts follows from the state of the two replicas in the attempt (5B.3). It is the vote
/// with the larger ballot, unchanged. If neither has voted, it is the write, with both views as dependencies.
///
/// This holds whether or not the slot is decided, because the receiver cannot know that.
struct Choices {
    private struct ReplicaSlot: Hashable {
        let replica: Int
        let slot: Slot
    }

    private struct PendingRequests {
        /// The replica's state for the slot when the request arrived.
        let known: SlotState
        /// The number of requests in progress. If there are several, the checker cannot know which is handled first.
        var count = 0
        var isAlone = true
    }

    private struct Vote: Hashable {
        let slot: Slot
        let ballot: Ballot
    }

    private var questions: [ReplicaSlot: PendingRequests] = [:]
    /// The ballots in which each replica was asked to vote.
    private var offered: [ReplicaSlot: Set<Ballot>] = [:]
    private var accepted: [Vote: SlotValue] = [:]

    /// Forgets the requests that a restarted replica was handling.
    mutating func replicaDidStart(_ replica: Int) {
        questions = questions.filter { $0.key.replica != replica }
    }

    /// Records a replica's state for a slot when an `AcceptSlot` arrives.
    mutating func replica(_ replica: Int, isAskedAbout slot: Slot, knowing state: SlotState) {
        let place = ReplicaSlot(replica: replica, slot: slot)
        var question = questions[place] ?? PendingRequests(known: state)
        question.isAlone = question.count == 0
        question.count += 1
        questions[place] = question
    }

    /// Records that a request has reached a replica.
    mutating func request(_ request: AcceptSlot, didReach replica: Int) {
        offered[ReplicaSlot(replica: replica, slot: request.slot), default: []].insert(request.ballot)
    }

    /// Why a replica's vote cannot come from accepting a proposal; nil if it can.
    func objection(to value: SlotValue, in ballot: Ballot, at slot: Slot, of replica: Int) -> String? {
        if let first = accepted[Vote(slot: slot, ballot: ballot)] {
            return first == value ? nil : "the value accepted in that ballot is \(first.oneLine)"
        }
        let isOffered = offered[ReplicaSlot(replica: replica, slot: slot)]?.contains(ballot) ?? false
        return isOffered ? nil : "it was not asked in that ballot, and no other replica has accepted in it"
    }

    /// Records that a replica has replied to an `AcceptSlot`.
    /// - Returns: its state when the request arrived, or nil if several requests overlapped.
    mutating func replica(_ replica: Int, didAnswerAbout slot: Slot) -> SlotState? {
        let place = ReplicaSlot(replica: replica, slot: slot)
        guard var question = questions[place] else { return nil }
        question.count -= 1
        questions[place] = question.count > 0 ? question : nil
        return question.isAlone ? question.known : nil
    }

    /// Checks that the vote reported in a request has the value that was accepted in that ballot.
    func check(_ request: AcceptSlot, from sender: Int) throws(LabFailure) {
        guard let value = accepted[Vote(slot: request.slot, ballot: request.voted)], value != request.value else {
            return
        }
        throw LabFailure(
            .wrongVote, nodes: [sender], section: "step 1",
            message: """
                R\(sender) reported that it accepted \(request.value.oneLine) for \(request.slot) in ballot \
                \(request.voted.words), but the value accepted in that ballot was \(value.oneLine).
                """,
            question: """
                An accepted value may already be decided. Does the replica send its vote unchanged, without adding \
                newer dependencies?
                """
        ).about([request.slot.oneLine])
    }

    /// Checks the value that a replica accepts.
    /// - Parameter known: its state when the request arrived, or nil if that is uncertain.
    /// - Returns: a minor violation if it needlessly leaves the slot empty.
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
        let voter: String = known.voted == last ? "R\(replica)" : "the proposer R\(request.ballot.proposer &- 1)"
        throw LabFailure(
            .wrongVote, nodes: [replica], section: "step 1",
            message: """
                \(voter) had accepted \(first.oneLine) for \(request.slot) in ballot \(last.words), but R\(replica) \
                now accepts \(value.oneLine) in ballot \(request.ballot.words).
                """,
            question: """
                The earlier value may already be decided. Does the replica accept the vote with the larger ballot \
                unchanged, including its dependencies?
                """
        ).about([request.slot.oneLine])
    }

    /// Checks the accepted value when neither replica has voted before.
    private func check(
        _ value: SlotValue, of replica: Int, _ request: AcceptSlot, _ own: SlotValue?
    ) throws(LabFailure) -> LabFailure? {
        let seen = request.value.dependencies.union(own?.dependencies ?? Frontier())
        let write = request.value.write ?? own?.write
        let seesAll = value.dependencies.isSuperset(of: seen)
        if write == nil || value.write == write, seesAll { return nil }
        // Leaving the slot empty is harmless, because its write is proposed again in another slot.
        let isHarmless = seesAll && value.write == nil
        let failure = LabFailure(
            isHarmless ? .slotLeftEmpty : .wrongVote, nodes: [replica], section: "step 1",
            message: """
                R\(replica) was asked to accept \(request.value.oneLine) for \(request.slot), for which it had \
                recorded \(own?.oneLine ?? "no value"). Neither replica had voted for that slot, but R\(replica) \
                accepted \(value.oneLine).
                """,
            question: """
                If neither replica has voted, does the receiver keep the write that either one knows? Does it take the \
                union of both replicas' dependencies?
                """
        ).about([request.slot.oneLine])
        guard isHarmless else { throw failure }
        return failure
    }
}
