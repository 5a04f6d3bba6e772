import Harness
import Lab2RaftGrading
import MIT4KVRaftGrading

extension Beginning {
    /// No query has returned a configuration.
    static let storedConfiguration: Beginning = Beginning(
        part: "MIT5A", fact: "no query has returned a configuration yet",
        place: "begin with initConfig(_:) and query() in MIT5ShardKV/ShardController.swift",
        advice: "which should put the configuration into the store and get it from there")
}

extension ShardedStoreCluster {
    /// The parts of the lab that the student has started to implement, inferred from their effects in this run.
    var begun: Set<Beginning> {
        world.begunParts.union(owners.hasSeenRequests ? [.stateMachine] : [])
            .union(history.latest.number > 0 ? [.storedConfiguration] : [])
    }
}
