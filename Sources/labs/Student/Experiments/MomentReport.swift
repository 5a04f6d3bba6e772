import Experiments
import Foundation
import RunRecord
import Simulation

/// The report of `labs why` for a failed run.
struct MomentReport {
    /// A smaller difference does not identify a moment.
    private static let leastRise = 0.05
    private static let widthOfCurve = 40

    private let name: String
    private let failure: Outcome.Failure
    private let end: VirtualTime
    private let curve: [(time: VirtualTime, share: Double)]
    /// The moments at which the failure became likely, if there is one, and certain. Empty if every run fails.
    private let moments: [Moment]

    /// - Parameters:
    ///   - failed: the run, which is repeated a few more times.
    ///   - finding: when it was lost.
    init(_ failed: FailedRun, _ finding: MomentSearch.Finding) throws {
        (name, failure) = (failed.name, failed.failure)
        end = VirtualTime(nanoseconds: failed.original.end)
        let looks = try failed.run(finding.curve.map { failed.look(until: $0.step) })
        curve = zip(looks, finding.curve).map { (VirtualTime(nanoseconds: $0.end), $1.share) }
        let jumps = 1 - finding.seal.before.share < Self.leastRise ? [] : [finding.climb, finding.seal]
        moments = try jumps.compactMap(\.self).map { try Moment(of: $0, in: failed) }
    }

    var text: String {
        var lines = ["\(name): \(failure.rule) at \(end)", Terminal.folded("  \(failure.message)"), ""] + bars + [""]
        guard !moments.isEmpty else {
            lines.append("  No single moment caused the failure: the run failed in this way with all random choices.")
            return lines.joined(separator: "\n")
        }
        lines += moments.map(\.sentence)
        if isNoticedLate {
            lines.append(
                "  The test detected this in a later check, so the bug may be much earlier. Read the message above."
            )
        }
        lines += ["", "  What happened around \(moments.count > 1 ? "these moments" : "that moment"):"]
        return (lines + Moment.events(of: moments)).joined(separator: "\n")
    }

    /// A test may check something long after it happened, such as the replies to clients. Then the moment is the last
    /// at which the test could have ended differently, and reveals little about the bug.
    private var isNoticedLate: Bool {
        guard !failure.isOfRule, let sealed = moments.last?.time else { return false }
        return sealed >= curve[curve.count - 2].time
    }

    private var bars: [String] {
        let points = curve.map { time, share in
            let bar = String(repeating: "#", count: Int((share * Double(Self.widthOfCurve)).rounded()))
            return "    \(column("\(time)", 12))  \(column(percent(share), 5))  \(bar)"
        }
        return [
            "  The run was repeated from each moment with new random choices and 0 to 100 % message loss.",
            "  Each bar shows the share of those runs that had the same failure.",
        ] + points
    }

    /// The record of the run with the curve in its first line. The timeline draws the curve above the lanes.
    func record(adding record: Data) -> [UInt8] {
        let steps = moments.flatMap { [($0.time, $0.jump.before.share), ($0.time, $0.jump.after.share)] }
        let points = (curve.map { ($0.time, $0.share) } + steps).sorted { $0 < $1 }
            .map { "[\($0.nanoseconds),\(Int(($1 * 100).rounded()))]" }.joined(separator: ",")
        let sealed = moments.last.map { ",\"sealed\":\($0.time.nanoseconds)" } ?? ""
        // The first line ends with a brace.
        let end = (record.firstIndex(of: UInt8(ascii: "\n")) ?? record.endIndex) - 1
        return Array(record[..<end]) + Array(",\"failing\":[\(points)]\(sealed)".utf8) + Array(record[end...])
    }
}

/// A step that mattered, and the events around it.
private struct Moment {
    /// How many events are shown before and after it.
    private static let (before, after) = (6, 6)

    let jump: MomentSearch.Jump
    let time: VirtualTime
    /// How many events there were before it.
    let place: Int
    /// The events around it, by their numbers.
    private let events: [Int: String]
    /// The choices made in that step.
    private let choices: [String]

    init(of jump: MomentSearch.Jump, in failed: FailedRun) throws {
        self.jump = jump
        // So many steps later the first events after the moment are still among the last that a run keeps.
        let soon = min(jump.step + 1000, failed.original.steps)
        let looks = try failed.run(
            [
                failed.look(until: jump.step), failed.look(until: jump.step + 1),
                failed.look(until: soon, events: 1024),
            ])
        (place, choices) = (looks[0].eventCount, looks[1].lastChoices)
        time = VirtualTime(nanoseconds: looks[1].end)
        let first = looks[2].eventCount - looks[2].events.count
        let shown = (place - Self.before)..<(place + Self.after)
        events = Dictionary(
            uniqueKeysWithValues: looks[2].events.enumerated().map { (first + $0, $1) }.filter { shown ~= $0.0 })
    }

    /// Mostly something arrived. Else it mattered whose turn it was, or how long something took.
    private var event: String? { events[place].flatMap { $0.hasPrefix("\(time) ") ? $0 : nil } }

    var sentence: String {
        let isCertain = jump.after.share == 1
        let shares = "\(percent(jump.before.share)) before, \(percent(jump.after.share)) after"
        let text = marked("  At \(time) the failure became \(isCertain ? "certain" : "more likely"): \(shares).")
        guard event == nil, !choices.isEmpty else { return text }
        return text + "\n  Random choices at that moment: \(choices.joined(separator: "; "))."
    }

    /// The events around some moments in their order, each once.
    static func events(of moments: [Moment]) -> [String] {
        let events = moments.reduce(into: [:]) { $0.merge($1.events) { old, _ in old } }
        let numbers = Set(events.keys).union(moments.map(\.place)).sorted()
        return zip([numbers[0]] + numbers, numbers).flatMap { last, number in
            let marks = moments.filter { $0.place == number }
            let silent = marks.filter { $0.event == nil }.map { marked("  > \($0.time)  a random choice was made") }
            let isMarked = marks.count > silent.count
            return (number > last + 1 ? ["    …"] : []) + silent
                + (events[number].map { [isMarked ? marked("  > \($0)") : Terminal.folded("    \($0)")] } ?? [])
        }
    }
}

private func marked(_ text: String) -> String {
    let text = Terminal.folded(text)
    return Terminal.isColoured ? "\u{1b}[31m\(text)\u{1b}[0m" : text
}

private func percent(_ share: Double) -> String { "\(Int((share * 100).rounded())) %" }

/// A text at the right end of a column.
func column(_ text: String, _ width: Int) -> String {
    String(repeating: " ", count: max(0, width - text.count)) + text
}
