import LabKit

extension NodeActor {
    /// Whether `hosted` has any effect. If not, call the actor directly instead of making a closure, whose hops would
    /// change the runs of versions 1 and 2.
    package nonisolated var isHosted: Bool { hostPlatform != nil }

    /// Runs a test's calls of this actor, such as a clerk, on the actor's own machine. See `Machine.host`.
    package nonisolated func hosted<Value>(_ calls: () async throws -> Value) async rethrows -> Value {
        guard let hostPlatform else { return try await calls() }
        return try await hostPlatform.machine.host(calls)
    }

    private nonisolated var hostPlatform: SimulatedPlatform? {
        guard let platform = node.platform as? SimulatedPlatform else {
            return nil
        }
        return platform
    }
}
