import LabKit

/// One attempt of a proposer, in one ballot (5A.4 to 5A.6). It counts acceptors, not replies. It ignores replies to
/// other ballots, which belong to earlier attempts.
struct Round {
    /// The progress of the attempt.
    enum Phase: Equatable {
        /// The proposer is waiting for promises from a quorum.
        case preparing
        /// The proposer is waiting for a quorum to accept this value.
        case accepting(PaxosValue)
        /// This value is chosen. It is nil if no value was chosen and there is nothing to propose.
        case over(PaxosValue?)
        /// So many acceptors have refused that the rest cannot form a quorum.
        case refused
    }

    let instance: Instance
    let ballot: Ballot
    /// The value to propose if no promise reports a vote, or nil for a read.
    private let own: PaxosValue?
    private let acceptors: Int
    private(set) var phase = Phase.preparing
    /// The largest ballot that any refusal reported. The next attempt must use a larger one.
    private(set) var largestSeen = Ballot.zero

    private var votes: [Int: Vote?] = [:]
    private var accepted: Set<Int> = []
    private var refused: Set<Int> = []

    /// - Parameters:
    ///   - instance: the instance to decide.
    ///   - ballot: a ballot that has never been used.
    ///   - own: the value to propose if no promise reports a vote, or nil for a read.
    ///   - acceptors: the number of acceptors.
    init(_ instance: Instance, in ballot: Ballot, own: PaxosValue?, acceptors: Int) {
        self.instance = instance
        self.ballot = ballot
        self.own = own
        self.acceptors = acceptors
    }

    private var quorum: Int { acceptors / 2 + 1 }

    /// Handles an acceptor's reply in phase 1.
    mutating func receive(_ promise: Promise) {
        guard phase == .preparing, promise.ballot == ballot, promise.instance == instance else { return }
        guard promise.isGranted else { return refuse(promise.from, promise.promised) }
        votes[promise.from] = .some(promise.vote)
        if votes.count >= quorum { choose() }
    }

    /// Picks the value once a quorum has promised. The vote with the largest ballot may already be chosen, so its value
    /// must be kept. If there is no vote, no smaller ballot can ever choose a value.
    private mutating func choose() {
        let largest = votes.values.compactMap { $0 }.max { $0.ballot < $1.ballot }
        guard let value = largest?.value ?? own else { return phase = .over(nil) }
        phase = .accepting(value)
    }

    /// Handles an acceptor's reply in phase 2.
    mutating func receive(_ reply: Accepted) {
        guard case .accepting(let value) = phase, reply.ballot == ballot, reply.instance == instance else { return }
        guard reply.isGranted else { return refuse(reply.from, reply.promised) }
        accepted.insert(reply.from)
        if accepted.count >= quorum { phase = .over(value) }
    }

    private mutating func refuse(_ acceptor: Int, _ promised: Ballot) {
        largestSeen = max(largestSeen, promised)
        refused.insert(acceptor)
        if refused.count > acceptors - quorum { phase = .refused }
    }
}
