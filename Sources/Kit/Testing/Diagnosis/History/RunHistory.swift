import KitSupport
import RunRecord
import SimulatedWorld

/// Observes the replay of a run: each group's log, the requests that it receives, and samples of its servers'
/// variables. Reflection can crash, and nothing here is ever freed, so use it only in a disposable process.
package final class RunHistory: TraceListener {
    let world: World
    let service: RecordedService
    /// The failure that the run is known to end in.
    let failure: LabFailure?
    /// The last moment that can explain the failure.
    private(set) var horizon: VirtualTime
    private(set) var groups: [GroupHistory] = []
    private(set) var servers: [Int: ServerHistory] = [:]
    private(set) var traffic: ServiceTraffic = ServiceTraffic()
    private(set) var notes: [(time: VirtualTime, machine: Int, text: String)] = []
    /// When each machine last crashed, up to the failure.
    private(set) var crashes: [Int: VirtualTime] = [:]
    /// The crashes of clients, each with the index of the client's latest operation and whether that was pending.
    private var clientCrashes: [(time: VirtualTime, operation: Int, isDuringCall: Bool)] = []
    /// Whether the replay stopped before the run's end, because it had seen enough.
    package private(set) var isCutShort: Bool = false
    /// When the last reply was sent.
    package private(set) var lastReply: VirtualTime = .zero

    private var stop: VirtualTime
    private var stopsInStall: Bool = false
    private var sampler: Sampler = Sampler()
    private var logReader: LogReader = LogReader()
    private var inspectors: [Int: () -> (consensus: AnyObject, service: () -> Any)?] = [:]
    /// The machines that have acted at this instant.
    private var active: [Int] = []
    private var latestOperations: [Int: Int] = [:]
    private var operationCount: Int = 0

    /// No fault lasts longer unless the test has extended its time limit, so the rest of a stall only repeats itself.
    private static let longestStall: Duration = .seconds(22)

    /// Call it before the cluster is created. Nil unless the run is recorded.
    /// - Parameters:
    ///   - duration: the run's length in seconds.
    ///   - earlier: the first replay, if this one only fills its gaps.
    package init?(
        observing world: World, endingIn failure: LabFailure?, after duration: Double, narrowing earlier: RunHistory?
    ) {
        guard let recorder = world.recorder else { return nil }
        self.world = world
        self.failure = failure
        service = recorder.service
        let end: VirtualTime = VirtualTime(nanoseconds: UInt64(((failure?.virtualTime ?? duration) * 1e9).rounded()))
        horizon = failure?.severity == .liveness ? end : failure?.lastEvent ?? end
        // Later samples only show whether a difference persists.
        stop = horizon + .milliseconds(500)
        if failure?.severity == .liveness, failure?.isMisbehaviour == false,
            failure?.evidence.operations.isEmpty == true,
            let since = failure?.since, since + Self.longestStall * 1.5 < end
        {
            stop = since + Self.longestStall
            stopsInStall = earlier == nil
        }
        if let steps = earlier?.stepsToNarrow {
            sampler = Sampler(narrowing: steps)
            stop = steps.map(\.to.time).max() ?? .zero
        }
        recorder.didChange = { self.update($0, with: $1) }
        world.simulator.trace.listener = self
        let didStep: ((Machine) -> Void)? = world.simulator.didStep
        world.simulator.didStep = { machine in
            didStep?(machine)
            self.activate(machine.number)
        }
        world.simulator.probeTime = .zero
        world.simulator.probe = instantDidEnd
    }

    /// Groups can be added during a run.
    private func server(on machine: Int) -> ServerHistory? {
        while groups.count < service.groups.count {
            let added: RecordedService.Group = service.groups[groups.count]
            let group: GroupHistory = GroupHistory()
            for (index, machine) in added.machines.enumerated() {
                group.servers.append(ServerHistory(machine: machine, name: world.names[machine], group: group))
                servers[machine] = group.servers.last
                inspectors[machine] = { added.inspect(index) }
            }
            groups.append(group)
        }
        return servers[machine]
    }

    private func activate(_ machine: Int) { if !active.contains(machine) { active.append(machine) } }

    /// The operations that the failure rests on, as far as they have begun.
    private var evidence: [RecordedService.Operation] {
        (failure?.evidence.operations ?? []).compactMap { service.operations.dropFirst($0 - 1).first }
    }
    private var isEvidencePending: Bool { evidence.contains { $0.end == nil } }

    // MARK: - Events

    package func traceDidRecord(_ event: TraceEvent) {
        guard !isCutShort else { return }
        if event.kind.code == TraceKind.replySent.code { lastReply = event.time }
        // Writing the record again would be slow. The recorder only needs to forget a crashed machine's state.
        if event.kind.code == TraceKind.crashed.code { world.recorder?.traceDidRecord(event) }
        guard event.time <= horizon || event.message == nil || isEvidencePending else { return }
        if let message = event.message {
            guard sampler.plan == nil else { return }
            let receiver: ServerHistory? = server(on: message.receiver)
            while operationCount < service.operations.count {
                latestOperations[service.operations[operationCount].machine] = operationCount
                operationCount += 1
            }
            return traffic.add(event, of: message, to: receiver, operation: latestOperations[message.sender])
        }
        guard let machine = event.subject else { return }
        if event.kind.code == TraceKind.note.code { notes.append((event.time, machine, event.text ?? "")) }
        guard event.kind.code == TraceKind.crashed.code else { return }
        if event.time < horizon { crashes[machine] = event.time }
        guard let server = server(on: machine) else { return noteCrash(ofClient: machine, at: event.time) }
        server.status = Status(epoch: server.status.epoch, incarnation: server.status.incarnation)
        activate(machine)
    }

    /// Times alone cannot order a crash and a return at the same instant.
    private func noteCrash(ofClient machine: Int, at time: VirtualTime) {
        guard let index = service.operations.lastIndex(where: { $0.machine == machine }) else { return }
        clientCrashes.append((time: time, operation: index, isDuringCall: service.operations[index].end == nil))
    }

    /// When a client crashed during an operation, or else since the call of its previous one.
    func crash(affecting operation: Operation) -> (time: VirtualTime, isDuringCall: Bool)? {
        guard let index = operations.firstIndex(where: { $0 === operation }) else { return nil }
        if let crash = clientCrashes.first(where: { $0.operation == index && $0.isDuringCall }) {
            return (time: crash.time, isDuringCall: true)
        }
        guard let previous = operations[..<index].lastIndex(where: { $0.machine == operation.machine }),
            let crash = clientCrashes.last(where: { $0.operation == previous })
        else { return nil }
        return (time: crash.time, isDuringCall: false)
    }

    private func update(_ machine: Int, with variables: [(name: String, value: RecordValue)]) {
        guard !isCutShort, let server = server(on: machine), world.machine(machine) != nil else { return }
        activate(machine)
        if traffic.consensusModule == nil {
            traffic.consensusModule = inspectors[machine]?().map { Traversal.module(of: $0.consensus) }
        }
        let old: Status = server.status
        var new: Status = old
        var unchanged: Int = server.log.count
        for (name, value) in variables {
            switch name {
            case "role": new.isLeader = value.text == "leader"
            case "term": new.term = value.number ?? 0
            case "commitIndex": new.commitIndex = value.number ?? 0
            case "snapshotIndex": new.snapshotIndex = value.number ?? 0
            case "configuration": new.configuration = value.number
            case "serves": new.serves = value.list?.compactMap(\.number)
            case "log":
                unchanged = min(unchanged, (value["from"]?.number ?? 1) - 1)
                server.log[unchanged...] = (value["terms"]?.list?.compactMap(\.number) ?? [])[...]
                new.lastIndex = server.log.count
            default: break
            }
        }
        new.isRunning = true
        if !old.isRunning { new.incarnation += 1 }
        if !old.isRunning || new.snapshotIndex > old.index && !new.isLeader { new.epoch += 1 }
        server.status = new
        for offset in unchanged..<server.log.count { addEntry(at: offset + 1, of: server) }
        server.group.noteCommits(of: server, at: world.now)
    }

    private func addEntry(at index: Int, of server: ServerHistory) {
        let term: Int = server.log[index - 1]
        guard sampler.plan == nil, term > 0, server.group.entry(at: index, term: term) == nil,
            let raft = inspectors[server.machine]?()?.consensus
        else { return }
        let command: [UInt8]? = logReader.command(at: index, term: term, in: raft, status: server.status)
        server.group.add(
            Entry(index: index, term: term, server: server, time: world.now, command: command.map(Payload.init)))
    }

    // MARK: - Samples

    private func instantDidEnd() {
        // Such an operation can return after the failure, as a put does that was seen and is then refused.
        if world.now > horizon, evidence.contains(where: { $0.end == world.now && $0.output != .none }) {
            horizon = world.now
        }
        let hasEnded: Bool = world.simulator.ending != nil
        let isUrgent: Bool = sampler.plan == nil && isEvidencePending
        let stop: VirtualTime = stopsInStall ? stop + world.simulator.addedTime : stop
        isCutShort = !hasEnded && world.now >= stop && !isUrgent
        let isLast: Bool = hasEnded || isCutShort
        // After a stall's last relevant event, the servers only repeat themselves.
        let isIdle: Bool = failure?.severity == .liveness && world.now > failure?.lastEvent ?? stop
        let progress: Double? = isIdle ? nil : min(1, world.now.seconds / max(stop.seconds, 0.001))
        for machine in isLast ? servers.keys.sorted() : active {
            guard let server = servers[machine] else { continue }
            server.instantDidEnd(at: world.now)
            guard isLast ? sampler.plan == nil : sampler.isDue(server, at: world.now, progress, isUrgent: isUrgent)
            else { continue }
            sample(server, isInterrupted: hasEnded && server.indexSince == world.now)
        }
        active.removeAll(keepingCapacity: true)
        if !isLast { world.simulator.probe = instantDidEnd }
        guard isCutShort else { return }
        horizon = min(horizon, world.now)
        world.simulator.stop(with: LabFailure(.init(harm: "replayEnded"), message: ""))
    }

    private func sample(_ server: ServerHistory, isInterrupted: Bool) {
        guard world.machine(server.machine)?.isPaused == false, let service = world.service(on: server.machine),
            let (raft, inspect) = inspectors[server.machine]?(),
            // What is read from outside a program is no variable of its own.
            let state = sampler.state(
                of: service, without: raft, inspected: Limitation.ownState.applies ? () : inspect())
        else { return }
        server.samples.append(Sample(of: server, at: world.now, state: state, isInterrupted: isInterrupted))
        server.group.sampledIndexes.insert(server.status.index)
    }

    /// Whether a second replay could date a step of the diagnosis more exactly.
    package var hasGaps: Bool { !stepsToNarrow.isEmpty }

    package func addSamples(of second: RunHistory) {
        unread.formUnion(second.unread)
        for server in groups.flatMap(\.servers) {
            let added: [Sample] = second.servers[server.machine]?.samples ?? []
            for sample in added { sample.server = server }
            server.samples = (server.samples + added).sorted { $0.instant < $1.instant }
        }
    }

    // MARK: - After the run

    /// The names of the variables that were too large to read.
    private(set) lazy var unread: Set<String> = sampler.unread
    var shards: (any ShardedService)?
    var columns: ShardColumns?
    /// False if the servers' `serves` is missing or only an estimate, which supports no hint.
    var showsServing: Bool { !Limitation.servedShards.applies }
    /// Whether the service applies entries some time after Raft commits them. No change is then credited to an entry.
    var isDelayed: Bool = false
    var lag: Lag = Lag()
    var tallies: Set<[String]> = []
    /// This rules out waiting requests and a leader's bookkeeping.
    var writtenByFollowers: Set<[String]> = []
    var stoppedServices: [StoppedService] = []
    /// The steps that the diagnosis rests on, the most important first.
    var stepsToNarrow: [Transition] = []

    /// The machines that have sent each value that may be an ID.
    private(set) lazy var identifiers: [String: Set<Int>] = operations.reduce(into: [:]) { senders, operation in
        for value in operation.longValues { senders[value, default: []].insert(operation.machine) }
    }

    /// The requests to groups with shards that are not for a client's key.
    private(set) lazy var moves: [Exchange] = traffic.exchanges.filter { exchange in
        exchange.server?.group.number != nil
            && exchange.operation.flatMap { operations.dropFirst($0).first?.key } == nil
    }

    /// The entries of those groups that no clerk has caused, each with its request or else its command.
    private(set) lazy var ownCommands: [ObjectIdentifier: Payload] = {
        let arrivals: Set<VirtualTime?> = Set(operations.filter { $0.key != nil }.flatMap(\.exchanges).map(\.arrival))
        var commands: [ObjectIdentifier: Payload] = [:]
        for entry in groups.filter({ $0.number != nil }).flatMap(\.entries)
        where entry.time <= horizon && !arrivals.contains(entry.time) {
            commands[ObjectIdentifier(entry)] = entry.command ?? Payload([])
        }
        for move in moves { if let entry = move.entry { commands[ObjectIdentifier(entry)] = move.request } }
        return commands
    }()

    /// Each shard's owner, in the configurations that existed at the failure.
    private(set) lazy var owners: [[Int]] = {
        let numbers: [Int] = groups.flatMap(\.frontier).filter { $0.time <= horizon }.compactMap(\.status.configuration)
        return Array((shards?.ownersByConfiguration ?? []).prefix((numbers.max() ?? 0) + 1))
    }()

    private(set) lazy var operations: [Operation] = {
        let exchanges: [Int?: [Exchange]] = Dictionary(grouping: traffic.exchanges, by: \.operation)
        return service.operations.prefix { $0.start <= horizon }.enumerated().map {
            Operation($1, client: world.names[$1.machine], exchanges: exchanges[$0] ?? [], horizon: horizon)
        }
    }()
}
