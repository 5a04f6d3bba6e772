import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit
import RunRecord

/// A sharded key/value service under test: a shard master, groups of servers, and clients.
///
/// ```swift
/// func testJoinLeave() {
///     shardKV(Lab4.self, points: 5) { cluster in
///         try await cluster.join(100)
///         let client = cluster.makeClient()
///         try await client.put("x", "1")
///         try await cluster.join(101)
///         try await client.expect("1", at: "x")
///     }
/// }
/// ```
/// The cluster records every call and result. When the scenario ends, this history must be linearizable. The invariants
/// of the configurations and the groups are checked at every step.
public final class ShardCluster<Solution: ShardedSolution>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The shard master's server under test.
    public typealias Master = Solution.Master
    /// The shard master's clerk under test.
    public typealias MasterClerk = Solution.MasterClerk
    /// The groups' server under test.
    public typealias Server = Solution.Server
    /// The clients' clerk under test.
    public typealias Clerk = Solution.Clerk

    /// The shard master.
    public let master: MasterCluster<Master, MasterClerk>
    /// The group numbers: 100, 101 and so on. The scenario decides which of the groups join.
    package let groupNumbers: [Int]
    /// The `maxRaftState` that the servers were created with.
    public let maxRaftState: Int?
    let clients: KVClients<Clerk>
    /// The administrator that makes the scenario's requests to the shard master.
    public let administrator: Administrator<MasterClerk>
    let groups: [Int: ReplicaGroup<Server>]
    let directory: ServerDirectory
    private(set) var raftRules: [Int: RaftRules] = [:]
    var rules = ShardRules()
    /// Whether the invariants are checked at every step.
    var isChecked = true
    /// Whether a check found that the disks hold no more than one group needs for each key.
    var hasMetSizeLimit: Bool = false
    /// Whether a shard that was set aside has been found in its server's variables, and how many were searched for.
    var showsDepartures: Bool = false
    var departuresSeen: Int = 0
    /// The reason for the current stall, if that is a shard whose data is gone.
    var destroyedShard: LabFailure?
    /// Whether the run has only one assignment of shards, so that no shard ever moves.
    var isStatic: Bool = false
    /// Whether a group must serve the shards that it keeps without interruption (challenge 2).
    package var demandsService: Bool {
        get { rules.demandsService }
        set { rules.demandsService = newValue }
    }
    /// Called when a group starts to serve a shard.
    package var didArrive: ((_ shard: Int, _ group: Int) -> Void)?

    /// Called every second with the machine of the client that has waited longest, and how long it has waited.
    package var didWait: ((_ client: Int, _ duration: Duration) -> Void)?

    /// False if the servers' configurations and shards are only estimates, on which no finding may rest.
    package var showsShards: Bool { !rules.isEstimate }

    /// False while no group has given even an estimate of its configuration. Some programs never do.
    package var showsConfigurations: Bool { showsShards || groupNumbers.contains { reached(by: $0) > 0 } }

    /// The number of the first group. The others follow consecutively.
    static var firstGroup: Int { 100 }

    /// - Parameters:
    ///   - sizes: the number of servers in each group.
    ///   - shards: the number of shards.
    ///   - maxRaftState: passed to each server.
    ///   - world: the run that the cluster belongs to.
    init(sizes: [Int], shards: Int, maxRaftState: Int?, world: World) {
        self.maxRaftState = maxRaftState
        rules.checks = world.checks
        let master = MasterCluster<Master, MasterClerk>(size: 3, shards: shards, world: world)
        self.master = master
        let groupNumbers = sizes.indices.map { Self.firstGroup + $0 }
        self.groupNumbers = groupNumbers
        let directory = ServerDirectory(world: world)
        self.directory = directory
        groups = Dictionary(
            uniqueKeysWithValues: zip(groupNumbers, sizes).map { group, size in
                let names = (0..<size).map { "S\(group).\($0)" }
                let servers = ReplicaGroup(names: names, world: world) { node, peers, me, platform in
                    Server(
                        node: node, peers: peers, me: me, maxRaftState: maxRaftState, group: group,
                        masters: master.peers(of: node, isTrial: platform.isTrial),
                        connect: directory.connect(from: node))
                }
                return (group, servers)
            })
        for group in groupNumbers {
            for number in groups[group]!.numbers { directory.addresses[world.names[number]] = number }
        }
        clients = KVClients(world: world) { node in
            Clerk(node: node, masters: master.peers(of: node), connect: directory.connect(from: node))
        }
        clients.questionOfValues = """
            Was a command executed twice, or not at all? When its shard moved, did all the data and the duplicate \
            table move with it, as they were when the old owner stopped serving it? Does a group ignore a shard \
            that it has already installed, also when the second copy is in its log? Does the clerk keep a \
            command's number when it retries, also at another group?
            """
        clients.questionOfOrder = """
            Did a group serve the key's shard after giving it away, or before it had arrived? Did the data and the \
            duplicate table arrive together, exactly once? If the shard did not move, did a deposed leader answer \
            a get, or was a write executed twice? Does the clerk keep a command's number when it retries, also at \
            another group?
            """
        administrator = master.prepareAdministrator()
        world.recorder?.evidenceSources.append { [weak self] in self?.addingMigrations(to: $0) ?? $0 }
        master.configurations.groupsHaveData = true
        master.checkTargetsOfMoves { [weak self] in self?.check(groups: [$0], in: "move(shard:to:)") }
    }

    /// Starts checking the invariants of Raft and of Lab 4.
    func followRules() {
        master.followRules()
        for group in groupNumbers {
            raftRules[group] = self[group].followRaftRules { $0.inspect() }
            self[group].recordState { [weak self] server in
                guard self?.showsShards == true, let state = self?[group].look(at: server, { $0.inspect() }) else {
                    return nil
                }
                return [
                    ("configuration", .number(state.configuration.number)),
                    ("serves", .list(state.serves.sorted().map(RecordValue.number))),
                ]
            }
            let numbers: [Int] = self[group].numbers
            self[group].observeSenders(inspecting: { server, _ in server.inspect() }) { [weak self] server in
                let number: Int = numbers[server]
                var last: ShardRules.ObservedState?
                return { [weak self] state in
                    if last?.matches(state) == true {
                        self?.rules.noteSender(number, of: group, in: state.configuration.number)
                    } else {
                        for shard in last?.serves ?? [] where !state.serves.contains(shard) {
                            self?.noteDeparture(of: shard, from: server, in: group)
                        }
                        last = ShardRules.ObservedState(number: state.configuration.number, serves: state.serves)
                        self?.check(state, of: server, in: group)
                    }
                }
            }
        }
    }

    /// Starts all servers.
    func startAll() {
        administrator.start()
        master.servers.startAll()
        for group in groupNumbers { self[group].startAll() }
        failIfClientsWait()
    }

    /// Crashes and restarts all servers of all groups.
    public func restartAll() {
        for group in groupNumbers { self[group].crashAll() }
        for group in groupNumbers { self[group].startAll() }
    }

    /// The run's network, clock and random numbers.
    public var world: World { master.world }

    /// The servers of a group.
    public subscript(group: Int) -> ReplicaGroup<Server> {
        if let servers = groups[group] { return servers }
        _ = world.accepts(false, absence(of: group), in: "cluster[group]")
        // Any group will do, because the run ends after this step.
        return self[Self.firstGroup]
    }

    private func check(groups named: [Int], in call: StaticString = #function) {
        for group in named { world.check(groups[group] != nil, absence(of: group), in: call) }
    }

    private func absence(of group: Int) -> String {
        "there is no group \(group). The groups are \(Self.firstGroup) to \(Self.firstGroup + groups.count - 1)."
    }

    /// Creates a client on its own machine.
    public func makeClient() -> KVClient<Clerk> { clients.make() }

    /// Crashes a client's machine and restarts it with a new clerk.
    public func restart(_ client: KVClient<Clerk>) -> KVClient<Clerk> { clients.restart(client) }

    /// Creates clients that use a second shard master, which assigns all shards to the first group.
    package func misledClients(_ count: Int) async throws -> [KVClient<Clerk>] {
        let other = MasterCluster<Master, MasterClerk>(
            size: 3, shards: ShardConfig.shardCount, world: world, letter: "N", administratorsLetter: "B")
        other.servers.startAll()
        let clerk = other.makeClerk().clerk
        try await clerk.hosted { try await clerk.join(names(of: [groupNumbers[0]])) }
        return (0..<count).map { _ in
            clients.make { Clerk(node: $0, masters: other.peers(of: $0), connect: self.directory.connect(from: $0)) }
        }
    }

    /// Lets virtual time pass.
    public func sleep(for duration: Duration) async throws {
        try await world.sleep(for: duration)
    }

    /// Returns a random number in `0..<bound` from the test's own generator.
    public func random(below bound: Int) -> Int { world.random(below: bound) }

    // MARK: - Configurations

    /// Adds groups to the configuration. It waits only for the shard master.
    public func join(_ groups: Int...) async throws { try await join(groups) }

    /// Adds groups to the configuration. It waits only for the shard master.
    public func join(_ groups: [Int]) async throws {
        check(groups: groups)
        try await administrator.join(names(of: groups))
        try await completeRebalancing()
    }

    /// Removes groups from the configuration. It waits only for the shard master.
    public func leave(_ groups: Int...) async throws {
        try await leave(groups)
    }

    /// Removes groups from the configuration. It waits only for the shard master.
    public func leave(_ groups: [Int]) async throws {
        check(groups: groups)
        try await administrator.leave(groups)
        try await completeRebalancing()
    }

    /// Returns the shards that a group owns in the latest configuration.
    public func shards(of group: Int) async throws -> [Int] {
        check(groups: [group])
        let shards = try await administrator.query().shards
        return shards.indices.filter { shards[$0] == group }
    }

    /// Returns the shard of a numeric key, such as those that `fill` writes.
    public func shard(of key: Int) -> Int { ShardConfig().shard(of: "\(key)") }

    /// Waits up to about two seconds until every present group has applied the latest configuration. Its shards may
    /// still be on their way.
    public func settle() async throws {
        let latest = try await administrator.query()
        for look in 0..<100 where latest.groups.keys.contains(where: { reached(by: $0) < latest.number }) {
            guard showsConfigurations || look < 25 else { return }
            try await sleep(for: .milliseconds(20))
        }
    }

    /// Waits until every shard is served by the group that owns it in the latest configuration. The run fails if that
    /// takes longer than the limit.
    public func waitForShards(within limit: Duration = .seconds(30)) async throws {
        let latest: ShardConfig = try await administrator.query()
        let question: String =
            "Does a group keep asking for the next configuration, and retry a transfer until it succeeds?"
        func missingShards() -> [Int] {
            latest.shards.indices.filter { shard in
                guard let owner = groups[latest.shards[shard]] else { return false }
                let states: [ShardKVState] = (0..<owner.size).compactMap { owner.look(at: $0) { $0.inspect() } }
                return !states.contains { $0.configuration.number >= latest.number && $0.serves.contains(shard) }
            }
        }
        guard showsShards else {
            guard !latest.groups.isEmpty, try await !answersForAllShards(within: limit) else { return }
            throw LabFailure(
                .unanswered, nodes: machines(of: groupNumbers),
                message: "a new client could not read a key of each shard within \(limit.inSeconds) s. \(situation)",
                question: question)
        }
        try await world.wait(within: limit) { missingShards().isEmpty }
        guard let shard = missingShards().first else { return }
        throw LabFailure(
            .unanswered, nodes: self[latest.shards[shard]].numbers,
            message: """
                after \(limit.inSeconds) s, no running server of group \(latest.shards[shard]) serves shard \(shard) \
                in configuration \(latest.number) or a later one. \(situation)
                """,
            question: question)
    }

    /// Shows from outside that all shards are served.
    package func answersForAllShards(within limit: Duration) async throws -> Bool {
        let client: KVClient<Clerk> = makeClient()
        defer { client.leave() }
        return try await world.ends(within: limit) {
            for key in 0..<ShardConfig.shardCount { try await client.get("\(key)") }
        }
    }

    /// The server names of these groups, in the form that a join takes.
    func names(of groups: [Int]) -> [Int: [String]] {
        Dictionary(uniqueKeysWithValues: groups.map { ($0, self[$0].names) })
    }

    /// A number that changes whenever a configuration is added or a group makes progress.
    var progress: Int { rules.progress + master.latestNumber }

    /// Returns the newest configuration number observed in a group.
    package func reached(by group: Int) -> Int { rules.reached(by: group) }

    /// Returns the last log index of a group's server, or its last index before it crashed.
    public func lastIndex(of server: Int, in group: Int) -> Int { raftRules[group]?.lastSeen(server).lastIndex ?? 0 }

    // MARK: - The network

    /// Cuts or restores all links from some machines to others, in that direction only.
    public func setLinks(from senders: [Int], to receivers: [Int], areUp: Bool) {
        world.check(machines: senders + receivers)
        for sender in senders {
            for receiver in receivers where receiver != sender {
                world.network.setLink(from: sender, to: receiver, isUp: areUp)
            }
        }
    }

    /// Cuts or restores all links between two sets of machines.
    package func setLinksBetween(_ some: [Int], _ others: [Int], areUp: Bool) {
        setLinks(from: some, to: others, areUp: areUp)
        setLinks(from: others, to: some, areUp: areUp)
    }

    /// Sets the latency from some machines to others; nil restores the usual latency.
    public func setLatency(_ latency: Duration?, from senders: [Int], to receivers: [Int]) {
        world.check(machines: senders + receivers)
        for sender in senders {
            for receiver in receivers {
                world.network.setLatency(latency.map { .constant($0) }, from: sender, to: receiver)
            }
        }
    }

    /// Returns the machine numbers of these groups' servers.
    public func machines(of groups: [Int]) -> [Int] {
        check(groups: groups)
        return groups.flatMap { self[$0].numbers }
    }

    // MARK: - Invariants

    private func check(_ state: ShardKVState, of server: Int, in group: Int) {
        let servers = self[group]
        let number = servers.numbers[server]
        let name = servers.names[server]
        do throws(LabFailure) {
            let new = try master.configurations.check { (log) throws(LabFailure) in
                defer { for finding in rules.takeFindings() { world.violate(finding) } }
                return try rules.look(at: number, name, of: group, state, &log)
            }
            if !new.isEmpty { destroyedShard = nil }
            for shard in new { didArrive?(shard, group) }
        } catch {
            world.fail(error)
        }
    }
}
