import LabKit

/// A key/value server. Start at Sources/Lab1Warmup/HANDOUT.md#step-1-read-the-code-and-run-it.
public actor Server: WarmupServer {
    /// Everything that the server remembers.
    private struct State: Codable {
        var values: [String: String] = [:]
    }

    /// The machine that this server runs on.
    public nonisolated let node: Node
    private var state: State

    /// Creates a server, new or restarted.
    public init(node: Node) {
        self.node = node
        state = State()
    }

    /// Registers the RPC handlers. They keep answering after this method returns.
    public func run() async throws {
        node.serve(Get.self) { await self.handle($0) }
        node.serve(Append.self) { await self.handle($0) }
    }

    /// The current value of a key, or an empty string if it has none.
    public func value(of key: String) -> String {
        state.values[key, default: ""]
    }

    private func handle(_ request: Get) -> Get.Reply {
        Get.Reply(value: value(of: request.key))
    }

    private func handle(_ request: Append) -> Append.Reply {
        state.values[request.key, default: ""] += request.text
        return Append.Reply()
    }
}
