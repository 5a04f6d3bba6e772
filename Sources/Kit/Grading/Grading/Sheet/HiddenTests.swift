import GradePolicy

/// How much a student's sheet reveals about hidden tests.
package enum HiddenTests: String, CaseIterable, Codable, Sendable {
    /// Their names, and the requirement that each failure broke.
    case rule
    /// Their names.
    case name
    /// Nothing but their points.
    case points
}

extension ScoreSheet {
    /// The sheet without the details of hidden tests that `hiddenTests` withholds.
    package var forStudents: ScoreSheet {
        var sheet = self
        sheet.hideTestsThatCannotBePublic()
        let names = sheet.lines.filter(\.test.isHidden).map(\.test.name)
        var counts = [String: Int]()
        sheet.lines = sheet.lines.map { line in
            guard line.test.isHidden else { return line }
            counts[line.test.part, default: 0] += 1
            let name =
                hiddenTests == .points
                ? "\(line.test.part)Hidden/test\(counts[line.test.part, default: 0])" : line.test.name
            return Line(
                test: line.test.hidden(as: name), verdict: line.verdict?.redacted(hiddenTests), scoring: line.scoring,
                fixedScore: line.score.redacted(to: hiddenTests == .rule ? line.outcome : line.outcomeWithoutRule))
        }
        sheet.obstacle = obstacle?.redacted
        sheet.notes = notes.filter { note in !names.contains(where: note.contains) }
        sheet.referenceCheck = nil
        return sheet
    }

    /// Corrects a stored sheet that calls a hidden test public.
    /// - Returns: whether it had such a test.
    @discardableResult
    package mutating func hideTestsThatCannotBePublic() -> Bool {
        let stored: [Line] = lines
        lines = lines.map { line in
            guard !line.test.isHidden, !TestName(line.test.name).canBePublic else { return line }
            return Line(test: line.test.hidden(as: line.test.name), verdict: line.verdict, scoring: line.scoring)
        }
        return zip(stored, lines).contains { $0.test.isHidden != $1.test.isHidden }
    }
}

extension ScoreSheet.Line {
    /// The outcome in words that name no requirement.
    fileprivate var outcomeWithoutRule: TestOutcome {
        switch outcome {
        case .earned, .kept, .notRun, .notJudged: outcome
        case .missingWork: .missingWork("no run showed the work that the test is about")
        case .lost: .lost(cause: "a hidden failure" + (verdict?.tally.cause.map { " (\($0.severity.rawValue))" } ?? ""))
        }
    }
}

extension ScoreSheet.Obstacle {
    /// Replaces the compiler's errors in hidden tests, because they quote the tests' code.
    fileprivate var redacted: Self {
        guard case .doesNotBuild(let sentence, let errors) = self else { return self }
        func isInHiddenTest(_ error: String) -> Bool {
            error.contains(/\/Tests\/(?:Hidden|(?:Lab|MIT)[0-9]\w*\/[0-9]\w*\/[^\/:]+)\//)
        }
        let advice: String = "a hidden test does not compile with it. Keep the skeleton's public declarations."
        guard isInHiddenTest(sentence) else {
            return .doesNotBuild(sentence, errors: errors.filter { !isInHiddenTest($0) })
        }
        return .doesNotBuild("it does not build: \(advice)", errors: [advice] + errors.filter { !isInHiddenTest($0) })
    }
}

extension TestResult {
    /// Removes the message, seeds and warnings, which could reveal the scenario.
    fileprivate func redacted(_ level: HiddenTests) -> TestResult {
        // Without a run, the message is our own, and says why there was none.
        guard seeds > 0 else { return self }
        let shown = failure.map { failure in
            if failure.citation.isNotJudged {
                return Ledger.Failure(
                    kind: failure.kind, message: "The kit could not read the solution's state in this hidden test.",
                    question: "Does a method QuorumView() beside raft.go say where the entries are?", section: nil)
            }
            return level == .rule
                ? Ledger.Failure(
                    kind: failure.kind,
                    message: failure.isTestError
                        ? "This hidden test has a mistake. Tell your instructor." : "A hidden test found this failure.",
                    question: nil,
                    section: failure.section,
                    severity: failure.severity, requirement: failure.requirement,
                    requirementText: failure.requirementText, cause: failure.cause)
                : Ledger.Failure(
                    kind: "failed", message: "The details of this test are hidden.", question: nil, section: nil,
                    severity: failure.severity,
                    cause: failure.cause.map {
                        Citation(kind: "failed", severity: $0.severity, requirement: nil, sentence: nil)
                    })
        }
        return TestResult(passes: passes, seeds: seeds, shown, harmless: harmless ?? 0, notJudged: notJudged ?? 0)
    }
}
