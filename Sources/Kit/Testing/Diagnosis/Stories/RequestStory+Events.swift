import RunRecord
import SimulatedWorld

extension RequestStory {
    func effects(of entry: Entry) -> [Change] {
        guard let step = entry.server.group.state.application(of: entry) else { return [] }
        let own: [Change] = entry.server.group.state.effects(of: step)
        let named: [Change] = step.changes.filter { $0.path.contains { focus.isKey($0) || focus.isClient($0) } }
        // A client's row is shown whole, however many of its fields have changed.
        let paths: [[String]] = (operation.key == nil && step.indexes.count == 1 ? own : named).map { change in
            change.path.firstIndex(where: focus.isClient).map { Array(change.path[...$0]) } ?? change.path
        }
        return paths.uniqued().map { Change(path: $0, old: step.from.state[$0], new: step.to.state[$0]) }
    }

    func add(to section: inout Section, isWrong: Bool, _ importance: Section.Importance) {
        section.add(
            "\(operation.client) calls \(operation.call)", at: operation.start,
            importance == .important ? .useful : .optional)
        let entries: [Entry] = operation.entries
        for (position, entry) in entries.enumerated() {
            let isEvidence: Bool = clue != nil && evidence.contains { $0 === entry }
            let matters: Bool =
                isEvidence || entry === operation.answer?.entry
                || !operation.isRead && !effects(of: entry).isEmpty && position < 8
            guard matters || clue != nil && (position == 0 || entries.count <= 4) || entry === entries.last else {
                section.omitted += 1; continue
            }
            add(
                entry, to: &section, mark: isEvidence ? "*" : " ",
                isEvidence && importance == .important ? .essential : matters ? importance : .optional)
        }
        guard let end = operation.end else { return }
        if let answer = operation.answer, answer.entry == nil, let (time, reply) = answer.reply {
            section.add(
                "\(answer.server?.name ?? "") receives from \(operation.client): \(answer.words)", at: answer.arrival,
                mark: clue == nil ? " " : "*",
                details: [
                    "=> \(answer.bypassesLog ? "appends no entry; " : "")at \(time), replies \(reply.text(length: 80))"
                ], importance)
        }
        let result: String = operation.output == .none ? "" : " \(operation.output.literal())"
        section.add(
            "\(operation.words) returns\(result)", at: end, mark: isWrong ? ">" : " ", isWrong ? .essential : importance
        )
    }

    private func add(_ entry: Entry, to section: inout Section, mark: String, _ importance: Section.Importance) {
        let exchange: Exchange? = ([operation.answer].compactMap(\.self) + operation.attempts).first {
            $0.entry === entry
        }
        var facts: [String] = [entry.fate(until: history.horizon)]
        if !operation.isRead, let step = entry.server.group.state.application(of: entry),
            entry.isCommitted(by: history.horizon)
        {
            let effects: [Change] = effects(of: entry)
            if !effects.isEmpty {
                facts.append((step.indexes.count > 1 ? "\(step.words) together: " : "") + focus.text(of: effects))
            } else if key.didExecute(entry, of: operation) == false {
                facts.append("no effect")
            }
        }
        if let (time, reply) = exchange?.reply {
            let loss: String = exchange?.completion == nil ? " (not received)" : ""
            facts.append("\(time == entry.commitTime ? "" : "at \(time), ")replies \(reply.text(length: 60))\(loss)")
        }
        section.add(
            "\(entry.server.name) appends for \(operation.client) \(entry.words)", at: entry.time, mark: mark,
            details: ["=> " + facts.joined(separator: "; ")], importance)
        guard let other = entry.replacement, other.isCommitted(by: history.horizon), mark == "*" else { return }
        section.add(
            "\(other.server.name)'s command of term \(other.term) replaces it as \(other.words)", at: other.commitTime,
            mark: mark, importance)
    }
}

extension Entry {
    func fate(until end: VirtualTime) -> String {
        if let commitTime, commitTime <= end { return "committed at \(commitTime)" }
        return replacement?.isCommitted(by: end) == true ? "replaced by another leader's entry" : "not committed"
    }
}
