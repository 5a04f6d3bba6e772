import GradePolicy

/// The result of one test over all of its seeds. Records store it under the key `verdict`.
package struct TestResult: Codable, Equatable, Sendable {
    /// A finding that costs no points in this test.
    package struct Warning: Codable, Equatable, Sendable {
        package let citation: Citation
        package var runs: Int
        /// The first seed that caused it. Students must not see it.
        package let seed: UInt64

        /// Merges the warnings that cite the same requirement, and sorts them in the order in which to fix them.
        static func merged(_ warnings: [Warning]) -> [Warning] {
            Dictionary(grouping: warnings, by: \.citation).sorted { $0.key < $1.key }.map { citation, same in
                Warning(citation: citation, runs: same.reduce(0) { $0 + $1.runs }, seed: same[0].seed)
            }
        }
    }

    /// How many seeds passed, of how many.
    package let passes, seeds: Int
    /// The number of failed runs that still earn points (`keepsPoints`); nil if there are none.
    let harmless: Int?
    /// The number of runs that were not judged; nil if there are none.
    let notJudged: Int?
    /// The first of the most serious failures; nil if all passed.
    package let failure: Ledger.Failure?
    /// The seed of `failure`. Students see it only with `--replay-commands`.
    package let seed: UInt64?
    /// The digest of each run that passed, by seed. `Repetition` compares them.
    package let digests: [UInt64: String]
    /// Nil if there are none.
    package let warnings: [Warning]?
    /// For each `Work.absence`, how many of the runs that earn points reported it. Nil if none did.
    let absences: [String: Int]?
    /// True if the test was cut off after this failure, so that it must run again. Otherwise nil.
    private(set) var isUnfinished: Bool?

    /// The result of a test that was cut off; nil unless it had failed by then.
    var unfinished: TestResult? {
        var result: TestResult = self
        result.isUnfinished = true
        return failure?.kind == "noResult" ? nil : result
    }

    package var isPassed: Bool { failure == nil && passes == seeds }
    /// How many seeds count towards the points.
    var earningSeeds: Int { passes + (harmless ?? 0) }
    var tally: Tally {
        Tally(
            passed: passes, kept: harmless ?? 0, lost: seeds - earningSeeds - (notJudged ?? 0),
            notJudged: notJudged ?? 0, failure: failure?.citation, cause: failure?.cause,
            laterHarm: Set([failure?.harm].compactMap(\.self)), absences: absences ?? [:])
    }

    init(
        passes: Int, seeds: Int, _ failure: Ledger.Failure?, seed: UInt64? = nil, digests: [UInt64: String] = [:],
        warnings: [Warning] = [], harmless: Int = 0, notJudged: Int = 0, absences: [String: Int] = [:]
    ) {
        self.absences = absences.isEmpty ? nil : absences
        self.passes = passes
        self.seeds = seeds
        self.harmless = harmless == 0 ? nil : harmless
        self.notJudged = notJudged == 0 ? nil : notJudged
        self.failure = failure
        self.seed = seed
        self.digests = digests
        self.warnings = warnings.isEmpty ? nil : Warning.merged(warnings)
    }

    package static func notRun(_ why: String) -> TestResult {
        TestResult(
            passes: 0, seeds: 0,
            Ledger.Failure(kind: "notRun", message: "The test did not run: \(why).", question: nil, section: nil))
    }

    /// The kind of failure of moves that were saved as a puzzle's solution, but do not solve it.
    package static let unrepeatedKind: String = "notRepeated"

    /// The result of a puzzle. It has no severity, so that no cap applies.
    /// - Parameters:
    ///   - objection: why it is not solved; nil if it is.
    ///   - hasMoves: whether moves were handed in as its solution.
    package static func puzzle(objection: String?, hasMoves: Bool = false) -> TestResult {
        let kind: String = hasMoves ? unrepeatedKind : "unsolved"
        return TestResult(
            passes: objection == nil ? 1 : 0, seeds: 1,
            objection.map { Ledger.Failure(kind: kind, message: $0.capped, question: nil, section: nil) })
    }

    /// Counts the proven passes of a test. A seed without a result is a failure.
    /// - Parameter outcome: how the process ended; nil if it has gone on to another test.
    package init(_ test: String, seeds: [UInt64], _ ledger: Ledger, _ outcome: Conversation.Transcript?) {
        var passes = 0
        var digests: [UInt64: String] = [:]
        var first: (seed: UInt64, failure: Ledger.Failure)?
        var precursors: [(seed: UInt64, failure: Ledger.Failure)] = []
        var unjudged: [(seed: UInt64, failure: Ledger.Failure)] = []
        for seed in seeds {
            switch ledger.entry(test, seed) {
            case .passed(let digest):
                passes += 1
                digests[seed] = digest
            case .failed(let failure) where failure.keepsPoints == true: precursors.append((seed, failure))
            case .failed(let failure) where !failure.isJudged: unjudged.append((seed, failure))
            case .failed(let failure):
                if failure.isWorse(than: first?.failure) { first = (seed, failure.addingFatalError(outcome)) }
            case .repeated:
                first = first ?? (seed, .notProven("The run reported several results, so none of them counts."))
            case .unproven: first = first ?? (seed, .notProven("The run reported a pass without a valid proof."))
            case nil: first = first ?? (seed, .missing(outcome))
            }
        }
        for run in precursors + unjudged where run.failure.isWorse(than: first?.failure) {
            first = (run.seed, run.failure.mentioning(first?.failure))
        }
        // The sheet shows one failure, but the student also needs the remedy for the run that was not judged.
        if let doubt = unjudged.first?.failure, let shown = first?.failure, shown.isJudged {
            let note: String = "Another run was not judged: \(doubt.message) \(doubt.question ?? "")"
            first?.failure.afterwards = [shown.afterwards, note].compactMap(\.self).joined(separator: " ").capped
        }
        let warnings = seeds.flatMap { seed in
            ledger.warnings(test, seed).map { Warning(citation: $0, runs: 1, seed: seed) }
        }
        let absences: [(String, Int)] = (digests.keys + precursors.map(\.seed)).compactMap { seed in
            ledger.missingWork(test, seed).map { ($0, 1) }
        }
        self.init(
            passes: passes, seeds: seeds.count, first?.failure, seed: first?.seed, digests: digests, warnings: warnings,
            harmless: precursors.count, notJudged: unjudged.count, absences: Dictionary(absences, uniquingKeysWith: +))
    }

    /// Combines the results of two sets of seeds.
    static func + (first: TestResult, second: TestResult) -> TestResult {
        let isSecondWorse: Bool = second.failure?.isWorse(than: first.failure) == true
        let worse: TestResult = isSecondWorse ? second : first
        let failure: Ledger.Failure? = worse.failure?.mentioning((isSecondWorse ? first : second).failure)
        return TestResult(
            passes: first.passes + second.passes, seeds: first.seeds + second.seeds, failure, seed: worse.seed,
            digests: first.digests.merging(second.digests) { $1 },
            warnings: (first.warnings ?? []) + (second.warnings ?? []),
            harmless: (first.harmless ?? 0) + (second.harmless ?? 0),
            notJudged: (first.notJudged ?? 0) + (second.notJudged ?? 0),
            absences: (first.absences ?? [:]).merging(second.absences ?? [:], uniquingKeysWith: +))
    }
}

extension Ledger.Failure {
    fileprivate func isWorse(than other: Self?) -> Bool {
        guard let other else { return true }
        guard citation.isNotJudged == other.citation.isNotJudged else { return other.citation.isNotJudged }
        return citation.severity < other.citation.severity
    }

    private var costsPoints: Bool { keepsPoints != true && isJudged }

    /// If this failure costs no points and `other` does, adds a description of `other`. This failure is the one
    /// reported, because it caps the lab's score, but the student must also see why the test lost points.
    fileprivate func mentioning(_ other: Self?) -> Self {
        guard !costsPoints, let other, other.costsPoints else { return self }
        var failure: Self = self
        failure.keepsPoints = false
        failure.cause = other.cause ?? other.citation
        failure.afterwards = "No harm followed, but another run failed with \(other.kind): \(other.message)".capped
        return failure
    }

    fileprivate static func notProven(_ message: String) -> Self {
        Self(kind: "notProven", message: message, question: nil, section: nil, severity: .liveness)
    }

    /// A run without a result.
    fileprivate static func missing(_ outcome: Conversation.Transcript?) -> Self {
        let message =
            switch (outcome?.reason, outcome?.ending) {
            case (.silent, _): "The run was stopped because it gave no result in time."
            case (.exhausted, _): "The submission has used up its processor time."
            case (.flooded, _): "The run was stopped because it wrote too much output."
            case (.givenUp, _): "Grading was interrupted."
            case (nil, .signal(let number)): "The process was killed by signal \(number) before it gave a result."
            case (nil, .status(let number)): "The process exited with status \(number) before it gave a result."
            case (nil, nil): "The run has no result yet."
            }
        return Self(kind: "noResult", message: message, question: nil, section: nil, severity: .liveness)
            .addingFatalError(outcome)
    }

    /// If the process died, appends the runtime's "Fatal error" line to the message.
    fileprivate func addingFatalError(_ outcome: Conversation.Transcript?) -> Self {
        guard endedProcess || kind == "noResult",
            let line = outcome?.errorOutput.split(separator: "\n").last(where: { $0.contains("Fatal error") })
        else { return self }
        return Self(
            kind: kind, message: "\(message) Its last message was: \(line)".capped, question: question,
            section: section,
            severity: severity, requirement: requirement, requirementText: requirementText)
    }
}
