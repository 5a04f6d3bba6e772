@_exported import Harness
import LabKit
import LabRPC

/// The server of Lab 1, its clients, and the faults that a test can cause.
public final class WarmupCluster<Server: WarmupServer, Clerk: WarmupClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let world: World
    private let group: ReplicaGroup<Server>
    private let monitor: WarmupMonitor
    private var clients: [WarmupClient] = []

    package init(_ setup: Void, in world: World) {
        self.world = world
        let group = ReplicaGroup(names: ["S0"], world: world) { node, _, _, _ in Server(node: node) }
        self.group = group
        monitor = WarmupMonitor(in: world, server: group.numbers[0]) { key in group.look(at: 0) { $0.value(of: key) } }
        group.observeSteps(by: monitor)
        group.observeLifecycle(by: monitor)
        world.messages.add(monitor)
    }

    /// Creates a client with a clerk on a new machine. The first is named `C0`.
    public func makeClient() -> WarmupClient {
        let name = "C\(clients.count)"
        let machine = world.addMachine(name, isServer: false)
        let platform = world.boot(machine, disk: SimulatedDisk())
        let node = Node(platform: platform)
        let server = Peer(from: node, to: group.numbers[0], name: group.names[0])
        let clerk = platform.machine.perform { Clerk(node: node, server: server) }
        let client = WarmupClient(name: name, machine: machine, clerk: clerk, monitor: monitor)
        clients.append(client)
        return client
    }

    /// Makes the server's next reply take ten seconds.
    package func delayNextReply() {
        let replies = MessageMatch.replies(from: Set(group.numbers), to: Set(clients.map(\.machine)))
        let rule = world.messages.delay(replies, by: .seconds(10))
        monitor.beforeMessage = { if rule.count > 0 { rule.end() } }
    }

    /// Crashes the server, and restarts it from its disk.
    public func restartServer() async throws {
        group.crash(0)
        try await world.sleep(for: .milliseconds(50))
        group.start(0)
    }

    /// Crashes the server right after it executes the next append, so that the reply is lost. It restarts soon after.
    package func crashServerAfterNextAppend() {
        monitor.afterNextAppend = { [world, group] in
            world.after(.microseconds(10)) { group.crash(0, for: .milliseconds(50)) }
        }
    }
}

extension WarmupCluster: Cluster {
    package static var rubric: Rubric { .warmup }
    package static var hasOwnService: Bool { true }

    package func start() { group.startAll() }

    package func recover() async throws {
        world.endFaults(among: group.numbers + clients.map(\.machine))
        for key in monitor.history.keys { try await clients[0].get(key) }
    }

    package var figures: Figures {
        Figures(servers: 1, commits: monitor.history.operations.count(where: \.wasExecuted), paper: "the tutorial")
    }
}

extension LabTestCase {
    /// Runs a scenario of Lab 1 against a new server, once for each seed. It is worth no points.
    ///
    /// An unreliable network loses one request in ten and one reply in ten.
    public func warmup<Server: WarmupServer, Clerk: WarmupClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, isUnreliable: Bool = false, file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (WarmupCluster<Server, Clerk>) async throws -> Void
    ) {
        grade(
            WarmupCluster<Server, Clerk>.self, (), isUnreliable: isUnreliable, points: 0, file: file, line: line, body)
    }
}
