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

    /// Identifies a write. The ID alone is not enough, because a clerk and the test may use the same IDs.
    private struct Write: Hashable {
        let id: RequestID
        let isOfTest: Bool
    }

    private let quorum: Int
    private var voters: [Proposal: Set<Int>] = [:]
    /// The acceptors that could have voted for each proposal: the proposer's local acceptor, and those that received
    /// the proposal.
    private var reached: [Proposal: Set<Int>] = [:]
    private var testValues: Set<PaxosValue> = []
    private var chosen: [Instance: Vote] = [:]
    /// Where each write was chosen.
    private var writes: [Write: Instance] = [:]

    /// - Parameter servers: how many acceptors there are.
    init(servers: Int) {
        quorum = servers / 2 + 1
    }

    /// The value that is chosen in an instance; nil if none is.
    func value(at instance: Instance) -> PaxosValue? { chosen[instance]?.value }

    /// How many instances are decided.
    var count: Int { chosen.count }

    /// Whether the chosen value of some version of a key satisfies the predicate.
    func hasVersion(of key: String, where passes: (String) -> Bool) -> Bool {
        chosen.contains { instance, vote in instance.key == key && passes(vote.value.content) }
    }

    /// Whether a proposal is chosen, or may have been chosen by unreported votes. A server may vote without a message,
    /// or crash before it replies.
    /// - Parameter state: an acceptor's state for the instance, or nil if it is down.
    func mayBeChosen(_ vote: Vote, at instance: Instance, state: (_ acceptor: Int) -> AcceptorState?) -> Bool {
        if let known = chosen[instance] { return known.value == vote.value }
        let proposal = Proposal(instance: instance, vote: vote)
        let unreported = reached[proposal, default: []].sorted().filter { acceptor in
            state(acceptor).map { $0.vote?.ballot ?? .zero >= vote.ballot } ?? true
        }
        return voters[proposal, default: []].union(unreported).count >= quorum
    }

    /// Records a value that the test created.
    mutating func testDidCreate(_ value: PaxosValue) { testValues.insert(value) }

    /// Records that an acceptor has the chance to vote for a proposal.
    mutating func acceptor(_ acceptor: Int, canAccept request: Accept) {
        let vote = Vote(ballot: request.ballot, value: request.value)
        reached[Proposal(instance: request.instance, vote: vote), default: []].insert(acceptor)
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
        let write = Write(id: vote.value.id, isOfTest: testValues.contains(vote.value))
        let other = writes.updateValue(instance, forKey: write)
        if let other, other != instance { throw writtenTwice(instance, other, vote.value, all.sorted()) }
    }

    private func twoValues(_ instance: Instance, _ first: Vote, _ second: Vote, _ nodes: [Int]) -> LabFailure {
        func names(_ vote: Vote) -> String {
            let acceptors: Set<Int> = voters[Proposal(instance: instance, vote: vote)] ?? []
            return acceptors.sorted().map { "S\($0)" }.joined(separator: ", ")
        }
        return LabFailure(
            .twoValuesChosen, nodes: nodes, section: "2.1",
            message: """
                two values are chosen in \(instance.oneLine): '\(first.value.content)' was accepted by a majority \
                (\(names(first))) in ballot \(first.ballot.oneLine), and '\(second.value.content)' by a majority \
                (\(names(second))) in ballot \(second.ballot.oneLine).
                """,
            question: """
                Does an acceptor refuse every ballot below its promise, and report its vote in every promise? Does the \
                proposer adopt the vote with the largest ballot?
                """
        ).about([instance.oneLine])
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
                """
        ).about([other.oneLine, instance.oneLine])
    }
}
