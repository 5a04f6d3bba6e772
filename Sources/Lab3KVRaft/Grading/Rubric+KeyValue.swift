import Harness
import Lab2RaftGrading

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let keyValue: Rubric = Rubric(lab: "Lab3KVRaft", buildsOn: [.raft], requirements: [])
}
