import Harness
import Lab2RaftGrading

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let reads: Rubric = Rubric(
        lab: "Lab6Reads", buildsOn: [.raft], requirements: readIndexRequirements + leaseRequirements,
        work: ["6A": .readIndex, "6B": .lease])
}
