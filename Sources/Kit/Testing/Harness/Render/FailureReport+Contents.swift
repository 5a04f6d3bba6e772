import BuildLayout
import CourseFile
import KitSupport
import RunRecord

extension FailureReport {
    /// Leaves room on a screen of 70 lines for commands that wrap.
    private static let storyHeight: Int = 68

    /// - Parameters:
    ///   - verdicts: those of all seeds that ran.
    ///   - skipped: how many seeds were not run, because those that failed took long.
    ///   - description: what the test does.
    ///   - source: where the test's scenario begins.
    ///   - style: nil unless it is for the terminal's form.
    init(
        of run: RunResult, among verdicts: [RunVerdict] = [], skipped: Int = 0, test: String, isWarning: Bool = false,
        description: String? = nil, source: SourceLine? = nil, explanation: Explanation = Explanation(),
        style: TerminalStyle? = nil
    ) {
        self.init(test: test, seed: run.seed, width: LineWidth.ofText)
        guard let finding = run.finding else { return }
        var explanation: Explanation = explanation
        // A student who has written nothing yet needs to know where to begin.
        if run.beginning != nil { explanation.conformance = nil }
        explanation.isStepUnfinished = [.crashed, .blocked].contains(finding.failure.kind)
        let isStory: Bool = explanation.isStory
        self.isWarning = isWarning
        if run.runFile != nil { replay = SuggestedCommand.replay(test, run.verdict).line }
        title = finding.citation.title
        add(.test, description)
        let place: String? = source.map { "\($0.file.trimmingPrefix(LabEnvironment.kit + "/")):\($0.line)" }
        if !ProgramTraits.current.isWrittenForMIT { add(.scenario, place.map(TestedProgram.path)) }
        addProblem(finding, of: run, explanation)
        // A story names the machines and the times itself.
        if !isStory { addPlace(of: finding.failure, in: run, isBrief: explanation.isBrief) }
        let caveat: String = run.evidence.omitsFaultsOfTest ? "; the test may add faults and delays" : ""
        add(.run, "seed \(LabEnvironment.name(ofSeed: seed)), \(run.evidence.options)\(caveat)")
        let gaps: [String] = (explanation.conformance?.gaps ?? []) + [explanation.diagnosis?.gap].compactMap(\.self)
        if !gaps.isEmpty {
            add(.notChecked, gaps.joined(separator: " "))
        }
        addSeeds(of: verdicts, skipped: isStory ? 0 : skipped)
        commands = explanation.timeline.map { ["", "  The timeline of this run:", $0] } ?? []
        commands += Self.commands(for: run, test: test, isWarning: isWarning, isBrief: isStory)
        if run.beginning == nil { excerpt = Self.excerpt(of: run, explanation) }
        if isStory || explanation.isBrief {
            width = LineWidth.ofStory
            commands = [""] + commands.filter { !$0.isEmpty }
        }
        if let style { prepare(for: style, run, explanation) }
        evidence = linesOnLaterSteps(in: run, explanation.conformance) + lines(of: explanation.conformance)
        if isStory { addStory(explanation) } else { addEvents(before: finding.failure, in: run, explanation, style) }
    }

    /// The report of a test that is itself at fault. The run's events would only distract from that.
    init(ofMistakeIn test: String, _ verdict: RunVerdict, among verdicts: [RunVerdict]) {
        self.init(test: test, seed: verdict.seed, width: LineWidth.ofText)
        if verdict.runFile != nil { replay = SuggestedCommand.replay(test, verdict).line }
        title = "testError (a mistake in the test)"
        add(.problem, verdict.failure?.message)
        add(.check, verdict.failure?.question)
        addSeeds(of: verdicts, skipped: 0)
        commands = ["", "  Replay it with:", SuggestedCommand.replay(test, verdict).line]
    }

    // MARK: - Facts

    private mutating func add(_ kind: Fact.Kind, _ text: String?) { if let text { facts.append(Fact(kind, text)) } }

    private mutating func addProblem(_ finding: Finding, of run: RunResult, _ explanation: Explanation) {
        let failure: LabFailure = finding.failure
        let isStory: Bool = explanation.isStory
        add(.problem, failure.message)
        add(.note, explanation.note)
        facts += Self.facts(of: explanation.conformance)
        if let number = finding.citation.requirement {
            let link: String = LabPage.path(listing: number).map { " See \($0)" } ?? ""
            add(.requirement, "\(number): \(finding.citation.sentence ?? "")\(link)")
        }
        let clues: [Clue] = explanation.diagnosis?.clues ?? []
        for clue in clues { add(.hint, clue.fact) }
        // A departure or a hint may not be the cause, so a violation of safety keeps its own question beside them.
        let kept: [String] = [clues.first?.question, failure.severity == .safety ? failure.question : nil].compactMap(
            \.self)
        hintQuestion = run.beginning == nil && !kept.isEmpty ? kept.joined(separator: " ") : nil
        lesson = explanation.conformance?.departures.first?.lesson
        let questions: [String] = clues.map(\.question) + [failure.question].compactMap(\.self)
        // A student who has written nothing yet has no code to check.
        let check: String = run.beginning?.sentence ?? questions.joined(separator: " ")
        // The question of a stall or a warning is a guess, which an observed departure replaces.
        let hasDeparture: Bool = explanation.conformance?.departures.isEmpty == false
        if !check.isEmpty, !hasDeparture || explanation.conformance?.stall == nil && !isWarning { add(.check, check) }
        add(.step, lesson.flatMap { LabPage.of(test)?.reference(to: $0) })
        if let section = failure.section, section.hasPrefix("step") || !isStory {
            let part: String = section.first?.isNumber == true ? "section \(section)" : section
            add(section.hasPrefix("step") ? .see : .paper, "\(part) of \(run.evidence.paper)")
        }
        add(.afterwards, run.restOfTest?.sentence)
        addWarnings(of: run, limit: isStory ? 1 : explanation.isBrief ? 2 : 3, hasDeparture: hasDeparture)
        for hint in run.evidence.hints + (explanation.causes?.hints ?? []) { add(.hint, hint) }
    }

    /// An earlier warning often reveals the cause of a stall or a slip.
    private mutating func addWarnings(of run: RunResult, limit: Int, hasDeparture: Bool) {
        func fact(_ warning: Finding) -> Fact {
            Fact(.warning, "\(warning.summary) \(hasDeparture ? "" : warning.failure.question ?? "")")
        }
        let step: CurrentStep? = CurrentStep(of: test)
        let warnings: [Finding] = run.warnings.filter { step?.postpones($0.citation) != true }
        facts += warnings.prefix(limit).map(fact)
        guard run.beginning == nil, let finding = run.finding, finding.citation.canBeExpected else { return }
        // The run continues after a slip, and the test's other bounds then show only its consequences.
        let causes: [Finding] = warnings.filter {
            finding.citation.severity == .liveness
                || $0.failure.isOfRule && $0.failure.virtualTime <= finding.failure.virtualTime
        }
        guard let latest = step?.latestTaught(of: causes), !hasDeparture || latest.step == step?.number else { return }
        mainWarning = fact(latest.warning)
        if let mainWarning, !facts.contains(mainWarning) { facts.append(mainWarning) }
    }

    private mutating func addPlace(of failure: LabFailure, in run: RunResult, isBrief: Bool) {
        if !isBrief {
            if !failure.nodes.isEmpty { add(.machines, failure.nodes.map(run.evidence.name).joined(separator: ", ")) }
            add(.term, failure.term?.description)
            add(.index, failure.index?.description)
        }
        // A crash or block that was seen only from outside the run has no virtual time.
        guard ![.blocked, .crashed].contains(failure.kind) || failure.virtualTime > 0 else { return }
        let beginning: String = failure.since.map { "; the check covers the time since \($0)" } ?? ""
        // A history is checked only after the run.
        let time: VirtualTime =
            (failure.severity == .safety ? failure.lastEvent : nil)
            ?? VirtualTime(nanoseconds: run.nanoseconds(failure.virtualTime))
        add(.time, "\(time) of virtual time" + beginning)
    }

    private mutating func addSeeds(of verdicts: [RunVerdict], skipped: Int) {
        let failed: [RunVerdict] = verdicts.filter { $0.finding != nil }
        let seeds: String = failed.prefix(8).map { LabEnvironment.name(ofSeed: $0.seed) }.joined(separator: " ")
        if verdicts.count > 1 {
            add(.seeds, "\(failed.count) of \(verdicts.count) failed: \(seeds)\(failed.count > 8 ? " …" : "")")
        }
        guard skipped > 0 else { return }
        add(
            .skipped,
            "\(skipped) more \(skipped == 1 ? "seed was" : "seeds were") not run, because enough seeds had failed")
    }

    // MARK: - Evidence

    private static func excerpt(of run: RunResult, _ explanation: Explanation) -> Fact? {
        if let backtrace = explanation.backtrace, let line = backtrace.mainLine {
            // In a stall, the line is only where some task waits, which the heading says.
            return Fact(.code, run.failure?.isMisbehaviour != false ? line : "\(backtrace.heading) \(line)")
        }
        if let failure = run.failure, failure.kind == .nondeterminism, !failure.picture.isEmpty {
            return Fact(.evidence, failure.picture.suffix(2).joined(separator: "; "))
        }
        // A program's fault has its evidence in its message, and the step that it interrupted shows nothing.
        if [.misuse, .notJudged].contains(run.failure?.kind), run.failure?.picture.isEmpty == false { return nil }
        if !explanation.isStory, let found = explanation.conformance, found.stall != nil || !found.departures.isEmpty {
            // A single line is only the server's state, and a stall has its exchange instead.
            guard found.stall == nil, let details = found.departures.first?.details, details.count > 1 else {
                return nil
            }
            return Fact(.evidence, details.joined(separator: ". ") + ".")
        }
        let text: String? = explanation.isStory ? explanation.diagnosis?.excerpt : explanation.causes?.excerpt
        return text.map { Fact(.evidence, $0) }
    }

    /// A narrow terminal gets more lines instead of less evidence.
    private var height: Int { Self.storyHeight * LineWidth.widestStory / width }

    private mutating func addStory(_ explanation: Explanation) {
        evidence += explanation.backtrace?.text ?? []
        evidence += explanation.diagnosis?.lines(width: width, height: height - lines.count) ?? []
    }

    private mutating func addEvents(
        before failure: LabFailure, in run: RunResult, _ explanation: Explanation, _ style: TerminalStyle?
    ) {
        let height: Int = min(height, style?.reportHeight ?? .max)
        let fold: (String) -> [String] = { style?.foldedEvent($0) ?? Report.folded($0) }
        evidence +=
            explanation.diagnosis?.lines(width: LineWidth.ofStory, height: explanation.isBrief ? 12 : .max) ?? []
        if !failure.picture.isEmpty { evidence += [""] + failure.picture.map { "  " + $0.plain } }
        evidence += explanation.backtrace?.text ?? []
        if explanation.isBrief, explanation.causes?.entries.isEmpty == false {
            return fill(to: height, from: explanation, hasLabs: run.evidence.isCourseTest, folding: fold)
        }
        if let causes = explanation.causes, !causes.entries.isEmpty {
            evidence += [""] + causes.text.flatMap { fold($0.plain) }
        } else if !run.evidence.events.isEmpty {
            evidence += ["", "  The last events\(failure.nodes.isEmpty ? "" : " of these machines"):"]
            var events: [[String]] = run.evidence.events.map { fold("    " + $0.escaped.plain) }
            if style != nil, LabEnvironment.current.events == nil {
                while events.count > 3, lines.count + events.joined().count > height { events.removeFirst() }
            }
            evidence += events.joined()
        }
        guard let variables = explanation.variables else { return }
        evidence += ["", "  Your variables \(explanation.moment(of: variables)):"]
        evidence += variables.lines.flatMap { Report.wrapped($0, indent: 4) }
    }

    // MARK: - Commands

    /// The command that repeats the report's run.
    var replayLine: String { replay ?? SuggestedCommand.replay(test, seed: seed, file: nil).line }

    /// The commands that show, shrink and replay a failed run.
    private static func commands(for run: RunResult, test: String, isWarning: Bool, isBrief: Bool)
        -> [String]
    {
        var lines: [String] = []
        // If the part has not been started, the run has nothing to show.
        if run.beginning == nil, run.evidence.isCourseTest {
            lines += ["", "  Show the whole run:", showing(run, test: test)]
            if let failure = run.failure, !failure.isMisbehaviour, !isWarning,
                run.runFile == nil
            {
                lines += shrinking(run, test: test)
                if !isBrief, TestedProgram.command == nil,
                    TestCatalogue(kit: LabEnvironment.kit).canPlay(TestName(test).coursePart)
                {
                    lines += [
                        "", "  Take over in the browser, shortly before the failure:",
                        SuggestedCommand(labs: "play", test, seed: run.seed, in: .ofTests).line,
                    ]
                }
            }
        } else if run.isWorthDrawing, !isWarning {
            lines += drawing(run, test: test) + shrinking(run, test: test)
        }
        #if !DEBUG
            lines += ["", "  This was a release build. The replay uses the ordinary build, which decides."]
        #endif
        return lines + ["", "  Replay it with:", SuggestedCommand.replay(test, run.verdict).line]
    }

    static func showing(_ run: RunResult, test: String) -> String {
        run.runFile.map { SuggestedCommand(labs: ["replay", $0], in: .ofTests).line }
            ?? SuggestedCommand(labs: "replay", test, seed: run.seed, in: .ofTests).line
    }

    /// The command that writes the run's timeline. Another package has no `labs`.
    static func drawing(_ run: RunResult, test: String) -> [String] {
        guard !run.evidence.isCourseTest else {
            return ["", "  Draw the run as a timeline:", showing(run, test: test) + " --html run.html"]
        }
        var command: SuggestedCommand = .replay(test, run.verdict)
        command.variables.insert("LAB_PICTURES=.labs", at: 0)
        return LabEnvironment.current.pictures == nil ? ["", "  Draw the run as a timeline:", command.line] : []
    }

    /// Only an invariant's violation can do without parts of its test, and a short run has little to cut.
    static func shrinking(_ run: RunResult, test: String) -> [String] {
        guard let failure = run.failure, run.runFile == nil,
            failure.severity == .safety && failure.isOfRule && run.rpcs >= 50
                || failure.isOfRun && !run.evidence.isCourseTest
        else { return [] }
        var command: SuggestedCommand = .replay(test, run.verdict)
        command.variables.insert("LAB_SHRINK=1", at: 0)
        if run.evidence.isCourseTest { command = SuggestedCommand(labs: "shrink", test, seed: run.seed, in: .ofTests) }
        return ["", "  Cut the run down to what the failure needs:", command.line]
    }
}

extension RunResult {
    /// If not, a backtrace or the lab's page says more than a timeline would.
    var isWorthDrawing: Bool {
        guard let failure, verdict.beginning == nil else { return false }
        return !failure.isMisbehaviour || failure.isOfRun && !evidence.isCourseTest
    }
}
