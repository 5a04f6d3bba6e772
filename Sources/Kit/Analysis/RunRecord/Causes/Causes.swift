import Foundation

/// The events that led to a failure, selected from the record of its run.
package struct Causes: Sendable {
    /// What is shown besides the usual selection. A protocol of one's own has no recorded variables to tell its story.
    package enum Detail: Comparable, Sendable {
        case usual
        /// The crash before each restart.
        case crashes
        /// Those, and every note of the protocol. A shrunk run has few.
        case notes
    }

    /// A description of one step of a machine.
    package struct Entry: Sendable {
        let moment: Moment
        /// What happened.
        let words: String
        /// What the machine did in response; empty if it did nothing.
        package let consequences: String
        package let isViolation: Bool
        /// Whether the step belongs to a message or an operation that the failure cites as evidence.
        package let isEvidence: Bool
        /// Whether calls or returns of the clients involved are omitted just before this entry.
        let followsGap: Bool
        /// See `StepSelector.ranks`. A step of rank 0 is always shown.
        let rank: Int
        let step: Int
        /// How often the step has happened, and the steps that this number counts.
        let repetition: (words: String, copies: [Int])?
        /// Whether its consequences are shown at any length.
        let isWhole: Bool

        /// The time, what happened, and how often.
        package var cause: String { "\(moment.seconds) s  \(words)" + (repetition.map { "  (\($0.words))" } ?? "") }
    }

    /// The selected steps, in chronological order.
    package private(set) var entries: [Entry]
    /// The numbers of the selected lines in the whole record, whose header is line 0.
    package let lines: [Int]
    /// The line numbers of the violating step.
    package let violation: [Int]
    /// Notes on suspicious behaviour that the selected steps alone do not show.
    package let hints: [String]
    /// See `StepSelector.excerpt`.
    package private(set) var excerpt: String?

    /// The most steps that a report shows by default.
    static let usualLimit: Int = 32
    /// Roughly the most lines to parse. Parsing is much slower than simulating, so long records are only partly read.
    private static let mostLines: Int = 24_000

    /// - Parameters:
    ///   - record: the lines between the header and the verdict.
    ///   - failure: the verdict's `failure`.
    ///   - departure: the departure from the paper that the report shows.
    ///   - isAtStep: whether a particular step caused the failure. False for a stall.
    ///   - limit: the most steps to select; nil for the usual number.
    ///   - moments: instants at which a machine's steps are shown in any case.
    ///   - isExplained: whether the report already names the stuck server and its exchange, and so needs less.
    package init(
        in record: [UInt8], of failure: RecordValue, after departure: Departure? = nil, isAtStep: Bool,
        limit: Int? = nil, isExplained: Bool = false, detail: Detail = .usual, moments: [Moment] = []
    ) {
        let (events, isComplete) = Self.events(
            in: record, before: failure, around: departure,
            mostLines: detail == .notes ? 1 << 20 : isExplained && limit == nil ? Self.mostLines / 4 : Self.mostLines)
        let run = RecordedRun(events: events)
        var selector: StepSelector = StepSelector(
            run, failure: failure, departure: departure, isAtStep: isAtStep, limit: limit ?? Self.usualLimit)
        for moment in moments { selector.addSteps(at: moment) }
        if detail >= .notes { selector.addNotes() }
        if detail >= .crashes { selector.addCrashesOfRestarts() }
        let steps = selector.steps
        // Sort by last line, because simultaneous messages are not always handled in their order of arrival.
        let chosen = selector.chosen.sorted { steps[$0].lines.last ?? 0 < steps[$1].lines.last ?? 0 }
        entries = zip(chosen, chosen.prefix(1) + chosen).map { index, previous in
            let isViolation = selector.violation == index
            let isWhole: Bool = detail == .notes && steps[index].hasNote
            let (cause, consequences) = steps[index].words(
                in: run, about: selector.subjects.texts, isDetailed: isViolation, keepsNotes: isWhole)
            let repetition: (String, [Int])? = selector.repeats[index].map { copies, isExact in
                let since: String = secondsText(steps[copies[0]].time)
                let times: String = "\(isComplete ? "" : "at least ")\(copies.count) times since \(since) s"
                return (times + (isExact ? "" : ", with other values"), copies)
            }
            return Entry(
                moment: Moment(machine: steps[index].machine, time: steps[index].time), words: cause,
                consequences: consequences, isViolation: isViolation,
                isEvidence: selector.evidence.contains(index),
                followsGap: selector.omitsOperation(between: previous, and: index),
                rank: isViolation || index == selector.excerpt ? 0 : selector.ranks[index] ?? 0, step: index,
                repetition: repetition, isWhole: isWhole)
        }
        lines = chosen.flatMap { steps[$0].lines }.sorted()
        violation = selector.violation.map { steps[$0].lines } ?? []
        hints =
            selector.violation == nil && !selector.isSafety
            ? Self.hints(aboutHandlers: steps.filter(\.handlerReturnedNil)) : []
        guard let entry = zip(chosen, entries).first(where: { $0.0 == selector.excerpt })?.1 else { return }
        excerpt =
            Self.clipped(entry.cause)
            + (entry.consequences.isEmpty ? "" : " => " + entry.consequences.escaped)
    }

    /// - Returns: false if only the violation and the main evidence are left, or only one step.
    package mutating func dropLeastTelling() -> Bool {
        let others: [Int] = entries.indices.filter { entries[$0].rank > 0 }
        guard entries.count > 1, let index = others.max(by: { entries[$0].rank < entries[$1].rank }) else {
            return false
        }
        entries.remove(at: index)
        return true
    }

    /// The report's diagram and list of causes for a complete record, each preceded by an empty line.
    package static func evidence(inWhole record: [UInt8]) -> [String] {
        let lines: [ArraySlice<UInt8>] = record.split(separator: UInt8(ascii: "\n"))
        guard lines.count > 2, let last = lines.last, let failure = RecordEvent(last)?["failure"] else { return [] }
        let picture: [String] = failure["picture"]?.list?.compactMap(\.text).map { "  " + $0 } ?? []
        let causes: Causes = Causes(
            in: Array(record[lines[1].startIndex..<last.startIndex]), of: failure,
            isAtStep: failure["violation"]?.list?.isEmpty == false)
        return [picture, causes.entries.isEmpty ? [] : causes.text].flatMap { $0.isEmpty ? [] : [""] + $0 }
    }

    /// The indented lines of a report, with their heading.
    package var text: [String] {
        var legend: [String] = entries.contains(where: \.isViolation) ? ["> marks the violating step"] : []
        if entries.contains(where: \.isEvidence) { legend.append("* marks the evidence") }
        var lines: [String] = [
            "  The events that led to it\(legend.isEmpty ? "" : " (\(legend.joined(separator: "; ")))"):"
        ]
        for entry in entries {
            if entry.followsGap { lines.append("    …") }
            let mark: String = entry.isViolation ? "  > " : entry.isEvidence ? "  * " : "    "
            let cause: String = "\(entry.moment.seconds) s  \(entry.words)\(repetition(of: entry))"
            lines.append(mark + Self.clipped(cause))
            let consequences: String = entry.isWhole ? entry.consequences.escaped : Self.clipped(entry.consequences)
            if !consequences.isEmpty { lines.append("                  => " + consequences) }
        }
        return lines
    }

    /// Says how often a step has happened, in a way that cannot be added to the copies that are shown too.
    func repetition(of entry: Entry) -> String {
        guard let (words, copies) = entry.repetition else { return "" }
        let count: Int = entries.count { copies.contains($0.step) }
        if count == copies.count { return "" }
        return "  (\(words)\(count > 1 ? ", including those above" : ""))"
    }

    /// Shortens the text of a large message, such as one with a whole shard. `labs replay` shows the rest.
    static func clipped(_ text: String) -> String {
        (text.count <= 400 ? text : "\(text.prefix(280)) [a part is left out] \(text.suffix(110))").escaped
    }

    private static func hints(aboutHandlers unanswered: [Step]) -> [String] {
        let groups: [String: [Step]] = Dictionary(grouping: unanswered) { $0.message?.rpc ?? "" }
        return groups.keys.sorted().compactMap { rpc -> String? in
            guard let steps = groups[rpc], steps.count >= 3 else { return nil }
            return """
                a handler for \(rpc) returned nil \(steps.count) times, first on \(steps[0].machine) at \
                \(secondsText(steps[0].time)) s. The caller then gets no reply, as if the network had lost it. \
                That is fine for a one-way message.
                """
        }
    }

    /// The events up to the failure. For a long run, it reads only the last ones, the evidence, and those around a
    /// departure and the start of a stall.
    private static func events(
        in record: [UInt8], before failure: RecordValue, around departure: Departure?, mostLines: Int
    ) -> ([RecordEvent], isComplete: Bool) {
        var starts = [0]
        record.withUnsafeBytes { bytes in
            guard let base = bytes.baseAddress else { return }
            while let start = starts.last, let end = memchr(base + start, 0x0a, bytes.count - start) {
                starts.append(UnsafeRawPointer(end) - base + 1)
            }
        }
        func event(_ index: Int) -> RecordEvent? {
            RecordEvent(record[starts[index]..<starts[index + 1] - 1], line: index + 1)
        }
        func count(until time: Int) -> Int {
            var low = 0
            var high = starts.count - 1
            while low < high {
                let middle = (low + high) / 2
                if Int(event(middle)?.time ?? 0) <= time { low = middle + 1 } else { high = middle }
            }
            return low
        }
        let end = count(until: failure["t"]?.number ?? .max)
        guard end > mostLines else { return ((0..<end).compactMap(event), true) }
        let onset = failure["since"]?.number.map { max(0, count(until: $0) - mostLines / 8) }
        // Always read the first lines, which declare the servers.
        var ranges = [0..<200, onset.map { $0..<$0 + mostLines / 2 } ?? 0..<0]
        ranges += NamedEvidence(of: failure).lines(in: record, starts: starts)
        ranges += NamedEvidence.lines(containing: "\"kind\":\"power\"", in: record, starts: starts).filter { $0 < end }
            .map { $0..<$0 + 1 }
        if let departure {
            let last: Int = count(until: Int(departure.time))
            // The role before the last one is needed to show a change.
            let roles: [Int] = NamedEvidence.lines(containing: "\"role\":", in: record, starts: starts)
                .filter { $0 < last }.reversed().lazy.filter { event($0)?.machine == departure.machine }.prefix(2)
                .map(\.self)
            ranges.append(max(0, min(last, roles.last ?? last, last - 400), last - mostLines / 2)..<last + 50)
            ranges += roles.map { max(0, $0 - 400)..<$0 + 50 }
        }
        let tail = end - (onset == nil ? mostLines : mostLines / 2)
        let indices = Set(ranges.joined()).filter { $0 < tail }.sorted() + (tail..<end)
        return (indices.compactMap(event), false)
    }
}
