import SimulatedWorld

extension Section {
    /// Adds a transition, with some of its entries and of its changes.
    mutating func add(
        _ step: Transition, showing entries: [Entry], effects: [Change], focus: Focus, _ importance: Importance
    ) {
        let name: String = step.to.server.name
        let commands: [String] = entries.suffix(2).map(\.words)
        let verb: String = step.to.server.samples.contains { $0 === step.to } ? "applies" : "is applying"
        let text: String =
            step.indexes.isEmpty
            ? "\(name) has changed its state without applying an entry"
            : step.indexes.count == 1 && !commands.isEmpty
                ? "\(name) \(verb) \(commands[0])" : "\(name) \(verb) \(step.words)"
        let details: [String] = (step.indexes.count > 1 ? commands : []) + ["=> " + focus.text(of: effects)]
        add(text, at: step.to.time, details: details, importance)
    }
}

extension Focus {
    func text(of changes: [Change]) -> String {
        guard !changes.isEmpty else { return "no effect" + (shard.map { " on shard \($0)" } ?? "") }
        func rank(_ change: Change) -> (Int, Int, String) {
            (
                change.path.contains(where: isKey) ? 0 : 1,
                change.path.contains(where: isClient) ? 0 : change.path.count, change.path.joined()
            )
        }
        let shown: [String] = changes.sorted { rank($0) < rank($1) }.prefix(3).map(text)
        return (shown + (changes.count > 3 ? ["\(changes.count - 3) more"] : [])).joined(separator: "; ")
    }
}

extension Transition {
    var words: String { indexes.count == 1 ? "entry \(to.index)" : "entries \(indexes.lowerBound) to \(to.index)" }
}

extension RunHistory {
    /// A group's transitions up to the failure, including one that the failure interrupted.
    func transitions(of group: GroupHistory) -> [Transition] {
        let interrupted: [Transition] = group.servers.compactMap { server in
            guard !group.state.isDelayed, let last = server.samples.last, let final = finalSamples[server.machine],
                final.index > last.index
            else { return nil }
            return Transition(from: last, to: final)
        }
        return (group.state.transitions + interrupted).filter { $0.to.time <= horizon }
    }

    /// The transitions in which a group first applied each entry, and those in which its leader applied none.
    func progress(of group: GroupHistory) -> [Transition] {
        var reached: Int = 0
        return transitions(of: group).filter { step in
            defer { reached = max(reached, step.to.index) }
            return step.to.continues(step.from)
                && (step.to.index > reached || step.indexes.isEmpty && step.to.status.isLeader)
        }
    }
}
