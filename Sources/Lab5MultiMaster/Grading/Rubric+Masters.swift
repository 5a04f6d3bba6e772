import Harness

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let multiMaster: Rubric = Rubric(lab: "Lab5MultiMaster", buildsOn: [.kit], requirements: [])
}
