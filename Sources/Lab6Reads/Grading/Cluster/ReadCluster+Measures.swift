import Experiments
import Harness
import LabKit

// The cost of gets in each mode, for `labs compare`.

extension ReadCluster: MeasuredCluster {
    package static var measuredSetups: [Setup] { [3, 5].map { Setup(servers: $0) } }

    /// Single gets in each mode, and simultaneous gets that can share a round of confirmation.
    private static var gets: [(mode: ReadMode, count: Int)] {
        ReadMode.allCases.map { ($0, 1) } + [(.readIndex, 10), (.readIndex, 100)]
    }

    private static func name(_ mode: ReadMode, _ count: Int, _ servers: Int) -> String {
        "\(servers) servers, \(mode.rawValue)\(count == 1 ? "" : ", \(count) at once")"
    }

    private static var columns: [String] { ["messages", "round trips", "entries", "saves"] }

    package static var yardstick: Yardstick {
        let rows = measuredSetups.flatMap { setup in gets.map { name($0.mode, $0.count, setup.servers) } }
        let figures = rows.flatMap { row in columns.map { Yardstick.Figure("\(row): \($0)", "", grain: 0.5) } }
        return Yardstick(subject: "What a get costs", figures: figures, reasons: rows.flatMap(reasons))
    }

    package static func figures(after part: String) -> [String] {
        guard part == "Lab6A" else { return [] }
        let modes: [ReadMode] = [.lease, .followerLease]
        return measuredSetups.flatMap { setup in modes.flatMap { figures(of: name($0, 1, setup.servers)) } }
    }

    private static func figures(of row: String) -> [String] { columns.map { "\(row): \($0)" } }

    /// Explains only the first of a mode's metrics that is worse than the reference's.
    private static func reasons(of row: String) -> [Yardstick.Reason] {
        let all: [String] = figures(of: row)
        let sentences = [
            "a server is asked twice, or asked when it is not needed.",
            "the get waits unnecessarily, for example for the next heartbeat.",
            "the get appends a log entry, which only gets through the log need.",
            "the get causes a save, although no persistent state has changed.",
        ]
        return zip(all, sentences).map { figure, sentence in
            Yardstick.Reason(
                [figure], and: all, "\(row): \(sentence)", section: "8",
                file: "Sources/Lab6Reads/Reference/ReadServer.swift")
        }
    }

    package func measure(with meter: Meter) async throws {
        try await makeClient().put("x", "1")
        for (mode, count) in Self.gets {
            let figures: [String] = Self.figures(of: Self.name(mode, count, size))
            guard figures.contains(where: meter.wants) else { continue }
            // An unimplemented mode never answers, but the others can still be measured.
            _ = try? await world.ends(within: .seconds(10)) {
                let cost = try await self.measure(mode, reads: count)
                let values = [cost.messages, cost.roundTrips, Double(cost.entries), Double(cost.saves)]
                for (figure, value) in zip(figures, values) { meter.note(value, as: figure) }
            }
        }
    }
}
