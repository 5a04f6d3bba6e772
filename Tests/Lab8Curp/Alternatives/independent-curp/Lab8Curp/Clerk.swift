import LabKit

/// The client of the store. It sends each command to the leader and all witnesses at once, and retries until it has a
/// result.
public actor Clerk: CurpClerk {
    /// The RPC timeout. Without one, a partitioned leader could keep the clerk waiting forever.
    private static let rpcTimeout = Duration.milliseconds(400)
    /// The delay before a retry.
    private static let pause = Duration.milliseconds(20)

    /// The client's machine.
    public nonisolated let node: Node
    private let servers: [Peer]
    /// A random 64-bit number, so two clerks are very unlikely to have the same ID.
    private let id: UInt64
    private var sequence = 0
    /// The position in a round-robin search for the leader, used when no server names one.
    private var turn = 0

    /// What the clerk knows about the cluster. Refusals from servers update it.
    private var view = View.none
    private var members: [Int]
    private var leader = 0

    /// Creates a clerk.
    public init(node: Node, servers: [Peer]) {
        self.node = node
        self.servers = servers
        members = Array(servers.indices)
        id = node.random.next()
    }

    // MARK: - Operations

    /// Returns the value of a key, or the empty string if it has none.
    public func get(_ key: String) async throws -> String {
        if let value = await read(key) { return value }
        return try await execute(.get, at: key)
    }

    /// Replaces a key's value.
    public func put(_ key: String, _ value: String) async throws { _ = try await execute(.put(value), at: key) }

    /// Appends to a key's value.
    public func append(_ key: String, _ value: String) async throws { _ = try await execute(.append(value), at: key) }

    /// Deletes a key.
    public func delete(_ key: String) async throws { _ = try await execute(.delete, at: key) }

    /// Replaces a key's value if it equals `old`, and returns whether it did.
    public func compareAndSwap(_ key: String, old: String, new: String) async throws -> Bool {
        try await execute(.compareAndSwap(old: old, new: new), at: key) == old
    }

    // MARK: - Commands

    private func execute(_ operation: CurpCommand.Operation, at key: String) async throws -> String {
        sequence += 1
        // The clerk runs one command at a time, so all earlier commands are complete.
        let command = CurpCommand(
            id: CommandID(client: id, sequence: sequence), firstIncomplete: sequence, key: key, operation: operation)
        while true {
            // Retry with the same ID, because the command may have been executed even though no reply arrived.
            let view = view
            if let result = await attempt(command) { return result }
            if view == self.view { try await node.clock.sleep(for: Self.pause) }
        }
    }

    /// Makes one attempt to complete a command.
    /// - Returns: the result if a superquorum has recorded the command in one view or it is executed; otherwise nil.
    private func attempt(_ command: CurpCommand) async -> String? {
        enum News { case proposed(Propose.Reply?), recorded(Record.Reply?), synced(Sync.Reply?) }
        let (leader, view, members, servers) = (leader, view, members, servers)
        return await withTaskGroup(of: News.self) { group in
            defer { group.cancelAll() }
            group.addTask {
                .proposed(await servers[leader].call(Propose(command: command, view: view), timeout: Self.rpcTimeout))
            }
            for s in members where s != leader {
                group.addTask {
                    .recorded(await servers[s].call(Record(command: command, view: view), timeout: Self.rpcTimeout))
                }
            }
            var early: String?, records = 1
            while let news = await group.next() {
                switch news {
                case .proposed(.executed(let result)), .synced(.executed(let result)): return result
                case .proposed(.refused(let standing)), .synced(.refused(let standing)):
                    learn(standing, from: leader); return nil
                case .proposed(nil), .synced(nil): self.leader = (leader + 1) % servers.count; return nil
                case .proposed(let reply):
                    if case .accepted(let result) = reply { early = result }
                    group.addTask {
                        .synced(await servers[leader].call(Sync(id: command.id), timeout: Self.rpcTimeout))
                    }
                case .recorded(.accepted): records += 1
                case .recorded(.refused(let standing)) where standing.view > view:
                    learn(standing, from: nil); return nil
                case .recorded: break
                }
                if let early, records >= Superquorum(members: members.count).size { return early }
            }
            return nil
        }
    }

    /// Updates the view, the members and the presumed leader from a server's refusal.
    /// - Parameter refuser: the server that refused, if the clerk took it for the leader.
    private func learn(_ standing: Standing, from refuser: Int?) {
        if standing.view > view {
            (view, members, leader) = (standing.view, standing.members, standing.leader ?? leader)
        } else if let refuser {
            // A deposed leader that is partitioned still names itself.
            if standing.view == view, let named = standing.leader, named != refuser { return leader = named }
            // Try every server in turn, because removed servers may name each other as the leader.
            turn = (turn + 1) % servers.count
            leader = turn
        }
    }

    // MARK: - Gets

    /// Reads a value from the leader without appending to the log.
    /// - Returns: nil if the value could not be confirmed.
    private func read(_ key: String) async -> String? {
        enum News { case value(ReadRequest.Reply?), term(Int?) }
        let (leader, view, members, servers) = (leader, view, members, servers)
        return await withTaskGroup(of: News.self) { group in
            defer { group.cancelAll() }
            group.addTask {
                .value(await servers[leader].call(ReadRequest(key: key, view: view), timeout: Self.rpcTimeout))
            }
            for s in members where s != leader {
                group.addTask { .term(await servers[s].call(TermRequest(), timeout: Self.rpcTimeout)?.term) }
            }
            var answer: ReadRequest.Reply?, terms: [Int?] = []
            for await news in group {
                switch news {
                case .value(let reply): if reply?.term == nil { return nil } else { answer = reply }
                case .term(let term): terms.append(term)
                }
                if let answer, terms.count(where: { $0 == answer.term }) >= members.count / 2 { return answer.value }
            }
            return nil
        }
    }
}
