import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2C under conditions that MIT's tests don't create: crashes at the moments that hurt most.
final class AdversePersistenceTests: LabTestCase {
    /// Servers crash right after they answered; the answer arrives all the same, and what it said must hold.
    func testCrashAfterReply() {
        raft(Raft.self, servers: 5, points: 7) { cluster in
            cluster.conditions.repliesOutliveServers = true
            cluster.nemesis.crashAfterReply = 0.08
            try await cluster.submitCommands(for: .seconds(6))
        }
    }

    /// All servers crash, and the leader stays down. The others had voted for it, and elect another all the same.
    func testTheLeaderStaysDown() {
        raft(Raft.self, servers: 3, points: 3, stage: .persistence) { cluster in
            for _ in 0..<3 {
                let leader = try await cluster.checkOneLeader()
                for server in 0..<3 { cluster.crash(server) }
                for server in 0..<3 where server != leader { cluster.start(server) }
                try await cluster.checkOneLeader()
                cluster.start(leader)
            }
        }
    }

    /// Voters crash right after they voted, and restart in the middle of the same election.
    func testCrashAfterVote() {
        raft(Raft.self, servers: 5, points: 5) { cluster in
            cluster.conditions.repliesOutliveServers = true
            cluster.conditions.requestDelay = .zero ... .milliseconds(60)
            for round in 0..<8 {
                cluster.nemesis.crashAfterReply = 0
                try await cluster.agree(on: "round \(round)", servers: 3, retry: true)
                let leader = try await cluster.checkOneLeader()
                cluster.nemesis.longestOutage = .milliseconds(20)
                cluster.nemesis.crashAfterReply = 0.3
                cluster.disconnect(leader)
                try await cluster.sleep(for: cluster.electionTimeout)
                cluster.connect(leader)
            }
        }
    }

    /// A follower has confirmed entries that are replaced on all others while it is down, on who led then, too. That
    /// server leads again, and what was confirmed to it before says nothing any more.
    func testALeaderLeadsAgain() {
        raft(Raft.self, servers: 5, points: 4) { cluster in
            try await cluster.agree(on: "with all", servers: 5, retry: true)
            let first = try await cluster.checkOneLeader()
            let follower = (first + 1) % 5
            let others = (0..<5).filter { $0 != first && $0 != follower }
            cluster.partition([[first, follower], others])
            for number in 0..<4 { _ = cluster.submit("replaced, \(number)", to: first) }
            try await cluster.sleep(for: .milliseconds(150))
            cluster.crash(follower)
            try await cluster.checkOneLeader(among: others)
            cluster.heal()
            for number in 0..<8 {
                try await cluster.agree(on: "without S\(follower), \(number)", servers: 4, retry: true)
            }
            for _ in 0..<30 {
                let leader = try await cluster.checkOneLeader()
                if leader == first { break }
                cluster.restart(leader)
            }
            cluster.start(follower)
            try await cluster.expectAppliedEverywhere(upTo: cluster.lastApplied, within: .seconds(6))
        }
    }

    /// The power fails right after a save, and so between two, if there are two: a server that is about to adopt a
    /// newer term has not forgotten yet whom it voted for in the old one.
    func testThePowerFailsDuringElections() {
        raft(Raft.self, servers: 5, points: 5) { cluster in
            cluster.nemesis.longestOutage = .milliseconds(20)
            for round in 0..<8 {
                cluster.nemesis.crashAfterSave = 0
                try await cluster.agree(on: "round \(round)", servers: 3, retry: true)
                let leader = try await cluster.checkOneLeader()
                cluster.nemesis.crashAfterSave = 0.2
                cluster.disconnect(leader)
                try await cluster.sleep(for: cluster.electionTimeout)
                cluster.connect(leader)
            }
        }
    }

    /// A leader that was cut off gives up many entries for one of the others. After a crash they are still gone.
    func testWhatWasGivenUpStaysGone() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            for round in 0..<3 {
                try await cluster.agree(on: "before, \(round)", servers: 3, retry: true)
                let leader = try await cluster.checkOneLeader()
                cluster.disconnect(leader)
                for number in 0..<8 { _ = cluster.submit("given up, \(round).\(number)", to: leader) }
                try await cluster.agree(on: "in their place, \(round)", servers: 2, retry: true)
                cluster.connect(leader)
                try await cluster.agree(on: "after, \(round)", servers: 3, retry: true)
                cluster.restart(leader)
            }
        }
    }

    /// Commands without bytes, with zeros and line breaks in them, and a long one come back from the disk as they were.
    func testCommandsOfAnyBytesSurvive() {
        raft(Raft.self, servers: 3, points: 2) { cluster in
            let leader = try await cluster.checkOneLeader()
            for command in ["first", "", "\0\n\0", "ü,;:|", "", cluster.randomCommand(length: 70_000)] {
                _ = cluster.submit(command, to: leader)
            }
            try await cluster.agree(on: "the last", servers: 3, retry: true)
            for server in 0..<3 { cluster.crash(server) }
            cluster.startAll()
        }
    }

    /// A follower restarts, and nobody has a new command. Heartbeats tell it how far it may apply its log again.
    func testAFollowerRestartsInAQuietCluster() {
        raft(Raft.self, servers: 3, points: 2) { cluster in
            for number in 1...3 { try await cluster.agree(on: "number \(number)", servers: 3, retry: true) }
            let leader = try await cluster.checkOneLeader()
            let (follower, last, term) = ((leader + 1) % 3, cluster.lastApplied, cluster.status(of: leader)?.term)
            try await cluster.sleep(for: .milliseconds(500))
            cluster.restart(follower)
            cluster.world.enforces(.seconds(3), .noAgreement)
            // Another leader may not know what is committed before it has a command of its own.
            let isSettled = try await cluster.world.wait(within: .seconds(3)) {
                cluster.lastApplied(on: follower) >= last || cluster.status(of: leader)?.term != term
            }
            if isSettled { return }
            throw LabFailure(
                .noAgreement, nodes: [follower, leader], term: term, index: last, section: "5.3",
                message: """
                    S\(follower) restarted 3 s ago, and has applied \(cluster.lastApplied(on: follower)) of the \
                    \(last) committed entries since, though S\(leader) leads as before. \(cluster.situation)
                    """,
                question: """
                    A server that restarts has forgotten its commit index, and its leader doesn't notice. Does every \
                    request carry leaderCommit, and does a heartbeat without entries raise the follower's?
                    """)
        }
    }

    /// A server without others restarts after each command. It sends nothing, and yet all that it has committed is on
    /// its disk.
    func testAClusterOfOneRestarts() {
        raft(Raft.self, servers: 1, points: 2) { cluster in
            for number in 1...5 {
                let index = try await cluster.agree(on: "alone \(number)", servers: 1, retry: false)
                try cluster.expect("alone \(number)", at: number, got: index)
                cluster.restart(0)
            }
        }
    }

    /// Leaders crash as soon as they have committed something, and restart at once or after others have gone on.
    func testLeadersCrashOnceTheyCommit() {
        raft(Raft.self, servers: 3, points: 5) { cluster in
            cluster.nemesis.crashAfterCommit = 0.3
            cluster.nemesis.longestOutage = .seconds(1)
            try await cluster.submitCommands(for: .seconds(12))
        }
    }

    /// One leader follows the other, each for a few round trips, and between two of them some servers restart, or all.
    func testRestartsBetweenLeaders() {
        raft(Raft.self, servers: 5, points: 5, timeLimit: .seconds(400)) {
            try await $0.runSuccession(elections: 70, crashes: true)
        }
    }

    /// Everything at once: crashes, also between two saves, cuts, partitions, slow servers, and messages lost, repeated
    /// and reordered.
    func testPersistenceInChaos() {
        raft(Raft.self, servers: 5, points: 8) { cluster in
            cluster.conditions.repliesOutliveServers = true
            cluster.nemesis.crashAfterReply = 0.003
            cluster.nemesis.crashAfterSave = 0.003
            async let clients: Void = cluster.submitCommands(for: .seconds(16))
            try await cluster.run([.crashes, .messages], for: .seconds(16))
            try await clients
        }
    }
}
