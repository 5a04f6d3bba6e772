import LabRPC
import RunRecord
import Simulation

/// Prints the end of a trace. Reports use it where there is no record to select causes from, as after a crash.
enum TraceReport {
    /// The default number of lines for a failure.
    static let usualLength = 30
    /// How many similar events are shown individually. Events are similar if they differ only in their numbers.
    private static let similarEventLimit = 3

    private struct Line {
        let sentence: String
        /// The trace indices of the first and the last event that this line summarizes, and the number of those events.
        var first, last, count: Int
        /// Whether the events differ in numbers.
        let mergesSimilarEvents: Bool
    }

    /// The last events that involve any of these servers, or any server if none is named.
    ///
    /// Identical events are shown once, at their last time, because heartbeats would hide everything else. Of events
    /// that differ only in their numbers, the last few are shown, and the earlier ones share a line at the time of the
    /// first.
    /// - Parameter length: the number of lines; nil for the default.
    static func lastEvents(
        _ length: Int? = nil, in trace: Trace, names: MachineNames, about nodes: [Int]
    ) -> [String] {
        let events = trace.events
        let length = length ?? usualLength
        var lines: [Line] = []
        var lineIndexes: [String: Int] = [:]
        var shapes: [String: Int] = [:]
        for number in events.indices.reversed() where isShown(events[number], about: nodes) {
            let sentence = sentence(for: events[number], names)
            // Never merge start events, so that every restart stays visible.
            if let index = lineIndexes[sentence], events[number].kind.code != TraceKind.started.code {
                lines[index].count += 1
                continue
            }
            let shape = shape(of: events[number], sentence, names)
            let mergesSimilarEvents = shapes[shape, default: 0] == similarEventLimit
            let key = mergesSimilarEvents ? shape : sentence
            if let index = lineIndexes[key] {
                lines[index] = Line(
                    sentence: sentence, first: number, last: lines[index].last, count: lines[index].count + 1,
                    mergesSimilarEvents: true)
            } else if lines.count < length {
                lineIndexes[key] = lines.count
                if !mergesSimilarEvents { shapes[shape, default: 0] += 1 }
                lines.append(
                    Line(
                        sentence: sentence, first: number, last: number, count: 1,
                        mergesSimilarEvents: mergesSimilarEvents))
            } else {
                break
            }
        }
        return lines.sorted { $0.first < $1.first }.map { text(of: $0, events) }
    }

    /// The last events of all machines, one a line.
    static func plainEvents(_ length: Int, in trace: Trace, names: MachineNames) -> [String] {
        trace.events.suffix(length).map { "\($0.time)  \(sentence(for: $0, names))" }
    }

    private static func text(of line: Line, _ events: [TraceEvent]) -> String {
        let text = "\(events[line.first].time)  \(line.sentence)"
        guard line.count > 1 else { return text }
        return line.mergesSimilarEvents
            ? "\(text)  (and \(line.count - 1) more until \(events[line.last].time), with different numbers)"
            : "\(text)  (\(line.count) times)"
    }

    private static func isShown(_ event: TraceEvent, about nodes: [Int]) -> Bool {
        nodes.isEmpty || nodes.contains { $0 == event.subject || $0 == event.object }
    }

    static func sentence(for event: TraceEvent, _ names: MachineNames) -> String {
        let sentence = beginning(of: event, names)
        if let text = event.text {
            // A note can be the student's own text, which must appear as it was written.
            return event.kind.code == TraceKind.note.code ? "\(sentence) \(text)" : "\(sentence) \(text)".reworded
        }
        if let detail = event.detail { return "\(sentence): \(detail.describe(event.kind))" }
        return sentence
    }

    /// The sentence without the numbers that follow the names of the machines.
    private static func shape(of event: TraceEvent, _ sentence: String, _ names: MachineNames) -> String {
        let beginning = beginning(of: event, names)
        let rest = sentence.utf8.dropFirst(beginning.utf8.count).filter { !(0x30...0x39).contains($0) }
        return beginning + String(decoding: rest, as: UTF8.self)
    }

    private static func beginning(of event: TraceEvent, _ names: MachineNames) -> String {
        let names = [event.subject ?? MachineNames.tester, event.object].compactMap { $0 }.map { names[$0] }
        let isUnanswered = event.kind.code == TraceKind.replyLost.code && event.message?.reply == nil
        let verb = isUnanswered ? "gets no reply (the handler returned nil) from" : "\(event.kind.verb)"
        return ([names[0], verb] + names.dropFirst()).joined(separator: " ")
    }
}
