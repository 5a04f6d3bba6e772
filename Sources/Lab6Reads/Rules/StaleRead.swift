import LabKit
import SimulatedWorld

/// Returns a function that reads `x` by lease, and counts how often it gets the stale value `1`.
///
/// This function must be compiled with optimisation, or the runs of grading profile versions 1 and 2 change.
package func leaseRead(by clerk: some ReadClerk, counting stale: Counter) -> @Sendable () async throws -> Void {
    let read = { @Sendable in if try await clerk.get("x", by: .lease) == "1" { stale.count += 1 } }
    guard clerk.isHosted else { return read }
    return { try await clerk.hosted(read) }
}
