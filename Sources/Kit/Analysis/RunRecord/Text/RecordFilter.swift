/// Which events of a run to print. By default all.
package struct RecordFilter: Sendable {
    /// The categories of events to show.
    package var levels = Set(RecordLevel.allCases)
    /// Selects events on these machines, and messages from them. Empty selects all machines.
    package var machines: Set<String> = []
    /// Selects events that mention this term.
    package var term: Int?
    /// Selects events that concern the log entry at this index.
    package var index: Int?
    /// Selects events whose description contains this text, ignoring case.
    package var text: String?
    /// Selects events in this time range, in nanoseconds.
    package var times: ClosedRange<UInt64> = 0...UInt64.max
    /// How many of the last matching events to show; nil shows all.
    package var last: Int?

    package init() {}

    /// The lines of the events that made a server append the entry at `index`. Their fields need not name it.
    func carriers(in run: RecordedRun) -> Set<Int> {
        guard let index else { return [] }
        return Set(run.events.filter { $0.fields.log(covers: index) }.compactMap { $0["cause"]?.number })
    }

    func matches(_ event: RecordEvent, _ words: EventWords, in run: RecordedRun, carriers: Set<Int>) -> Bool {
        guard levels.contains(words.level), times.contains(event.time) else { return false }
        let message = run.message(of: event)
        if !machines.isEmpty {
            let isThere = event.machine.map(machines.contains) ?? false
            guard isThere || message.map({ machines.contains($0.from) }) == true else { return false }
        }
        let contents = message?.body ?? event.fields
        if let term, !contents.has(term, called: "term") { return false }
        if let index, !contents.has(index, called: "index"), !contents.log(covers: index),
            !carriers.contains(event.line)
        {
            return false
        }
        return text.map { Self.text(words.text, contains: $0) } ?? true
    }

    /// An ellipsis matches anything, so that an ID or a value can be copied from a report that has shortened it.
    private static func text(_ text: String, contains pattern: String) -> Bool {
        var rest: Substring = text.lowercased()[...]
        for piece in pattern.lowercased().replacing("...", with: "…").split(separator: "…") {
            guard let match = rest.firstRange(of: piece) else { return false }
            rest = rest[match.upperBound...]
        }
        return true
    }
}

extension RecordValue {
    /// Whether any field, at any depth, has a name that ends with `name` and the value `number`.
    fileprivate func has(_ number: Int, called name: String) -> Bool {
        switch self {
        case .fields(let fields):
            fields.contains { field, value in
                (value == .number(number) && field.lowercased().hasSuffix(name)) || value.has(number, called: name)
                    || (field == "terms" && name == "term" && value.list?.contains(.number(number)) == true)
            }
        case .list(let values): values.contains { $0.has(number, called: name) }
        // Applied entries are recorded as text, so search it for the name followed by the number.
        case .text(let text):
            text.split(whereSeparator: { ", ".contains($0) }).adjacent { $0 == name && $1 == "\(number)" }
        default: false
        }
    }

    fileprivate func log(covers index: Int) -> Bool {
        guard let log = self["state"]?["log"], let from = log["from"]?.number else { return false }
        return (from..<from + (log["terms"]?.list?.count ?? 0)).contains(index)
    }
}

extension Array {
    fileprivate func adjacent(_ condition: (Element, Element) -> Bool) -> Bool {
        zip(self, dropFirst()).contains(where: condition)
    }
}
