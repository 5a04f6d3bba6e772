import Harness
import LabKit

/// A proposer that the test controls. It can use any ballot.
public final class ScriptedProposer: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// How long an acceptor may take to answer.
    fileprivate static let patience: Duration = .seconds(1)

    private let node: Node
    private let acceptors: [Peer]

    init(node: Node, acceptors: [Peer]) {
        self.node = node
        self.acceptors = acceptors
    }

    /// Sends `Prepare` to acceptors, one after another.
    /// - Returns: their replies.
    /// - Throws: `wrongReply` if an acceptor does not reply.
    @discardableResult
    package func prepare(_ ballot: Ballot, _ instance: Instance, at acceptors: [Int]) async throws -> [Promise] {
        try await ask(Prepare(instance: instance, ballot: ballot), at: acceptors)
    }

    /// Sends `Accept` to acceptors, one after another.
    /// - Returns: their replies.
    /// - Throws: `wrongReply` if an acceptor does not reply.
    @discardableResult
    public func accept(
        _ value: PaxosValue, in ballot: Ballot, _ instance: Instance, at acceptors: [Int]
    ) async throws -> [Accepted] {
        try await ask(Accept(instance: instance, ballot: ballot, value: value), at: acceptors)
    }

    /// Runs a minimal proposer until a value is chosen. Each phase asks all acceptors at once.
    /// - Parameters:
    ///   - value: the value to propose.
    ///   - instance: the instance to decide.
    ///   - proposer: the proposer ID for the ballots.
    ///   - isPatient: whether to use random exponential backoff after a failed attempt.
    ///   - limit: when to give up.
    /// - Returns: the chosen value, or nil after giving up.
    @discardableResult
    package func decide(
        _ value: PaxosValue, at instance: Instance, as proposer: Int, isPatient: Bool, within limit: Duration
    ) async throws -> PaxosValue? {
        let quorum = acceptors.count / 2 + 1
        let deadline = node.clock.now + limit
        var seen = Ballot.zero
        var failures = 0
        while node.clock.now < deadline {
            let number: Int = try ReportedNumber(seen.number, as: "promised.number", from: "an acceptor").adding(1)
            let ballot = Ballot(number: number, proposer: proposer)
            let promises = await askAll(Prepare(instance: instance, ballot: ballot))
            seen = promises.map(\.promised).reduce(ballot, max)
            if promises.count(where: \.isGranted) >= quorum {
                let vote = promises.filter(\.isGranted).compactMap(\.vote).max { $0.ballot < $1.ballot }
                let chosen = vote?.value ?? value
                let replies = await askAll(Accept(instance: instance, ballot: ballot, value: chosen))
                if replies.count(where: \.isGranted) >= quorum { return chosen }
                seen = replies.map(\.promised).reduce(seen, max)
            }
            failures += 1
            guard isPatient else { continue }
            let longest = Duration.milliseconds(10) * (1 << min(failures - 1, 2))
            try await node.clock.sleep(for: node.random.duration(in: .zero...longest))
        }
        return nil
    }

    private func askAll<Request: RPC>(_ request: Request) async -> [Request.Reply] {
        await withTaskGroup(of: Request.Reply?.self) { group in
            for acceptor in acceptors { group.addTask { await acceptor.call(request, timeout: .milliseconds(100)) } }
            return await group.reduce(into: []) { replies, reply in if let reply { replies.append(reply) } }
        }
    }

    private func ask<Request: RPC>(_ request: Request, at acceptors: [Int]) async throws -> [Request.Reply] {
        var replies: [Request.Reply] = []
        for acceptor in acceptors {
            guard let reply = await self.acceptors[acceptor].call(request, timeout: Self.patience) else {
                throw LabFailure(
                    .wrongReply, nodes: [acceptor], section: "2.2",
                    message: "S\(acceptor) did not reply to \(oneLine(request)), although it is running and reachable.",
                    question: "Does run() serve this request? Does the acceptor always reply, even when it refuses?")
            }
            replies.append(reply)
        }
        return replies
    }
}

extension PaxosCluster {
    /// Creates a scripted proposer on a new machine.
    public func makeScript() -> ScriptedProposer {
        let machine = world.addMachine("P\(scripts)", isServer: false)
        scripts += 1
        world.hint(
            "a machine such as P0 is a proposer that the test scripts. "
                + "Its ballots have proposer numbers that no server uses.")
        world.enforces(ScriptedProposer.patience, .wrongReply)
        let platform = world.boot(machine, disk: SimulatedDisk())
        let node = Node(platform: platform)
        return ScriptedProposer(
            node: node, acceptors: (0..<size).map { Peer(from: node, to: $0, name: world.names[$0]) })
    }
}
