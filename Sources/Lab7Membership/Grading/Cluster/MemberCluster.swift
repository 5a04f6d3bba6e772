import Harness
import Lab2RaftGrading
import LabKit
import Simulation

/// A cluster under test whose membership can change. A scenario uses it to inject faults and to inspect the servers.
///
/// ```swift
/// func testAThirdServerJoins() {
///     members(MemberServer.self, servers: 3, first: .majority([0, 1]), points: 5) { cluster in
///         let leader = try await cluster.settle()
///         try await cluster.commit(Membership(voters: .majority([0, 1]), learners: [2]))
///         try await cluster.commit(Membership(voters: .majority([0, 1, 2])))
///         cluster.servers.crash(leader)
///         try await cluster.write()
///     }
/// }
/// ```
/// The membership invariants and Raft's invariants are checked after every step of every server.
public final class MemberCluster<Server: MemberPeer>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The default one-way latency. A round trip takes exactly 10 ms.
    static var latency: Duration { .milliseconds(5) }

    /// The servers and their network, with crashes, partitions, snapshots and Raft's invariants as in Lab 2.
    public let servers: RaftCluster<Server.Raft>
    /// The initial membership.
    public let first: Membership
    let rules: MembershipRules
    /// How many commands were submitted.
    private var commandCount = 0
    /// The index of the last membership that the scenario proposed, or nil if the scenario has since called
    /// `change(to:)`.
    var lastProposed: Int?
    /// Whether the background client is writing.
    var isWriting = false
    /// The membership that the scenario is waiting for (nil if it waits for a command), and when it began to wait.
    var waiting: (goal: Membership?, since: VirtualTime)?

    package init(_ setup: Setup, in world: World) {
        let first = setup.first
        self.first = first
        let servers = RaftCluster<Server.Raft>(
            size: setup.servers, world: world, stage: .persistence, inspectService: Self.inspect(in: world)
        ) { node, peers, me, apply in
            let server = Server(node: node, peers: peers, me: me, first: first, apply: apply)
            return RaftCluster.Server(raft: server.raft, whole: server)
        }
        self.servers = servers
        rules = servers.followMembers(from: first) { [unowned servers] server in
            Self.look(at: server, of: servers) { $0.membership() }
        }
        if setup.hasFaultProfile {
            world.begin(oneOf: [.fair, .duplicates, .reordering, .powerFailures(0.004)], isTimed: false)
        } else {
            world.setLatency(Self.latency...Self.latency)
        }
    }

    /// The network, clock and randomness of this run.
    public var world: World { servers.world }
    /// The number of servers, including those that are not members.
    public var size: Int { servers.size }
    /// Controls individual messages. Servers are numbered from 0.
    public var messages: MessageControl { world.messages }

    /// Sleeps in virtual time.
    public func sleep(for duration: Duration) async throws { try await world.sleep(for: duration) }

    // MARK: - Asking servers

    /// The membership that a server uses, or nil if it is not running.
    public func membership(of server: Int) -> MembershipEntry? {
        guard servers.group.has(server) else { return nil }
        return look(at: server) { $0.membership() }
    }

    /// Calls a server between two of its steps. Returns nil if it is not running.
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

    /// Describes the state that a server reports.
    private static func inspect(in world: World) -> (RaftCluster<Server.Raft>.Server, SimulatedPlatform) -> String {
        { [unowned world] server, platform in
            guard let whole = server.whole as? Server else { return "" }
            return "the members \(world.visit(whole, on: platform) { $0.membership() }.membership.words)"
        }
    }

    /// Submits a unique command to a server.
    /// - Returns: the command and the server's answer, or nil if the server is not running.
    func submit(to server: Int) -> (command: String, Submission)? {
        commandCount += 1
        let command = "write \(commandCount)"
        return servers.submit(command, to: server).map { (command, $0) }
    }
}
