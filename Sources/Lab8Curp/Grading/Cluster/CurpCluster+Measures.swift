import Experiments
import Harness
import LabKit
import Simulation

/// The situations in which the latency of an operation is measured.
package enum CurpCase: String, CaseIterable, Sendable {
    /// The write has no conflict.
    case write = "a write"
    /// The leader has another client's pending write to the same key.
    case writeInConflict = "a write in conflict with another"
    /// One witness has a conflicting command that the leader does not know.
    case writeAgainstAWitness = "a write, and one witness refuses"
    /// No write to the key is pending.
    case read = "a read"
    /// A write to the same key is complete but not yet executed.
    case readAfterWrite = "a read right after a write"
    /// One server is down.
    case writeWithoutAFollower = "a write, and a follower is down"
    /// One server is down.
    case readWithoutAFollower = "a read, and a follower is down"

    /// The minimum number of round trips, if all messages take equally long and the leader sends each entry
    /// immediately.
    /// - Parameter servers: the number of servers.
    package func roundTrips(servers: Int) -> Double {
        switch self {
        case .write, .read, .readWithoutAFollower: 1
        case .writeInConflict, .readAfterWrite: 2
        case .writeAgainstAWitness, .writeWithoutAFollower: servers == 3 ? 2 : 1
        }
    }
}

extension CurpCluster {
    /// Measures each case once, in round trips. The last ones crash a follower.
    package func measureRoundTrips() async throws -> [CurpCase: Double] {
        let client = makeClient()
        let other = makeClient()
        let script = makeScript()
        _ = try await settle(client)
        let active = try await settle(other)
        let follower = others(than: active.leader)[0]
        var times: [CurpCase: Double] = [:]
        func measure(_ kind: CurpCase, _ body: () async throws -> Void) async throws {
            let start = world.now
            try await body()
            times[kind] = (world.now - start) / (latency * 2)
            try await expectQuiet()
        }
        try await measure(.write) { try await client.put("a", "1") }
        try await measure(.read) { try await client.get("a") }
        let first = other.begin { try await $0.put("b", "1") }
        try await sleep(for: latency * 0.1)
        try await measure(.writeInConflict) { try await client.put("b", "2") }
        try await expect(first, roundTrips: 1, since: "nothing came before it")
        _ = await script.record(script.command(.put("0"), at: "c"), at: [follower], in: active.view)
        try await measure(.writeAgainstAWitness) { try await client.put("c", "1") }
        try await other.put("d", "1")
        try await measure(.readAfterWrite) { try await client.get("d") }
        servers.crash(follower)
        try await measure(.writeWithoutAFollower) { try await client.put("e", "1") }
        try await measure(.readWithoutAFollower) { try await client.get("e") }
        return times
    }
}

extension CurpCluster: MeasuredCluster {
    package static var measuredSetups: [Setup] { [3, 5].map { Setup(servers: $0) } }

    private static func name(_ kind: CurpCase, _ servers: Int) -> String { "\(servers) servers, \(kind.rawValue)" }

    package static var yardstick: Yardstick {
        let rows = measuredSetups.flatMap { setup in CurpCase.allCases.map { name($0, setup.servers) } }
        return Yardstick(
            subject: "Latency of a command", figures: rows.map { Yardstick.Figure($0, "round trips", grain: 0.5) },
            reasons: rows.map { row in
                Yardstick.Reason(
                    [row], and: [],
                    """
                    \(row): the clerk waits for a reply that it does not need, too few witnesses accept the command, \
                    or the leader does not return an early result.
                    """, section: "3.2", file: "Sources/Lab8Curp/Reference/Clerk.swift")
            })
    }

    package func measure(with meter: Meter) async throws {
        for (kind, roundTrips) in try await measureRoundTrips().sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            meter.note(roundTrips, as: Self.name(kind, size))
        }
    }
}
