/// Which events of a run to print. By default all.
package struct RecordFilter: Sendable {
    /// Only these kinds.
    package var levels = Set(RecordLevel.allCases)
    /// Only what happens on these machines, or is sent by them.
    package var machines: Set<String> = []
    /// Only what has to do with this term.
    package var term: Int?
    /// Only what has to do with the entry at this index.
    package var index: Int?
    /// Only what holds this text, in any case.
    package var text: String?
    /// Only what happens in this time, in nanoseconds.
    package var times: ClosedRange<UInt64> = 0...UInt64.max
    /// Only the last events of all that are left; nil for all.
    package var last: Int?

    package init() {}

    func matches(_ event: RecordEvent, _ words: EventWords, in run: RecordedRun) -> Bool {
        guard levels.contains(words.level), times.contains(event.time) else { return false }
        let message = run.message(of: event)
        if !machines.isEmpty {
            let isThere = event.machine.map(machines.contains) ?? false
            guard isThere || message.map({ machines.contains($0.from) }) == true else { return false }
        }
        let contents = message?.body ?? event.fields
        if let term, !contents.has(term, called: "term") { return false }
        if let index, !contents.has(index, called: "index"), !contents.log(covers: index) { return false }
        if let text, !words.text.lowercased().contains(text.lowercased()) { return false }
        return true
    }
}

extension RecordValue {
    /// Whether a field whose name ends so has this value, here or inside.
    fileprivate func has(_ number: Int, called name: String) -> Bool {
        switch self {
        case .fields(let fields):
            fields.contains { field, value in
                (value == .number(number) && field.lowercased().hasSuffix(name)) || value.has(number, called: name)
                    || (field == "terms" && name == "term" && value.list?.contains(.number(number)) == true)
            }
        case .list(let values): values.contains { $0.has(number, called: name) }
        // What was applied is told in words.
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
