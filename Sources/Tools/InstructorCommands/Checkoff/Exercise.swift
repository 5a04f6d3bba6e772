import Experiments
import GradePolicy
import RunRecord

/// A mistake, and a short run that it breaks.
struct Exercise {
    /// In nanoseconds of virtual time. A reader cannot follow a longer run within minutes.
    private static let longestRun: Int = 40_000_000_000

    let mistake: Mistake
    /// The lines of the changed file.
    let code: [String]
    let test: String
    /// The record's `failure`.
    let failure: RecordValue
    let departure: Departure?
    let effect: FirstEffect
    let run: UnmarkedRun
    /// The tests that the submission fails without the mistake.
    var ownFailures: [String] = []

    /// Whether the run ends at a wrong step, and not after a wait.
    var isAtStep: Bool { failure["violation"]?.list?.isEmpty == false }
    var isUnsafe: Bool { failure["severity"] == .text(Severity.safety.rawValue) }
    var end: String { Moment(machine: "", time: UInt64(clamping: failure["t"]?.number ?? 0)).seconds }

    /// - Parameter twin: the same run without the mistake.
    init?(_ mistake: Mistake, in code: [String], test: String, run: RunCapture, without twin: RunCapture) {
        guard let failure = Self.failure(of: run), let effect = FirstEffect(in: run, comparedWith: twin),
            effect.moment.time <= failure["t"]?.number ?? 0
        else { return nil }
        let departure: Departure? = Conformance(verdict: run.record?.verdict?.fields)?.departures.first
        let moments: [Moment] = [departure.map { Moment(machine: $0.machine, time: $0.time) }, effect.moment]
            .compactMap(\.self)
        guard let unmarked = UnmarkedRun(lines: run.lines, showing: moments),
            unmarked.events.contains(where: { $0.moment == effect.moment })
        else { return nil }
        (self.mistake, self.code, self.test) = (mistake, code, test)
        (self.failure, self.departure, self.effect, self.run) = (failure, departure, effect, unmarked)
    }

    /// Whether a failure is the protocol's. The kit's own requirements are about crashes, loops and misuse.
    static func shows(_ failure: Citation) -> Bool {
        !failure.severity.isSlip && failure.requirement?.hasPrefix("Kit.") == false
    }

    /// Nil unless the run is short, and its failure shows a mistake in the protocol.
    static func failure(of run: RunCapture) -> RecordValue? {
        guard let record = run.record, !record.messages.isEmpty, let failure = record.failure,
            let time = failure["t"]?.number, (0...longestRun).contains(time),
            let severity = failure["severity"]?.text.flatMap(Severity.init),
            shows(Citation(kind: "", severity: severity, requirement: failure["requirement"]?.text, sentence: nil))
        else { return nil }
        return failure
    }
}

extension RunCapture {
    /// Nil unless it is a valid record. Submitted code has shared a process with its writer.
    var record: RecordedRun? {
        let record: RecordedRun? = try? RecordedRun(reading: Array(lines.joined(separator: "\n").utf8))
        return record?.events.allSatisfy(\.fields.hasOnlyOrdinaryNumbers) == true ? record : nil
    }
}

extension RecordValue {
    /// A record writes larger numbers as text, and its readers calculate with the others.
    fileprivate var hasOnlyOrdinaryNumbers: Bool {
        switch self {
        case .number(let number): number.magnitude <= 1 << 53
        case .list(let values): values.allSatisfy(\.hasOnlyOrdinaryNumbers)
        case .fields(let fields): fields.allSatisfy(\.1.hasOnlyOrdinaryNumbers)
        case .none, .flag, .text: true
        }
    }
}
