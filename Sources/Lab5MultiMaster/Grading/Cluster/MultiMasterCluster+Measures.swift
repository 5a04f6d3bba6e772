import Experiments
import Harness
import Simulation

// The metrics of three replicas without faults, for `labs compare`. A round trip is 10 ms.

/// The names of the metrics.
private enum MetricNames {
    static let write = "a write returns, one client"
    static let applied = "it is applied"
    static let requests = "requests for each write"
    static let bytes = "bytes sent for each write"
    static let busyWrite = "a write returns, 8 clients everywhere"
    static let busyApplied = "it is applied, among those"

    private static let home = "Sources/Lab5MultiMaster/Reference/"

    static let yardstick = Yardstick(
        subject: "Three masters, 10 ms a round trip",
        figures: [
            .init(write, "ms", grain: 5, hasTail: true), .init(applied, "ms", grain: 5, hasTail: true),
            .init(requests, "", grain: 1), .init(bytes, "B", grain: 300),
            .init(busyWrite, "ms", grain: 5, hasTail: true), .init(busyApplied, "ms", grain: 10, hasTail: true),
            .init(Measured.memory, "MB", grain: 20),
        ],
        reasons: [
            .init(
                [write], and: [applied, busyWrite, busyApplied, requests, bytes],
                """
                A write takes more than one round trip. Ask one other replica to promise and accept in a single \
                message.
                """,
                section: "step 1", file: home + "Voting.swift"),
            .init(
                [busyWrite], and: [busyApplied],
                """
                The writes of one replica wait for each other. Propose the next slot while the previous one is open, \
                and return once all earlier slots of the column are decided.
                """,
                section: "step 1", file: home + "Waiting.swift"),
            .init(
                [applied], and: [busyApplied],
                """
                Decisions are announced late. Send CommitSlot to both other replicas at once.
                """, section: "step 1", file: home + "Master.swift"),
            .init(
                [busyApplied],
                "Decided slots wait longer than necessary. A head only needs to wait for the slots that it depends on.",
                section: "step 2", file: home + "ApplyOrder.swift"),
            .init(
                [requests], and: [bytes], "A write takes more than one AcceptSlot and two CommitSlot requests.",
                section: "step 1", file: home + "Master.swift"),
            .init(
                [bytes],
                """
                Messages list every slot that a write depends on. The last slot of each column implies the earlier \
                ones.
                """,
                section: "step 1", file: home + "Messages.swift"),
            .init(
                [Measured.memory],
                """
                The replica stores more than its slots and the tasks that wait for them.
                """, section: "step 1",
                file: home + "Columns.swift"),
        ])
}

extension MultiMasterCluster: MeasuredCluster {
    package static var measuredSetups: [Setup] { [Setup()] }
    package static var yardstick: Yardstick { MetricNames.yardstick }

    package func measure(with meter: Meter) async throws {
        let before = world.network.traffic
        let calls = try await load(clients: 1, for: 50)
        let traffic = world.network.traffic
        meter.note(Double(traffic.calls - before.calls) / Double(max(1, calls.count)), as: MetricNames.requests)
        meter.note(Double(traffic.bytes - before.bytes) / Double(max(1, calls.count)), as: MetricNames.bytes)
        note(calls, meter, as: MetricNames.write, MetricNames.applied)
        note(try await load(clients: 8, for: 50), meter, as: MetricNames.busyWrite, MetricNames.busyApplied)
    }

    private func note(_ calls: [ClientCall], _ meter: Meter, as returned: String, _ applied: String) {
        for call in calls {
            if let end = call.end { meter.note(end - call.start, as: returned) }
            if let end = call.applied { meter.note(end - call.start, as: applied) }
        }
    }
}
