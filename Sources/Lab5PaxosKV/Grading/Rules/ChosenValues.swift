import Harness
import LabKit

/// At most one value is chosen in an instance, and a write is chosen in at most one instance (Paxos Made Simple,
/// section 2.1).
///
/// A value is chosen when a majority of acceptors has accepted it in the same ballot. Only reported votes count: those
/// in a reply to `Accept` or in a promise.
struct ChosenValues {
    private struct Proposal: Hashable {
        let instance: Instance
        let vote: Vote
    }

    private let quorum: Int
    private var voters: [Proposal: Set<Int>] = [:]
    private var chosen: [Instance: Vote] = [:]
    /// Where each write was chosen.
    private var writes: [RequestID: Instance] = [:]

    /// - Parameter servers: how many acceptors there are.
    init(servers: Int) {
        quorum = servers / 2 + 1
    }

    /// The value that is chosen in an instance; nil if none is.
    func value(at instance: Instance) -> PaxosValue? { chosen[instance]?.value }

    /// How many instances are decided.
    var count: Int { chosen.count }

    /// Whose writes a key's versions are.
    func writes(of key: String) -> Set<RequestID> { Set(writes.filter { $0.value.key == key }.keys) }

    /// Whether a key has a version whose text passes.
    func hasVersion(of key: String, where passes: (String) -> Bool) -> Bool {
        chosen.contains { instance, vote in instance.key == key && passes(vote.value.content) }
    }

    /// Records a vote that an acceptor has reported.
    mutating func acceptor(_ acceptor: Int, didAccept vote: Vote, at instance: Instance) throws(LabFailure) {
        let proposal = Proposal(instance: instance, vote: vote)
        voters[proposal, default: []].insert(acceptor)
        guard let all = voters[proposal], all.count >= quorum else { return }
        if let earlier = chosen[instance] {
            if earlier.value != vote.value { throw twoValues(instance, earlier, vote, all.sorted()) }
            return
        }
        chosen[instance] = vote
        let other = writes.updateValue(instance, forKey: vote.value.id)
        if let other, other != instance { throw writtenTwice(instance, other, vote.value, all.sorted()) }
    }

    private func twoValues(_ instance: Instance, _ first: Vote, _ second: Vote, _ nodes: [Int]) -> LabFailure {
        LabFailure(
            .twoValuesChosen, nodes: nodes, section: "2.1",
            message: """
                two values are chosen in \(instance.oneLine): '\(first.value.content)' was accepted by a majority in \
                ballot \(first.ballot.oneLine), and '\(second.value.content)' in ballot \(second.ballot.oneLine).
                """,
            question: """
                Does an acceptor refuse every ballot below its promise, and report its vote in every promise? Does the \
                proposer adopt the vote with the largest ballot?
                """)
    }

    private func writtenTwice(
        _ instance: Instance, _ other: Instance, _ value: PaxosValue, _ nodes: [Int]
    ) -> LabFailure {
        let isOneKey = other.key == instance.key
        return LabFailure(
            .writtenTwice, nodes: nodes,
            message: """
                the write of '\(value.content)' (request \(value.id.sequence) of its client) is chosen in both \
                \(other.oneLine) and \(instance.oneLine).
                """,
            question: isOneKey
                ? """
                After a timeout, does the clerk retry the same version? Does it move to the next version only when it \
                knows that another write won this one?
                """
                : """
                Does every write get a new RequestID, even for a different key? Does the acceptor keep the state of \
                different instances apart?
                """)
    }
}
