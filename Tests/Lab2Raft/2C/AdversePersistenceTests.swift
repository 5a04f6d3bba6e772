import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2C with faults that MIT's tests lack: crashes at the most critical moments.
final class AdversePersistenceTests: LabTestCase {
    /// Servers crash right after they reply, and the reply still arrives. Everything that it confirmed must be on disk.
    ///
    /// An invariant checks that a restarted server still has the term, vote and entries that it confirmed
    /// (`notDurable`).
    func testCrashAfterReply() {
        raft(Raft.self, servers: 5, points: 7) { cluster in
            // While commands are submitted, 8 % of all replies are followed by a crash of their sender.
            cluster.conditions.repliesOutliveServers = true
            cluster.nemesis.crashAfterReply = 0.08
            try await cluster.submitCommands(for: .seconds(6))
        }
    }

    /// All servers crash, and the leader stays down. The others must elect a new leader after they restart.
    func testTheLeaderStaysDown() {
        raft(Raft.self, servers: 3, points: 3, stage: .persistence) { cluster in
            for _ in 0..<3 {
                // All servers crash, and only the followers restart.
                let leader = try await cluster.checkOneLeader()
                for server in 0..<3 { cluster.crash(server) }
                for server in 0..<3 where server != leader { cluster.start(server) }

                // The followers must not wait for the leader that they voted for.
                try await cluster.checkOneLeader()
                cluster.start(leader)
            }
        }
    }

    /// Servers crash right after they vote, and restart during the same election. They must remember their votes.
    ///
    /// Invariants check that a vote survives a restart (`notDurable`), and that no server votes twice (`votedTwice`).
    func testCrashAfterVote() {
        raft(Raft.self, servers: 5, points: 5) { cluster in
            // Requests are slow, so a rival's request can reach a voter after its restart.
            cluster.conditions.repliesOutliveServers = true
            cluster.conditions.requestDelay = .zero ... .milliseconds(60)
            for round in 0..<8 {
                // The cluster commits a command while no server crashes.
                cluster.nemesis.crashAfterReply = 0
                try await cluster.agree(on: "round \(round)", servers: 3, retry: true)
                let leader = try await cluster.checkOneLeader()

                // The leader is disconnected. During the election, servers often crash after a reply and restart at
                // once.
                cluster.nemesis.longestOutage = .milliseconds(20)
                cluster.nemesis.crashAfterReply = 0.3
                cluster.disconnect(leader)
                try await cluster.sleep(for: cluster.electionTimeout)
                cluster.connect(leader)
            }
        }
    }

    /// A former leader is elected again, and must not rely on what a follower confirmed in its earlier term.
    ///
    /// The entries that the follower confirmed are replaced on all other servers while the follower is down.
    func testALeaderLeadsAgain() {
        raft(Raft.self, servers: 5, points: 4) { cluster in
            let reelection = cluster.world.mark("the first leader is elected again")
            try await cluster.agree(on: "with all", servers: 5, retry: true)
            let first = try await cluster.checkOneLeader()
            let follower = (first + 1) % 5
            let others = (0..<5).filter { $0 != first && $0 != follower }

            // In a minority, one follower confirms four entries that cannot be committed. Then it crashes.
            cluster.partition([[first, follower], others])
            for number in 0..<4 { _ = cluster.submit("replaced, \(number)", to: first) }
            try await cluster.sleep(for: .milliseconds(150))
            cluster.crash(follower)

            // The majority elects a leader, whose commands replace those entries on the first leader.
            try await cluster.checkOneLeader(among: others)
            cluster.heal()
            for number in 0..<8 {
                try await cluster.agree(on: "without S\(follower), \(number)", servers: 4, retry: true)
            }

            // Leaders are restarted until the first one is elected again.
            for _ in 0..<30 {
                let leader = try await cluster.checkOneLeader()
                reelection.reach(if: leader == first)
                if leader == first { break }
                cluster.restart(leader)
            }

            // The follower restarts with the replaced entries. An old `matchIndex` would keep it from catching up.
            cluster.start(follower)
            try await cluster.expectAppliedEverywhere(upTo: cluster.lastApplied, within: .seconds(6))
        }
    }

    /// The power fails right after a save during elections. The saved term and vote must always belong together.
    ///
    /// An invariant checks what each server restores from its disk (`notDurable`).
    func testThePowerFailsDuringElections() {
        raft(Raft.self, servers: 5, points: 5) { cluster in
            cluster.nemesis.longestOutage = .milliseconds(20)
            for round in 0..<8 {
                // The cluster commits a command while no server crashes.
                cluster.nemesis.crashAfterSave = 0
                try await cluster.agree(on: "round \(round)", servers: 3, retry: true)
                let leader = try await cluster.checkOneLeader()

                // The leader is disconnected. During the election, one save in five is followed by a crash.
                cluster.nemesis.crashAfterSave = 0.2
                cluster.disconnect(leader)
                try await cluster.sleep(for: cluster.electionTimeout)
                cluster.connect(leader)
            }
        }
    }

    /// A former leader replaces its uncommitted entries and restarts. The removed entries must not come back.
    func testWhatWasGivenUpStaysGone() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            for round in 0..<3 {
                try await cluster.agree(on: "before, \(round)", servers: 3, retry: true)

                // A disconnected leader appends eight entries, while the others commit a different one.
                let leader = try await cluster.checkOneLeader()
                cluster.disconnect(leader)
                for number in 0..<8 { _ = cluster.submit("given up, \(round).\(number)", to: leader) }
                try await cluster.agree(on: "in their place, \(round)", servers: 2, retry: true)

                // The old leader reconnects, and must truncate its log.
                cluster.connect(leader)
                try await cluster.agree(on: "after, \(round)", servers: 3, retry: true)

                // The old leader restarts. An invariant checks that its disk holds the truncated log (`notDurable`).
                cluster.restart(leader)
            }
        }
    }

    /// Empty commands, commands with zero bytes and line breaks, and a long command must survive a restart unchanged.
    func testCommandsOfAnyBytesSurvive() {
        raft(Raft.self, servers: 3, points: 2) { cluster in
            // All servers apply commands that a home-made encoding could damage.
            let leader = try await cluster.checkOneLeader()
            for command in ["first", "", "\0\n\0", "ü,;:|", "", cluster.randomCommand(length: 70_000)] {
                _ = cluster.submit(command, to: leader)
            }
            try await cluster.agree(on: "the last", servers: 3, retry: true)

            // The servers restart, and apply the log again during the final recovery. An invariant checks that each
            // command is the same as before (`applyMismatch`).
            for server in 0..<3 { cluster.crash(server) }
            cluster.startAll()
        }
    }

    /// A follower restarts while no new commands arrive. It must learn the commit index from heartbeats and apply its
    /// log again.
    func testAFollowerRestartsInAQuietCluster() {
        raft(Raft.self, servers: 3, points: 2) { cluster in
            let replay = cluster.world.mark("a restarted follower applies its log again without a new command")

            // Three commands are committed, and the cluster becomes idle.
            for number in 1...3 { try await cluster.agree(on: "number \(number)", servers: 3, retry: true) }
            let leader = try await cluster.checkOneLeader()
            let follower = (leader + 1) % 3
            let last = cluster.lastApplied
            let term = cluster.status(of: leader)?.term
            try await cluster.sleep(for: .milliseconds(500))

            // A follower restarts, and must apply the commands again within 3 s.
            cluster.restart(follower)
            cluster.world.enforces(.seconds(3), .noAgreement)
            // An election ends the check, because a new leader may need a command to learn what is committed.
            let isSettled = try await cluster.world.wait(within: .seconds(3)) {
                cluster.lastApplied(on: follower) >= last || cluster.status(of: leader)?.term != term
            }
            replay.reach(if: cluster.lastApplied(on: follower) >= last)
            if isSettled { return }
            throw LabFailure(
                .noAgreement, nodes: [follower, leader], term: term, index: last, section: "5.3",
                message: """
                    S\(follower) restarted 3 s ago, and has applied \(cluster.lastApplied(on: follower)) of the \
                    \(last) committed entries since, though S\(leader) is still the leader. \(cluster.situation)
                    """,
                question: """
                    Does every request carry leaderCommit? Does a heartbeat without entries raise the follower's \
                    commitIndex? A restarted server has lost its commit index, and its leader does not notice.
                    """)
        }
    }

    /// A single server restarts after each command. Everything that it committed must be on its disk, although it sends
    /// no messages.
    ///
    /// An invariant checks that each committed entry is on the disk (`notDurable`).
    func testAClusterOfOneRestarts() {
        raft(Raft.self, servers: 1, points: 2) { cluster in
            for number in 1...5 {
                // Each command must get the next index, so the log must have survived the previous restart.
                let index = try await cluster.agree(on: "alone \(number)", servers: 1, retry: false)
                try cluster.expect("alone \(number)", at: number, got: index)
                cluster.restart(0)
            }
        }
    }

    /// Leaders crash as soon as they commit an entry, and restart up to a second later. No committed entry may be lost.
    ///
    /// Invariants check that a committed entry is on the disks of a majority (`notDurable`), and in the log of every
    /// later leader (`incompleteLeader`).
    func testLeadersCrashOnceTheyCommit() {
        raft(Raft.self, servers: 3, points: 5) { cluster in
            // While commands are submitted, 30 % of all commits are followed by a crash of the leader.
            cluster.nemesis.crashAfterCommit = 0.3
            cluster.nemesis.longestOutage = .seconds(1)
            try await cluster.submitCommands(for: .seconds(12))
        }
    }

    /// Five servers go through 70 elections with short-lived leaders, and some or all restart in between. No committed
    /// entry may be lost.
    ///
    /// Invariants check what each server restores (`notDurable`), and Leader Completeness (`incompleteLeader`).
    func testRestartsBetweenLeaders() {
        raft(Raft.self, servers: 5, points: 5, timeLimit: .seconds(400)) {
            try await $0.runLeaderChurn(elections: 70, crashes: true)
        }
    }

    /// The log must stay safe under random crashes, power failures, partitions, slow servers, and lost, duplicated and
    /// reordered messages.
    ///
    /// Invariants check what each server restores (`notDurable`), Leader Completeness (`incompleteLeader`) and State
    /// Machine Safety (`applyMismatch`).
    func testPersistenceInChaos() {
        raft(Raft.self, servers: 5, points: 8) { cluster in
            // Servers sometimes crash right after a reply or a save.
            cluster.conditions.repliesOutliveServers = true
            cluster.nemesis.crashAfterReply = 0.003
            cluster.nemesis.crashAfterSave = 0.03

            // Clients submit commands during 16 s of random faults.
            async let clients: Void = cluster.submitCommands(for: .seconds(16))
            try await cluster.run([.crashes, .messages], for: .seconds(16))
            try await clients
        }
    }
}
