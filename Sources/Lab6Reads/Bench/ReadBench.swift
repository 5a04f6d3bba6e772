import Foundation
import Lab6Reads
import LabHarness
import LabKit

/// The cost of a get in each mode.
package final class Lab6ReadsBenchmark: Benchmark {
    static func run() throws -> BenchResult {
        BenchResult(figures: try readCosts(), isPrinted: true)
    }
}

/// `labs bench --lab Lab6`: prints the cost of a get in each mode, next to its lower bound.
/// - Returns: the printed costs.
func readCosts() throws -> [Figure] {
    let columns = ["messages", "round trips", "entries", "saves"]
    print(row("cost per get, of minimum:", columns.map { $0 }))
    return try [3, 5].flatMap { servers in
        print("\n\(servers) servers")
        let gets = ReadMode.allCases.map { ($0, 1) } + [(.readIndex, 10), (.readIndex, 100)]
        return try gets.flatMap { mode, count in
            let name = mode.rawValue + (count == 1 ? "" : ", \(count) at once")
            let cost = try measure(mode, servers, count).values
            let least = mode.cost(servers: servers, reads: count).values
            print(row(name, zip(cost, least).map { "\(brief($0)) of \(brief($1))" }))
            return zip(columns, zip(cost, least)).map { column, values in
                Figure(name: "\(name), \(servers) servers", value: values.0, unit: column, least: values.1)
            }
        }
    }
}

private func row(_ name: String, _ cells: [String]) -> String {
    cells.reduce(name.fitted(to: 26)) { $0 + $1.rightAligned(in: 16, gap: 1) }
}

private func brief(_ value: Double) -> String { value.formatted(.number.precision(.fractionLength(0...2))) }

/// Measures one mode in a cluster of its own.
private func measure(_ mode: ReadMode, _ servers: Int, _ count: Int) throws -> ReadCost {
    let measured = Measured()
    let result = Scenario(
        ReadCluster<ReadServer, Lab6Reads.Clerk>.self, .init(servers: servers), timeLimit: .seconds(60)
    ) { cluster in
        try await cluster.makeClient().put("x", "1")
        measured.cost = try await cluster.measure(mode, reads: count)
    }
    .run(seed: 1)
    guard let cost = measured.cost else {
        throw CommandError(
            "gets by \(mode.rawValue) cannot be measured: \(result.failure?.message ?? "the run ended").", status: 1)
    }
    return cost
}

/// A scenario's measurements. Only the run's thread uses them.
private final class Measured: @unchecked Sendable {
    var cost: ReadCost?
}

extension ReadCost {
    /// The values in column order. Entries and saves are totals over all gets.
    fileprivate var values: [Double] { [messages, roundTrips, Double(entries), Double(saves)] }
}
