import Harness
import KitSupport
import LabRPC

// Faults and checks for servers that run a solution's own service on top of Raft.

extension RaftCluster {
    /// Connects a client's machine to the given servers only.
    package func setReach(ofMachine client: Int, to reachable: [Int]) {
        for server in 0..<size {
            let isUp = reachable.contains(server)
            world.network.setLink(from: client, to: server, isUp: isUp)
            world.network.setLink(from: server, to: client, isUp: isUp)
        }
    }

    /// Puts each server on one of two sides, at random. One side can be empty.
    package func partitionAtRandom() {
        let sides = (0..<size).map { _ in random(below: 2) }
        partition([0, 1].map { side in (0..<size).filter { sides[$0] == side } })
    }

    // MARK: - Sizes

    /// Checks that Raft's saved state takes at most `factor` times `maxRaftState`, or that there are no snapshots if
    /// `maxRaftState` is nil.
    /// - Throws: `stateTooLarge` or `unrequestedSnapshot`.
    package func expectSizes(maxRaftState: Int?, factor: Int = 8) throws {
        if let maxRaftState {
            world.enforces(factor, "times", .stateTooLarge)
            return try expectLogs(
                atMost: factor * maxRaftState,
                question: "Does the server check whether a snapshot is due after every command, including a get? ")
        }
        guard let server = (0..<size).first(where: { snapshotSize(of: $0) > 0 }) else { return }
        try world.report(
            LabFailure(
                .unrequestedSnapshot, nodes: [server], section: "7",
                message: "S\(server) saved a snapshot, although \(word: .maxRaftState) is \(word: .noLimit).",
                question: "Does the server skip snapshots when \(word: .maxRaftState) is \(word: .noLimit)?"
            ))
    }

    /// Checks that no server's snapshot takes more than `bound` bytes.
    /// - Throws: `stateTooLarge`.
    package func expectSnapshots(atMost bound: Int, citing requirement: String, question: String) throws {
        world.enforces(bound, "bytes", .stateTooLarge, citing: requirement)
        guard let server = (0..<size).first(where: { snapshotSize(of: $0) > bound }) else { return }
        try world.report(
            LabFailure(
                .stateTooLarge, nodes: [server], section: "7",
                message: "S\(server)'s snapshot takes \(snapshotSize(of: server)) bytes; the limit is \(bound).",
                question: question
            ).citing(requirement))
    }

    // MARK: - Speed

    /// False in the strict profile, which tolerates no efficiency finding and counts latency against the solution.
    package var excusesLatency: Bool { world.findings.ruling(LabFailure(.tooSlow, message: ""), []) != .fatal }

    /// Checks the time that a client's sequential operations took.
    /// - Parameter excludingLatency: whether network latency is added to the limit.
    /// - Throws: `tooSlow`.
    package func expectSpeed(
        of operations: Int, taking duration: Duration, within limit: Duration, excludingLatency: Bool,
        citing requirement: String
    ) throws {
        let latency = world.faults.latency
        // Each operation takes a round trip from the clerk to the leader, and one from there to a follower.
        let travel = excludingLatency ? (latency.lowerBound + latency.upperBound) * 2 * operations : .zero
        guard duration > limit + travel else { return }
        let allowance = excludingLatency ? ", plus \(travel.inSeconds) s for network latency" : ""
        try world.report(
            LabFailure(
                .tooSlow, section: "8",
                message: """
                    \(operations) sequential operations took \(duration.inSeconds) s; the limit is \
                    \(limit.inSeconds) s\(allowance).
                    """,
                question: """
                    Does \(word: .start) send the new entry at once, without waiting for the next heartbeat? Does the \
                    server poll for applied commands? Do clients have to wait while it takes a snapshot?
                    """
            ).citing(requirement))
    }
}
