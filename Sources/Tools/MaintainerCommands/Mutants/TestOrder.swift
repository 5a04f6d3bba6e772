import Foundation

/// The behaviour of a test when no mutant is active.
struct SurveyedTest {
    let name: String
    /// The RPCs of an average run: a measure of cost that is the same on every machine.
    let rpcs: Int
    /// One byte per mutant ID, nonzero if the test executed the mutated statement.
    let marks: Data

    /// Whether it runs the statement that a mutant changes.
    func reaches(_ mutant: Mutant) -> Bool { marks[mutant.id] != 0 }
}

/// Orders tests so that cheap ones that have killed nearby mutants run first. The order affects the running time
/// and which test is reported as the killer, but not whether a mutant is killed.
struct TestOrder {
    /// The start-up cost of a run, measured in calls.
    private static let setUp = 100

    /// For each scope, how many of its mutants each test has killed.
    private var kills: [String: [String: Int]] = [:]

    mutating func note(_ test: String, killed mutant: Mutant) {
        for (scope, _) in Self.scopes(around: mutant) { kills[scope, default: [:]][test, default: 0] += 1 }
    }

    func sorted(_ tests: [SurveyedTest], for mutant: Mutant) -> [String] {
        let near = Self.scopes(around: mutant).map { (kills: kills[$0.scope] ?? [:], weight: $0.weight) }
        let costs = tests.map { test in
            let likelihood = near.reduce(1) { $0 + $1.weight * $1.kills[test.name, default: 0] }
            return (cost: Double(test.rpcs + Self.setUp) / Double(likelihood), name: test.name)
        }
        return costs.sorted(by: <).map(\.name)
    }

    /// The scopes that contain a mutant, each with the weight of a kill in that scope.
    private static func scopes(around mutant: Mutant) -> [(scope: String, weight: Int)] {
        [(mutant.identity, 1_000_000), (mutant.place, 100), (mutant.function, 10), (mutant.file, 1)]
    }
}
