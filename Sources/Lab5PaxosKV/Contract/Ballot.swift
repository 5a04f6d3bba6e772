/// A proposal number. It includes the proposer's ID, so two proposers never use the same ballot.
public struct Ballot: Codable, Hashable, Comparable, Sendable {
    /// A number that grows with each attempt. It is at least 1.
    public var number: Int
    /// The proposer's ID: its server index plus one, so it is at least 1.
    public var proposer: Int

    /// - Parameters:
    ///   - number: a number that grows with each attempt; at least 1.
    ///   - proposer: the proposer's ID; at least 1.
    public init(number: Int, proposer: Int) {
        self.number = number
        self.proposer = proposer
    }

    /// A ballot below all real ballots, and an acceptor's initial promise.
    ///
    /// A `Prepare` with this ballot is only a query, which the acceptor does not need to record.
    public static let zero = Ballot(number: 0, proposer: 0)

    /// Orders ballots by number, then by proposer.
    public static func < (left: Ballot, right: Ballot) -> Bool {
        (left.number, left.proposer) < (right.number, right.proposer)
    }
}
