import RunRecord
import Simulation

/// The text and the timeline of `labs why`.
struct WhyReport {
    /// The maximum number of events to show from the marked step, and also from before it.
    private static let eventsShown: Int = 14
    private static let barWidth: Double = 40

    private let evidence: Evidence
    private let diagnosis: Diagnosis
    /// The cause, or else the step that violates an invariant, which the ordinary report marks too.
    private let marked: Diagnosis.Step?

    init(_ evidence: Evidence) {
        self.evidence = evidence
        diagnosis = Diagnosis(evidence)
        let isAtStep: Bool = evidence.outcome.failure.map { $0.isOfRule || $0.isUnsafe } == true
        marked = diagnosis.step ?? (isAtStep ? evidence.run?.violatingStep(at: evidence.harm) : nil)
    }

    var lines: [String] {
        let mark: String = diagnosis.isMarked || marked == nil ? "" : " Below, > marks the violating step."
        return Array(
            [Terminal.paragraph(diagnosis.text + mark), advice, events, bars].filter { !$0.isEmpty }.joined(separator: [
                ""
            ]))
    }

    /// What the ordinary report says about the failure.
    private var advice: [String] {
        func field(_ name: String) -> String? { evidence.run?.failure?[name]?.text }
        let requirement: String? = field("requirement").map { "Requirement \($0): \(field("requirementText") ?? "")" }
        return [requirement, field("question").map { "Check: \($0)" }].compactMap(\.self).flatMap(Terminal.paragraph)
    }

    /// The events leading up to the marked step or, if there is none, up to the failure. Messages
    /// before that step are omitted, because most are heartbeats.
    private var events: [String] {
        guard let run = evidence.run else { return [] }
        let text = ColumnText(run, width: Terminal.width - 4, isColoured: Terminal.isColoured)
        let time =
            marked?.time ?? run.events.last { $0.time <= evidence.harm && $0.kind != .verdict }?.time ?? 0
        var filter = RecordFilter()
        filter.last = 0
        let heading = text.lines(filter)
        filter.times = time...time
        filter.last = Self.eventsShown
        filter.machines = marked.map { [$0.machine] } ?? []
        let step = text.lines(filter).dropFirst(heading.count).map { marked != nil ? "  > \($0)" : "    \($0)" }
        filter.times = 0...max(time, 1) - 1
        filter.machines = []
        filter.levels.remove(.messages)
        return (time > 0 ? text.lines(filter) : heading).map { "    \($0)" } + step
    }

    /// A bar chart of the failure rate. It is omitted if there is no turning point, because it would be misleading.
    private var bars: [String] {
        guard let point = evidence.turningPoint else { return [] }
        let bars = curve.map { time, share in
            let bar = String(repeating: "#", count: Int((share * Self.barWidth).rounded()))
            let moment: String = "\(VirtualTime(nanoseconds: time))".rightAligned(in: 12)
            return "    \(moment)  \("\(percent(share)) %".rightAligned(in: 5))  \(bar)"
        }
        let rise = "from \(percent(point.before)) % to \(percent(point.after)) %"
        let choices = point.choices.isEmpty ? "" : " That step chooses \(point.choices.joined(separator: "; "))."
        return ["  The share of runs that still fail, if the random choices change from some moment on:"] + bars
            + Terminal.paragraph("At \(VirtualTime(nanoseconds: point.time)) the share rises \(rise).\(choices)")
    }

    /// The measured curve, with both sides of the turning point.
    private var curve: [(time: UInt64, share: Double)] {
        let jump = evidence.turningPoint.map { [($0.time, $0.before), ($0.time, $0.after)] } ?? []
        return (evidence.curve.filter { $0.time != jump.first?.0 } + jump).sorted { $0 < $1 }
    }

    /// The record of the run with the curve in its first line. The timeline draws the curve above the lanes.
    var recordWithCurve: [UInt8]? {
        guard let record = evidence.record, !evidence.curve.isEmpty else { return evidence.record.map(Array.init) }
        let points = curve.map { "[\($0),\(percent($1))]" }.joined(separator: ",")
        let sealed = evidence.turningPoint.flatMap { $0.after == 1 ? ",\"sealed\":\($0.time)" : nil } ?? ""
        // Insert the fields before the closing brace of the JSON header.
        let end = (record.firstIndex(of: UInt8(ascii: "\n")) ?? record.endIndex) - 1
        return Array(record[..<end]) + Array(",\"failing\":[\(points)]\(sealed)".utf8) + Array(record[end...])
    }
}

private func percent(_ share: Double) -> Int { Int((share * 100).rounded()) }
