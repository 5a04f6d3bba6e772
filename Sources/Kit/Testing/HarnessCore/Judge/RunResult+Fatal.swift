extension RunResult {
    /// The result of a run that ends the process.
    /// - Parameter world: the run, if it is safe to inspect.
    package init(seed: UInt64, endedBy failure: LabFailure, in world: World?, judge: Judge) {
        var failure: LabFailure = failure
        if let world { failure.virtualTime = world.now.seconds }
        let statistics: RunStatistics = RunStatistics(
            virtualSeconds: failure.virtualTime, rpcs: world?.network.traffic.calls ?? 0,
            bytes: world?.network.traffic.bytes ?? 0)
        var finding: Finding = judge.cite(crash: failure, after: CurrentRun.precursor ?? world?.earlierFailure)
        if let precursor = CurrentRun.precursor {
            finding.failure.message = "\(precursor.message) After that (\(precursor.kind.rawValue)), \(failure.message)"
            finding.failure.question = precursor.question
        }
        var verdict: RunVerdict = RunVerdict(seed: seed, finding: finding, statistics: statistics)
        verdict.warnings = world?.findings.tolerated.map(judge.cite) ?? []
        self.init(
            verdict: verdict,
            evidence: world.map { RunEvidence(of: failure, in: $0, seed: seed) }
                ?? RunEvidence(seed: seed, options: "the process ended"),
            recording: world?.recorder.map {
                Recording(record: $0.finish(), requestedVariables: CurrentRun.requestedVariables)
            })
        evidence.isCourseTest = !judge.isOutsideKit
    }
}
