import Foundation
import LiveClients
import LiveSupport

/// Benchmarks the solution against etcd. The clusters alternate under each load, so that noise affects both equally.
struct EtcdComparison {
    private struct Scenario {
        let lab: BenchedLab
        let keys: Int
        let clients: [Int]
        let isReading: Bool
        let seconds: Int
    }

    private struct Sample {
        let result: ClientLoop.Result
        let cpuSeconds: Double
        let megabytes: Double
        let elections: Int
    }

    let rounds: Int

    /// - Parameter plot: the file for the plot, if one is wanted.
    func run(plot: String?) throws {
        report("Each cell is Quorum / etcd, the medians of \(rounds) alternating runs. Elections are totals.")
        reportRow(
            ["Load", "Ratio", "Operations/s", "p50, ms", "p99, ms", "CPU, µs/op", "Memory, MB", "Elections"],
            isHead: true)
        let scenarios = try LivePlan.all().flatMap { lab, plan in
            (plan.etcd ?? []).map {
                Scenario(
                    lab: BenchedLab(name: lab, options: $0.options ?? [:]), keys: $0.keys, clients: $0.clients,
                    isReading: $0.isReading, seconds: $0.seconds)
            }
        }
        let bars = try scenarios.flatMap { scenario in
            try scenario.lab.withCluster { ours in
                try EtcdCluster.temporary { etcd in try compare([ours, etcd], in: scenario) }
            }
        }
        let failovers = try (0..<rounds).map { _ in
            [try LivePlan.baseline().withCluster(failover), try EtcdCluster.temporary(failover)]
        }
        let ranges = [0, 1].map { system in
            let times = failovers.map { $0[system] }.sorted()
            return "\(fixed(times[0], 2)) to \(fixed(times[rounds - 1], 2)) s"
        }
        report("\nWrites resume after kill -9 of the leader: Quorum \(ranges[0]), etcd \(ranges[1]).")
        if let plot { try Data(BarChart(groups: bars).svg.utf8).save(to: plot) }
    }

    private func compare(_ clusters: [any BenchedCluster], in scenario: Scenario) throws -> [BarChart.Group] {
        for cluster in clusters { try cluster.fill(keys: scenario.keys) }
        return try scenario.clients.map { clients in
            let load = ClientLoop(clients: clients, keys: scenario.keys, readPercent: scenario.isReading ? 100 : 0)
            let runs = try (0..<rounds).map { _ in try clusters.map { try sample($0, load, scenario.seconds) } }
            func medians(_ figure: (Sample) -> Double) -> [Double] {
                clusters.indices.map { system in runs.map { figure($0[system]) }.sorted()[rounds / 2] }
            }
            func cell(_ values: [Double], _ digits: Int) -> String {
                values.map { fixed($0, digits) }.joined(separator: " / ")
            }
            let name =
                "\(scenario.isReading ? "ReadIndex GET" : "SET"), \(scenario.keys) keys, \(clients) "
                + (clients == 1 ? "client" : "clients")
            let rates = medians(\.result.rate)
            reportRow([
                name, fixed(rates[0] / rates[1], 2), cell(rates, 0),
                cell(medians { $0.result.milliseconds(percentile: 50) }, 1),
                cell(medians { $0.result.milliseconds(percentile: 99) }, 1),
                cell(medians { 1e6 * $0.cpuSeconds / Double($0.result.count) }, 0), cell(medians(\.megabytes), 0),
                cell(clusters.indices.map { system in Double(runs.map { $0[system].elections }.reduce(0, +)) }, 0),
            ])
            return BarChart.Group(name: name, values: rates)
        }
    }

    private func sample(_ cluster: any BenchedCluster, _ load: ClientLoop, _ seconds: Int) throws -> Sample {
        try Interruption.check()
        let address = cluster.addresses[try cluster.waitForLeader()]
        let elections = cluster.elections
        let cpu = cluster.cpuSeconds
        let result = try load.run(cluster.driver, at: address, for: .seconds(seconds))
        return Sample(
            result: result, cpuSeconds: cluster.cpuSeconds - cpu, megabytes: cluster.megabytes,
            elections: cluster.elections - elections)
    }

    /// The seconds from killing the leader to the first write at another server. The client retries every 100 ms.
    private func failover(_ cluster: some BenchedCluster) throws -> Double {
        try cluster.fill(keys: 1000)
        let leader = try cluster.waitForLeader()
        var load = ClientLoop(clients: 1, keys: 1000)
        load.patience = .milliseconds(100)
        let start = uptime()
        cluster.servers[leader].kill()
        let survivor = cluster.addresses[(leader + 1) % cluster.addresses.count]
        guard try retry(for: .seconds(30), { try? load.run(cluster.driver, at: survivor, requests: 1) }) != nil else {
            throw CommandError("writes did not resume within 30 s of killing a leader.")
        }
        return Double(uptime() - start) / 1e9
    }
}
