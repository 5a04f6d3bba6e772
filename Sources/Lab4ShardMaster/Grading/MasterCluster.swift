import Harness
import KitSupport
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
/// In every scenario, the cluster checks each configuration that a server holds or returns. The configurations must
/// form one sequence, each must result from one request, and rebalancing must be even and minimal.
public final class MasterCluster<Master: ShardMasterServer, Clerk: ShardMasterClerk>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The shard master's servers.
    public let servers: ReplicaGroup<Master>
    /// The run's network, clock and random numbers.
    public let world: World
    package let configurations: Configurations
    private(set) var raftRules: RaftRules?
    /// Whether a direct call of `rebalanced` has moved a shard.
    var hasRebalanced: Bool = false
    private let administratorsLetter: String
    private var administrators = 0
    /// The number of configurations that each server had when it was last inspected. Most inspections find no new one.
    private var seen: [Int: Int] = [:]

    /// - Parameters:
    ///   - size: the number of servers.
    ///   - shards: the number of shards.
    ///   - world: the run that the cluster belongs to.
    ///   - letter: the prefix of the servers' names.
    ///   - administratorsLetter: the prefix of the administrators' names.
    package init(size: Int, shards: Int, world: World, letter: String = "M", administratorsLetter: String = "A") {
        self.administratorsLetter = administratorsLetter
        self.world = world
        // At MIT, the number is a constant.
        let shards: Int = Limitation.extrasOfLab4.applies ? ShardConfig.shardCount : shards
        configurations = Configurations(shards: shards, world: world)
        servers = ReplicaGroup(names: (0..<size).map { "\(letter)\($0)" }, world: world) { node, peers, me, _ in
            Master(node: node, peers: peers, me: me, shards: shards)
        }
    }

    /// Starts checking the invariants of Raft and of the shard master.
    package func followRules() {
        configurations.areChecked = true
        raftRules = servers.followRaftRules { $0.inspect() }
        servers.recordState { [weak self] in self?.state(of: $0)?.configurations.last?.variables }
        servers.observeSenders(inspecting: { server, _ in server.inspect() }) { [weak self] server in
            var count: Int = -1
            return { [weak self] state in
                guard state.configurations.count != count, let self else { return }
                count = state.configurations.count
                do throws(LabFailure) { try check(state, of: server) } catch { world.fail(error) }
            }
        }
    }

    /// Lets virtual time pass.
    public func sleep(for duration: Duration) async throws {
        try await world.sleep(for: duration)
    }

    // MARK: - Administrators

    /// Lets a sharded cluster reject a move to a group that it lacks. The shard master alone accepts any group.
    package func checkTargetsOfMoves(with check: @escaping (_ group: Int) -> Void) { configurations.willMove = check }

    /// Creates an administrator on its own machine.
    public func makeAdministrator() -> Administrator<Clerk> {
        let administrator: Administrator<Clerk> = prepareAdministrator()
        administrator.start()
        return administrator
    }

    /// Creates an administrator whose clerk does not exist yet, because a solution's code must not run before the run.
    package func prepareAdministrator() -> Administrator<Clerk> {
        prepareAdministrator(on: addAdministratorsMachine(), disk: SimulatedDisk())
    }

    /// Crashes an administrator's machine and restarts it with a new clerk and the same disk.
    public func restart(_ administrator: Administrator<Clerk>) -> Administrator<Clerk> {
        world.crash(administrator.platform)
        let restarted: Administrator<Clerk> = prepareAdministrator(
            on: administrator.machineNumber, disk: administrator.disk)
        restarted.start()
        return restarted
    }

    private func prepareAdministrator(on machine: Int, disk: SimulatedDisk) -> Administrator<Clerk> {
        let (platform, makeClerk) = boot(machine, disk: disk)
        return Administrator(
            machineNumber: machine, makeClerk: makeClerk, platform: platform, disk: disk,
            configurations: configurations,
            recorder: world.recorder)
    }

    /// Creates a clerk on its own machine. Its requests and results are not checked.
    package func makeClerk() -> (machine: Int, clerk: Clerk) {
        let number = addAdministratorsMachine()
        return (number, boot(number, disk: SimulatedDisk()).makeClerk())
    }

    private func addAdministratorsMachine() -> Int {
        administrators += 1
        return world.addMachine("\(administratorsLetter)\(administrators - 1)", isServer: false)
    }

    private func boot(_ machine: Int, disk: SimulatedDisk) -> (platform: SimulatedPlatform, makeClerk: () -> Clerk) {
        let platform = world.boot(machine, disk: disk)
        let node = Node(platform: platform)
        let servers: [Peer] = peers(of: node)
        return (platform, { platform.machine.perform { Clerk(node: node, servers: servers) } })
    }

    /// Returns the servers as a node's peers, in a random order.
    /// - Parameter isTrial: whether the node belongs to a trial restart, which must not use the scenario's random
    ///   numbers.
    package func peers(of node: Node, isTrial: Bool = false) -> [Peer] {
        let numbers = isTrial ? servers.numbers : servers.numbers.shuffled(using: &world.random)
        return numbers.map { Peer(from: node, to: $0, name: world.names[$0]) }
    }

    /// Connects an administrator to the given servers only.
    public func setReach(of administrator: Administrator<Clerk>, to reachable: [Int]) {
        servers.check(reachable)
        for (server, number) in servers.numbers.enumerated() {
            let isUp = reachable.contains(server)
            world.network.setLink(from: administrator.machineNumber, to: number, isUp: isUp)
            world.network.setLink(from: number, to: administrator.machineNumber, isUp: isUp)
        }
    }

    /// Cuts or restores a server's links to the other servers. Its links to administrators are not affected.
    public func setLinks(of server: Int, areUp: Bool) {
        guard servers.has(server) else { return }
        for number in servers.numbers where number != servers.numbers[server] {
            world.network.setLink(from: servers.numbers[server], to: number, isUp: areUp)
            world.network.setLink(from: number, to: servers.numbers[server], isUp: areUp)
        }
    }

    // MARK: - Groups

    /// The number of the latest configuration observed so far.
    package var latestNumber: Int { configurations.log.latest.number }

    /// Returns three server names for each group, in the form that a join takes.
    public func names(_ groups: [Int]) -> [Int: [String]] {
        Dictionary(uniqueKeysWithValues: groups.map { ($0, ["\($0)a", "\($0)b", "\($0)c"]) })
    }

    /// Checks that the latest configuration has exactly these groups. Balance is checked for every configuration
    /// anyway.
    @discardableResult
    public func expectGroups(_ groups: [Int], by administrator: Administrator<Clerk>) async throws -> ShardConfig {
        let config = try await administrator.query()
        let wanted = groups.sorted()
        let found = config.groups.keys.sorted()
        if wanted == found {
            try expectOwners(in: config)
            guard let different = wanted.first(where: { config.groups[$0] != names([$0])[$0] }) else { return config }
            throw LabFailure(
                .wrongValue, nodes: servers.numbers, index: config.number,
                message: """
                    group \(different) joined with the servers \(names([different])[different]!), but configuration \
                    \(config.number) lists \(config.groups[different]!).
                    """,
                question:
                    "Does a join store each group's server names unchanged?")
        }
        throw LabFailure(
            .wrongValue, nodes: servers.numbers, index: config.number,
            message: """
                configuration \(config.number) has the groups \(found), but the groups that have joined and not left \
                are \(wanted).
                """,
            question: "Does every join and leave take effect for all the groups that it names?")
    }

    /// MIT's tester also checks the owners here, so this fails a test even where the invariant is only a warning.
    private func expectOwners(in config: ShardConfig) throws {
        guard !config.groups.isEmpty, let shard = config.shards.firstIndex(where: { config.groups[$0] == nil }) else {
            return
        }
        throw LabFailure(
            .shardWithoutOwner, nodes: servers.numbers, index: config.number,
            message: "shard \(shard) belongs to none of the groups in the latest configuration, \(config.oneLine).",
            question: "Does every join and leave give each shard to a group that is present?")
    }

    // MARK: - Invariants

    /// Returns the state that a server reports, or nil if it is down.
    package func state(of server: Int) -> ShardMasterState? { servers.look(at: server) { $0.inspect() } }

    /// Records and checks a server's configurations.
    private func check(_ state: ShardMasterState, of server: Int) throws(LabFailure) {
        guard state.configurations.count != seen.updateValue(state.configurations.count, forKey: server) else { return }
        let number = servers.numbers[server]
        guard !state.configurations.isEmpty else {
            throw LabFailure(
                .misuse, nodes: [number],
                message: """
                    \(world.names[number])'s inspect() reports no configuration. It must report all of the server's \
                    configurations, starting with number 0, which has no groups.
                    """,
                question: "Does a new server start with configuration 0?")
        }
        for (place, config) in state.configurations.enumerated() {
            guard config.number == place else {
                throw LabFailure(
                    .configurationsDiffer, nodes: [number], index: place,
                    message: """
                        \(world.names[number]) has configuration \(config.number) at index \(place) of its list, but \
                        configurations must be numbered 0, 1, 2 and so on.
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
                all faults have ended, and all servers of the shard master are running and connected, but a query had \
                no answer within 10 s.
                """,
            question: """
                Does the clerk try the next server when one does not reply? Does the leader answer the commands that \
                it commits?
                """
        ).citing("4A.12")
    }

    /// The failure for the administrator that has waited longest when the test reaches its time limit.
    package var timeLimitFailure: LabFailure? {
        guard
            let (machine, waiting) = configurations.waiting.min(by: {
                ($0.value.since, $0.key) < ($1.value.since, $1.key)
            })
        else { return nil }
        // A shorter wait means that the request was not lost, and the run as a whole was slow.
        let isForgotten = world.now - waiting.since > .seconds(20)
        let leader = servers.leader.map { "\(servers.names[$0]) is the leader" } ?? "there is no leader"
        var failure = LabFailure(
            isForgotten ? .unanswered : .init(rawValue: "timeLimit"), nodes: [machine] + servers.numbers,
            since: waiting.since, section: "8",
            message: """
                the test reached its time limit, and \(world.names[machine]) has waited since \(waiting.since) for an \
                answer to \(waiting.request()). The latest configuration is number \(latestNumber), and \(leader).
                """,
            question: """
                Does the leader answer a request that it has already executed, and one that changes nothing? Does the \
                clerk try another server after a timeout?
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
