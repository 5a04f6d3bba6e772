import RunRecord

// The part of a report that compares the run's steps with the paper.
extension FailureReport {
    /// The fewest lines that events and variables get, however long the rest is.
    private static let leastRoom: Int = 14

    static func facts(of conformance: Conformance?) -> [Fact] {
        guard let conformance else { return [] }
        let texts: [(Fact.Kind, String?)] = [
            (.departure, conformance.departures.first?.fact), (.rule, conformance.departures.first?.rule),
            (.stuck, conformance.stall?.fact), (.exchange, conformance.stall?.exchange),
        ]
        return texts.compactMap { kind, text in text.map { Fact(kind, $0) } }
    }

    /// The first departure's sentence and rule are among the facts.
    func lines(of conformance: Conformance?) -> [String] {
        guard let departures = conformance?.departures.prefix(Conformance.mostShown), let first = departures.first
        else { return [] }
        let time: VirtualTime = VirtualTime(nanoseconds: first.time)
        var lines: [String] = ["", "  \(first.machine) at \(time), the time of the departure:"]
        lines += first.details.flatMap { wrapped($0, indent: 4) }
        if departures.count > 1 { lines += ["", "  Other departures that may have led to it:"] }
        for other in departures.dropFirst() {
            lines += wrapped(other.fact, indent: 4) + other.paragraphs.dropFirst().flatMap { wrapped($0, indent: 6) }
        }
        return lines
    }

    /// What later steps teach stays in the report, far from the last screen, in case those steps have code already.
    func linesOnLaterSteps(in run: RunResult, _ conformance: Conformance?) -> [String] {
        guard run.beginning == nil, let step = CurrentStep(of: test) else { return [] }
        let warnings: [Finding] = run.warnings.filter { !step.isChosen && step.postpones($0.citation) }
        let all: [String] = (conformance?.postponed ?? []).map(\.fact) + warnings.map(\.summary)
        guard !all.isEmpty else { return [] }
        return ["", "  Ignore this unless you have gone past step \(step.number):"]
            + all.flatMap { wrapped($0, indent: 4) }
    }

    /// Adds the most telling events and variables, until the report has this many lines.
    /// - Parameter hasLabs: whether `labs` can show what is left out.
    mutating func fill(
        to height: Int, from explanation: Explanation, hasLabs: Bool, folding fold: @escaping (String) -> [String]
    ) {
        let room: Int = max(Self.leastRoom, height - lines.count)
        func events(in room: Int) -> [String] {
            guard var causes = explanation.causes, !causes.entries.isEmpty else { return [] }
            func text() -> [String] { [""] + causes.text.flatMap { fold($0.plain) } }
            while text().count > room, causes.dropLeastTelling() {}
            return text()
        }
        var variables: [String] = []
        if let all = explanation.variables {
            let share: Int = room - events(in: room * 2 / 3).count - 2
            var kept: [[String]] = []
            for rows in all.lines.map({ wrapped($0, indent: 4) })
            where kept.isEmpty || kept.joined().count + rows.count <= share { kept.append(rows) }
            let remedy: String = hasLabs ? "labs replay --variables" : "LAB_EVENTS=1"
            let omission: String = kept.count < all.lines.count ? " (\(remedy) shows the others)" : ""
            variables = ["", "  Your variables \(explanation.moment(of: all))\(omission):"] + kept.joined()
        }
        evidence += events(in: room - variables.count) + variables
    }

    private func wrapped(_ text: String, indent: Int) -> [String] { Report.wrapped(text, indent: indent, to: width) }
}
