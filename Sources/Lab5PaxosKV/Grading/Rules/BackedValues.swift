import Harness
import LabKit

/// A value is proposed in a ballot only when a majority has promised that ballot, and it is the value of the largest
/// ballot in which any of them had accepted (Paxos Made Simple, section 2.2, P2c). If none had, it is the
/// proposer's own.
struct BackedValues {
    private struct Attempt: Hashable {
        let proposer: Int
        let instance: Instance
        let ballot: Ballot
    }

    private let quorum: Int
    private var promises: [Attempt: [Int: Promise]] = [:]
    /// The values that the test has made, each with the servers that were asked to propose it. What clerks ask for is
    /// not known here.
    private var owners: [PaxosValue: Set<Int>] = [:]

    /// - Parameter servers: how many acceptors there are.
    init(servers: Int) {
        quorum = servers / 2 + 1
    }

    /// The test has made a value, and asks a server to propose it, or none yet.
    mutating func value(_ value: PaxosValue, isGivenTo server: Int?) {
        owners[value, default: []].formUnion(server.map { [$0] } ?? [])
    }

    /// A promise reaches the proposer that asked for it.
    mutating func promise(_ promise: Promise, of acceptor: Int, didReach proposer: Int) {
        guard promise.isGranted else { return }
        let attempt = Attempt(proposer: proposer, instance: promise.instance, ballot: promise.ballot)
        promises[attempt, default: [:]][acceptor] = promise
    }

    /// A server proposes a value.
    /// - Returns: a slip, if the value is safe to propose but not the server's own.
    func check(_ request: Accept, from server: Int) throws(LabFailure) -> LabFailure? {
        let attempt = Attempt(proposer: server, instance: request.instance, ballot: request.ballot)
        let all = (promises[attempt] ?? [:]).sorted { $0.key < $1.key }.map { ($0.key, $0.value.vote) }
        if isBacked(request.value, by: all.map(\.1)) { return nil }
        if isFree(all.map(\.1)) {
            if owners[request.value]?.contains(server) ?? true { return nil }
            return notItsOwn(request, server)
        }
        let votes = all.map { (acceptor, vote) -> String in
            guard let vote else { return "S\(acceptor) without a vote" }
            return "S\(acceptor) with its vote for '\(vote.value.content)' in ballot \(vote.ballot.oneLine)"
        }
        throw LabFailure(
            .unbackedValue, nodes: [server], section: "2.2",
            message: """
                S\(server) proposes '\(request.value.content)' for \(request.instance.oneLine) in ballot \
                \(request.ballot.oneLine). Promises of that ballot reached it \
                \(votes.isEmpty ? "from nobody" : "from \(votes.joined(separator: ", "))"), and a majority is \(quorum).
                """,
            question: """
                Which acceptors, each counted once, have promised this very ballot? And which of the votes that they \
                told decides what may be proposed?
                """
        ).citing(all.count < quorum ? "5A.4" : nil)
    }

    private func notItsOwn(_ request: Accept, _ server: Int) -> LabFailure {
        LabFailure(
            .borrowedValue, nodes: [server], section: "2.2",
            message: """
                S\(server) proposes '\(request.value.content)' for \(request.instance.oneLine) in ballot \
                \(request.ballot.oneLine). Nobody has asked it to propose that, and no acceptor that promised this \
                ballot told a vote for it.
                """,
            question: """
                Where has it heard of that value: in an earlier attempt, or from an acceptor that refused? Only what \
                is told with the promises of this very ballot counts; else it proposes its own value, and a read \
                proposes none.
                """)
    }

    /// Whether a majority has promised that had accepted nothing: then a proposer's own value will do.
    private func isFree(_ votes: [Vote?]) -> Bool { votes.count { $0 == nil } >= quorum }

    /// Whether these votes hold those of a majority of which the value follows.
    private func isBacked(_ value: PaxosValue, by votes: [Vote?]) -> Bool {
        votes.contains { vote in
            guard let vote, vote.value == value else { return false }
            return votes.count { ($0?.ballot ?? .zero) <= vote.ballot } >= quorum
        }
    }
}
