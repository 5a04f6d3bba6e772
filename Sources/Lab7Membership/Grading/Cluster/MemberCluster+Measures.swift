import Experiments
import Harness
import LabKit
import Simulation

// Measures the cost of membership changes for `labs compare`, with one writing client, no faults and a round trip of 10
// ms.

/// The names of the metrics.
private enum MetricNames {
    static let commit = "a command is committed"
    static let join = "a fourth server joins"
    static let exchange = "three servers give way to three others"
    static let pause = "the longest time without a commit meanwhile"
    static let requests = "requests meanwhile"

    private static let home = "Sources/Lab7Membership/Reference/"

    static let yardstick = Yardstick(
        subject: "Changing the members, 6 servers, 10 ms a round trip",
        figures: [
            .init(commit, "ms", grain: 5), .init(join, "ms", grain: 60), .init(exchange, "ms", grain: 100),
            .init(pause, "ms", grain: 100), .init(requests, "", grain: 100), .init(Measured.memory, "MB", grain: 20),
        ],
        reasons: [
            .init(
                [commit], and: [join, exchange, pause],
                "A new command waits for the next heartbeat: send AppendEntries as soon as start() has appended it.",
                section: "5.3", file: "Sources/ExtendedRaft/Reference/Raft.swift"),
            .init(
                [join], and: [exchange],
                """
                The leader waits too long between steps. Propose the next membership as soon as the last one is \
                committed and the learners have caught up.
                """,
                section: "6", file: home + "MemberServer.swift"),
            .init(
                [exchange], and: [pause],
                """
                The change takes more steps than necessary. Three are enough: add learners, enter the joint \
                configuration, and switch to the new voters.
                """,
                section: "6", file: home + "Membership+Route.swift"),
            .init(
                [pause],
                """
                The cluster has no leader for a while. A removed leader should keep leading until its removal is \
                committed, and new voters should have the log before they get a vote.
                """,
                section: "6", file: "Sources/ExtendedRaft/Reference/Raft+Membership.swift"),
            .init(
                [requests],
                "The leader sends requests to servers that are not members, or sends each entry "
                    + "separately.", section: "6",
                file: "Sources/ExtendedRaft/Reference/Raft+Membership.swift"),
            .init(
                [Measured.memory], "The server keeps more than the log and its memberships.", section: "6",
                file: home + "MemberServer.swift"),
        ])
}

extension MemberCluster: MeasuredCluster {
    package static var measuredSetups: [Setup] { [Setup(servers: 6)] }
    package static var yardstick: Yardstick { MetricNames.yardstick }

    package func measure(with meter: Meter) async throws {
        let leader = try await settle()
        for _ in 0..<20 {
            try await sleep(for: .milliseconds(60))
            let start = world.now
            try await write(at: leader, within: .seconds(5))
            meter.note(world.now - start, as: MetricNames.commit)
        }
        beginWriting(every: .milliseconds(10))
        meter.note(try await time(of: .majority([0, 1, 2, 3])), as: MetricNames.join)
        let calls = world.network.traffic.calls
        let pauses = Pauses()
        let watch = Task { try await self.watch(pauses) }
        meter.note(try await time(of: .majority([3, 4, 5])), as: MetricNames.exchange)
        watch.cancel()
        meter.note(pauses.longest, as: MetricNames.pause)
        meter.note(Double(world.network.traffic.calls - calls), as: MetricNames.requests)
    }

    private func time(of voters: Voters) async throws -> Duration {
        let start = world.now
        try await change(to: Membership(voters: voters))
        return world.now - start
    }

    /// Records the longest time without a commit, until the task is cancelled.
    private func watch(_ pauses: Pauses) async throws {
        var last = servers.lastApplied
        var time = world.now
        while !Task.isCancelled {
            try await sleep(for: .milliseconds(1))
            pauses.longest = max(pauses.longest, world.now - time)
            if servers.lastApplied > last {
                last = servers.lastApplied
                time = world.now
            }
        }
    }
}

/// Used on the run's thread only.
private final class Pauses: @unchecked Sendable {
    var longest = Duration.zero
}
