import Harness
import LabKit

// Who asks whom. A replica may ask either of the others; where a scenario needs one of them, it loses what goes to the
// other.

extension MultiMasterCluster {
    /// Lets each replica settle its slots with one of the others only, and has it find that out by a write.
    /// - Parameter partners: whom each replica may ask; those that are left out may ask both.
    /// - Returns: the rules that do it; ending them lets messages through again.
    @discardableResult
    public func pair(_ partners: [Int: Int]) async throws -> [MessageRule] {
        let rules = partners.sorted { $0.key < $1.key }.map { replica, partner in
            messages.drop(.requests(AcceptSlot.self, from: [replica], to: [3 - replica - partner]))
        }
        for replica in partners.keys.sorted() { try await end(of: append("paired ", to: "paired", by: replica)) }
        // So that all know of these, and nothing of them is on its way.
        try await pass(1)
        return rules
    }

    /// Cuts a replica off from the others, or joins it to them again. Its clients reach it.
    public func setLinks(of replica: Int, areUp isUp: Bool) {
        for other in 0..<size where other != replica {
            world.network.setLink(from: replica, to: other, isUp: isUp)
            world.network.setLink(from: other, to: replica, isUp: isUp)
        }
    }

    /// Loses all that tells of decided slots: who doesn't take part in one hears of it only through others.
    public func loseCommits() -> MessageRule { messages.drop(.requests(CommitSlot.self)) }

    /// Holds what asks to accept a write, whoever asks.
    public func hold(_ value: String) -> MessageRule {
        messages.hold(.requests(AcceptSlot.self) { $0.value.write?.value == value })
    }

    /// How many attempts there were at all slots, each in a ballot of its own.
    public var attemptCount: Int { rules.attemptCount }

    /// The slot of a call in its replica's own column, once somebody was asked to accept it.
    public func ownSlot(of call: ClientCall) -> Slot? { slots(of: call).first { $0.column == call.replica } }

    /// Asks a replica to accept, as one that is down would.
    /// - Parameters:
    ///   - mayAccept: whether it may accept. It may always refuse, for it may have promised itself a larger ballot.
    ///   - replica: who is asked.
    ///   - request: what for.
    /// - Throws: `wrongAnswer` if it accepts and may not, and `notSettled` if it neither accepts nor refuses.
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
                kind, nodes: [replica], section: "rule 3",
                message: """
                    R\(replica) was asked to accept \(request.value.oneLine) for \(request.slot) in ballot \
                    \(request.ballot.words), and \(reply.map { "answers \(oneLine($0))" } ?? "doesn't answer"). It \
                    must \(mayAccept ? "accept or " : "")refuse.
                    """,
                question: "What has the replica promised for that slot, and does it answer whoever asks?")
        }
    }
}
