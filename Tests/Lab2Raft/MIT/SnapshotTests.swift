import Harness
import Lab2RaftGrading
import LabKit

/// Lab 3B and MIT3D: MIT's tests of log compaction (section 7 of the Raft paper).
///
/// `runWithSnapshots` has 30 rounds. In each, one server may fail while the others commit up to 16 commands. Every
/// saved log must then be short, and the failed server must return and apply a new command. Invariants check that each
/// snapshot matches its index (`wrongSnapshot`), and that the service gets everything in order (`applyOrder`).
extension RaftScenarios {
    /// Raft only: the service takes a snapshot after every tenth entry, and the log must stay short.
    package func testSnapshotBasic() {
        run(servers: 3) { try await $0.runWithSnapshots(victims: .none) }
    }

    /// Raft only: a disconnected follower misses entries that the leader compacts. It must catch up from the leader's
    /// snapshot.
    package func testSnapshotInstall() {
        run(servers: 3) { try await $0.runWithSnapshots(victims: .disconnected) }
    }

    /// Raft only: a disconnected follower must catch up from the leader's snapshot while messages are lost.
    package func testSnapshotInstallUnreliable() {
        run(servers: 3, isUnreliable: true) {
            try await $0.runWithSnapshots(victims: .disconnected)
        }
    }

    /// Raft only: a crashed server must restart from its own snapshot and log, and then catch up from the leader's
    /// snapshot.
    package func testSnapshotInstallCrash() {
        run(servers: 3) { try await $0.runWithSnapshots(victims: .crashed) }
    }

    /// Raft only: a crashed server must restart and catch up from the leader's snapshot while messages are lost.
    package func testSnapshotInstallUnreliableCrash() {
        run(servers: 3, isUnreliable: true) {
            try await $0.runWithSnapshots(victims: .crashed)
        }
    }

    /// Raft only: a crashed server must restart and catch up from the leader's snapshot while messages are lost.
    package func testSnapshotInstallUnCrash() {
        // MIT's name for the test above.
        testSnapshotInstallUnreliableCrash()
    }

    /// Raft only: all servers restart from their snapshots, and new entries must continue at the next index.
    package func testSnapshotAllCrash() {
        run(servers: 3) { cluster in
            cluster.snapshotInterval = 10
            try await cluster.agree(on: cluster.randomCommand(length: 20), servers: 3, retry: true)
            for round in 0..<5 {
                // Commit a random number of commands, so that the log ends at varying distances from the snapshot.
                for number in 0..<(5 + cluster.random(below: 10)) {
                    try await cluster.agree(on: "\(round) \(number)", servers: 3, retry: true)
                }
                let before = try await cluster.agree(on: "\(round), before", servers: 3, retry: true)

                // All servers restart. The next command must get a higher index than the last one.
                for server in 0..<3 { cluster.restart(server) }
                let after = try await cluster.agree(on: "\(round), after", servers: 3, retry: true)
                try cluster.expect(after, isAfter: before)
            }
        }
    }

    /// Raft only: all servers restart twice. A later save of Raft's state must not lose the snapshot.
    package func testSnapshotInit() {
        run(servers: 3) { cluster in
            // Twelve commands make every server take a snapshot.
            cluster.snapshotInterval = 10
            for number in 0..<12 { try await cluster.agree(on: "first \(number)", servers: 3, retry: true) }

            // The command after the first restart saves the log, but takes no snapshot. The second restart still needs
            // the old snapshot.
            for round in 0..<2 {
                for server in 0..<3 { cluster.restart(server) }
                try await cluster.agree(on: "after restart \(round)", servers: 3, retry: true)
            }
        }
    }
}
