import Harness
import Lab2RaftGrading
import LabKit

/// The workload of most Lab 3 tests, modelled on MIT's `GenericTest`: three rounds of reads and writes, optionally with
/// partitions and with crashes of all servers.
public struct ClientLoad: Sendable {
    /// The number of clients.
    public var clients = 1
    /// Whether all servers crash and restart at the end of each round.
    public var crashes = false
    /// Whether the servers are repeatedly partitioned at random.
    public var partitions = false
    /// Whether the clients share fifteen keys. Otherwise each client has its own key.
    public var sharedKeys = false
    /// The length of each round. The default is longer with partitions.
    public var duration: Duration
    /// The longest pause between two operations of a client.
    public var pause = Duration.milliseconds(100)
    /// How long all clients are busy, and how long they then rest.
    ///
    /// MIT's clients never rest. But bugs are exposed by overlapping operations, not by the number of operations, and
    /// every operation costs real time to simulate.
    package var burst = (busy: Duration.milliseconds(200), resting: Duration.milliseconds(800))

    /// - Parameters:
    ///   - clients: the number of clients.
    ///   - crashes: whether all servers crash and restart at the end of each round.
    ///   - partitions: whether the servers are partitioned at random.
    ///   - sharedKeys: whether the clients share fifteen keys.
    public init(clients: Int = 1, crashes: Bool = false, partitions: Bool = false, sharedKeys: Bool = false) {
        self.clients = clients
        self.crashes = crashes
        self.partitions = partitions
        self.sharedKeys = sharedKeys
        duration = .seconds(partitions ? 3 : 2)
    }
}

extension KVCluster {
    /// Runs three rounds of a workload, and waits for its clients.
    /// - Parameters:
    ///   - load: the clients and the faults.
    ///   - isSizeChecked: whether to check the size of Raft's state after each round.
    /// - Throws: the first failure.
    public func run(_ load: ClientLoad, isSizeChecked: Bool = true) async throws {
        try world.require("clients", load.clients, atLeast: 0)
        let clients = (0..<load.clients).map { _ in makeClient() }
        let reader = makeClient()
        for round in 0..<3 {
            let end = world.now + load.duration
            async let faults: Void = partitionRepeatedly(load, until: end)
            let expected = try await withThrowingTaskGroup(of: (Int, String).self) { group in
                for client in clients {
                    group.addTask { (client.number, try await self.use(client, load, round, until: end)) }
                }
                return try await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
            }
            try await faults
            if load.crashes {
                for server in 0..<size { servers.crash(server) }
                try await sleep(for: .seconds(1))
                servers.startAll()
            }
            for client in clients where !load.sharedKeys {
                try await reader.expect(expected[client.number] ?? "", at: "\(client.number)")
            }
            if isSizeChecked { try expectSizes() }
        }
    }

    /// Runs one client for one round.
    /// - Returns: the value that the client's own key must have at the end.
    private func use(
        _ client: KVClient<Clerk>, _ load: ClientLoad, _ round: Int, until end: VirtualTime
    ) async throws -> String {
        var expected = ""
        let ownKey = "\(client.number)"
        if !load.sharedKeys {
            expected = "round \(round) of \(client.number):"
            try await client.put(ownKey, expected)
        }
        var number = 0
        while world.now < end {
            number += 1
            let value = " \(round).\(client.number).\(number)"
            let key = load.sharedKeys ? "\(servers.random(below: 15))" : ownKey
            switch servers.random(below: 20) {
            case 0..<10:
                try await client.append(key, value)
                expected += value
            case 10 where load.sharedKeys:
                try await client.put(key, value)
            default:
                if load.sharedKeys { try await client.get(key) } else { try await client.expect(expected, at: key) }
            }
            try await sleep(for: world.random.duration(in: .zero...load.pause))
            try await rest(load, until: end)
        }
        return expected
    }

    /// Waits until the next busy period, or until the end of the round.
    private func rest(_ load: ClientLoad, until end: VirtualTime) async throws {
        let cycle = load.burst.busy + load.burst.resting
        let place = Duration.nanoseconds(Int64(world.now.nanoseconds % cycle.wholeNanoseconds))
        guard place >= load.burst.busy else { return }
        try await sleep(for: min(cycle - place, end - world.now))
    }

    /// Partitions the servers at random until `end`, and then heals the network.
    private func partitionRepeatedly(_ load: ClientLoad, until end: VirtualTime) async throws {
        let areLong = world.faults.profile?.hasLongPartitions == true
        guard load.partitions || areLong else { return }
        let longest = areLong ? Duration.seconds(6) : .milliseconds(1200)
        try await sleep(for: .milliseconds(500 + servers.random(below: 1000)))
        while world.now < end {
            servers.partitionAtRandom()
            try await sleep(for: world.random.duration(in: .seconds(1)...longest))
        }
        servers.heal()
        try await sleep(for: servers.electionTimeout)
    }
}
