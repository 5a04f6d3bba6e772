import Foundation
import LiveClients
import LiveSupport

/// `labs bench-live`: measures real clusters of the solution.
func benchLive(_ arguments: inout Arguments) throws -> Int32 {
    let rounds = try arguments.number("--rounds", in: 1...99) ?? 3
    let writes = try arguments.number("--writes", in: 1000...100_000_000) ?? 1_000_000
    let prediction = try arguments.option("--prediction").map(DelayedWorkloads.prediction(in:)) ?? [:]
    let plot = try arguments.option("--svg")
    let all = ["etcd", "steady", "ycsb"]
    let named = try arguments.rest()
    if let unknown = named.first(where: { !all.contains($0) }) {
        throw CommandError("there is no part '\(unknown)'; write \(all.joined(separator: " or ")).", status: 2)
    }
    let parts = named.isEmpty ? all : named
    if parts.contains("etcd") { try Programs.require(["etcd"]) }
    Interruption.watch()
    try explainingLiveErrors(status: 1) {
        if parts.contains("etcd") { try EtcdComparison(rounds: rounds).run(plot: plot) }
        if parts.contains("steady") { try measureSteadiness(writes: writes) }
        if parts.contains("ycsb") { try DelayedWorkloads(prediction: prediction).run() }
    }
    return 0
}

/// A lab with options, as the benchmark serves it.
struct BenchedLab {
    let name: String
    var options: [String: String] = [:]
    var delay: Duration = .zero

    func withCluster<Result>(_ body: (LocalCluster) throws -> Result) throws -> Result {
        let lab = try ServedLab(named: name)
        var settings = ServerSettings(lab: name, options: lab.defaults.merging(options) { $1 })
        // A slow request should show in the percentiles, not end the benchmark.
        settings.delay = delay
        settings.timeout = .seconds(15)
        return try LocalCluster.temporary(program: ServerProgram.prepare(lab), settings: settings, body)
    }
}

/// Prints one row of a Markdown table.
func reportRow(_ cells: [String], isHead: Bool = false) {
    let row = "| " + cells.joined(separator: " | ") + " |"
    report(isHead ? "\n\(row)\n" + String(repeating: "|---", count: cells.count) + "|" : row)
}

func fixed(_ value: Double, _ digits: Int) -> String { String(format: "%.\(digits)f", value) }

/// Shows whether memory and disk use grow with the number of writes. Compaction makes a journal's size fluctuate, so
/// each row reports the maximum of several samples.
private func measureSteadiness(writes: Int) throws {
    reportRow(["Writes to 1,000 keys", "Largest server, MB", "Largest journal, MB"], isHead: true)
    let rows = 5
    let samples = 20
    try LivePlan.baseline().withCluster { cluster in
        for row in 1...rows {
            var memory = 0.0
            var disk = 0
            for _ in 0..<samples {
                try Interruption.check()
                try cluster.run(ClientLoop(clients: 64, keys: 1000), requests: writes / rows / samples)
                memory = max(memory, cluster.megabytes)
                for id in cluster.servers.indices {
                    let journal = "\(cluster.settings.dataDirectory)/S\(id)/journal"
                    disk = max(disk, try FileManager.default.attributesOfItem(atPath: journal)[.size] as? Int ?? 0)
                }
            }
            reportRow([
                "\(writes / rows / samples * samples * row)", fixed(memory, 1), fixed(Double(disk) / 1_048_576, 1),
            ])
        }
    }
}
