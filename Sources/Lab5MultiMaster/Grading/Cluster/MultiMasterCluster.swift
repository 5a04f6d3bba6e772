import Harness
import LabKit
import LabRPC
import Simulation

/// The three replicas under test, each with a store and local clients.
///
/// ```swift
/// func testIndirectDependencies() {
///     masters(Master.self, points: 5) { cluster in
///         let held = cluster.messages.hold(.requests(AcceptSlot.self, from: [2]))
///         let late = cluster.append("1", by: 2)
///         let first = try await cluster.end(of: cluster.append("2", by: 1))
///         …
///     }
/// }
/// ```
/// The lab's invariants are checked on every message, replica and client call.
public final class MultiMasterCluster<Master: MasterPeer>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The one-way delay of a message, unless the scenario changes it.
    public var latency: Duration { .milliseconds(5) }
    /// The time from a request to its reply: exactly 10 ms.
    package var roundTrip: Duration { latency * 2 }
    /// The number of replicas. With more than three, two would not be a majority.
    public let size = 3

    /// The simulated network, clock and randomness of the run.
    public let world: World
    /// The replicas and their disks.
    package private(set) var replicas: ReplicaGroup<Master>!
    var stores: [MasterStore]
    var rules = MasterRules()
    /// The slots that each replica has applied since it was last inspected.
    var unseen: [[(slot: Slot, write: Write?)]]
    /// The first call for each write.
    var calls: [RequestID: ClientCall] = [:]
    /// Whether any replica has answered another.
    var isBegun = false
    /// Decides when a disk is checked.
    var trialChoices: ChoiceStream
    /// What the test is waiting for, in words that follow "until".
    var awaited: (since: VirtualTime, fact: () -> String)?
    private var writes = 0
    /// The machine from which the test sends messages on behalf of a replica.
    private(set) lazy var scriptMachine = world.addMachine("script", isServer: false)

    /// Nil unless the run is recorded.
    var stateRecord: KeyedStateRecord<Slot, SlotState>?

    package init(_ setup: Setup, in world: World) {
        self.world = world
        rules.checks = world.checks
        world.recorder?.describesMessages = true
        trialChoices = world.stream(for: "trials")
        stores = (0..<size).map { _ in MasterStore() }
        unseen = Array(repeating: [], count: size)
        replicas = ReplicaGroup(names: ["R0", "R1", "R2"], world: world) { [unowned self] node, peers, me, platform in
            // A replica that is created only to check a disk has no store.
            let apply: ApplySlot = if platform.isTrial { { _, _ in } } else { self.newStore(of: me) }
            return setup.make(node, peers, me, apply)
        }
        if setup.hasFaultProfile {
            world.begin(oneOf: [.fair, .duplicates, .reordering, .crashes(0.01)], isTimed: false)
        } else {
            world.setLatency(latency...latency)
        }
    }

    /// Starts an incarnation with an empty store. The replica applies every slot again.
    private func newStore(of replica: Int) -> ApplySlot {
        let store = MasterStore()
        stores[replica] = store
        unseen[replica] = []
        rules.order.replicaWillStart(replica)
        return { [unowned self] slot, write in
            // Ignore an incarnation that has crashed.
            guard self.stores[replica] === store else { return }
            self.replica(replica, didApply: slot, write)
        }
    }

    /// Controls individual messages, so that a scenario can hold, drop or count them.
    public var messages: MessageControl { world.messages }

    /// Returns a random number in `0..<bound`.
    public func random(below bound: Int) -> Int { world.random(below: bound) }

    /// The virtual time since the start of the run.
    public var now: VirtualTime { world.now }

    /// Sleeps for a number of round trips of virtual time.
    public func pass(_ roundTrips: Double) async throws {
        try await world.sleep(for: roundTrip * roundTrips)
    }

    /// Crashes a replica, if it is running. Its tasks stop, and its disk is kept.
    public func crash(_ replica: Int) { replicas.crash(replica) }

    /// Starts a replica from its disk, if it isn't running.
    public func start(_ replica: Int) { replicas.start(replica) }

    /// Returns a replica's state for a slot, or nil if the replica is down.
    public func inspect(_ replica: Int, _ slot: Slot) -> SlotState? {
        replicas.check([replica])
        return replicas.look(at: replica) { $0.inspect(slot) }
    }

    /// Returns a key's value in a replica's store, without performing a read.
    package func stored(by replica: Int, at key: String = "x") -> String { stores[replica][key] }

    /// The slots for which a write has been proposed, sorted by column. Empty until an `AcceptSlot` is sent for it.
    public func slots(of call: ClientCall) -> [Slot] { call.write.map { rules.slots(of: $0) } ?? [] }

    // MARK: - Clients

    /// Starts an append at a replica.
    @discardableResult
    public func append(_ value: String, to key: String = "x", by replica: Int) -> ClientCall {
        replicas.check([replica])
        writes += 1
        let id = RequestID(client: UInt64(replica), sequence: writes)
        return begin(Write(id: id, key: key, value: value, isAppend: true), by: replica)
    }

    /// Retries a call at a replica, as a client does after a timeout.
    public func ask(again call: ClientCall, by replica: Int) -> ClientCall { begin(call.write, by: replica) }

    /// Starts a read of a key at a replica.
    public func read(_ key: String = "x", by replica: Int) -> ClientCall {
        replicas.check([replica])
        return begin(nil, key, by: replica)
    }

    /// Starts a write, or a read if `write` is nil.
    private func begin(_ write: Write?, _ key: String = "x", by replica: Int) -> ClientCall {
        let call = ClientCall(write, by: replica, at: world.now)
        guard replicas.has(replica), let running = replicas.running[replica] else { return call }
        running.platform.machine.spawn(on: running.replica) {
            guard (try? await self.run(call, key, running.replica)) != nil else { return }
        }
        return call
    }

    /// Runs a call on the replica's own machine, so no message passes between the client and the replica.
    func run(_ call: ClientCall, _ key: String, _ master: Master) async throws {
        let operation = recordBeginning(of: call, key: key)
        if let write = call.write {
            rules.order.didBegin(write)
            calls[write.id] = calls[write.id] ?? call
            try await master.write(write)
            recordReturn(of: operation, call, key: key)
            if didReturn(write, at: call.replica, master) { call.end(nil, at: world.now) }
        } else {
            let goal = rules.reads.begin(rules.order)
            try await master.synchronize()
            recordReturn(of: operation, call, key: key)
            if didReach(goal, at: call.replica, master) { call.end(stores[call.replica][key], at: world.now) }
        }
    }
}
