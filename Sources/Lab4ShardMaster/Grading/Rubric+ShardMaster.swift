import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let shardMaster: Rubric = Rubric(lab: "Lab4ShardMaster", buildsOn: [.raft], requirements: [])
}
