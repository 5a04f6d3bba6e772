import Harness

/// The operations that the clients of all key/value stores under test support.
package protocol StoreClient: Sendable {
    /// Replaces a key's value.
    func put(_ key: String, _ value: String) async throws
    /// Reads a key, and throws unless it has the expected value.
    func expect(_ expected: String, at key: String) async throws
}

extension KVClient: StoreClient {}

extension StoreClient {
    /// Checks that this new client can complete a put and a get soon after all faults have ended.
    /// - Parameters:
    ///   - servers: the store's servers.
    ///   - section: the section of the lab's paper on recovery, if there is one.
    ///   - situation: an optional description of the servers' state, for the failure message.
    ///   - question: what the student should check.
    /// - Throws: `notRecovered`.
    package func expectRecovery(
        of servers: [Int], in world: World, section: String?, situation: @autoclosure () -> String? = nil,
        question: String
    ) async throws {
        let limit = Duration.seconds(10)
        world.enforces(limit, .notRecovered)
        let isDone = try await world.ends(within: limit) {
            try await self.put("recovered", "yes")
            try await self.expect("yes", at: "recovered")
        }
        if isDone { return }
        let silence = """
            all faults have ended and all servers are running and connected, but a new client could not complete a put \
            and a get in 10 seconds.
            """
        throw LabFailure(
            .notRecovered, nodes: servers, section: section,
            message: [silence, situation()].compactMap(\.self).joined(separator: " "), question: question)
    }
}
