import RunRecord

// How a report differs in the terminal's form.
extension FailureReport {
    private static let minorKinds: [Fact.Kind] = [.paper, .machines, .term, .index, .time, .run]

    /// Call it before the evidence is added, which fills the remaining room. The last screen has the command that
    /// repeats the failure, so the report offers at most one other tool.
    mutating func prepare(for style: TerminalStyle, _ run: RunResult, _ explanation: Explanation) {
        if style.isCrowded { facts.removeAll { Self.minorKinds.contains($0.kind) } }
        timeline = explanation.timeline
        commands = []
        guard run.isWorthDrawing, !isWarning else { return }
        timelineCommand = Self.drawing(run, test: test)
        let isCauseKnown: Bool = first(.departure) != nil || explanation.isStory
        if !isCauseKnown { commands = Self.shrinking(run, test: test) }
    }

    /// The evidence, and then the facts, which lead into the last screen.
    func lines(in style: TerminalStyle) -> [String] {
        let subject: String = "\(TestName(test).method), with seed \(LabEnvironment.name(ofSeed: seed))"
        let heading: [String] = style.folded(isWarning ? "A warning in \(subject): \(title)" : "The run of \(subject)")
        let sections: [[String]] = [
            style.highlighted(Array(evidence.drop(while: \.isEmpty))),
            facts.flatMap { style.lines(of: $0, width: min(width, style.width)) },
            (timeline == nil ? timelineCommand ?? commands : commands).filter { !$0.isEmpty },
        ]
        let body: [String] = Array(sections.filter { !$0.isEmpty }.joined(separator: [""]))
        return body.isEmpty ? [] : [""] + heading.map { style.paint($0, .heading) } + body
    }
}
