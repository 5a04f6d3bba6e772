/// The appends and reads of a history, numbered, and what the reads show about the order of the appends.
struct Observations {
    struct Append {
        let transaction: Int
        let operation: Int
        let key: Int
        let value: String
        /// The same transaction's appends to this key before and after this one.
        let previous: Int?
        var next: Int?
        /// Its index in the key's list. An append that nobody read comes after all others.
        var position: Int = .max

        var isRead: Bool { position != .max }
    }

    struct Read {
        let transaction: Int
        let operation: Int
        let key: Int
        let list: [String]
    }

    struct Key {
        let name: String
        var appendsByValue: [String: Int] = [:]
        /// The key's longest read, and the appends that it contains. All other reads of the key are prefixes of it.
        var longestRead: Read?
        var order: [Int] = []
        /// For each transaction that took effect, its first append to this key that appears in no read.
        var unread: [Int] = []
    }

    /// A read that no level allows.
    enum BadRead {
        case garbage(Read, value: String)
        case duplicate(Read, append: Int)
        case aborted(Read, append: Int)
        case intermediate(Read, append: Int, next: Int)
        /// The read shows an append without the same transaction's previous append.
        case reordered(Read, append: Int, previous: Int)
        case missesOwn(Read, append: Int)
        case future(Read, append: Int)
        case incompatible(Read, other: Read, position: Int)
    }

    let history: [RecordedTransaction]
    private(set) var keys: [Key] = []
    private(set) var appends: [Append] = []
    /// The reads that a transaction made before its first append to the same key. Later reads imply no dependencies
    /// beyond the order of the appends.
    private(set) var reads: [Read] = []
    /// The reads whose transaction later appends to the same key, each paired with the first such append.
    private(set) var updates: [(read: Int, append: Int)] = []
    /// For each transaction, whether it took effect. One with an unknown outcome counts only if a read saw its appends.
    /// Assuming that the rest aborted cannot create an anomaly.
    private(set) var tookEffect: [Bool]
    private var keyNumbers: [String: Int] = [:]
    /// For each transaction, the numbers of its appends.
    private(set) var appendRanges: [Range<Int>] = []

    init(_ history: [RecordedTransaction]) throws(IsolationCheckError) {
        self.history = history
        tookEffect = history.map { $0.outcome == .committed }
        var latest: [Int: Int] = [:]
        for (index, transaction) in history.enumerated() {
            let first = appends.count
            for case (let operation, .append(let name, let value)) in transaction.operations.enumerated() {
                let key = number(ofKey: name)
                if let other = keys[key].appendsByValue.updateValue(appends.count, forKey: value) {
                    throw .repeatedAppend(key: name, value: value, first: appends[other].transaction, second: index)
                }
                let previous = latest.updateValue(appends.count, forKey: key).flatMap { $0 >= first ? $0 : nil }
                if let previous { appends[previous].next = appends.count }
                appends.append(
                    Append(transaction: index, operation: operation, key: key, value: value, previous: previous))
            }
            appendRanges.append(first..<appends.count)
        }
    }

    private mutating func number(ofKey name: String) -> Int {
        if let known = keyNumbers[name] { return known }
        keyNumbers[name] = keys.count
        keys.append(Key(name: name))
        return keys.count - 1
    }

    /// Orders the appends by the reads of the committed transactions.
    /// - Returns: the first read that no order explains.
    mutating func readLists() -> BadRead? {
        for (index, transaction) in history.enumerated() where transaction.outcome == .committed {
            // For each key, the transaction's latest append so far and its next one.
            var own: [Int: (latest: Int?, next: Int?)] = [:]
            for append in appendRanges[index] where appends[append].previous == nil {
                own[appends[append].key] = (nil, append)
            }
            var append = appendRanges[index].lowerBound
            for (place, operation) in transaction.operations.enumerated() {
                switch operation {
                case .append:
                    own[appends[append].key] = (append, appends[append].next)
                    append += 1
                case .read(let name, let list):
                    let read = Read(transaction: index, operation: place, key: number(ofKey: name), list: list)
                    if let bad = add(read, after: own[read.key]?.latest, before: own[read.key]?.next) { return bad }
                }
            }
        }
        for (number, append) in appends.enumerated() where !append.isRead && tookEffect[append.transaction] {
            if append.previous.map({ appends[$0].isRead }) ?? true { keys[append.key].unread.append(number) }
        }
        return nil
    }

    private mutating func add(_ read: Read, after latest: Int?, before next: Int?) -> BadRead? {
        let known = keys[read.key].longestRead
        let common = zip(read.list, known?.list ?? []).prefix { $0 == $1 }.count
        // The common prefix has been checked already.
        var rest: [Int] = []
        var restSet: Set<Int> = []
        func shows(_ append: Int) -> Bool { appends[append].position < common || restSet.contains(append) }
        for value in read.list[common...] {
            guard let append = keys[read.key].appendsByValue[value] else { return .garbage(read, value: value) }
            if shows(append) { return .duplicate(read, append: append) }
            if history[appends[append].transaction].outcome == .aborted { return .aborted(read, append: append) }
            if let previous = appends[append].previous, !shows(previous) {
                return .reordered(read, append: append, previous: previous)
            }
            rest.append(append)
            restSet.insert(append)
        }

        let last = rest.last ?? keys[read.key].order.prefix(common).last
        if let next, shows(next) { return .future(read, append: next) }
        if let latest {
            guard last == latest else { return .missesOwn(read, append: latest) }
        } else if let last, let following = appends[last].next {
            return .intermediate(read, append: last, next: following)
        }
        if let known, common < known.list.count, !rest.isEmpty {
            return .incompatible(read, other: known, position: common)
        }

        for append in rest {
            appends[append].position = keys[read.key].order.count
            keys[read.key].order.append(append)
            tookEffect[appends[append].transaction] = true
        }
        if !rest.isEmpty { keys[read.key].longestRead = read }
        if latest == nil { reads.append(read) }
        if latest == nil, let next { updates.append((reads.count - 1, next)) }
        return nil
    }

    /// Two transactions that read the same list and then append to it, whether or not a read orders the appends.
    func lostUpdate() -> [Dependency]? {
        var firsts: [[Int]: (read: Int, append: Int)] = [:]
        for update in updates {
            let read = reads[update.read]
            let version = [read.key, read.list.count]
            guard let first = firsts[version] else {
                firsts[version] = update
                continue
            }
            if first.append != update.append {
                return [.readWrite(first.read, update.append), .readWrite(update.read, first.append)]
            }
        }
        return nil
    }
}
