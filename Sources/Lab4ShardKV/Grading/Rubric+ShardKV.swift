import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading

extension Rubric {
    /// The requirements of this lab, and how each profile counts its tests.
    package static let shardKV: Rubric = Rubric(lab: "Lab4ShardKV", buildsOn: [.shardMaster], requirements: [])
}
