import Harness
import KeyValueClients
import KitSupport
import Linearizability
import MITKit

/// One server with versioned puts, its clients and their locks.
///
/// When the scenario ends, the history of all gets and puts must be linearizable.
public final class SingleServerCluster<Server: VersionedServer, Clerk: VersionedClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The run's network, clock and random numbers.
    public let world: World
    package let clients: VersionedClients<Clerk>
    let group: ReplicaGroup<Server>
    let locks: LockMonitor

    package init(_ setup: Void, in world: World) {
        self.world = world
        let group = ReplicaGroup(names: ["S0"], world: world) { node, _, _, _ in Server(node: node) }
        self.group = group
        locks = LockMonitor(in: world)
        clients = VersionedClients(world: world) { node in
            Clerk(node: node, server: Peer(from: node, to: group.numbers[0], name: group.names[0]))
        }
        clients.sectionOfOrder = nil
        clients.questionOfValues = """
            Does the server follow the table of results exactly, and does a put that succeeds store the value and \
            raise the version by one? Does the clerk keep trying until it has a reply?
            """
        clients.questionOfOrder = """
            Does a get keep trying until it has a reply, and return exactly that reply? \
            Does the clerk return maybe, and not ok or wrongVersion, when a put that it has sent again is rejected for \
            its version? Does every copy carry the caller's version? Does the server compare the version and store the \
            value without an \(word: .suspension) in between?
            """
    }

    /// Creates a client on its own machine.
    public func makeClient() -> VersionedClient<Clerk> { clients.make() }

    /// Creates a client's handle for a lock. The gets and puts of the lock become part of the history.
    public func makeLock(_ type: any DistributedLock.Type, named name: String, for client: VersionedClient<Clerk>)
        -> LockHandle
    {
        locks.makeHandle(type, named: name, for: client)
    }
}

extension SingleServerCluster: Cluster {
    package static var rubric: Rubric { .versionedServer }
    package static var hasOwnService: Bool { true }

    package func start() { group.startAll() }

    package func recover() async throws {
        world.endFaults(among: group.numbers)
        try await makeClient().expectRecovery(
            of: group.numbers, in: world, section: nil,
            question: "Does the server handle both kinds of request, and does the clerk return the server's result?")
        try await expectWorkingLocks()
        try clients.expectNoAbandonedPut()
    }

    package var timeLimitFailure: LabFailure? {
        clients.unanswered(
            question: """
                Does the clerk send the request again when a call returns nil, and does it stop when it has a reply? \
                Does the server reply to every request?
                """) ?? locks.longestWait
    }

    package var verdict: LabFailure? { clients.failure }

    package var figures: Figures {
        let puts = clients.history.operations.count { $0.output == .done }
        return Figures(
            servers: 1, commits: puts, paper: "the lab's page", parts: [.versionedServer, .lock],
            begun: Set((puts > 0 ? [.versionedServer] : []) + (locks.hasUsedStore ? [.lock] : [])))
    }
}

extension Beginning {
    fileprivate static let versionedServer: Beginning = Beginning(
        part: "MIT 2A", fact: "no put has succeeded yet",
        place: "begin with put(_:_:version:) in MIT2KVServer/VersionedStore.swift",
        advice: "and then serve a PutRequest in KVServer.swift and send one in Clerk.swift")

    fileprivate static let lock: Beginning = Beginning(
        part: "MIT 2B", fact: "no lock has used its clerk yet",
        place: "begin with acquire() in MIT2KVServer/Lock.swift",
        advice: "which should read the lock's key, and take a free lock with a put")
}

extension LabTestCase {
    /// Runs a scenario against a new server, once for each seed.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - body: the scenario, which throws a `LabFailure` when a check fails.
    public func singleServer<Server: VersionedServer, Clerk: VersionedClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, isUnreliable: Bool = false, points: Int,
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (SingleServerCluster<Server, Clerk>) async throws -> Void
    ) {
        grade(
            SingleServerCluster<Server, Clerk>.self, (), isUnreliable: isUnreliable, points: points, file: file,
            line: line, body)
    }
}
