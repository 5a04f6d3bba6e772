import Harness
import LabKit
import LabRPC
import Simulation

/// Three replicas under test, each with a store above it, and clients beside it.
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
/// Every message, every replica and every client is held to the rules of the lab.
public final class MultiMasterCluster<Master: MasterPeer>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// How long a message takes, unless a scenario says otherwise. A round trip is 10 ms, exactly.
    public var latency: Duration { .milliseconds(5) }
    /// How long it takes until an answer can be there.
    public var roundTrip: Duration { latency * 2 }
    /// How many replicas there are: with more, two of them would be no majority.
    public let size = 3

    /// The run: its network, its time, its randomness.
    public let world: World
    /// The replicas: who runs, and their disks.
    public private(set) var replicas: ReplicaGroup<Master>!
    var stores: [MasterStore]
    var rules = MasterRules()
    /// What each replica has applied since it was looked at.
    var unseen: [[(slot: Slot, write: Write?)]]
    /// Who asked first for each write.
    var calls: [RequestID: ClientCall] = [:]
    /// Whether any replica has answered another.
    var isBegun = false
    /// Decides when a disk is read.
    var trialChoices: ChoiceStream
    /// What the test is waiting for, in words that follow "until".
    var awaited: (since: VirtualTime, fact: () -> String)?
    private var writes = 0
    /// The machine on which the test plays a replica.
    private(set) lazy var scriptMachine = world.addMachine("script", isServer: false)

    package init(_ setup: Setup, in world: World) {
        self.world = world
        trialChoices = world.stream(for: "trials")
        stores = (0..<size).map { _ in MasterStore() }
        unseen = Array(repeating: [], count: size)
        replicas = ReplicaGroup(names: ["R0", "R1", "R2"], world: world) { [unowned self] node, peers, me, platform in
            // On a trial nobody hears of what is applied.
            let apply: ApplySlot = if platform.isTrial { { _, _ in } } else { self.newStore(of: me) }
            return setup.make(node, peers, me, apply)
        }
        if setup.hasWeather {
            world.begin(oneOf: [.fair, .duplicates, .reordering, .crashes(0.01)], isTimed: false)
        } else {
            world.setLatency(latency...latency)
        }
    }

    /// A replica begins a life: its store is empty, and it applies all from the first slot on.
    private func newStore(of replica: Int) -> ApplySlot {
        let store = MasterStore()
        stores[replica] = store
        unseen[replica] = []
        rules.order.replicaWillStart(replica)
        return { [unowned self] slot, write in
            // Who has crashed tells nothing any more.
            guard self.stores[replica] === store else { return }
            self.replica(replica, didApply: slot, write)
        }
    }

    /// Single messages, for scenarios that pick them.
    public var messages: MessageControl { world.messages }

    /// A number from 0 up to, but not including, `bound`.
    public func random(below bound: Int) -> Int { world.random(below: bound) }

    /// The virtual time, which begins with the run.
    public var now: VirtualTime { world.now }

    /// Lets virtual time pass, in round trips.
    public func pass(_ roundTrips: Double) async throws {
        try await world.sleep(for: roundTrip * roundTrips)
    }

    /// Crashes a replica: what it was doing stops, what it had saved stays. Does nothing if it isn't running.
    public func crash(_ replica: Int) { replicas.crash(replica) }

    /// Starts a replica from its disk, if it isn't running.
    public func start(_ replica: Int) { replicas.start(replica) }

    /// What a running replica knows of a slot; nil if it isn't running.
    public func inspect(_ replica: Int, _ slot: Slot) -> SlotState? { replicas.look(at: replica) { $0.inspect(slot) } }

    /// What a replica's store holds at a key, though nobody reads it there.
    public func stored(by replica: Int, at key: String = "x") -> String { stores[replica][key] }

    /// Where a write was proposed, first column first; nowhere if nobody was asked to accept it yet.
    public func slots(of call: ClientCall) -> [Slot] { call.write.map { rules.slots(of: $0) } ?? [] }

    // MARK: - Clients

    /// Has a replica add to the end of what a key holds.
    @discardableResult
    public func append(_ value: String, to key: String = "x", by replica: Int) -> ClientCall {
        writes += 1
        let id = RequestID(client: UInt64(replica), sequence: writes)
        return begin(Write(id: id, key: key, value: value, isAppend: true), by: replica)
    }

    /// Has a replica do what another was asked for: its client has heard nothing.
    public func ask(again call: ClientCall, by replica: Int) -> ClientCall { begin(call.write, by: replica) }

    /// Reads a key, at a replica.
    public func read(_ key: String = "x", by replica: Int) -> ClientCall { begin(nil, key, by: replica) }

    /// Begins a write, or a read if there is none.
    private func begin(_ write: Write?, _ key: String = "x", by replica: Int) -> ClientCall {
        let call = ClientCall(write, by: replica, at: world.now)
        guard let running = replicas.running[replica] else { return call }
        running.platform.machine.spawn(on: running.replica) {
            guard (try? await self.run(call, key, running.replica)) != nil else { return }
        }
        return call
    }

    /// One call, on the replica's own machine: no message passes between a client and its replica.
    func run(_ call: ClientCall, _ key: String, _ master: Master) async throws {
        if let write = call.write {
            rules.order.didBegin(write)
            calls[write.id] = calls[write.id] ?? call
            try await master.write(write)
            didReturn(write, at: call.replica)
            call.end(nil, at: world.now)
        } else {
            let goal = rules.reads.begin(rules.order)
            try await master.synchronize()
            check { (rules) throws(LabFailure) in try rules.reads.replica(call.replica, didReach: goal, rules.order) }
            call.end(stores[call.replica][key], at: world.now)
        }
    }
}
