import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading

extension Beginning {
    /// No group has applied a configuration.
    static let migration = Beginning(
        part: "Lab 4B", fact: "no group has applied a configuration yet",
        place: "begin with run() in Lab4ShardKV/ShardKV.swift",
        advice: "where the leader should poll the shard master for the next configuration")
}

extension ShardCluster {
    /// The parts of the lab that the student has started to implement, inferred from their effects in this run.
    package var begun: Set<Beginning> {
        let hasBegun: Bool = groupNumbers.contains { group in
            reached(by: group) > 0 || !showsShards && raftRules[group]?.commitCount ?? 0 > 1
        }
        return master.begun.union(hasBegun ? [.migration] : [])
    }
}
