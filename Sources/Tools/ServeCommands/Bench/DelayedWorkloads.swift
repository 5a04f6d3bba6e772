import Foundation
import LiveClients

/// YCSB's workloads A, B and C with one client and uniform keys, where each message takes 25 ms: the setting that the
/// simulator's bench calls WAN.
struct DelayedWorkloads {
    private static let workloads: [(name: String, readPercent: Int)] = [("A", 50), ("B", 95), ("C", 100)]

    /// The simulator's predictions by metric name, in seconds per 1,000 requests (milliseconds per request).
    let prediction: [String: Double]

    /// Reads the file that `labs bench --lab LAB --json` writes.
    static func prediction(in path: String) throws -> [String: Double] {
        struct Figure: Decodable {
            let name: String
            let value: Double
        }
        struct File: Decodable {
            let figures: [Figure]
        }
        guard let data = FileManager.default.contents(atPath: path),
            let file = try? JSONDecoder().decode(File.self, from: data)
        else {
            throw CommandError(
                "\(path) holds no measurements; write it with labs bench --lab LAB --json FILE.", status: 2)
        }
        return Dictionary(file.figures.map { ($0.name, $0.value) }) { $1 }
    }

    func run() throws {
        report("\nMean milliseconds for a request with --delay 25ms; the simulator's prediction is in brackets.")
        reportRow(["Store"] + Self.workloads.map { "\($0.name), \($0.readPercent) % reads" }, isHead: true)
        for (lab, store) in try LivePlan.all().flatMap({ lab, plan in (plan.ycsb ?? []).map { (lab, $0) } }) {
            let options = store.options ?? [:]
            let cells = try BenchedLab(name: lab, options: options, delay: .milliseconds(25)).withCluster {
                cluster in
                // The clerk finds the leader before the clock starts.
                try cluster.run(ClientLoop(clients: 1, keys: 1000), requests: 5)
                return try Self.workloads.map { name, readPercent in
                    try Interruption.check()
                    let result = try cluster.run(
                        ClientLoop(clients: 1, keys: 1000, readPercent: readPercent), requests: 60)
                    let predicted = store.simulated.flatMap { prediction["\(name), uniform, WAN, \($0)"] }
                    return fixed(1000 / result.rate, 1) + (predicted.map { " (\(fixed($0, 1)))" } ?? "")
                }
            }
            reportRow([lab + options.map { " \($0) \($1)" }.sorted().joined()] + cells)
        }
    }
}
