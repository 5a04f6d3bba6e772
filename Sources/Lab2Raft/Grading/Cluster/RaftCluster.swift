import Harness
import KitSupport
import LabKit
import LabRPC
import RunRecord
import Simulation

/// A cluster of Raft servers under test. A scenario uses it to inject faults and to inspect the servers.
///
/// ```swift
/// func testLeaderSurvives() {
///     raft(Raft.self, servers: 3, points: 5) { cluster in
///         let leader = try await cluster.checkOneLeader()
///         cluster.disconnect(leader)
///         try await cluster.checkOneLeader()
///     }
/// }
/// ```
/// Everything happens in virtual time, on one thread: a scenario's tasks interleave only where they `await`.
public final class RaftCluster<Raft: RaftPeer>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// A server's Raft peer, which is monitored, and its top-level actor, which is run. In Lab 2 they are the same.
    package struct Server: Sendable {
        package let raft: Raft
        package let whole: any LabActor

        /// - Parameters:
        ///   - raft: the Raft peer.
        ///   - whole: the top-level actor.
        package init(raft: Raft, whole: any LabActor) {
            self.raft = raft
            self.whole = whole
        }
    }

    /// Creates a server on its node, given the callback that receives its applied entries.
    package typealias Maker = (Node, [Peer], _ me: Int, @escaping Apply) -> Server

    /// The time that MIT's tests allow for one election. Scenarios use it as the unit of their pauses.
    package let electionTimeout = Duration.seconds(1)

    /// The simulated run, with its network, clock and randomness.
    public let world: World
    /// Starts and crashes the servers, and holds their disks.
    package let group: ReplicaGroup<Server>
    /// Checks Raft's invariants at every step.
    let rules: RaftRules
    /// Selects the invariants to check; nil leaves only the scenario's own checks.
    package let stage: Stage?
    var connected: [Bool]
    /// The sides of the current partition; nil if there is none.
    var sides: [[Int]]?
    var cutLinks: Set<Link> = []
    var applied: AppliedLog
    /// What the scenario is waiting for right now.
    var waits: [Wait] = []
    /// The extra time that split votes have been given in this run.
    var timeForSplitVotes: Duration = .zero
    /// Whether every quorum is a majority of all servers.
    var hasFixedMembers: Bool { rules.hasFixedMembers }
    /// A separate random stream for the service's pauses, so that they do not affect the scenario's draws.
    private var serviceChoices: ChoiceStream
    private var servicePauses: [Int: Duration] = [:]
    /// The machines whose service is currently inside `apply`.
    private var applying: Set<ObjectIdentifier> = []

    /// Creates a cluster; its servers neither run nor are connected until they are started.
    /// - Parameters:
    ///   - size: the number of servers.
    ///   - world: the run it belongs to.
    ///   - stage: selects the invariants to check; nil leaves only the scenario's own checks.
    ///   - inspectService: reads the state of the service above Raft; the harness's own service has none.
    ///   - make: how a server is created; by default it is a Raft server alone.
    package init(
        size: Int, world: World, stage: Stage?,
        inspectService: @escaping (Server, SimulatedPlatform) -> any Equatable & Sendable = { _, _ in "" },
        make: @escaping Maker = { node, peers, me, apply in
            let raft = Raft(node: node, peers: peers, me: me, apply: apply)
            return Server(raft: raft, whole: raft)
        }
    ) {
        self.stage = stage
        self.world = world
        connected = Array(repeating: false, count: size)
        applied = AppliedLog(servers: size)
        serviceChoices = world.stream(for: "service")
        let service = Service()
        group = ReplicaGroup(names: (0..<size).map { "S\($0)" }, world: world, life: \.whole) {
            node, peers, me, platform in
            make(node, peers, me) { await service.cluster?.deliverToService($0, from: me, platform) }
        }
        precondition(group.numbers.first == 0, "a cluster's servers are the first machines of a run")
        rules = RaftRules(of: group, stage: stage) { server, platform in
            RaftProbe(server.raft, on: platform, in: world) { inspectService(server, platform) }
        }
        service.cluster = self
        group.observeLifecycle(by: self)
    }

    /// Lets the `apply` callbacks reach the cluster, which is initialised after they are created.
    private final class Service: @unchecked Sendable {
        // @unchecked: used on the run's thread only.
        weak var cluster: RaftCluster?
    }

    /// Lets `electorate` define the quorums, instead of a majority of all servers (Lab 7).
    package func follow(_ electorate: any Electorate) { rules.follow(electorate) }

    // MARK: - Crashes

    /// How many servers the cluster has, running or not.
    public var size: Int { group.size }

    /// Crashes servers at critical moments, if a scenario enables that.
    public var nemesis: Nemesis { world.nemesis }

    /// Starts a server from its disk, if it isn't running, and connects it.
    public func start(_ server: Int) {
        guard has(server) else { return }
        group.start(server)
        connect(server)
    }

    /// Crashes a server, if it runs, and starts it again from its disk, connected.
    public func restart(_ server: Int) {
        guard has(server) else { return }
        crash(server)
        start(server)
    }

    /// Starts every server that isn't running, and connects all.
    public func startAll() {
        for server in 0..<size { start(server) }
    }

    /// Crashes a server, if it is running. Its tasks stop, and its disk keeps its contents.
    public func crash(_ server: Int) {
        if has(server), isRunning(server), !world.leavesOut("faults") { group.crash(server) }
    }

    /// Gives a server that is down an empty disk. The server keeps its ID, so it must have left the cluster first (Lab
    /// 7).
    public func replaceDisk(of server: Int) { group.replaceDisk(of: server) }

    /// Pauses a server. None of its code runs, but its clock advances, and messages wait until it resumes.
    public func pause(_ server: Int, for duration: Duration) { group.pause(server, for: duration) }

    /// Changes the rate of a server's clock until the scenario ends. The rate survives a restart.
    /// - Parameter rate: 1 is exact, and 1.01 is 1 % fast.
    public func setClockRate(_ rate: Double, of server: Int) { group.setClockRate(rate, of: server) }

    /// The servers that are running.
    package var runningServers: [Int] { group.runningServers }

    /// Whether a server is running.
    public func isRunning(_ server: Int) -> Bool { has(server) && group.isRunning(server) }

    /// Whether shrinking has removed this server from the run. Such a server is treated as down.
    func isLeftOut(_ server: Int) -> Bool { server >= size && server < size + world.serversLeftOut }

    /// Whether a server exists. If not, that is the test's mistake, unless shrinking has removed the server.
    func has(_ server: Int, in call: StaticString = #function) -> Bool {
        !isLeftOut(server) && group.has(server, in: call)
    }

    /// The simulated service above Raft. It consumes an applied entry, and sometimes pauses.
    private func deliverToService(_ message: ApplyMessage, from server: Int, _ platform: SimulatedPlatform) async {
        // A hidden copy of a server, started only to check its disk, must have no visible effects.
        guard !platform.isTrial else { return }
        didApply(message, on: server, platform)
        applying.insert(ObjectIdentifier(platform))
        defer { applying.remove(ObjectIdentifier(platform)) }
        // A slow service takes its snapshot after the pause, when Raft may already have installed a newer one.
        if let pause = servicePauses[server] {
            try? await platform.pause(for: pause)
            return await takeSnapshot(after: message, on: server, platform)
        }
        await takeSnapshot(after: message, on: server, platform)
        guard let longest = world.faults.applyPause, serviceChoices.chance(0.25) else { return }
        try? await platform.pause(for: .nanoseconds(serviceChoices.nanoseconds(in: .zero...longest)))
    }

    /// The number of entries between two snapshots of the service (Lab 3B); nil if it takes none.
    package var snapshotInterval: Int? {
        didSet {
            applied.hasSnapshots = snapshotInterval != nil
            world.serviceTakesSnapshots = applied.hasSnapshots
            if oldValue == nil, snapshotInterval != nil { checkSnapshots() }
        }
    }

    private func takeSnapshot(after message: ApplyMessage, on server: Int, _ platform: SimulatedPlatform) async {
        guard let snapshotInterval, case .command(let index, _, _) = message, index % snapshotInterval == 0,
            let running = group.running[server], running.platform === platform
        else { return }
        await running.replica.raft.snapshot(upTo: index, state: applied.state(at: index))
    }

    /// Sets how long a server's service takes for each entry; nil lets the seed decide.
    package func setServicePause(_ pause: Duration?, of server: Int) {
        servicePauses[server] = pause
    }

    private func didApply(_ message: ApplyMessage, on server: Int, _ platform: SimulatedPlatform) {
        guard platform.machine.isOnRunThread(), group.running[server]?.platform === platform else { return }
        let detail = AppliedDetail(message)
        world.simulator.trace.record(.applied, subject: server, fingerprint: detail.fingerprint, detail: detail)
        world.recorder?.look(at: group.numbers[server], [("lastApplied", .number(message.index))])
        do throws(LabFailure) {
            guard !applying.contains(ObjectIdentifier(platform)) else {
                throw LabFailure(
                    .applyOrder, nodes: [server], section: "5.3",
                    message: """
                        S\(server) called apply with \(AppliedDetail(message).describe(.applied)) while the service \
                        was still busy with the previous entry.
                        """,
                    question: "\(inSwift: "Is each call of apply awaited before the next? ")"
                        + "Does only one \(word: .task) pass entries to \(word: .apply)?")
            }
            try applyHiddenNoOps(before: message, on: server)
            try applied.apply(message, on: server)
            if case .command(let index, let term, let bytes) = message {
                try rules.didApply(bytes, index: index, term: term, by: server)
            }
        } catch {
            world.violate(error)
        }
    }

    /// A server may hide leaders' no-op entries from its service, as hashicorp/raft does. They count as empty commands.
    private func applyHiddenNoOps(before message: ApplyMessage, on server: Int) throws(LabFailure) {
        guard case .command(let next, let later, _) = message else { return }
        let first: Int = applied.lastAvailableIndex(on: server) + 1
        guard first < next, let monitor = rules.monitor else { return }
        for index in first..<next {
            guard index <= max(rules.lastSeen(server).lastIndex, commitCount) + 1,
                let term = monitor.termOfOwnEntry(at: index, on: server, before: later)
            else { return }
            try applied.apply(.command(index: index, term: term, bytes: []), on: server)
            try rules.didApply([], index: index, term: term, by: server)
        }
    }

    // MARK: - Calling servers

    /// Passes a command to a server's `start`.
    /// - Returns: the result; nil if the server isn't running.
    public func submit(_ command: String, to server: Int) -> Submission? {
        group.check([server])
        return world.leavesOut("commands") ? nil : hand(command, to: server)
    }

    func hand(_ command: String, to server: Int) -> Submission? {
        guard has(server), let running = group.running[server] else { return nil }
        let bytes = Array(command.utf8)
        let operation = world.recorder?.willSubmit(command, to: group.names[server])
        let submission = world.visit(running.replica.raft, on: running.platform) { $0.start(bytes) }
        world.simulator.callDidReturn()
        if let operation { world.recorder?.didSubmit(operation, submission) }
        rules.didSubmit(bytes, to: server, submission)
        // If the power failed during the call, its result is lost.
        return running.platform.machine.isRunning ? submission : nil
    }

    /// Checks a server's invariants after a test has called it directly.
    package func didAsk(_ server: Int) { rules.didAsk(server) }

    /// A server's term and whether it believes it leads; nil if it isn't running.
    public func status(of server: Int) -> (term: Int, isLeader: Bool)? {
        guard has(server), let running = group.running[server] else { return nil }
        let status = world.visit(running.replica.raft, on: running.platform) { $0.status() }
        if rules.areChecked, let state = inspect(server) { expectSameStatus(of: server, status, state) }
        return status
    }

    /// Checks that `inspect` agrees with `status`, because all other checks rely on it.
    private func expectSameStatus(of server: Int, _ status: (term: Int, isLeader: Bool), _ state: RaftState) {
        guard status.isLeader != (state.role == .leader) || status.term != state.term else { return }
        world.fail(
            LabFailure(
                .misuse, nodes: [server], term: status.term,
                message: """
                    S\(server)'s \(word: .status) says that it \(status.isLeader ? "leads" : "does not lead") and is \
                    in term \(status.term), but its \(word: .inspect) reports a \(state.role.rawValue) in term \
                    \(state.term). The graders rely on \(word: .inspect), so it must report the server's own variables.
                    """,
                question: "Do \(word: .status) and \(word: .inspect) read the current values of the same variables?"))
    }

    /// The result of a server's `inspect()`; nil if it isn't running.
    public func inspect(_ server: Int) -> RaftState? {
        guard group.has(server) else { return nil }
        return rules.probes[server]?.state()
    }

    /// The bytes of Raft's state on a server's disk.
    public func raftStateSize(of server: Int) -> Int { group.raftStateSize(of: server) }

    /// The bytes of the snapshot on a server's disk.
    public func snapshotSize(of server: Int) -> Int { group.snapshotSize(of: server) }

    // MARK: - Applied entries

    /// The command at an index, once any server has applied it.
    public func command(at index: Int) -> String? {
        applied.command(at: index).map { String(decoding: $0, as: UTF8.self) }
    }

    /// How many servers have applied an index, running or not.
    public func committedCount(at index: Int) -> Int { applied.count(at: index) }

    /// The last index that a server has applied since it started, as a command or as part of a snapshot.
    public func lastApplied(on server: Int) -> Int { group.has(server) ? applied.lastIndex(on: server) : 0 }

    /// The highest index that any server applied.
    public var lastApplied: Int { applied.lastIndex }

    /// How many entries are known to be committed, according to the servers' reports.
    package var commitCount: Int { rules.commitCount }

    /// Lets virtual time pass.
    public func sleep(for duration: Duration) async throws {
        try await world.sleep(for: duration)
    }

    /// A number from 0 up to, but not including, `bound`, drawn from the test's own random sequence.
    public func random(below bound: Int) -> Int { world.random(below: bound) }

    /// True with the given probability, from 0 (never) to 1 (always), drawn from the test's own random sequence.
    package func chance(_ probability: Double) -> Bool {
        world.random.chance(probability)
    }
}

extension RaftCluster: LifecycleObserver {
    /// Resets the applied index for the server's new incarnation.
    package func serverWillStart(_ server: Int) { applied.serverDidStart(server) }

    /// Connects the server, whether the scenario or the nemesis started it.
    package func serverDidStart(_ server: Int, isRestart: Bool) { connect(server) }

    package func serverDidCrash(_ server: Int) {
        // Empty disks suggest missing persistence, except in term 0, when there is nothing to save.
        let terms = (0..<size).compactMap { inspect($0)?.term }
        guard group.disks.allSatisfy(\.isNew), terms.max() ?? 1 > 0 else { return }
        world.hint(
            """
            when S\(server) crashed, no server had saved anything on its disk yet. Save the persistent state of Figure \
            2 with \(word: .save) before you send any message that depends on it (Lab 2C).
            """)
    }
}
