import Lab2Raft
import LabKit

// A store in one actor, unlike the reference's, with a choice of habits and bugs for the tests of the diagnosis.

enum FlatStoreTrait {
    /// Correct: keeps statistics and old results, neither of which is in the snapshot.
    case keepsLocalState
    /// Correct: applies each entry some time after it was committed.
    case appliesLate
    /// Correct: applies at once, except that a restarted server takes its time over the entries that it has missed.
    case catchesUpSlowly
    /// Applies late, and a get waits longer and takes the result of the latest entry.
    case sharesResults
    /// Applies late, and all clerks have the same ID.
    case hasEqualIDs
    case forgetsTableInSnapshot, recordsInHandler, ignoresTable, ignoresTerm, hasDanglingReference, ignoresRepeats
    /// The loop that executes entries ends at the third: on all servers, or only on followers.
    case stopsEverywhere, stopsOnFollowers

    nonisolated(unsafe) static var current = keepsLocalState
    /// Other names for the variables and the fields of requests.
    nonisolated(unsafe) static var names: [String: String] = [:]
    /// Whether the store keeps statistics by term, key and client, and objects that all refer to each other.
    nonisolated(unsafe) static var isCluttered = false
}

struct FlatRequest: RPC {
    var client: UInt64
    var seq: Int
    var key, suffix: String
    struct Reply: Codable, Sendable { var value: String? }

    enum CodingKeys: String, CodingKey {
        case client, seq, key, suffix

        var stringValue: String { FlatStoreTrait.names[rawValue] ?? rawValue }
    }
}

actor FlatStore: KeyValueServer {
    private struct Snapshot: Codable {
        var data: [String: String]
        var seen: [UInt64: Int]
    }
    private struct Tables: CustomReflectable {
        var data: [String: String] = [:]
        var seen: [UInt64: Int] = [:]

        var customMirror: Mirror {
            let all: [(String, Any)] = [("data", data), ("seen", seen)]
            return Mirror(self, children: all.map { (FlatStoreTrait.names[$0] ?? $0, $1) }, displayStyle: .struct)
        }
    }
    private final class Owner { var others: [Owner] = [] }
    private struct Dangling { unowned let owner: Owner }

    nonisolated let node: Node
    nonisolated let raft: Raft
    private let trait = FlatStoreTrait.current
    private let me: Int
    private let isRestarted: Bool
    private let limit: Int?
    private let messages: AsyncStream<ApplyMessage>
    private var perTerm: [Int: Int] = [:]
    private var perKey: [String: Int] = [:]
    private var perClient: [UInt64: Int] = [:]
    private var owners: [Owner] = []
    private var tables = Tables()
    private var results: [Int: (term: Int, value: String)] = [:]
    private var applied = 0
    private var dangling: Dangling?

    init(node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        self.node = node
        self.me = me
        isRestarted = !node.disk.raftState.isEmpty
        limit = maxRaftState
        let (messages, inbox) = AsyncStream.makeStream(of: ApplyMessage.self)
        self.messages = messages
        raft = Raft(node: node, peers: peers, me: me) { inbox.yield($0) }
    }

    func inspect() -> KeyValueServerState {
        KeyValueServerState(duplicateTableEntries: tables.seen.count, waitingRequests: 0)
    }

    func run() async throws {
        if trait == .hasDanglingReference { dangling = Dangling(owner: Owner()) }
        if FlatStoreTrait.isCluttered { owners = (0..<4).map { _ in Owner() } }
        for owner in owners { owner.others = owners }
        node.serve(FlatRequest.self) { FlatRequest.Reply(value: try? await self.handle($0)) }
        async let running: Void = raft.run()
        for await message in messages {
            if [.appliesLate, .sharesResults, .hasEqualIDs].contains(trait) {
                try await node.clock.sleep(for: .milliseconds(1 + 2 * me))
            }
            if trait == .catchesUpSlowly, isRestarted { try await node.clock.sleep(for: .milliseconds(40)) }
            if applied == 2, trait == .stopsEverywhere { break }
            if applied == 2, trait == .stopsOnFollowers, await !raft.status().isLeader { break }
            try await apply(message)
        }
        try await running
    }

    private func handle(_ request: FlatRequest) async throws -> String? {
        let entry = try await raft.start(WireEncoder().encode(request))
        guard entry.isLeader else { return nil }
        while results[entry.index] == nil { try await node.clock.sleep(for: .milliseconds(5)) }
        if trait == .recordsInHandler { tables.seen[request.client] = request.seq }
        if trait == .sharesResults, request.suffix.isEmpty {
            try await node.clock.sleep(for: .milliseconds(60))
            return results.max { $0.key < $1.key }?.value.value
        }
        return results[entry.index].flatMap { $0.term == entry.term || trait == .ignoresTerm ? $0.value : nil }
    }

    private func apply(_ message: ApplyMessage) async throws {
        switch message {
        case .snapshot(_, _, let bytes):
            let snapshot = try WireDecoder().decode(Snapshot.self, from: bytes)
            (tables.data, tables.seen) = (snapshot.data, trait == .forgetsTableInSnapshot ? [:] : snapshot.seen)
        case .command(let index, let term, let bytes):
            let request = try WireDecoder().decode(FlatRequest.self, from: bytes)
            applied += 1
            if FlatStoreTrait.isCluttered {
                perTerm[term, default: 0] += 1
                perKey[request.key, default: 0] += 1
                perClient[request.client, default: 0] += 1
            }
            if trait == .ignoresRepeats, request.seq == tables.seen[request.client] { return results[index] = (0, "") }
            if !request.suffix.isEmpty, request.seq > tables.seen[request.client] ?? 0 || trait == .ignoresTable {
                tables.data[request.key, default: ""] += request.suffix
                if trait != .recordsInHandler { tables.seen[request.client] = request.seq }
            }
            results[index] = (term, tables.data[request.key] ?? "")
            guard let limit, node.disk.raftState.count > limit else { return }
            try await raft.snapshot(
                upTo: index, state: WireEncoder().encode(Snapshot(data: tables.data, seen: tables.seen)))
        }
    }
}

/// It can put only a key that has no value yet.
actor FlatClerk: KeyValueClerk {
    nonisolated let node: Node
    private let servers: [Peer]
    private var request: FlatRequest

    init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = servers
        let id: UInt64 = FlatStoreTrait.current == .hasEqualIDs ? 7 : node.random.next()
        request = FlatRequest(client: id, seq: 0, key: "", suffix: "")
    }

    func get(_ key: String) async throws -> String { try await send(key, "") }
    func put(_ key: String, _ value: String) async throws { _ = try await send(key, value) }
    func append(_ key: String, _ value: String) async throws { _ = try await send(key, value) }

    private func send(_ key: String, _ suffix: String) async throws -> String {
        request = FlatRequest(client: request.client, seq: request.seq + 1, key: key, suffix: suffix)
        let isPatient = [.ignoresTerm, .stopsEverywhere, .stopsOnFollowers].contains(FlatStoreTrait.current)
        let timeout: Duration = isPatient ? .seconds(10) : .milliseconds(100)
        while true {
            for server in servers {
                if let value = await server.call(request, timeout: timeout)?.value { return value }
            }
            try await node.clock.sleep(for: .milliseconds(50))
        }
    }
}
