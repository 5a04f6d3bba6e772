import RunRecord
import Simulation

/// The text and the timeline of `labs why`.
struct WhyReport {
    /// How many events are shown before a marked step, and after it.
    private static let context: (before: Int, after: Int) = (12, 4)
    private static let barWidth: Double = 40

    private let evidence: Evidence
    private let diagnosis: Diagnosis

    init(_ evidence: Evidence) { (self.evidence, diagnosis) = (evidence, Diagnosis(evidence)) }

    var lines: [String] {
        Array([Terminal.paragraph(diagnosis.text), events, bars].filter { !$0.isEmpty }.joined(separator: [""]))
    }

    /// The events around the marked step, or else the last ones before the harm.
    private var events: [String] {
        guard let run = evidence.run else { return [] }
        let text = ColumnText(run, width: Terminal.width - 4, isColoured: Terminal.isColoured)
        func lines(from start: UInt64, to end: UInt64, last: Int, of machine: String? = nil) -> [String] {
            var filter = RecordFilter()
            (filter.times, filter.last, filter.machines) = (start...end, last, machine.map { [$0] } ?? [])
            return text.lines(filter)
        }
        let (harm, context) = (evidence.harm, Self.context)
        guard let step = diagnosis.step else {
            return lines(from: 0, to: harm, last: context.before).map { "    \($0)" }
        }
        let heading = lines(from: 0, to: 0, last: 0)
        let before = step.time > 0 ? lines(from: 0, to: step.time - 1, last: context.before) : heading
        let marked = lines(from: step.time, to: step.time, last: context.before, of: step.machine)
        let after = step.time < harm ? lines(from: step.time + 1, to: harm, last: context.after) : heading
        return before.map { "    \($0)" } + marked.dropFirst(heading.count).map { "  > \($0)" }
            + (after.count > heading.count ? ["    …"] : []) + after.dropFirst(heading.count).map { "    \($0)" }
    }

    private var bars: [String] {
        guard !evidence.curve.isEmpty else { return [] }
        let bars = evidence.curve.map { time, share in
            let bar = String(repeating: "#", count: Int((share * Self.barWidth).rounded()))
            return "    \(column("\(VirtualTime(nanoseconds: time))", 12))  \(column("\(percent(share)) %", 5))  \(bar)"
        }
        let sentence = evidence.turningPoint.map { point in
            "At \(VirtualTime(nanoseconds: point.time)) the share rises from \(percent(point.before)) % to "
                + "\(percent(point.after)) %."
                + (point.choices.isEmpty ? "" : " That step chooses \(point.choices.joined(separator: "; ")).")
        }
        return ["  The share of runs that still fail, if the random choices change from some moment on:"] + bars
            + Terminal.paragraph(sentence ?? "No single choice decides the run.")
    }

    /// The record of the run with the curve in its first line. The timeline draws the curve above the lanes.
    var recordWithCurve: [UInt8]? {
        guard let record = evidence.record, !evidence.curve.isEmpty else { return evidence.record.map(Array.init) }
        let jump = evidence.turningPoint.map { [($0.time, $0.before), ($0.time, $0.after)] } ?? []
        let points = (evidence.curve.map { ($0.time, $0.share) } + jump).sorted { $0 < $1 }
            .map { "[\($0),\(percent($1))]" }.joined(separator: ",")
        let sealed = evidence.turningPoint.flatMap { $0.after == 1 ? ",\"sealed\":\($0.time)" : nil } ?? ""
        // The first line ends with a brace.
        let end = (record.firstIndex(of: UInt8(ascii: "\n")) ?? record.endIndex) - 1
        return Array(record[..<end]) + Array(",\"failing\":[\(points)]\(sealed)".utf8) + Array(record[end...])
    }
}

private func percent(_ share: Double) -> Int { Int((share * 100).rounded()) }

/// Aligns a text at the right end of a column.
func column(_ text: String, _ width: Int) -> String {
    String(repeating: " ", count: max(0, width - text.count)) + text
}
