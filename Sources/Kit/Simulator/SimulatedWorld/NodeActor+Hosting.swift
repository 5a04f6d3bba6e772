import LabKit

extension NodeActor {
    /// Runs a test's calls of this actor, such as a clerk, on the actor's own machine. See `Machine.host`.
    package nonisolated func hosted<Value>(_ calls: () async throws -> Value) async rethrows -> Value {
        guard let platform = node.platform as? SimulatedPlatform else { return try await calls() }
        return try await platform.machine.host(calls)
    }
}
