import Adversary

extension CustomCluster {
    /// The virtual time in which the cluster must recover after a search.
    private static let recoveryTime: Duration = .seconds(30)
    /// The orders of overlapping writes multiply until a read tells them apart. These two limits keep them few enough
    /// for the checker, even with a model that has no shortcuts.
    private static let usualClients: Int = 5
    private static let mostUnreadWrites: Int = 4

    /// Lets an adversary start operations while it partitions, pauses and crashes all servers, and loses, delays and
    /// repeats messages. It then ends all faults, waits for the operations, and calls `progress`.
    ///
    /// One such run is short, so each seed repeats the whole scenario with other choices. Call it once in a scenario.
    /// - Parameters:
    ///   - servers: the group that the clients call.
    ///   - makeClient: creates a client from its node and those servers. A client has one operation at a time.
    ///   - crashes: whether servers crash and restart.
    ///   - steps: the simulator's steps after which a seed starts no further run.
    ///   - write: an operation that changes something.
    ///   - read: an operation that observes the writes, if the protocol has one.
    ///   - progress: gets a new client, and must return within 30 s.
    public func search<Client: NodeActor, Server>(
        _ servers: ReplicaGroup<Server>, client makeClient: @escaping (_ node: Node, _ peers: [Peer]) -> Client,
        crashes: Bool = true, steps: Int = 20_000, write: @escaping (Client) async throws -> Void,
        read: ((Client) async throws -> Void)? = nil, progress: @escaping (Client) async throws -> Void
    ) async throws {
        try await runSearch(
            servers, client: makeClient, clients: nil, leaders: nil, crashes: crashes, steps: steps, write: write,
            read: read, progress: progress)
    }

    /// The same search, with a limit on the clients, or aimed at a protocol's leaders, whose terms it keeps short.
    /// - Parameters:
    ///   - limit: the most operations that run at once. The default is five.
    ///   - isLeader: whether a server believes that it leads. It applies to every group of this type of server.
    public func search<Client: NodeActor, Server: LabActor>(
        _ servers: ReplicaGroup<Server>, client makeClient: @escaping (_ node: Node, _ peers: [Peer]) -> Client,
        clients limit: Int? = nil, isLeader: ((isolated Server) -> Bool)? = nil,
        crashes: Bool = true, steps: Int = 20_000, write: @escaping (Client) async throws -> Void,
        read: ((Client) async throws -> Void)? = nil, progress: @escaping (Client) async throws -> Void
    ) async throws {
        try await runSearch(
            servers, client: makeClient, clients: limit, leaders: isLeader.map { targets(isLeader: $0) },
            crashes: crashes, steps: steps, write: write, read: read, progress: progress)
    }

    private func runSearch<Client: NodeActor, Server>(
        _ servers: ReplicaGroup<Server>, client makeClient: @escaping (_ node: Node, _ peers: [Peer]) -> Client,
        clients limit: Int?, leaders: @autoclosure () -> [Target]?, crashes: Bool, steps: Int,
        write: @escaping (Client) async throws -> Void, read: ((Client) async throws -> Void)?,
        progress: @escaping (Client) async throws -> Void
    ) async throws {
        try world.require("steps", steps, atLeast: 1)
        try world.require("clients", limit ?? 1, atLeast: 1)
        guard world.searchSteps == 0 else { throw LabFailure.mistake("a scenario can search only once.") }
        guard groups.allSatisfy({ !$0.numbers.isEmpty }) else { throw LabFailure.mistake("a group has no servers.") }
        // The adversary's limits count from the start of the run.
        guard world.now.seconds <= 15, world.simulator.steps <= 50_000 else {
            throw LabFailure.mistake("begin the search within the scenario's first 15 s and 50,000 steps.")
        }
        world.searchSteps = steps
        func newClient() -> Client { addClient(unusedClientName, of: servers, make: makeClient) }

        var model: FaultModel = FaultModel(.service, crashes: crashes)
        // A protocol of one's own may rightly let its state expire.
        model.hasRareFaults = false
        let aimed: [Target]? = leaders()
        if aimed != nil {
            model.knowsOnlyLeaders = true
            // Elections take many steps, and several short runs find more than a long one.
            model.stepLimit = world.simulator.steps + 15_000
        }
        let adversary: Adversary = Adversary(against: aimed ?? groups.map { Target($0) }, within: model, in: world)
        let dice: Dice = adversary.dice
        let clients: ClientPool<Client> = ClientPool(of: dice.pick(2, 3, 6), for: adversary, make: newClient) {
            ($0.node.platform as? SimulatedPlatform)?.machine.number ?? MachineNames.tester
        }
        clients.limit = limit ?? Self.usualClients
        let unread: UnreadWrites = UnreadWrites()
        let readShare: Double = dice.pick(0.3, 0.5, 0.7)
        try await adversary.run { [world] server, kind in
            guard !world.leavesOut("operations") else { return }
            let reads: Bool = kind == .read || kind == .any && dice.chance(readShare)
            let operation: Work<Client> = Work((reads ? read : nil) ?? write)
            let check: Work<Client>? = read.map(Work.init)
            clients.start(at: server, isUrgent: kind != .any) { client in
                try await operation.run(on: client)
                unread.count = reads ? 0 : unread.count + 1
                if unread.count >= Self.mostUnreadWrites, let check, !world.leavesOut("reads") {
                    try await check.run(on: client)
                    unread.count = 0
                }
                // A stale read shows only if it begins after a write has returned.
                guard !reads, !adversary.isOver, dice.chance(0.5), let server = adversary.staleServer() else { return }
                adversary.work(server, .read)
            }
        }
        heal()
        try await expectReturn(of: "the clients' operations") { try await clients.finish() }
        if crashes, let files = world.files, dice.chance(0.7) { restartWithoutPower(files) }
        let (check, client): (Work<Client>, Client) = (Work(progress), newClient())
        try await expectReturn(of: "the check of progress") { try await check.run(on: client) }
    }

    /// The groups with leaders come first, because the adversary chooses its moves for the first group.
    private func targets<Server: LabActor>(isLeader: @escaping (isolated Server) -> Bool) -> [Target] {
        let led: [Target] = groups.compactMap { $0 as? ReplicaGroup<Server> }.map { group in
            let leaders: ObservedLeaders = ObservedLeaders(of: group.numbers, in: world) { [unowned group] in
                group.look(at: $0, isLeader) == true
            }
            group.observeLifecycle(by: leaders)
            group.observeSteps(by: leaders)
            return Target(group, view: leaders.view)
        }
        return led + groups.filter { !($0 is ReplicaGroup<Server>) }.map { Target($0) }
    }

    /// Whatever a client has been told must survive this.
    private func restartWithoutPower(_ files: any FileSimulation) {
        let servers: [Int] = groups.flatMap(\.numbers)
        for server in servers {
            world.setRunning(server, false)
            files.cutPower(of: server)
        }
        for server in servers { world.setRunning(server, true) }
    }

    private var unusedClientName: String {
        let names: Set<String> = Set(world.names.numbers.map { world.names[$0] })
        return (0...).lazy.map { "C\($0)" }.first { !names.contains($0) } ?? ""
    }

    private func expectReturn(of subject: String, _ body: @escaping @Sendable () async throws -> Void) async throws {
        let start: VirtualTime = world.now
        if try await world.ends(within: Self.recoveryTime, body) { return }
        let fact: String =
            "all faults had ended, but \(subject) did not return within \(Self.recoveryTime.inSeconds) s."
        throw stall(.notRecovered, fact, since: start) ?? LabFailure(.notRecovered, since: start, message: fact)
    }
}

/// The number of writes that have returned since the latest read did.
private final class UnreadWrites: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    var count: Int = 0
}
