extension Explainer {
    func explain(_ badRead: Observations.BadRead) -> Anomaly {
        switch badRead {
        case .garbage(let read, let value):
            anomaly(
                .garbageRead, [read], [],
                "\(saw(read, showing: [value])), but no transaction appended \(value) to that key.")
        case .duplicate(let read, let append):
            anomaly(
                .duplicateAppend, [read], [append],
                "\(saw(read, showing: [value(append)])), which has \(value(append)) more than once. "
                    + "\(writer(append)) appended it only once.")
        case .aborted(let read, let append):
            anomaly(
                .abortedRead, [read], [append],
                "\(saw(read, showing: [value(append)])), but \(writer(append)), which appended \(value(append)), "
                    + "aborted. An aborted transaction must have no effect.")
        case .intermediate(let read, let append, let next):
            anomaly(
                .intermediateRead, [read], [append, next],
                "\(saw(read)). \(appended(append)) and then \(value(next)), so \(name(read.transaction)) saw only part "
                    + "of that transaction.")
        case .reordered(let read, let append, let previous):
            anomaly(
                .incompatibleOrder, [read], [previous, append],
                "\(appended(previous)) and then \(value(append)). But "
                    + "\(saw(read, showing: [value(previous), value(append)])), which does not have "
                    + "\(value(previous)) before \(value(append)).")
        case .missesOwn(let read, let append):
            anomaly(
                .internalInconsistency, [read], [append],
                "\(appended(append)). Then \(saw(read, showing: [value(append)])), which does not end with its own "
                    + "append.")
        case .future(let read, let append):
            anomaly(
                .internalInconsistency, [read], [append],
                "\(saw(read, showing: [value(append)])), but it appended \(value(append)) only after that read.")
        case .incompatible(let read, let other, let position):
            anomaly(
                .incompatibleOrder, [other, read], [],
                "\(saw(other, showing: [other.list[position]])), and \(saw(read, showing: [read.list[position]])). "
                    + "A list only grows, so one must be a prefix of the other. But element \(position + 1) is "
                    + "\(other.list[position]) in the first and \(read.list[position]) in the second.")
        }
    }

    private func anomaly(_ kind: Anomaly.Kind, _ reads: [Observations.Read], _ appends: [Int], _ words: String)
        -> Anomaly
    {
        let involved =
            appends.map { (observations.appends[$0].transaction, observations.appends[$0].operation) }
            + reads.map { ($0.transaction, $0.operation) }
        let transactions = involved.map(\.0).withoutRepeats
        let rows = transactions.map { index in row(index, showing: involved.filter { $0.0 == index }.map(\.1)) }
        return Anomaly(
            kind: kind, explanation: words, transactions: transactions,
            keys: reads.map { observations.keys[$0.key].name }, figures: [Figure(rows: rows)])
    }
}
