import Harness

/// Three servers that divide the keys among them, their clients, and the timestamp service.
///
/// When the scenario ends, the transactions on lists must have the test's isolation.
public final class TransactionCluster: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    package struct Setup: Sendable {
        let server: any TransactionServer.Type
        let clerk: any TransactionClerk.Type
        let isolation: TransactionIsolation

        package init(
            _ server: any TransactionServer.Type, _ clerk: any TransactionClerk.Type, isolation: TransactionIsolation
        ) {
            self.server = server
            self.clerk = clerk
            self.isolation = isolation
        }
    }

    /// The run's network, clock and random numbers.
    public let world: World
    /// The servers S0, S1 and S2.
    public let servers: ReplicaGroup<any TransactionServer>
    let history: TransactionHistory
    private(set) var clients: [TransactionClient] = []
    /// The work that clients do in the background.
    var jobs: [Job] = []
    /// The first audit that found a wrong total. Later ones are further from the cause.
    var firstWrongTotal: LabFailure?
    private let clerk: any TransactionClerk.Type
    private let oracle: TimestampOracle
    private let serverStarts: Counter

    package init(_ setup: Setup, in world: World) {
        let oracle = TimestampOracle(in: world)
        let starts = Counter()
        self.world = world
        self.oracle = oracle
        serverStarts = starts
        clerk = setup.clerk
        history = TransactionHistory(isolation: setup.isolation)
        servers = ReplicaGroup(names: ["S0", "S1", "S2"], world: world, life: { $0 }) { node, peers, me, platform in
            starts.count += 1
            let timestamps = oracle.service(for: node, on: platform.machine.number)
            return setup.server.init(node: node, servers: peers, me: me, timestamps: timestamps)
        }
    }

    /// Creates a client on its own machine.
    public func makeClient() -> TransactionClient {
        let machine = world.addMachine("C\(clients.count)", isServer: false)
        let platform = world.boot(machine, disk: SimulatedDisk())
        let node = Node(platform: platform)
        let peers = zip(servers.numbers, servers.names).map { Peer(from: node, to: $0, name: $1) }
        let timestamps = oracle.service(for: node, on: machine)
        let clerk = platform.machine.perform { self.clerk.init(node: node, servers: peers, timestamps: timestamps) }
        let client = TransactionClient(clerk, on: platform, history: history)
        clients.append(client)
        return client
    }

    /// Restarts the servers, resumes the clients, and makes the network reliable.
    public func endFaults() {
        world.endFaults(among: servers.numbers + clients.filter(\.isRunning).map(\.machineNumber))
        servers.startAll()
    }

    /// Adapts a safety failure to a run with crashes or long pauses: cites 9B.1 unless the failure is
    /// `notSerializable`.
    func notingCrashes(_ failure: LabFailure) -> LabFailure {
        guard failure.severity == .safety else { return failure }
        let failure: LabFailure = addingServers(to: failure)
        let hasRestarts = serverStarts.count > servers.size
        // `isRunning` cannot be used here, because the end of a run crashes every machine.
        let stopsMachine: Bool = [.crashSender, .crashReceiver, .pauseSender].contains(world.crashPoint?.action)
        let hasCrashes: Bool = hasRestarts || stopsMachine || clients.contains(where: \.hasLeft)
        return hasCrashes && failure.kind != .notSerializable ? failure.citing("9B.1") : failure
    }

    /// Adds the servers of a failure's keys.
    func addingServers(to failure: LabFailure) -> LabFailure {
        var failure: LabFailure = failure
        failure.nodes = (failure.nodes + failure.evidence.subjects.map(machine)).uniqued()
        return failure
    }

    /// The machine of a key's server.
    func machine(of key: String) -> Int { servers.numbers[KeyPlacement.server(of: key, among: servers.size)] }

    /// The keys in a random order.
    func shuffled(_ keys: [String]) -> [String] {
        var rest = keys
        return keys.map { _ in rest.remove(at: world.random(below: rest.count)) }
    }
}

extension TransactionCluster: Cluster {
    package static var rubric: Rubric { .transactions }
    package static var hasOwnService: Bool { true }

    package func start() { servers.startAll() }

    /// Ends all faults, and runs a final transaction on every list. Its reads show the checker which appends took
    /// effect, and it runs into any leftover lock.
    package func recover() async throws {
        endFaults()
        try await finish()
        try await append(to: history.lists.union(["x-last"]).sorted())
    }

    package var timeLimitFailure: LabFailure? {
        guard world.now - history.lastCommit > Self.commitInterval else { return nil }
        return stall(.noCommit, "the test reached its time limit", since: history.lastCommit)
    }

    package var verdict: LabFailure? { history.failure.map(notingCrashes) }

    package var figures: Figures {
        Figures(
            servers: servers.size, commits: history.commits, paper: "the lab's page", parts: [.transactions],
            begun: history.commits > 0 ? [.transactions] : [])
    }
}

extension Beginning {
    fileprivate static let transactions: Beginning = Beginning(
        part: "Lab 9A", fact: "no transaction has committed yet", place: "begin with Lab9Transactions/Row.swift",
        advice: "and then serve its methods in Server.swift and call them from Clerk.swift")
}

extension LabTestCase {
    /// Runs a scenario against a new cluster, once for each seed.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - isolation: what every transaction asks for, and what the history must have.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - body: the scenario, which throws a `LabFailure` when a check fails.
    public func transactions(
        _ server: any TransactionServer.Type, _ clerk: any TransactionClerk.Type,
        isolation: TransactionIsolation = .snapshot, points: Int, file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (TransactionCluster) async throws -> Void
    ) {
        grade(
            TransactionCluster.self, TransactionCluster.Setup(server, clerk, isolation: isolation), points: points,
            timeLimit: .seconds(300), file: file, line: line, body)
    }
}
