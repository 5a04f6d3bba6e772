import LabKit

/// The state that must survive a crash (5A.3).
struct DurableState: Codable, Sendable {
    /// What the acceptor has promised and accepted.
    var acceptor = Acceptor()
    /// The largest ballot number that this proposer has used in any instance.
    private var largestNumber = 0

    /// Returns a ballot that has never been used (5A.7). The caller must save this state before it uses the ballot.
    /// - Parameters:
    ///   - seen: the largest ballot that any acceptor has reported.
    ///   - proposer: the proposer's ID.
    mutating func nextBallot(above seen: Ballot, by proposer: Int) -> Ballot {
        largestNumber = max(largestNumber, seen.number) + 1
        return Ballot(number: largestNumber, proposer: proposer)
    }
}
