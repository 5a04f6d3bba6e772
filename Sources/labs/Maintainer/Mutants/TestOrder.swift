import Foundation

/// The behaviour of a test when no mutant is active.
struct SurveyedTest {
    let name: String
    /// The remote calls of an average run: what it costs, on any machine.
    let rpcs: Int
    /// A byte for each mutant, by its number.
    let marks: Data

    /// Whether it runs the statement that a mutant changes.
    func reaches(_ mutant: Mutant) -> Bool { marks[mutant.id] != 0 }
}

/// Orders tests so that cheap ones that have killed nearby mutants run first. The order affects the running time
/// and which test is reported as the killer, but not whether a mutant is killed.
struct TestOrder {
    /// The start-up cost of a run, measured in calls.
    private static let setUp = 100

    /// For a part of the source, how many of its mutants each test has killed.
    private var kills: [String: [String: Int]] = [:]

    mutating func note(_ test: String, killed mutant: Mutant) {
        for (part, _) in Self.parts(around: mutant) { kills[part, default: [:]][test, default: 0] += 1 }
    }

    func sorted(_ tests: [SurveyedTest], for mutant: Mutant) -> [String] {
        let near = Self.parts(around: mutant).map { (kills: kills[$0.part] ?? [:], weight: $0.weight) }
        let prices = tests.map { test in
            let promise = near.reduce(1) { $0 + $1.weight * $1.kills[test.name, default: 0] }
            return (price: Double(test.rpcs + Self.setUp) / Double(promise), name: test.name)
        }
        return prices.sorted(by: <).map(\.name)
    }

    /// The scopes that contain a mutant, each with the weight of a kill in that scope.
    private static func parts(around mutant: Mutant) -> [(part: String, weight: Int)] {
        [(mutant.identity, 1_000_000), (mutant.place, 100), (mutant.function, 10), (mutant.file, 1)]
    }
}
