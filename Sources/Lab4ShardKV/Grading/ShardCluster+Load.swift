import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit

// Client workloads.

extension ShardCluster {
    /// Returns a random string of letters and digits.
    public func word(_ length: Int) -> String { world.randomWord(length: length) }

    /// Puts random values at the keys `0`, `1` and so on.
    /// - Returns: the values, by key.
    public func fill(_ count: Int = 10, by client: KVClient<Clerk>, length: Int = 20) async throws -> [String] {
        try world.require("count", count, atLeast: 0)
        try world.require("length", length, atLeast: 0)
        var values: [String] = []
        for key in 0..<count {
            values.append(word(length))
            try await client.put("\(key)", values[key])
        }
        return values
    }

    /// Checks that every key has its expected value.
    public func expect(_ values: [String], by client: KVClient<Clerk>) async throws {
        for (key, value) in values.enumerated() { try await client.expect(value, at: "\(key)") }
    }

    /// Reads a missing key in each shard. A duplicate table may keep each client's last result for each shard, even for
    /// a get, and this makes those results too short to affect the size of a disk.
    package func shortenLastAnswers(to client: KVClient<Clerk>) async throws {
        for digit in 0..<10 { try await client.expect("", at: "\(digit) isn't there") }
    }

    /// Checks every key's value, and then appends a random string to it.
    package func expectAndAppend(_ values: inout [String], by client: KVClient<Clerk>, length: Int = 20) async throws {
        for key in values.indices {
            try await client.expect(values[key], at: "\(key)")
            let more = word(length)
            try await client.append("\(key)", more)
            values[key] += more
        }
    }

    /// Lets ten clients keep appending to one key each while `body` runs, and then checks that every key holds its
    /// appends in order.
    /// - Parameters:
    ///   - pause: the longest pause between two operations of a client.
    ///   - body: the scenario that runs concurrently.
    package func appendAllTheTime(
        pause: Duration = .milliseconds(300), while body: () async throws -> Void
    ) async throws {
        let clients = (0..<10).map { _ in makeClient() }
        for (key, client) in clients.enumerated() { try await client.put("\(key)", "begin") }
        let values = try await inParallel(clients, while: body) { key, client, isOver in
            var value = "begin"
            var number = 0
            while !isOver() {
                number += 1
                let more = " \(key).\(number)"
                try await client.append("\(key)", more)
                value += more
                try await self.sleep(for: self.world.random.duration(in: .zero...pause))
            }
            return value
        }
        try await expect(values, by: makeClient())
    }

    /// Lets ten clients keep putting, appending and getting random keys while `body` runs. Their history is checked at
    /// the end of the run.
    public func useRandomKeys(pause: Duration = .milliseconds(300), while body: () async throws -> Void) async throws {
        try world.require("pause", pause, atLeast: .zero)
        let clients = (0..<10).map { _ in makeClient() }
        _ = try await inParallel(clients, while: body) { place, client, isOver in
            var number = 0
            while !isOver() {
                number += 1
                let key = "\(self.random(below: 10))"
                switch self.random(below: 20) {
                case 0..<10: try await client.append(key, " \(place).\(number)")
                case 10: try await client.put(key, "\(place).\(number)")
                default: try await client.get(key)
                }
                try await self.sleep(for: self.world.random.duration(in: .zero...pause))
            }
            return ""
        }
    }

    /// Runs `work` for all clients until `body` ends.
    /// - Returns: each client's result.
    private func inParallel(
        _ clients: [KVClient<Clerk>], while body: () async throws -> Void,
        _ work: @escaping @Sendable (Int, KVClient<Clerk>, _ isOver: @escaping () -> Bool) async throws -> String
    ) async throws -> [String] {
        let isOver = Flag()
        let results = try await withThrowingTaskGroup(of: (Int, String).self) { tasks in
            for (place, client) in clients.enumerated() {
                tasks.addTask { (place, try await work(place, client) { isOver.isSet }) }
            }
            try await body()
            isOver.isSet = true
            return try await tasks.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
        return clients.indices.map { results[$0] ?? "" }
    }
}
