/// A cluster for a protocol of your own: you add its servers and clients, and decide what to check.
///
/// ```swift
/// final class EchoTests: LabTestCase {
///     func testEcho() {
///         simulate(isUnreliable: true) { cluster in
///             let servers = cluster.addServers(["S0"]) { node, _, _ in Echo(node: node) }
///             let client = cluster.addClient("C0", of: servers) { EchoClient(node: $0, peers: $1) }
///             try await client.ping()
///         }
///     }
/// }
/// ```
public final class CustomCluster: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The run's clock, network and randomness.
    public let world: World
    private var serverCount: Int = 0
    /// Keeps the groups alive, because the world holds them only weakly.
    package private(set) var groups: [any AnyReplicaGroup] = []
    /// The checks that can decide only after the run, such as those of histories.
    package var verdicts: [() -> LabFailure?] = []
    /// Each describes the operations that have not returned.
    package var pendingOperations: [() -> [(machine: Int, words: String)]] = []
    var invariants: [(kind: LabFailure.Kind, violation: () -> String?)] = []
    /// The machines that later clients cannot reach either.
    var isolated: [Int] = []

    package init(_ setup: Void, in world: World) {
        self.world = world
        world.simulator.didReadRealClock = { [unowned world] in
            let reader: Machine? = world.simulator.currentMachine
            world.fail(
                LabFailure(
                    .misuse, nodes: reader.map { [$0.number] } ?? [],
                    message: """
                        \(reader?.name ?? "the test") read a real clock, such as Date() or ContinuousClock. On this \
                        system, such a clock cannot follow virtual time. Use node.clock, or world.now in a scenario.
                        """))
        }
    }

    /// Starts a group of servers.
    /// - Parameters:
    ///   - names: the names that reports use, such as `S0`.
    ///   - make: creates a server, at the start and after each crash. It receives the server's node, all servers of the
    ///     group, and the server's index among them.
    /// - Returns: the group, through which the test crashes, restarts and pauses its servers.
    @discardableResult
    public func addServers<Server: LabActor>(
        _ names: [String], make: @escaping (_ node: Node, _ peers: [Peer], _ me: Int) -> Server
    ) -> ReplicaGroup<Server> {
        let group = ReplicaGroup(names: names, world: world) { node, peers, me, _ in make(node, peers, me) }
        groups.append(group)
        serverCount += names.count
        let observer: InvariantObserver = InvariantObserver(of: group.numbers, in: self)
        group.observeLifecycle(by: observer)
        group.observeSteps(by: observer)
        let supervisor: Supervisor = Supervisor(of: group.numbers, in: world)
        group.observeLifecycle(by: supervisor)
        group.observeSteps(by: supervisor)
        for machine in isolated { cut(machine, from: group.numbers) }
        group.recordsSaves = true
        group.startAll()
        return group
    }

    /// Creates a client on a machine of its own.
    /// - Parameters:
    ///   - name: the name that reports use, such as `C0`.
    ///   - servers: the group that it calls.
    ///   - make: creates the client from its node and those servers.
    /// - Returns: the client, whose methods the test calls.
    public func addClient<Client: NodeActor, Server>(
        _ name: String, of servers: ReplicaGroup<Server>, make: (_ node: Node, _ peers: [Peer]) -> Client
    ) -> Client {
        let platform = world.boot(world.addMachine(name, isServer: false), disk: SimulatedDisk())
        for machine in isolated { cut(machine, from: [platform.machine.number]) }
        let node = Node(platform: platform)
        let peers = zip(servers.numbers, servers.names).map { Peer(from: node, to: $0, name: $1) }
        return platform.machine.perform { make(node, peers) }
    }
}

extension CustomCluster: Cluster {
    package static var hasOwnService: Bool { true }
    package func start() {}
    package func recover() async throws {}

    package var verdict: LabFailure? {
        let failures: [LabFailure] = verdicts.compactMap { $0() }
        return failures.first { $0.severity == .safety } ?? failures.first
    }

    package var timeLimitFailure: LabFailure? {
        stall(.init(rawValue: SimulationFailure.Kind.timeLimit.rawValue), "the test reached its time limit.")
    }

    /// A failure that names the operations that have not returned; nil if there are none.
    package func stall(_ kind: LabFailure.Kind, _ fact: String, since: VirtualTime? = nil) -> LabFailure? {
        let pending: ArraySlice<(machine: Int, words: String)> = pendingOperations.flatMap { $0() }.prefix(3)
        guard !pending.isEmpty else { return nil }
        return LabFailure(
            kind, nodes: pending.map(\.machine).uniqued(), since: since,
            message: ([fact] + pending.map(\.words)).joined(separator: " "))
    }

    package var figures: Figures {
        var figures = Figures(servers: serverCount, commits: 0, paper: "the protocol's paper")
        figures.isCourseTest = false
        return figures
    }
}

extension LabTestCase {
    /// Runs a scenario against a new, empty cluster for every seed.
    /// - Parameters:
    ///   - isUnreliable: whether the network loses and delays messages from the start.
    ///   - points: what a hidden test is worth if all its seeds pass.
    ///   - timeLimit: the virtual time in which the scenario must end.
    ///   - file: the file in which a failure is reported. Omit this argument.
    ///   - line: the line at which a failure is reported. Omit this argument.
    ///   - body: the scenario. It throws a `LabFailure` when something is wrong.
    public func simulate(
        isUnreliable: Bool = false, points: Int = 1, timeLimit: Duration = .seconds(120),
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (CustomCluster) async throws -> Void
    ) {
        grade(
            CustomCluster.self, (), isUnreliable: isUnreliable, points: points, timeLimit: timeLimit, file: file,
            line: line, body)
    }
}
