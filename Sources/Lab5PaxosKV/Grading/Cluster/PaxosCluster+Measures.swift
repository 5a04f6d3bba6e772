import Experiments
import Harness
import Simulation

// The metrics of a Paxos store for `labs compare`. The only fault is one crashed server. A round trip is 10 ms.

/// The names of the metrics.
private enum MetricNames {
    static let write = "an append returns"
    static let read = "a get returns"
    static let requests = "requests for each append"
    static let bytes = "bytes sent for each append"
    static let saved = "saved for each append, by all"
    static let crowd = "8 clients append to one key at once"
    static let loss = "an append returns while a server is down"

    static let yardstick = Yardstick(
        subject: "A Paxos store on 5 servers, 10 ms a round trip",
        figures: [
            .init(write, "ms", grain: 10, hasTail: true), .init(read, "ms", grain: 10), .init(requests, "", grain: 4),
            .init(bytes, "B", grain: 500), .init(saved, "kB", grain: 2), .init(crowd, "ms", grain: 150),
            .init(loss, "ms", grain: 20), .init(Measured.memory, "MB", grain: 20),
        ],
        reasons: [
            reason(
                [write], and: [read, requests, bytes, crowd, loss],
                """
                A write uses more than two phases, or waits for all servers. Send to all acceptors at once, and \
                continue when a majority has replied.
                """,
                section: "2.2", file: "Round.swift"),
            reason(
                [requests], and: [bytes, saved],
                """
                The proposer sends more requests than it needs. Send one Prepare and one Accept to each server, and \
                skip versions that are known to be chosen.
                """,
                section: "2.2", file: "PaxosServer.swift"),
            reason(
                [crowd],
                "Proposers keep blocking each other. After a failed attempt, wait for a random time that grows.",
                section: "2.4", file: "Backoff.swift"),
            reason(
                [loss], and: [crowd],
                """
                The solution waits for a server that is down. A majority is enough, and a clerk that gets no reply \
                should try another server.
                """,
                section: "2.2", file: "Round.swift"),
            reason(
                [read],
                """
                A get proposes a value that is already chosen. If a majority has accepted a value in one ballot, \
                return it at once.
                """,
                section: "2.3", file: "Survey.swift"),
            reason(
                [saved],
                "The server saves too often, or saves more than has changed. Save once per reply.",
                section: "2.5", file: "DurableState.swift"),
            reason(
                [bytes],
                "Messages carry more than one instance and its value.", section: "2.2", file: "Messages.swift"),
            reason(
                [Measured.memory], "The server stores more than an acceptor needs for each instance.", section: "2.5",
                file: "Acceptor.swift"),
        ])

    private static func reason(
        _ signs: [String], and effects: [String] = [], _ sentence: String, section: String, file: String
    ) -> Yardstick.Reason {
        .init(signs, and: effects, sentence, section: section, file: "Sources/Lab5PaxosKV/Reference/\(file)")
    }
}

extension PaxosCluster: MeasuredCluster {
    package static var measuredSetups: [Setup] { [Setup(servers: 5)] }
    package static var yardstick: Yardstick { MetricNames.yardstick }

    package func measure(with meter: Meter) async throws {
        let clients = (0..<8).map { _ in makeClient() }
        for client in clients { try await client.append("x", ".") }
        try await measureAppends(meter, by: clients[0])
        for _ in 0..<20 { meter.note(try await time { try await clients[0].get("x") }, as: MetricNames.read) }
        let crowd = try await time {
            try await withThrowingTaskGroup(of: Void.self) { tasks in
                for client in clients { tasks.addTask { try await client.append("x", "y") } }
                try await tasks.waitForAll()
            }
        }
        meter.note(crowd, as: MetricNames.crowd)
        crash(0)
        for _ in 0..<20 { meter.note(try await time { try await clients[0].append("x", "z") }, as: MetricNames.loss) }
    }

    private func measureAppends(_ meter: Meter, by client: PaxosClient<Clerk>) async throws {
        for disk in servers.disks { disk.savedBytes = 0 }
        let before = world.network.traffic
        let count = 40
        for number in 0..<count {
            meter.note(try await time { try await client.append("x", "\(number) ") }, as: MetricNames.write)
        }
        let traffic = world.network.traffic
        meter.note(Double(traffic.calls - before.calls) / Double(count), as: MetricNames.requests)
        meter.note(Double(traffic.bytes - before.bytes) / Double(count), as: MetricNames.bytes)
        let saved = servers.disks.reduce(0) { $0 + ($1.savedBytes ?? 0) }
        meter.note(Double(saved) / Double(count) / 1024, as: MetricNames.saved)
        for disk in servers.disks { disk.savedBytes = nil }
    }

    private func time(of body: () async throws -> Void) async throws -> Duration {
        let start = now
        try await body()
        return now - start
    }
}
