import Harness

/// Clients that do what a scenario wants at the moment when it wants it, while the scenario goes on.
package final class Errands<Client: Sendable>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let world: World
    private let count: Int
    private var idle: [Client]
    private var failure: (any Error)?

    /// - Parameters:
    ///   - clients: who; none of them is busy.
    ///   - world: the run they belong to.
    package init(for clients: [Client], in world: World) {
        (self.world, count, idle) = (world, clients.count, clients)
    }

    /// Lets the one begin something that has been idle longest, and so may remember an old leader; nobody if all are
    /// busy.
    package func give(_ errand: @escaping @Sendable (Client) async throws -> Void) {
        guard !idle.isEmpty else { return }
        let client = idle.removeFirst()
        Task {
            do { try await errand(client) } catch { failure = failure ?? error }
            idle.append(client)
        }
    }

    /// Waits for those that are busy.
    /// - Returns: whether all were done in time.
    /// - Throws: the first error of an errand.
    package func finish(within limit: Duration) async throws -> Bool {
        let areDone = try await world.wait(within: limit) { idle.count == count }
        if let failure { throw failure }
        return areDone
    }
}
