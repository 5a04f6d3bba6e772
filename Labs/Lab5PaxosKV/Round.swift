import LabKit

/// One attempt of a proposer, in one ballot. It counts replies, and needs no clock, network or task.
struct Round {
    /// The progress of the attempt.
    enum Phase: Equatable {
        /// The proposer is waiting for promises from a majority.
        case preparing
        /// The proposer is waiting for a majority to accept this value.
        case accepting(PaxosValue)
        /// This value is chosen. It is nil if no value was chosen and there is nothing to propose.
        case over(PaxosValue?)
        /// So many acceptors have refused that the rest cannot form a majority.
        case refused
    }

    let instance: Instance
    let ballot: Ballot
    private(set) var phase = Phase.preparing
    // Record the replies here. Count each acceptor once, and ignore replies to other ballots (5A.4).

    /// - Parameters:
    ///   - instance: the instance to decide.
    ///   - ballot: a ballot that has never been used.
    ///   - own: the value to propose if no promise reports a vote, or nil for a read.
    ///   - acceptors: the number of acceptors.
    init(_ instance: Instance, in ballot: Ballot, own: PaxosValue?, acceptors: Int) {
        self.instance = instance
        self.ballot = ballot
    }

    /// Handles an acceptor's reply in phase 1.
    mutating func receive(_ promise: Promise) {}

    /// Handles an acceptor's reply in phase 2.
    mutating func receive(_ reply: Accepted) {}
}
