import Harness

/// A pool of clients that run operations in the background while the scenario continues.
package final class BackgroundClients<Client: Sendable>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let world: World
    private let count: Int
    private var idle: [Client]
    private var failure: (any Error)?

    /// - Parameters:
    ///   - clients: the clients, all of them idle.
    ///   - world: the run that they belong to.
    package init(for clients: [Client], in world: World) {
        self.world = world
        count = clients.count
        idle = clients
    }

    /// Starts an operation on the client that has been idle longest, which may still remember an old leader. Does
    /// nothing if all clients are busy.
    package func give(_ errand: @escaping @Sendable (Client) async throws -> Void) {
        guard !idle.isEmpty else { return }
        let client = idle.removeFirst()
        Task {
            do { try await errand(client) } catch { failure = failure ?? error }
            idle.append(client)
        }
    }

    /// Waits for the busy clients.
    /// - Returns: whether all of them finished in time.
    /// - Throws: the first error that an operation threw.
    package func finish(within limit: Duration) async throws -> Bool {
        let areDone = try await world.wait(within: limit) { idle.count == count }
        if let failure { throw failure }
        return areDone
    }
}
