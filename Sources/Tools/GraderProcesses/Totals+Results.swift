import GradePolicy
import RunRecord

extension Totals {
    /// Scores some runs, using the profile and the safety cap from the environment.
    /// - Parameters:
    ///   - seeds: how many runs a test must pass.
    ///   - isComplete: whether all tests of the parts have run. Only then are the parts scaled.
    package init(_ results: [ResultLine], seeds: Int, isComplete: Bool = true) {
        let items = Dictionary(grouping: results, by: \.test).map { test, runs in
            let isPassed = runs.count >= seeds && runs.allSatisfy(\.passed)
            let earnsPoints: Bool = runs.count >= seeds && runs.allSatisfy(\.earnsPoints)
            return Item(
                part: TestName(test).coursePart, earned: earnsPoints ? runs[0].points : 0, worth: runs[0].points,
                isPassed: isPassed, isUnsafe: runs.contains { $0.failure?.severity == .safety }, isMITs: false)
        }
        // An invalid cap can be ignored here, because the graders reject it and produce no results.
        self.init(
            items, profile: .chosen,
            safetyCap: (try? Profile.safetyCapOfVariable()) ?? Course.current.safetyCap ?? Profile.defaultSafetyCap,
            scales: isComplete ? Course.current.partPoints : [:])
    }
}
