import Foundation
import SimulatedWorld

/// A failure in the terms of the service: requests, log entries and shards.
struct Story {
    private(set) var focus: Focus = Focus()
    /// The most telling one comes first.
    private(set) var clues: [Clue] = []
    private(set) var sections: [Section] = []
    private let history: RunHistory
    private let failure: LabFailure

    /// Nil if Raft's messages bear on the failure, or if there is nothing to tell.
    init?(of failure: LabFailure, in history: RunHistory) {
        self.history = history
        self.failure = failure
        let kind: String = failure.kind.rawValue
        guard !history.service.consensusViolations.contains(failure.kind), kind != "tooManyBytes" else { return nil }
        if ["tooManyRPCs", "tooFewRPCs", "tooManySteps"].contains(kind) {
            sections = Exchanges(in: history).busiest(since: failure.since)
        } else if failure.severity == .safety, let result = wrongResult {
            tell(ofWrongResult: result)
        } else if failure.severity == .liveness && !failure.isMisbehaviour && kind != "logNeverCompacted"
            && (failure.index == nil || failure.since != nil)
            || kind == "tooSlow"
        {
            guard tellOfStall() else { return nil }
        } else {
            tellOfServers()
        }
        guard sections.contains(where: { !$0.items.isEmpty }) else { return nil }
    }

    private var namedServers: [ServerHistory] { failure.nodes.compactMap { history.servers[$0] } }
    private var namedOperations: [Operation] { history.operations.filter { failure.nodes.contains($0.machine) } }
    private var evidence: [Operation] {
        failure.evidence.operations.filter { $0 <= history.operations.count }.map { history.operations[$0 - 1] }
    }

    private var namedShard: Int? {
        guard history.shards != nil else { return nil }
        return failure.message.components(separatedBy: "shard ").dropFirst().compactMap {
            Int($0.prefix(while: \.isNumber))
        }.first
    }

    /// The operation whose return showed the failure.
    private var wrongResult: Operation? {
        let candidates: [Operation] = !evidence.isEmpty ? evidence : failure.isOfRule ? [] : namedOperations
        return candidates.filter { $0.end != nil && $0.machine >= 0 }.max { $0.end ?? .zero < $1.end ?? .zero }
    }

    private mutating func focus(on operations: [Operation]) {
        focus.key = operations.first?.key
        focus.clients = operations.filter { !$0.isRead || $0.end == nil }.compactMap(\.clientID)
        focus.shard = focus.key.flatMap { history.shards?.shard(holding: $0) }
    }

    private mutating func tell(ofWrongResult result: Operation) {
        focus(on: [result])
        let key: KeyHistory = KeyHistory(focus, in: history)
        let others: [Operation] = key.suspects(named: evidence.filter { $0 !== result }, before: result)
        focus(on: [result] + others)
        let requests: [RequestStory] = ([result] + others).map { RequestStory(of: $0, key: key, in: history) }
        var events: Section = Section("What happened to these requests:")
        let explained: RequestStory? =
            requests.first { $0.clue != nil && !$0.isTentative } ?? requests.first { $0.clue != nil }
        for request in requests.sorted(by: { $0.operation.start < $1.operation.start }) {
            let isResult: Bool = request.operation === result
            let isMain: Bool = isResult || request.operation === explained?.operation ?? others.first
            // Of several operations that contradict each other, any may be the wrong one.
            let isWrong: Bool =
                isResult && !evidence.isEmpty && evidence.count(where: \.isRead) <= (result.isRead ? 1 : 0)
                && (result.isRead || evidence.count == 1 && (result.key == nil || result.output != .none))
            request.add(to: &events, isWrong: isWrong, isMain ? .important : explained == nil ? .useful : .optional)
        }
        let start: VirtualTime = (explained?.operation ?? others.first ?? result).start
        let damage: (time: VirtualTime, clue: Clue)? = key.damage
        clues = [explained?.clue, damage?.clue].compactMap(\.self)
        if explained?.isTentative == true { clues.reverse() }
        if let shard = ShardStory(focus, in: history) {
            let turn: VirtualTime = damage?.time ?? explained?.operation.entries.last?.commitTime ?? history.horizon
            sections.append(shard.owners(around: turn))
            shard.addEntries(to: &events, since: min(start, turn), around: turn)
        }
        if let server = result.answer?.server,
            let (time, _, words) = server.restorations.last(where: { $0.time >= start && $0.time <= history.horizon })
        {
            events.add(words, at: time, .useful)
        }
        add(events)
        guard let answer = result.answer, let server = answer.server, let time = answer.reply?.time else { return }
        sections.append(
            Variables(focus: focus, history: history).section(
                of: [[server]], at: time, clues.isEmpty ? .important : .useful))
    }

    /// - Returns: false if Raft itself may be what is stuck.
    private mutating func tellOfStall() -> Bool {
        let end: VirtualTime = history.horizon
        let waiting: [Operation] = (namedOperations + history.operations).filter { $0.end == nil && $0.machine >= 0 }
        // An operation of a client that has crashed never ends either.
        let pending: Operation? = waiting.first { operation in
            history.crashes[operation.machine].map { $0 <= operation.start } != false
                && history.operations.last { $0.machine == operation.machine } === operation
        }
        func duration(_ operation: Operation) -> Duration { (operation.end ?? end) - operation.start }
        let recent: [Operation] = (namedOperations.isEmpty ? history.operations : namedOperations).suffix(5)
        let operation: Operation? =
            pending ?? (failure.severity == .liveness ? nil : recent.max { duration($0) < duration($1) })
        focus(on: [operation].compactMap(\.self))
        let wanted: Int? = focus.shard ?? namedShard
        let stuck: StuckMove? =
            operation?.end != nil && namedShard == nil
            ? nil : StuckMove(preferring: wanted, among: namedServers.map(\.group), in: history)
        focus.shard = stuck?.shard ?? wanted
        let groups: [GroupHistory] =
            stuck?.groups ?? [operation?.attempts.last?.server?.group ?? namedServers.first?.group].compactMap(\.self)
        guard operation?.machine ?? -1 >= 0 || history.shards != nil, !groups.contains(where: isRaftStuck) else {
            return false
        }
        if let shard = ShardStory(focus, in: history) {
            sections.append(shard.owners(around: end))
            var events: Section = Section("The latest entries that concern shard \(shard.shard):")
            shard.addEntries(to: &events, since: .zero, around: end)
            if stuck?.shard != nil || operation == nil || history.owners.isEmpty { add(events) }
        }
        let exchanges: Exchanges = Exchanges(in: history)
        if let stuck {
            clues = stuck.clues
            sections.append(
                exchanges.section(
                    "The requests of \(stuck.groups.map(\.name).joined(separator: " and ")):", of: stuck.exchanges,
                    .important))
        }
        if let shard = focus.shard, history.owners.isEmpty {
            let moves: [Exchange] = history.traffic.exchanges.filter {
                $0.server != nil && $0.request.names(shard: shard) == true
            }
            sections.append(exchanges.section("The latest requests that name shard \(shard):", of: moves, .important))
        }
        if let operation, stuck == nil || clues.isEmpty {
            let ending: String = operation.end.map { "until \($0)" } ?? "on"
            sections.append(
                exchanges.section(
                    "The requests for \(operation.words), from \(operation.start) \(ending):", of: operation.exchanges,
                    stuck == nil ? .important : .optional))
            if stuck == nil, let clue = StuckRequest(operation: operation, history: history).clue { clues.append(clue) }
        }
        sections.append(
            Variables(focus: focus, history: history).section(of: groups.map(\.servers), at: end, .important))
        return true
    }

    /// Whether a group with a running majority has long had no leader, or one that cannot commit its own entries.
    private func isRaftStuck(_ group: GroupHistory) -> Bool {
        let end: VirtualTime = history.horizon
        guard failure.severity == .liveness,
            2 * group.servers.count(where: { $0.status(at: end).isRunning }) > group.servers.count
        else { return false }
        guard let status = group.leader(at: end)?.status(at: end) else { return true }
        return group.entries.contains {
            $0.term == status.term && !$0.isCommitted(by: end) && $0.time + .seconds(2) < end
        }
    }

    /// For a state that is wrong in itself: the last entries that changed it, and the variables.
    private mutating func tellOfServers() {
        focus.shard = namedShard
        let end: VirtualTime = history.horizon
        let servers: [ServerHistory] = namedServers.isEmpty ? history.groups.first?.servers ?? [] : namedServers
        var events: Section = Section("The latest entries and their effects:")
        if let shard = ShardStory(focus, in: history) {
            sections.append(shard.owners(around: end))
            shard.addEntries(to: &events, since: .zero, around: end)
        } else if let server = servers.max(by: { $0.status(at: end).index < $1.status(at: end).index }) {
            addLastEntries(of: server, to: &events)
        }
        for server in servers.prefix(2) {
            if let (time, _, words) = server.restorations.last(where: { $0.time <= end }) {
                events.add(words, at: time, .useful)
            }
        }
        add(events)
        let groups: [[ServerHistory]] = history.groups.map { group in servers.filter { $0.group === group } }
        sections.append(Variables(focus: focus, history: history).section(of: groups, at: end, .important))
    }

    private mutating func addLastEntries(of server: ServerHistory, to events: inout Section) {
        let steps: [Transition] = history.transitions(of: server.group).filter {
            $0.to.server === server && !$0.indexes.isEmpty
        }
        let effects: (Transition) -> [Change] = server.group.state.effects
        for step in steps.filter({ !effects($0).isEmpty || $0 === steps.last }).suffix(3) {
            events.add(step, showing: step.entries, effects: effects(step), focus: focus, .useful)
        }
        guard failure.severity == .safety, let last = steps.last else { return }
        // The last request may have been executed before.
        let key: KeyHistory = KeyHistory(focus, in: history)
        let requests: [RequestStory] = history.operations.filter { operation in
            !operation.isRead
                && operation.entries.contains { $0.server.group === server.group && last.indexes.contains($0.index) }
        }.map { RequestStory(of: $0, key: key, in: history) }
        guard let request = requests.first(where: { $0.clue != nil }) else {
            guard failure.kind.rawValue == "unexpectedCommit", requests.count == 1,
                let operation = requests.first?.operation,
                operation.entries.count(where: { $0.commitTime != nil }) == 1
            else { return }
            clues = [
                Clue(
                    "\(server.name) was executing \(operation.words) for the first time, so no duplicate is involved.",
                    "Does the code for this command change exactly what the request names, and add one configuration?")
            ]
            return
        }
        focus(on: [request.operation])
        clues = [request.clue].compactMap(\.self)
        events = Section("What happened to this request:")
        request.add(to: &events, isWrong: false, .important)
    }

    /// Adds events, with what the solution logged at the same moments.
    private mutating func add(_ events: Section) {
        var events: Section = events
        let times: Set<UInt64?> = Set(events.items.map(\.time))
        for (time, machine, text) in history.notes.filter({ $0.machine >= 0 && times.contains($0.time.nanoseconds) })
            .suffix(6)
        {
            events.add("\(history.world.names[machine]) notes: \(text.clipped(to: 90).escaped)", at: time, .optional)
        }
        events.sortByTime()
        sections.append(events)
    }
}
