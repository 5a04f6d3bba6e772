import GradePolicy
import Simulation

/// The circumstances of a finding, which matter for its `Ruling`.
package struct Circumstances: OptionSet, Sendable {
    package let rawValue: Int

    package init(rawValue: Int) { self.rawValue = rawValue }

    /// The run is already over, because the check threw or called `fail`, or could decide only afterwards.
    package static let hasEnded: Circumstances = Circumstances(rawValue: 1)
    /// An adversary has acted in this run.
    package static let underAdversary: Circumstances = Circumstances(rawValue: 2)
    /// The scenario has returned, and the cluster must recover.
    package static let inRecovery: Circumstances = Circumstances(rawValue: 4)
    /// The solution follows MIT's lab, and the test is about requests that MIT leaves undefined.
    package static let undefinedAtMIT: Circumstances = Circumstances(rawValue: 8)
}

/// The effect of a finding on its run and its test.
package enum Ruling: Sendable {
    /// The finding is not reported.
    case ignored
    /// The finding is reported, but costs no points.
    case warning
    /// The finding fails the test, but the run continues.
    case charged
    /// The finding ends the run and fails the test.
    case fatal
}

/// A run's non-fatal findings, and the numeric limits that its test has enforced.
package struct Findings {
    /// A limit in the requirement's wording, such as `30 RPCs`, and the kind of failure for exceeding it.
    package struct Bound: Hashable {
        package let text: String
        package let kind: LabFailure.Kind
        package let requirement: String?
    }

    /// Decides the effect of each finding. The harness installs its `Judge` here.
    package var ruling: (LabFailure, Circumstances) -> Ruling = { _, _ in .fatal }
    /// The current circumstances, which apply to each new finding.
    package var circumstances: Circumstances = []
    /// Whether the test's own expectations still apply under `.harmOnly`, even those that detect only a precursor.
    package var keepsExpectations: Bool = false
    /// The non-fatal findings, in order. Only the first of each kind and requirement is kept.
    package fileprivate(set) var tolerated: [LabFailure] = []
    /// The enforced limits, collected only when `labs requirements` checks them against the requirements' text.
    package var bounds: Set<Bound>?
    /// The reasons why safety checks accepted behaviour that looked unsafe. Only the first of each kind is kept.
    package fileprivate(set) var excuses: [LabFailure] = []
}

/// Ends a scenario that cannot continue after a non-fatal finding. The recovery check still runs.
package struct ScenarioEnded: Error {}

extension World {
    /// Ends the run because an invariant was violated.
    public func fail(_ failure: LabFailure) {
        if checks.excludes(failure) { return }
        simulator.stop(with: asViolation(failure))
    }

    /// Reports that an invariant is broken. This ends the run, unless the profile tolerates the finding.
    package func violate(_ failure: LabFailure) {
        let failure: LabFailure = asViolation(failure)
        if !tolerates(failure) { simulator.stop(with: failure) }
    }

    /// Marks a failure as an invariant violation, and adds the messages being handled to its evidence.
    private func asViolation(_ failure: LabFailure) -> LabFailure {
        var failure: LabFailure = failure
        failure.isOfRule = true
        failure.evidence.cause = simulator.causes.map { $0.cause ?? CauseTracker.unrecorded }
        return recorder.map { failure.showing(messages: $0.messagesBeingHandled(by: failure.nodes)) } ?? failure
    }

    /// Reports a failed check of the test. The test continues if the profile tolerates the failure.
    /// - Throws: the failure otherwise. The checks of an added test, such as a hidden one, are not tolerated.
    package func report(_ failure: LabFailure) throws(LabFailure) {
        guard tolerates(failure) else { throw failure }
    }

    /// Like `report`, for a scenario that cannot continue: `throw world.endScenario(with: failure)`.
    package func endScenario(with failure: LabFailure) -> any Error {
        tolerates(failure) ? ScenarioEnded() : failure
    }

    /// Returns whether the run may continue after a finding. If so, the finding is recorded unless it is ignored.
    private func tolerates(_ failure: LabFailure) -> Bool {
        if checks.excludes(failure), failure.isOfRule || !findings.keepsExpectations { return true }
        let ruling = findings.ruling(failure, findings.circumstances)
        if ruling == .ignored { return true }
        guard ruling != .fatal, simulator.ending == nil else { return false }
        if !findings.tolerated.contains(where: { $0.kind == failure.kind && $0.requirement == failure.requirement }) {
            var failure = dated(failure)
            failure.lastEvent = failure.lastEvent ?? now
            findings.tolerated.append(failure)
            note("\(failure.kind.rawValue) (\(failure.severity.rawValue)); the run goes on", by: MachineNames.tester)
        }
        return true
    }

    /// Reports why a safety check accepted what looked unsafe. It is a warning in every profile, and is not traced.
    @_optimize(none)
    package func noteExcuse(_ excuse: LabFailure) {
        guard !findings.excuses.contains(where: { $0.kind == excuse.kind }) else { return }
        var excuse = excuse
        excuse.isOfRule = true
        excuse.lastEvent = now
        findings.excuses.append(dated(excuse))
    }

    // MARK: - Bounds

    /// Declares a bound that the test is about to enforce. `labs requirements` checks that a requirement states it.
    /// - Parameters:
    ///   - unit: follows the number in the requirement's sentence, such as `RPCs` or `bytes`.
    ///   - kind: the failure for exceeding the bound.
    ///   - requirement: the number that this failure cites, if it names one.
    @_optimize(none)
    package func enforces(_ bound: Double, _ unit: String, _ kind: LabFailure.Kind, citing requirement: String? = nil) {
        guard findings.bounds != nil else { return }
        findings.bounds?.insert(.init(text: "\(bound.withSeparators) \(unit)", kind: kind, requirement: requirement))
    }

    /// Declares an integer bound.
    package func enforces(_ bound: Int, _ unit: String, _ kind: LabFailure.Kind, citing requirement: String? = nil) {
        enforces(Double(bound), unit, kind, citing: requirement)
    }

    /// Declares a time bound, which a requirement states as `700 ms` below a second, and otherwise as `3.5 s`.
    package func enforces(_ bound: Duration, _ kind: LabFailure.Kind, citing requirement: String? = nil) {
        let (unit, name): (Duration, String) = bound < .seconds(1) ? (.milliseconds(1), "ms") : (.seconds(1), "s")
        enforces(bound / unit, name, kind, citing: requirement)
    }
}

extension Double {
    /// For example `50,000` or `4.5`, in any locale.
    @_optimize(none)
    fileprivate var withSeparators: String {
        guard self == rounded() else { return "\((self * 1000).rounded() / 1000)" }
        let digits = Array("\(Int(self))")
        return digits.indices.map { ($0 > 0 && (digits.count - $0) % 3 == 0 ? "," : "") + String(digits[$0]) }.joined()
    }
}
