import KitSupport
import Simulation

/// The result of one run of a test. The members of its verdict and its statistics can be read directly.
@dynamicMemberLookup
package struct RunResult: Sendable {
    package var verdict: RunVerdict
    package var evidence: RunEvidence
    /// Nil if the run was not recorded.
    package var recording: Recording?
    /// The first events, if the run is to be compared with a second one.
    var history: EventHistory?

    // Only the run's `Series` needs the rest.

    /// The points at which the run must be repeated with a fault.
    package var crashPoints: [CrashPoint] = []
    /// See `World.searchSteps`.
    var searchSteps: Int = 0
    /// The first warning about unsafe-looking behaviour that a safety check tolerated.
    var excuse: Finding?
    /// See `ChoiceBook.unusedChoices`.
    package var unusedChoices: Int = 0
    /// Whether it showed the work that its test is about. If it had no reason to, that is neither shown nor missing.
    var hasShownWork: Bool = false

    package subscript<Value>(dynamicMember path: KeyPath<RunVerdict, Value>) -> Value { verdict[keyPath: path] }

    package subscript<Value>(dynamicMember path: KeyPath<RunStatistics, Value>) -> Value {
        verdict.statistics[keyPath: path]
    }

    /// Nil if the run passed.
    package var failure: LabFailure? { verdict.failure }
}

extension RunResult {
    /// A result without its recording, such as another process has sent.
    package init(_ verdict: RunVerdict, _ evidence: RunEvidence?) {
        self.init(verdict: verdict, evidence: evidence ?? RunEvidence(seed: verdict.seed))
    }

    /// Collects the result of a finished run.
    package init(seed: UInt64, finding: Finding?, world: World, _ figures: Figures, wall: Duration) {
        let statistics: RunStatistics = RunStatistics(
            virtualSeconds: world.now.seconds, servers: figures.servers, rpcs: world.network.traffic.calls,
            bytes: world.network.traffic.bytes, commits: figures.commits, steps: world.simulator.steps,
            wallMilliseconds: wall / .milliseconds(1))
        verdict = RunVerdict(
            seed: seed, finding: finding, marks: world.marks, coverage: MarkCounts(ofRun: world.marks),
            digest: world.simulator.trace.digest.description, statistics: statistics)
        evidence = RunEvidence(of: finding?.failure, in: world, seed: seed)
        evidence.options = "\(counted(figures.servers, "server")), \(evidence.options)"
        evidence.paper = figures.paper
        evidence.isCourseTest = figures.isCourseTest
        if failure?.isMisbehaviour == false {
            verdict.beginning = figures.parts.first { world.unwritten.contains($0.part) && !figures.begun.contains($0) }
        }
        recording = world.recorder.map { Recording(record: $0.finish(), sent: $0.sent) }
        crashPoints = world.crashPoint == nil ? world.crashPoints ?? [] : []
        unusedChoices = world.simulator.choices?.unusedChoices ?? 0
        searchSteps = world.searchSteps
    }

    /// Adds what another run of the same series has shown.
    mutating func addCoverage(of other: RunResult) {
        verdict.marks.merge(other.marks) { $0 || $1 }
        verdict.coverage.add(other.coverage)
        hasShownWork = hasShownWork || other.hasShownWork
        verdict.missingWork = hasShownWork ? nil : verdict.missingWork ?? other.missingWork
    }

    /// Copies a later run's warning about tolerated unsafe-looking behaviour, unless this result already has one.
    mutating func addExcuse(of later: RunResult) {
        guard excuse == nil, let found = later.excuse else { return }
        let message: String = "with seed \(LabEnvironment.name(ofSeed: later.seed)), which this test also ran: "
        var failure: LabFailure = LabFailure(
            found.failure.kind, message: message + found.failure.message, question: found.failure.question)
        // This run's events are unrelated to the later run's warning.
        failure.lastEvent = VirtualTime(nanoseconds: 0)
        excuse = found
        verdict.warnings.append(Finding(failure, found.citation))
    }

    /// Compares this run with a second one of the same seed. If they differ, the run cannot be replayed or graded.
    /// - Returns: this result, or a failed one if the runs differ.
    package func compared(with second: RunResult) -> RunResult {
        let digests: [String] = [self, second].map { $0.restOfTest?.digest ?? $0.digest }
        guard digests[0] != digests[1] else { return self }
        let outcome = (failure ?? second.failure).map { " One of the two runs failed: \($0.message)" } ?? ""
        let difference = history.flatMap { second.history.flatMap($0.firstDifference) }
        var result = self
        var failure = LabFailure(
            .nondeterminism,
            message: """
                two runs with the same seed differed (digests \(digests[0]) and \(digests[1])), so failures cannot \
                be replayed. Check for sources of nondeterminism: \(word: .nondeterminism).\(outcome)
                """, picture: difference?.lines ?? [])
        failure.virtualTime = difference?.time.seconds ?? min(self.virtualSeconds, second.virtualSeconds)
        if difference != nil { result.evidence.events = [] }
        result.verdict.finding = Judge.strict.cite(failure)
        result.verdict.restOfTest = nil
        return result
    }
}
