import Harness
import LabKit

// Clients that write and read at random.

extension PaxosCluster {
    /// Runs concurrent clients that write and read a few keys. Their history must be linearizable.
    /// - Parameters:
    ///   - count: the number of clients.
    ///   - operations: the number of operations per client.
    ///   - crashes: whether servers crash during the run, one at a time.
    ///   - partitions: whether the network is partitioned during the run.
    public func useKeys(
        clients count: Int, operations: Int, crashes: Bool = false, partitions: Bool = false
    ) async throws {
        try world.require("clients", count, atLeast: 0)
        try world.require("operations", operations, atLeast: 0)
        let isDone = Flag()
        async let faults: Void = disturb(crashes: crashes, partitions: partitions, until: isDone)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for number in 0..<count {
                let client = makeClient()
                group.addTask { try await self.use(client, number, operations) }
            }
            try await group.waitForAll()
        }
        isDone.isSet = true
        try await faults
    }

    private func use(_ client: PaxosClient<Clerk>, _ number: Int, _ operations: Int) async throws {
        for operation in 0..<operations {
            let key = "\(random(below: 3))"
            let text = "\(number).\(operation) "
            switch random(below: 10) {
            case 0..<5: try await client.append(key, text)
            case 5: try await client.put(key, text)
            default: try await client.get(key)
            }
            try await pass(Double(random(below: 4)))
        }
    }

    private func disturb(crashes: Bool, partitions: Bool, until isDone: Flag) async throws {
        while !isDone.isSet, crashes || partitions {
            let server = random(below: size)
            if crashes { crash(server) }
            if partitions { partition((0..<size).map { _ in random(below: 2) }) }
            try await pass(Double(5 + random(below: 30)))
            start(server)
            heal()
            try await pass(Double(5 + random(below: 20)))
        }
    }
}
