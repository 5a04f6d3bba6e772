import Harness
import Lab2RaftGrading
import LabKit

extension KVCluster {
    /// Lets one leader follow the other, each for a few round trips, while clients write and read three keys. Their
    /// requests come at the moments when a leader has just been elected, is cut off, or deposed and doesn't know it.
    /// - Parameter elections: how many there are; each takes up to 5 s of the test's time.
    /// - Throws: `unanswered` if a client still waits long after the last, or `memoryGrows`.
    public func runSuccession(elections: Int) async throws {
        let clients = (0..<6).map { _ in makeClient() }
        let errands = Errands(for: clients, in: world)
        var number = 0
        try await servers.succession(crashes: true).run(elections: elections) { _ in
            number += 1
            let (key, value) = (["x", "x", "y", "z"][servers.random(below: 4)], " \(number)")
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
        let occasion = "after many short leaderships all servers have been able to talk for 21 s"
        if try await !errands.finish(within: .seconds(21)), let failure = unanswered(when: occasion) { throw failure }
        try await expectBoundedMemory(clients: clients.count, after: .seconds(3))
    }
}
