import GradePolicy

/// Decides whether a job is long enough for the *fast build*, a release build that optimises more of the kit.
package enum FastBuild {
    /// The share of a job's processor time that the fast build saves, at least.
    private static let saving: Double = 0.1
    /// The processor seconds that it takes to compile the kit with one lab, and to compile only a solution.
    private static let costOfKit: Double = 230, costOfSolution: Double = 3

    /// The kit always counts, because an earlier fast build may be of other labs or of an older kit.
    /// - Parameter seconds: the processor time that each solution's runs would take in the ordinary build.
    package static func pays(forRunsOf seconds: Double, solutions: Int = 1) -> Bool {
        Double(solutions) * (seconds * saving - costOfSolution) > costOfKit
    }
}
