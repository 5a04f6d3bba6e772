import Harness
import Lab2RaftGrading
import LabKit

// Costs caused by the underlying Raft. Lab 2 already penalises them, so here they are warnings that cite its
// requirements.

extension ReadCluster {
    /// Reports too many messages. Cites Lab 2's heartbeat limit instead if excess heartbeats have inflated the count.
    func report(traffic failure: LabFailure) async throws {
        let calls = world.network.traffic.calls
        try await sleep(for: .seconds(1))
        // Ten heartbeats a second are allowed, and the interval may include one at each end.
        let isRaftsFault = world.network.traffic.calls - calls > 11 * (size - 1)
        try world.report(isRaftsFault ? failure.citing("2A.14") : failure)
    }

    /// Reports a slow get. A get through the log takes as long as Raft needs to commit its entry.
    func report(slow mode: ReadMode, _ failure: LabFailure) throws {
        try world.report(mode == .log ? failure.citing("2B.19") : failure)
    }
}
