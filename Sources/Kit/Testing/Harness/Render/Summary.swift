import BuildLayout
import CourseFile
import Foundation
import KitSupport
import RunRecord

/// What `swift test` prints at the end: a list of the failures and the warnings, one report, the score, and the next
/// step. It claims nothing about tests that did not run.
struct Summary {
    /// The tests in which one requirement was broken, in the order of the hand-out.
    private typealias Group = (citation: Citation, tests: [(entry: Gradebook.Entry, runs: Gradebook.Occurrences)])

    let entries: [Gradebook.Entry]
    /// The number of seeds for each test.
    let seeds: Int
    var profile: Profile = .standard
    var safetyCap: Int = Profile.defaultSafetyCap
    var course: Course = Course()
    /// Whether only some tests of a part were asked for, as in a step of a lab's page.
    var isPicked: Bool = false
    /// Whether all tests that were asked for have run.
    var isOver: Bool = true
    /// Whether the solution is the one that `labs pack` hands in.
    var isHandedIn: Bool = false
    /// The value of `LAB_SOLUTION`, unless the code is the student's own.
    var otherSolution: String?
    /// Whether the user has asked to skip seeds after a failure.
    var stopsEarly: Bool = false
    /// The number of seeds that would have run if the `FirstPass` had not failed.
    var seedsIfPassed: Int?
    /// The results of the student's own tests, which stay out of the score.
    var ownEntries: [Gradebook.Entry] = []
    /// See `StepProgress`.
    var unselected: [String] = []
    var step: Int?
    /// Whether swiftbuild has linked a program for every part of every lab, which is slow.
    var linksAllParts: Bool = false
    var page: (_ test: String) -> LabPage? = { _ in nil }
    /// Nil unless this is the terminal's form, whose list of tests already shows each failure and warning.
    var style: TerminalStyle?
    var traits: ProgramTraits = .current
    var mitCourse: MITCourse? = .current
    /// Nil if nobody has looked for data races.
    var races: RacePass?

    private var progress: StepProgress {
        StepProgress(
            entries: entries + ownEntries, unselected: unselected, chosen: step, page: page, course: course,
            countsTests: style == nil)
    }

    /// Nil if there is nothing to say.
    var rendered: TestSummary? {
        let focus: Gradebook.Entry? = progress.focus
        guard !entries.isEmpty else { return unscored(focus?.report) }
        // A page expects a safety violation only in order to show its report.
        if isOver, progress.failsAsExpected, focus?.worst?.citation.canBeExpected == true {
            return TestSummary(lines: [""] + expectedFailures + nextStep)
        }
        let failures = groups { $0.beginning == nil ? [$0.worst].compactMap(\.self) : [] }
        // The test that is about a requirement fails where the others only warn.
        let failed: [Citation] = entries.flatMap(\.failures).map(\.citation)
        let warnings = groups { $0.beginning == nil ? $0.warnings.filter { !failed.contains($0.citation) } : [] }
        var overview: [String] =
            style == nil
            ? [""] + section(of: failures) + notStarted + section(ofWarnings: warnings)
            : focus?.report == nil ? [""] + section(ofWarnings: warnings) : []
        overview += races?.section ?? []
        let owner: String? =
            TestedProgram.command == nil
            ? otherSolution.map { $0 == "reference" ? $0 : "solution in \($0.plain)" }
            : Word.solution.text
        let heading: String =
            "Score\(isOver ? "" : " so far"), with \(counted(seeds, "seed")) for each test "
            + "(profile \(profile.rawValue))"
            + (mitCourse.map { ", in MIT's labs of \($0.years)" } ?? owner.map { ", of the \($0)" } ?? "")
        let score: [(line: String, isEssential: Bool)] = score(around: focus?.part)
        let next: [String] =
            otherAccident + buildAdvice + (isOver ? turnToOwnCode ?? staticCheck + nextStep : [])
        guard let report = focus?.report else {
            return TestSummary(
                lines: overview + (style?.lines(ofHeading: heading) ?? [heading]) + score.map(\.line) + next)
        }
        var screen: LastScreen = LastScreen(
            report: report, scoreHeading: heading, score: score, next: next, style: style)
        if style != nil, !screen.isRoomy { screen.score = self.score(around: focus?.part, listsLosses: false) }
        var summary: TestSummary = screen.summary
        summary.lines = overview + summary.lines
        return summary
    }

    /// The summary of tests without a score.
    private func unscored(_ report: FailureReport?) -> TestSummary? {
        let passed: Int = ownEntries.count { $0.worst == nil }
        let total: String = counted(ownEntries.count, "scenario")
        let pins: Int = ownEntries.reduce(0) { $0 + $1.pins }
        let pinned: String = pins == 0 ? "" : " \(counted(pins, "pinned run")) passed."
        let count: [String] =
            isOver && ownEntries.contains(where: \.isOutsideKit)
            ? ["", "\(passed) of \(total) passed, with \(counted(seeds, "seed")) for each.\(pinned)"] : []
        guard let report else { return count.isEmpty ? nil : TestSummary(lines: marks + count) }
        var summary: TestSummary = LastScreen(
            report: report, scoreHeading: "", score: [], next: count + ["Next, fix it and run:", report.replayLine],
            style: style
        ).summary
        summary.lines = marks + summary.lines
        return summary
    }

    /// What the tests that passed have reached. A failure cuts a test's runs short, so its counts would mislead.
    private var marks: [String] {
        ownEntries.filter { $0.isOutsideKit && $0.worst == nil && !$0.coverage.reached.isEmpty }.flatMap { entry in
            let runs: Int = entry.coverage.runs
            return [
                "", "\(TestName(entry.test).method) made \(counted(runs, "run")). The runs that reached each mark:",
            ]
                + entry.coverage.reached.sorted { $0.key < $1.key }.flatMap { situation, count in
                    let digits: String = "\(count)"
                    return Report.wrapped("\(digits): \(situation)", indent: 2 + "\(runs)".count - digits.count)
                }
        }
    }

    /// Stands in for the report and the score, which would be about code that is not due yet.
    private var expectedFailures: [String] {
        let names: String = entries.filter { $0.worst != nil }.map { TestName($0.test).method }.joined(separator: ", ")
        let warnings: [String] = groups(by: \.warnings).flatMap(details)
        return Report.wrapped("Failed as expected: \(names)", indent: 0)
            + (warnings.isEmpty ? [] : ["Before that, your code violated these requirements, which is not expected:"])
            + warnings
    }

    private var ordered: [Gradebook.Entry] {
        entries.sorted { ($0.part, $0.position ?? .max, $0.test) < ($1.part, $1.position ?? .max, $1.test) }
    }

    private func groups(by occurrences: (Gradebook.Entry) -> [Gradebook.Occurrences]) -> [Group] {
        let all = ordered.flatMap { entry in occurrences(entry).map { (entry: entry, runs: $0) } }
        return Dictionary(grouping: all, by: \.runs.citation).sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// One line for each requirement.
    private func section(of failures: [Group]) -> [String] {
        let unwritten: [String] = unwritten
        guard !failures.isEmpty || !unwritten.isEmpty else { return [] }
        return ["Failures, most serious first"]
            + failures.map { citation, tests in
                let (entry, occurrences) = tests[0]
                let others = entry.failures.reduce(-occurrences.runs) { $0 + $1.runs }
                let rest = others == 0 ? "" : "; \(others) more failed otherwise"
                let share = occurrences.runs == entry.seeds ? "" : " (\(occurrences.runs) of \(entry.seeds)\(rest))"
                let more = tests.count > 1 ? " and \(tests.count - 1) more" : ""
                return "  \(name(of: citation)): \(TestName(entry.test).method)\(share)\(more)"
            } + unwritten
    }

    /// One line for each part that has been started, but whose tests still run into the skeleton.
    private var unwritten: [String] {
        ordered.compactMap(\.beginning).uniqued().filter(progress.isPastFirstStep).map { beginning in
            "  \(beginning.fact): \(counted(entries.count { $0.beginning == beginning }, "test"))"
        }
    }

    private func name(of citation: Citation) -> String {
        Citation(kind: citation.kind, severity: citation.severity, requirement: citation.requirement, sentence: nil)
            .line
    }

    /// One entry for each part that has no code yet. Its tests break many requirements, all for the same reason.
    private var notStarted: [String] {
        let beginnings = ordered.compactMap(\.beginning).uniqued().filter { !progress.isPastFirstStep(of: $0) }
        guard !beginnings.isEmpty else { return [] }
        return ["Not started yet"]
            + beginnings.flatMap { beginning in
                let tests = counted(entries.count { $0.beginning == beginning }, "test")
                return Report.wrapped("\(beginning.part) (\(tests)): see \(beginning.page)", indent: 2)
            }
    }

    private func section(ofWarnings warnings: [Group]) -> [String] {
        guard !warnings.isEmpty else { return [] }
        guard entries.allSatisfy(\.failures.isEmpty) else {
            // They can wait until the tests pass.
            let kinds: String = warnings.map(\.citation.kind).uniqued().joined(separator: ", ")
            return Report.wrapped("Warnings, which cost these tests no points: \(kinds)", indent: 0)
        }
        return ["Warnings, which cost these tests no points"] + warnings.flatMap(details)
    }

    private func details(ofWarning warning: Group) -> [String] {
        let first: Gradebook.Occurrences = warning.tests[0].runs
        let runs: String = counted(warning.tests.reduce(0) { $0 + $1.runs.runs }, "run")
        return Report.wrapped(warning.citation.line, indent: 2) + [
            "      in \(runs) of \(counted(warning.tests.count, "test")). For a report, run:",
            SuggestedCommand.replay(warning.tests[0].entry.test, seed: first.seed, file: first.runFile).line,
        ]
    }

    var totals: Totals {
        let items: [Totals.Item] = entries.map { entry in
            Totals.Item(
                part: entry.part, worth: entry.points, isMITs: entry.isMITs, runs: entry.tally,
                isCutShort: stopsEarly && entry.seeds < seeds)
        }
        // The cap is a share of the whole lab, so it means nothing for one step.
        return Totals(items, profile: profile, safetyCap: step == nil ? safetyCap : 100, scales: course.partPoints)
    }

    /// A crash is in code that the student has already written, even if only a later step's test reaches it.
    private var otherAccident: [String] {
        guard progress.focus?.accident == nil, let entry = ordered.first(where: { $0.accident != nil }) else {
            return []
        }
        let text: String = "Also, in \(TestName(entry.test).method): \((entry.accident ?? "").plain)"
        let lines: [String] = Report.wrapped(text, indent: 0)
        return lines.count > 2 ? [lines[0], lines[1].dropLast(4) + " ..."] : lines
    }

    /// Whether a test without points has failed in a part that is graded.
    private var hasFailureWithoutPoints: Bool {
        let graded: Set<String> = Set(entries.filter { $0.points > 0 }.map(\.part))
        return entries.contains { $0.points == 0 && $0.hasFinding && graded.contains($0.part) }
    }

    /// - Parameters:
    ///   - part: the part whose line must stay on the last screen, with the total.
    ///   - listsLosses: whether the terminal's form has room to say where the points were lost.
    private func score(around part: String?, listsLosses: Bool = true) -> [(line: String, isEssential: Bool)] {
        let totals: Totals = totals
        func line(of sum: Totals.Sum) -> String { sum.line(mentionsCap: style == nil) }
        var lines: [(String?, Bool)] =
            mitCourse?.table(of: totals).map { ($0, true) }
            ?? totals.parts.map { (line(of: $0), totals.parts.count <= 3 || $0.name == part) }
        lines += [
            (totals.parts.count > 1 && mitCourse == nil ? line(of: totals.total) : nil, true),
            (style == nil || part == nil ? totals.mit?.line : nil, false),
        ]
        lines +=
            style == nil && !traits.isWrittenForMIT
            ? (totals.consequences + totals.scalings + totals.caps).map { ($0, false) }
            : ((listsLosses && !traits.isWrittenForMIT ? totals.losses : []) + totals.scalings).map { ($0, false) }
                + totals.briefCaps.map { ($0, true) }
        if !totals.caps.isEmpty, safetyCap == course.safetyCap { lines.append((course.safetyCapDoubt, true)) }
        if traits.isWrittenForMIT {
            lines += MITSummary(entries: entries).lines.map { ($0, true) }
        } else if hasFailureWithoutPoints, totals.caps.isEmpty,
            ordered.allSatisfy({ $0.points == 0 || $0.worst == nil })
        {
            // A cap says more than this line, and seems to contradict it.
            lines.append(("A test of 0 points failed. It costs no points itself, but it has found a bug.", true))
        }
        lines += [(races?.line, seedsIfPassed == nil)] + exemptions.map { ($0, true) }
        lines += [(totals.omission, true), (totals.reservation, true), (Patience.reservation(about: entries), true)]
        lines.append((seedsIfPassed.map { "Seed 1 has failed, so no other ran. LAB_SEEDS=\($0) runs them all." }, true))
        return lines.flatMap { text, isEssential in
            (text.map { style?.folded("  " + $0) ?? ["  " + $0] } ?? []).map { ($0, isEssential) }
        }
    }

    /// What was not asked of a program, because it has said that it cannot do that.
    private var exemptions: [String] {
        guard !traits.lacks.isEmpty else { return [] }
        let leftOut: [String] = SelectedTests.asked.filter { test in !entries.contains { $0.test == test } }
        let notes: [String] = traits.lacks.notes(leftOut: leftOut, parts: entries.map(\.part))
        return notes.isEmpty || traits.isWrittenForMIT ? notes : notes + ["Grading makes no such exception."]
    }

    private var buildAdvice: [String] {
        guard linksAllParts else { return [] }
        // The next command can be for another lab, which must be built too.
        let names: [String?] = [(progress.focus ?? entries.last)?.part, nextCommand?.command.subject]
        let labs: [String] = names.compactMap { $0.flatMap(LabName.lab) }.uniqued()
        guard !labs.isEmpty else { return [] }
        return ["To make the next build quicker, run: export LAB_ONLY=\(labs.joined(separator: ","))"]
    }

    /// Full points here do not yet mean full points in grading.
    private var staticCheck: [String] {
        let labs: [String] = ordered.filter { $0.points > 0 }.compactMap { LabName.lab(of: $0.part) }.uniqued()
        guard isHandedIn, !isPicked, !labs.isEmpty, totals.total.earned == totals.total.worth, !hasFailureWithoutPoints
        else { return [] }
        return [
            "Grading also runs a static check of your code. Before you hand in, try it with:",
            SuggestedCommand(labs: ["pack"] + labs, about: labs[0], in: .init(layout: CommandSetup.ofTests.layout))
                .line,
        ]
    }

    // MARK: - The next step

    /// The steps that the reference passes say nothing about the student's progress. Nil for another solution.
    private var turnToOwnCode: [String]? {
        guard otherSolution == "reference", progress.focus == nil,
            let first = ordered.first(where: { page($0.test) != nil })
        else { return nil }
        var setup: CommandSetup = .ofTests
        setup.apply(["LAB_SOLUTION": "", "LAB_ONLY": LabName.lab(of: first.part) ?? ""])
        setup.layout = setup.layout.map { BuildLayout($0.system, scratch: ".build") }
        let variables: [String] = step.map { ["\(StepSelection.variable)=\($0)"] } ?? []
        return [
            "Next, test your own code in Labs. If you have exported LAB_SOLUTION, unset it:",
            SuggestedCommand(variables: variables, filter: first.part, in: setup).line,
        ]
    }

    private var nextStep: [String] {
        // A step is not done until it has passed with the usual seeds.
        let postponed: LabPage.Step? = hasFewSeeds ? progress.upcoming : nil
        let onPage: (sentence: String, lines: [String])? = progress.next
        let next: (sentence: String, lines: [String])? =
            (postponed == nil ? onPage : nil) ?? nextCommand.map { ("Next, \($0):", [$1.line]) }
        let text: String = [progress.sentence, next?.sentence].compactMap(\.self).joined(separator: " ")
        guard !text.isEmpty else { return [] }
        let lines: [String] = Report.wrapped(text, indent: 0) + (next?.lines ?? [])
        guard let postponed, let onPage else { return lines }
        return lines + ["Then go on with step \(postponed.number), \(postponed.title):"] + onPage.lines
    }

    private var usualSeeds: Int { course.seeds ?? Int(LabEnvironment.defaultSeedCount) }
    private var hasFewSeeds: Bool { seeds < usualSeeds }

    /// What to run if no step of a page comes next.
    private var nextCommand: (why: String, command: SuggestedCommand)? {
        if let focus = progress.focus, let runs = focus.worst {
            return focus.beginning == nil
                ? (
                    "fix it and replay \(TestName(focus.test).method)",
                    .replay(focus.test, seed: focus.report?.seed ?? runs.seed, file: runs.runFile)
                )
                : ("follow the steps on the lab's page, and then run", SuggestedCommand(filter: focus.test))
        }
        let ran = Set(entries.map(\.part)).sorted()
        if hasFewSeeds {
            // The user's shell may have exported the lower number.
            var variables: [String] = ["LAB_SEEDS=\(usualSeeds)"]
            if let step { variables.append("\(StepSelection.variable)=\(step)") }
            let filter = entries.count == 1 && step == nil ? entries[0].test : common(ran)
            return ("run more seeds than \(seeds)", SuggestedCommand(variables: variables, filter: filter))
        }
        if entries.count == 1 || isPicked {
            let page: String = traits.isWrittenForMIT ? "" : "continue with the lab's page, or "
            return ("\(page)run all tests of this part", SuggestedCommand(filter: ran[0]))
        }
        if seeds < 100 {
            return (
                "run many seeds to find rare bugs", SuggestedCommand(variables: ["LAB_SEEDS=100"], filter: common(ran))
            )
        }
        let track = ran.last.flatMap(LabName.init(startOf:))?.track ?? .standard
        let all = TestCatalogue(kit: LabEnvironment.kit).parts
        let isElective = course.labs == nil && ran.last.map(LabName.isElective) == true
        let parts = isElective ? all.filter(LabName.isElective) : course.parts(of: all, on: track)
        guard let last = ran.last.flatMap(parts.firstIndex), last + 1 < parts.count else { return nil }
        let solvable: [String] = TestedProgram.labs(isMITsGo: traits.isWrittenForMIT)
        if TestedProgram.command != nil, mitCourse != nil || !solvable.contains(where: parts[last + 1].hasPrefix) {
            return nil
        }
        return ("run the next part", SuggestedCommand(filter: parts[last + 1]))
    }

    /// A filter for all of these parts: `Lab2` for `Lab2A` and `Lab2B`. It is empty for a whole repository in Go.
    private func common(_ parts: [String]) -> String {
        guard mitCourse == nil else { return "" }
        let prefix = parts.dropFirst().reduce(parts[0]) { $0.commonPrefix(with: $1) }
        // A wider filter would take in services that the repository has not begun.
        if traits.isWrittenForMIT, LabName(prefix) == nil { return parts.joined(separator: "|") }
        if prefix.isEmpty, parts.allSatisfy({ LabName($0) != nil }) { return "(Lab|MIT)[0-9]" }
        return LabName.Track(rawValue: prefix) == nil ? prefix : "\(prefix)[0-9]"
    }
}
