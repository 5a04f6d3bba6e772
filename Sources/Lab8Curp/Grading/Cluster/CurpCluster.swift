import Harness
import KeyValueClients
import Lab2RaftGrading
import Lab7MembershipGrading
import LabKit
import Simulation

/// A CURP store under test. A scenario uses it to create clients, inject faults and inspect the servers.
///
/// ```swift
/// func testOneRoundTrip() {
///     curp(CurpServer.self, Clerk.self, points: 5) { cluster in
///         let client = cluster.makeClient()
///         _ = try await cluster.settle(client)
///         try await cluster.expect(roundTrips: 1, since: "nothing conflicts") { try await client.put("x", "1") }
///     }
/// }
/// ```
/// The invariants of CURP and Raft are checked at every step. When the scenario ends, the clients' history must be
/// linearizable.
public final class CurpCluster<Server: CurpPeer, Clerk: CurpClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The default one-way latency. A round trip takes exactly 10 ms.
    public var latency: Duration { .milliseconds(5) }

    /// The servers and their network, with crashes, partitions, pauses and Raft's invariants as in Lab 2.
    public let servers: RaftCluster<Server.Raft>
    let clients: KVClients<RecordedClerk<Clerk>>
    let rules: CurpRules
    /// The membership invariants, or nil if the members cannot change.
    private let changes: MembershipRules?
    private let firstMembers: [Int]
    /// Whether there are more servers than members.
    let membersMayChange: Bool
    private var unrecorded = 0

    package init(_ setup: Setup, in world: World) {
        let members = Array(0..<setup.members)
        let servers = RaftCluster<Server.Raft>(
            size: setup.servers, world: world, stage: .persistence, inspectService: Self.inspect(in: world)
        ) { node, peers, me, _ in
            let server = Server(
                node: node, peers: peers, me: me, members: members, maxRaftState: setup.maxRaftState)
            return RaftCluster.Server(raft: server.raft, whole: server)
        }
        self.servers = servers
        membersMayChange = setup.members < setup.servers
        firstMembers = members
        changes =
            !membersMayChange
            ? nil
            : servers.followMembers(from: Membership(voters: .majority(members))) { [unowned servers] server in
                Self.look(at: server, of: servers) { $0.membership() } ?? nil
            }
        rules = CurpRules(in: world, Self.probe(servers, members: members, changes))
        clients = KVClients(world: world) { node in
            RecordedClerk(Clerk(node: node, servers: Self.peers(of: node, setup.servers, in: world)))
        }
        clients.questionOfValues = """
            Does a get wait for the pending writes to its key, and for a quorum to confirm the leader's term? Does a \
            new leader recover every command that completed on the fast path? Can a command be executed twice?
            """
        clients.questionOfOrder = """
            Does recovery append exactly the commands that may be complete, before the marker? For a get that \
            bypasses the log, does the clerk confirm the leader's term? Does the leader first execute all pending \
            writes to that key?
            """
        clients.sectionOfOrder = "3.2"
        if setup.hasFaultProfile {
            world.begin(oneOf: [.fair, .duplicates, .reordering, .powerFailures(0.004)], isTimed: false)
        } else {
            world.setLatency(latency...latency)
        }
    }

    /// The network, clock and randomness of this run.
    public var world: World { servers.world }
    /// The number of servers.
    public var size: Int { servers.size }
    /// Controls individual messages. Servers are numbered from 0.
    public var messages: MessageControl { world.messages }

    /// Sleeps in virtual time.
    public func sleep(for duration: Duration) async throws { try await world.sleep(for: duration) }

    // MARK: - Clients

    /// Creates a client on its own machine.
    public func makeClient() -> CurpClient<Clerk> { CurpClient(clients.make(), rules, in: world) }

    /// Creates a client whose individual requests the test controls.
    public func makeScript() -> ScriptedClient {
        let platform = makeMachine()
        let node = Node(platform: platform)
        return ScriptedClient(
            machine: platform.machine.number, node: node, servers: Self.peers(of: node, size, in: world),
            hasServer: { [weak group = servers.group] in group?.has($0, in: $1) ?? false })
    }

    /// Creates a clerk whose operations are not part of the history.
    package func makeClerk() -> Clerk { makeClerkAndMachine().clerk }

    /// Like `makeClerk()`, but also returns the ID of the clerk's machine.
    func makeClerkAndMachine() -> (clerk: Clerk, machine: Int) {
        let platform = makeMachine()
        let node = Node(platform: platform)
        let clerk = platform.machine.perform { Clerk(node: node, servers: Self.peers(of: node, size, in: world)) }
        return (clerk, platform.machine.number)
    }

    private func makeMachine() -> SimulatedPlatform {
        unrecorded += 1
        return world.boot(world.addMachine("U\(unrecorded)", isServer: false), disk: SimulatedDisk())
    }

    private static func peers(of node: Node, _ count: Int, in world: World) -> [Peer] {
        (0..<count).map { Peer(from: node, to: $0, name: world.names[$0]) }
    }

    // MARK: - Servers

    /// The state of a server, or nil if it is not running.
    public func inspect(_ server: Int) -> CurpState? {
        guard servers.group.has(server) else { return nil }
        return look(at: server) { $0.inspect() }
    }

    /// The keys and values on a server, or nil if it is not running.
    public func values(of server: Int) -> [String: String]? {
        guard servers.group.has(server) else { return nil }
        return look(at: server) { $0.values() }
    }

    /// Whether a server has executed a command.
    package func hasExecuted(_ id: CommandID, at server: Int) -> Bool {
        look(at: server) { $0.outcome(of: id) != .unknown } ?? false
    }

    /// Whether a server has answered `Collect` from a leader that is newer than a view.
    package func hasAnsweredCollect(_ server: Int, after view: View) -> Bool {
        rules.collectedTerms[server] ?? 0 > view.term
    }

    /// The voters of a view's membership.
    package func voters(of view: View) -> Voters {
        changes?.membership(at: view.membership)?.voters ?? .majority(firstMembers)
    }

    /// Calls `change(to:)` on a server. Does nothing if the server is not running.
    public func change(to members: [Int], at leader: Int) {
        changes?.server(leader, wasGivenGoalOf: members)
        let didReturn = world.recordCall("change(to: \(members))", on: leader)
        look(at: leader) { $0.change(to: members) }
        didReturn?(nil)
        servers.didAsk(leader)
    }

    @discardableResult
    func look<Value: Sendable>(at server: Int, _ body: (isolated Server) -> Value) -> Value? {
        Self.look(at: server, of: servers, body)
    }

    private static func look<Value: Sendable>(
        at server: Int, of servers: RaftCluster<Server.Raft>, _ body: (isolated Server) -> Value
    ) -> Value? {
        guard let running = servers.group.running[server], let whole = running.replica.whole as? Server else {
            return nil
        }
        return servers.world.visit(whole, on: running.platform, body)
    }

    private static func probe(
        _ servers: RaftCluster<Server.Raft>, members: [Int], _ changes: MembershipRules?
    ) -> CurpRules.Probe {
        .init(
            state: { [unowned servers] in look(at: $0, of: servers) { $0.inspect() } },
            outcome: { [unowned servers] server, id in
                look(at: server, of: servers) { $0.outcome(of: id) } ?? .unknown
            },
            values: { [unowned servers] in look(at: $0, of: servers) { $0.values() } },
            recordsOnDisk: { [unowned servers] server in
                servers.group.tryStart(server, on: servers.group.disks[server].storage) { trial, platform in
                    (trial.whole as? Server).map { servers.world.visit($0, on: platform) { $0.inspect().commands } }
                        ?? []
                }
            },
            members: { changes?.membership(at: $0.membership)?.voters.servers ?? members })
    }

    /// Describes the state that a server reports.
    private static func inspect(in world: World) -> (RaftCluster<Server.Raft>.Server, SimulatedPlatform) -> String {
        { [unowned world] server, platform in
            guard let whole = server.whole as? Server else { return "" }
            let state = world.visit(whole, on: platform) { $0.inspect() }
            return """
                \(state.view.oneLine), \(state.commands.count) on record, the log executed up to \(state.lastApplied)
                """
        }
    }
}
