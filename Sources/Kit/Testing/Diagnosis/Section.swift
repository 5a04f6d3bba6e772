import RunRecord
import SimulatedWorld

/// A part of a report. A report that is too long drops its least important items.
struct Section: Codable {
    enum Importance: Int, Codable { case optional, useful, important, essential }

    struct Item: Codable {
        let time: UInt64?
        let mark, text: String
        let details: [String]
        let importance: Importance

        var summary: String {
            (time.map { "At \(VirtualTime(nanoseconds: $0)), " } ?? "") + text + " " + details.joined(separator: "; ")
        }

        func lines(width: Int) -> [String] {
            let start: String = "  \(mark) " + (time.map { "\(VirtualTime(nanoseconds: $0))  " } ?? "")
            func wrapped(_ text: String, after start: String) -> [String] {
                ColumnText.wrapped(text.plain, to: width - start.count - 2).enumerated().map {
                    ($0 == 0 ? start : String(repeating: " ", count: start.count + 2)) + $1
                }
            }
            let indent: String = String(repeating: " ", count: time == nil ? start.count + 2 : start.count)
            return wrapped(text, after: start) + details.flatMap { wrapped($0, after: indent) }
        }
    }

    var heading: String
    var items: [Item] = []
    /// How many items have been dropped.
    var omitted: Int = 0

    init(_ heading: String) { self.heading = heading }

    mutating func add(
        _ text: String, at time: VirtualTime? = nil, mark: String = " ", details: [String] = [],
        _ importance: Importance
    ) {
        if let same = items.firstIndex(where: { $0.text == text && $0.time == time?.nanoseconds }) {
            guard mark == "*", items[same].mark != mark else { return }
            items.remove(at: same)
        }
        items.append(Item(time: time?.nanoseconds, mark: mark, text: text, details: details, importance: importance))
    }

    func lines(width: Int) -> [String] {
        guard !items.isEmpty else { return [] }
        var remarks: [String] = [(">", "> marks the wrong result"), ("*", "* marks the evidence")]
            .filter { mark, _ in items.contains { $0.mark == mark } }.map(\.1)
        if omitted > 0 { remarks.append("\(omitted) left out") }
        let title: String = remarks.isEmpty ? heading : "\(heading.dropLast()) (\(remarks.joined(separator: "; "))):"
        return [""] + ColumnText.wrapped(title.plain, to: width - 2).map { "  " + $0 }
            + items.flatMap { $0.lines(width: width) }
    }
}
