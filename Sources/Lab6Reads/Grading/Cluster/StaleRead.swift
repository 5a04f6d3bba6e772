import LabKit
import SimulatedWorld

/// Returns a function that reads `x` by lease, and counts how often it gets the stale value `1`.
package func leaseRead(by clerk: some ReadClerk, counting stale: Counter) -> @Sendable () async throws -> Void {
    { if try await clerk.hosted({ try await clerk.get("x", by: .lease) }) == "1" { stale.count += 1 } }
}
