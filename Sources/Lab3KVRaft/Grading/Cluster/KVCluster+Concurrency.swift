import Harness
import Lab2RaftGrading
import LabKit

// Concurrent clients.

extension KVCluster {
    /// Runs `body` once for each client, concurrently, and waits for all.
    public func each(
        _ clients: [KVClient<Clerk>], do body: @escaping @Sendable (KVClient<Clerk>) async throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for client in clients { group.addTask { try await body(client) } }
            try await group.waitForAll()
        }
    }

    /// Runs `body` repeatedly for each client, concurrently.
    /// - Parameters:
    ///   - clients: the clients.
    ///   - end: the time at which the clients stop.
    ///   - pause: the longest pause between two runs of `body`.
    ///   - body: receives the client and the number of the iteration, counted from 1.
    public func each(
        _ clients: [KVClient<Clerk>], until end: VirtualTime, pause: Duration,
        do body: @escaping @Sendable (_ client: KVClient<Clerk>, _ number: Int) async throws -> Void
    ) async throws {
        try await each(clients) { client in
            var number = 0
            while self.world.now < end {
                number += 1
                try await body(client, number)
                try await self.sleep(for: self.world.random.duration(in: .zero...pause))
            }
        }
    }
}
