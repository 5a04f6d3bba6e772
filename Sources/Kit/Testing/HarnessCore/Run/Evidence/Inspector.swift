import RunRecord

/// Looks inside the servers of a recorded run: when it fails, and at the time that `labs replay` asks for.
final class Inspector {
    private var variables: ServerVariables?
    private var stuckTask: StuckTask?
    private let recorder: Recorder

    /// Call it before the run. Nil unless the run is recorded.
    init?(of world: World, inspectsFailure: Bool, validatesSteps: Bool) {
        CurrentRun.requestedVariables = nil
        guard let recorder = world.recorder else { return nil }
        self.recorder = recorder
        if validatesSteps { recorder.validators = [] }
        if inspectsFailure { world.simulator.willShutDown = { [unowned world] in self.inspectFailure(in: world) } }
        guard let request = VariablesRequest.current else { return }
        world.simulator.probeTime = VirtualTime(nanoseconds: request.nanoseconds)
        world.simulator.probe = { [unowned world] in
            let time: VirtualTime = world.simulator.ending == nil ? world.simulator.probeTime : world.now
            CurrentRun.requestedVariables = ServerVariables(ofAllServersIn: world, at: time, index: request.index)
        }
    }

    private func inspectFailure(in world: World) {
        guard case .failure(let error)? = world.simulator.ending else { return }
        let failure: LabFailure? = error as? LabFailure ?? (error as? SimulationFailure).map { LabFailure($0) }
        var subject: LabFailure? = failure
        subject?.virtualTime = world.now.seconds
        if let stall = conformance(for: subject)?.stall { subject?.nodes = stall.machines }
        variables = ServerVariables(about: subject, in: world)
        stuckTask = failure.flatMap { StuckTask(behind: $0, in: world) }
    }

    private func conformance(for failure: LabFailure?) -> Conformance? {
        Conformance(merging: (recorder.validators ?? []).map { $0(failure) })
    }

    func complete(_ result: inout RunResult) {
        let found: Conformance? = conformance(for: result.failure)
        result.recording?.conformance = found
        for warning in result.warnings {
            result.recording?.conformanceByWarning[warning.citation] = conformance(for: warning.failure)
        }
        // The validators refer to the world.
        recorder.validators = nil
        result.recording?.requestedVariables = CurrentRun.requestedVariables
        guard let failure = result.failure else { return }
        result.recording?.variables = variables
        if failure.severity == .liveness { result.recording?.stuckTask = stuckTask }
    }
}
