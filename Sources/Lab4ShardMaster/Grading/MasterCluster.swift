import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import LabKit

/// A shard master under test, with its administrators.
///
/// ```swift
/// func testBasic() {
///     shardMaster(ShardMaster.self, Clerk.self, points: 5) { cluster in
///         let administrator = cluster.makeAdministrator()
///         try await administrator.join([1: ["x", "y", "z"]])
///         try await cluster.expectGroups([1], by: administrator)
///     }
/// }
/// ```
/// Whatever a scenario does, every configuration that a server has or answers is held to the rules: one sequence, each
/// the work of one request, even, and with as few moves as possible.
public final class MasterCluster<Master: ShardMasterServer, Clerk: ShardMasterClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The shard master's servers.
    public let servers: ReplicaGroup<Master>
    /// The run: its network, its time, its randomness.
    public let world: World
    package let configurations: Configurations
    private(set) var raftRules: RaftRules?
    private let administratorsLetter: String
    private var administrators = 0
    /// How many configurations each server was last seen to have: most looks find nothing new.
    private var seen: [Int: Int] = [:]

    /// - Parameters:
    ///   - size: how many servers the shard master has.
    ///   - shards: how many shards there are.
    ///   - world: the run it belongs to.
    ///   - letter: how the names of its servers begin.
    ///   - administratorsLetter: how the names of its administrators begin.
    package init(size: Int, shards: Int, world: World, letter: String = "M", administratorsLetter: String = "A") {
        self.administratorsLetter = administratorsLetter
        self.world = world
        configurations = Configurations(shards: shards, world: world)
        servers = ReplicaGroup(names: (0..<size).map { "\(letter)\($0)" }, world: world) { node, peers, me, _ in
            Master(node: node, peers: peers, me: me, shards: shards)
        }
    }

    /// Begins to hold the servers to the rules, Raft's and its own.
    package func followRules() {
        configurations.areChecked = true
        raftRules = servers.followRaftRules { $0.inspect() }
        servers.observeSteps(by: SenderObserver(in: world) { [weak self] in self?.didSend($0) })
    }

    /// Lets virtual time pass.
    public func sleep(for duration: Duration) async throws {
        try await world.sleep(for: duration)
    }

    // MARK: - Administrators

    /// A new administrator on a machine of its own.
    public func makeAdministrator() -> Administrator<Clerk> {
        makeAdministrator(on: addAdministratorsMachine(), disk: SimulatedDisk())
    }

    /// Crashes an administrator's machine, and starts it again with a new clerk, which finds what the old one saved.
    public func restart(_ administrator: Administrator<Clerk>) -> Administrator<Clerk> {
        world.crash(administrator.platform)
        return makeAdministrator(on: administrator.machineNumber, disk: administrator.disk)
    }

    private func makeAdministrator(on machine: Int, disk: SimulatedDisk) -> Administrator<Clerk> {
        let (platform, clerk) = bootClerk(on: machine, disk: disk)
        return Administrator(
            machineNumber: machine, clerk: clerk, platform: platform, disk: disk, configurations: configurations,
            recorder: world.recorder)
    }

    /// A clerk on a machine of its own; what it asks and hears is nobody's affair.
    package func makeClerk() -> (machine: Int, clerk: Clerk) {
        let number = addAdministratorsMachine()
        return (number, bootClerk(on: number, disk: SimulatedDisk()).clerk)
    }

    private func addAdministratorsMachine() -> Int {
        administrators += 1
        return world.addMachine("\(administratorsLetter)\(administrators - 1)", isServer: false)
    }

    private func bootClerk(on machine: Int, disk: SimulatedDisk) -> (platform: SimulatedPlatform, clerk: Clerk) {
        let platform = world.boot(machine, disk: disk)
        let node = Node(platform: platform)
        return (platform, platform.machine.perform { Clerk(node: node, servers: peers(of: node)) })
    }

    /// The servers as a node sees them, in an order of its own.
    /// - Parameter isTrial: whether the node is only tried, and so may take none of the scenario's randomness.
    package func peers(of node: Node, isTrial: Bool = false) -> [Peer] {
        let numbers = isTrial ? servers.numbers : servers.numbers.shuffled(using: &world.random)
        return numbers.map { Peer(from: node, to: $0, name: world.names[$0]) }
    }

    /// Lets an administrator reach only some servers, or all again.
    public func setReach(of administrator: Administrator<Clerk>, to reachable: [Int]) {
        for (server, number) in servers.numbers.enumerated() {
            let isUp = reachable.contains(server)
            world.network.setLink(from: administrator.machineNumber, to: number, isUp: isUp)
            world.network.setLink(from: number, to: administrator.machineNumber, isUp: isUp)
        }
    }

    /// Cuts a server off from the others, but not from administrators, or connects it again.
    public func setLinks(of server: Int, areUp: Bool) {
        for number in servers.numbers where number != servers.numbers[server] {
            world.network.setLink(from: servers.numbers[server], to: number, isUp: areUp)
            world.network.setLink(from: number, to: servers.numbers[server], isUp: areUp)
        }
    }

    // MARK: - Groups

    /// The number of the latest configuration that anybody was seen to have.
    public var latestNumber: Int { configurations.log.latest.number }

    /// The names of three servers for each of these groups, as a join takes them.
    public func names(_ groups: [Int]) -> [Int: [String]] {
        Dictionary(uniqueKeysWithValues: groups.map { ($0, ["\($0)a", "\($0)b", "\($0)c"]) })
    }

    /// The latest configuration must have exactly these groups; that it is even is checked with every configuration.
    @discardableResult
    public func expectGroups(_ groups: [Int], by administrator: Administrator<Clerk>) async throws -> ShardConfig {
        let config = try await administrator.query()
        let (wanted, found) = (groups.sorted(), config.groups.keys.sorted())
        if wanted == found {
            try expectOwners(in: config)
            guard let different = wanted.first(where: { config.groups[$0] != names([$0])[$0] }) else { return config }
            throw LabFailure(
                .wrongValue, nodes: servers.numbers, index: config.number,
                message: """
                    group \(different) joined with the servers \(names([different])[different]!), but configuration \
                    \(config.number) names \(config.groups[different]!).
                    """,
                question:
                    "What does a join do with the names that come with a group?")
        }
        throw LabFailure(
            .wrongValue, nodes: servers.numbers, index: config.number,
            message: """
                configuration \(config.number) has the groups \(found), but those that joined and did not leave are \
                \(wanted).
                """,
            question: "Does every join and leave name all the groups that it is about, and does each take effect?")
    }

    /// MIT's tester checks this here, so it fails a test even where the invariant is only a warning.
    private func expectOwners(in config: ShardConfig) throws {
        guard !config.groups.isEmpty, let shard = config.shards.firstIndex(where: { config.groups[$0] == nil }) else {
            return
        }
        throw LabFailure(
            .shardWithoutOwner, nodes: servers.numbers, index: config.number,
            message: "shard \(shard) belongs to none of the groups in the latest configuration, \(config.oneLine).",
            question: "Does every join and leave give each shard to a group that is present?")
    }

    // MARK: - Rules

    /// A server has sent something in the step that is over, so what it has by now counts.
    private func didSend(_ server: Int) {
        do throws(LabFailure) {
            try look(at: server)
        } catch {
            world.fail(error)
        }
    }

    /// What a server says of itself; nil if it is down.
    package func state(of server: Int) -> ShardMasterState? { servers.look(at: server) { $0.inspect() } }

    /// Takes note of the configurations that a server has.
    private func look(at server: Int) throws(LabFailure) {
        guard let state = state(of: server) else { return }
        guard state.configurations.count != seen.updateValue(state.configurations.count, forKey: server) else { return }
        let number = servers.numbers[server]
        if let latest = state.configurations.last { world.recorder?.look(at: number, latest.variables) }
        guard !state.configurations.isEmpty else {
            throw LabFailure(
                .misuse, nodes: [number],
                message: """
                    \(world.names[number])'s inspect() reports no configuration; let it report all that the server \
                    has, from number 0 on, which has no groups.
                    """,
                question: "What does a new server answer to query(0)?")
        }
        for (place, config) in state.configurations.enumerated() {
            guard config.number == place else {
                throw LabFailure(
                    .configurationsDiffer, nodes: [number], index: place,
                    message: """
                        \(world.names[number]) has number \(config.number) at place \(place) of its configurations; \
                        they are numbered 0, 1, 2 and so on.
                        """,
                    question: "Does each join, leave and move add one configuration at the end, with the next number?")
            }
            try configurations.check { (log) throws(LabFailure) in
                try log.record(config, seenAt: [number], by: world.names[number])
            }
        }
    }

    // MARK: - Liveness

    /// Ends every fault, starts all servers, and waits until a query is answered.
    /// - Throws: `notRecovered`.
    package func recover() async throws {
        endFaults()
        let administrator = makeAdministrator()
        let limit = Duration.seconds(10)
        world.enforces(limit, .notRecovered, citing: "4A.12")
        guard try await !world.ends(within: limit, { try await administrator.query() }) else { return }
        throw LabFailure(
            .notRecovered, nodes: servers.numbers, section: "8",
            message: """
                all faults of the scenario have ended, all servers of the shard master run and can talk, but a query \
                had no answer in 10 seconds.
                """,
            question:
                "Does the clerk go on to the next server when one doesn't answer, and does a leader answer what "
                + "it commits?"
        ).citing("4A.12")
    }

    /// The administrator that has waited longest when the test's time is up.
    package var whatWasWaitedFor: LabFailure? {
        guard
            let (machine, waiting) = configurations.waiting.min(by: {
                ($0.value.since, $0.key) < ($1.value.since, $1.key)
            })
        else { return nil }
        // After a shorter wait the request was not forgotten: everything was slow.
        let isForgotten = world.now - waiting.since > .seconds(20)
        let leader = servers.leader.map { "\(servers.names[$0]) leads" } ?? "no server leads"
        var failure = LabFailure(
            isForgotten ? .unanswered : .init(rawValue: "timeLimit"), nodes: [machine] + servers.numbers,
            since: waiting.since, section: "8",
            message: """
                the time of the test is up, and \(world.names[machine]) has waited since \(waiting.since) for an \
                answer to \(waiting.request()). The latest configuration is number \(latestNumber), and \(leader).
                """,
            question: """
                A clerk repeats a request until it has an answer. Does the leader answer a request that it has \
                already executed, or that changes nothing? And after a timeout, does the clerk try another server?
                """)
        if isForgotten { failure = failure.citing("4A.10") }
        return failure
    }

    /// Ends every fault, and starts all servers.
    public func endFaults() {
        world.endFaults(among: servers.numbers)
        servers.startAll()
    }
}
