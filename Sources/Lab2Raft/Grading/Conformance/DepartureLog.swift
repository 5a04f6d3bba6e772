import Foundation
import Harness
import RunRecord

/// Applies rules to the steps of one group, and keeps each server's first departure from each rule.
final class DepartureLog {
    /// Where and when a step happened.
    struct Place {
        let server: Int
        var peer: Int?
        let time: VirtualTime
        let details: () -> [String]
    }

    private let names: [String]
    private let numbers: [Int]
    /// The last stage whose rules apply. Only `labs compare` leaves any out.
    private let lastStage: Stage = Stage(reachedIn: ProcessInfo.processInfo.environment[Conformance.partVariable])
    private var found: [(rule: RuleWording, fact: String, place: Place)] = []
    /// The names for want of which a rule was skipped.
    var missing: Set<PaperName> = []
    var hasRestarts: Bool = false

    init(names: [String], numbers: [Int]) {
        self.names = names
        self.numbers = numbers
    }

    /// The first rule that a step departs from. The later ones would mostly describe the same mistake.
    func firstDeparture<Step>(of step: Step, from rules: [PaperRule<Step>]) -> (rule: RuleWording, fact: String)? {
        for rule in rules where lastStage.includes(rule.wording(step).lesson) {
            do {
                if let fact = try rule.departure(step) { return (rule.wording(step), fact) }
            } catch {
                if let name = error as? PaperName { missing.insert(name) }
            }
        }
        return nil
    }

    /// - Returns: whether the step follows the rules.
    @discardableResult
    func check<Step>(_ step: Step, against rules: [PaperRule<Step>], at place: Place) -> Bool {
        guard let (rule, fact) = firstDeparture(of: step, from: rules) else { return true }
        if !found.contains(where: { $0.place.server == place.server && $0.rule == rule }) {
            found.append((rule, fact, place))
        }
        return false
    }

    /// Those that can have led to a failure, or all if there is none.
    func departures(before failure: LabFailure?) -> [Departure] {
        found.filter { rule, _, place in failure.map { canExplain($0, rule, place) } ?? true }.map {
            rule, fact, place in
            Departure(
                time: place.time.nanoseconds, machine: names[place.server],
                fact: "At \(place.time), \(names[place.server]) \(fact) (\(rule.source)).", rule: rule.text,
                details: place.details(),
                isInvolved: [place.server, place.peer ?? place.server].contains {
                    failure?.nodes.contains(numbers[$0]) == true
                }, lesson: rule.lesson, isOmission: rule.isOmission)
        }
    }

    private func canExplain(_ failure: LabFailure, _ rule: RuleWording, _ place: Place) -> Bool {
        let end: Double =
            failure.severity == .liveness ? failure.virtualTime : failure.lastEvent?.seconds ?? failure.virtualTime
        if place.time.seconds > end || place.time.seconds == end && rule.invariants.contains(failure.kind) {
            return false
        }
        switch rule.purpose {
        case .safety: return true
        case .progress: return failure.severity != .safety
        case .durability: return hasRestarts || failure.kind == .notDurable
        }
    }

    /// A sentence about the rules that were skipped, if any.
    var gap: String? {
        let list: [String] = PaperName.allCases.filter(missing.contains).map(\.rawValue)
        return list.isEmpty
            ? nil
            : "The rules that need these missing or unreadable names of the paper: \(list.joined(separator: ", "))."
    }
}
