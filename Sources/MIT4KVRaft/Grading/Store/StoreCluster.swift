import Adversary
import Harness
import Lab2RaftGrading
import MIT2KVServerGrading
import MITKit
import Simulation

/// A replicated store with versioned puts under test, with its clients. It records every call and result, and this
/// history must be linearizable when the scenario ends.
public final class StoreCluster<Server: ReplicatedStoreServer, Clerk: ReplicatedStoreClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The servers and their network, with the crashes, partitions and invariants of Raft's tests.
    public let servers: RaftCluster<Server.Raft>
    let maxRaftState: Int?
    package let clients: VersionedClients<Clerk>

    init(size: Int, world: World, maxRaftState: Int?) {
        self.maxRaftState = maxRaftState
        let make: RaftCluster<Server.Raft>.Maker = { node, peers, me, _ in
            let server = Server(node: node, peers: peers, me: me, maxRaftState: maxRaftState)
            return RaftCluster.Server(raft: server.raft, whole: server)
        }
        servers = RaftCluster(size: size, world: world, stage: .persistence, make: make)
        clients = VersionedClients(world: world) { node in
            let order = (0..<size).shuffled(using: &world.random)
            return Clerk(node: node, servers: order.map { Peer(from: node, to: $0, name: world.names[$0]) })
        }
        var question = """
            Does the clerk return maybe if a put is refused after an earlier attempt timed out or got wrongLeader? \
            Does every request, including a get, go through the log? Can a call of submit get another request's \
            response?
            """
        if maxRaftState != nil {
            question = "Does a snapshot hold every value and version, and does the server restore it? " + question
            servers.watchForUnsavedSnapshots { [unowned world] in world.hint($0) }
        }
        clients.questionOfValues = question
        clients.questionOfOrder = question
        clients.sectionOfOrder = "8"
    }

    /// The run's network, clock and random numbers.
    public var world: World { servers.world }

    /// Creates a client on its own machine. Its clerk gets the servers in a random order, and partitions between
    /// servers do not affect it.
    public func makeClient() -> VersionedClient<Clerk> { clients.make() }

    /// Creates a client that can reach only the given servers.
    public func makeClient(reaching reachable: [Int]) -> VersionedClient<Clerk> {
        servers.group.check(reachable)
        let client = makeClient()
        servers.setReach(ofMachine: client.machineNumber, to: reachable)
        return client
    }

    /// Checks that Raft's saved state takes at most eight times `maxRaftState`, or that there are no snapshots if
    /// `maxRaftState` is nil.
    /// - Throws: `stateTooLarge` or `unrequestedSnapshot`.
    public func expectSizes() throws { try servers.expectSizes(maxRaftState: maxRaftState) }

    static var questionOfProgress: String {
        """
        Does the clerk try the next server after a timeout or wrongLeader, and never give up? Does each call have a \
        timeout? A leader that is cut off from its followers never replies.
        """
    }
}

extension StoreCluster: Cluster {
    /// The parameters of a cluster that a scenario chooses.
    package struct Setup: Sendable {
        var servers: Int
        let maxRaftState: Int?
        let isTimed: Bool

        /// - Parameter isTimed: whether the scenario measures time, which excludes the faults that delay clients.
        package init(servers: Int, maxRaftState: Int?, isTimed: Bool) {
            self.servers = servers
            self.maxRaftState = maxRaftState
            self.isTimed = isTimed
        }
    }

    package static var rubric: Rubric { .replicatedStore }
    package static var hasOwnService: Bool { true }
    package static var answersThroughLog: Bool { true }
    package static var serversOfSetup: WritableKeyPath<Setup, Int>? { \.servers }

    package convenience init(_ setup: Setup, in world: World) {
        self.init(size: setup.servers, world: world, maxRaftState: setup.maxRaftState)
        // No duplicates: a clerk cannot know that the network has copied its put, so it could not answer `maybe`.
        world.begin(oneOf: [.fair, .reordering, .powerFailures(0.004)], isTimed: setup.isTimed)
    }

    package func start() { servers.startAll() }

    package func hasShown(_ work: Work) -> Bool { servers.hasShown(work) }
    package func hasNeeded(_ work: Work) -> Bool { servers.hasNeeded(work, maxRaftState: maxRaftState) }

    package func recover() async throws {
        servers.endFaults()
        _ = try await servers.waitForLeader(within: .seconds(5))
        try await makeClient().expectRecovery(
            of: servers.connectedServers, in: world, section: "8", situation: servers.situation,
            question: Self.questionOfProgress)
        // A server that checks the size of its log only periodically needs time to take its snapshot.
        if servers.missingCompaction != nil {
            try await world.wait(within: .seconds(10)) { servers.missingCompaction == nil }
        }
        try clients.expectNoAbandonedPut()
    }

    package var timeLimitFailure: LabFailure? {
        clients.unanswered(situation: servers.situation, question: Self.questionOfProgress)
    }

    package var verdict: LabFailure? { clients.failure ?? servers.missingCompaction }

    package var figures: Figures {
        Figures(
            servers: servers.size, commits: servers.commitCount, paper: raftPaper,
            parts: [.election, .log, .stateMachine, .replicatedStore], begun: servers.begunServiceParts)
    }

    /// The adversary leads clients to deposed leaders, and loses or delays their messages.
    package static func searchTarget(hasSnapshots: Bool) -> SearchTarget {
        SearchTarget(StoreCluster.self) { random in
            let limit = hasSnapshots ? random.pick(200, 400, 1000) : nil
            let servers: Int = random.pick(3, 3, 3, 5, 5)
            return Setup(servers: servers, maxRaftState: limit, isTimed: true)
        } attack: { cluster in
            var model = FaultModel(.service)
            model.repeatsClientRequests = false
            let adversary = Adversary(against: [cluster.servers.target], within: model, in: cluster.world)
            let workload = StoreWorkload.versioned(
                for: adversary, make: { cluster.makeClient() }, restart: cluster.clients.restart)
            let demand = ProgressRequirement.newClient(
                citing: Rubric.clerksPersist, question: questionOfProgress, situation: { cluster.servers.situation },
                make: { cluster.makeClient().forSearch })
            cluster.world.enforces(.seconds(30), .unanswered, citing: Rubric.clerksPersist)
            try await adversary.run(demanding: demand, work: workload.work)
            try await workload.finish()
        }
    }
}

extension LabTestCase {
    /// Runs a scenario against a new replicated store and its clients, once for each seed.
    /// - Parameters:
    ///   - server: the server under test.
    ///   - clerk: the clerk under test.
    ///   - servers: the number of servers.
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - maxRaftState: the size of Raft's state, in bytes, at which to take a snapshot; nil disables snapshots.
    ///   - isTimed: whether the scenario measures time, which excludes the faults that delay clients.
    ///   - points: the points that the test earns if all its seeds pass.
    ///   - body: the scenario, which throws a `LabFailure` when a check fails.
    public func replicatedStore<Server, Clerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, servers: Int = 5, isUnreliable: Bool = false,
        maxRaftState: Int? = nil, isTimed: Bool = false, points: Int, file: StaticString = #filePath,
        line: UInt = #line, _ body: @escaping @Sendable (StoreCluster<Server, Clerk>) async throws -> Void
    ) {
        grade(
            StoreCluster<Server, Clerk>.self, .init(servers: servers, maxRaftState: maxRaftState, isTimed: isTimed),
            isUnreliable: isUnreliable, points: points, file: file, line: line, body)
    }
}
