import CourseFile
import GradePolicy
import RunRecord

extension Totals {
    /// Scores some runs, using the profile and the safety cap from the environment.
    /// - Parameters:
    ///   - seeds: the number of seeds that a final score is based on.
    ///   - isComplete: whether all tests of the parts have run. Only then are the parts scaled.
    package init(_ results: [ResultLine], seeds: Int, isComplete: Bool = true) {
        // An invalid cap can be ignored here, because the graders reject it and produce no results.
        self.init(
            results.scoreItems(seeds: seeds), profile: .chosen,
            safetyCap: (try? Profile.safetyCapOfVariable()) ?? Course.current.safetyCap
                ?? Profile.defaultSafetyCap,
            scales: isComplete ? Course.current.partPoints : [:])
    }
}
