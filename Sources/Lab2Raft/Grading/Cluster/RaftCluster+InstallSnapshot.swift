import Harness
import LabKit
import Simulation

// What a follower does with InstallSnapshot, as far as it shows from outside.

extension RaftCluster {
    /// A follower that receives nothing but snapshots may start no election while `body` runs.
    /// - Parameter fault: what failed all the same, to end the sentence "though nothing failed".
    /// - Throws: `timerIgnoresSnapshot`, or `unstableTerm` if it was the leader that had been silent.
    package func expectNoElection(
        by follower: Int, under leader: Int, though fault: String = "", during body: () async throws -> Void
    ) async throws {
        let term = status(of: follower)?.term ?? 0
        var failure: LabFailure?
        var isWatching = true
        group.observeSteps(
            by: StepWatch { [unowned self] server in
                guard isWatching, server == follower, rules.lastSeen(server).term > term else { return }
                isWatching = false
                // Longer than the time between two heartbeats, and shorter than any usual election timeout.
                guard rules.lastSeen(server).role == .candidate, let last = rules.lastHeard(by: server, from: leader),
                    world.now - last < .milliseconds(150)
                else { return }
                failure = LabFailure(
                    .timerIgnoresSnapshot, nodes: [follower, leader], term: term + 1, section: "7",
                    message: """
                        S\(follower) started an election \((world.now - last).inMilliseconds) ms after a request from \
                        its leader S\(leader), which was sending it snapshots.
                        """,
                    question: """
                        Does InstallSnapshot from the current leader reset the election timer, whether or not the \
                        snapshot is new?
                        """)
                failure?.lastEvent = world.now
            })
        try await body()
        isWatching = false
        if let failure { return try world.report(failure) }
        try expectSameTerm(term, as: status(of: follower)?.term ?? 0, though: fault)
    }

    /// Finds servers that install a leader's snapshot and then save their shorter log without it. That does harm only
    /// later, and clients then see the same as after many other mistakes, so this is evidence and not a failure.
    /// - Parameter didFind: takes a sentence that says what happened, the first time.
    package func watchForUnsavedSnapshots(didFind: @escaping (String) -> Void) {
        var before = (0..<size).map { (state: rules.lastSeen($0), disk: group.disks[$0].storage) }
        var isFound = false
        group.observeSteps(
            by: StepWatch { [unowned self] server in
                let (state, disk) = (rules.lastSeen(server), group.disks[server].storage)
                let old = before[server]
                before[server] = (state, disk)
                guard !isFound, state.snapshotIndex > max(old.state.commitIndex, old.state.snapshotIndex),
                    disk.raftState !== old.disk.raftState, disk.snapshot === old.disk.snapshot
                else { return }
                isFound = true
                didFind(
                    """
                    at \(world.now) S\(server) installed a snapshot up to index \(state.snapshotIndex) and saved \
                    Raft's state, but not that snapshot. Its disk has lost the entries that the snapshot replaced.
                    """)
            })
    }
}

/// Sees the steps in which a server's state may have changed. No generic type, since it is asked at every step.
private final class StepWatch: StepObserver {
    private let didStep: (_ server: Int) -> Void

    init(didStep: @escaping (_ server: Int) -> Void) { self.didStep = didStep }

    func serverDidStep(_ server: Int, isIsolated: Bool) {
        if isIsolated { didStep(server) }
    }
}
