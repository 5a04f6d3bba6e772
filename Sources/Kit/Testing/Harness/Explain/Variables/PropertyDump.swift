import Foundation

/// A server's stored properties as text of a bounded length. The text has no addresses, so equal runs give equal text.
struct PropertyDump {
    /// An entry to show even in a long log, and the bounds of that log as the server reports them.
    struct LogEntry {
        let index, lastIndex, snapshotIndex: Int
    }

    private let entry: LogEntry?
    /// A line for the server, and one for each of the solution's structures and objects in it, the outermost first.
    private(set) var lines: [String] = []
    private var properties: StoredProperties
    /// How many more values may be visited for the current property.
    private var budget: Int = 0

    private static let longestValue: Int = 400
    static let usualLength: Int = 3000
    private static let mostObjects: Int = 40
    /// Larger dictionaries and sets show only their size, because showing elements requires sorting them.
    private static let largestTable: Int = 200

    init(of server: Any, named name: String, showing entry: LogEntry? = nil, length: Int = usualLength) {
        self.entry = entry
        properties = StoredProperties(of: server)
        var objects: [(path: String, all: [StoredProperties.Property])] = [(name, properties.open(server) ?? [])]
        var room: Int = length
        var next: Int = 0
        while next < min(objects.count, Self.mostObjects), room > 0 {
            let object = objects[next]
            var parts: [String] = []
            for (name, value) in object.all where room > 0 {
                budget = 2000
                if let inner = members(of: value) {
                    objects.append(("\(object.path).\(name)", inner))
                } else if let text = text(of: value, level: 0) {
                    parts.append(
                        "\(name) = \(text.prefix(Self.longestValue))\(text.count > Self.longestValue ? "…" : "")")
                    room -= parts[parts.count - 1].count
                }
            }
            if !parts.isEmpty { lines.append("\(object.path): \(parts.joined(separator: "; "))") }
            room -= object.path.count
            next += 1
        }
        if room <= 0 || next < objects.count { lines.append("\(name): further variables are left out") }
    }

    /// The properties of a value that gets a line of its own.
    private mutating func members(of value: Any) -> [StoredProperties.Property]? {
        let mirror: Mirror = Mirror(reflecting: value)
        switch mirror.displayStyle {
        case .optional: return mirror.children.first.flatMap { members(of: $0.value) }
        case .struct, .class: return properties.open(value)
        default: return nil
        }
    }

    /// Nil for a value that has nothing to show, such as a closure, a task, the node, or an object that is shown
    /// elsewhere.
    private mutating func text(of value: Any, level: Int) -> String? {
        budget -= 1
        guard budget > 0, level < StoredProperties.mostLevels else { return "…" }
        let mirror: Mirror = Mirror(reflecting: value)
        if mirror.displayStyle == .optional {
            return mirror.children.first.map { element($0.value, level: level) } ?? "nil"
        }
        if let scalar = Self.scalar(value) { return scalar }
        switch mirror.displayStyle {
        case .collection: return type(of: value) == [Peer].self ? nil : list(mirror.children, level: level + 1)
        case .dictionary, .set: return table(mirror, level: level + 1)
        case .tuple: return fields(StoredProperties.properties(in: mirror), level: level + 1)
        case .enum:
            guard let (label, payload) = mirror.children.first else { return "\(value)" }
            let inner: String = element(payload, level: level + 1)
            return (label ?? "") + (inner.hasPrefix("(") ? inner : "(\(inner))")
        case .struct where ["LabKit", "MITKit"].contains(StoredProperties.module(of: value)):
            return fields(StoredProperties.properties(in: mirror), level: level + 1)
        case .struct, .class: return properties.open(value).flatMap { fields($0, level: level + 1) }
        default: return nil
        }
    }

    private static func scalar(_ value: Any) -> String? {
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
        let isPlain: Bool = value is any Numeric || value is Bool || value is Duration || value is any RangeExpression
        return isPlain ? "\(value)" : nil
    }

    /// Formats an element of a collection or optional. An opaque one, such as a task, is shown by its type name,
    /// because its presence matters.
    private mutating func element(_ value: Any, level: Int) -> String {
        if let text = text(of: value, level: level) { return text }
        let name: Substring = "\(type(of: value))".prefix { $0.isLetter || $0.isNumber }
        return "<\(name.isEmpty ? "opaque" : name)>"
    }

    private mutating func fields(_ all: [StoredProperties.Property], level: Int) -> String? {
        let parts: [String] = all.compactMap { name, value in
            text(of: value, level: level).map { name.isEmpty ? $0 : "\(name): \($0)" }
        }
        return parts.isEmpty ? nil : "(\(parts.joined(separator: ", ")))"
    }

    private mutating func list(_ children: Mirror.Children, level: Int) -> String {
        func child(_ offset: Int) -> Any { children[children.index(children.startIndex, offsetBy: offset)].value }
        let count: Int = children.count
        guard let entry, count > 0, (0...1).contains(count - entry.lastIndex + entry.snapshotIndex),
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

    private mutating func table(_ mirror: Mirror, level: Int) -> String {
        let count: Int = mirror.children.count
        guard count <= min(Self.largestTable, budget) else { return "[\(count) items]" }
        var rows: [(key: String, value: Any?)] = mirror.children.map { _, row in
            let pair: [Any] = mirror.displayStyle == .set ? [row] : Mirror(reflecting: row).children.map(\.value)
            return (element(pair.first ?? row, level: level), pair.dropFirst().first)
        }
        // Shorter keys come first, so that numbers are in order.
        rows.sort { ($0.key.count, $0.key) < ($1.key.count, $1.key) }
        return Self.shortened(count: count) { index in
            rows[index].key + (rows[index].value.map { ": " + element($0, level: level) } ?? "")
        }
    }

    /// All items if they are few and short, and otherwise the first and the last two.
    private static func shortened(count: Int, item: (Int) -> String) -> String {
        let indexes: [Int] = count > StoredProperties.mostElements ? [0, count - 2, count - 1] : Array(0..<count)
        var items: [String] = indexes.map(item)
        if count > 3, items.count < count || items.joined(separator: ", ").count > longestValue {
            items = [items[0], "… \(count - 3) more …"] + items.suffix(2)
        }
        return "[\(items.joined(separator: ", "))]"
    }
}
