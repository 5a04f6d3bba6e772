import Experiments
import Simulation

/// What the caller of a test's runs asks of each. Only `replay` can change a run.
package struct RunContext: Sendable {
    /// The saved run whose choices replace those of the seed, and its file.
    package var replay: (file: String, run: RunFile)?
    /// Whether what the solution prints in a seed's further runs gets a label. That helps if there is only one seed.
    package var labelsOutput: Bool = false
    /// Whether runs keep an `EventHistory`.
    package var keepsHistory: Bool = false
    /// Whether recorded runs are compared with their lab's paper.
    package var validatesSteps: Bool = false
    /// Receives each run's cluster before it starts.
    package var observer: Observer?
    /// Receives a failure at once, before the run's tasks are cancelled.
    package var didFail: (@Sendable (any Error) -> Void)?
    /// Receives each passing run of a service.
    package var serviceDidPass: (@Sendable (RunResult, any Runnable) -> Void)?

    package typealias Observer = @Sendable (any Cluster, World) -> Void

    package init(replay: (file: String, run: RunFile)? = nil) { self.replay = replay }

    /// The choices of the saved run, for one run; nil if there is none.
    package func choices(seed: UInt64) -> ChoiceBook? {
        replay.map { ChoiceBook(seed: seed, plan: ChoicePlan(script: $0.run.choices), isKept: false) }
    }
}
