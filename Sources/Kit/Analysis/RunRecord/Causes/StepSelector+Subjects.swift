// The steps that concern a failure's subjects, and the messages and operations that it names.
extension StepSelector {
    func concernsSubject(_ step: Int) -> Bool {
        subjects.texts.contains { steps[step].mentions($0, in: run) } || subjects.index.map(steps[step].passes) == true
    }

    /// Whether a step is about another key, instance or file than those that the check has named.
    func isOffTopic(_ index: Int) -> Bool {
        let step: Step = steps[index]
        // A log orders the commands of all keys.
        let isOfLog: Bool =
            variables.contains("log") && groups[step.machine] != nil && groups[step.peer ?? step.machine] != nil
        guard !carriers.isEmpty, !step.isFault, !isOfLog else { return false }
        return step.message.map { carriers.contains($0.rpc) } != false && !concernsSubject(index)
    }

    mutating func addEvidence() {
        let named: NamedEvidence = NamedEvidence(of: failure)
        let messages: [Int] = named.stepsOfMessages(among: steps)
        let operations: [[Int]] = named.operations.map {
            named.steps(ofOperation: $0, about: subjects.texts, among: steps, in: run)
        }
        let origins: [Int] = messages.filter { $0 != violation }.flatMap { named.origins(of: steps[$0], among: steps) }
        for step in origins where chosen.insert(step).inserted { ranks[step] = 12 }
        for (position, step) in operations.flatMap({ $0.enumerated() }) {
            ranks[step] = min(ranks[step] ?? .max, position * operations.count)
        }
        for step in messages { ranks[step] = 0 }
        // Replies that arrived together with the violating one are only context.
        evidence.formUnion(messages.filter { steps[$0].time != violation.map { steps[$0].time } } + operations.joined())
        if let violation { evidence.remove(violation) }
        chosen.formUnion(evidence.union(messages))
        guard violation == nil else { return }
        guard isAnomaly else { return excerpt = evidence.max() ?? excerpt }
        excerpt = evidence.filter { concernsSubject($0) && hasUnusualReply(steps[$0]) }.max()
    }

    /// Whether a request got another kind of reply than most requests of its kind, such as a refusal.
    private func hasUnusualReply(_ step: Step) -> Bool {
        guard step.isRequest, let reply = step.reply else { return false }
        let alike: [[Int]] = byShape.values.filter {
            steps[$0[0]].isRequest && steps[$0[0]].reply != nil && steps[$0[0]].message?.shape == step.message?.shape
        }
        return alike.max { ($0.count, $1[0]) < ($1.count, $0[0]) }.flatMap { steps[$0[0]].reply?.shape } != reply.shape
    }

    /// Whether a call or return of a client that the failure names is omitted between two steps.
    func omitsOperation(between first: Int, and second: Int) -> Bool {
        let clients: [String] = namedMachines.filter { groups[$0] == nil }
        return stride(from: first + 1, to: second, by: 1).contains {
            !chosen.contains($0) && clients.contains(steps[$0].machine)
                && (steps[$0].hasReturn || steps[$0].kind == .call) && !subjects.areNamed
        }
    }

    /// Adds the steps that involve the failure's keys, values, slots, index and term.
    mutating func addSubjects() {
        subjects.addOperations(of: (violation.map { [$0] } ?? pendingCalls).map { steps[$0] }, in: run)
        // A request's arrival already shows its sending, and a reply that changes nothing.
        let relevant: [Int] = newestFirst.reversed().filter {
            !subjects.texts.isEmpty && isRelevant($0)
                && (steps[$0].hasEffect || steps[$0].isRequest || steps[$0].kind == .lost || steps[$0].kind == .held)
        }
        // A rare subject is more informative than a common one.
        let matches = subjects.texts.map { text in relevant.filter { steps[$0].mentions(text, in: run) } }
            .filter { !$0.isEmpty }.sorted { $0.count < $1.count }.prefix(4)
        if subjects.areNamed { addHistory(of: Array(matches)) }
        for match in matches where !subjects.areNamed {
            let share = max(4, 14 / matches.count)
            let operations = match.filter { steps[$0].kind == .call || steps[$0].hasReturn }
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

    /// Gives most of the room to the subjects that the check has named.
    /// - Parameter matches: the steps of each subject, oldest first.
    private mutating func addHistory(of matches: [[Int]]) {
        let hasLog: Bool = variables.contains("log")
        let turns: [Int] = newestFirst.filter { index in
            let step: Step = steps[index]
            return step.kind == .start && step.isRepeat && machines.contains(step.machine)
                || step.changes.contains { $0.name == "role" && $0.new == .text("leader") }
        }
        add(turns, atMost: 3, alike: 2, spacing: 4)
        if hasLog { add(newestFirst.filter { steps[$0].isFault && !steps[$0].isSetUp }, atMost: 3, spacing: 5) }
        let named: [String] = namedMachines
        for match in matches {
            let onServers: [Int] = match.filter { groups[steps[$0].machine] != nil }
            let changes: [Int] = onServers.filter { !steps[$0].changes.isEmpty }
            // Without recorded variables, the requests that a key's server has received show what it knew.
            let received: [Int] = onServers.filter {
                variables.isEmpty && named.contains(steps[$0].machine) && steps[$0].isRequest
            }
            let order: [[Int]] = [
                received.reversed(), onServers.suffix(3).reversed(),
                changes.count > 40 || hasLog ? changes.reversed() : Self.fromBothEnds(changes), match.reversed(),
            ]
            add(
                Array(order.joined()), atMost: (hasLog ? 10 : 18) / matches.count, alike: hasLog ? 3 : 12,
                spacing: matches.count * (hasLog ? 2 : 1))
        }
        // A worker or a clerk acts on the last reply that it received.
        let prompts: [Int] = chosen.sorted(by: >).filter { variables.isEmpty && concernsSubject($0) }.compactMap {
            index in
            guard let actor = steps[index].isRequest ? steps[index].sources.first : index else { return nil }
            return steps[...actor].last { $0.machine == steps[actor].machine && $0.endsCall }?.sources.last
        }
        add(prompts.sorted { frequency(of: steps[$0]) < frequency(of: steps[$1]) }, atMost: 4, alike: 2, spacing: 4)
        let requests: [RecordedRun.Message] = matches.joined().compactMap { steps[$0].request }
        carriers = Set(requests.filter { subjects.texts.contains(where: $0.mentions) }.map(\.rpc))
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
}
