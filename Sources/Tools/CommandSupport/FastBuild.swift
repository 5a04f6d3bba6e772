import GradePolicy

/// Decides whether a job is long enough for the *fast build*, a release build of the graders and the solution.
///
/// The decision is based on processor time. It cannot affect results, because the fast build is used only with profile
/// versions whose runs are independent of optimisation.
package enum FastBuild {
    /// The share of a job's processor time that the fast build saves, at least.
    private static let saving: Double = 0.4
    /// The processor seconds that it takes to compile the kit with one lab, and to compile only a solution.
    private static let costOfKit: Double = 200, costOfSolution: Double = 15

    /// - Parameters:
    ///   - seconds: the processor time that each solution's runs would take in the ordinary build.
    ///   - hasKit: whether an earlier job has compiled the kit.
    package static func pays(forRunsOf seconds: Double, solutions: Int = 1, hasKit: Bool) -> Bool {
        Double(solutions) * (seconds * saving - costOfSolution) > (hasKit ? 0 : costOfKit)
    }
}
