/// A lab's requirements, and how each grading profile scores its tests.
package struct Rubric: Codable, Sendable {
    /// The lab's folder, such as `Lab2Raft`.
    package let lab: String
    package let requirements: [Requirement]
    /// The tests that MIT's tester has too.
    package let mitTests: [String]
    /// The numbers of the advisory requirements, which some published design violates. A violation is only a
    /// warning in the standard profile, and in the mit profile unless MIT's tester checks it.
    package let advice: [String]
    /// What tests must see, by the label of their part, such as `3B`. An entry with a test's name overrides its part's.
    private let work: [String: Work?]
    /// The rubrics of earlier labs whose requirements also apply to this lab, with direct dependencies first.
    package let buildsOn: [Rubric]

    package init(
        lab: String, buildsOn: [Rubric], requirements: [Requirement], mitTests: [String] = [],
        advice: [String] = [],
        work: [String: Work?] = [:]
    ) {
        self.lab = lab
        self.buildsOn = buildsOn
        self.requirements = requirements
        self.mitTests = mitTests
        self.advice = advice
        self.work = work
    }

    /// This rubric's requirements, followed by the inherited ones.
    package var allRequirements: [Requirement] { requirements + buildsOn.flatMap(\.allRequirements) }

    /// The test's position when tests are sorted by requirement. Nil if the test does not belong to this lab.
    package func position(of test: TestName) -> Int? {
        guard requirements.contains(where: { $0.part == test.part }) else { return nil }
        return requirements.flatMap(\.tests).firstIndex(where: test.matches)
    }

    /// What one of the test's runs must show for it to earn points; nil if it only has to pass.
    package func work(of test: TestName) -> Work? {
        guard position(of: test) != nil, let part = test.part else { return nil }
        return work[String(test.method)] ?? work[String(part)] ?? nil
    }

    package func isMITs(_ test: TestName) -> Bool {
        position(of: test) != nil && mitTests.contains(where: test.matches)
    }

    /// What a test is worth. Every profile has the tests that the rubric does not list.
    /// - Parameter declared: the points in its source.
    /// - Returns: nil if the profile does not have the test.
    package func points(of test: TestName, declared: Int, in profile: Profile) -> Int? {
        profile == .mit && position(of: test) != nil && !isMITs(test) ? nil : declared
    }

    /// The requirement to cite when a test has this kind of failure. A requirement that lists the test is preferred to
    /// a general one.
    /// - Parameter isInvariantViolation: whether an invariant found it. If so, a general requirement comes first.
    package func requirement(brokenBy kind: String, in test: TestName, isInvariantViolation: Bool) -> Requirement? {
        let candidates = allRequirements.filter { $0.kinds.contains(kind) }
        let own = position(of: test) == nil ? [] : requirements.filter { $0.kinds.contains(kind) }
        let named = own.filter { ($0.tests + $0.alsoIn).contains(where: test.matches) }
        let general = (named + candidates).first(where: \.isGeneral)
        return isInvariantViolation ? general ?? named.first : named.first ?? general
    }
}
