import KitSupport

/// Decides which findings of a run end it, which one fails the test, and which are only warnings.
package struct Judge: Sendable {
    /// Ends a run at its first finding. Measurements and the kit's own tests use it.
    package static let strict: Judge = Judge(test: "", rubric: .kit, profile: .strict)

    /// `Target.Class/method`.
    package let name: String
    private let test: TestName
    private let rubric: Rubric
    private let profile: Profile
    /// The test's position in its lab. Nil for an added test, such as a hidden one.
    package let position: Int?
    /// A kind of finding to treat as fatal, so that `labs shrink` can examine a non-fatal one.
    package var target: LabFailure.Kind?
    /// The numbers of the requirements that an added test says that it is about.
    package var namedRequirements: [String] = []
    /// Whether the test belongs to another package, and so to no course.
    package var isOutsideKit: Bool = false

    /// - Parameter test: `Target.Class/method`.
    package init(test: String, rubric: Rubric, profile: Profile) {
        name = test
        self.test = TestName(test)
        self.rubric = rubric
        self.profile = profile
        position = rubric.position(of: self.test)
    }

    package var isMITs: Bool { rubric.isMITs(test) }
    /// False for `labs play` and for measurements.
    var isTest: Bool { test.method.hasPrefix("test") }
    /// Whether this is an added test, such as a hidden one.
    package var isAdded: Bool { position == nil && isTest }

    /// What one of the test's runs must show for it to earn points. MIT's tester demands no such thing.
    package var work: Work? { profile != .mit ? rubric.work(of: test) : nil }

    /// The requirements that the test is about.
    private var ownRequirements: [Requirement] {
        guard position == nil else { return rubric.requirements.filter { $0.tests.contains(where: test.matches) } }
        return rubric.allRequirements.filter { namedRequirements.contains($0.number) }
    }

    /// The kinds of safety violation that the test is about.
    var ownKinds: Set<String> { Set(ownRequirements.filter { $0.severity == .safety }.flatMap(\.kinds)) }

    /// What is wrong with `namedRequirements`, if anything.
    package var mistakeInNames: String? {
        let known: [String] = rubric.allRequirements.filter { $0.severity == .safety }.map(\.number)
        return namedRequirements.first { !known.contains($0) }.map {
            "\($0.debugDescription) is not the number of a safety requirement in this lab's TESTS.md."
        }
    }

    /// Decides the effect of a finding. A table in MAINTAINING.md summarises this and `cost(ofPrecursor:)`.
    func ruling(on finding: LabFailure, in circumstances: Circumstances) -> Ruling {
        // A stall that MIT's tester might miss, because it checks progress less often and has no recovery phase.
        let isBeyondMIT = profile == .mit && isMITs && finding.severity == .liveness && !finding.isMisbehaviour
        if circumstances.contains(.hasEnded) {
            return isBeyondMIT && circumstances.contains(.inRecovery) ? .warning : .fatal
        }
        // An adversary makes any bound on time or cost meaningless.
        if circumstances.contains(.underAdversary), finding.severity != .safety { return .ignored }
        if profile == .strict || finding.kind == target { return .fatal }
        // An added test's own checks are always fatal.
        if position == nil { return finding.isOfRule && finding.severity.isSlip ? .warning : .fatal }
        guard finding.severity.isSlip else { return isBeyondMIT ? .warning : .fatal }

        let number = cite(finding).citation.requirement
        guard let requirement = rubric.requirements.first(where: { $0.number == number }) else { return .warning }
        let heedsAdvice: Bool = profile != .mit || !requirement.isMITs
        let isAdvice = heedsAdvice && rubric.advice.contains(requirement.number)
        let isAboutIt = requirement.tests.contains(where: test.matches)
        return isAboutIt && !isAdvice || profile == .mit && requirement.isMITs && isMITs ? .charged : .warning
    }

    /// `ruling(on:in:)` for one run. A loop can repeat a slip at every step, and finding its requirement is slow.
    func rememberingRulings() -> (LabFailure, Circumstances) -> Ruling {
        var known: [(finding: LabFailure, circumstances: Circumstances, ruling: Ruling)] = []
        return { new, circumstances in
            for (old, oldCircumstances, ruling) in known
            where (old.kind, old.severity, old.requirement, old.isOfRule, oldCircumstances)
                == (new.kind, new.severity, new.requirement, new.isOfRule, circumstances)
            { return ruling }
            let ruling: Ruling = ruling(on: new, in: circumstances)
            known.append((new, circumstances, ruling))
            return ruling
        }
    }

    /// The penalty for a precursor, such as a forgotten vote, if the rest of the test passes.
    /// - Returns: nil if the test does not continue after this finding.
    func cost(ofPrecursor finding: LabFailure) -> PrecursorCost? {
        guard profile != .strict, !isOutsideKit, finding.kind.isPrecursor,
            finding.isOfRule
        else { return nil }
        if profile == .mit { return .warning }
        // To break a specific requirement is also to break the general one for that kind.
        let numbers: [String?] = [finding, finding.citing(nil)].map { cite($0).citation.requirement }
        return ownRequirements.contains { numbers.contains($0.number) } ? .capAndPoints : .cap
    }

    /// - Parameters:
    ///   - ending: the fatal finding, if there was one.
    ///   - tolerated: the findings that did not end the run.
    /// - Returns: the most serious finding that fails the test, and all the others.
    package func verdict(ending: LabFailure?, tolerated: [LabFailure]) -> (failure: Finding?, warnings: [Finding]) {
        var others = tolerated.map(cite)
        if let ending { return (cite(ending), others) }
        let charged = others.indices.filter { ruling(on: others[$0].failure, in: []) == .charged }
        let worst = charged.min { others[$0].citation < others[$1].citation }
        return (worst.map { others.remove(at: $0) }, others)
    }

    /// Whether a citation is of a general requirement, although narrower ones cover that kind of failure.
    package func isUnspecific(_ citation: Citation) -> Bool {
        let all: [Requirement] = rubric.allRequirements.filter { $0.kinds.contains(citation.kind) }
        return all.contains { $0.number == citation.requirement && $0.isGeneral } && all.contains { !$0.isGeneral }
    }

    /// Judges a failure that ends the process. An earlier safety violation of its run must still cap the score.
    package func cite(crash: LabFailure, after earlier: LabFailure?) -> Finding {
        guard let cause = earlier.map(cite)?.citation, cause.severity == .safety else { return cite(crash) }
        return Finding(
            crash,
            Citation(
                kind: crash.kind.rawValue, severity: .safety, requirement: cause.requirement, sentence: cause.sentence))
    }

    /// Finds the requirement that a failure breaks.
    package func cite(_ failure: LabFailure) -> Finding {
        if failure.kind == .notJudged { return Finding(failure, breaking: nil) }
        if isAdded, failure.kind == .testError, failure.requirement == nil { return Finding(failure, breaking: nil) }
        // An assertion has no requirement of its own, and neither has a kind that the test made up.
        let isOwn: Bool =
            failure.kind == .assertionFailed
            || !failure.isOfRule && !rubric.allRequirements.contains { $0.kinds.contains(failure.kind.rawValue) }
        let named: String? = failure.requirement ?? (isOwn ? namedRequirements.first : nil)
        let requirement =
            named.flatMap { number in rubric.allRequirements.first { $0.number == number } }
            ?? rubric.requirement(brokenBy: failure.kind.rawValue, in: test, isInvariantViolation: failure.isOfRule)
        // A precursor is a mistake whatever the requests are.
        let isOnlyOurs: Bool =
            MITsLab4.leavesUndefined(test: name) && !failure.kind.isPrecursor
            || failure.severity == .liveness && MITsLab4.lacks(requirement: requirement?.number, isTestOfMIT: isMITs)
        return Finding(failure, breaking: requirement, as: isOnlyOurs ? .convention : failure.severity)
    }
}

extension LabFailure.Kind {
    /// One of XCTest's assertions failed.
    package static let assertionFailed: Self = Self(rawValue: "assertionFailed")
}
