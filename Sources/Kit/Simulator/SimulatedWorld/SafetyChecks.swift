/// Which violations of safety end a run.
package enum SafetyChecks: Sendable {
    /// Harm and its precursors. Every graded run begins with these.
    case all
    /// Only harm, so that a run can show what a mistake leads to. Findings of other severities are not affected.
    case harmOnly

    /// Whether the check for a failure is switched off.
    package func excludes(_ failure: LabFailure) -> Bool { self == .harmOnly && failure.kind.isPrecursor }

    /// Throws a failure, unless its check is switched off.
    ///
    /// A checker uses it wherever a precursor would skip a check for harm, or a record that such a check needs.
    package func raise(_ failure: LabFailure) throws(LabFailure) {
        if !excludes(failure) { throw failure }
    }
}
