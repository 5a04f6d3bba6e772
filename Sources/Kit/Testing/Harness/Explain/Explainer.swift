import CPlatform
import Foundation
import KitSupport
import RunRecord

/// What replays have shown about a failed run. Without any, a report shows the run's last events.
struct Explanation {
    var causes: Causes?
    var variables: ServerVariables?
    /// Whether the run ended within a step, of which a program has reported nothing.
    var isStepUnfinished: Bool = false
    /// Where the solution's code was, if it crashed, spins or is stuck.
    var backtrace: Backtrace?
    var diagnosis: (any ServiceReport)?
    var conformance: Conformance?
    /// Why the report shows less than usual.
    var note: String?
    /// The path of the run's timeline.
    var timeline: String?

    /// Whether the events and variables are cut down to one screen.
    var isBrief: Bool { causes != nil && LabEnvironment.current.events == nil }
    /// Whether the diagnosis replaces the events and variables. `LAB_EVENTS` asks for those.
    var isStory: Bool { diagnosis?.isWholeStory == true && LabEnvironment.current.events == nil }

    func moment(of variables: ServerVariables) -> String {
        isStepUnfinished ? "before the step that failed" : "at \(variables.time)"
    }
}

/// Makes all replays that explain a failure or a warning. None of them affects a verdict.
struct Explainer {
    let series: Series

    /// The most timelines that are drawn for one test.
    private static let mostTimelines: Int = 10
    /// A longer run cannot be drawn within a second.
    private static let mostDrawnSteps: Int = 50_000
    private static let validatesPasses: Bool = ProcessInfo.processInfo.environment[Conformance.variable] == "1"

    private static let unrepeatable: String =
        "The same seed gave another run, so a replay may not fail. Look for \(word: .nondeterminism)."
    private static let undiagnosed: String = "The replay that follows your variables crashed or took too long."

    /// Replays the one run that failed with a record, and at most twice more to read the servers' variables.
    func explain(_ failed: RunResult) -> Explanation {
        guard failed.failure?.kind != .nondeterminism else { return Explanation() }
        let seed: UInt64 = failed.evidence.seed
        let replay: RunResult = validatedReplay(seed: seed)
        var explanation: Explanation = Explanation()
        guard replay.digest == failed.digest, replay.failure?.kind == failed.failure?.kind else {
            // An assertion outside the scenario is not part of any run.
            if replay.digest != failed.digest || failed.failure?.assertion == nil {
                explanation.note = Self.unrepeatable
            }
            return explanation
        }
        explanation.backtrace = replay.recording?.stuckTask.map(Backtrace.init(of:))
        explanation.conformance = replay.recording?.conformance
        if replay.recording?.hasService == true, series.scenario(seed).willStart == nil {
            explanation.diagnosis = diagnosis(of: replay)
            if explanation.diagnosis == nil { explanation.note = Self.undiagnosed }
        }
        guard !explanation.isStory else { return explanation }
        explanation.causes = replay.causes()
        explanation.variables = variables(atFailureOf: replay)
        return explanation
    }

    /// A failed run's first departure from the paper. Its test is not over, so a copy of the process risks the replay.
    func departure(in failed: RunResult) -> String? {
        guard failed.evidence.hasPaperRules, failed.beginning == nil else { return nil }
        let seed: UInt64 = failed.evidence.seed
        let output: Data? = ForkedCopy.output { descriptor in
            alarm(10 + UInt32(4 * failed.wallMilliseconds / 1000))
            quorum_limit_memory(4 << 30)
            let replay: RunResult = validatedRun(seed: seed)
            guard replay.digest == failed.digest, let first = replay.recording?.conformance?.departures.first else {
                return
            }
            try? FileHandle(fileDescriptor: descriptor).write(contentsOf: Data(first.fact.utf8))
        }
        return output.flatMap { $0.isEmpty ? nil : String(decoding: $0, as: UTF8.self) }
    }

    private var validating: Series { series.with { $0.validatesSteps = true } }

    private func validatedReplay(seed: UInt64) -> RunResult { RunOutput.discarding { validatedRun(seed: seed) } }

    private func validatedRun(seed: UInt64) -> RunResult {
        let scenario: any Runnable = validating.scenario(seed)
        var run: RunResult = scenario.run(seed: seed, isRecorded: true, choices: series.context.choices(seed: seed))
        if let step = CurrentStep(of: scenario.judge.name) {
            run.recording?.conformance?.postpone(where: step.postpones)
        }
        return run
    }

    /// - Returns: the run as if the warning were its failure; nil if the warning does not repeat.
    func explain(warning citation: Citation, seed: UInt64) -> (RunResult, Explanation)? {
        var replay: RunResult = RunOutput.discarding { validating.run(seed: seed, isRecorded: true) }
        guard let warning = replay.warnings.first(where: { $0.citation == citation }) else { return nil }
        replay.verdict.finding = warning
        replay.verdict.warnings = []
        var conformance: Conformance? = replay.recording?.conformanceByWarning[citation]
        if let step = CurrentStep(of: series.scenario(seed).judge.name), step.isChosen {
            conformance?.postpone(where: step.postpones)
        }
        return (replay, Explanation(causes: replay.causes(), conformance: conformance))
    }

    /// Runs a seed with all that a record file or a timeline shows.
    func record(seed: UInt64) -> RunResult {
        var result: RunResult = (Self.validatesPasses ? validating : series).run(seed: seed, isRecorded: true)
        if result.failure != nil, !Self.validatesPasses {
            let replay: RunResult = validatedReplay(seed: result.evidence.seed)
            if replay.digest == result.digest { result.recording?.conformance = replay.recording?.conformance }
        }
        let variables: ServerVariables? = variables(atFailureOf: result)
        result.recording?.variables = variables
        return result
    }

    /// Draws the timelines of the failed seeds.
    /// - Returns: their paths, by seed.
    func drawTimelines(of verdicts: [RunVerdict], test: String, in folder: String) throws -> [UInt64: String] {
        var paths: [UInt64: String] = [:]
        for verdict in verdicts.filter({ $0.failure != nil }).prefix(Self.mostTimelines) {
            let replay: RunResult = record(verdict)
            let file: URL = URL(fileURLWithPath: folder).appendingPathComponent(
                RecordFiles.name(of: replay, test) + ".html")
            try RecordFiles.timeline(of: replay, test).write(to: file, options: .atomic)
            paths[verdict.seed] = file.relativePath
        }
        return paths
    }

    /// Replaces the latest timeline with that of a failed run. A copy of the process draws it, and gets less than a
    /// second of processor time.
    /// - Returns: its path; nil if the run is too long, or the file cannot be written.
    func drawLatest(_ verdict: RunVerdict, test: String) -> String? {
        // Drawing repeats the run several times.
        guard verdict.statistics.steps < Self.mostDrawnSteps else { return nil }
        // The copy could not run git.
        _ = RecordFiles.kit
        let page: Data? = ForkedCopy.output { descriptor in
            quorum_limit_processor_time(900)
            quorum_limit_memory(4 << 30)
            try? FileHandle(fileDescriptor: descriptor).write(
                contentsOf: RecordFiles.timeline(of: record(verdict), test))
        }
        guard let page else { return nil }
        let file: URL = URL(fileURLWithPath: RecordFiles.latestTimeline)
        try? FileManager.default.createDirectory(
            at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        return (try? page.write(to: file, options: .atomic)).map { RecordFiles.latestTimeline }
    }

    private func record(_ verdict: RunVerdict) -> RunResult {
        var replay: RunResult = RunOutput.discarding { record(seed: verdict.seed) }
        // Nondeterminism, or an assertion outside the scenario, is not a finding of any single run.
        if replay.failure?.kind != verdict.failure?.kind { replay.verdict = verdict }
        return replay
    }

    /// If the failure came before the end of the recorded run, as a stale read does, this replays the run up to it.
    private func variables(atFailureOf recorded: RunResult) -> ServerVariables? {
        let seed: UInt64 = recorded.evidence.seed
        let scenario: any Runnable = series.scenario(seed)
        let atEnd: ServerVariables? = recorded.recording?.variables
        // A stall lasts until the end.
        guard let failure = recorded.failure, atEnd == nil || failure.lastEvent != nil && failure.severity != .liveness,
            scenario.willStart == nil, series.context.replay == nil
        else { return atEnd }
        let time: VirtualTime =
            failure.lastEvent ?? VirtualTime(nanoseconds: recorded.nanoseconds(recorded.virtualSeconds))
        var variables: ServerVariables?
        func stopAtFailure(_ world: World) {
            world.simulator.schedule(EarlyEnd(of: world.simulator), at: time.advanced(byNanoseconds: 1))
            world.simulator.willShutDown = { [unowned world] in variables = ServerVariables(about: failure, in: world) }
        }
        _ = RunOutput.discarding { scenario.run(seed: seed, choices: nil, observedBy: stopAtFailure) }
        return variables
    }
}
