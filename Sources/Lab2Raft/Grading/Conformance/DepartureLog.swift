import Foundation
import Harness
import RunRecord

/// A step that has departed from a rule.
struct ObservedDeparture {
    let rule: RuleWording
    let fact: String
    let place: DepartureLog.Place
    let scope: StepScope

    /// Some rules are taught in two steps, and count as two.
    var ruleName: String { "\(rule.lesson.step) \(rule.text)" }

    /// The rules on terms and heartbeats also apply to steps that concern the log.
    var concernsElections: Bool { scope.entries == nil || Stage.election.includes(rule.lesson) }

    func concerns(_ index: Int) -> Bool { scope.entries?.contains(index) == true }
}

/// Applies rules to the steps of one group, and keeps the departures.
final class DepartureLog {
    /// Where and when a step happened.
    struct Place {
        let server: Int
        var peer: Int?
        let time: VirtualTime
        let scope: () -> StepScope
        let details: () -> [String]
    }

    private let names: [String]
    /// The last stage whose rules apply. Only `labs compare` leaves any out.
    private let lastStage: Stage = Stage(reachedIn: ProcessInfo.processInfo.environment[Conformance.partVariable])
    private var found: [ObservedDeparture] = []
    /// The names for want of which a rule was skipped.
    var missing: Set<PaperName> = []

    init(names: [String]) { self.names = names }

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
        found.append(ObservedDeparture(rule: rule, fact: fact, place: place, scope: place.scope()))
        return false
    }

    /// One for each rule. If the run has failed, only those that its record connects with the failure.
    func departures(with links: FailureLinks?) -> [Departure] {
        let all: [ObservedDeparture] = found.sorted { $0.place.time < $1.place.time }
        guard let links else { return firstOfEachRule(all).map { departure($0, isPrime: false) } }
        let possible: [ObservedDeparture] = all.filter(links.isPossible)
        // The run has got over these before.
        let habits: [String] = firstOfEachRule(possible).filter { !links.isLinked($0) }.map(\.ruleName)
        func isPrime(_ step: ObservedDeparture) -> Bool {
            links.isDelay ? !habits.contains(step.ruleName) : links.isInFailingStep(step)
        }
        let linked: [ObservedDeparture] = possible.filter {
            links.isLinked($0) && (isPrime($0) || !links.isDelay || !$0.rule.isOftenHarmless)
        }
        return firstOfEachRule(linked.filter(isPrime) + linked).map { departure($0, isPrime: isPrime($0)) }
    }

    private func firstOfEachRule(_ steps: [ObservedDeparture]) -> [ObservedDeparture] {
        var seen: Set<String> = []
        return steps.filter { seen.insert($0.ruleName).inserted }
    }

    /// - Parameter isPrime: whether it is shown before those that came earlier.
    private func departure(_ step: ObservedDeparture, isPrime: Bool) -> Departure {
        let (rule, place): (RuleWording, Place) = (step.rule, step.place)
        return Departure(
            time: place.time.nanoseconds, machine: names[place.server],
            fact: "At \(place.time), \(names[place.server]) \(step.fact) (\(rule.source)).", rule: rule.text,
            details: place.details(), isInvolved: isPrime, lesson: rule.lesson, isOmission: rule.isOmission)
    }

    /// A sentence about the rules that were skipped, if any.
    var gap: String? {
        let list: [String] = PaperName.allCases.filter(missing.contains).map(\.rawValue)
        return list.isEmpty
            ? nil
            : "The rules that need these missing or unreadable names of the paper: \(list.joined(separator: ", "))."
    }
}
