import Foundation
import Simulation

/// The first events of a run, which show where a second run of the same seed begins to differ.
final class EventHistory: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let events: [TraceEvent]
    private let output: [ProgramOutput]
    private let names: MachineNames
    private let isComplete: Bool

    init?(of world: World) {
        guard let events = world.simulator.trace.firstEvents else { return nil }
        self.events = events
        output = world.programOutput ?? []
        names = world.names
        isComplete = events.count == world.simulator.trace.count
    }

    private func line(_ index: Int) -> String {
        guard index < events.count else { return "(the run has ended)" }
        return "\(events[index].time)  \(TraceReport.sentence(for: events[index], names))"
    }

    /// The lines of a report that show the first difference, and its time; nil if all events read the same.
    func firstDifference(from other: EventHistory) -> (lines: [String], time: VirtualTime)? {
        if let difference = firstDifferentOutput(from: other) { return difference }
        let shared: Int = min(events.count, other.events.count)
        let end: Int = isComplete && other.isComplete ? max(events.count, other.events.count) : shared
        guard let index = (0..<end).first(where: { line($0) != other.line($0) }) else { return nil }
        let before: [String] = (max(0, index - 3)..<index).map { "  " + line($0) }
        let lines: [String] =
            (before.isEmpty ? [] : ["The last events that both runs share:"] + before) + [
                "The first event that differs:", "  first run:   \(line(index))", "  second run:  \(other.line(index))",
            ]
        return (lines, [events, other.events].compactMap { $0.dropFirst(index).first?.time }.min() ?? .zero)
    }

    /// A program's output differs before any event does, and is closer to the cause.
    private func firstDifferentOutput(from other: EventHistory) -> (lines: [String], time: VirtualTime)? {
        let pairs: [(ProgramOutput, ProgramOutput)] = Array(zip(output, other.output))
        guard let (first, second) = pairs.first(where: { $0.line.description != $1.line.description }) else {
            return nil
        }
        let texts: [String] = [first.line.description, second.line.description]
        let start: Int = max(0, texts[0].commonPrefix(with: texts[1]).count - 80)
        let shown: [String] = texts.map {
            (start > 0 ? "…" : "") + $0.dropFirst(start).prefix(160) + ($0.count > start + 160 ? "…" : "")
        }
        let heading: String = "The first output that differs, from \(first.machine)'s event \(first.event):"
        return ([heading, "  first run:   \(shown[0])", "  second run:  \(shown[1])"], first.time)
    }
}
