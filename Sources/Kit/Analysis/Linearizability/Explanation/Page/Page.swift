import HTMLEscaping
import CPages
import Foundation

/// HTML output.
extension Explanation {
    /// Returns a self-contained HTML page with a zoomable timeline, one row for each client, and filters for keys and
    /// clients. The page opens on the core of a violation, or on the start of a linearizable history.
    /// - Parameter title: what the page is about, such as the name of a test.
    /// - Returns: the page, in UTF-8.
    package func page(title: String) -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        // Encoding strings and integers cannot fail. '<' is escaped because it could close the script element.
        let data = String(decoding: try! encoder.encode(PageData(self)), as: UTF8.self)
            .replacingOccurrences(of: "<", with: "\\u003c")
        let paragraphs = words.split(separator: "\n").map { "<p>\(escapedHTML(String($0)))</p>" }.joined(
            separator: "\n")
        let timeline = timeline()
        let plain =
            timeline.isEmpty ? "" : "<details><summary>As text</summary><pre>\(escapedHTML(timeline))</pre></details>"
        return """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>\(escapedHTML(title))</title>
            <style>
            \(text(quorum_history_page_style()))
            </style>
            </head>
            <body>
            <header>
            <h1>\(escapedHTML(title)) <span class="verdict \(badgeStyle)">\(verdict.word)</span></h1>
            \(paragraphs)
            \(plain)
            </header>
            \(text(quorum_history_page_controls()))
            <script type="application/json" id="data">\(data)</script>
            <script type="module">
            \(text(quorum_history_page_script()))
            </script>
            </body>
            </html>

            """
    }

    private var badgeStyle: String {
        switch verdict {
        case .linearizable: "good"
        case .notLinearizable: "bad"
        case .undecided: "open"
        }
    }
}

/// Returns the contents of an embedded resource file as a string.
private func text(_ text: quorum_text) -> String {
    String(decoding: UnsafeBufferPointer(start: text.bytes, count: text.count), as: UTF8.self)
}

/// The data that is passed to the page's JavaScript.
private struct PageData: Encodable {
    /// An operation as `[client, call, end or null, number of its key, text]`.
    struct Row: Encodable {
        let client: Int
        let call: Int
        let end: Int?
        let key: Int
        let text: String

        func encode(to encoder: any Encoder) throws {
            var row = encoder.unkeyedContainer()
            try row.encode(client)
            try row.encode(call)
            try row.encode(end)
            try row.encode(key)
            try row.encode(text)
        }
    }

    struct Mark: Encodable {
        let time: Int
        let text: String
    }

    /// The model's state after one operation of a linearization.
    struct After: Encodable {
        let place: Int
        let text: String
    }

    let keys: [String]
    let operations: [Row]
    /// A valid order for each partition, or the longest valid prefix of the failing one.
    let orders: [[Int]]
    let after: [After]
    let core: [Int]
    let stuck: Int?
    /// The index of the key that is not linearizable.
    let failing: Int?
    let marks: [Mark]
    let unit: [String]
    let unitSize: Int
    /// The offset subtracted from every time, as text, if the times are too large for JavaScript's numbers.
    let origin: String?

    init<Object: Model>(_ explanation: Explanation<Object>) {
        let history = explanation.history
        let model = explanation.model
        let partitions = history.map { model.partition(of: $0.input) }
        let keys = Set(partitions).sorted()
        let numbers = Dictionary(uniqueKeysWithValues: keys.enumerated().map { ($1, $0) })
        self.keys = keys
        let origin = Self.origin(of: history.flatMap { [$0.call, $0.end ?? $0.call] } + explanation.marks.map(\.time))
        self.origin = origin == 0 ? nil : String(origin)
        operations = history.indices.map { place in
            Row(
                client: history[place].client, call: history[place].call - origin,
                end: history[place].end.map { $0 - origin }, key: numbers[partitions[place]]!,
                text: explanation.describeOperation(place, limit: 2000))
        }
        switch explanation.verdict {
        case .linearizable(let found):
            orders = found.keys.sorted().map { found[$0]! }
            core = []
            stuck = nil
            failing = nil
        case .notLinearizable(let evidence):
            orders = [evidence.longestPrefix]
            core = evidence.core
            stuck = evidence.stuck
            failing = numbers[evidence.partition]
        case .undecided:
            orders = []
            core = []
            stuck = nil
            failing = nil
        }
        after = orders.flatMap { order in
            // States can be long, and only the last ones help to explain a violation.
            var state: Object.State = explanation.state(after: order.dropLast(100))
            return order.suffix(100).map { place -> After in
                state = model.step(state, history[place].input, history[place].output) ?? state
                return After(place: place, text: shortened(model.describe(state: state), to: 500))
            }
        }
        marks = explanation.marks.map { Mark(time: $0.time - origin, text: $0.text) }
        unit = [explanation.unit.prefix, explanation.unit.suffix]
        unitSize = explanation.unit.size
    }

    /// The offset to subtract from all times. If they are all far from zero and have the same sign, as Unix timestamps
    /// do, it is a round number near them. Otherwise it is zero.
    private static func origin(of times: [Int]) -> Int {
        let nearest = max(times.min() ?? 0, 0) + min(times.max() ?? 0, 0)
        return nearest - nearest % 1_000_000_000_000
    }
}
