import Harness
import KeyValueClients
import Linearizability

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let paxos: Rubric = Rubric(lab: "Lab5PaxosKV", buildsOn: [.kit], requirements: [])
}
