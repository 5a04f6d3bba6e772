import RunRecord

/// What any run leaves for its report. The `Explainer` finds out more by replaying it.
package struct RunEvidence: Codable, Sendable {
    /// The run's own seed. A `Series` derives several from each seed of its test.
    package let seed: UInt64
    /// A description of the cluster size and the faults that the seed chose.
    package var options: String = ""
    /// Whether `options` describes the seed's faults without mentioning those of the test.
    package var omitsFaultsOfTest: Bool = false
    /// The machines' names, by their numbers.
    package var names: [String] = []
    /// The numbers of the machines that are not servers.
    package var clients: [Int] = []
    /// Observations that may explain the failure.
    package var hints: [String] = []
    /// The paper that a failure's `section` refers to.
    package var paper: String = ""
    /// The last events of the failure's machines; for a pass, only with `LAB_EVENTS`.
    package var events: [String] = []
    /// Whether `labs` can show the run.
    package var isCourseTest: Bool = true
    /// See `World.hasPaperRules`.
    package var hasPaperRules: Bool = false

    package func name(of machine: Int) -> String {
        names.indices.contains(machine) ? names[machine] : MachineNames()[machine]
    }
}

extension RunEvidence {
    package init(of failure: LabFailure?, in world: World, seed: UInt64) {
        let environment: LabEnvironment = .current
        self.init(seed: seed, options: world.faults.description, names: world.names.numbers.map { world.names[$0] })
        clients = world.names.numbers.filter { !world.names.isServer($0) }
        omitsFaultsOfTest = world.faults.profile != .fair
        if let failure { hints = Self.hints(aboutHandlersIn: world, after: failure) + world.hints }
        hasPaperRules = world.hasPaperRules
        // Describing events is slow, and such a replay repeats a run that already has them.
        guard world.recorder?.validators == nil else { return }
        guard failure != nil || environment.events != nil && seed == environment.seeds[0] else { return }
        events = TraceReport.lastEvents(
            environment.events, in: world.simulator.trace, names: world.names, about: failure?.nodes ?? [])
    }

    /// A request without a handler is like a lost one, which can stall a correct protocol, but cannot make it unsafe.
    private static func hints(aboutHandlersIn world: World, after failure: LabFailure) -> [String] {
        guard failure.severity != .safety else { return [] }
        // A protocol of one's own may recover before it serves, and then rightly misses some requests.
        let mayRecoverFirst: Bool = !world.supervisors.isEmpty || world.files != nil
        if mayRecoverFirst, failure.isOfRun { return [] }
        let place: String = mayRecoverFirst ? "in run(), after any recovery" : "at the start of run()"
        return world.missingHandlers.filter { !mayRecoverFirst || !world.servedMethods.contains($0) }.map {
            """
            a server received \($0) but has no handler for it, so the caller gets no reply. Call \
            node.serve(\($0).self) { … } \(place).
            """
        }
    }
}

/// What only a recorded run leaves.
package struct Recording: Sendable {
    /// The run's record without its first and last line.
    package var record: [UInt8]
    package var sent: [SentMessage] = []
    /// The solution's variables at the failure.
    package var variables: ServerVariables?
    /// The variables at the time that `labs replay` has asked for.
    package var requestedVariables: ServerVariables?
    package var stuckTask: StuckTask?
    /// Whether the solution runs a service on a replicated log.
    package var hasService: Bool = false
    /// Nil unless the run's steps were compared with the lab's paper.
    package var conformance: Conformance?
    /// The same for each warning, with only the departures that can have led to it.
    package var conformanceByWarning: [Citation: Conformance] = [:]
}
