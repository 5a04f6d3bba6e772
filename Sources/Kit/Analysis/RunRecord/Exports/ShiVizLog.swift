/// A run as a log for ShiViz (https://bestchai.bitbucket.io/shiviz/), which draws it by vector clocks.
///
/// Each event is two lines: what happened, and the machine with its clock. The log preserves the happens-before
/// relation, but not the times.
package enum ShiVizLog {
    /// ShiViz takes an uploaded file's first line as the expression for an event, and its second as the delimiter
    /// between executions. Unlike the default expression, this one is anchored, so an event's text cannot be mistaken
    /// for a clock.
    private static let header: String = #"(?<event>.*)\n(?<host>\S*) (?<clock>\{.*\})"# + "\n\n"

    /// - Parameter run: the run.
    /// - Returns: the log, with a line end after each line.
    package static func text(of run: RecordedRun) -> String {
        /// Each machine's vector clock.
        var clocks: [String: [String: Int]] = [:]
        /// The sender's vector clock for each message.
        var carried: [Int: [String: Int]] = [:]
        var text = header
        for event in run.events {
            // A lost message is not an event on any machine.
            guard let machine = event.machine, event.kind != .lost else { continue }
            let host = replacing(in: machine, with: "-") { $0.properties.isWhitespace || $0 == "\"" || $0 == "\\" }
            var clock = clocks[host] ?? [:]
            if event.kind == .receive, let id = event["id"]?.number, let sender = carried[id] {
                clock.merge(sender) { max($0, $1) }
            }
            clock[host, default: 0] += 1
            clocks[host] = clock
            if event.kind == .send, let id = event["id"]?.number { carried[id] = clock }
            let entries = clock.sorted { $0.key < $1.key }.map { "\"\($0.key)\": \($0.value)" }
            // JavaScript's regular expressions treat these characters as line terminators.
            let line = replacing(
                in: sentence(event, in: run), with: " ", "\n\r\u{2028}\u{2029}".unicodeScalars.contains)
            text += "\(line)\n\(host) {\(entries.joined(separator: ", "))}\n"
        }
        return text
    }

    private static func sentence(_ event: RecordEvent, in run: RecordedRun) -> String {
        if event.kind == .send, let message = run.message(of: event) {
            return "->\(message.to) \(message.rpc)\(message.isReply ? " reply" : "") \(message.body.brief)"
        }
        // ShiViz trims the log, so a blank first event would be lost.
        let words = EventWords(event, in: run)?.text ?? ""
        return words.allSatisfy(\.isWhitespace) ? event.kind?.rawValue ?? "event" : words
    }

    private static func replacing(
        in text: String, with replacement: Unicode.Scalar, _ isReplaced: (Unicode.Scalar) -> Bool
    ) -> String {
        String(String.UnicodeScalarView(text.unicodeScalars.map { isReplaced($0) ? replacement : $0 }))
    }
}
