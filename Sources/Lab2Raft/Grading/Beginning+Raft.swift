import Harness

extension Beginning {
    /// No server has requested a vote.
    package static let election = Beginning(
        part: "Lab 2A", fact: "no server has sent a message to another yet",
        place: "begin with run() in Lab2Raft/Raft.swift",
        advice: "with a timer that starts an election")
    /// No server has appended a command.
    package static let log = Beginning(
        part: "Lab 2B", fact: "no server has an entry in its log yet",
        place: "begin with start(_:) in Lab2Raft/Raft.swift",
        advice: "where a leader appends the command")
}

extension World {
    /// The parts of Raft that the solution has begun, judging by its messages.
    package var begunParts: Set<Beginning> { hasServerCalls ? [.election] : [] }
}

extension RaftCluster {
    /// The parts of the lab that the student has started to implement, inferred from their effects in this run.
    package var begun: Set<Beginning> {
        let hasEntries = lastApplied > 0 || rules.monitor?.cluster.servers.contains { $0.state.lastIndex > 0 } == true
        return world.begunParts.union(hasEntries ? [.log] : [])
    }

    /// Whether a log has more entries than one no-op for each term would explain.
    package var hasEntriesOfService: Bool {
        rules.monitor?.cluster.servers.contains { $0.state.lastIndex > $0.state.term } == true
    }
}
