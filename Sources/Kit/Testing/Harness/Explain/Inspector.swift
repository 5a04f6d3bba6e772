import RunRecord

/// Looks inside the servers of a recorded run: when it fails, and at the time that `labs replay` asks for.
final class Inspector {
    private var variables: ServerVariables?
    private var stuckTask: StuckTask?

    /// Call it before the run. Nil unless the run is recorded.
    init?(of world: World, inspectsFailure: Bool) {
        FatalEnding.requestedVariables = nil
        guard world.recorder != nil else { return nil }
        if inspectsFailure { world.simulator.willShutDown = { [unowned world] in self.inspectFailure(in: world) } }
        guard let request = VariablesRequest.current else { return }
        world.simulator.probeTime = VirtualTime(nanoseconds: request.nanoseconds)
        world.simulator.probe = { [unowned world] in
            let time: VirtualTime = world.simulator.ending == nil ? world.simulator.probeTime : world.now
            FatalEnding.requestedVariables = ServerVariables(ofAllServersIn: world, at: time, index: request.index)
        }
    }

    private func inspectFailure(in world: World) {
        guard case .failure(let error)? = world.simulator.ending else { return }
        let failure: LabFailure? = error as? LabFailure ?? (error as? SimulationFailure).map { LabFailure($0) }
        variables = ServerVariables(about: failure, in: world)
        stuckTask = failure.flatMap { StuckTask(behind: $0, in: world) }
    }

    func complete(_ result: inout RunResult) {
        result.recording?.requestedVariables = FatalEnding.requestedVariables
        guard let failure = result.failure else { return }
        result.recording?.variables = variables
        if failure.severity == .liveness { result.recording?.backtrace = stuckTask?.backtrace }
    }
}
