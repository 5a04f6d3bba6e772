import KitSupport
import RunRecord
import Simulation

/// A test's cluster type and setup, and the script that runs against it.
package struct Scenario<Subject: Cluster>: Sendable {
    private let setup: Subject.Setup
    private let isUnreliable: Bool
    private let timeLimit: Duration
    private let stepLimit: Int
    /// Decides how each finding affects the run.
    package internal(set) var judge: Judge
    /// Overrides the seed of every run, for a test that replays moves saved by `labs play`.
    package var fixedSeed: UInt64?
    /// Which violations of safety end a run.
    package var checks: SafetyChecks = .all
    /// See `Findings.keepsExpectations`.
    package var keepsExpectations: Bool = false
    /// Receives each run's cluster before it starts.
    package var willStart: (@Sendable (any Cluster, World) -> Void)?
    package var context: RunContext = RunContext()
    private let body: @Sendable (Subject) async throws -> Void

    /// - Parameters:
    ///   - isUnreliable: whether the network starts in MIT's unreliable mode.
    ///   - timeLimit: the virtual time within which the scenario must end.
    ///   - stepLimit: stops message storms. The default is over five times the reference's longest run.
    package init(
        _ cluster: Subject.Type, _ setup: Subject.Setup, isUnreliable: Bool = false, timeLimit: Duration,
        stepLimit: Int = 1_000_000, judge: Judge = .strict, body: @escaping @Sendable (Subject) async throws -> Void
    ) {
        self.setup = setup
        self.isUnreliable = isUnreliable
        self.timeLimit = timeLimit
        self.stepLimit = stepLimit
        self.judge = judge
        self.body = body
    }

    /// Runs the scenario with one seed, in a new world and cluster.
    /// - Parameter choices: overrides the seed's choices; nil in an ordinary run.
    package func run(
        seed: UInt64, isRecorded: Bool = false, choices: ChoiceBook? = nil
    ) -> RunResult {
        let clock = ContinuousClock()
        let start = clock.now
        let world = world(seed: seed, isRecorded: isRecorded, choices: choices)
        let audit = LabEnvironment.current.audit
        if audit != nil { world.findings.bounds = [] }
        if context.keepsHistory {
            world.simulator.trace.firstEvents = []
            world.programOutput = []
        }
        // `labs play` has its own view of the servers.
        let inspector: Inspector? = Inspector(
            of: world, inspectsFailure: willStart == nil, validatesSteps: context.validatesSteps)
        let (cluster, finding, warnings) = simulate(in: world)
        if let audit, let bounds = world.findings.bounds { Audit.write(bounds, judge: judge, to: audit) }
        var result = RunResult(seed: seed, finding: finding, world: world, cluster.figures, wall: clock.now - start)
        result.verdict.warnings = warnings
        result.verdict.runFile = context.replay?.file
        result.history = EventHistory(of: world)
        result.excuse = world.findings.excuses.first.map(judge.cite)
        inspector?.complete(&result)
        result.recording?.hasService = Subject.hasOwnService && world.recorder?.service.groups.isEmpty == false
        guard finding == nil else { return result }
        // A saved run may have been shrunk to end before the work is due.
        if let work = judge.work, context.replay == nil {
            result.hasShownWork = cluster.hasShown(work)
            if !result.hasShownWork, cluster.hasNeeded(work) { result.verdict.missingWork = work.absence }
        }
        if Subject.hasOwnService { context.serviceDidPass?(result, self) }
        return result
    }

    /// Makes a recorded run for the sake of an observer, which receives the world before the cluster exists.
    package func run(seed: UInt64, choices: ChoiceBook?, observedBy observe: (World) -> Void) -> (
        any Cluster, digest: String
    ) {
        let world: World = world(seed: seed, isRecorded: true, choices: choices)
        observe(world)
        return (simulate(in: world).0, world.simulator.trace.digest.description)
    }

    /// - Parameter steps: stops the run after this many steps, if that is below its own limit.
    package func world(
        seed: UInt64, steps: Int? = nil, isRecorded: Bool = false, choices: ChoiceBook?
    ) -> World {
        let (seed, crashPoint) = CrashPoint.split(fixedSeed ?? seed)
        let world = World(
            seed: seed, timeLimit: timeLimit,
            stepLimit: min(stepLimit, steps.map { $0 - 1 } ?? .max),
            isUnreliable: isUnreliable, hasOwnService: Subject.hasOwnService, isRecorded: isRecorded, choices: choices,
            checks: checks)
        world.crashPoint = crashPoint
        // A program has its own process. This one holds only the kit, which must notice when the program hangs.
        world.simulator.takesOverClocks = TestedProgram.command == nil
        return world
    }

    /// Runs the scenario in a world.
    /// - Returns: the cluster, the finding that fails the test, and all other findings.
    package func simulate(in world: World) -> (Subject, failure: Finding?, warnings: [Finding]) {
        world.findings.ruling = judge.rememberingRulings()
        world.findings.keepsExpectations = keepsExpectations
        if MITsLab4.leavesUndefined(test: judge.name) { world.findings.circumstances.insert(.undefinedAtMIT) }
        world.simulator.didFail = context.didFail
        CurrentRun.world = world
        defer { CurrentRun.world = nil }
        var setup = setup
        if let servers = Subject.serversOfSetup {
            world.serversLeftOut = world.omission(of: "servers", atMost: setup[keyPath: servers] - 1)
            setup[keyPath: servers] -= world.serversLeftOut
        }
        let cluster = Subject(setup, in: world)
        world.reduction = Reduction(of: world) { [weak cluster] in cluster?.verdict }
        // A shrunk run lacks servers and steps that the test relies on.
        world.checksArguments = judge.isTest && world.serversLeftOut == 0 && world.reduction == nil
        let hasRunOut = Flag()
        world.simulator.didRunOut = { [weak cluster] in
            hasRunOut.isSet = true
            if let failure = cluster?.timeLimitFailure { world.simulator.stop(with: failure) }
        }
        context.observer?(cluster, world)
        willStart?(cluster, world)
        // The empty baseline for `labs vet`. Its length varies, so that merely waiting does not beat the baseline.
        let idle: @Sendable (Subject) async throws -> Void = { _ in try await world.sleep(for: .seconds(world.seed % 3))
        }
        let body = LabEnvironment.current.emptiesScenarios ? idle : body
        var failure = world.run {
            cluster.start()
            do { try await body(cluster) } catch is ScenarioEnded {}
            guard world.simulator.director == nil else { return }
            world.findings.circumstances.insert(.inRecovery)
            do { try await cluster.recover() } catch is ScenarioEnded {}
        }
        if hasRunOut.isSet, let repeated = Repetitions.sentence(about: world, waiting: failure?.nodes ?? []) {
            failure?.message += " \(repeated)"
        }
        var tolerated = world.findings.tolerated.filter { !world.ignores($0) }
        if failure.map(world.ignores) == true { failure = nil }
        if let last = failure, judge.ruling(on: last, in: world.findings.circumstances.union(.hasEnded)) != .fatal {
            tolerated.append(last)
            failure = nil
        }
        // A safety violation before a stall is more serious than the stall, and is often its cause.
        let mayHideHarm: Bool = failure?.severity != .safety
        if failure == nil || mayHideHarm, let found = cluster.verdict, !checks.excludes(found),
            failure == nil || found.severity == .safety
        {
            failure = found
            failure?.virtualTime = world.now.seconds
            failure?.isOfRule = true
        }
        for source in world.recorder?.evidenceSources ?? [] {
            failure = failure.map(source)
            tolerated = tolerated.map(source)
        }
        let verdict = judge.verdict(ending: failure, tolerated: tolerated)
        return (cluster, verdict.failure, verdict.warnings + world.findings.excuses.map(judge.cite))
    }
}
