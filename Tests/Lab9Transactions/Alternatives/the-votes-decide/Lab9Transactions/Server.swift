import LabKit

/// Stores versions and locks, votes on commits, and coordinates them.
public actor Server: TransactionServer {
    private struct Version: Codable {
        var commit: Int
        var value: String
    }

    private struct State: Codable {
        var versions: [String: [Version]] = [:]
        /// The transactions that hold locks here, by their start.
        var open: [Int: Transaction] = [:]
        var votes: [Int: Vote] = [:]
    }

    /// How long a server holds locks before it asks for the other votes.
    private static let patience: Duration = .milliseconds(500)

    /// The server's machine.
    public nonisolated let node: Node
    private let servers: [Peer]
    private let me: Int
    private let timestamps: TimestampService
    private var state: State
    private var commits: [Int: Task<Decision, any Error>] = [:]

    /// Creates a server from what is on its disk.
    public init(node: Node, servers: [Peer], me: Int, timestamps: TimestampService) {
        self.node = node
        self.servers = servers
        self.me = me
        self.timestamps = timestamps
        state = node.disk.load(State.self) ?? State()
    }

    /// Registers the handlers, and recovers the transactions that hold locks.
    public func run() async throws {
        node.serve(ReadKey.self) { await self.read($0) }
        node.serve(Commit.self) { try? await self.coordinate($0.transaction) }
        node.serve(Prepare.self) { try? await self.prepare($0.transaction) }
        node.serve(AskVote.self) { await self.vote(on: $0.start) }
        node.serve(Decide.self) {
            await self.finish($0.start, as: $0.decision)
            return Decide.Reply()
        }
        for start in state.open.keys.sorted() { recoverLater(start) }
    }

    // MARK: - A participant

    private func read(_ request: ReadKey) -> ReadKey.Reply {
        if state.open.values.contains(where: { $0.start < request.start && $0.writes[request.key] != nil }) {
            return .locked
        }
        return .value(state.versions[request.key]?.last { $0.commit < request.start }?.value ?? "")
    }

    private func prepare(_ transaction: Transaction) async throws -> Vote {
        let start: Int = transaction.start
        if let earlier = state.votes[start] { return earlier }
        if state.open[start] == nil {
            let hasConflict: Bool = transaction.keys.filter { server(of: $0) == me }.contains { key in
                state.versions[key]?.last?.commit ?? 0 > start || state.open.values.contains { $0.keys.contains(key) }
            }
            guard !hasConflict else { return finish(start, as: .aborted) }
            state.open[start] = transaction
            recoverLater(start)
        }
        let timestamp: Int = try await timestamps.next()
        if let earlier = state.votes[start] { return earlier }
        state.votes[start] = .yes(at: timestamp)
        node.disk.save(state)
        return .yes(at: timestamp)
    }

    /// The Prepare may still be on its way, so a missing vote must become a refusal.
    private func vote(on start: Int) -> Vote {
        state.votes[start] ?? finish(start, as: .aborted)
    }

    @discardableResult
    private func finish(_ start: Int, as decision: Decision) -> Vote {
        if case .decided(let earlier) = state.votes[start] { return .decided(earlier) }
        if let transaction = state.open.removeValue(forKey: start), case .committed(let commit) = decision {
            for (key, value) in transaction.writes where server(of: key) == me {
                state.versions[key, default: []].append(Version(commit: commit, value: value))
            }
        }
        state.votes[start] = .decided(decision)
        node.disk.save(state)
        return .decided(decision)
    }

    // MARK: - Deciding

    private func coordinate(_ transaction: Transaction) async throws -> Decision {
        let commit: Task<Decision, any Error> =
            commits[transaction.start] ?? Task { try await decide(transaction, by: Prepare(transaction: transaction)) }
        commits[transaction.start] = commit
        return try await commit.value
    }

    private func recoverLater(_ start: Int) {
        _ = Task {
            try await node.clock.sleep(for: Self.patience)
            guard let transaction = state.open[start] else { return }
            finish(start, as: try await decide(transaction, by: AskVote(start: start)))
        }
    }

    /// Collects the votes, and announces their result. A server that misses it will ask for the votes itself.
    private func decide<Request: RPC>(_ transaction: Transaction, by request: Request) async throws -> Decision
    where Request.Reply == Vote {
        let participants: [Peer] = Set(transaction.keys.map(server)).sorted().map { servers[$0] }
        let decision: Decision = try await withThrowingTaskGroup(of: Vote.self) { [node] group in
            defer { group.cancelAll() }
            for peer in participants { group.addTask { try await peer.insist(request, from: node) } }
            var commit: Int = 0
            for try await vote in group {
                switch vote {
                case .yes(let timestamp): commit = max(commit, timestamp)
                case .decided(let decision): return decision
                }
            }
            return .committed(at: commit)
        }
        for peer in participants {
            Task { await peer.call(Decide(start: transaction.start, decision: decision), timeout: .seconds(1)) }
        }
        return decision
    }

    private func server(of key: String) -> Int { KeyPlacement.server(of: key, among: servers.count) }
}
