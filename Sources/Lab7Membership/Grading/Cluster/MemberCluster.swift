import Harness
import Lab2RaftGrading
import LabKit
import Simulation

/// A cluster under test whose members change: what a scenario does to it, and what it can see of it.
///
/// ```swift
/// func testAThirdServerJoins() {
///     members(MemberServer.self, servers: 3, first: .majority([0, 1]), points: 5) { cluster in
///         let leader = try await cluster.settle()
///         try await cluster.commit(Membership(voters: .majority([0, 1]), learners: [2]), at: leader)
///         try await cluster.commit(Membership(voters: .majority([0, 1, 2])), at: leader)
///         cluster.servers.crash(leader)
///         try await cluster.write()
///     }
/// }
/// ```
/// Who takes part, and whose agreement decides, is checked after every step of every server, and so are the rules of
/// Raft.
public final class MemberCluster<Server: MemberPeer>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// How long a message takes, unless a scenario says otherwise. A round trip is 10 ms, exactly.
    static var latency: Duration { .milliseconds(5) }

    /// The servers and the network between them: crashes, partitions, snapshots, and the rules of Raft, as in Lab 2.
    public let servers: RaftCluster<Server.Raft>
    /// Who takes part at the beginning.
    public let first: Membership
    let rules: MembershipRules
    /// How many commands were submitted.
    private var commandCount = 0
    /// Whether a client writes all the time.
    var isWriting = false
    /// The members that the scenario is waiting for, or nil for a command, and since when.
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
        if setup.hasWeather {
            world.begin(oneOf: [.fair, .duplicates, .reordering, .powerFailures(0.004)], isTimed: false)
        } else {
            world.setLatency(Self.latency...Self.latency)
        }
    }

    /// The run: its network, its time, its randomness.
    public var world: World { servers.world }
    /// How many servers there are, taking part or not.
    public var size: Int { servers.size }
    /// Single messages, for scenarios that pick them. Servers have the numbers from 0.
    public var messages: MessageControl { world.messages }

    /// Lets virtual time pass.
    public func sleep(for duration: Duration) async throws { try await world.sleep(for: duration) }

    // MARK: - Asking servers

    /// The membership that a server goes by; nil if it isn't running.
    public func membership(of server: Int) -> MembershipEntry? { look(at: server) { $0.membership() } }

    /// Looks at a server between two of its steps, or asks it; nil if it isn't running.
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

    /// What a server reports of itself, in words.
    private static func inspect(in world: World) -> (RaftCluster<Server.Raft>.Server, SimulatedPlatform) -> String {
        { [unowned world] server, platform in
            guard let whole = server.whole as? Server else { return "" }
            return "the members \(world.visit(whole, on: platform) { $0.membership() }.membership.words)"
        }
    }

    /// Gives a server a command that nobody else has.
    /// - Returns: the command, and the server's answer; nil if it isn't running.
    func submit(to server: Int) -> (command: String, Submission)? {
        commandCount += 1
        let command = "write \(commandCount)"
        return servers.submit(command, to: server).map { (command, $0) }
    }
}
