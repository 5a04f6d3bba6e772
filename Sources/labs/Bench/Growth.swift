import LabHarness

/// How fast a run goes the more servers there are: RPCs a second of one core.
struct Growth {
    /// Servers of one Raft cluster that has nothing to do.
    private static let clusters = [3, 5, 7, 15, 51]
    /// Groups of five servers with ten shards each, which twenty clients use.
    private static let groups = [1, 10, 100, 400]

    private let speedOfCluster: [Int: Double]
    private let speedOfGroups: [Int: Double]

    /// Measures all of it.
    init() {
        func speeds(_ counts: [Int], _ run: (Int) -> BenchRun) -> [Int: Double] {
            Dictionary(
                uniqueKeysWithValues: counts.map { count in
                    let median = medianRun { _ in run(count) }
                    return (count, Double(median.rpcs) / median.wall)
                })
        }
        speedOfCluster = speeds(Self.clusters) { Self.idle($0) }
        speedOfGroups = speeds(Self.groups) { useShards(of: $0) }
    }

    /// The same number of heartbeats, whatever the size.
    private static func idle(_ servers: Int) -> BenchRun {
        let time = Duration.seconds(4000 / (servers - 1))
        return measure(servers: servers, stage: nil, limit: time * 2) { cluster in
            try await cluster.checkOneLeader()
            try await cluster.sleep(for: time)
        }
    }

    var figures: [Figure] {
        Self.clusters.map {
            Figure(name: "idle cluster of \($0), RPCs", value: speedOfCluster[$0]!, unit: "RPCs/s")
        }
            + Self.groups.map {
                Figure(
                    name: "\($0) groups of 5, \(10 * $0) shards, RPCs", value: speedOfGroups[$0]!, unit: "RPCs/s")
            }
    }

    /// Both over the number of all servers.
    var plot: Plot {
        let groups = Dictionary(uniqueKeysWithValues: speedOfGroups.map { (5 * $0, $1) })
        let sizes = Set(speedOfCluster.keys).union(groups.keys).sorted()
        return Plot(
            title: "Remote calls that one core simulates in a second", xName: "servers in all", yName: "RPCs/s",
            xs: sizes,
            curves: [
                Curve(name: "one idle cluster", values: sizes.map { speedOfCluster[$0] }),
                Curve(name: "groups of five with clients", values: sizes.map { groups[$0] }),
            ], limit: .infinity)
    }
}
