import LabKit

/// Hands committed entries to the service, one at a time.
actor Courier: LabActor {
    nonisolated let node: Node
    private let apply: Apply
    private let queue = AsyncStream.makeStream(of: ApplyMessage.self)

    init(node: Node, apply: @escaping Apply) {
        self.node = node
        self.apply = apply
    }

    nonisolated func post(_ message: ApplyMessage) {
        queue.continuation.yield(message)
    }

    func run() async {
        for await message in queue.stream {
            if Task.isCancelled { return }
            await apply(message)
        }
    }
}
