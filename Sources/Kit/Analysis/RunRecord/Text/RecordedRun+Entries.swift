extension RecordedRun {
    /// Describes the log entries that have had an index. A server's state holds only their terms, so the commands come
    /// from the requests that made a follower append them.
    /// - Parameter machines: the servers whose groups to search; empty for all.
    package func entries(at index: Int, on machines: Set<String>) -> [String] {
        let groups: Set<String> = Set(servers.filter { machines.isEmpty || machines.contains($0.name) }.map(\.group))
        var found: [(name: String, contents: RecordValue?)] = []
        for step in StepBuilder(self).steps {
            for change in step.changes where change.name == "log" && 0 < index && index <= change.new.logEnd {
                let later: Int = change.new.logEnd - index
                guard let term = change.new.logTerms(after: change.snapshotIndex).dropLast(later).last,
                    let group = servers.first(where: { $0.name == step.machine })?.group, groups.contains(group)
                else { continue }
                let name: String = "Entry \(index) of term \(term.brief)\(groups.count > 1 ? " in group \(group)" : "")"
                let position: Int = found.firstIndex { $0.name == name } ?? found.count
                if position == found.count { found.append((name, nil)) }
                guard found[position].contents == nil, step.isRequest else { continue }
                found[position].contents = step.message?.body.entry(followedBy: later, term: term)
            }
        }
        return found.map { "\($0): \($1?.literal() ?? "no recorded message shows its command")" }
    }
}

extension RecordValue {
    /// Finds an entry by its distance from the end of a request's list, which is where the follower's log now ends.
    fileprivate func entry(followedBy later: Int, term: RecordValue) -> RecordValue? {
        if case .fields(let fields) = self {
            return fields.lazy.compactMap { $0.1.entry(followedBy: later, term: term) }.first
        }
        guard let list, later < Self.length(of: list) else { return nil }
        // The middle of a long list is a text.
        let entry: RecordValue? =
            list.reversed().prefix { $0.text == nil }.dropFirst(later).first
            ?? list.prefix { $0.text == nil }.dropFirst(Self.length(of: list) - later - 1).first
        guard case .fields(let fields)? = entry, fields.contains(where: { $0.1 == term }) else { return nil }
        return entry
    }
}
