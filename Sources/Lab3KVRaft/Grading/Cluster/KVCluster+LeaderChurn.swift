import Harness
import Lab2RaftGrading
import LabKit

extension KVCluster {
    /// Changes the leader every few round trips while clients write and read three keys.
    ///
    /// Requests reach leaders that have just been elected, that are cut off, or that have been deposed without knowing
    /// it.
    /// - Parameter elections: the number of elections. Each takes up to 5 s of the test's time.
    /// - Throws: `unanswered` if a client is still waiting long after the last election, or `memoryGrows`.
    public func runLeaderChurn(elections: Int) async throws {
        try world.require("elections", elections, atLeast: 0)
        let clients = (0..<6).map { _ in makeClient() }
        let errands = BackgroundClients(for: clients, in: world)
        var number = 0
        try await servers.leaderChurn(crashes: true).run(elections: elections) { _ in
            number += 1
            let key = ["x", "x", "y", "z"][servers.random(below: 4)]
            let value = " \(number)"
            let kind = servers.random(below: 10)
            errands.give { client in
                switch kind {
                case 0: try await client.put(key, value)
                case 1: try await client.put(key, "")
                case 2...4: try await client.append(key, value)
                default: try await client.get(key)
                }
            }
        }
        servers.endFaults()
        world.enforces(Self.patience, .unanswered)
        let occasion = "all servers have been connected for 21 s after many leader changes"
        if try await !errands.finish(within: .seconds(21)), let failure = unanswered(when: occasion) { throw failure }
        try await expectBoundedMemory(clients: clients.count, after: .seconds(3))
    }
}
