/// What the runs of one test showed, as far as the score depends on it. Their order does not matter.
package struct Tally: Codable, Equatable, Sendable {
    /// The runs without a failure.
    package private(set) var passed: Int
    /// The failed runs that still count towards the points, because they showed only a harmless precursor.
    package private(set) var kept: Int
    /// The other failed runs.
    package private(set) var lost: Int
    /// The runs that the kit could not follow to their end. They neither earn nor lose points.
    package private(set) var notJudged: Int
    /// The most serious failure.
    package private(set) var failure: Citation?
    /// The most serious finding that cost a run its points.
    package private(set) var cause: Citation?
    /// The kinds of harm that followed a precursor.
    package private(set) var laterHarm: Set<String>
    /// For each `Work.absence`, how many of the runs that count towards the points reported it.
    private var absences: [String: Int]

    package init(
        passed: Int = 0, kept: Int = 0, lost: Int = 0, notJudged: Int = 0, failure: Citation? = nil,
        cause: Citation? = nil, laterHarm: Set<String> = [], absences: [String: Int] = [:]
    ) {
        self.absences = absences
        self.passed = passed
        self.kept = kept
        self.lost = lost
        self.notJudged = notJudged
        self.failure = failure
        self.cause = lost > 0 ? cause ?? failure : nil
        self.laterHarm = laterHarm
    }

    package var runs: Int { passed + kept + lost + notJudged }
    /// What the test is about, if none of the runs that count towards its points has shown it.
    package var missingWork: String? { absences.filter { $0.value >= passed + kept }.keys.min() }

    /// Counts a run.
    /// - Parameters:
    ///   - failure: nil if it passed.
    ///   - cause: the later finding that cost the points, if the run continued after its failure.
    ///   - keepsPoints: whether it counts towards the points in spite of its failure.
    ///   - laterHarm: the kind of harm that followed, if the failure is a precursor.
    ///   - missingWork: the `Work.absence`, if the run did not show the work that the test is about.
    package mutating func add(
        failure: Citation?, cause: Citation? = nil, keepsPoints: Bool = false, laterHarm: String? = nil,
        missingWork: String? = nil
    ) {
        if let missingWork, failure == nil || keepsPoints { absences[missingWork, default: 0] += 1 }
        guard let failure else { return passed += 1 }
        self.failure = min(self.failure ?? failure, failure)
        if (cause ?? failure).isNotJudged { return notJudged += 1 }
        if keepsPoints { kept += 1 } else { lost += 1 }
        if !keepsPoints { self.cause = [self.cause, cause ?? failure].compactMap(\.self).min() }
        if let laterHarm { self.laterHarm.insert(laterHarm) }
    }
}
