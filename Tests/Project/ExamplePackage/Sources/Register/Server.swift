import LabKit

struct State: Codable {
    var latest: Replicate = Replicate(version: 0, value: nil)
    var lastWrites: [String: Int] = [:]
}

actor Server: LabActor {
    nonisolated let node: Node
    private let backup: Peer
    private(set) var state: State

    init(node: Node, peers: [Peer]) {
        self.node = node
        backup = peers[1]
        state = node.disk.load(State.self) ?? State()
    }

    func run() async throws {
        node.serve(Write.self) { await self.handle($0) }
        node.serve(Replicate.self) { await self.handle($0) }
        node.serve(Read.self) { _ in Read.Reply(value: await self.state.latest.value) }
    }

    private func handle(_ write: Write) async -> Write.Reply? {
        if write.sequence > state.lastWrites[write.client, default: 0] {
            state.lastWrites[write.client] = write.sequence
            state.latest = Replicate(version: state.latest.version + 1, value: write.value)
            node.disk.save(state)
        }
        // A write is complete only when the backup has it.
        guard await backup.call(state.latest) != nil else { return nil }
        return Write.Reply()
    }

    private func handle(_ copy: Replicate) -> Replicate.Reply {
        if copy.version > state.latest.version {
            state.latest = copy
            node.disk.save(state)
        }
        return Replicate.Reply()
    }
}
