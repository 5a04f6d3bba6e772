import Harness

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let raft: Rubric = Rubric(lab: "Lab2Raft", buildsOn: [.kit], requirements: [])
}
