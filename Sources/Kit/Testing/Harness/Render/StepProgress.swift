import CourseFile
import RunRecord
import BuildLayout

/// How far a solution has come on its lab's page, and the one failure to work on next.
struct StepProgress {
    /// The tests that have run.
    let entries: [Gradebook.Entry]
    /// The tests that were not asked for. A step passes only if it has none of them.
    var unselected: [String] = []
    /// The step that `LAB_STEP` names.
    var chosen: Int? = StepSelection.number
    var page: (_ test: String) -> LabPage? = LabPage.of
    var course: Course = Course()
    /// Whether the advice says how many of a step's tests are done.
    var countsTests: Bool = true
    var isReleased: (_ part: String) -> Bool = LabPage.isReleased

    // MARK: - The failure to work on

    /// The leading failure, or the same violation in a much smaller test.
    var focus: Gradebook.Entry? {
        guard let leading else { return nil }
        return entries.filter { $0.report?.hasEvidence == true && isSmaller($0, than: leading) }
            .min { $0.worst?.steps ?? 0 < $1.worst?.steps ?? 0 } ?? leading
    }

    /// If most of the lab passes, its most serious failure. Otherwise the earliest one, but never a slip while the code
    /// is unsafe.
    private var leading: Gradebook.Entry? {
        guard let earliest, chosen == nil, earliest.beginning == nil else { return earliest }
        let lab: [Gradebook.Entry] = entries.filter { LabName.lab(of: $0.part) == LabName.lab(of: earliest.part) }
        guard let worst = lab.compactMap(severity).min(), worst != severity(of: earliest) else { return earliest }
        if 2 * lab.count(where: isOpen) < lab.count { return first(among: lab.filter { severity(of: $0) == worst }) }
        guard worst == .safety, severity(of: earliest)?.isSlip == true else { return earliest }
        return first(among: lab.filter { severity(of: $0)?.isSlip == false })
    }

    /// Nil unless the test has failed in code that the student has written.
    private func severity(of entry: Gradebook.Entry) -> Severity? {
        entry.beginning == nil && !isExpected(entry) ? entry.worst?.citation.severity : nil
    }

    /// Whether a test violates the same safety requirement in at most half as many steps. It must belong to the same
    /// step of the page, or to the one that teaches the requirement.
    private func isSmaller(_ entry: Gradebook.Entry, than other: Gradebook.Entry) -> Bool {
        guard let small = entry.worst, let large = other.worst, small.citation == large.citation,
            small.citation.severity == .safety, small.steps > 0, 2 * small.steps <= large.steps,
            entry.part == other.part, !isExpected(entry), let own = step(of: other.test)
        else { return false }
        let lesson: LabPage.Step? = lesson(of: other, at: own).flatMap {
            $0.page.lab == page(other.test)?.lab ? $0.step : nil
        }
        return [own, lesson].contains { $0?.number == step(of: entry.test)?.number ?? -1 }
    }

    /// The most serious failure of the earliest step that does not pass, preferably one with evidence.
    private var earliest: Gradebook.Entry? {
        let open: [Gradebook.Entry] = entries.filter(isOpen)
        // A student who has begun a graded lab may have skipped the warm-up.
        let hasPoints: Bool = entries.contains { $0.points > 0 && $0.worst == nil }
        let graded: [Gradebook.Entry] = open.filter { entry in
            !hasPoints || entries.contains { $0.part == entry.part && $0.points > 0 }
        }
        return first(among: graded.isEmpty ? open : graded)
    }

    private func first(among open: [Gradebook.Entry]) -> Gradebook.Entry? {
        guard let first = open.min(by: precedes) else { return nil }
        guard first.beginning == nil, first.report?.hasEvidence == false else { return first }
        return open.filter {
            $0.report?.hasEvidence == true && $0.part == first.part && step(for: $0)?.number == step(for: first)?.number
                && $0.worst?.citation.severity == first.worst?.citation.severity && isExpected($0) == isExpected(first)
        }.min(by: precedes) ?? first
    }

    /// Whether the latest test's report may be the one to show. Making a report takes another run.
    var needsLatestReport: Bool {
        guard let latest = entries.last else { return false }
        if let leading, isSmaller(latest, than: leading) { return true }
        // Later tests decide whether most of the lab passes, and with that whether severity comes first.
        if chosen == nil, let own = severity(of: latest),
            !entries.dropLast().contains(where: {
                $0.part == latest.part && severity(of: $0) ?? .convention <= own && isOpen($0) && !precedes(latest, $0)
            })
        {
            return true
        }
        // Only a failure in a part without points can lose its precedence later.
        return !entries.dropLast().contains {
            ($0.part == latest.part || $0.points > 0) && isOpen($0) && !precedes(latest, $0)
        }
    }

    private func isOpen(_ entry: Gradebook.Entry) -> Bool {
        guard entry.worst == nil else { return true }
        guard entry.tally.missingWork != nil, let step = step(of: entry.test) else { return false }
        return step.payingStep == nil
    }

    /// The step whose command has run this test, if that is known.
    private func commandedStep(of entry: Gradebook.Entry) -> LabPage.Step? {
        page(entry.test)?.step(thatRan: entries.map(\.test), chosen: chosen)
    }

    private func isExpected(_ entry: Gradebook.Entry) -> Bool {
        commandedStep(of: entry)?.expectedFailure?.matches(entry) == true
    }

    /// Whether tests have failed, but only as the page expects after a correct step.
    var failsAsExpected: Bool { focus.map(isExpected) ?? false }

    private func step(of test: String) -> LabPage.Step? { page(test)?.step(of: test) }

    /// The step to work on. In a part that has no code yet, that is the first one that runs the test.
    private func step(for entry: Gradebook.Entry) -> LabPage.Step? {
        let own: LabPage.Step? = step(of: entry.test)
        guard let beginning = entry.beginning, let first = page(entry.test)?.firstStep(running: entry.test),
            first.number != own?.number, chosen == nil, !isPastFirstStep(of: beginning)
        else { return own }
        return first
    }

    private func precedes(_ left: Gradebook.Entry, _ right: Gradebook.Entry) -> Bool {
        func rank(_ entry: Gradebook.Entry) -> (Int, String, Int, Int, Severity, Int) {
            let step: LabPage.Step? = step(for: entry)
            return (
                LabName(entry.part) == nil ? 1 : 0, entry.part, step?.number ?? .max, entry.worst == nil ? 1 : 0,
                entry.worst?.citation.severity ?? .safety, vagueness(of: entry)
            )
        }
        guard isExpected(left) == isExpected(right) else { return isExpected(right) }
        let ranks = (rank(left), rank(right))
        guard ranks.0 == ranks.1 else { return ranks.0 < ranks.1 }
        let positions: [Int] = [left, right].map { step(of: $0.test)?.position(of: $0.test) ?? .max }
        guard positions[0] == positions[1] else { return positions[0] < positions[1] }
        if let one = left.worst?.citation, let other = right.worst?.citation, one != other { return one < other }
        return (left.position ?? .max, left.test) < (right.position ?? .max, right.test)
    }

    /// A specific requirement says more than a general one, and a short directed test more than a search. A step's
    /// first test is its simplest, though. If that fails, the others do not fail for the reasons that they name.
    private func vagueness(of entry: Gradebook.Entry) -> Int {
        guard step(of: entry.test)?.position(of: entry.test) ?? 0 > 0 else { return 0 }
        let length: Int =
            TestName(entry.test).method.hasPrefix("testSearch") ? 3 : entry.worst?.steps ?? 0 > Self.longRun ? 2 : 1
        return (entry.isUnspecific ? 3 : 0) + length
    }

    /// In the simulator's steps.
    private static let longRun: Int = 100_000

    // MARK: - Words

    /// The page of the failure to work on, or else of the last part that ran.
    private var current: LabPage? {
        if let focus { return page(focus.test) }
        return entries.filter { page($0.test) != nil }.max { $0.part < $1.part }.flatMap { page($0.test) }
    }

    /// The steps whose tests all ran, with their results.
    private func completeSteps(of own: LabPage) -> [Int: [Gradebook.Entry]] {
        func number(of test: String) -> Int? { page(test)?.lab == own.lab ? own.step(of: test)?.number : nil }
        let partial: Set<Int> = Set(unselected.compactMap(number))
        let pairs: [(Int, [Gradebook.Entry])] = entries.compactMap { entry in
            number(of: entry.test).map { ($0, [entry]) }
        }
        return Dictionary(pairs, uniquingKeysWith: +).filter { !partial.contains($0.key) }
    }

    /// The latest unbroken sequence of steps that pass, before any that fails.
    private var passed: ClosedRange<Int>? {
        guard let own = current else { return nil }
        let complete: [Int: [Gradebook.Entry]] = completeSteps(of: own)
        let limit: Int = earliest.flatMap { step(for: $0)?.number } ?? .max
        let steps: [LabPage.Step] = own.steps.filter { step in
            step.number < limit && (complete[step.number] != nil || focus == nil && step.number == chosen)
        }
        let numbers: Set<Int> = Set(steps.flatMap(own.group).map(\.number))
        guard let last = numbers.max() else { return nil }
        return last - stride(from: last - 1, through: 0, by: -1).prefix(while: numbers.contains).count...last
    }

    /// Such as `Steps 1 and 2 pass.`; nil if no step is known to pass.
    var sentence: String? {
        guard let own = current, let passed else { return nil }
        let hasOthers: Bool = entries.contains { page($0.test).map { $0.lab != own.lab } == true }
        let subject: String = Self.name(of: passed) + (hasOthers ? " of \(own.lab)" : "")
        let paying: Int? = entries.filter { $0.tally.missingWork != nil && page($0.test)?.lab == own.lab }
            .compactMap { own.step(of: $0.test) }.filter { passed.contains($0.number) }.compactMap(\.payingStep).max()
        let points: String = paying.map { ", but the points need the work of step \($0)" } ?? ""
        return "S\(subject.dropFirst()) \(passed.count == 1 ? "passes" : "pass")\(points)."
    }

    /// The step that teaches the rule that a failure breaks, unless that is the step at hand.
    private func lesson(of entry: Gradebook.Entry, at step: LabPage.Step) -> (page: LabPage, step: LabPage.Step)? {
        guard let own = page(entry.test), entry.beginning == nil, let citation = entry.worst?.citation else {
            return nil
        }
        // The report names this step too.
        if let found = entry.report?.lesson.flatMap(own.place) {
            return (found.page.lab, found.step.number) == (own.lab, step.number) ? nil : found
        }
        guard let found = own.step(teaching: citation, violatedIn: entry.test), found.number != step.number else {
            return nil
        }
        // A general requirement is no reason to go back, but a safety rule of a later step is still worth reading.
        return !entry.isUnspecific || citation.severity == .safety && found.number > step.number ? (own, found) : nil
    }

    /// Whether the student is past the first step of a part that a run takes for not started. That step's code need
    /// not have an effect in other tests.
    func isPastFirstStep(of beginning: Beginning) -> Bool {
        let part: String = beginning.part.filter { $0 != " " }
        guard let own = entries.lazy.filter({ $0.part == part }).compactMap({ page($0.test) }).first,
            let first = own.steps.first(where: { $0.makesTestsPass && own.part(of: $0) == part })
        else { return false }
        guard let results = completeSteps(of: own)[first.number] else { return first.number < chosen ?? 0 }
        return !results.contains(where: isOpen)
    }

    /// The first step of the course after those that pass; nil while a test fails.
    var upcoming: LabPage.Step? {
        guard focus == nil, let own = current, let last = passed?.upperBound else { return nil }
        let tested: LabPage.Step? = own.steps.first { $0.number > last && $0.makesTestsPass && offers($0, of: own) }
        return tested.flatMap { own.group(endingWith: $0).first { $0.number > last } }
    }

    private func offers(_ step: LabPage.Step, of own: LabPage) -> Bool {
        guard let part = own.part(of: step) else { return true }
        guard isReleased(part), course.includes(part: part) else { return false }
        // This program may lack the tests of other parts.
        guard entries.contains(where: { $0.part == part }) else { return true }
        // A test that was selected and did not run is not in the course or its profile.
        return (unselected + entries.map(\.test)).contains { test in
            step.position(of: test) != nil && !course.testsOff.contains(TestName(test).key)
        }
    }

    /// The step to work on: a sentence, a link and a command. Nil if the page has no more to say.
    var next: (sentence: String, lines: [String])? {
        guard let own = current else { return nil }
        let focus: Gradebook.Entry? = focus
        func advice(_ sentence: String, read first: LabPage.Step, on page: LabPage? = nil, run step: LabPage.Step) -> (
            String, [String]
        ) {
            var command: SuggestedCommand? = own.command(for: step, including: focus?.test)
            if let focus, step.position(of: focus.test) != nil, let seed = focus.report?.seed ?? focus.worst?.seed {
                command?.include(seed, file: focus.worst?.runFile, of: focus.test)
            }
            return (sentence, ["  " + (page ?? own).link(to: first)] + [command?.line].compactMap(\.self))
        }
        guard let focus else {
            guard let step = upcoming else { return nil }
            return ("Next is step \(step.number), \(step.title):", own.directions(to: step))
        }
        func adviceOnRule(at step: LabPage.Step) -> (String, [String])? {
            guard let (page, taught) = lesson(of: focus, at: step) else { return nil }
            let name: String = "step \(taught.number)\(page.lab == own.lab ? "" : " of \(page.lab)"), \(taught.title)"
            return advice(
                "Next, fix this failure of step \(step.number). The broken rule is taught in \(name):", read: taught,
                on: page, run: step)
        }
        guard let step = own.step(of: focus.test) else { return nil }
        let number: Int? =
            isExpected(focus) ? commandedStep(of: focus)?.number : chosen ?? self.step(for: focus)?.number
        if let early = own.steps.first(where: { $0.number == number }), early.number < step.number,
            let following = own.steps.first(where: { $0.number > early.number })
        {
            guard focus.beginning == nil else {
                return advice("Next is step \(early.number), \(early.title):", read: early, run: early)
            }
            if let expected = early.expectedFailure, expected.matches(focus) {
                // A failure turns the findings before it into warnings, even those that would fail the test.
                guard entries.allSatisfy(\.warnings.isEmpty) else {
                    let (sentence, lines): (String, [String]) = advice(
                        "Next, finish step \(early.number), \(early.title):", read: early, run: early)
                    // A warning can also be harmless, and must not be a dead end.
                    let onward: String = "Then go on with step \(following.number), \(following.title):"
                    return (sentence, lines + [onward] + own.directions(to: following))
                }
                let sentence: String =
                    "The page expects this failure after step \(early.number): \(expected.kind) goes away in a later "
                    + "step. Next is step \(following.number), \(following.title):"
                return (sentence, own.directions(to: following))
            }
            guard focus.failures.allSatisfy(\.citation.canBeExpected) else {
                return adviceOnRule(at: early)
                    ?? advice(
                        "Next, fix this failure in step \(early.number), \(early.title):", read: early, run: early)
            }
            guard early.expectedFailure == nil else {
                let sentence: String =
                    "This is not the failure that the page expects. Next, finish step \(early.number), \(early.title):"
                return advice(sentence, read: early, run: early)
            }
            let sentence: String =
                "Next, compare this failure with the one that the page expects after step \(early.number). If they "
                + "agree, go on with step \(following.number), \(following.title):"
            return advice(sentence, read: early, run: following)
        }
        if let advice = adviceOnRule(at: step) { return advice }
        if let first = leading.flatMap({ own.step(of: $0.test) }), first.number != step.number {
            return advice(
                "A test of step \(first.number) violates this rule too. It is taught in step \(step.number), "
                    + "\(step.title):", read: step, run: step)
        }
        let name: String = "step \(step.number), \(step.title)"
        guard leading?.test == earliest?.test else {
            return advice(
                "Next, fix this failure, which matters most. Its test belongs to \(name):", read: step, run: step)
        }
        guard let results = completeSteps(of: own)[step.number] else {
            return advice("Next, fix this failure. Its test belongs to \(name):", read: step, run: step)
        }
        let share: String =
            countsTests ? " (\(results.count { !isOpen($0) }) of \(counted(results.count, "test")) done)" : ""
        guard chosen == nil else { return advice("Next, finish \(name)\(share):", read: step, run: step) }
        let group: [LabPage.Step] = own.group(endingWith: step)
        // A crash, a safety violation or a departure shows that the earlier steps of the group have code.
        guard group.count > 1, focus.report?.lesson == nil, focus.failures.allSatisfy(\.citation.canBeExpected) else {
            return advice("Next is \(name)\(share):", read: step, run: step)
        }
        let titles: String = group.map(\.title).joined(separator: "; ")
        let sentence: String =
            "Next are \(Self.name(of: group[0].number...step.number)) (\(titles)), which are tested together:"
        return advice(sentence, read: group[0], run: step)
    }

    private static func name(of steps: ClosedRange<Int>) -> String {
        steps.count == 1
            ? "step \(steps.lowerBound)"
            : "steps \(steps.lowerBound) \(steps.count == 2 ? "and" : "to") \(steps.upperBound)"
    }
}
