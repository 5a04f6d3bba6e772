import Foundation
import StudentCommands

enum SearchMethod: String, CaseIterable {
    /// Runs the lab's `randomTests` with successive seeds.
    case random
    case adversary

    var title: String { self == .random ? "chaos and churn tests" : rawValue }

    /// - Parameter list: names with commas between them; nil for all.
    static func all(named list: String?) throws -> [SearchMethod] {
        try list?.split(separator: ",").map { name in
            guard let method = SearchMethod(rawValue: String(name)) else {
                throw CommandError("\(name) is not a method: write random or adversary.", status: 2)
            }
            return method
        } ?? allCases
    }
}

/// What the methods found in one variant.
struct SearchResult: Codable {
    struct Find: Codable {
        let kind: String
        let test: String
        let seed: UInt64
        /// Processor time.
        let seconds: Double
    }

    let name: String
    let lab: String
    /// The processor seconds for each method.
    let budget: Int
    /// Keyed by search method. A method that found no violation has no entry.
    private(set) var finds: [String: Find] = [:]

    mutating func search(with method: SearchMethod, in planted: Planter.Planted) throws {
        let grader = Grader(bundle: planted.program.path, lab: lab)
        let names = try CourseLab.all().filter { $0.number == lab }.flatMap(\.randomTests)
        let tests =
            try method == .random
            ? grader.listedTests().filter { test in names.contains { test.hasSuffix("/\($0)") } } : grader.searchTests()
        guard !tests.isEmpty else { throw CommandError("\(lab) has no tests for the method \(method).", status: 2) }
        let explorer = Explorer(
            tests: tests, in: grader.bundle, environment: planted.environment)
        let progress = try explorer.search { [budget] in !$0.violations.isEmpty || $0.processorTime >= Double(budget) }
        guard progress.processorTime <= Double(budget) else { return }
        finds[method.rawValue] = progress.violations.first.map {
            Find(kind: $0.failure.rule, test: $0.test, seed: $0.experiment.seed, seconds: progress.processorTime)
        }
    }

    var row: String {
        let found = SearchMethod.allCases.compactMap { method in
            finds[method.rawValue].map { "\(method) \(String(format: "%.2f", $0.seconds)) s (\($0.kind))" }
        }
        return "\(lab) \(name): \(found.isEmpty ? "nothing found" : found.joined(separator: ", "))"
    }
}
