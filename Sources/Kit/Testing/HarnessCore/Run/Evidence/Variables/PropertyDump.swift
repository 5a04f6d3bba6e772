import Foundation

/// A server's stored properties as text of a bounded length. The text has no addresses, so equal runs give equal text.
package struct PropertyDump {
    /// An entry to show even in a long log, and the bounds of that log as the server reports them.
    package struct LogEntry {
        let index, lastIndex, snapshotIndex: Int
    }

    private typealias Opened = (value: Any, contents: Traversal.Contents, isElement: Bool)

    private let entry: LogEntry?
    /// The keys whose rows to show even in a long table.
    private let subjects: [String]
    /// A line for the server, and one for each of the solution's structures and objects in it, the outermost first.
    package private(set) var lines: [String] = []
    /// The same properties, by a path such as `S0.log.entries`.
    package private(set) var values: [String: String] = [:]
    private let traversal: Traversal

    private static let longestValue: Int = 400
    package static let usualLength: Int = 3000
    private static let mostObjects: Int = 40
    /// Larger dictionaries and sets show only their size, because showing elements requires sorting them.
    private static let largestTable: Int = 200

    package init(
        of server: Any, named name: String, showing entry: LogEntry? = nil, about subjects: [String] = [],
        length: Int = usualLength
    ) {
        self.subjects = subjects
        self.entry = entry
        traversal = Traversal(of: server, budget: 1)
        guard case .fields(let properties, _) = traversal.open(server) else { return }
        var objects: [(path: String, all: [Traversal.Property])] = [(name, properties)]
        var room: Int = length
        var next: Int = 0
        while next < min(objects.count, Self.mostObjects), room > 0 {
            let object = objects[next]
            var parts: [String] = []
            for (name, value) in object.all where room > 0 {
                traversal.budget = 5000
                let opened: Opened = open(value)
                if case .fields(let inner, isOwn: true) = opened.contents {
                    objects.append(("\(object.path).\(name)", inner))
                } else if let text = text(of: opened, level: 0) {
                    let shown: String = text.prefix(Self.longestValue) + (text.count > Self.longestValue ? "…" : "")
                    parts.append("\(name) = \(shown)")
                    values["\(object.path).\(name)"] = shown
                    room -= parts[parts.count - 1].count
                }
            }
            if !parts.isEmpty { lines.append("\(object.path): \(parts.joined(separator: "; "))") }
            room -= object.path.count
            next += 1
        }
        if room <= 0 || next < objects.count { lines.append("\(name): further variables are left out") }
    }

    /// Opens a value, or the one that an optional holds.
    private func open(_ value: Any, isElement: Bool = false) -> Opened {
        let contents: Traversal.Contents = traversal.open(value)
        if case .optional(let wrapped?) = contents { return open(wrapped, isElement: true) }
        return (value, contents, isElement)
    }

    /// Nil for a value that has nothing to show, such as a closure, a task, the node, or an object that is shown
    /// elsewhere. In a collection or an optional, such a value is shown by its type, because its presence matters.
    private func text(of opened: Opened, level: Int) -> String? {
        guard level < StoredProperties.mostLevels else { return "…" }
        var text: String?
        switch opened.contents {
        case .opaque, .visited: break
        case .overBudget: text = "…"
        case .optional: text = "nil"
        case .scalar: text = Self.scalar(opened.value)
        case .list(let elements): text = type(of: opened.value) == [Peer].self ? nil : list(elements, level: level + 1)
        case .table(let count, let rows):
            text =
                count <= min(Self.largestTable, traversal.budget) ? table(rows(), level: level + 1) : "[\(count) items]"
        case .fields(let properties, _): text = fields(properties, level: level + 1)
        case .enumeration(let name, let payload):
            let inner: String = element(payload, level: level + 1)
            text = name + (inner.hasPrefix("(") ? inner : "(\(inner))")
        }
        guard text == nil, opened.isElement else { return text }
        let name: Substring = "\(type(of: opened.value))".prefix { $0.isLetter || $0.isNumber }
        return "<\(name.isEmpty ? "opaque" : name)>"
    }

    private static func scalar(_ value: Any) -> String {
        if type(of: value) == [UInt8].self || value is Data || value is String { return oneLine(value) }
        if value is NodeClock.Instant, let time = Mirror(reflecting: value).children.first?.value as? UInt64 {
            return "\(VirtualTime(nanoseconds: time))"
        }
        // A number this large is probably a random ID. Abbreviate it as the event list does.
        if let number = value as? any BinaryInteger, let id = UInt64(exactly: number), id > 1 << 53,
            id != Int.max, id != .max
        {
            return "0x…\(String(id, radix: 16).suffix(4))"
        }
        return (value as? Peer)?.name ?? "\(value)"
    }

    private func element(_ value: Any, level: Int) -> String {
        text(of: open(value, isElement: true), level: level) ?? ""
    }

    private func fields(_ all: [Traversal.Property], level: Int) -> String? {
        let parts: [String] = all.compactMap { name, value in
            text(of: open(value), level: level).map { name.isEmpty ? $0 : "\(name): \($0)" }
        }
        return parts.isEmpty ? nil : "(\(parts.joined(separator: ", ")))"
    }

    private func list(_ children: Mirror.Children, level: Int) -> String {
        func child(_ offset: Int) -> Any { children[children.index(children.startIndex, offsetBy: offset)].value }
        let count: Int = children.count
        guard let entry, count > 0, (0...1).contains(count - entry.lastIndex &+ entry.snapshotIndex),
            entry.index > entry.lastIndex - count, entry.index <= entry.lastIndex, Self.isLogEntry(child(0))
        else { return Self.shortened(count: count) { element(child($0), level: level) } }
        // The list ends with the entry at `lastIndex`, with or without a placeholder at its start.
        let first: Int = entry.lastIndex - count + 1
        let all: [Int] = Array(first...entry.lastIndex)
        let wanted: [Int] =
            count <= 4 ? all : all.filter { [entry.index - 1, entry.index, entry.lastIndex].contains($0) }
        var items: [String] = []
        for (index, previous) in zip(wanted, [first - 1] + wanted) {
            if index > previous + 1 { items.append("… \(index - previous - 1) more …") }
            items.append("#\(index) " + element(child(index - first), level: level))
        }
        return "[\(items.joined(separator: ", "))]"
    }

    private static func isLogEntry(_ value: Any) -> Bool {
        Mirror(reflecting: value).children.contains { $0.label?.lowercased() == "term" }
    }

    private func table(_ all: [(key: Any, value: Any?)], level: Int) -> String {
        var rows: [(key: String, value: Any?)] = all.map { (element($0, level: level), $1) }
        // Shorter keys come first, so that numbers are in order.
        rows.sort { ($0.key.count, $0.key) < ($1.key.count, $1.key) }
        // An instance's name has its key in single quotes.
        let keys: [String] = subjects.flatMap { $0.split(separator: "'") }.map { "\"\($0)\"" }
        let wanted: [Int] = rows.indices.filter { index in keys.contains { rows[index].key.contains($0) } }
        return Self.shortened(count: rows.count, keeping: wanted.suffix(3).reversed()) { index in
            rows[index].key + (rows[index].value.map { ": " + element($0, level: level) } ?? "")
        }
    }

    /// All items if they are few and short. Otherwise the wanted ones, or else those of a rare shape and the ends.
    private static func shortened(count: Int, keeping wanted: [Int] = [], item: (Int) -> String) -> String {
        let ends: [Int] = [count - 1, 0, count - 2].filter((0..<count).contains)
        // The first to be read get the budget.
        let read: [Int] = (wanted + ends + (0..<count).suffix(largestTable).reversed()).uniqued()
        let items: [Int: String] = Dictionary(uniqueKeysWithValues: read.map { ($0, item($0)) })
        func text(_ indexes: [Int]) -> String {
            let parts: [[String?]] = zip([-1] + indexes.sorted(), indexes.sorted() + [count]).map { previous, index in
                [index > previous + 1 ? "… \(index - previous - 1) more …" : nil, items[index]]
            }
            return "[\(parts.joined().compactMap(\.self).joined(separator: ", "))]"
        }
        if count <= StoredProperties.mostElements, text(read).count <= longestValue { return text(read) }
        let complete: [Int] = read.filter { items[$0]?.hasSuffix("…") == false }
        let rare: [[Int]] = Dictionary(grouping: complete) { shape(of: items[$0] ?? "") }.values
            .filter { 2 * $0.count <= read.count }
        let rarestFirst: [[Int]] = rare.sorted { (one: [Int], other: [Int]) in
            (one.count, other[0]) < (other.count, one[0])
        }
        let unusual: [Int] = rarestFirst.flatMap { $0.prefix(3) }
        var shown: [Int] = (wanted.isEmpty ? unusual.prefix(4) + ends : wanted).uniqued()
        while shown.count > 1, text(shown).count > longestValue { shown.removeLast() }
        return text(shown)
    }

    /// The words of an item, such as its cases, flags and nils, without its numbers and texts.
    private static func shape(of item: String) -> Set<Substring> {
        let unquoted: [Substring] = item.split(omittingEmptySubsequences: false) { $0 == "\"" || $0 == "'" }
            .enumerated().filter { $0.offset.isMultiple(of: 2) }.map(\.element)
        return Set(unquoted.flatMap { $0.split { " ,:()[]".contains($0) } }.filter { $0.allSatisfy(\.isLetter) })
    }
}
