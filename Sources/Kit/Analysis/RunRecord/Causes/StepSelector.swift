/// Selects the steps that explain a failure, across all machines: the messages that led to the violating step, the
/// steps that involve the failure's keys, values, slots, index or term, and for a stall the exchanges that repeat.
struct StepSelector {
    let steps: [Step]
    /// The step that violated the requirement, if one is known to have.
    private(set) var violation: Int?
    /// The one step to show if there is room for no more; nil if none is known to concern the failure.
    var excerpt: Int?
    /// The other steps of the messages and operations that the failure names.
    var evidence: Set<Int> = []
    var chosen: Set<Int> = []
    /// Lower for the steps that tell more: those chosen early, and the first for each reason.
    var ranks: [Int: Int] = [:]
    /// For each chosen step that represents repeated ones: all of those, oldest first.
    private(set) var repeats: [Int: (copies: [Int], isExact: Bool)] = [:]

    let run: RecordedRun
    let failure: RecordValue
    private let limit: Int
    var subjects: Subjects
    /// The steps up to the violation.
    var newestFirst: [Int]
    /// The names of the variables that the servers record.
    let variables: Set<String>
    /// The requests that can carry a named subject. Those that do not are about something else.
    var carriers: Set<String> = []
    /// Whether each step is routine log replication within a group.
    private var routine: [Bool] = []
    let byShape: [Int: [Int]]
    /// The replica group of each server.
    let groups: [String: String]
    /// Whether the failure names a client. If so, routine replication explains little, and would crowd out other steps.
    private let involvesClient: Bool
    /// The machines that the failure names, and those that the violating step depends on.
    var machines: Set<String>

    /// - Parameters:
    ///   - run: the run up to the failure.
    ///   - failure: the record's `failure`.
    ///   - departure: the departure from the paper that the report shows.
    ///   - isAtStep: whether a particular step caused the failure. False for a stall.
    ///   - limit: the most steps to choose, apart from the evidence.
    init(_ run: RecordedRun, failure: RecordValue, departure: Departure?, isAtStep: Bool, limit: Int) {
        self.run = run
        self.failure = failure
        self.limit = limit
        steps = StepBuilder(run).steps
        newestFirst = steps.indices.reversed()
        variables = Set(steps.lazy.flatMap { $0.changes }.map { $0.name })
        subjects = Subjects(of: failure, variables: variables, in: run)
        machines = Set(failure["on"]?.list?.compactMap(\.text) ?? [])
        byShape = Dictionary(grouping: steps.indices) { [steps] in steps[$0].shape }
        let groups = Dictionary(run.servers.map { ($0.name, $0.group) }) { first, _ in first }
        self.groups = groups
        involvesClient = machines.contains { groups[$0] == nil }
        if machines.isEmpty { machines = Set(steps.map(\.machine)) }
        routine = steps.map(isReplication)
        if isAtStep { violation = findViolation() }
        if let violation {
            // Messages that arrive together are not always handled in that order.
            newestFirst.removeAll {
                steps[$0].time >= steps[violation].time
                    && steps[$0].lines.prefix(2).last ?? 0 > steps[violation].lines.last ?? 0
            }
            addMessageChain(from: violation)
        } else if !isSafety || !subjects.areNamed {
            addStall()
        }
        if let departure { addSteps(before: departure) }
        addLateRefusal()
        addSubjects()
        addRecentHistory()
        addFaults()
        addRareSteps()
        // `LAB_EVENTS` can ask for more than the usual number.
        carriers = []
        if limit > Causes.usualLimit {
            add(newestFirst.filter { !steps[$0].isSetUp && isInvolved($0) }, atMost: limit - Causes.usualLimit)
        }
        addEvidence()
        addLostData()
        addRestartsWithinEvidence()
        countCopies()
    }

    var isSafety: Bool { failure["severity"] == .text("safety") }
    /// Whether it is an anomaly among several clients or servers, which no single step has caused.
    var isAnomaly: Bool {
        let clients: Int = namedMachines.count { groups[$0] == nil }
        return isSafety && (clients > 1 || clients == 1 && namedMachines.count > 2)
    }
    var namedMachines: [String] { failure["on"]?.list?.compactMap(\.text) ?? [] }

    func frequency(of step: Step) -> Int { byShape[step.shape]?.count ?? 0 }

    private func isReplication(_ step: Step) -> Bool {
        guard let group = groups[step.machine], frequency(of: step) >= 6 else { return false }
        func replicates(_ message: RecordedRun.Message) -> Bool {
            message.rpc.hasPrefix("Append") && groups[message.from] == group && groups[message.to] == group
        }
        return step.message.map(replicates) ?? (step.trigger == nil && variables.contains("log"))
            && step.changes.allSatisfy { $0.isRoutine } && step.sent.allSatisfy { $0.isReply || replicates($0) }
    }

    private func isRoutine(_ step: Int) -> Bool { routine[step] }

    func isRelevant(_ step: Int) -> Bool { !steps[step].isIdleCall && !(involvesClient && isRoutine(step)) }

    func isInvolved(_ step: Int) -> Bool {
        machines.contains(steps[step].machine) || steps[step].peer.map(machines.contains) == true
    }

    /// Chooses some of the candidates, in their order. Copies of chosen steps are skipped.
    /// - Parameters:
    ///   - alike: how many may have the same shape.
    ///   - spacing: the distance between their ranks, if they should outrank the context.
    mutating func add(_ candidates: [Int], atMost count: Int, alike: Int = .max, spacing: Int? = nil) {
        var added = 0
        var shown = Set(chosen.map { steps[$0].exact })
        var counts = [Int: Int]()
        var seen: Set<Int> = []
        for step in candidates where counts[steps[step].shape, default: 0] < alike && seen.insert(step).inserted {
            guard added < count, chosen.count < limit else { return }
            guard chosen.contains(step) || !isOffTopic(step) && shown.insert(steps[step].exact).inserted else {
                continue
            }
            counts[steps[step].shape, default: 0] += 1
            guard chosen.insert(step).inserted else { continue }
            ranks[step] = spacing.map { $0 * (added + 1) } ?? chosen.count + 4 * added
            added += 1
        }
    }

    // MARK: - A violation

    private func findViolation() -> Int? {
        // The client history separates simultaneous events by nanoseconds, so allow a small margin.
        let time = UInt64(max(0, (failure["t"]?.number ?? 0) - 100))
        let last = newestFirst.prefix { steps[$0].time >= time }.filter {
            !steps[$0].isFault && steps[$0].kind != .held || steps[$0].kind == .start
        }
        let named: [Int] = last.filter { !steps[$0].isIdleCall && machines.contains(steps[$0].machine) }
        // A test's own model has no keys, but its failure is dated at the wrong return.
        let returns: [Int] = named.filter { step in
            steps[step].effects.contains { $0.kind == .answer && run.operation(of: $0)?.call["isDescribed"] != nil }
        }
        if failure["kind"] == .text("notLinearizable"), returns.count == 1 { return returns[0] }
        if let cause = failure["cause"]?.number {
            if let step = (named.isEmpty ? last : named).first(where: { steps[$0].trigger?.line == cause }) {
                return step
            }
            // The step had a cause of another kind, or on another machine.
            return named.first { steps[$0].trigger == nil } ?? (named.count == 1 ? named[0] : nil)
        }
        // The counterexample can end with a call, and an unrelated operation may return at that instant.
        if failure["kind"] == .text("notLinearizable") {
            return newestFirst.first {
                machines.contains(steps[$0].machine)
                    && steps[$0].returnedKeys(in: run).contains(where: subjects.texts.contains)
            }
        }
        // The test has noticed the failure itself, perhaps much later, and other machines can act at the same instant.
        let related: [Int] = named.filter { !subjects.areNamed || concernsSubject($0) }
        guard !isAnomaly else { return nil }
        return related.first { steps[$0].hasReturn }
            ?? related.first { !isSafety || steps[$0].hasEffect && concernsSubject($0) }
    }

    /// Follows messages backwards from the violating step.
    private mutating func addMessageChain(from violation: Int) {
        chosen = [violation]
        // A step can reveal a wrong file or value without touching it.
        if !subjects.areNamed || !variables.isEmpty || concernsSubject(violation) { excerpt = violation }
        var chain: [Int] = [violation]
        for index in 0..<6 where index < chain.count {
            for source in steps[chain[index]].sources where !chain.contains(source) { chain.append(source) }
        }
        machines.formUnion(chain.prefix(3).map { steps[$0].machine })
        add(chain.prefix(3) + chain.filter(isRelevant), atMost: 5, spacing: 3)
        // A client only passes on a wrong result. A precursor, such as an early return, is its own mistake.
        guard isSafety, failure["isPrecursor"] != .flag(true), groups[steps[violation].machine] == nil,
            steps[violation].kind == .receive,
            let sender = steps[violation].sources.first
        else { return }
        evidence.insert(sender)
        excerpt = sender
    }

    // MARK: - A stall

    /// The calls of the machines concerned that never returned, oldest first.
    var pendingCalls: [Int] {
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
            [steps[step].machine, steps[step].isRequest ? steps[step].peer : nil, "\(steps[step].shape)"]
        }
        func rank(_ group: [Int]) -> (Int, Int, Int, Int, Int) {
            let step = steps[group[0]]
            let ends = [step.machine, step.peer ?? ""].filter(machines.contains)
            let weight = (ends.contains { groups[$0] == nil } ? 4 : 0) + (isRoutine(group[0]) ? 0 : 2)
            // A follower is right to refuse a client.
            let isAtLeader: Bool = steps[group[group.count - 1]].trigger?.role == "leader"
            return (
                weight + (step.isRequest ? 1 : 0), isAtLeader && involvesClient ? 1 : 0, ends.count, group.count,
                group[0]
            )
        }
        let repeating = copies.values.filter { $0.count >= 3 }.sorted { rank($0) > rank($1) }
        let latest = repeating.compactMap(\.last)
        add(latest.filter { !isRoutine($0) }, atMost: 9, alike: 3)
        add(latest.filter(isRoutine), atMost: involvesClient || since == 0 ? 2 : 4, alike: 2)
        for group in repeating {
            let isExact = group.allSatisfy { steps[$0].hasSameMessages(as: steps[group[0]]) }
            repeats[group[group.count - 1]] = (group, isExact)
            machines.formUnion(chosen.contains(group[group.count - 1]) ? [steps[group[0]].machine] : [])
        }
        excerpt = latest.first { chosen.contains($0) && showsStall($0, since: since) }
        add(pendingCalls, atMost: 2)
        if let call { addLastRequests(after: call) }
        add(during.filter { steps[$0].isUnanswered || steps[$0].isStillOpen && !isRoutine($0) }, atMost: 2, alike: 1)
        if since > 0 { add(during.filter { steps[$0].hasEffect && isRelevant($0) }, atMost: 4, alike: 1) }
    }

    /// Whether a repeated exchange is the failure itself: too much traffic, or a waiting machine's futile attempts.
    private func showsStall(_ index: Int, since start: UInt64) -> Bool {
        if failure["kind"] == .text("tooManyRPCs") { return true }
        let step: Step = steps[index]
        guard failure["severity"] == .text("liveness"), start > 0, !isRoutine(index), let sender = step.request?.from,
            2 * step.time >= start + (steps.last?.time ?? 0), step.isRequest || repeats[index]?.isExact == true
        else { return false }
        return groups[sender] == nil || namedMachines.contains(sender) && step.changes.isEmpty
    }

    /// Adds the outcomes of the last requests of a call that never returned.
    private mutating func addLastRequests(after call: Int) {
        let requests = newestFirst.prefix { $0 > call }.filter {
            steps[$0].message.map { !$0.isReply && $0.from == steps[call].machine } == true && !isRoutine($0)
        }
        add(Array(requests.prefix(2)), atMost: 2)
        machines.formUnion(requests.prefix(1).map { steps[$0].machine })
    }

    // MARK: - Context

    /// Adds each machine's latest losses of data, which even the shortest report shows.
    private mutating func addLostData() {
        var counts: [String: Int] = [:]
        for step in newestFirst where steps[step].kind == .power {
            counts[steps[step].machine, default: 0] += 1
            guard counts[steps[step].machine, default: 0] <= 2 else { continue }
            chosen.insert(step)
            ranks[step] = 0
        }
    }

    /// Adds the restarts that can have made a server forget a step of the evidence. Only a test's own history needs
    /// that, because the labs' failures name the server.
    private mutating func addRestartsWithinEvidence() {
        guard run.events.contains(where: { $0.kind == .call && $0["isDescribed"] != nil }) else { return }
        let restarts: [Int] = steps.indices.filter { step in
            guard steps[step].kind == .start, steps[step].isRepeat else { return false }
            let own: [Int] = evidence.filter { steps[$0].machine == steps[step].machine }
            return own.contains { $0 < step } && own.contains { $0 > step }
        }
        for step in restarts.suffix(4) {
            chosen.insert(step)
            ranks[step] = 1
        }
    }

    /// Adds a departure's own step, and the server's last change of role before it.
    private mutating func addSteps(before departure: Departure) {
        let own: [Int] = newestFirst.filter {
            steps[$0].machine == departure.machine && steps[$0].time <= departure.time && !steps[$0].isSetUp
        }
        let role: Int? = own.first { steps[$0].changes.contains { $0.name == "role" && $0.old != $0.new } }
        let atOnce: [Int] = own.prefix { steps[$0].time == departure.time }.filter { steps[$0].kind != .held }
        let last: [Int] = atOnce.isEmpty ? own.filter { steps[$0].isRequest } : atOnce
        add(last.prefix(1) + [role].compactMap(\.self) + last.dropFirst().prefix(1), atMost: 3, spacing: 2)
    }

    /// Adds the recent steps that explain the state of the machines involved.
    private mutating func addRecentHistory() {
        let own = newestFirst.filter { !steps[$0].isSetUp && machines.contains(steps[$0].machine) }
        // For a wrong result, the culprit is the server that replied.
        if let step = violation.map({ steps[$0] }) {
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
        for index in newestFirst.reversed() where steps[index].kind == .receive {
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
        guard chosen.count < limit else { return }
        let candidates = newestFirst.filter { index in
            let step = steps[index]
            // A reply that changes nothing is already shown with its request.
            return !isRoutine(index) && !step.isFault && !step.isIdleCall && (step.hasEffect || step.isRequest)
        }
        var shown = Set(chosen.map { steps[$0].shape })
        let unseen = candidates.filter { shown.insert(steps[$0].shape).inserted }
        add(unseen.filter(isInvolved), atMost: 6)
        add(unseen.filter { steps[$0].hasEffect }, atMost: 2)
        add(candidates.filter(isInvolved), atMost: limit / 3 - chosen.count)
    }

    /// Adds the latest faults, and the restarts of the machines concerned.
    private mutating func addFaults() {
        let faults = newestFirst.filter { steps[$0].isFault && !steps[$0].isSetUp }
        let own = faults.filter { machines.contains(steps[$0].machine) }
        add(own.filter { steps[$0].kind == .start }, atMost: 2)
        add(faults, atMost: 3, alike: 2)
        add(own, atMost: 2)
    }

    /// Notes how often each chosen step had happened before.
    private mutating func countCopies() {
        for step in chosen where step != violation && repeats[step] == nil {
            let copies: [Int] = (byShape[steps[step].shape] ?? []).filter {
                $0 <= step && steps[$0].machine == steps[step].machine && steps[$0].peer == steps[step].peer
                    && steps[$0].exact == steps[step].exact
            }
            if copies.count > 1 { repeats[step] = (copies, true) }
        }
    }
}
