import Harness
import Lab2RaftGrading

extension Rubric {
    /// The requirements of this lab, and how each grading profile scores its tests.
    package static let membership: Rubric = Rubric(
        lab: "Lab7Membership", buildsOn: [.raft], requirements: changeRequirements + hierarchyRequirements)
}
