/// Chooses the steps that explain a failure. It follows what the failure names, on whichever machine: the messages that
/// led to the violating step, keys, values and slots, the index and the term, and for a stall whatever repeats.
struct StepSelector {
    let steps: [Step]
    /// The step that violated the requirement. There are several if it could have handled any of several replies.
    private(set) var violation: [Int] = []
    private(set) var chosen: Set<Int> = []
    /// For a chosen step that stands for others: how many there are, and when the first happened.
    private(set) var repeats: [Int: (count: Int, since: UInt64, isExact: Bool)] = [:]

    private let run: RecordedRun
    private let failure: RecordValue
    private let limit: Int
    /// See `Step.signature`.
    private let exact: [Int]
    private let shapes: [Int]
    /// The machines that the failure names, and those that the violating step depends on.
    private var machines: Set<String>

    /// - Parameters:
    ///   - run: the run up to the failure.
    ///   - failure: the record's `failure`.
    ///   - isAtStep: whether one step caused the failure, and not the lack of one.
    ///   - limit: the most steps to choose.
    init(_ run: RecordedRun, failure: RecordValue, isAtStep: Bool, limit: Int) {
        (self.run, self.failure, self.limit) = (run, failure, limit)
        steps = StepBuilder(run).steps
        (exact, shapes) = (steps.map { $0.signature(isExact: true) }, steps.map { $0.signature(isExact: false) })
        machines = Set(failure["on"]?.list?.compactMap(\.text) ?? [])
        if machines.isEmpty { machines = Set(steps.map(\.machine)) }
        if isAtStep { findViolation() }
        if violation.isEmpty { addStall() } else { addMessageChain() }
        addSubjects()
        addRecentHistory()
        countCopies()
    }

    private var newestFirst: [Int] { steps.indices.reversed() }

    private func isInvolved(_ step: Int) -> Bool {
        machines.contains(steps[step].machine) || steps[step].peer.map(machines.contains) == true
    }

    /// Chooses some of the candidates, in their order. Copies of chosen steps are skipped.
    /// - Parameter alike: how many may have the same shape.
    private mutating func add(_ candidates: [Int], atMost count: Int, alike: Int = .max) {
        var (added, shown, counts) = (0, Set(chosen.map { exact[$0] }), [Int: Int]())
        for step in candidates where counts[shapes[step], default: 0] < alike {
            guard added < count, chosen.count < limit else { return }
            guard chosen.contains(step) || shown.insert(exact[step]).inserted else { continue }
            counts[shapes[step], default: 0] += 1
            if chosen.insert(step).inserted { added += 1 }
        }
    }

    // MARK: - A violation

    private mutating func findViolation() {
        // The clients' history moves simultaneous events apart by nanoseconds.
        let time = UInt64(max(0, (failure["t"]?.number ?? 0) - 100))
        let last = newestFirst.prefix { steps[$0].time >= time }.filter {
            !steps[$0].isFault && steps[$0].trigger?.kind != .held || steps[$0].trigger?.kind == .start
        }
        let named = last.filter { machines.contains(steps[$0].machine) }
        let candidates = named.isEmpty ? last : named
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
        add(chain, atMost: 5)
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
        // A request's step shows its reply too.
        let exchanges = during.filter { step in
            let trigger = steps[step].trigger
            return steps[step].message != nil && trigger?["why"] != .text("unanswered")
                && (steps[step].isRequest || steps[step].hasEffect || trigger?.kind != .receive)
        }
        let groups = Dictionary(grouping: exchanges) { step in
            [steps[step].machine, steps[step].isRequest ? steps[step].peer : nil, "\(shapes[step])"]
        }
        let servers = Set(run.servers.map(\.name))
        func rank(_ group: [Int]) -> (Int, Int, Int, Int) {
            let step = steps[group[0]]
            let ends = [step.machine, step.peer ?? ""].filter(machines.contains)
            let isOfClient = ends.contains { !servers.contains($0) }
            return ((isOfClient ? 2 : 0) + (step.isRequest ? 1 : 0), ends.count, group.count, group[0])
        }
        let repeating = groups.values.filter { $0.count >= 3 }.sorted { rank($0) > rank($1) }
        add(repeating.compactMap(\.last), atMost: 10, alike: 2)
        for group in repeating {
            let isExact = group.allSatisfy { exact[$0] == exact[group[0]] }
            repeats[group[group.count - 1]] = (group.count, steps[group[0]].time, isExact)
            machines.formUnion(chosen.contains(group[group.count - 1]) ? [steps[group[0]].machine] : [])
        }
        add(pendingCalls, atMost: 2)
        if since > 0 { add(during.filter { steps[$0].hasEffect || steps[$0].isUnanswered }, atMost: 5, alike: 1) }
    }

    // MARK: - What the failure names

    /// Adds the steps that involve the failure's keys, values, slots, index and term.
    private mutating func addSubjects() {
        let subjects = Subjects(
            of: failure, steps: (violation.isEmpty ? pendingCalls : violation).map { steps[$0] }, in: run)
        // A rare subject says more than a common one.
        let matches = subjects.texts.map { text in steps.indices.filter { steps[$0].mentions(text, in: run) } }
            .filter { !$0.isEmpty }.sorted { $0.count < $1.count }.prefix(4)
        var indices = subjects.index.map { [$0] } ?? []
        for match in matches {
            let share = max(4, 14 / matches.count)
            let operations = match.filter { step in
                steps[step].trigger?.kind == .call || steps[step].effects.contains { $0.kind == .answer }
            }
            let deeds = match.filter { steps[$0].hasEffect }
            add(operations.reversed(), atMost: 2)
            add(Self.fromBothEnds(deeds) + match.reversed(), atMost: share - 2, alike: matches.count > 2 ? 2 : 3)
            // The entry that a leader appends for a client's request is what becomes of that request.
            let entries = deeds.filter { step in
                steps[step].isRequest && !run.servers.contains { $0.name == steps[step].peer }
            }
            indices += entries.suffix(2).compactMap { steps[$0].changes.first { $0.name == "log" }?.new.logEnd }
        }
        for (rank, index) in indices.prefix(3).enumerated() {
            let passing = newestFirst.filter { steps[$0].passes(index) }
            let isNamed = rank == 0 && subjects.index != nil
            add(passing.filter(isInvolved) + passing, atMost: isNamed ? 7 : 2, alike: 2)
        }
        if let configuration = subjects.configuration {
            add(changes(of: "configuration", to: configuration), atMost: 4)
        }
        if let term = failure["term"]?.number {
            let entering = changes(of: "term", to: term)
            let start = entering.last ?? steps.count
            let votes = newestFirst.filter {
                $0 >= start && steps[$0].changes.contains { ["role", "votedFor"].contains($0.name) }
            }
            add(votes.filter(isInvolved) + entering, atMost: 4)
        }
    }

    private func changes(of variable: String, to number: Int) -> [Int] {
        newestFirst.filter { steps[$0].changes.contains { $0.name == variable && $0.new == .number(number) } }
    }

    /// The last, the first, the last but one, and so on.
    private static func fromBothEnds(_ steps: [Int]) -> [Int] {
        steps.indices.map { steps[$0.isMultiple(of: 2) ? steps.count - 1 - $0 / 2 : $0 / 2] }
    }

    // MARK: - Context

    /// Adds the latest faults, and how the machines concerned came to be in their state.
    private mutating func addRecentHistory() {
        let all = newestFirst.filter { !steps[$0].isSetUp }
        let own = all.filter { machines.contains(steps[$0].machine) }
        if let culprit = violation.first.map({ steps[$0].machine }) {
            add(own.filter { steps[$0].machine == culprit && steps[$0].hasEffect }, atMost: 3, alike: 2)
        }
        add(own.filter { steps[$0].trigger?.kind == .start || steps[$0].trigger?.kind == .crash }, atMost: 3)
        add(all.filter { steps[$0].isFault }, atMost: 3)
        add(own.filter { steps[$0].trigger?["at"] != nil }, atMost: 2, alike: 1)
        // The last change of each variable.
        var seen: Set<[String]> = []
        let lastChanges = own.filter { step in
            steps[step].changes.count { seen.insert([steps[step].machine, $0.name]).inserted } > 0
        }
        add(lastChanges, atMost: 6, alike: 2)
        // A reply that changes nothing is already shown with its request.
        let rest = all.filter { isInvolved($0) && (steps[$0].hasEffect || steps[$0].message?.isReply == false) }
        add(rest, atMost: limit * 2 / 3 - chosen.count, alike: limit / 12)
    }

    /// Notes how often each chosen step had happened before.
    private mutating func countCopies() {
        for step in chosen.subtracting(violation) where repeats[step] == nil {
            let copies = steps.indices.filter { exact[$0] == exact[step] }
            if copies.count > 1 { repeats[step] = (copies.count, steps[copies[0]].time, true) }
        }
    }
}
