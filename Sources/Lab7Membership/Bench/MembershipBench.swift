import Foundation
import LabHarness
import LabKit

/// Compares the fault tolerance of majority quorums and hierarchical quorums.
package final class Lab7MembershipBenchmark: Benchmark {
    static func run() throws -> BenchResult {
        BenchResult(figures: availability(), isPrinted: true)
    }
}

/// `labs bench --lab Lab7`: prints which failures nine servers in three data centres survive with majority quorums and
/// with hierarchical quorums. All sets of servers are tried, so that the figures are exact.
/// - Returns: the printed values, as figures.
func availability() -> [Figure] {
    let centres = [[0, 1, 2], [3, 4, 5], [6, 7, 8]]
    let shapes = [
        ("majority of nine", Availability(of: .majority(Array(0..<9)), in: centres)),
        ("two of three in two of three", Availability(of: .most(centres.map { .majority($0) }), in: centres)),
    ]
    print(row("servers lost:", (3...6).map(String.init)))
    var figures = shapes.flatMap { name, shape in
        let ways = (3...6).map { ($0, shape.ways(toLose: $0)) }
        print(row(name, ways.map { "\($1.survived) of \($1.all)" }))
        return ways.map {
            Figure(name: "\(name), \($0) servers lost", value: Double($1.survived), unit: "of \($1.all) ways")
        }
    }
    print("\nThe probability of having no quorum, given the probabilities that a server and a data centre are down:")
    print(row("servers, data centres", shapes.map(\.0), width: 30))
    for (server, centre) in [(0.05, 0), (0.1, 0), (0.01, 0.01), (0.05, 0.01), (0.1, 0.01), (0.05, 0.05), (0.1, 0.1)] {
        let values = shapes.map { $1.unavailability(server: server, centre: centre) }
        let place = "\(percent(server)), \(percent(centre))"
        print(row(place, values.map { String(format: "%.6f", $0) }, width: 30))
        figures += zip(shapes, values).map { shape, value in
            Figure(name: "\(shape.0), \(place) down", value: value, unit: "probability of no quorum")
        }
    }
    return figures
}

private func row(_ name: String, _ cells: [String], width: Int = 14) -> String {
    cells.reduce(name.fitted(to: 30)) { $0 + $1.rightAligned(in: width, gap: 2) }
}

private func percent(_ probability: Double) -> String { probability.formatted(.percent) }
