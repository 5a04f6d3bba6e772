/// Explains anomalies in prose. This file has the phrases that all explanations share.
struct Explainer {
    let observations: Observations

    init(_ observations: Observations) { self.observations = observations }

    func name(_ transaction: Int) -> String { observations.history[transaction].name }
    func writer(_ append: Int) -> String { name(observations.appends[append].transaction) }
    func value(_ append: Int) -> String { observations.appends[append].value }
    func key(of append: Int) -> String { observations.keys[observations.appends[append].key].name }

    /// Such as "T1 appended 5 to key x".
    func appended(_ append: Int) -> String { "\(writer(append)) appended \(value(append)) to key \(key(of: append))" }

    /// Such as "T2 read key x as [4, 5]".
    func saw(_ read: Observations.Read, showing values: [String] = []) -> String {
        "\(name(read.transaction)) read key \(observations.keys[read.key].name) as \(text(read.list, showing: values))"
    }

    /// A long list is cut down to its ends and the values that matter.
    private func text(_ list: [String], showing values: [String] = []) -> String {
        let marked = values.flatMap { [list.firstIndex(of: $0), list.lastIndex(of: $0)] }
        let items = abridged(list.count, keeping: [0, list.count - 2, list.count - 1] + marked.compactMap { $0 })
        return "[" + items.map { $0.map { list[$0] } ?? "…" }.joined(separator: ", ") + "]"
    }

    /// The indices to show out of `count` items, with nil for each gap.
    private func abridged(_ count: Int, keeping kept: [Int]) -> [Int?] {
        func isShown(_ index: Int) -> Bool { count <= 8 || kept.contains(index) }
        return (0..<count).filter { isShown($0) || $0 == 0 || isShown($0 - 1) }.map { isShown($0) ? $0 : nil }
    }

    /// - Parameters:
    ///   - index: the transaction.
    ///   - marked: the operations to show even if it has many.
    ///   - arrow: the label of the arrow that leaves it.
    func row(_ index: Int, showing marked: [Int], arrow: String? = nil) -> Figure.Row {
        let transaction = observations.history[index]
        let outcome =
            transaction.outcome == .aborted ? "aborted" : transaction.outcome == .unknown ? "outcome unknown" : ""
        let notes = [transaction.client, outcome].filter { !$0.isEmpty }.joined(separator: ", ")
        let operations = abridged(transaction.operations.count, keeping: marked).map { place in
            switch place.map({ transaction.operations[$0] }) {
            case .append(let key, let value): "append(\(key), \(value))"
            case .read(let key, let list):
                "read(\(key))" + (transaction.outcome == .committed ? " → \(text(list))" : "")
            case nil: "…"
            }
        }
        return Figure.Row(
            title: transaction.name + (notes.isEmpty ? "" : " (\(notes))"),
            operations: operations.joined(separator: "; "), arrow: arrow)
    }
}

extension [Int] {
    var withoutRepeats: [Int] {
        var seen: Set<Int> = []
        return filter { seen.insert($0).inserted }
    }
}
