import Harness
import LabKit
import Simulation

// Checks on the observable effects of InstallSnapshot on a follower.

extension RaftCluster {
    /// Checks that a follower that receives only snapshots starts no election while `body` runs.
    /// - Parameter fault: any fault that the scenario did inject; it follows "though nothing failed" in the message.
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
                // 150 ms is longer than the time between two heartbeats, and shorter than any usual election timeout.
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

    /// Detects a server that installs a leader's snapshot and saves its shortened log without that snapshot. The harm
    /// appears only later, with the same symptoms as many other bugs, so this is evidence and not a failure.
    /// - Parameter didFind: receives a description of the first occurrence.
    package func watchForUnsavedSnapshots(didFind: @escaping (String) -> Void) {
        let (rules, world, disks): (RaftRules, World, [SimulatedDisk]) = (rules, world, group.disks)
        var before = (0..<size).map { (state: rules.lastSeen($0), disk: disks[$0].storage) }
        var isFound = false
        group.observeSteps(
            by: StepWatch { [unowned rules, unowned world] server in
                let state = rules.lastSeen(server)
                let disk = disks[server].storage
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

/// Observes the steps that may change a server's state. It runs at every step, so for speed it is not generic.
final class StepWatch: StepObserver {
    private let didStep: (_ server: Int) -> Void

    init(didStep: @escaping (_ server: Int) -> Void) { self.didStep = didStep }

    func serverDidStep(_ server: Int) {
        didStep(server)
    }
}
