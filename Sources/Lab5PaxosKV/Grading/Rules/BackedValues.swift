import Harness
import LabKit

/// A proposer sends a value only after a majority has promised the ballot. The value is that of their vote with the
/// largest ballot, or the proposer's own if they have no vote (Paxos Made Simple, section 2.2, P2c).
struct BackedValues {
    private struct Attempt: Hashable {
        let proposer: Int
        let instance: Instance
        let ballot: Ballot
    }

    private let quorum: Int
    private var promises: [Attempt: [Int: Promise]] = [:]
    /// The values that the test created, with the servers that were asked to propose each. Clerks' values are absent.
    private var owners: [PaxosValue: Set<Int>] = [:]

    /// - Parameter servers: how many acceptors there are.
    init(servers: Int) {
        quorum = servers / 2 + 1
    }

    /// Records a value that the test created, and the server that is to propose it, if any.
    mutating func value(_ value: PaxosValue, isGivenTo server: Int?) {
        owners[value, default: []].formUnion(server.map { [$0] } ?? [])
    }

    /// Records that a promise has reached its proposer.
    mutating func promise(_ promise: Promise, of acceptor: Int, didReach proposer: Int) {
        guard promise.isGranted else { return }
        let attempt = Attempt(proposer: proposer, instance: promise.instance, ballot: promise.ballot)
        promises[attempt, default: [:]][acceptor] = promise
    }

    /// Whether a server has a majority of promises for a ballot, assuming that its own acceptor has promised.
    func mayPropose(_ server: Int, in ballot: Ballot, at instance: Instance) -> Bool {
        let received = promises[Attempt(proposer: server, instance: instance, ballot: ballot)] ?? [:]
        return received.keys.count { $0 != server } + 1 >= quorum
    }

    /// Checks that the promises a server has received justify its `Accept`.
    /// - Parameter own: the state of the server's own acceptor, which it may have consulted without a message.
    /// - Returns: a minor violation if the value is safe to propose, but is not the server's own or relies on a promise
    ///   that its acceptor never sent.
    func check(_ request: Accept, from server: Int, own: AcceptorState?) throws(LabFailure) -> LabFailure? {
        let attempt = Attempt(proposer: server, instance: request.instance, ballot: request.ballot)
        let all = (promises[attempt] ?? [:]).sorted { $0.key < $1.key }.map { ($0.key, $0.value.vote) }
        if isBacked(request.value, by: all.map(\.1)) { return nil }
        if isFree(all.map(\.1)) {
            if owners[request.value]?.contains(server) ?? true { return nil }
            return notItsOwn(request, server)
        }
        if let own, own.floor >= request.ballot, promises[attempt]?[server] == nil {
            // If the local acceptor has since overwritten the vote that the proposer saw, that vote is unknown, so
            // allow any value.
            let isReplaced = own.vote.map { $0.ballot >= request.ballot } ?? false
            let votes = all.map(\.1) + [own.vote]
            if isReplaced ? votes.count >= quorum : isFree(votes) || isBacked(request.value, by: votes) {
                return bypass(request, server, promisedBy: all.map(\.0))
            }
        }
        let votes = all.map { (acceptor, vote) -> String in
            guard let vote else { return "S\(acceptor) without a vote" }
            return "S\(acceptor) with its vote for '\(vote.value.content)' in ballot \(vote.ballot.oneLine)"
        }
        throw LabFailure(
            .unbackedValue, nodes: [server], section: "2.2",
            message: """
                S\(server) proposed '\(request.value.content)' for \(request.instance.oneLine) in ballot \
                \(request.ballot.oneLine), which its promises do not justify. It received promises for that ballot \
                \(votes.isEmpty ? "from no acceptor" : "from \(votes.joined(separator: ", "))"), and a majority is \
                \(quorum).
                """,
            question: """
                Does the proposer count each acceptor once, and only promises for this ballot? Does it propose the \
                value of the reported vote with the largest ballot?
                """
        ).about([request.instance.oneLine]).citing(all.count < quorum ? "5A.4" : nil)
    }

    private func bypass(_ request: Accept, _ server: Int, promisedBy acceptors: [Int]) -> LabFailure {
        let names: String = acceptors.map { "S\($0)" }.joined(separator: ", ")
        return LabFailure(
            .networkBypassed, nodes: [server], section: "2.2",
            message: """
                S\(server) proposed '\(request.value.content)' for \(request.instance.oneLine) in ballot \
                \(request.ballot.oneLine). It had received promises for that ballot from \
                \(names.isEmpty ? "no acceptor" : names), and a majority is \(quorum). That does not justify the \
                value, unless it consulted its own acceptor without a message.
                """,
            question: """
                Does the proposer count only promises for this ballot, and each acceptor once? Does it call its own \
                acceptor through peers[me]?
                """
        ).about([request.instance.oneLine])
    }

    private func notItsOwn(_ request: Accept, _ server: Int) -> LabFailure {
        LabFailure(
            .borrowedValue, nodes: [server], section: "2.2",
            message: """
                S\(server) proposed '\(request.value.content)' for \(request.instance.oneLine) in ballot \
                \(request.ballot.oneLine). It was not asked to propose that value, and no promise for this ballot \
                reported a vote for it.
                """,
            question: """
                Did the proposer keep this value from an earlier attempt, or take it from a refusal? If no promise \
                reports a vote, does it propose its own value, or nothing for a read?
                """
        ).about([request.instance.oneLine])
    }

    /// Whether a majority of promises report no vote, so that the proposer may use its own value.
    private func isFree(_ votes: [Vote?]) -> Bool { votes.count { $0 == nil } >= quorum }

    /// Whether some majority of these promises justifies the value.
    private func isBacked(_ value: PaxosValue, by votes: [Vote?]) -> Bool {
        votes.contains { vote in
            guard let vote, vote.value == value else { return false }
            return votes.count { ($0?.ballot ?? .zero) <= vote.ballot } >= quorum
        }
    }
}
