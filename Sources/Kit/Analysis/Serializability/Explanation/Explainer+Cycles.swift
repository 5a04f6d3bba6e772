extension Explainer {
    /// The maximum number of cases that a proof shows.
    private static let shownCases: Int = 8

    func explain(cycle: [Dependency]) -> Anomaly {
        let kind = kind(of: cycle)
        var lines = steps(of: cycle)
        lines.append("So \(name(observations.source(of: cycle[0]))) must come before itself, which is impossible.")
        if [.nonRepeatableRead, .readSkew, .longFork].contains(kind) { lines.append(Self.snapshotRule) }
        return anomaly(kind, lines, [cycle])
    }

    func explain(lostUpdate cycle: [Dependency]) -> Anomaly {
        let ending =
            "Both read the same list, appended to it and committed. Whichever came second should have seen the other's "
            + "append, or aborted."
        return anomaly(.lostUpdate, steps(of: cycle) + [ending], [cycle])
    }

    func explain(cases: [[Dependency]]) -> Anomaly {
        var lines = [
            "Of two transactions that append to the same key, one must commit before the other takes its snapshot. "
                + "No read shows the order of some appends, but every order leads to one of \(cases.count) cycles."
        ]
        let shown = Array(cases.prefix(Self.shownCases))
        for (index, cycle) in shown.enumerated() {
            lines += ["Cycle \(index + 1):"] + steps(of: cycle).map { "  " + $0 }
        }
        if cases.count > shown.count { lines.append("The other cycles are not shown.") }
        return anomaly(.writeConflict, lines + [Self.snapshotRule], shown)
    }

    private static let snapshotRule: String =
        "Reading from snapshots explains a cycle only if it has two read-write steps in a row."

    private func anomaly(_ kind: Anomaly.Kind, _ lines: [String], _ cycles: [[Dependency]]) -> Anomaly {
        let transactions = cycles.joined().map(observations.source).withoutRepeats
        let doubts = transactions.filter { observations.history[$0].outcome == .unknown }.compactMap(proofOfCommit)
        return Anomaly(
            kind: kind, explanation: (lines + doubts).joined(separator: "\n"), transactions: transactions,
            keys: cycles.joined().compactMap(key), figures: cycles.map(figure))
    }

    private func proofOfCommit(of transaction: Int) -> String? {
        guard let append = observations.appendRanges[transaction].first(where: { observations.appends[$0].isRead }),
            let read = observations.keys[observations.appends[append].key].longestRead
        else { return nil }
        return "The outcome of \(name(transaction)) was not reported, but it must have committed: it appended "
            + "\(value(append)), and \(saw(read, showing: [value(append)]))."
    }

    private func kind(of cycle: [Dependency]) -> Anomaly.Kind {
        let misses = cycle.count(where: \.isReadWrite)
        if cycle.contains(where: \.isRealTime) { return misses == 1 && cycle.count == 2 ? .staleRead : .realTimeCycle }
        if misses == 0 { return cycle.contains(where: \.isWriteRead) ? .circularInformationFlow : .writeCycle }
        if misses == 1 {
            guard cycle.count == 2, key(of: cycle[0]) == key(of: cycle[1]) else { return .readSkew }
            return cycle.contains(where: \.isWriteRead) ? .nonRepeatableRead : .lostUpdate
        }
        guard cycle.indices.contains(where: { cycle[$0].isReadWrite && cycle[($0 + 1) % cycle.count].isReadWrite })
        else { return .longFork }
        let hasReadOnly = cycle.contains { observations.appendRanges[observations.source(of: $0)].isEmpty }
        return hasReadOnly ? .readOnlyAnomaly : .writeSkew
    }

    private func key(of step: Dependency) -> String? {
        switch step {
        case .writeWrite(let append, _), .writeRead(let append, _), .supposed(let append, _): key(of: append)
        case .readWrite(let read, _): observations.keys[observations.reads[read].key].name
        case .realTime: nil
        }
    }

    private func steps(of cycle: [Dependency]) -> [String] {
        cycle.indices.map { index in
            let first = name(observations.source(of: cycle[index]))
            let second = name(observations.source(of: cycle[(index + 1) % cycle.count]))
            return "\(first) must come before \(second)\(reason(for: cycle[index], second))."
        }
    }

    private func reason(for step: Dependency, _ second: String) -> String {
        switch step {
        case .writeWrite(let early, let late):
            let read = observations.keys[observations.appends[early].key].longestRead
            let witness = read.map { saw($0, showing: [value(early), value(late)]) } ?? ""
            let order =
                observations.appends[late].isRead
                ? "with \(value(early)) before \(value(late))" : "with \(value(early)) but not yet \(value(late))"
            return ": \(appended(early)), \(second) appended \(value(late)), and \(witness), \(order)"
        case .writeRead(let append, let read):
            return ": \(appended(append)), and \(saw(observations.reads[read], showing: [value(append)]))"
        case .readWrite(let read, let append):
            let missed = append.map { "the \(value($0)) that" } ?? "what"
            return ": \(saw(observations.reads[read])), without \(missed) \(second) appended"
        case .realTime(let first): return ": \(name(first)) ended before \(second) began"
        case .supposed(let early, let late):
            return " if \(appended(early)) before \(second) appended \(value(late))"
        }
    }

    private func figure(_ cycle: [Dependency]) -> Figure {
        Figure(
            rows: cycle.indices.map { index in
                let step = cycle[index]
                let marked = [
                    operations(of: cycle[(index + cycle.count - 1) % cycle.count]).second, operations(of: step).first,
                ]
                return row(observations.source(of: step), showing: marked.compactMap { $0 }, arrow: label(of: step))
            })
    }

    /// The operations that a step connects, each by its index in its transaction.
    private func operations(of step: Dependency) -> (first: Int?, second: Int?) {
        let appends = observations.appends
        return switch step {
        case .writeWrite(let early, let late), .supposed(let early, let late):
            (appends[early].operation, appends[late].operation)
        case .writeRead(let append, let read): (appends[append].operation, observations.reads[read].operation)
        case .readWrite(let read, let append):
            (observations.reads[read].operation, append.map { appends[$0].operation })
        case .realTime: (nil, nil)
        }
    }

    private func label(of step: Dependency) -> String {
        let kind =
            switch step {
            case .writeWrite: "write-write"
            case .writeRead: "write-read"
            case .readWrite: "read-write"
            case .realTime: "real time"
            case .supposed: "supposed write-write"
            }
        return kind + (key(of: step).map { " on key \($0)" } ?? "")
    }
}
