import Experiments
import Harness
import KeyValueClients
import LabKit
import Simulation

// The metrics of a key/value store for `labs compare`, on a reliable network with a round trip of 10 ms.

/// The metrics that clients can observe, shared by Labs 3 and 4.
package enum ServiceFigures {
    package static let operation = "an operation is answered"
    package static let requests = "requests for each operation"
    package static let bytes = "bytes sent for each operation"
    package static let crowd = "50 clients at once are answered"
    package static let crowdRequests = "requests for these 50"
    package static let recovery = "all restart, until a client is answered"

    package static let all: [Yardstick.Figure] = [
        .init(operation, "ms", grain: 10, hasTail: true), .init(requests, "", grain: 2), .init(bytes, "B", grain: 300),
        .init(crowd, "ms", grain: 30), .init(crowdRequests, "", grain: 50), .init(recovery, "ms", grain: 300),
        .init(Measured.memory, "MB", grain: 20),
    ]

    private static let replica = "Sources/Lab3KVRaft/Reference/Replica.swift"
    private static let clerk = "Sources/Lab3KVRaft/Reference/Clerk.swift"

    /// Ordered from the cause that affects the most metrics to the causes that affect only one.
    package static let reasons: [Yardstick.Reason] = [
        .init(
            [operation], and: [crowd, recovery],
            """
            Operations wait for more than their commit. Check whether a command waits for the next heartbeat, and \
            whether the server polls for executed commands.
            """,
            section: "8", file: replica),
        .init(
            [crowd], and: [crowdRequests, recovery],
            """
            Operations wait for each other. Submit each command to Raft at once, and let each request wait for its own \
            index.
            """,
            section: "8", file: replica),
        .init(
            [requests], and: [bytes, crowdRequests],
            """
            Operations use more requests than they need. A clerk that remembers the leader sends one request, and the \
            leader sends one to each follower.
            """,
            section: "8", file: clerk),
        .init(
            [crowdRequests], and: [bytes],
            "Each operation is replicated separately. Send commands that arrive together in one AppendEntries.",
            section: "5.3", file: "Sources/Lab2Raft/Reference/PeerProgress.swift"),
        .init(
            [bytes],
            "Messages carry more than the operation and its result. Leave out what the receiver already knows.",
            section: "8", file: "Sources/Lab3KVRaft/Reference/Messages.swift"),
        .init(
            [recovery],
            """
            After a restart, clients wait longer than an election takes. Check how soon a clerk tries the next server, \
            and whether the new leader commits an entry of its own term.
            """,
            section: "8", file: clerk),
        .init(
            [Measured.memory],
            "Servers store more than the keys, the values and the last result for each client.",
            section: "8", file: "Sources/Lab3KVRaft/Reference/DuplicateTable.swift"),
    ]
}

/// Measures a store as its clients observe it.
/// - Parameters:
///   - client: creates a client.
///   - restart: crashes and restarts all servers.
package func measureService<Clerk: KeyValueOperations>(
    _ meter: Meter, in world: World, client makeClient: () -> KVClient<Clerk>, restart: () -> Void
) async throws {
    let clients = (0..<50).map { _ in makeClient() }
    // After this, every clerk knows the leader.
    for client in clients { try await client.put("x", "") }
    for number in 0..<40 {
        try await world.sleep(for: .milliseconds(50 + world.random(below: 150)))
        let start = world.now
        if number % 2 == 0 { try await clients[0].append("x", "\(number) ") } else { try await clients[0].get("x") }
        meter.note(world.now - start, as: ServiceFigures.operation)
    }

    var before = world.network.traffic
    for number in 0..<40 {
        if number % 2 == 0 { try await clients[0].put("x", "\(number)") } else { try await clients[0].get("x") }
    }
    meter.note(Double(world.network.traffic.calls - before.calls) / 40, as: ServiceFigures.requests)
    meter.note(Double(world.network.traffic.bytes - before.bytes) / 40, as: ServiceFigures.bytes)

    before = world.network.traffic
    let start = world.now
    try await withThrowingTaskGroup(of: Void.self) { tasks in
        for client in clients { tasks.addTask { try await client.append("x", "y") } }
        try await tasks.waitForAll()
    }
    meter.note(world.now - start, as: ServiceFigures.crowd)
    meter.note(Double(world.network.traffic.calls - before.calls), as: ServiceFigures.crowdRequests)

    restart()
    let failure = world.now
    try await clients[0].append("x", "z")
    meter.note(world.now - failure, as: ServiceFigures.recovery)
}

extension KVCluster: MeasuredCluster {
    package static var measuredSetups: [Setup] { [Setup(servers: 5, maxRaftState: nil, isTimed: true)] }

    @_optimize(none)
    package static var yardstick: Yardstick {
        Yardstick(
            subject: "A key/value store on 5 servers, 10 ms a round trip", figures: ServiceFigures.all,
            reasons: ServiceFigures.reasons)
    }

    package func measure(with meter: Meter) async throws {
        world.setLatency(.milliseconds(5) ... .milliseconds(5))
        // End the seed's fault profile.
        world.endFaults(among: Array(0..<size))
        try await measureService(meter, in: world, client: makeClient) {
            for server in 0..<size { servers.crash(server) }
            servers.startAll()
        }
    }
}
