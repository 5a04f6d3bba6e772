import LabKit

actor LoggingServer: LabActor {
    nonisolated let node: Node
    private let backup: Peer
    private let log: Log

    init(node: Node, peers: [Peer]) {
        self.node = node
        backup = peers[1]
        log = Log(in: node.files)
    }

    var version: Int? { log.isRecovered ? log.state.latest.version : nil }

    func run() async throws {
        try log.recover()
        node.serve(Write.self) { try? await self.handle($0) }
        node.serve(Replicate.self) { try? await self.handle($0) }
        node.serve(Read.self) { _ in try? await Read.Reply(value: self.durableLatest().value) }
    }

    private func handle(_ write: Write) async throws -> Write.Reply? {
        if write.sequence > log.state.lastWrites[write.client, default: 0] {
            let latest: Replicate = Replicate(version: log.state.latest.version + 1, value: write.value)
            log.append(Log.Change(latest: latest, write: write))
        }
        guard await backup.call(try await durableLatest()) != nil else { return nil }
        return Write.Reply()
    }

    private func handle(_ copy: Replicate) async throws -> Replicate.Reply {
        if copy.version > log.state.latest.version { log.append(Log.Change(latest: copy)) }
        // A repeated request must wait too, because the first may still be syncing.
        try await log.flush()
        return Replicate.Reply()
    }

    private func durableLatest() async throws -> Replicate {
        let latest: Replicate = log.state.latest
        try await log.flush()
        return latest
    }
}
