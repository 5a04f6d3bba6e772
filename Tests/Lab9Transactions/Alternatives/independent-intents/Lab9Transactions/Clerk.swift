import LabKit

/// A client that runs one transaction at a time.
public actor Clerk: TransactionClerk {
    /// The machine that it runs on.
    public nonisolated let node: Node
    private let servers: Servers
    private let timestamps: TimestampService
    private var id = 0
    private var serializable = false
    private var txn: Txn?
    private var seq = 0
    private var reads: Set<String> = []
    private var writes: [String: (value: String, seq: Int, task: Task<Int?, any Error>)] = [:]
    private var heart: Task<Void, any Error>?

    /// Creates a clerk without a transaction.
    public init(node: Node, servers: [Peer], timestamps: TimestampService) {
        self.node = node
        self.servers = Servers(node: node, peers: servers)
        self.timestamps = timestamps
    }

    /// Starts a transaction.
    public func begin(_ isolation: TransactionIsolation) async throws {
        serializable = isolation == .strictSerializable
        (txn, seq, reads, writes) = (nil, 0, [], [:])
        id = try await timestamps.next() * scale
    }

    /// Reads a key in the transaction.
    public func get(_ key: String) async throws -> String {
        if let own = writes[key] { return own.value }
        while true {
            switch try await servers.call(Read(key: key, id: id), about: key) {
            case .value(let value): reads.insert(key); return value
            case .intent(let other): try await push(other, at: key, by: id, toAbort: false)
            }
        }
    }

    /// Writes a key in the transaction.
    public func put(_ key: String, _ value: String) async throws {
        let own = txn ?? Txn(id: id, anchor: key)
        if txn == nil {
            txn = own
            heart = Task {
                while true {
                    try await node.clock.sleep(for: .milliseconds(400))
                    _ = try await servers.call(Heartbeat(id: own.id), about: own.anchor)
                }
            }
        }
        seq += 1
        let request = Write(key: key, value: value, seq: seq, txn: own, mayMove: serializable && !reads.contains(key))
        writes[key] = (value, seq, Task { try await self.write(request) })
    }

    private func write(_ request: Write) async throws -> Int? {
        while txn == request.txn {
            switch try await servers.call(request, about: request.key) {
            case .written(let at): return at
            case .refused: return nil
            case .intent(let other): try await push(other, at: request.key, by: request.txn.id, toAbort: true)
            }
        }
        return nil
    }

    private func push(_ other: Txn, at key: String, by: Int, toAbort: Bool) async throws {
        let reply = try await servers.call(Push(id: other.id, by: by, toAbort: toAbort), about: other.anchor)
        var status = reply.status
        if case .staging(let at, let promised) = status {
            guard reply.expired else { return try await node.clock.sleep(for: .milliseconds(40)) }
            var all = true
            for write in promised where all {
                all = try await servers.call(QueryIntent(write: write, id: other.id, at: at), about: write.key)
            }
            status = try await servers.call(
                End(id: other.id, wanted: all ? .committed(at: at) : .aborted), about: other.anchor)
        }
        if !status.isFinal, toAbort { return try await node.clock.sleep(for: .milliseconds(40)) }
        _ = try await servers.call(Resolve(key: key, id: other.id, status: status), about: key)
    }

    /// Ends the transaction without an effect.
    public func abort() async throws {
        if let txn { _ = finish(txn, .aborted, isRecorded: false) }
    }

    /// Tries to make all its writes take effect.
    public func commit() async throws -> CommitResult {
        guard let txn else { return .committed }
        let keys = writes.keys.sorted()
        let staged = Status.staging(at: id, writes: keys.map { Promise(key: $0, seq: writes[$0]!.seq) })
        var status = try await servers.call(End(id: id, wanted: staged), about: txn.anchor)
        var at = id
        var ok = true
        for key in keys where ok && !status.isFinal {
            if let written = try await writes[key]!.task.value { at = max(at, written) } else { ok = false }
        }
        if ok, at == id, status == staged { return finish(txn, .committed(at: at), isRecorded: false) }
        while !status.isFinal {
            if case .pending(let earliest) = status { at = max(at, earliest) }
            for key in reads.sorted() where ok && serializable && writes[key] == nil {
                ok = try await servers.call(Refresh(key: key, id: id, to: at), about: key)
            }
            status = try await servers.call(End(id: id, wanted: ok ? .committed(at: at) : .aborted), about: txn.anchor)
        }
        return finish(txn, status, isRecorded: true)
    }

    private func finish(_ own: Txn, _ status: Status, isRecorded: Bool) -> CommitResult {
        heart?.cancel()
        txn = nil
        let keys = writes.keys.sorted()
        Task {
            var status = status
            if !isRecorded { status = try await servers.call(End(id: own.id, wanted: status), about: own.anchor) }
            for key in keys {
                Task { [status] in try await servers.call(Resolve(key: key, id: own.id, status: status), about: key) }
            }
        }
        return status == .aborted ? .aborted : .committed
    }
}
