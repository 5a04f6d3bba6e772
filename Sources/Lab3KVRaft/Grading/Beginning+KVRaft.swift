import Harness
import KitSupport
import Lab2RaftGrading

extension Beginning {
    /// No command has reached Raft.
    package static let service = Beginning(
        part: "Lab 3A", fact: "no server has submitted a command to Raft yet",
        place: "begin with ask(_:) in Lab3KVRaft/ServerGroup.swift",
        advice: TestedProgram.command != nil
            ? "which should pass the request of a clerk to Raft"
            : """
            which should call one server after another, and with execute(_:) in Replica.swift, which should pass a \
            command to raft.start
            """
    )
}

extension KVCluster {
    /// The parts of the lab that the student has started to implement, inferred from their effects in this run.
    package var begun: Set<Beginning> {
        let begun = servers.begun
        return begun.contains(.log) ? begun.union([.service]) : begun
    }
}
