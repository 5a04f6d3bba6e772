import Harness
import KeyValueClients
import Lab2RaftGrading
import Linearizability

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let curp: Rubric = Rubric(lab: "Lab8Curp", buildsOn: [.raft], requirements: [])
}
