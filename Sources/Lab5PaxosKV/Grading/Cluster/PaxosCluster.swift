import Harness
import KeyValueClients
import LabKit
import LabRPC
import RunRecord
import Simulation

/// The Paxos servers under test, with clients and scripted proposers.
///
/// ```swift
/// func testADuel() {
///     paxos(PaxosServer.self, Clerk.self, points: 5) { cluster in
///         let x = Instance(key: "x", version: 1)
///         let accepts = cluster.messages.hold(.requests(Accept.self, from: [0]))
///         let first = cluster.propose("100", at: x, by: 0)
///         …
///         try await cluster.expect(first, "200")
///     }
/// }
/// ```
/// The invariants of Paxos are checked on every message, and on the acceptor that sends it.
public final class PaxosCluster<Server: PaxosPeer, Clerk: PaxosClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The one-way delay of a message, unless the scenario changes it.
    public var latency: Duration { .milliseconds(5) }
    /// The time from a request to its reply: exactly 10 ms.
    package var roundTrip: Duration { latency * 2 }

    /// The simulated network, clock and randomness of the run.
    public let world: World
    /// The servers and their disks.
    public let servers: ReplicaGroup<Server>
    let clients: KVClients<Clerk>
    let latest = LatestClerk<Clerk>()
    var rules: PaxosRules
    /// Whether any acceptor has promised or accepted anything.
    var isBegun = false
    /// For each instance, the last acceptor that refused a scripted proposer's value.
    var refusedScripts: [Instance: Int] = [:]
    /// For each instance, the first refusal of an `Accept` that did not report a larger promise.
    var needlessRefusals: [Instance: Accepted] = [:]
    /// Nil unless the run is recorded.
    var stateRecord: KeyedStateRecord<Instance, AcceptorState>?
    /// Whether the clients' history must be linearizable. It need not be if they can read a scripted proposer's value.
    package var checksHistory: Bool = true
    /// The random choices that decide when an acceptor's disk is checked for durability.
    var trialChoices: ChoiceStream

    private var proposals = 0
    var scripts = 0

    package init(_ setup: Setup, in world: World) {
        self.world = world
        world.recorder?.describesMessages = true
        let size = setup.servers
        let make = setup.make
        let names = (0..<size).map { "S\($0)" }
        servers = ReplicaGroup(names: names, world: world) { node, peers, me, _ in make(node, peers, me) }
        rules = PaxosRules(servers: size, checks: world.checks)
        trialChoices = world.stream(for: "trials")
        clients = KVClients(world: world) { [latest] node in
            let order = (0..<size).shuffled(using: &world.random)
            let clerk = Clerk(node: node, servers: order.map { Peer(from: node, to: $0, name: names[$0]) })
            latest.clerk = clerk
            return clerk
        }
        if setup.hasFaultProfile {
            world.begin(oneOf: [.fair, .duplicates, .reordering, .crashes(0.01)], isTimed: false)
        } else {
            world.setLatency(latency...latency)
        }
        clients.sectionOfOrder = nil
        clients.questionOfValues = """
            Does each write get exactly one version and a new `RequestID`? Does the clerk skip a version that is not \
            decided yet? Does a server answer a read from a majority, and not from its own acceptor alone?
            """
        clients.questionOfOrder = """
            Does a read return nil only if a majority has accepted nothing? Does it complete a vote before it returns \
            the value? Does the clerk recognize its own write by a unique `RequestID`, and not by the text?
            """
    }

    /// Controls individual messages, so that a scenario can hold, drop or count them.
    public var messages: MessageControl { world.messages }

    /// Returns a random number in `0..<bound`.
    public func random(below bound: Int) -> Int { world.random(below: bound) }

    /// The virtual time since the start of the run.
    public var now: VirtualTime { world.now }

    /// Sleeps for a number of round trips of virtual time.
    public func pass(_ roundTrips: Double) async throws {
        try await world.sleep(for: roundTrip * roundTrips)
    }

    // MARK: - Servers

    /// The number of servers.
    public var size: Int { servers.size }

    /// Crashes a server, if it is running. Its tasks stop, and its disk is kept.
    public func crash(_ server: Int) { servers.crash(server) }

    /// Starts a server from its disk, if it isn't running.
    public func start(_ server: Int) { servers.start(server) }

    /// Returns an acceptor's state for an instance, or nil if its server is down.
    public func inspect(_ server: Int, _ instance: Instance) -> AcceptorState? {
        guard servers.has(server) else { return nil }
        return servers.look(at: server) { $0.inspect(instance) }
    }

    /// A ballot number that is larger by `margin` than the one that a server has promised.
    package func number(_ margin: Int, abovePromiseOf server: Int, _ instance: Instance) throws -> Int {
        let promised: Int = inspect(server, instance)?.promised.number ?? 0
        return try ReportedNumber(promised, as: "promised.number", from: "S\(server)'s inspect(_:)").adding(margin)
    }

    /// Returns the number of bytes on a server's disk.
    package func diskSize(of server: Int) -> Int { servers.disks[server].size(of: \.raftState) }

    /// Returns the number of distinct writes that are chosen in the versions of a key.
    package func countWrites(of key: String) -> Int { Set(possiblyChosen(of: key).map(\.value.id)).count }

    // MARK: - Proposals

    /// Creates a value with a unique request ID.
    public func value(_ content: String) -> PaxosValue {
        proposals += 1
        let value = PaxosValue(id: RequestID(client: 0, sequence: proposals), content: content)
        rules.value(value, isGivenTo: nil)
        return value
    }

    /// Asks a server to propose a value with a unique request ID.
    public func propose(_ content: String, at instance: Instance, by server: Int) -> Proposal {
        guard servers.has(server) else { return Proposal(at: instance, by: server) }
        let value = value(content)
        rules.value(value, isGivenTo: server)
        return begin("propose", content, at: instance, by: server) { try await $0.propose(value, at: instance) }
    }

    /// Asks a server to read an instance.
    public func read(_ instance: Instance, by server: Int) -> Proposal {
        guard servers.has(server) else { return Proposal(at: instance, by: server) }
        return begin("read", nil, at: instance, by: server) { try await $0.read(instance) }
    }

    private func begin(
        _ what: String, _ content: String?, at instance: Instance, by server: Int,
        _ body: @escaping @Sendable (Server) async throws -> PaxosValue?
    ) -> Proposal {
        let proposal = Proposal(at: instance, by: server)
        proposal.number = world.recorder?.operationDidBegin(
            on: servers.numbers[server],
            [("op", .text(what)), ("key", .text(instance.oneLine)), ("value", .optional(content))])
        guard let running = servers.running[server] else { return proposal }
        let earlier = rules.chosen.value(at: instance)
        running.platform.machine.spawn(on: running.replica) {
            defer { proposal.didEnd() }
            guard let value = try? await body(running.replica) else {
                // The call threw or returned nil. Report that, unless the cause was a crash or cancellation.
                if running.platform.machine.isRunning, !Task.isCancelled { self.didReturn(nil, proposal, earlier) }
                return
            }
            self.didReturn(value, proposal, earlier, isSeen: running.platform.machine.isRunning)
        }
        return proposal
    }

    /// - Parameter isSeen: false if the server has crashed, so that the result reaches nobody.
    private func didReturn(_ value: PaxosValue?, _ proposal: Proposal, _ earlier: PaxosValue?, isSeen: Bool = true) {
        proposal.end(value, at: world.now)
        if let number = proposal.number {
            let machine = servers.numbers[proposal.server]
            world.recorder?.operationDidEnd(number, on: machine, output: .optional(value?.content))
        }
        guard isSeen else { return }
        do throws(LabFailure) {
            try checkReturned(value, at: proposal.instance, by: proposal.server, chosenBefore: earlier)
        } catch {
            world.fail(error)
        }
    }
}
