import LabKit
import LabRPC
import Simulation
import Wire

/// A `ReplicaGroup`, whatever the type of its servers.
package protocol AnyReplicaGroup: AnyObject {
    var numbers: [Int] { get }
    func start(_ server: Int)
    func crash(_ server: Int)
    func isRunning(_ server: Int) -> Bool
}

/// A group of replicated servers. It starts and crashes them, and keeps their disks.
///
/// ```swift
/// let group = ReplicaGroup(names: ["S0", "S1", "S2"], world: world, life: { $0 }) { node, peers, me, _ in
///     CounterServer(node: node, peers: peers, me: me)
/// }
/// group.startAll()
/// group.crash(0)
/// ```
/// The group checks no invariants itself. Observers do that.
public final class ReplicaGroup<Replica: Sendable>: AnyReplicaGroup, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// A running server and its machine.
    package struct Running {
        package let replica: Replica
        package let platform: SimulatedPlatform
    }

    /// Creates a server on its node.
    package typealias Maker = (Node, [Peer], _ me: Int, SimulatedPlatform) -> Replica

    /// The names of the servers, as reports show them.
    public let names: [String]
    /// The machine numbers of the servers, which are consecutive.
    public let numbers: [Int]
    package let disks: [SimulatedDisk]
    package let world: World
    private let life: (Replica) -> any LabActor
    private let make: Maker
    /// Nil for each server that is down.
    package private(set) var running: [Running?]
    private var hasStarted: [Bool]
    private let machines: ReplicaMachines
    /// Whether a recorded run shows each save. The labs record their servers' state instead.
    package var recordsSaves: Bool = false

    /// Creates a group without starting its servers.
    /// - Parameter life: returns the actor whose `run()` is called when a server starts.
    package init(names: [String], world: World, life: @escaping (Replica) -> any LabActor, make: @escaping Maker) {
        self.names = names
        self.world = world
        self.life = life
        self.make = make
        numbers = names.map { world.addMachine($0, isServer: true) }
        world.recorder?.didGroup(numbers, named: names)
        disks = numbers.map { _ in SimulatedDisk() }
        running = Array(repeating: nil, count: numbers.count)
        hasStarted = Array(repeating: false, count: numbers.count)
        machines = ReplicaMachines(numbers: numbers, nemesis: world.nemesis, recorder: world.recorder)
        for (server, disk) in disks.enumerated() {
            disk.didSave = { [weak self] in self?.serverDidSave(server) }
            disk.didUseFile = { [weak self] in self?.offerCrash(of: server) }
        }
        machines.crash = { [weak self] in self?.crash($0, for: $1) }
        machines.setRunning = { [weak self] in $1 ? self?.start($0) : self?.stop($0) }
        machines.actor = { [weak self] server in
            self?.running[server].flatMap { $0.platform.process == nil ? life($0.replica) : nil }
        }
        world.directory.add(machines, of: numbers)
    }

    /// The number of servers, including those that are down.
    public var size: Int { numbers.count }

    /// Adds an observer of starts and crashes. Observers are notified in the order in which they were added.
    package func observeLifecycle(by observer: some LifecycleObserver) { machines.lifecycleObservers.append(observer) }

    /// Adds an observer of steps and messages.
    package func observeSteps(by observer: some StepObserver) { machines.stepObservers.append(observer) }

    // MARK: - Starts and crashes

    /// Starts a server from its disk, unless it is already running.
    public func start(_ server: Int) {
        guard has(server), running[server] == nil else { return }
        for observer in machines.lifecycleObservers { observer.serverWillStart(server) }
        let platform = world.boot(numbers[server], disk: disks[server])
        let replica = create(server, on: platform)
        running[server] = Running(replica: replica, platform: platform)
        machines.running[server] = platform.machine
        let isRestart = hasStarted[server]
        hasStarted[server] = true
        for observer in machines.lifecycleObservers { observer.serverDidStart(server, isRestart: isRestart) }
        world.startIncarnation(of: life(replica), on: platform)
    }

    private func create(_ server: Int, on platform: SimulatedPlatform) -> Replica {
        let node = Node(platform: platform)
        let peers = zip(numbers, names).map { Peer(from: node, to: $0, name: $1) }
        return platform.machine.perform { make(node, peers, server, platform) }
    }

    /// Creates a hidden copy of a server on a copy of a disk, to see what a restart would restore.
    /// - Parameter look: inspects the copy, which is discarded afterwards.
    package func tryStart<Value, Failure: Error>(
        _ server: Int, on storage: Storage, _ look: (Replica, SimulatedPlatform) throws(Failure) -> Value
    ) throws(Failure) -> Value {
        let platform = world.bootForTrial(numbers[server], storage: storage)
        defer { platform.machine.crash() }
        return try look(create(server, on: platform), platform)
    }

    /// Crashes a server, if it is running. Its tasks stop, and its disk is kept.
    public func crash(_ server: Int) {
        guard has(server) else { return }
        if world.reduction != nil, isRunning(server), world.leavesOut("crashes") { return }
        stop(server)
    }

    private func stop(_ server: Int, byChance: Bool = false) {
        guard let victim = running[server] else { return }
        running[server] = nil
        machines.running[server] = nil
        world.crash(victim.platform)
        world.files?.serverDidStop(on: victim.platform, byChance: byChance)
        for observer in machines.lifecycleObservers { observer.serverDidCrash(server) }
    }

    /// Crashes a server, and starts it again after a while.
    package func crash(_ server: Int, for outage: Duration) {
        stop(server, byChance: true)
        world.after(outage) { [weak self] in self?.start(server) }
    }

    /// Gives a server an empty disk. If the server is running, it is crashed first.
    public func replaceDisk(of server: Int) {
        guard has(server) else { return }
        stop(server)
        disks[server].replace()
        world.files?.diskWasReplaced(on: numbers[server])
        hasStarted[server] = false
        for observer in machines.lifecycleObservers { observer.diskWasReplaced(of: server) }
    }

    private func serverDidSave(_ server: Int) {
        if recordsSaves { world.simulator.trace.notifyListener(.disk, subject: numbers[server], text: "saves") }
        offerCrash(of: server)
    }

    /// The nemesis may cut the power right after a save. The rest of that step then has no effect outside the server.
    private func offerCrash(of server: Int) {
        // A server that is still being created has sent nothing, so a crash would test nothing.
        guard isRunning(server), let outage = world.nemesis.serverDidSave(on: numbers[server]) else { return }
        for observer in machines.lifecycleObservers { observer.serverWillLosePower(server) }
        crash(server, for: outage)
    }

    /// Starts every server that isn't running.
    public func startAll() {
        for server in 0..<size { start(server) }
    }

    /// Crashes every server.
    public func crashAll() {
        for server in 0..<size { crash(server) }
    }

    /// Whether a server is running.
    public func isRunning(_ server: Int) -> Bool { has(server) && machines.running[server] != nil }

    /// The indexes of the running servers.
    public var runningServers: [Int] { (0..<size).filter { isRunning($0) } }

    // MARK: - Time

    /// Pauses a server, as a long garbage collection would. None of its code runs, but its clock advances. Messages
    /// that arrive during the pause are handled when the server resumes.
    public func pause(_ server: Int, for duration: Duration) {
        guard has(server) else { return }
        world.pause(numbers[server], for: duration)
    }

    /// Changes the rate of a server's clock. The rate also applies after a restart, until the scenario ends.
    /// - Parameter rate: 1 is accurate, and 1.01 is 1 % fast.
    public func setClockRate(_ rate: Double, of server: Int) {
        guard has(server), world.accepts(rate > 0 && rate.isFinite, "the rate is \(rate), but must be above 0.")
        else { return }
        world.setClockRate(rate, of: numbers[server])
    }
}

extension ReplicaGroup where Replica: LabActor {
    /// Creates a group whose servers are themselves the actors that run.
    package convenience init(names: [String], world: World, make: @escaping Maker) {
        self.init(names: names, world: world, life: { $0 }, make: make)
    }

    /// Inspects a server between two of its steps. Returns nil if the server is down.
    public func look<Value: Sendable>(at server: Int, _ body: (isolated Replica) -> Value) -> Value? {
        guard has(server) else { return nil }
        return running[server].map { world.visit($0.replica, on: $0.platform, body) }
    }

    /// Inspects each running server, in the order of their indexes.
    public func look<Value: Sendable>(_ body: (isolated Replica) -> Value) -> [(server: Int, value: Value)] {
        runningServers.compactMap { server in look(at: server, body).map { (server, $0) } }
    }
}

/// Passes the events of a group's machines to its observers.
///
/// Unlike the group, it is not generic. It is called at every step of every server, and looking up the metadata of
/// generic types would take longer than its own work.
final class ReplicaMachines {
    /// Each server's machine; nil if the server is down.
    var running: [Machine?]
    var lifecycleObservers: [any LifecycleObserver] = []
    var stepObservers: [any StepObserver] = []
    private let first: Int
    private let nemesis: Nemesis
    private let recorder: Recorder?
    /// Crashes a server for a while.
    var crash: ((_ server: Int, _ outage: Duration) -> Void)?
    /// Starts or crashes a server.
    var setRunning: ((_ server: Int, _ isRunning: Bool) -> Void)?
    /// See `World.server(on:)`.
    var actor: ((_ server: Int) -> (any LabActor)?)?

    /// - Parameter numbers: the machines' numbers, which are consecutive.
    init(numbers: [Int], nemesis: Nemesis, recorder: Recorder?) {
        first = numbers.first ?? 0
        running = Array(repeating: nil, count: numbers.count)
        self.nemesis = nemesis
        self.recorder = recorder
    }

    /// A machine's index in the group; nil if it is not a member.
    fileprivate func serverIndex(of machine: Int) -> Int? {
        running.indices.contains(machine - first) ? machine - first : nil
    }

    /// Called when a machine's step has ended, possibly with a crash.
    func machineDidStep(_ machine: Machine) {
        guard machine.isRunning else {
            for observer in stepObservers { observer.stepWithoutPowerDidEnd() }
            return
        }
        guard let server = serverIndex(of: machine.number), running[server] === machine else { return }
        for observer in stepObservers { observer.serverDidStep(server) }
        if let outage = nemesis.serverDidStep(on: machine.number) { crash?(server, outage) }
    }

    func messageDidLeave(_ machine: Int, _ message: LeavingMessage) {
        guard let server = serverIndex(of: machine) else { return }
        if message.isReply { nemesis.serverDidReply(on: machine, to: message.method) }
        for observer in stepObservers { observer.messageDidLeave(server, message) }
    }

    func handlerWillBegin(at machine: Int, from caller: Int, _ method: any Method.Type, arguments: [UInt8]) {
        guard let server = serverIndex(of: machine) else { return }
        recorder?.handlerWillBegin(at: machine, from: caller, arguments: arguments)
        for observer in stepObservers {
            observer.handlerWillBegin(at: server, from: serverIndex(of: caller), method, arguments: arguments)
        }
    }

    /// Called when a request reaches a machine.
    /// - Returns: an optional non-negative tag that travels back with the reply, hidden from lab code.
    func postmark(at machine: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int? {
        guard let server = serverIndex(of: machine) else { return nil }
        for observer in stepObservers {
            if let postmark = observer.postmark(at: server, method, arguments: arguments) { return postmark }
        }
        return nil
    }

    func replyDidArrive(at machine: Int, from other: Int, postmark: Int, asked: VirtualTime) {
        guard let server = serverIndex(of: machine), let other = serverIndex(of: other) else { return }
        for observer in stepObservers {
            observer.replyDidArrive(at: server, from: other, postmark: postmark, asked: asked)
        }
    }

    /// Releases the observers, which breaks the reference cycles at the end of a run.
    func runDidEnd() {
        lifecycleObservers = []
        stepObservers = []
        crash = nil
    }
}

/// Routes the events of the simulator and the network, which have only one observer, to each machine's group.
final class MachineDirectory: NetworkObserver {
    /// A sentinel. Real postmarks are never negative.
    private static let noPostmark = -1
    /// The encoding of a struct without fields. Such a reply carries no information; the answer may follow in a
    /// request.
    static let emptyReply = try? WireEncoder().encode(Nothing())

    private struct Nothing: Encodable {}

    private var groups: [ReplicaMachines?] = []

    func add(_ group: ReplicaMachines, of machines: [Int]) {
        let missing = (machines.max() ?? -1) + 1 - groups.count
        if missing > 0 { groups.append(contentsOf: repeatElement(nil, count: missing)) }
        for machine in machines { groups[machine] = group }
    }

    /// Releases the groups at the end of a run.
    func runDidEnd() {
        for group in groups { group?.runDidEnd() }
        groups.removeAll()
    }

    private subscript(machine: Int) -> ReplicaMachines? {
        groups.indices.contains(machine) ? groups[machine] : nil
    }

    func server(on machine: Int) -> (any LabActor)? {
        guard let group = self[machine], let server = group.serverIndex(of: machine) else { return nil }
        return group.actor?(server)
    }

    func setRunning(_ machine: Int, _ isRunning: Bool) {
        guard let group = self[machine], let server = group.serverIndex(of: machine) else { return }
        group.setRunning?(server, isRunning)
    }

    func machineDidStep(_ machine: Machine) {
        self[machine.number]?.machineDidStep(machine)
    }

    func messageDidLeave(_ machine: Int, _ message: LeavingMessage) {
        self[machine]?.messageDidLeave(machine, message)
    }

    func requestDidArrive(at machine: Int, _ method: any Method.Type, arguments: [UInt8]) -> Int {
        self[machine]?.postmark(at: machine, method, arguments: arguments) ?? Self.noPostmark
    }

    func handlerWillBegin(at machine: Int, from caller: Int, _ method: any Method.Type, arguments: [UInt8]) {
        self[machine]?.handlerWillBegin(at: machine, from: caller, method, arguments: arguments)
    }

    func replyDidArrive(at machine: Int, from server: Int, _ reply: [UInt8], stamp: Int, asked: VirtualTime) {
        guard stamp != Self.noPostmark, reply != Self.emptyReply else { return }
        self[machine]?.replyDidArrive(at: machine, from: server, postmark: stamp, asked: asked)
    }
}
