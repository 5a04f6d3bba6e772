import GradePolicy

/// Decides whether a job is long enough for the *fast build*, a release build that optimises more of the kit.
package enum FastBuild {
    /// The share of a job's processor time that the fast build saves, at least.
    private static let saving: Double = 0.1
    /// The processor seconds that it takes to compile the kit with one lab, and to compile only a solution.
    private static let costOfKit: Double = 230, costOfSolution: Double = 3

    /// - Parameters:
    ///   - seconds: the processor time that each solution's runs would take in the ordinary build.
    ///   - hasKit: whether an earlier job has compiled the kit.
    package static func pays(forRunsOf seconds: Double, solutions: Int = 1, hasKit: Bool) -> Bool {
        Double(solutions) * (seconds * saving - costOfSolution) > (hasKit ? 0 : costOfKit)
    }
}
