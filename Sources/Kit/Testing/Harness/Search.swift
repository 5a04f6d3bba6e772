import Simulation

/// A cluster with the adversary that attacks it.
package struct SearchTarget {
    fileprivate let cluster: any Cluster.Type
    private let scenario: (inout SeededGenerator, Judge) -> any Runnable

    /// - Parameters:
    ///   - setup: draws the cluster's size and options for one run.
    ///   - attack: injects faults, ends them, and waits for the clients. The cluster's own recovery check follows.
    package init<Subject: Cluster>(
        _ cluster: Subject.Type, setup: @escaping (inout SeededGenerator) -> Subject.Setup,
        attack: @escaping @Sendable (Subject) async throws -> Void
    ) {
        self.cluster = cluster
        scenario = { random, judge in
            Scenario(cluster, setup(&random), timeLimit: .seconds(120), judge: judge, body: attack)
        }
    }

    /// The scenario for one run, against a target that the seed selects.
    static func scenario(among targets: [SearchTarget], seed: UInt64, judge: Judge) -> any Runnable {
        var random = SeededGenerator(seed: seed, purpose: "setup")
        return targets[Int(random.next(below: UInt64(targets.count)))].scenario(&random, judge)
    }
}

extension LabTestCase {

    /// Searches for a run that is unsafe or does not recover. Each seed makes many short runs.
    /// - Parameters:
    ///   - targets: each run attacks one of these. The last one's rubric applies.
    ///   - steps: the budget for each seed. Steps are the same on every machine, so the verdict is too.
    package func search(_ targets: [SearchTarget], steps: Int, points: Int, file: StaticString, line: UInt) {
        guard let cluster = targets.last?.cluster else { return }
        grade(rubric: cluster.rubric, points: points, measuring: cluster, file: file, line: line) { judge in
            Series(steps: steps, retries: false, hasRareFaults: true) {
                SearchTarget.scenario(among: targets, seed: $0, judge: judge)
            }
        }
    }
}

extension RandomNumberGenerator {
    /// A random option. Repeat an option to make it more likely.
    package mutating func pick<Option>(_ first: Option, _ others: Option...) -> Option {
        ([first] + others).randomElement(using: &self) ?? first
    }
}
