import LabKit

/// The code of ConcurrencyExamples.md, with what it needs to run.
actor ExampleServer: NodeActor {
    nonisolated let node: Node
    private let peers: [Peer]
    private let counter: TicketCounter
    private(set) var attempts = 0

    init(node: Node, peers: [Peer]) {
        self.node = node
        self.peers = peers
        counter = TicketCounter(node: node)
    }

    /// Asks all peers at once, and returns as soon as the outcome is certain.
    func majorityAgrees(to request: Poll) async -> Bool {
        let majority = peers.count / 2 + 1
        return await withTaskGroup(of: Poll.Reply?.self) { group in
            for peer in peers {
                group.addTask { await peer.call(request, timeout: .milliseconds(200)) }
            }
            // A group waits for all its tasks. A cancelled call returns nil at once.
            defer { group.cancelAll() }
            var yes = 0
            var no = 0
            for await reply in group {
                if reply?.agrees == true { yes += 1 } else { no += 1 }
                if yes >= majority || no > peers.count - majority { break }
            }
            return yes >= majority
        }
    }

    struct TimedOut: Error {}

    /// Runs `work`, and cancels it if it takes longer than `limit`.
    func withTimeout<Value: Sendable>(
        _ limit: Duration, _ work: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        try await withThrowingTaskGroup(of: Value.self) { group in
            group.addTask { try await work() }
            group.addTask {
                try await self.node.clock.sleep(for: limit)
                throw TimedOut()
            }
            // The first task to end decides, and the other is cancelled.
            defer { group.cancelAll() }
            guard let value = try await group.next() else { throw TimedOut() }
            return value
        }
    }

    func handle(_ request: Lookup) async -> Lookup.Reply? {
        do {
            let value: String? = try await withTimeout(.seconds(1)) { try await self.find(request.key) }
            return Lookup.Reply(value: value)  // "No value" is an answer too.
        } catch {
            return nil  // There is no time left, so the client gets no reply.
        }
    }

    /// This method is not `async`, so the check and the change happen in one step.
    func takeTicket() -> Int? {
        guard counter.assumeIsolated({ $0.isOpen }) else { return nil }
        return counter.assumeIsolated { $0.next() }
    }

    /// Never finishes for the key "slow".
    private func find(_ key: String) async throws -> String? {
        repeat {
            attempts += 1
            try await node.clock.sleep(for: .milliseconds(30))
        } while key == "slow"
        return ["x": "1"][key]
    }
}

struct Poll: RPC {
    struct Reply: Codable, Sendable { var agrees: Bool }
}

struct Lookup: RPC {
    var key: String

    struct Reply: Codable, Equatable, Sendable { var value: String? }
}

/// Closes after two tickets.
private actor TicketCounter: NodeActor {
    nonisolated let node: Node
    private var count = 0

    init(node: Node) { self.node = node }

    var isOpen: Bool { count < 2 }

    func next() -> Int {
        count += 1
        return count
    }
}
