import Simulation

/// The result of one run of a test.
package struct RunResult: Sendable {
    /// The seed from which the run follows.
    package var seed: UInt64
    /// What was wrong; nil if the run passed.
    package var failure: LabFailure?
    /// Virtual seconds that the run took.
    package var virtualSeconds: Double
    /// Servers in the cluster.
    package let servers: Int
    /// Calls made.
    package var rpcs: Int
    /// Bytes that crossed the network.
    package var bytes: Int
    /// The highest index that was applied.
    package var commits: Int
    /// The fingerprint of all that happened.
    package let digest: String
    /// Steps that the simulation took: what the run cost, the same on every machine.
    package var steps: Int
    /// Real milliseconds that the run took; for information only.
    package var wallMilliseconds: Double
    /// The seed's choices, in words.
    package let options: String
    /// The names of the machines.
    package let names: MachineNames
    /// Oddities that may explain the failure.
    package let hints: [String]
    /// The paper whose sections failures cite.
    package let paper: String
    /// The part in which nothing is written yet, if that is why the run failed.
    package var beginning: Beginning?
    /// The last events of the failure's machines, for a report without a record; for a pass, only with `LAB_EVENTS`.
    package var events: [String]
    /// The run's record without its first and last line; nil if it was not recorded.
    package var record: [UInt8]?
    /// The file with its timeline.
    package var picture: String?
    /// Whether `labs` can show the run.
    var isOfCourse: Bool = true
    /// The requirement that the failure breaks.
    var citation: Citation?
    /// The findings that do not decide the test.
    package var warnings: [Finding] = []

    /// Whether each `Mark` of the test was reached.
    package var marks: [String: Bool] = [:]

    /// The failure with its requirement.
    package var finding: Finding? {
        failure.map { failure in citation.map { Finding(failure, $0) } ?? Judge.strict.cite(failure) }
    }

    /// Whether a failure ended the run. A slip does not, unless the profile is strict.
    var wasEnded: Bool {
        failure.map { !$0.severity.isSlip || LabEnvironment.current.profile.name == .strict } ?? false
    }
}

extension RunResult {
    /// What came of a run that is over.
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
            beginning: failure?.isOfConduct == false
                ? figures.parts.first { world.unwritten.contains($0.part) && !figures.begun.contains($0) } : nil,
            events: isShown
                ? TraceReport.lastEvents(
                    environment.events, in: world.simulator.trace, names: world.names, about: failure?.nodes ?? [])
                : [],
            record: world.recorder?.finish(), isOfCourse: figures.isOfCourse, marks: world.marks)
    }

    /// Adds what another run of the same search took.
    mutating func addCosts(of other: RunResult) {
        (steps, rpcs, bytes) = (steps + other.steps, rpcs + other.rpcs, bytes + other.bytes)
        commits += other.commits
        virtualSeconds += other.virtualSeconds
        wallMilliseconds += other.wallMilliseconds
    }

    /// Compares this run with a second one of the same seed: runs that differ can't be trusted, replayed or graded.
    /// - Returns: this result, or if the runs differ one that failed.
    package func compared(with second: RunResult) -> RunResult {
        guard second.digest != digest else { return self }
        let outcome = (failure ?? second.failure).map { " One of the two runs failed: \($0.message)" } ?? ""
        var result = self
        var failure = LabFailure(
            .nondeterminism,
            message: """
                two runs with the same seed differed (digests \(digest) and \(second.digest)), so failures cannot be \
                replayed. Check for sources of nondeterminism: SystemRandomNumberGenerator (Int.random without 'using: \
                &node.random'), Date() and other real clocks, static variables that keep state between runs.\(outcome)
                """)
        failure.virtualTime = min(virtualSeconds, second.virtualSeconds)
        (result.failure, result.citation) = (failure, nil)
        return result
    }
}
