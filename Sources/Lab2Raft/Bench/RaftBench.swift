import Lab2Raft
import LabHarness

/// How fast the simulator runs one Raft cluster.
package final class Lab2RaftBenchmark: Benchmark {
    static let measuresSimulator: Bool = true

    static func run() -> BenchResult {
        let growth = Growth(of: "one idle cluster", sizes: [3, 5, 7, 15, 51], name: { "idle cluster of \($0)" }) {
            // Scale the duration so that every cluster size sends the same number of heartbeats.
            let time = Duration.seconds(4000 / ($0 - 1))
            return measure(servers: $0, stage: nil, limit: time * 2) { cluster in
                try await cluster.checkOneLeader()
                try await cluster.sleep(for: time)
            }
        }
        return BenchResult(figures: idleCluster() + loadedCluster() + growth.figures, sections: [growth.plot.section])
    }
}

/// Measures five servers that exchange only heartbeats for an hour of virtual time.
private func idleCluster() -> [Figure] {
    func hour(stage: Stage?) -> BenchRun {
        measure(servers: 5, stage: stage, limit: .seconds(4000)) { cluster in
            try await cluster.checkOneLeader()
            try await cluster.sleep(for: .seconds(3600))
        }
    }
    let run = medianRun { _ in hour(stage: nil) }
    let checked = medianRun { _ in hour(stage: .persistence) }
    return [
        Figure(
            name: "idle cluster of 5, checks take", value: 100 * (checked.wall / run.wall - 1), unit: "% more"),
        Figure(name: "idle cluster of 5, virtual per wall second", value: run.virtualSeconds / run.wall, unit: "s/s"),
    ]
}

/// Five servers with a new command every two milliseconds, in clusters that live for two seconds.
private func loadedCluster() -> [Figure] {
    func runs(_ repetition: Int, stage: Stage?) -> BenchRun {
        let runs = (0..<10).map { number in
            measure(servers: 5, stage: stage, seed: UInt64(10 * repetition + number), limit: .seconds(60)) { cluster in
                let leader = try await cluster.checkOneLeader()
                for number in 0..<500 {
                    _ = cluster.submit("command \(number)", to: leader)
                    try await cluster.sleep(for: .milliseconds(2))
                }
            }
        }
        return runs.reduce(BenchRun()) { $0 + $1 }
    }
    let run = medianRun { runs($0, stage: nil) }
    let checked = medianRun { runs($0, stage: .persistence) }
    return [
        Figure(
            name: "loaded cluster of 5, checks take", value: 100 * (checked.wall / run.wall - 1), unit: "% more"),
        Figure(name: "loaded cluster of 5, virtual per wall second", value: run.virtualSeconds / run.wall, unit: "s/s"),
        Figure(name: "loaded cluster of 5, RPCs", value: Double(run.rpcs) / run.wall, unit: "RPCs/s"),
        Figure(name: "loaded cluster of 5, commands committed", value: Double(run.commits) / run.wall, unit: "/s"),
    ]
}

/// One run of a cluster of Raft servers.
/// - Parameter stage: which invariants are checked; nil for none.
private func measure(
    servers: Int, stage: Stage?, seed: UInt64 = 1, limit: Duration,
    _ body: @escaping @Sendable (RaftCluster<Raft>) async throws -> Void
) -> BenchRun {
    BenchRun(
        Scenario(RaftCluster<Raft>.self, .init(servers: servers, stage: stage), timeLimit: limit, body: body)
            .run(seed: seed))
}
