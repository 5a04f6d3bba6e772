import MIT2KVServer
import MIT4KVRaft
import MITKit

/// Changes the configuration, and moves the shards.
///
/// A controller has no essential state. It reads the `Plan`, does the work that the plan calls for, and replaces the
/// plan at the version that it read. So any controller can finish a change, and a late one alters nothing.
public actor ShardController: NodeActor {
    private static let roundPause: Duration = .milliseconds(50)

    /// The controller's machine.
    public nonisolated let node: Node
    private let store: MIT2KVServer.Clerk
    private var directory: GroupDirectory

    /// Creates a controller.
    public init(node: Node, store: Peer, connect: @escaping ServerLookup) {
        self.node = node
        self.store = MIT2KVServer.Clerk(node: node, server: store)
        directory = GroupDirectory(node: node, connect: connect)
    }

    /// Stores the first configuration.
    public func initConfig(_ config: ShardMap) async throws {
        try await write(Plan(current: config), version: 0)
    }

    /// Completes the change that an earlier controller has begun, if there is one.
    public func initController() async throws {
        if let next = try await read().plan.next { try await changeConfig(to: next) }
    }

    /// Moves the shards whose owner changes, and makes `next` the current configuration.
    ///
    /// If another proposal with the same number was stored first, this method completes that change instead.
    public func changeConfig(to next: ShardMap) async throws {
        while true {
            let (plan, version) = try await read()
            guard plan.current.number < next.number else { return }
            guard let winner = plan.next else {
                try await write(Plan(current: plan.current, next: next), version: version)
                continue
            }
            if await move(plan.batches, from: plan.current, to: winner) {
                try await write(Plan(current: winner), version: version)
            } else {
                // The next read shows whether a rival has finished the change. A silent group may be gone for good.
                try await node.clock.sleep(for: Self.roundPause)
            }
        }
    }

    /// Returns the current configuration.
    public func query() async throws -> ShardMap {
        try await read().plan.current
    }

    private func read() async throws -> (plan: Plan, version: Int) {
        let stored = try await store.get(Plan.key)
        return (Plan(text: stored?.value ?? ""), stored?.version ?? 0)
    }

    /// Replaces the plan, unless another controller was faster. The next read tells which.
    private func write(_ plan: Plan, version: Int) async throws {
        _ = try await store.put(Plan.key, plan.text, version: version)
    }

    /// Moves all batches at once, and returns whether all have moved.
    private func move(_ batches: [[Int]], from old: ShardMap, to new: ShardMap) async -> Bool {
        await withTaskGroup(of: Bool.self) { group in
            for batch in batches {
                group.addTask { await self.move(batch: batch, from: old, to: new) }
            }
            var haveAllMoved = true
            for await hasMoved in group where !hasMoved { haveAllMoved = false }
            return haveAllMoved
        }
    }

    /// Returns false if a group does not answer. All steps can be repeated, so the caller simply starts again.
    private func move(batch: [Int], from old: ShardMap, to new: ShardMap) async -> Bool {
        let source = directory.owner(of: batch[0], in: old)
        let target = directory.owner(of: batch[0], in: new)
        guard case .frozen(let parcels) = await send(.freeze(shards: batch, number: new.number), to: source) else {
            return false
        }
        if parcels.isEmpty { return true }
        guard await send(.install(parcels: parcels, number: new.number), to: target) != nil else { return false }
        return await send(.delete(shards: batch, number: new.number), to: source) != nil
    }

    private func send(_ request: ShardStore.Request, to group: LeaderFinder) async -> ShardStore.Response? {
        await group.tryEachServer(GroupRequest(request: request)).response
    }
}

// Keep this conformance in an extension. Otherwise Swift 6.3 wrongly rejects the initialiser, which the clerk calls.
extension ShardController: ShardMapController {}
