/// All that the score and the results file need to know about a seed of a test. It is the same in any process.
package struct RunVerdict: Codable, Sendable {
    package var seed: UInt64
    /// The saved run that was replayed instead of the seed, if any.
    package var runFile: String?
    /// Nil if the run passed.
    package var finding: Finding?
    /// The findings that cost nothing.
    package var warnings: [Finding] = []
    /// The outcome of the rest of the test, if it continued after `finding`.
    package var restOfTest: RestOfTest?
    /// The part that the student has not started, if that is why the run failed.
    package var beginning: Beginning?
    /// The `Work.absence`, if the run reached its end without showing the work that its test is about.
    package var missingWork: String?
    /// Whether each `Mark` of the test was reached.
    package var marks: [String: Bool] = [:]
    /// The same in numbers, over all runs of the seed.
    package var coverage: MarkCounts = MarkCounts()
    /// What Go's race detector has reported; nil for a run without it.
    package var races: [String]?
    /// A hash of the whole trace.
    package var digest: String = ""
    package var statistics: RunStatistics = RunStatistics()

    package var failure: LabFailure? { finding?.failure }

    /// Whether the run counts towards its test's points.
    package var earnsPoints: Bool { failure == nil || restOfTest?.keepsPoints == true }

    /// False if the kit could not follow the run to its end. A precursor before that still stands.
    package var isJudged: Bool { (restOfTest?.finding ?? finding)?.citation.isNotJudged != true }

    /// The kind of harm that the run showed, either as its failure or after a precursor.
    package var harm: LabFailure.Kind? {
        guard let last: LabFailure = restOfTest?.finding?.failure ?? failure else { return nil }
        return last.severity == .safety && !last.kind.isPrecursor ? last.kind : nil
    }

    /// Whether its failure is more serious than another's, or is the same but had consequences.
    package func isWorse(than other: RunVerdict) -> Bool {
        guard let own = finding?.citation, let others = other.finding?.citation else { return finding != nil }
        return own == others ? restOfTest?.finding != nil && other.restOfTest?.finding == nil : own < others
    }

    /// Whether a failure ended the run. Minor failures (`isSlip`) do so only in the strict profile.
    package var wasEnded: Bool {
        failure.map { !$0.severity.isSlip || LabEnvironment.current.profile == .strict } ?? false
    }
}

/// The size of a run, or of all runs of a search.
package struct RunStatistics: Codable, Sendable {
    package var virtualSeconds: Double = 0
    package var servers: Int = 0
    package var rpcs: Int = 0
    package var bytes: Int = 0
    /// The highest index that was applied.
    package var commits: Int = 0
    /// The simulator's steps: a measure of cost that is the same on every machine.
    package var steps: Int = 0
    /// Real milliseconds that the run took; for information only.
    package var wallMilliseconds: Double = 0

    package mutating func add(_ other: RunStatistics) {
        steps += other.steps
        rpcs += other.rpcs
        bytes += other.bytes
        commits += other.commits
        virtualSeconds += other.virtualSeconds
        wallMilliseconds += other.wallMilliseconds
    }
}
