/// Decides which findings of a run end it, which one fails the test, and which are only warnings.
package struct Judge: Sendable {
    /// Ends a run at its first finding. Measurements and the kit's own tests use it.
    package static let strict: Judge = Judge(test: "", rubric: .kit, profile: .strict)

    /// `Target.Class/method`.
    let name: String
    private let test: TestName
    private let rubric: Rubric
    private let profile: Profile
    /// Where the test comes in its lab. Nil for a test that somebody has added, such as a hidden test.
    let position: Int?
    /// A kind of finding that ends the run even so, for the tools that look at how it came about.
    var target: LabFailure.Kind?

    /// - Parameter test: `Target.Class/method`.
    package init(test: String, rubric: Rubric, profile: Profile) {
        (name, self.test, self.rubric, self.profile) = (test, TestName(test), rubric, profile)
        position = rubric.position(of: self.test)
    }

    var isMITs: Bool { rubric.isMITs(test) }
    var revision: Revision { profile.revision }

    /// Whether the run goes on after a finding.
    func tolerates(_ finding: LabFailure) -> Bool {
        guard profile.name != .strict, finding.kind != target else { return false }
        // What an added test checks for itself always fails it.
        guard position != nil else { return finding.isOfRule && finding.severity.isSlip }
        return finding.severity.isSlip || isExcused(finding)
    }

    /// Whether a failure of liveness does not count, provided that MIT's tester does not check it.
    func isExcused(_ finding: LabFailure) -> Bool {
        profile.name == .mit && finding.severity == .liveness && !finding.isOfConduct && isMITs
    }

    /// - Parameters:
    ///   - ending: the failure that ended the run, if one did.
    ///   - tolerated: the findings that the run went on after.
    /// - Returns: the most serious finding that fails the test, and all the others.
    func verdict(ending: LabFailure?, tolerated: [LabFailure]) -> (failure: Finding?, warnings: [Finding]) {
        var others = tolerated.map(cite)
        if let ending { return (cite(ending), others) }
        let charged = others.indices.filter { index in
            let citation = others[index].citation
            return citation.severity.isSlip
                && citation.requirement.map { rubric.charges($0, in: test, profile: profile) } == true
        }
        let worst = charged.min { others[$0].citation < others[$1].citation }
        return (worst.map { others.remove(at: $0) }, others)
    }

    /// Finds the requirement that a failure breaks.
    func cite(_ failure: LabFailure) -> Finding {
        let requirement =
            failure.requirement.flatMap { number in rubric.allRequirements.first { $0.number == number } }
            ?? rubric.requirement(brokenBy: failure.kind.rawValue, in: test, isOfInvariant: failure.isOfRule)
        return Finding(failure, breaking: requirement)
    }
}

/// A failure with the requirement that it breaks.
package struct Finding: Sendable {
    package let failure: LabFailure
    package let citation: Citation

    init(_ failure: LabFailure, _ citation: Citation) {
        (self.failure, self.citation) = (failure, citation)
    }

    init(_ failure: LabFailure, breaking requirement: Requirement?) {
        self.init(
            failure,
            Citation(
                kind: failure.kind.rawValue, severity: failure.severity, requirement: requirement?.number,
                sentence: requirement?.sentence))
    }
}
