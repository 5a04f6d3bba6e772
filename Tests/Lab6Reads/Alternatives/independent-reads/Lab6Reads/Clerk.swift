import LabKit

/// The client library of the store. It retries at one server after another until it gets an answer.
public actor Clerk: ReadClerk {
    /// How long to wait for one server. A leader that is cut off from the others might never reply.
    private static let rpcTimeout = Duration.milliseconds(400)
    /// How long to pause after no server could answer, to give an election time to finish.
    private static let pause = Duration.milliseconds(30)

    /// The client's machine.
    public nonisolated let node: Node
    private let servers: [Peer]
    /// A random 64-bit number, so two clerks are very unlikely to share it.
    private let id: UInt64
    private var sequence = 0
    /// The server that last replied as the leader.
    private var leader = 0

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = servers
        id = node.random.next()
    }

    /// Returns the value of a key, or the empty string if the key was never written.
    public func get(_ key: String, by mode: ReadMode) async throws -> String {
        let request = ReadRequest(key: key, mode: mode)
        return try await repeatUntilAnswered {
            switch mode {
            case .log, .readIndex, .lease: await askLeader(request) { $0.value }
            case .followerReadIndex, .followerLease: await askNearest(request)
            case .clientDriven: await askLeaderAndOthers(request)
            }
        }
    }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws {
        try await write(key, value, isAppended: false)
    }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws {
        try await write(key, value, isAppended: true)
    }

    private func write(_ key: String, _ value: String, isAppended: Bool) async throws {
        sequence += 1
        let request = WriteRequest(
            write: Store.Write(client: id, sequence: sequence, key: key, value: value, isAppended: isAppended))
        try await repeatUntilAnswered { await askLeader(request) { $0.isDone ? () : nil } }
    }

    private func repeatUntilAnswered<Answer: Sendable>(_ ask: () async -> Answer?) async throws -> Answer {
        while true {
            if let answer = await ask() { return answer }
            try await node.clock.sleep(for: Self.pause)
        }
    }

    // MARK: - Choosing a server

    /// Tries the servers in turn, starting with the last known leader.
    /// - Parameter answer: extracts the result from a reply, or returns nil if the server is not the leader.
    private func askLeader<Request: RPC, Answer>(
        _ request: Request, _ answer: (Request.Reply) -> Answer?
    ) async -> Answer? {
        for _ in servers {
            if let reply = await servers[leader].call(request, timeout: Self.rpcTimeout), let answer = answer(reply) {
                return answer
            }
            leader = (leader + 1) % servers.count
        }
        return nil
    }

    /// Tries the servers in turn, starting with the nearest.
    private func askNearest(_ request: ReadRequest) async -> String? {
        for server in servers {
            if let value = await server.call(request, timeout: Self.rpcTimeout)?.value { return value }
        }
        return nil
    }

    // MARK: - Client-driven reads

    /// Asks the leader for the value and other servers for their terms, all at once.
    private func askLeaderAndOthers(_ request: ReadRequest) async -> String? {
        for _ in servers {
            let asked = servers[leader], others = servers.indices.filter { $0 != leader }, need = servers.count / 2
            async let answer = asked.call(request, timeout: Self.rpcTimeout)
            async let first = terms(of: Array(others.prefix(need)))
            if let reply = await answer, let value = reply.value {
                var agreeing = await first.count { $0 == reply.term }
                if agreeing < need {
                    agreeing += await terms(of: Array(others.dropFirst(need))).count { $0 == reply.term }
                }
                if agreeing >= need { return value }
            }
            leader = (leader + 1) % servers.count
        }
        return nil
    }

    private func terms(of some: [Int]) async -> [Int] {
        await withTaskGroup(of: Int?.self) { group in
            for s in some {
                group.addTask { [servers] in await servers[s].call(TermRequest(), timeout: Self.rpcTimeout)?.term }
            }
            var terms: [Int] = []
            for await case let term? in group { terms.append(term) }
            return terms
        }
    }
}
