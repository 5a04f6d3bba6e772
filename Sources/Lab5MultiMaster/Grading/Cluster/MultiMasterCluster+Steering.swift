import Harness
import LabKit

// A replica may send its requests to either of the other two. To force the choice, a scenario drops the requests to one
// of them.

extension MultiMasterCluster {
    /// Restricts replicas to one partner each, and runs a write at each so that it learns which replica replies.
    /// - Parameter partners: the partner of each replica. A replica that is not listed may ask both others.
    /// - Returns: the message rules. End them to let the requests through again.
    @discardableResult
    package func pair(_ partners: [Int: Int]) async throws -> [MessageRule] {
        let rules = partners.sorted { $0.key < $1.key }.map { replica, partner in
            messages.drop(.requests(AcceptSlot.self, from: [replica], to: [3 - replica - partner]))
        }
        for replica in partners.keys.sorted() { try await end(of: append("paired ", to: "paired", by: replica)) }
        // Let all replicas learn of these writes, so that none of their messages is in flight.
        try await pass(1)
        return rules
    }

    /// Disconnects a replica from the others, or reconnects it. Its clients can still reach it.
    public func setLinks(of replica: Int, areUp isUp: Bool) {
        replicas.check([replica])
        for other in 0..<size where other != replica {
            world.network.setLink(from: replica, to: other, isUp: isUp)
            world.network.setLink(from: other, to: replica, isUp: isUp)
        }
    }

    /// Drops every `CommitSlot`, so a replica that did not vote on a slot learns of it only indirectly.
    public func loseCommits() -> MessageRule { messages.drop(.requests(CommitSlot.self)) }

    /// Holds every `AcceptSlot` for a write with this text, from any sender.
    public func hold(_ value: String) -> MessageRule {
        messages.hold(.requests(AcceptSlot.self) { $0.value.write?.value == value })
    }

    /// The number of attempts on all slots. Each attempt has its own ballot.
    package var attemptCount: Int { rules.attemptCount }

    /// The slot of a write in its replica's own column, once an `AcceptSlot` has been sent for it.
    package func ownSlot(of call: ClientCall) -> Slot? { slots(of: call).first { $0.column == call.replica } }

    /// Sends `AcceptSlot` to a replica on behalf of one that is down.
    /// - Parameters:
    ///   - mayAccept: whether the replica may accept. It may always refuse, as it may have promised itself a larger
    ///     ballot.
    ///   - replica: the receiver.
    ///   - request: the request to send.
    /// - Throws: `wrongAnswer` if it accepts when it must not, and `notSettled` if it neither accepts nor refuses.
    public func expect(mayAccept: Bool, whenAsking replica: Int, for request: AcceptSlot) async throws {
        let platform = world.boot(scriptMachine, disk: SimulatedDisk())
        let peer = Peer(from: Node(platform: platform), to: replica, name: world.names[replica])
        let limit = Duration.seconds(1)
        world.enforces(limit, .notSettled)
        let reply = await peer.call(request, timeout: limit)
        world.crash(platform)
        switch reply {
        case .accepted where mayAccept, .refused: return
        default:
            let kind: LabFailure.Kind = if case .accepted = reply { .wrongAnswer } else { .notSettled }
            throw LabFailure(
                kind, nodes: [replica], section: "step 1",
                message: """
                    R\(replica) was asked to accept \(request.value.oneLine) for \(request.slot) in ballot \
                    \(request.ballot.words), and \(reply.map { "replied \(oneLine($0))" } ?? "did not reply"). It must \
                    \(mayAccept ? "accept or " : "")refuse.
                    """,
                question: """
                    Does the replica refuse every ballot below its promise? Does it reply to every AcceptSlot, from \
                    any sender?
                    """)
        }
    }
}
