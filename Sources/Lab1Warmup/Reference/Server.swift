import LabKit

/// A key/value server. It executes each append once, and saves it before it replies.
public actor Server: WarmupServer {
    /// Everything that the server remembers.
    private struct State: Codable {
        var values: [String: String] = [:]
        var executed: Set<String> = []
    }

    /// The machine that this server runs on.
    public nonisolated let node: Node
    private var state: State

    /// Creates a server, new or restarted.
    public init(node: Node) {
        self.node = node
        state = node.disk.load(State.self) ?? State()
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
        if state.executed.contains(request.id) { return Append.Reply() }
        state.executed.insert(request.id)
        state.values[request.key, default: ""] += request.text
        node.disk.save(state)
        return Append.Reply()
    }
}
