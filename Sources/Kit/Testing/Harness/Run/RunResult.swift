import Diagnosis
import Simulation

/// The result of one run of a test.
package struct RunResult: Sendable {
    package var seed: UInt64
    /// Nil if the run passed.
    package var failure: LabFailure?
    package var virtualSeconds: Double
    package let servers: Int
    package var rpcs: Int
    package var bytes: Int
    /// The highest index that was applied.
    package var commits: Int
    /// A hash of the whole trace.
    package let digest: String
    /// The simulator's steps: a measure of cost that is the same on every machine.
    package var steps: Int
    /// Real milliseconds that the run took; for information only.
    package var wallMilliseconds: Double
    /// A description of the cluster size and the faults that the seed chose.
    package let options: String
    package let names: MachineNames
    /// Observations that may explain the failure.
    package let hints: [String]
    /// The paper that a failure's `section` refers to.
    package let paper: String
    /// The part that the student has not started, if that is why the run failed.
    package var beginning: Beginning?
    /// The last events of the failure's machines, for a report without a record; for a pass, only with `LAB_EVENTS`.
    package var events: [String]
    /// The run's record without its first and last line; nil if it was not recorded.
    package var record: [UInt8]?
    /// The solution's variables at the failure; nil if the run was not recorded.
    var variables: ServerVariables?
    /// The variables at the time that `labs replay` has asked for.
    var requestedVariables: ServerVariables?
    /// Where the solution's code was, if it crashed, spins or is stuck.
    var backtrace: Backtrace?
    /// Replays the run to find the cause; nil unless it is a recorded failure of a replicated service.
    var diagnose: (@Sendable () -> ServiceDiagnosis?)?
    /// Kept only until the run has been compared with a second one.
    var history: EventHistory?
    /// The path of the run's timeline.
    package var picture: String?
    /// Whether a worker made the run, so that the details for a report are missing.
    var isFromWorker: Bool = false
    /// Whether `labs` can show the run.
    var isCourseTest: Bool = true
    /// The requirement that the failure breaks.
    var citation: Citation?
    /// The outcome of the rest of the test, if it continued after `failure`.
    var restOfTest: RestOfTest?
    /// The findings that do not affect the verdict.
    package var warnings: [Finding] = []
    /// The first warning about unsafe-looking behaviour that a safety check tolerated.
    var excuse: Finding?

    /// Whether each `Mark` of the test was reached.
    package var marks: [String: Bool] = [:]
    /// The points at which the run must be repeated with a fault.
    package var crashPoints: [CrashPoint] = []
    /// Whether any machine wrote to its disk.
    var hasSaved: Bool = false
    /// The `Work.absence`, if the run reached its end without showing the work that its test is about.
    var missingWork: String?
    /// Whether it showed that work. If it had no reason to, the work is neither shown nor missing.
    var hasShownWork: Bool = false

    /// The failure with its requirement.
    package var finding: Finding? {
        failure.map { failure in citation.map { Finding(failure, $0) } ?? Judge.strict.cite(failure) }
    }

    /// Whether the run counts towards its test's points.
    var earnsPoints: Bool { failure == nil || restOfTest?.keepsPoints == true }

    /// The kind of harm that the run showed, either as its failure or after a precursor.
    var harm: LabFailure.Kind? {
        guard let last: LabFailure = restOfTest?.finding?.failure ?? failure else { return nil }
        return last.severity == .safety && !last.kind.isPrecursor ? last.kind : nil
    }

    /// Whether a failure ended the run. Minor failures (`isSlip`) do so only in the strict profile.
    var wasEnded: Bool {
        failure.map { !$0.severity.isSlip || LabEnvironment.current.profile.name == .strict } ?? false
    }
}

extension RunResult {
    /// Collects the result of a finished run.
    package init(
        seed: UInt64, failure: LabFailure?, world: World, _ figures: Figures, wall: Duration
    ) {
        let environment = LabEnvironment.current
        let isShown = failure != nil || (environment.events != nil && seed == environment.seeds[0])
        self.init(
            seed: seed, failure: failure, virtualSeconds: world.now.seconds, servers: figures.servers,
            rpcs: world.network.traffic.calls, bytes: world.network.traffic.bytes, commits: figures.commits,
            digest: world.simulator.trace.digest.description, steps: world.simulator.steps,
            wallMilliseconds: wall / .milliseconds(1),
            options: "\(counted(figures.servers, "server")), \(world.faults)",
            names: world.names,
            hints: failure == nil ? [] : world.hints,
            paper: figures.paper,
            beginning: failure?.isMisbehaviour == false
                ? figures.parts.first { world.unwritten.contains($0.part) && !figures.begun.contains($0) } : nil,
            events: isShown
                ? TraceReport.lastEvents(
                    environment.events, in: world.simulator.trace, names: world.names, about: failure?.nodes ?? [])
                : [],
            record: world.recorder?.finish(), isCourseTest: figures.isCourseTest, marks: world.marks,
            crashPoints: world.crashPoint == nil ? world.crashPoints ?? [] : [], hasSaved: world.hasSaved)
    }

    /// Copies the record, evidence and variables from a recorded rerun of the same seed.
    mutating func addRecord(of repetition: RunResult) {
        record = repetition.record
        guard repetition.digest == digest, let same = repetition.failure, same.kind == failure?.kind else { return }
        failure?.evidence = same.evidence
        failure?.lastEvent = same.lastEvent
        variables = repetition.variables
        backtrace = repetition.backtrace
        diagnose = repetition.diagnose
    }

    /// Adds what another run of the same series has shown.
    mutating func addCoverage(of other: RunResult) {
        marks.merge(other.marks) { $0 || $1 }
        hasShownWork = hasShownWork || other.hasShownWork
        missingWork = hasShownWork ? nil : missingWork ?? other.missingWork
    }

    /// Adds the costs of another run of the same search.
    mutating func addCosts(of other: RunResult) {
        steps = steps + other.steps
        rpcs = rpcs + other.rpcs
        bytes = bytes + other.bytes
        commits += other.commits
        virtualSeconds += other.virtualSeconds
        wallMilliseconds += other.wallMilliseconds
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
        warnings.append(Finding(failure, found.citation))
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
                be replayed. Check for sources of nondeterminism: SystemRandomNumberGenerator (Int.random without \
                'using: &node.random'), Date() and other real clocks, static variables that keep state between \
                runs.\(outcome)
                """, picture: difference?.lines ?? [])
        failure.virtualTime = difference?.time.seconds ?? min(virtualSeconds, second.virtualSeconds)
        if difference != nil { result.events = [] }
        result.failure = failure
        result.citation = nil
        result.restOfTest = nil
        result.diagnose = nil
        return result
    }
}
