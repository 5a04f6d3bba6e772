import Harness
import KitSupport
import Lab2RaftGrading
import MIT2KVServerGrading
import MITKit
import RunRecord

/// A sharded store under test: the server that holds the configuration, groups of servers, controllers and clients.
///
/// ```swift
/// typealias Sharded = ShardedStoreCluster<SingleServer, ShardServer, ShardController, ShardClerk>
///
/// func testJoin() {
///     shardedStore(Sharded.self, points: 5) { cluster in
///         try await cluster.setUp()
///         let client = cluster.makeClient()
///         try await client.put("x", "1", version: 0)
///         try await cluster.join(cluster.makeGroup())
///         try await client.expect("1", version: 1, at: "x")
///     }
/// }
/// ```
/// At most one group may serve a shard at any time, and the clients' history must be linearizable.
public final class ShardedStoreCluster<
    Store: VersionedServer, Server: ShardGroupServer, Controller: ShardMapController, Clerk: ShardedStoreClerk
>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The run's network, clock and random numbers.
    public let world: World
    /// The controller that `setUp`, `join` and `leave` use by default.
    public private(set) lazy var controller: ControllerClient<Controller> = makeController()
    let setup: Setup
    let storeMachine: Int
    let clients: VersionedClients<Clerk>
    let history: ShardMapHistory = ShardMapHistory()
    private(set) var owners: ShardOwners = ShardOwners()
    private(set) var controllers: [ControllerClient<Controller>] = []
    /// The groups, from group 1 on.
    private(set) var groups: [(servers: ReplicaGroup<Server>, rules: RaftRules)] = []
    /// The groups that have been started and not been shut down after leaving.
    var activeGroups: Set<Int> = []
    private let directory: ServerDirectory

    package init(_ setup: Setup, in world: World) {
        self.setup = setup
        self.world = world
        let store = world.addMachine("Store", isServer: true)
        let directory = ServerDirectory(world: world)
        storeMachine = store
        self.directory = directory
        clients = VersionedClients(world: world) { node in
            Clerk(node: node, store: Peer(from: node, to: store, name: "Store"), connect: directory.connect(from: node))
        }
        clients.questionOfValues = """
            Did the key's shard move with all its values and versions, as they were at the freeze? Can a late or \
            repeated request overwrite or delete a shard? Does the clerk retry until the owner has answered?
            """
        clients.questionOfOrder = """
            Does a put return `maybe` if an earlier copy may have been executed, also by another group? Can a group \
            answer for a shard that it has frozen? Can a late or repeated installation erase newer puts?
            """
        clients.sectionOfOrder = nil
        // MIT's bounds on time assume a network without latency.
        if setup.isTimed { world.setLatency(.microseconds(100) ... .milliseconds(1)) }
    }

    /// Starts the store. It belongs to no group of servers, because no fault may crash it.
    package func start() {
        let platform: SimulatedPlatform = world.boot(storeMachine, disk: SimulatedDisk())
        world.startIncarnation(of: platform.machine.perform { Store(node: Node(platform: platform)) }, on: platform)
    }

    /// The servers of a group.
    public subscript(group: Int) -> ReplicaGroup<Server> {
        // For an unknown group, return a new one as a placeholder. `has` ends the run after this step.
        let known: Int = has(group, in: "cluster[group]") ? group : makeGroup()
        return groups[known - 1].servers
    }

    /// Whether a group exists. If not, the run ends after the current step.
    func has(_ group: Int, in call: StaticString = #function) -> Bool {
        world.accepts(
            group >= 1 && group <= groups.count,
            "there is no group \(group). setUp() and makeGroup() have made \(groups.indices.map { $0 + 1 }).", in: call)
    }

    /// Creates a client on its own machine.
    public func makeClient() -> VersionedClient<Clerk> { clients.make() }

    /// Creates a controller on its own machine. `K0` is the first.
    public func makeController() -> ControllerClient<Controller> {
        let controller: ControllerClient<Controller> = ControllerClient(
            name: "K\(controllers.count)", store: storeMachine, history: history, world: world,
            connect: directory.connect)
        controllers.append(controller)
        return controller
    }

    /// Creates a group without starting its servers.
    /// - Returns: its number, counting from 1.
    public func makeGroup() -> Int {
        let group = groups.count + 1
        let maxRaftState = setup.maxRaftState
        let names: [String] = (0..<setup.servers).map { "S\(group).\($0)" }
        let servers = ReplicaGroup(names: names, world: world) { node, peers, me, _ in
            Server(node: node, peers: peers, me: me, maxRaftState: maxRaftState, group: group)
        }
        for (name, machine) in zip(names, servers.numbers) { directory.addresses[name] = machine }
        let rules = RaftRules(of: servers, stage: .persistence, trials: 0.25) { [unowned world] server, platform in
            RaftProbe(server.raft, on: platform, in: world) { world.visit(server, on: platform) { $0.inspect() } }
        }
        servers.recordState { [unowned servers] server in
            guard !Limitation.servedShards.applies else { return nil }
            let serves: [Int]? = servers.look(at: server) { $0.inspect().serves.sorted() }
            return serves.map { [("serves", .list($0.map(RecordValue.number)))] }
        }
        servers.observeSteps(by: SenderObserver(in: world) { [weak self] in self?.inspect($0, of: group) })
        groups.append((servers, rules))
        return group
    }

    /// Starts those servers of a group that are not running.
    public func start(_ group: Int) {
        guard has(group) else { return }
        activeGroups.insert(group)
        self[group].startAll()
    }

    /// Runs `body` concurrently with the scenario. A failure that it throws ends the run.
    /// - Returns: a flag that is set when it has ended.
    @discardableResult
    package func inBackground(_ body: @escaping @Sendable () async throws -> Void) -> Flag {
        let hasEnded: Flag = Flag()
        world.spawn { [world] in
            do {
                try await body()
            } catch {
                if let failure = error as? LabFailure, !world.ignores(failure) { world.simulator.stop(with: failure) }
            }
            hasEnded.isSet = true
        }
        return hasEnded
    }

    /// Waits for work in the background. If it never ends, the test reaches its time limit, and the report says why.
    package func finish(_ work: [Flag]) async throws {
        while work.contains(where: { !$0.isSet }) { try await world.sleep(for: .milliseconds(20)) }
    }

    /// Inspects a server that sent a message in the step that has just ended, since its state is now visible to others.
    private func inspect(_ server: Int, of group: Int) {
        let servers: ReplicaGroup<Server> = self[group]
        guard let state = servers.look(at: server, { $0.inspect() }) else { return }
        let machine: Int = servers.numbers[server]
        do {
            try owners.record(
                .init(machine: machine, name: servers.names[server], state: state), of: group,
                assigned: history.assigned)
        } catch {
            world.fail(error)
        }
    }
}
