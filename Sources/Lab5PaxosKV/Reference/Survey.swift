import LabKit

/// The fast path of a read, which collects the replies to a `Prepare` with the ballot `.zero` (5A.8 and 5A.10).
///
/// If a quorum has no vote, no value had been chosen when the read began. If a quorum has voted in the same ballot,
/// that value is chosen.
struct Survey {
    /// What a reader can conclude from the replies.
    enum Outcome: Equatable {
        /// Too few acceptors have replied.
        case open
        /// No value had been chosen when the read began.
        case nothing
        /// This value is chosen.
        case chosen(PaxosValue)
        /// An acceptor has accepted a value, which may or may not be chosen. A round must complete it.
        case uncertain
    }

    private let instance: Instance
    private let quorum: Int
    private var votes: [Int: Vote?] = [:]

    /// - Parameters:
    ///   - instance: the instance to read.
    ///   - acceptors: the number of acceptors.
    init(_ instance: Instance, acceptors: Int) {
        self.instance = instance
        quorum = acceptors / 2 + 1
    }

    /// Handles an acceptor's reply. It does not matter whether the reply is a promise or a refusal.
    mutating func receive(_ promise: Promise) {
        guard promise.ballot == .zero, promise.instance == instance else { return }
        votes[promise.from] = .some(promise.vote)
    }

    /// The conclusion from the replies so far.
    var outcome: Outcome {
        if votes.count < quorum { return .open }
        let cast = votes.values.compactMap { $0 }
        if votes.count - cast.count >= quorum { return .nothing }
        let agreed = cast.first { vote in cast.count { $0.ballot == vote.ballot } >= quorum }
        return agreed.map { .chosen($0.value) } ?? .uncertain
    }
}
