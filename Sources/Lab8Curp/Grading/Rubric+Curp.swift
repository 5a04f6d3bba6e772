import Harness
import Lab7MembershipGrading

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let curp: Rubric = Rubric(
        lab: "Lab8Curp", buildsOn: [.membership], requirements: fastPathRequirements + recoveryRequirements,
        work: ["8A": .fastPath, "8B": .recovery])
}
