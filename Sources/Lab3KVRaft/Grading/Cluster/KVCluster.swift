import Harness
import KitSupport
import Lab2RaftGrading
import LabKit
import LabRPC
import Linearizability
import Simulation

/// A replicated key/value store under test, with its clients.
///
/// ```swift
/// func testBasic() {
///     keyValue(KVServer.self, Clerk.self, servers: 5, points: 5) { cluster in
///         let client = cluster.makeClient()
///         try await client.put("x", "1")
///         try await client.append("x", "2")
///         try await client.expect("12", at: "x")
///     }
/// }
/// ```
/// The cluster records every call and result. When the scenario ends, this history must be linearizable.
public final class KVCluster<Server: KeyValueServer, Clerk: KeyValueClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The servers and their network, with the crashes, partitions and Raft invariants of Lab 2.
    public let servers: RaftCluster<Server.Raft>
    /// The `maxRaftState` that the servers were created with.
    public let maxRaftState: Int?
    let clients: KVClients<Clerk>

    /// - Parameters:
    ///   - size: the number of servers.
    ///   - world: the run that the cluster belongs to.
    ///   - maxRaftState: passed to each server.
    @_optimize(none)
    init(size: Int, world: World, maxRaftState: Int?) {
        self.maxRaftState = maxRaftState
        servers = RaftCluster(size: size, world: world, stage: .persistence, inspectService: Self.inspect(in: world)) {
            node, peers, me, _ in
            let server = Server(node: node, peers: peers, me: me, maxRaftState: maxRaftState)
            return RaftCluster.Server(raft: server.raft, whole: server)
        }
        clients = KVClients(world: world) { node in
            let order = (0..<size).shuffled(using: &world.random)
            return Clerk(node: node, servers: order.map { Peer(from: node, to: $0, name: world.names[$0]) })
        }
        if maxRaftState != nil { askAboutSnapshots() }
    }

    /// With snapshots, a wrong value has more possible causes. The report names the one that the evidence supports.
    private func askAboutSnapshots() {
        servers.watchForUnsavedSnapshots { [unowned clients, unowned world] evidence in
            world.hint(evidence)
            let question = """
                Does the InstallSnapshot handler save the snapshot and Raft's state in one call of \
                \(word: .save)\(inSwift: "(_:snapshot:)")? Otherwise a server can restart with a snapshot that ends \
                before its log begins.
                """
            clients.questionOfValues = question
            clients.questionOfOrder = question
        }
    }

    /// The run's network, clock and random numbers.
    public var world: World { servers.world }
    /// The number of servers.
    public var size: Int { servers.size }

    /// Lets virtual time pass.
    public func sleep(for duration: Duration) async throws {
        try await servers.sleep(for: duration)
    }

    /// Biases the scheduler so that a server's newest ready task usually runs before its older ones.
    package func letTasksOvertake() {
        world.simulator.favourNewestJobs()
    }

    // MARK: - Clients

    /// Creates a client on its own machine. Its clerk gets the servers in a random order, and partitions between
    /// servers do not affect it.
    public func makeClient() -> KVClient<Clerk> { clients.make() }

    /// Crashes a client's machine and restarts it with a new clerk.
    public func restart(_ client: KVClient<Clerk>) -> KVClient<Clerk> { clients.restart(client) }

    /// Connects a client to the given servers only.
    public func setReach(of client: KVClient<Clerk>, to reachable: [Int]) {
        servers.group.check(reachable)
        servers.setReach(ofMachine: client.machineNumber, to: reachable)
    }

    /// Drops all replies to a client, or delivers them again.
    public func setReplies(to client: KVClient<Clerk>, areDropped: Bool) {
        let number = client.machineNumber
        for server in 0..<size { world.network.setLink(from: server, to: number, isUp: !areDropped) }
    }

    /// Sets the latency of a client's requests to every server; nil restores the usual latency.
    package func setTravelTime(_ time: Duration?, of client: KVClient<Clerk>) {
        let number = client.machineNumber
        for server in 0..<size { world.network.setLatency(time.map { .constant($0) }, from: number, to: server) }
    }

    // MARK: - Inspection

    /// Reads the state that a server reports.
    private static func inspect(
        in world: World
    ) -> (RaftCluster<Server.Raft>.Server, SimulatedPlatform) -> any Equatable & Sendable {
        { [unowned world] server, platform in
            guard let whole = server.whole as? Server else { return "" }
            return world.visit(whole, on: platform) { $0.inspect() }
        }
    }

    /// Returns the size of a server's bookkeeping, or nil if the server is not running, or cannot show that.
    public func inspect(_ server: Int) -> KeyValueServerState? {
        guard servers.group.has(server), !Limitation.storeSizes.applies else { return nil }
        guard let running = servers.group.running[server], let whole = running.replica.whole as? Server else {
            return nil
        }
        return world.visit(whole, on: running.platform) { $0.inspect() }
    }
}
