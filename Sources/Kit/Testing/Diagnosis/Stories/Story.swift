import SimulatedWorld

/// A failure in the terms of the service: requests, log entries and shards.
struct Story {
    private(set) var clue: Clue?
    /// Empty if Raft's messages bear on the failure.
    private(set) var sections: [Section] = []
    private(set) var timeline: Timeline
    /// Where a server stores the failing key's value.
    private(set) var valuePath: [String]?
    private let history: RunHistory
    private let failure: LabFailure

    var focus: Focus { timeline.focus }
    private var end: VirtualTime { history.horizon }

    init(of failure: LabFailure, in history: RunHistory) {
        self.history = history
        self.failure = failure
        timeline = Timeline("What happened:", Focus(), in: history)
        focus(on: [])
        let kind: String = failure.kind.rawValue
        guard !history.service.consensusViolations.contains(failure.kind) else { return }
        guard !["tooManyBytes", "tooFewRPCs", "tooManySteps"].contains(kind) else { return }
        if kind == "tooManyRPCs" {
            let recent: [Exchange] = history.traffic.exchanges.filter { $0.sent + .seconds(1) >= end }
            sections = [Exchanges(history: history).section("Some requests, without Raft's:", of: recent)]
        } else if let result = wrongResult {
            tell(ofWrongResult: result)
        } else if failure.severity == .liveness && !failure.isMisbehaviour && kind != "logNeverCompacted"
            && (failure.index == nil || failure.since != nil)
            || kind == "tooSlow"
        {
            tellOfStall()
        } else {
            tellOfServers()
        }
    }

    private var namedServers: [ServerHistory] { failure.nodes.compactMap { history.servers[$0] } }
    private var namedOperations: [Operation] { history.operations.filter { failure.nodes.contains($0.machine) } }
    private var evidence: [Operation] {
        failure.evidence.operations.filter { $0 <= history.operations.count }.map { history.operations[$0 - 1] }
    }

    /// The operation whose return showed the failure.
    private var wrongResult: Operation? {
        let candidates: [Operation] =
            !evidence.isEmpty || failure.isOfRule || failure.severity != .safety ? evidence : namedOperations
        return candidates.filter { $0.end != nil && $0.machine >= 0 }.max { $0.end ?? .zero < $1.end ?? .zero }
    }

    private mutating func focus(on operations: [Operation]) {
        let key: String? = failure.key ?? operations.first?.key
        timeline.focus = Focus(
            key: key, clients: operations.flatMap(history.identifiers),
            shard: failure.keyRange ?? key.flatMap { history.shards?.shard(holding: $0) }, columns: history.columns)
    }

    private mutating func tell(ofWrongResult result: Operation) {
        focus(on: [result])
        let key: KeyHistory = KeyHistory(focus, in: history)
        valuePath = key.path
        let operations: [Operation] = [result] + key.suspects(named: evidence, before: result)
        focus(on: operations)
        let requests: [RequestStory] = operations.map { RequestStory(of: $0, key: key, in: history) }
        var explained: Operation?
        func search(_ mark: (RequestStory) -> (inout Timeline) -> Clue?) {
            for request in requests where clue == nil {
                clue = mark(request)(&timeline)
                if clue != nil { explained = request.operation }
            }
        }
        search(RequestStory.markViolation)
        let damage: (time: VirtualTime, clue: Clue)? = clue == nil ? key.markDamage(in: &timeline) : nil
        clue = clue ?? damage?.clue
        search(RequestStory.markOddity)
        let server: ServerHistory? = result.answer?.server
        let replied: VirtualTime = result.answer?.reply?.time ?? end
        if clue == nil, let write = evidence.first(where: { $0.verb == "append" }) {
            key.markLastTrace(of: write, in: &timeline)
        }
        if damage == nil, explained?.isRead != false, let path = key.path,
            let step = server?.lastChange(of: path, shard: focus.shard, until: replied)
        {
            timeline.add(step, path: path, .important)
        }
        // Of several operations that contradict each other, any may be the wrong one.
        let isWrong: Bool =
            !evidence.isEmpty && evidence.count(where: \.isRead) <= (result.isRead ? 1 : 0)
            && (result.isRead || evidence.count == 1 && (result.key == nil || result.output != .none))
        let main: Operation = explained ?? operations.dropFirst().first ?? result
        for operation in operations.sorted(by: { $0.start < $1.start }) {
            let importance: Section.Importance = operation === result || operation === main ? .essential : .optional
            timeline.add(operation, isWrong: isWrong && operation === result, importance)
        }
        if let shard = ShardStory(focus, in: history) {
            let turn: VirtualTime = damage?.time ?? explained?.entries.last?.commitTime ?? end
            sections.append(shard.owners(around: turn))
            shard.addSteps(to: &timeline, of: history.groups, until: turn, marks: false)
            if damage != nil { sections.append(shard.requests(until: turn)) }
        }
        sections.append(timeline.section)
        if let server { sections.append(Section(variablesOf: [server], at: replied, focus: focus, .useful)) }
    }

    /// The operation that is stuck, or else the slowest of the last few.
    private var slowOperation: Operation? {
        // An operation of a client that has crashed never ends either.
        let pending: Operation? = (namedOperations + history.operations).first { operation in
            operation.end == nil && operation.machine >= 0
                && history.crashes[operation.machine].map { $0 <= operation.start } != false
                && history.operations.last { $0.machine == operation.machine } === operation
        }
        func duration(_ operation: Operation) -> Duration { (operation.end ?? end) - operation.start }
        let recent: [Operation] = (namedOperations.isEmpty ? history.operations : namedOperations).suffix(5)
        guard pending == nil, failure.severity != .liveness else { return pending }
        return recent.filter { $0.machine >= 0 }.max { duration($0) < duration($1) }
    }

    private mutating func tellOfStall() {
        let operation: Operation? = slowOperation
        focus(on: [operation].compactMap(\.self))
        let last: Exchange? = operation?.attempts.last
        let wanted: Int? = focus.shard ?? last.flatMap { history.columns?.likelyShards(in: $0.request).first }
        let stuck: StuckMove? =
            operation?.end != nil ? nil : StuckMove(preferring: wanted, among: namedServers.map(\.group), in: history)
        let groups: [GroupHistory] =
            stuck?.groups ?? [last?.server?.group ?? namedServers.first?.group].compactMap(\.self)
        guard !groups.contains(where: isRaftStuck) else { return }
        guard operation != nil || history.shards != nil else { return tellOfSilentServer() }
        timeline.focus.shard = wanted
        if let stuck { timeline.focus = Focus(shard: stuck.shard, columns: history.columns) }
        let exchanges: Exchanges = Exchanges(history: history)
        var requests: [Section] = []
        clue = stuck?.mark(in: &timeline)
        if let shard = ShardStory(focus, in: history) {
            sections.append(shard.owners(around: end))
            let isServed: Bool? = groups.first?.leader(at: end)?.status(at: end).isServing(shard.shard)
            let marks: Bool = stuck != nil || history.owners.isEmpty && isServed == false && operation?.key != nil
            shard.addSteps(to: &timeline, of: stuck?.groups ?? history.groups, until: end, marks: marks)
            if stuck == nil, marks { requests.append(shard.requests(until: end)) }
        }
        if let stuck {
            requests.append(exchanges.section("Some requests since \(stuck.start):", of: stuck.exchanges))
        } else if let operation {
            clue = StuckRequest(operation: operation, history: history).mark(in: &timeline)
            requests.append(exchanges.section("Requests for \(operation.words):", of: operation.exchanges))
        }
        for group in groups { timeline.addLeadership(of: group.servers, until: end) }
        if history.isCutShort { timeline.add("the replay stops here; the test went on waiting", at: end, .essential) }
        let holder: ServerHistory? = stuck == nil && last?.arrival != nil && last?.reply == nil ? last?.server : nil
        let servers: [ServerHistory] = ([holder] + groups.map { $0.leader(at: end) }).compactMap(\.self).firstOfEach(
            \.name)
        sections += [timeline.section] + requests + [Section(variablesOf: servers, at: end, focus: focus, .important)]
    }

    /// Whether a group with a running majority has long had no leader, or one that cannot commit its own entries.
    private func isRaftStuck(_ group: GroupHistory) -> Bool {
        guard failure.severity == .liveness,
            2 * group.servers.count(where: { $0.status(at: end).isRunning }) > group.servers.count
        else { return false }
        guard let status = group.leader(at: end)?.status(at: end) else { return true }
        return group.entries.contains {
            $0.term == status.term && !$0.isCommitted(by: end) && $0.time + .seconds(2) < end
        }
    }

    /// For a call that the test has made on a server itself. The end of the run ends it too.
    private mutating func tellOfSilentServer() {
        guard namedServers.count == 1, let server = namedServers.first,
            let call = history.operations.first(where: { $0.end ?? end == end && $0.target == server.name })
        else { return }
        let entries: [Entry] = server.group.entries.filter { $0.server === server && $0.time == call.start }
        guard let last = entries.last else { return }
        timeline.addLeadership(of: [server], until: end, markingAfter: call.start)
        let appended: String = "=> at this instant, it appends entries \(entries[0].index) to \(last.index)"
        let details: [String] = entries.count == 1 ? [] : ["\(appended); the last is \(last.fate(until: end))"]
        timeline.add("\(server.name) gets the call \(call.call)", at: call.start, details: details, nil)
        if entries.count == 1 { timeline.add(last, of: nil, nil) }
        timeline.addRestoration(of: server, until: end)
        sections = [timeline.section, Section(variablesOf: [server], at: end, focus: focus, .important)]
    }

    /// For a state that is wrong in itself: the last steps that changed it, and the variables.
    private mutating func tellOfServers() {
        let servers: [ServerHistory] = namedServers.isEmpty ? history.groups.first?.servers ?? [] : namedServers
        if let shard = ShardStory(focus, in: history) {
            sections.append(shard.owners(around: end))
            let gains: [Transition] = servers.compactMap { $0.lastChange(of: nil, shard: shard.shard, until: end) }
            if let step = gains.max(by: { $0.to.time < $1.to.time }) {
                clue = shard.markSkip(before: step.to.since, in: &timeline)
                clue = clue ?? shard.markEarlyReply(behind: step, in: &timeline)
                timeline.add(step, effect: shard.effect(of: step), nil)
            }
            shard.addSteps(to: &timeline, of: history.groups, until: end, marks: false)
        } else if let server = servers.first {
            timeline.focus.configuration = failure.index
            addLastSteps(of: server)
        }
        for server in servers.prefix(2) { timeline.addRestoration(of: server, until: end) }
        sections += [timeline.section, Section(variablesOf: servers, at: end, focus: focus, .important)]
    }

    private mutating func addLastSteps(of server: ServerHistory) {
        let steps: [Transition] = server.steps.filter {
            $0.to.time <= end
                && (!$0.indexes.isEmpty || $0.isRestoration
                    || $0.from.status.configuration != $0.to.status.configuration)
        }
        // A failure's index is the number of a configuration.
        let path: [String] = [StateReader.inspection, ".configurations", "[\(failure.index ?? -1)]"]
        let overwriting: Transition? = server.steps.first {
            $0.to.time <= end && $0.change(of: path).map { $0.old != nil && $0.new != nil } == true
        }
        if let overwriting { timeline.add(overwriting, path: path, nil) }
        let cause: Transition? =
            overwriting ?? failure.index.flatMap { number in steps.first { $0.to.status.configuration ?? -1 >= number }
            }
            ?? steps.last { $0.to.time == end && failure.severity == .safety }
        if let cause {
            let key: KeyHistory = KeyHistory(focus, in: history)
            for write in history.operations where !write.isRead && write.key == nil && clue == nil {
                guard cause.entries.contains(where: { write.attempt(of: $0) != nil }) else { continue }
                clue = RequestStory(of: write, key: key, in: history).markViolation(in: &timeline)
                if write.entries.count > 1 { timeline.add(write, .essential) }
            }
            let lost: Entry? = server.group.entries.last {
                $0.server === server && $0.commitTime == nil && cause.indexes.contains($0.index)
            }
            if let lost, failure.index == nil { timeline.add(lost, of: nil, nil) }
        }
        for step in steps.filter({ $0.to.time <= cause?.to.time ?? end }).suffix(3).reversed()
        where step !== overwriting {
            let reported: [Change] = step.changes.filter { $0.isInspected && $0.new?.isConfiguration == true }
            let effects: [Change] = reported.isEmpty ? step.changes.filter { !$0.isInspected } : reported
            let isMarked: Bool = step === cause || step.isRestoration && step.to.index == cause?.from.index
            timeline.add(step, effect: focus.text(of: effects), isMarked ? nil : .useful)
        }
    }
}
