import LabKit

/// Stores versions of its keys, and the intents of open transactions.
public actor Server: TransactionServer {
    struct Intent: Codable { var txn: Txn; var value: String; var seq: Int; var at: Int }
    struct Version: Codable { var at: Int; var value: String }
    struct Row: Codable { var versions: [Version] = []; var intent: Intent?; var ended: [Int] = [] }
    struct State: Codable { var rows: [String: Row] = [:]; var records: [Int: Status] = [:] }
    /// The machine that it runs on.
    public nonisolated let node: Node
    private let timestamps: TimestampService
    private var state: State
    private var cache: [String: (at: Int, by: Int?)] = [:]
    private var lowWater = 0
    private var heard: [Int: NodeClock.Instant] = [:]

    /// Creates a server from its disk.
    public init(node: Node, servers: [Peer], me: Int, timestamps: TimestampService) {
        self.node = node
        self.timestamps = timestamps
        state = node.disk.load(State.self) ?? State()
    }

    /// Registers the handlers.
    public func run() async throws {
        // The cache is lost in a crash, so every key counts as read now.
        lowWater = try await timestamps.next() * scale
        node.serve(Read.self) { await self.read($0) }
        node.serve(Write.self) { await self.write($0) }
        node.serve(Refresh.self) { await self.refresh($0) }
        node.serve(Heartbeat.self) { await self.heartbeat($0) }
        node.serve(Push.self) { await self.push($0) }
        node.serve(End.self) { await self.end($0) }
        node.serve(QueryIntent.self) { await self.query($0) }
        node.serve(Resolve.self) { await self.resolve($0) }
    }

    private func note(_ key: String, at: Int, by: Int?) {
        let old = cache[key] ?? (lowWater, nil)
        if at > old.at { cache[key] = (at, by) } else if at == old.at, by != old.by { cache[key] = (at, nil) }
    }

    private func read(_ r: Read) -> Read.Reply {
        let row = state.rows[r.key] ?? Row()
        if let intent = row.intent, intent.txn.id != r.id, intent.at <= r.id { return .intent(intent.txn) }
        note(r.key, at: r.id, by: r.id)
        return .value(row.versions.last { $0.at <= r.id }?.value ?? "")
    }

    private func write(_ r: Write) -> Write.Reply {
        var row = state.rows[r.key] ?? Row()
        if row.ended.contains(r.txn.id) { return .refused }
        var at = r.txn.id
        if let intent = row.intent {
            guard intent.txn == r.txn else { return .intent(intent.txn) }
            if intent.seq >= r.seq { return .written(at: intent.at) }
            at = intent.at
        }
        if let newest = row.versions.last, newest.at >= r.txn.id {
            guard r.mayMove else { return .refused }
            at = max(at, newest.at + 1)
        }
        let read = cache[r.key] ?? (lowWater, nil)
        at = max(at, read.by == r.txn.id ? read.at : read.at + 1)
        row.intent = Intent(txn: r.txn, value: r.value, seq: r.seq, at: at)
        state.rows[r.key] = row
        if r.key == r.txn.anchor { heard[r.txn.id] = node.clock.now }
        node.disk.save(state)
        return .written(at: at)
    }

    private func refresh(_ r: Refresh) -> Bool {
        let row = state.rows[r.key] ?? Row()
        if row.versions.contains(where: { $0.at > r.id && $0.at <= r.to }) { return false }
        if let intent = row.intent, intent.txn.id != r.id, intent.at <= r.to { return false }
        note(r.key, at: r.to, by: r.id)
        return true
    }

    private func heartbeat(_ r: Heartbeat) -> Bool {
        heard[r.id] = node.clock.now
        return true
    }

    private func set(_ id: Int, _ status: Status) {
        guard state.records[id] != status else { return }
        state.records[id] = status
        node.disk.save(state)
    }

    private func status(_ id: Int) -> Status { state.records[id] ?? .pending(earliest: id) }

    private func push(_ r: Push) -> Push.Reply {
        let last = heard[r.id] ?? node.clock.now
        heard[r.id] = last
        let expired = node.clock.now - last > expiry || (r.toAbort && r.by < r.id)
        if case .pending(let earliest) = status(r.id) {
            if expired {
                set(r.id, .aborted)
            } else if !r.toAbort {
                set(r.id, .pending(earliest: max(earliest, r.by + 1)))
            }
        }
        return Push.Reply(status: status(r.id), expired: expired)
    }

    private func end(_ r: End) -> Status {
        switch (status(r.id), r.wanted) {
        case (.committed, _), (.aborted, _), (.staging, .staging): break
        case (.pending(let earliest), .staging(let at, _)), (.pending(let earliest), .committed(let at)):
            if at >= earliest { set(r.id, r.wanted) }
        default: set(r.id, r.wanted)
        }
        return status(r.id)
    }

    private func query(_ r: QueryIntent) -> Bool {
        if let intent = state.rows[r.write.key]?.intent, intent.txn.id == r.id, intent.seq >= r.write.seq,
            intent.at <= r.at
        {
            return true
        }
        note(r.write.key, at: r.at, by: nil)  // The missing write can no longer succeed at this timestamp.
        return false
    }

    private func resolve(_ r: Resolve) -> Bool {
        var row = state.rows[r.key] ?? Row()
        if row.ended.contains(r.id) { return true }
        if let intent = row.intent, intent.txn.id == r.id {
            switch r.status {
            case .committed(let at): row.versions.append(Version(at: at, value: intent.value)); row.intent = nil
            case .aborted: row.intent = nil
            case .pending(let earliest): row.intent?.at = max(intent.at, earliest)
            case .staging: break
            }
        }
        if r.status.isFinal { row.ended.append(r.id) }
        state.rows[r.key] = row
        node.disk.save(state)
        return true
    }
}
