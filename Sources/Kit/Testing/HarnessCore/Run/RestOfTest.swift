/// The penalty for a precursor of harm, such as a forgotten vote, if nothing else goes wrong.
package enum PrecursorCost: Int, Codable, Sendable {
    case warning
    /// The test fails but keeps its points, and the lab's score is capped.
    case cap
    /// The test also loses its points, because it targets the violated requirement.
    case capAndPoints
}

/// The outcome of the rest of a test after a precursor of harm, such as a forgotten vote.
package struct RestOfTest: Codable, Sendable {
    let cost: PrecursorCost
    package let digest: String
    /// Nil if the rest of the test passed.
    package var finding: Finding?
    /// See `RunVerdict.missingWork`.
    package var missingWork: String?
    /// False if the kit could not follow the rest, in a test that has lost its points anyway.
    var wasFollowed: Bool = true

    var keepsPoints: Bool { finding == nil && cost != .capAndPoints }

    package var sentence: String {
        guard let finding else {
            guard wasFollowed else { return "This test is about that requirement, so it loses its points." }
            if keepsPoints, let missingWork {
                return "The run went on without harm, but \(missingWork). If that holds for all seeds, "
                    + "the test earns nothing."
            }
            return keepsPoints
                ? "The run went on without harm, so it does not cost this test's points. The lab is still capped."
                : "The run went on without harm, but this test is about that requirement, so it loses its points."
        }
        if finding.citation.isNotJudged {
            return "The rest of the run was not judged: \(finding.failure.message) \(finding.failure.question ?? "")"
        }
        return "The test went on, and lost its points for \(finding.summary)"
    }
}

extension Series {
    /// If the run ended at a precursor, reruns the seed with the precursor checks disabled.
    ///
    /// Checks do not affect a run, so this is equivalent to continuing it. The report still ends at the precursor,
    /// which is closest to the bug.
    /// - Parameter mayBeDrawn: whether a timeline may be made from the record, which then needs the later events too.
    func continuing(
        _ first: RunResult, seed: UInt64, isRecorded: Bool,
        mayBeDrawn: Bool = LabEnvironment.current.traces != nil || LabEnvironment.current.pictures != nil
    ) -> RunResult {
        guard let precursor = first.finding, precursor.failure.kind.isPrecursor else { return first }
        let failed: any Runnable = scenario(first.seed)
        // A test that replays saved moves exists to catch the violation that they cause, so it stops there.
        guard failed.willStart == nil, let cost = failed.judge.cost(ofPrecursor: precursor.failure) else {
            return first
        }
        CurrentRun.precursor = precursor.failure
        defer { CurrentRun.precursor = nil }
        let label: String = "The same seed again, continuing past \(precursor.citation.kind)"
        var rest: RunResult = RunOutput.labelling(label, in: context) {
            checking(.harmOnly).decisiveRun(of: seed, isRecorded: isRecorded && cost == .warning)
        }
        if cost == .warning, rest.failure == nil {
            rest.verdict.warnings.insert(precursor, at: 0)
            // The warning's report needs the record of its own run.
            if rest.seed != first.seed { rest.recording = first.recording }
            return rest
        }
        var result: RunResult = first
        // A test that is about the precursor has lost its points, whatever the rest would have shown.
        result.verdict.restOfTest = RestOfTest(
            cost: cost, digest: rest.digest, finding: rest.isJudged || cost != .capAndPoints ? rest.finding : nil,
            missingWork: rest.missingWork, wasFollowed: rest.isJudged)
        if result.earnsPoints {
            result.verdict.restOfTest?.finding = RunOutput.discarding {
                hiddenPrecursor(
                    behind: precursor.failure, seed: seed, judge: failed.judge)
            }
        }
        if mayBeDrawn, first.recording != nil, rest.failure != nil, rest.seed == first.seed {
            let whole: RunResult = RunOutput.discarding {
                checking(.harmOnly).scenario(rest.seed)
                    .run(seed: rest.seed, isRecorded: true, choices: nil)
            }
            if whole.digest == rest.digest { result.recording?.record += first.sequelLine(from: whole) }
        }
        result.verdict.missingWork = rest.missingWork
        result.verdict.statistics.steps += rest.steps
        result.verdict.statistics.wallMilliseconds += rest.wallMilliseconds
        return result
    }

    /// Looks for a precursor that the test is about, in a run that another one has ended.
    private func hiddenPrecursor(behind first: LabFailure, seed: UInt64, judge: Judge) -> Finding? {
        var kinds: Set<String> = judge.ownKinds.subtracting([first.kind.rawValue])
        while !kinds.isEmpty, let found = checking(.harmAnd(kinds)).decisiveRun(of: seed).finding {
            if judge.cost(ofPrecursor: found.failure) == .capAndPoints { return found }
            guard kinds.remove(found.failure.kind.rawValue) != nil else { break }
        }
        return nil
    }

    /// The same runs with fewer invariants. The test's own expectations still apply.
    private func checking(_ checks: SafetyChecks) -> Series {
        Series(steps: steps, retries: retries, hasRareFaults: hasRareFaults) { seed in
            var scenario: any Runnable = self.scenario(seed)
            scenario.checks = checks
            scenario.keepsExpectations = true
            return scenario
        }.with { $0 = context }
    }
}
