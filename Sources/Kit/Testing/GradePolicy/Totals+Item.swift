extension Totals {
    /// What one test contributes.
    package struct Item: Equatable, Sendable {
        let part: String
        package let earned, worth: Int
        let isPassed, isUnsafe, isMITs: Bool
        package private(set) var outcome: TestOutcome
        /// What it would be worth, if it was not judged. `worth` is then 0.
        private(set) var unjudgedWorth: Int = 0
        /// The kinds of harm that followed its precursors.
        private(set) var laterHarm: Set<String> = []
        /// Whether the tool skipped seeds that a final score needs.
        private(set) var isCutShort: Bool = false
        /// Whether a run has cost it points, which no other seed can give back.
        private(set) var hasLostRun: Bool = false

        /// - Parameters:
        ///   - part: such as `Lab2A`.
        ///   - isUnsafe: whether any of its runs violated safety.
        ///   - isMITs: whether it is one of MIT's tests.
        package init(part: String, earned: Int, worth: Int, isPassed: Bool, isUnsafe: Bool, isMITs: Bool) {
            self.part = part
            self.earned = earned
            self.worth = worth
            self.isPassed = isPassed
            self.isUnsafe = isUnsafe
            self.isMITs = isMITs
            outcome = isPassed ? .earned : .notRun
        }

        /// Scores the runs of a test.
        /// - Parameter isCutShort: whether the tool skipped seeds that `swift test` and `labs grade` may run.
        package init(
            part: String, worth: Int, isMITs: Bool = false, runs tally: Tally, scoring: Scoring = .allOrNothing,
            isCutShort: Bool = false
        ) {
            let isJudged: Bool = !scoring.leavesUnjudged(tally)
            self.init(
                part: part, earned: scoring.points(for: tally, worth: worth), worth: isJudged ? worth : 0,
                isPassed: tally.runs > 0 && tally.failure == nil && tally.passed == tally.runs && !isCutShort,
                isUnsafe: tally.failure?.severity == .safety, isMITs: isMITs)
            outcome = TestOutcome(tally, scoring: scoring)
            unjudgedWorth = isJudged ? 0 : worth
            laterHarm = tally.laterHarm
            self.isCutShort = isCutShort
            hasLostRun = tally.lost > 0
        }

        /// The same score, with other words for its outcome and for any harm that followed.
        package func redacted(to outcome: TestOutcome) -> Item {
            var item: Item = self
            item.outcome = outcome
            if !laterHarm.isEmpty { item.laterHarm = ["a hidden failure"] }
            return item
        }
    }
}
