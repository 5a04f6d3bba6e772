import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading

extension Beginning {
    /// No administrator's request has been executed.
    package static let shardMaster = Beginning(
        part: "Lab 4A", fact: "there is no configuration yet except number 0",
        place: "begin with handle(_:) in Lab4ShardMaster/ShardMaster.swift",
        advice:
            "which should commit a command as in Lab 3, and with ConfigurationHistory, which should execute it")
}

extension MasterCluster {
    /// The parts of the lab that the student has started to implement, inferred from their effects in this run.
    package var begun: Set<Beginning> {
        world.begunParts.union(
            configurations.log.latest.number > 0 || hasRebalanced ? [.log, .service, .shardMaster] : [])
    }
}
