import Foundation
import Lab3KVRaft
import Lab8Curp
import LabHarness
import LabKit

/// Runs closed-loop YCSB clients against a store, and measures them in virtual time.
struct StoreLoad {
    enum Store: String, CaseIterable {
        /// Lab 3's store, in which gets and writes go through the log.
        case raft = "Raft"
        /// Lab 8's store.
        case curp = "CURP"
    }

    /// The network and disk latencies.
    struct Costs {
        let name: String
        /// How long a message takes.
        let latency: Duration
        /// How long a follower takes to save entries. Witnesses save their records instantly, as with non-volatile
        /// memory.
        let save: Duration

        /// Servers in one room, with disks: a round trip of 0.58 ms, and 3 ms to save something.
        static let lan = Costs(name: "LAN", latency: .microseconds(290), save: .milliseconds(3))
        /// Servers on two continents: a round trip of 50 ms, and 1 ms to save something.
        static let wan = Costs(name: "WAN", latency: .milliseconds(25), save: .milliseconds(1))
    }

    /// The result of a run.
    struct Result {
        /// The time from the first request to the last reply.
        var seconds = 0.0
        /// The fraction of requests that took one round trip.
        var fastShare = 0.0
    }

    let store: Store
    let workload: CoreWorkload
    let costs: Costs
    var servers = 3
    var clients = 1
    var isFollowerDown = false
    /// The total number of requests from all clients.
    var requests = 1000

    func run() -> Result {
        let measured = Measured()
        let limit = Duration.seconds(600)
        let result =
            switch store {
            case .raft:
                Scenario(
                    KVCluster<KVServer, Lab3KVRaft.Clerk>.self,
                    .init(servers: servers, maxRaftState: nil, isTimed: true), timeLimit: limit, stepLimit: .max
                ) { cluster in
                    let clients = (0..<clients).map { _ in cluster.makeClient() }
                    try await use(clients, of: cluster.servers, measured) { client, request in
                        if request.isRead {
                            try await client.get(request.key)
                        } else {
                            try await client.put(request.key, "written")
                        }
                    }
                }
                .run(seed: 1)
            case .curp:
                Scenario(
                    CurpCluster<CurpServer, Lab8Curp.Clerk>.self, .init(servers: servers), timeLimit: limit,
                    stepLimit: .max
                ) { cluster in
                    let clients = (0..<clients).map { _ in cluster.makeClient() }
                    try await use(clients, of: cluster.servers, measured) { client, request in
                        if request.isRead {
                            try await client.get(request.key)
                        } else {
                            try await client.put(request.key, "written")
                        }
                    }
                }
                .run(seed: 1)
            }
        if let failure = result.failure { print("note: a benchmark run failed: \(failure.message)") }
        return measured.result
    }

    /// Used on the run's thread only.
    private final class Measured: @unchecked Sendable {
        var result = Result()
        var fast = 0
    }

    private func use<Client: Sendable, Raft: RaftPeer>(
        _ clients: [Client], of cluster: RaftCluster<Raft>, _ measured: Measured,
        ask: @escaping @Sendable (Client, CoreWorkload.Request) async throws -> Void
    ) async throws {
        let world = cluster.world
        world.setLatency(costs.latency...costs.latency)
        let all = Set(0..<servers)
        world.messages.delay(.replies(from: all, to: all), by: costs.save)
        let leader = try await cluster.checkOneLeader()
        if isFollowerDown { cluster.crash((leader + 1) % servers) }
        // The clients find the leader, and all servers are idle when the measurement starts.
        for client in clients { try await ask(client, workload.next(using: &world.random)) }
        try await world.sleep(for: .seconds(1))
        let start = world.now
        try await withThrowingTaskGroup(of: Void.self) { group in
            for client in clients {
                group.addTask {
                    for _ in 0..<requests / clients.count {
                        let begin = world.now
                        try await ask(client, workload.next(using: &world.random))
                        if world.now - begin < costs.latency * 2.5 { measured.fast += 1 }
                    }
                }
            }
            try await group.waitForAll()
        }
        measured.result = Result(
            seconds: (world.now - start) / .seconds(1), fastShare: Double(measured.fast) / Double(requests))
    }
}
