import Harness
import LabKit

/// A ballot belongs to one proposer, and has one value (Paxos Made Simple, section 2.2: proposals are numbered, and
/// different proposals have different numbers).
struct BallotRules {
    private var values: [Instance: [Ballot: PaxosValue]] = [:]

    /// A value is proposed.
    mutating func check(_ request: Accept) throws(LabFailure) {
        let first = values[request.instance, default: [:]][request.ballot]
        values[request.instance, default: [:]][request.ballot] = first ?? request.value
        guard let first, first != request.value else { return }
        throw LabFailure(
            .twoValuesInOneBallot, nodes: [request.ballot.proposer - 1], section: "2.2",
            message: """
                two values were proposed for \(request.instance.oneLine) in ballot \(request.ballot.oneLine): \
                '\(first.content)' and '\(request.value.content)'.
                """,
            question: """
                Does the proposer use a new ballot for every attempt? Does it save the ballot number before it uses \
                the ballot, and load it after a crash?
                """)
    }

    /// Checks a ballot's form. A malformed ballot that does harm also fails as two values in one ballot.
    func slip(in ballot: Ballot, of instance: Instance, from server: Int) -> LabFailure? {
        if ballot.number >= 1, ballot.proposer == server + 1 { return nil }
        return LabFailure(
            .wrongBallot, nodes: [server], section: "2.2",
            message: """
                S\(server) used ballot \(ballot.oneLine) for \(instance.oneLine). Its ballots must have a number of at \
                least 1, and \(server + 1) as their proposer.
                """,
            question: "Do ballot numbers start at 1 or above? Is the ballot's proposer `me + 1`?")
    }
}
