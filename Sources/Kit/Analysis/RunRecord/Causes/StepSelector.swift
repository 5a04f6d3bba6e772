/// Selects the steps that explain a failure, across all machines: the messages that led to the violating step, the
/// steps that involve the failure's keys, values, slots, index or term, and for a stall the exchanges that repeat.
struct StepSelector {
    let steps: [Step]
    /// The step that violated the requirement. There are several if it could have handled any of several replies.
    private(set) var violation: [Int] = []
    /// The other steps of the messages and operations that the failure names.
    private(set) var evidence: Set<Int> = []
    private(set) var chosen: Set<Int> = []
    /// Lower for the steps that tell more: those chosen early, and the first for each reason.
    private(set) var ranks: [Int: Int] = [:]
    /// For each chosen step that represents repeated ones: their number, and the time of the first.
    private(set) var repeats: [Int: (count: Int, since: UInt64, isExact: Bool)] = [:]

    private let run: RecordedRun
    private let failure: RecordValue
    private let limit: Int
    /// The exact signature of each step. `shapes` holds the inexact ones; see `Step.signature`.
    private let exact: [Int]
    private let shapes: [Int]
    /// How many steps have each shape.
    private let frequencies: [Int: Int]
    /// The replica group of each server.
    private let groups: [String: String]
    /// Whether the failure names a client. If so, routine replication explains little, and would crowd out other steps.
    private let involvesClient: Bool
    /// The machines that the failure names, and those that the violating step depends on.
    private var machines: Set<String>

    /// - Parameters:
    ///   - run: the run up to the failure.
    ///   - failure: the record's `failure`.
    ///   - isAtStep: whether a particular step caused the failure. False for a stall.
    ///   - limit: the most steps to choose, apart from the evidence.
    init(_ run: RecordedRun, failure: RecordValue, isAtStep: Bool, limit: Int) {
        self.run = run
        self.failure = failure
        self.limit = limit
        steps = StepBuilder(run).steps
        exact = steps.map { $0.signature(isExact: true) }
        shapes = steps.map { $0.signature(isExact: false) }
        machines = Set(failure["on"]?.list?.compactMap(\.text) ?? [])
        frequencies = Dictionary(shapes.map { ($0, 1) }, uniquingKeysWith: +)
        let groups = Dictionary(run.servers.map { ($0.name, $0.group) }) { first, _ in first }
        self.groups = groups
        involvesClient = machines.contains { groups[$0] == nil }
        if machines.isEmpty { machines = Set(steps.map(\.machine)) }
        if isAtStep { findViolation() }
        if violation.isEmpty { addStall() } else { addMessageChain() }
        addLateRefusal()
        addSubjects()
        addRecentHistory()
        addFaults()
        addRareSteps()
        // `LAB_EVENTS` can ask for more than the usual number.
        add(newestFirst.filter { !steps[$0].isSetUp && isInvolved($0) }, atMost: limit - Causes.usualLimit)
        addEvidence()
        countCopies()
    }

    /// The steps up to the violation.
    private var newestFirst: [Int] { (0..<(violation.max().map { $0 + 1 } ?? steps.count)).reversed() }

    /// Whether a step is routine log replication within a group.
    private func isRoutine(_ index: Int) -> Bool {
        let step = steps[index]
        guard let group = groups[step.machine], frequencies[shapes[index], default: 0] >= 6 else { return false }
        guard step.changes.allSatisfy(\.isRoutine), step.trigger == nil || step.message != nil else { return false }
        let peers = [step.peer].compactMap(\.self) + step.sent.filter { !$0.isReply }.map(\.to)
        let rpcs = Set(([step.message].compactMap(\.self) + step.sent.filter { !$0.isReply }).map(\.rpc))
        return peers.allSatisfy { groups[$0] == group } && rpcs.allSatisfy { $0.hasPrefix("Append") }
    }

    private func isRelevant(_ step: Int) -> Bool { !steps[step].isIdleCall && !(involvesClient && isRoutine(step)) }

    private func isInvolved(_ step: Int) -> Bool {
        machines.contains(steps[step].machine) || steps[step].peer.map(machines.contains) == true
    }

    /// Chooses some of the candidates, in their order. Copies of chosen steps are skipped.
    /// - Parameter alike: how many may have the same shape.
    private mutating func add(_ candidates: [Int], atMost count: Int, alike: Int = .max) {
        var added = 0
        var shown = Set(chosen.map { exact[$0] })
        var counts = [Int: Int]()
        for step in candidates where counts[shapes[step], default: 0] < alike {
            guard added < count, chosen.count < limit else { return }
            guard chosen.contains(step) || shown.insert(exact[step]).inserted else { continue }
            counts[shapes[step], default: 0] += 1
            guard chosen.insert(step).inserted else { continue }
            ranks[step] = chosen.count + 4 * added
            added += 1
        }
    }

    // MARK: - A violation

    private mutating func findViolation() {
        // The client history separates simultaneous events by nanoseconds, so allow a small margin.
        let time = UInt64(max(0, (failure["t"]?.number ?? 0) - 100))
        let last = newestFirst.prefix { steps[$0].time >= time }.filter {
            !steps[$0].isFault && steps[$0].trigger?.kind != .held || steps[$0].trigger?.kind == .start
        }
        var candidates = last.filter { !steps[$0].isIdleCall }
        let named = candidates.filter { machines.contains(steps[$0].machine) }
        if !named.isEmpty { candidates = named }
        // A client learns of a violation when its operation returns, and may begin the next one at once.
        let returns = candidates.filter { involvesClient && steps[$0].hasReturn }
        if !returns.isEmpty { candidates = returns }
        // A test can notice a client's wrong result later, while other machines happen to act.
        if involvesClient, named.isEmpty { candidates = [] }
        // The counterexample can end with a call, and an unrelated operation may return at that instant. So prefer the
        // latest return of an operation on the failing key.
        if failure["kind"] == .text("notLinearizable") {
            let keys = Subjects.quoted(in: failure["message"]?.text ?? "")
            let answers = newestFirst.filter { step in
                machines.contains(steps[step].machine)
                    && steps[step].returnedKeys(in: run).contains(where: keys.contains)
            }
            if !answers.isEmpty, candidates.isEmpty || !candidates.allSatisfy(answers.contains) {
                candidates = [answers[0]]
            }
        }
        guard let step = candidates.max(by: { steps[$0].lines.last ?? 0 < steps[$1].lines.last ?? 0 }) else { return }
        violation = candidates.filter {
            $0 == step || steps[step].endsCall && steps[$0].endsCall && steps[$0].machine == steps[step].machine
        }
        chosen = Set(violation.prefix(limit))
    }

    /// Follows messages backwards from the violating step.
    private mutating func addMessageChain() {
        var chain = violation
        for index in 0..<6 where index < chain.count {
            for source in steps[chain[index]].sources where !chain.contains(source) { chain.append(source) }
        }
        machines.formUnion(chain.prefix(violation.count + 2).map { steps[$0].machine })
        add(chain.prefix(violation.count + 2) + chain.filter(isRelevant), atMost: 5)
    }

    // MARK: - A stall

    /// The calls of the machines concerned that never returned, oldest first.
    private var pendingCalls: [Int] {
        steps.indices.filter { step in
            guard let call = steps[step].trigger, call.kind == .call, let id = call["id"]?.number else { return false }
            return machines.contains(steps[step].machine) && run.operations[id]?.answer == nil
        }
    }

    /// Adds each exchange that repeats, once, and the steps with which the stall began.
    private mutating func addStall() {
        let call = pendingCalls.first
        let since = failure["since"]?.number.map(UInt64.init) ?? call.map { steps[$0].time } ?? 0
        let during = steps.indices.filter { steps[$0].time >= since && isInvolved($0) }
        // Skip replies that had no effect, because the request's step already shows them.
        let exchanges = during.filter { step in
            let trigger = steps[step].trigger
            return steps[step].message != nil && trigger?["why"] != .text("unanswered")
                && (steps[step].isRequest || steps[step].hasEffect || trigger?.kind != .receive)
        }
        let copies = Dictionary(grouping: exchanges) { step in
            [steps[step].machine, steps[step].isRequest ? steps[step].peer : nil, "\(shapes[step])"]
        }
        func rank(_ group: [Int]) -> (Int, Int, Int, Int) {
            let step = steps[group[0]]
            let ends = [step.machine, step.peer ?? ""].filter(machines.contains)
            let weight = (ends.contains { groups[$0] == nil } ? 4 : 0) + (isRoutine(group[0]) ? 0 : 2)
            return (weight + (step.isRequest ? 1 : 0), ends.count, group.count, group[0])
        }
        let repeating = copies.values.filter { $0.count >= 3 }.sorted { rank($0) > rank($1) }
        let latest = repeating.compactMap(\.last)
        add(latest.filter { !isRoutine($0) }, atMost: 9, alike: 3)
        add(latest.filter(isRoutine), atMost: involvesClient || since == 0 ? 2 : 4, alike: 2)
        for group in repeating {
            let isExact = group.allSatisfy { exact[$0] == exact[group[0]] }
            repeats[group[group.count - 1]] = (group.count, steps[group[0]].time, isExact)
            machines.formUnion(chosen.contains(group[group.count - 1]) ? [steps[group[0]].machine] : [])
        }
        add(pendingCalls, atMost: 2)
        if let call { addLastRequests(after: call) }
        add(during.filter { steps[$0].isUnanswered || steps[$0].isStillOpen && !isRoutine($0) }, atMost: 2, alike: 1)
        if since > 0 { add(during.filter { steps[$0].hasEffect && isRelevant($0) }, atMost: 4, alike: 1) }
    }

    /// Adds the outcomes of the last requests of a call that never returned.
    private mutating func addLastRequests(after call: Int) {
        let requests = newestFirst.prefix { $0 > call }.filter {
            steps[$0].message.map { !$0.isReply && $0.from == steps[call].machine } == true && !isRoutine($0)
        }
        add(Array(requests.prefix(2)), atMost: 2)
        machines.formUnion(requests.prefix(1).map { steps[$0].machine })
    }

    // MARK: - Evidence and subjects

    private mutating func addEvidence() {
        let named: NamedEvidence = NamedEvidence(of: failure)
        evidence = Set(named.ownSteps(among: steps, in: run)).subtracting(violation)
        let origins: [Int] = evidence.flatMap { named.origins(of: steps[$0], among: steps) }
        chosen.formUnion(evidence.union(origins))
    }

    /// Whether a call or return of a client that the failure names is omitted between two steps.
    func omitsOperation(between first: Int, and second: Int) -> Bool {
        let clients: [String] = failure["on"]?.list?.compactMap(\.text).filter { groups[$0] == nil } ?? []
        return stride(from: first + 1, to: second, by: 1).contains {
            !chosen.contains($0) && clients.contains(steps[$0].machine)
                && (steps[$0].hasReturn || steps[$0].trigger?.kind == .call)
        }
    }

    /// Adds the steps that involve the failure's keys, values, slots, index and term.
    private mutating func addSubjects() {
        let subjects = Subjects(
            of: failure, steps: (violation.isEmpty ? pendingCalls : violation).map { steps[$0] }, in: run)
        let relevant = newestFirst.reversed().filter(isRelevant)
        // A rare subject is more informative than a common one.
        let matches = subjects.texts.map { text in relevant.filter { steps[$0].mentions(text, in: run) } }
            .filter { !$0.isEmpty }.sorted { $0.count < $1.count }.prefix(4)
        for match in matches {
            let share = max(4, 14 / matches.count)
            let operations = match.filter { steps[$0].trigger?.kind == .call || steps[$0].hasReturn }
            let effectiveSteps = match.filter { steps[$0].hasEffect }
            add(operations.reversed(), atMost: 2)
            // For a common subject, such as a key, take only the newest steps, because the oldest are rarely a cause.
            let order = match.count > 40 ? effectiveSteps.reversed() : Self.fromBothEnds(effectiveSteps)
            add(order + match.reversed(), atMost: share - 1, alike: matches.count > 2 ? 2 : 3)
        }
        if let index = subjects.index {
            let passing = newestFirst.filter { steps[$0].passes(index) }
            add(passing.filter(isInvolved) + passing, atMost: 7, alike: 3)
        }
        if let configuration = subjects.configuration {
            add(changes(of: "configuration", to: configuration), atMost: 4)
        }
        if let term = failure["term"]?.number {
            let entering = changes(of: "term", to: term)
            let start = entering.last ?? steps.count
            let votes = newestFirst.filter {
                $0 >= start
                    && steps[$0].changes.contains { ["role", "votedFor"].contains($0.name) && $0.old != $0.new }
            }
            add(votes.filter(isInvolved) + entering, atMost: 4)
        }
    }

    private func changes(of variable: String, to number: Int) -> [Int] {
        newestFirst.filter {
            steps[$0].changes.contains { $0.name == variable && $0.new == .number(number) && $0.old != $0.new }
        }
    }

    /// Reorders steps by alternating between the ends: last, first, second to last, and so on.
    static func fromBothEnds(_ steps: [Int]) -> [Int] {
        steps.indices.map { steps[$0.isMultiple(of: 2) ? steps.count - 1 - $0 / 2 : $0 / 2] }
    }

    // MARK: - Context

    /// Adds the recent steps that explain the state of the machines involved.
    private mutating func addRecentHistory() {
        let own = newestFirst.filter { !steps[$0].isSetUp && machines.contains(steps[$0].machine) }
        // For a wrong result, the culprit is the server that replied.
        if let step = violation.first.map({ steps[$0] }) {
            let culprit = groups[step.machine] == nil ? step.peer : step.machine
            let history = own.filter { steps[$0].machine == culprit }
            add(history.filter { steps[$0].hasEffect && isRelevant($0) }, atMost: involvesClient ? 2 : 4)
            add(history.filter { steps[$0].endsCall }, atMost: 2, alike: 1)
        }
        add(own.filter { steps[$0].trigger?["at"] != nil && !steps[$0].isIdleCall }, atMost: 3, alike: 2)
        // The last change of each variable.
        var seen: Set<[String]> = []
        let lastChanges = own.filter(isRelevant).filter { step in
            steps[step].changes.count { seen.insert([steps[step].machine, $0.name]).inserted } > 0
        }
        add(lastChanges, atMost: 4, alike: 2)
        add(own.filter { steps[$0].changes.contains { $0.name == "role" } }, atMost: 1)
    }

    /// Adds the latest refusal that reached a server after the same peer had granted a later request. A server that
    /// acts on it loses progress, and the record does not show that.
    private mutating func addLateRefusal() {
        guard !involvesClient else { return }
        var granted: [[String]: Int] = [:]
        var late: Int?
        for index in newestFirst.reversed() where steps[index].trigger?.kind == .receive {
            guard let reply = steps[index].message, let request = reply.request, reply.rpc.hasPrefix("Append"),
                machines.contains(reply.to), case .fields(let fields) = reply.body
            else { continue }
            let link: [String] = [reply.to, reply.from]
            if fields.contains(where: { $0.1 == .flag(true) }) {
                granted[link] = max(request, granted[link] ?? 0)
            } else if fields.contains(where: { $0.1 == .flag(false) }), request < granted[link] ?? 0 {
                late = index
            }
        }
        add([late].compactMap(\.self), atMost: 1)
    }

    /// Adds the latest step of each kind that is not shown yet, such as an election or a refusal.
    private mutating func addRareSteps() {
        let candidates = newestFirst.filter { index in
            let step = steps[index]
            // A reply that changes nothing is already shown with its request.
            return !step.isFault && !step.isIdleCall && !isRoutine(index) && (step.hasEffect || step.isRequest)
        }
        var shown = Set(chosen.map { shapes[$0] })
        let unseen = candidates.filter { shown.insert(shapes[$0]).inserted }
        add(unseen.filter(isInvolved), atMost: 6)
        add(unseen.filter { steps[$0].hasEffect }, atMost: 2)
        add(candidates.filter(isInvolved), atMost: limit / 3 - chosen.count)
    }

    /// Adds the latest faults, and the restarts of the machines concerned.
    private mutating func addFaults() {
        let faults = newestFirst.filter { steps[$0].isFault && !steps[$0].isSetUp }
        let own = faults.filter { machines.contains(steps[$0].machine) }
        add(own.filter { steps[$0].trigger?.kind == .start }, atMost: 2)
        add(faults, atMost: 3, alike: 2)
        add(own, atMost: 2)
    }

    /// Notes how often each chosen step had happened before.
    private mutating func countCopies() {
        for step in chosen.subtracting(violation) where repeats[step] == nil {
            let copies = steps.indices.filter { exact[$0] == exact[step] }
            if copies.count > 1 { repeats[step] = (copies.count, steps[copies[0]].time, true) }
        }
    }
}
