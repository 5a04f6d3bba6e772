import Harness
import LabKit

/// A ballot belongs to one proposer, and has one value (Paxos Made Simple, section 2.2: proposals are numbered, and
/// different proposals have different numbers).
struct BallotRules {
    private var values: [Instance: [Ballot: PaxosValue]] = [:]
    /// Proposals that reused a ballot for a second value. They can be chosen too if the run continues past that
    /// violation.
    private var rivals: [Instance: [Vote]] = [:]

    /// The value that an `Accept` has carried in a ballot, if any.
    func value(in ballot: Ballot, at instance: Instance) -> PaxosValue? { values[instance]?[ballot] }

    /// Everything that was proposed for the versions of a key, in order.
    func proposals(for key: String) -> [(instance: Instance, vote: Vote)] {
        let later = rivals.filter { $0.key.key == key }
            .flatMap { instance, votes in votes.map { (instance: instance, vote: $0) } }
        let first = values.filter { $0.key.key == key }
            .flatMap { instance, values in values.map { (instance: instance, vote: Vote(ballot: $0, value: $1)) } }
        return (first + later).sorted { ($0.instance, $0.vote.ballot) < ($1.instance, $1.vote.ballot) }
    }

    /// Checks that an `Accept` does not reuse a ballot for a different value.
    /// - Parameter server: the sender, or nil for a scripted proposer.
    mutating func check(_ request: Accept, from server: Int?) throws(LabFailure) {
        let first = values[request.instance, default: [:]][request.ballot]
        values[request.instance, default: [:]][request.ballot] = first ?? request.value
        guard let first, first != request.value else { return }
        rivals[request.instance, default: []].append(Vote(ballot: request.ballot, value: request.value))
        let sender: String = server.map { "S\($0)" } ?? "The test"
        throw LabFailure(
            .twoValuesInOneBallot, nodes: [request.ballot.proposer &- 1], section: "2.2",
            message: """
                two values were proposed for \(request.instance.oneLine) in ballot \(request.ballot.oneLine): \
                '\(first.content)' and '\(request.value.content)'. \(sender) sent the second.
                """,
            question: """
                Does the proposer use a new ballot for every attempt? Does it save the ballot number before it uses \
                the ballot, and load it after a crash?
                """
        ).about([request.instance.oneLine])
    }

    /// Returns a minor violation if a ballot has a number below 1 or the wrong proposer ID. A resulting ballot
    /// collision is caught separately, as `twoValuesInOneBallot`.
    func slip(in ballot: Ballot, of instance: Instance, from server: Int) -> LabFailure? {
        if ballot.number >= 1, ballot.proposer == server + 1 { return nil }
        return LabFailure(
            .wrongBallot, nodes: [server], section: "2.2",
            message: """
                S\(server) used ballot \(ballot.oneLine) for \(instance.oneLine). Its ballots must have a number of at \
                least 1, and \(server + 1) as their proposer.
                """,
            question: "Do ballot numbers start at 1 or above? Is the ballot's proposer `me + 1`?"
        ).about([instance.oneLine])
    }
}
