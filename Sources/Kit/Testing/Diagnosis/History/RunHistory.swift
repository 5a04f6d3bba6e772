import RunRecord
import SimulatedWorld

/// Observes the replay of a run: each group's log, the requests that it receives, and samples of its servers'
/// variables. Reflection can crash, and nothing here is ever freed, so use it only in a disposable process.
package final class RunHistory {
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
    /// The variables when the run ended, which may be in the middle of an instant.
    private(set) var finalSamples: [Int: Sample] = [:]

    private let reader: StateReader = StateReader()
    private var logReader: LogReader = LogReader()
    private var inspectors: [Int: () -> (consensus: AnyObject, service: () -> Any)?] = [:]
    /// The machines that have acted at this instant.
    private var active: [Int] = []
    private var latestOperations: [Int: Int] = [:]
    private var operationCount: Int = 0

    /// How many values may be read in all. Half of that is kept for the moments that matter most.
    private static let budget: Int = 600_000
    /// How often a server is sampled while it applies nothing.
    static let interval: Duration = .milliseconds(150)

    /// Call it before the cluster is created. Nil unless the run is recorded.
    /// - Parameter duration: the run's length in seconds.
    package init?(observing world: World, endingIn failure: LabFailure?, after duration: Double) {
        guard let recorder = world.recorder else { return nil }
        self.world = world
        self.failure = failure
        service = recorder.service
        let end: VirtualTime = VirtualTime(nanoseconds: UInt64(((failure?.virtualTime ?? duration) * 1e9).rounded()))
        horizon = failure?.severity == .liveness ? end : failure?.lastEvent ?? end
        recorder.didChange = { self.update($0, with: $1) }
        recorder.didRecord = { self.add($0) }
        let didStep: ((Machine, Bool) -> Void)? = world.simulator.didStep
        world.simulator.didStep = { machine, isIsolated in
            didStep?(machine, isIsolated)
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

    private func activate(_ machine: Int) { if active.last != machine { active.append(machine) } }

    /// An operation that the failure rests on can return after it, such as a put that was seen and is then refused.
    private func extendHorizon() {
        guard world.now > horizon, failure?.severity == .safety else { return }
        for number in failure?.evidence.operations ?? [] where number <= service.operations.count {
            let operation: RecordedService.Operation = service.operations[number - 1]
            if let end = operation.end, operation.output != .none { horizon = max(horizon, end) }
        }
    }

    // MARK: - Events

    private func add(_ event: TraceEvent) {
        guard event.time <= horizon || event.message == nil || isEvidencePending else { return }
        if let message = event.message {
            let receiver: ServerHistory? = server(on: message.receiver)
            guard receiver == nil || receiver?.group !== servers[message.sender]?.group else { return }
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
        guard let server = server(on: machine) else { return }
        server.status = Status(epoch: server.status.epoch, incarnation: server.status.incarnation)
        activate(machine)
    }

    private func update(_ machine: Int, with variables: [(name: String, value: RecordValue)]) {
        guard let server = server(on: machine), world.machine(machine) != nil else { return }
        activate(machine)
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
        if !old.isRunning || new.snapshotIndex > old.index { new.epoch += 1 }
        server.status = new
        for offset in unchanged..<server.log.count { addEntry(at: offset + 1, of: server) }
        server.group.noteCommits(of: server, at: world.now)
    }

    private func addEntry(at index: Int, of server: ServerHistory) {
        let term: Int = server.log[index - 1]
        guard term > 0, server.group.entry(at: index, term: term) == nil,
            let raft = inspectors[server.machine]?()?.consensus
        else { return }
        let command: [UInt8]? = logReader.command(at: index, term: term, in: raft, status: server.status)
        server.group.add(
            Entry(index: index, term: term, server: server, time: world.now, command: command.map(Payload.init)))
    }

    // MARK: - Samples

    private func instantDidEnd() {
        extendHorizon()
        guard world.simulator.ending == nil else {
            for server in groups.flatMap(\.servers) {
                server.instantDidEnd(at: world.now)
                finalSamples[server.machine] = sample(of: server)
            }
            return
        }
        world.simulator.probe = instantDidEnd
        while let machine = active.popLast() {
            guard let server = servers[machine] else { continue }
            server.instantDidEnd(at: world.now)
            guard isSampleDue(of: server), let sample = sample(of: server) else { continue }
            server.samples.append(sample)
            server.group.sampledIndexes.insert(sample.index)
        }
    }

    private func isSampleDue(of server: ServerHistory) -> Bool {
        // Later samples only show whether a difference persists.
        guard reader.cost < Self.budget, world.now <= horizon + .seconds(1),
            world.machine(server.machine)?.isPaused == false
        else { return false }
        guard let last = server.samples.last, last.status.epoch == server.status.epoch else { return true }
        guard last.time < world.now else { return false }
        let share: Double = 0.25 + 0.25 * min(1, world.now.seconds / max(horizon.seconds, 0.001))
        let isAffordable: Bool = Double(reader.cost) < share * Double(Self.budget)
        if last.status.serves != server.status.serves { return true }
        guard last.index == server.status.index else {
            return isAffordable || server.group.sampledIndexes.contains(server.status.index) || isEvidencePending
        }
        // Early, frequent samples reveal a service that applies its entries with a delay.
        let isEarly: Bool = last.index > 0 && server.samples.count < 40
        return isAffordable && (isEarly || world.now - last.time >= max(Self.interval, last.time - last.since))
    }

    private var isEvidencePending: Bool {
        failure?.evidence.operations.contains {
            $0 <= service.operations.count && service.operations[$0 - 1].end == nil
        }
            == true
    }

    private func sample(of server: ServerHistory) -> Sample? {
        guard let actor = world.server(on: server.machine), let (raft, inspect) = inspectors[server.machine]?() else {
            return nil
        }
        return Sample(of: server, at: world.now, state: reader.state(of: actor, without: raft, inspected: inspect()))
    }

    /// A server's variables at a time, or shortly before it.
    func sample(of server: ServerHistory, at time: VirtualTime) -> Sample? {
        time >= world.now ? finalSamples[server.machine] : server.sample(at: time)
    }

    // MARK: - After the run

    var shards: (any ShardedService)?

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
