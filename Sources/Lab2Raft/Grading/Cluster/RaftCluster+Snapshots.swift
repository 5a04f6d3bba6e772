import Harness
import KitSupport
import LabKit

/// The fault that makes a server fall behind, so that it needs a snapshot.
package enum SnapshotVictims: Sendable {
    /// No server falls behind.
    case none
    /// The server is disconnected.
    case disconnected
    /// The server crashes.
    case crashed
}

extension RaftCluster {
    /// MIT's MAXLOGSIZE.
    private static var logBound: Int { 2000 }

    /// Runs MIT's snapshot scenario: rounds of commands, with a snapshot after every tenth entry. In each round one
    /// server may fail, and in every third round that server is the leader.
    /// - Parameters:
    ///   - victims: how that server fails.
    ///   - rounds: how many rounds (MIT: 30).
    package func runWithSnapshots(victims: SnapshotVictims, rounds: Int = 30) async throws {
        snapshotInterval = 10
        try await agree(on: "the first", servers: size, retry: true)
        var leader = try await checkOneLeader()
        for round in 0..<rounds {
            let isLeadersTurn = round % 3 == 1
            let victim = isLeadersTurn ? leader : (leader + 1) % size
            let sender = isLeadersTurn ? (leader + 1) % size : leader
            switch victims {
            case .none: break
            case .disconnected:
                disconnect(victim)
                try await agree(on: "round \(round), without S\(victim)", servers: size - 1, retry: true)
            case .crashed:
                crash(victim)
                try await agree(on: "round \(round), without S\(victim)", servers: size - 1, retry: true)
            }
            // These commands may trigger a snapshot that the failed server lacks.
            for number in 0..<(5 + random(below: 10)) { _ = submit("round \(round), \(number)", to: sender) }
            let present = victims == .none ? size : size - 1
            try await agree(on: "round \(round), the last", servers: present, retry: true)
            world.enforces(Self.logBound, "bytes", .stateTooLarge)
            try expectLogs(atMost: Self.logBound)
            if victims != .none {
                start(victim)
                try await agree(on: "round \(round), with all", servers: size, retry: true)
                leader = try await checkOneLeader()
            }
        }
        if let failure = missingCompaction { throw failure }
    }

    /// Starts checking that each saved snapshot matches the start of the log, and lets a service read its snapshot from
    /// the disk after a restart.
    func checkSnapshots() {
        group.observeSteps(
            by: SnapshotWatch(on: group.disks) { [unowned self] server, bytes in
                guard rules.areChecked, let made = AppliedLog.index(ofSnapshot: bytes),
                    let state = inspect(server), made != state.snapshotIndex,
                    // The disk may lag behind the server, so only a restart shows which log was saved.
                    let saved = rules.stateAfterRestart(of: server),
                    // The log may keep some entries that the snapshot covers.
                    made < saved.snapshotIndex || made > saved.lastIndex
                else { return }
                rules.report { () throws(LabFailure) in
                    try applied.checkSaved(bytes, at: saved.snapshotIndex, on: server)
                }
            })
        group.observeLifecycle(
            by: RestartWatch { [unowned self] server in
                let bytes = group.disks[server].storage.snapshot.bytes { _ in }
                guard let index = inspect(server)?.snapshotIndex, index > 0 || !bytes.isEmpty else { return }
                applied.serverDidRestore(server, snapshot: bytes, upTo: index)
            })
    }

    /// Checks that no server's saved Raft state is larger than a bound.
    /// - Parameters:
    ///   - bound: the limit in bytes.
    ///   - question: what the student should check first if it is exceeded.
    /// - Throws: `stateTooLarge`.
    package func expectLogs(atMost bound: Int, question: String = "") throws {
        for server in 0..<size {
            let count = raftStateSize(of: server)
            guard count > bound else { continue }
            return try world.report(
                LabFailure(
                    .stateTooLarge, nodes: [server], term: status(of: server)?.term, section: "7",
                    message: """
                        S\(server)'s Raft state takes \(count) bytes on its disk, but only \(bound) are allowed. \
                        \(situation)
                        """,
                    question: question + """
                        Does Raft remove the entries that a snapshot covers? Is the shorter log saved together with \
                        the snapshot?
                        """))
        }
    }

    /// The failure to report if a log has outgrown its bound and no server has ever compacted its log. An oversized log
    /// alone is only a minor violation.
    package var missingCompaction: LabFailure? {
        guard let slip = world.findings.tolerated.first(where: { $0.kind == .stateTooLarge }),
            (0..<size).allSatisfy({ inspect($0)?.snapshotIndex ?? 0 == 0 })
        else { return nil }
        return LabFailure(
            .logNeverCompacted, nodes: slip.nodes, section: "7",
            message: """
                \(commitCount) entries are committed and Raft's state has outgrown its bound, but no server has \
                replaced any entry by a snapshot: every snapshotIndex is 0.
                """,
            question: """
                Does the service call \(word: .snapshot) when Raft's state reaches \(word: .maxRaftState)? Does Raft \
                then discard the entries up to that index?\(askIfReported: "it as snapshotIndex")
                """)
    }

    /// Checks that a restarted server's service gets its snapshot in time, either from Raft or from the disk.
    package func expectRestored(upTo index: Int, on server: Int) async throws {
        let limit = Duration.seconds(2)
        if try await world.wait(within: limit, until: { lastApplied(on: server) >= index }) { return }
        try applied.readSnapshotFromDisk(on: server, mayOverlap: true)
        guard lastApplied(on: server) < index else { return }
        try await expectCatchUp(within: limit, isOver: true, until: { lastApplied(on: server) >= index }) {
            notApplied($0, upTo: index, on: server, within: $1, after: "it restarted")
        }
    }

    /// Like `expectApplied`, but catching up late is only a minor violation.
    package func expectCatchUp(of server: Int, to index: Int, within limit: Duration, after event: String) async throws
    {
        try await expectCatchUp(within: limit, until: { lastApplied(on: server) >= index }) {
            notApplied($0, upTo: index, on: server, within: $1, after: event)
        }
    }

    /// Waits for a follower to catch up.
    /// - Parameters:
    ///   - isOver: whether the caller has waited for `limit` already.
    ///   - failure: builds the failure from its kind and the time waited.
    /// - Throws: `tooSlow` after the limit, and `noAgreement` if it still has not caught up much later.
    package func expectCatchUp(
        within limit: Duration, isOver: Bool = false, until isDone: () -> Bool,
        otherwise failure: (LabFailure.Kind, Duration) -> LabFailure
    ) async throws {
        let patience = Duration.seconds(30)
        world.enforces(limit, .tooSlow)
        world.enforces(patience, .noAgreement)
        if !isOver, try await world.wait(within: limit, until: isDone) { return }
        try world.report(failure(.tooSlow, limit))
        if try await !world.wait(within: patience - limit, until: isDone) { throw failure(.noAgreement, patience) }
    }

    /// Checks that a server applies everything up to an index in time, without any new command.
    /// - Parameter event: ends the sentence "within 4 s after".
    package func expectApplied(upTo index: Int, on server: Int, within limit: Duration, after event: String)
        async throws
    {
        guard try await !world.wait(within: limit, until: { lastApplied(on: server) >= index }) else { return }
        throw notApplied(.noAgreement, upTo: index, on: server, within: limit, after: event)
    }

    private func notApplied(
        _ kind: LabFailure.Kind, upTo index: Int, on server: Int, within limit: Duration, after event: String
    ) -> LabFailure {
        LabFailure(
            kind, nodes: [server], index: index, section: "7",
            message: """
                S\(server)'s service has reached only index \(lastApplied(on: server)), and not \(index), \
                \(limit.inSeconds) s after \(event). \(situation)
                """,
            question: """
                Does the leader send its snapshot to a follower that needs discarded entries, and then continue from \
                there? Does installing a snapshot wake the \(word: .task) that applies?
                """)
    }

    /// Checks that a command has a higher index than an earlier command.
    public func expect(_ index: Int, isAfter earlier: Int) throws {
        guard index <= earlier else { return }
        throw LabFailure(
            .wrongSubmission, nodes: connectedServers, index: index, section: "7",
            message: "a command was committed at index \(index), although an earlier command has index \(earlier).",
            question: "Does a server that restarts from a snapshot continue with the same indexes?")
    }
}

/// Observes the snapshots that servers save. It runs at every step, so for speed it is not generic.
private final class SnapshotWatch: StepObserver {
    private let disks: [SimulatedDisk]
    private let didSave: (_ server: Int, [UInt8]) -> Void

    init(on disks: [SimulatedDisk], didSave: @escaping (_ server: Int, [UInt8]) -> Void) {
        self.disks = disks
        self.didSave = didSave
    }

    func serverDidStep(_ server: Int) {
        if let bytes = disks[server].takeNewSnapshot() { didSave(server, bytes) }
    }
}

/// Calls a closure whenever a server restarts.
private final class RestartWatch: LifecycleObserver {
    private let didRestart: (_ server: Int) -> Void

    init(didRestart: @escaping (_ server: Int) -> Void) { self.didRestart = didRestart }

    func serverDidStart(_ server: Int, isRestart: Bool) {
        if isRestart { didRestart(server) }
    }
}
