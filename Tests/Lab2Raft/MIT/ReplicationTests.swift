import Harness
import KitSupport
import Lab2RaftGrading
import LabKit

/// Lab 2B and MIT3B: MIT's tests of log replication (sections 5.3 and 5.4 of the Raft paper).
///
/// `agree` submits a command to the leader, and fails unless the given number of servers apply it in time. In every
/// test, invariants also check Log Matching (`logMismatch`) and State Machine Safety (`applyMismatch`).
extension RaftScenarios {
    /// All servers must apply three commands, at indexes 1, 2 and 3.
    package func testBasicAgree() {
        run(servers: 3, stage: .replication) { cluster in
            var agreed = 0
            for index in 1...3 {
                // The next index must be unused until a command is submitted.
                try cluster.expectNothingCommitted(at: agreed + 1, because: "no command was submitted for it yet")

                // All three servers must then apply the command at that index.
                let command = "command \(index)"
                agreed = try await cluster.agree(on: command, servers: 3, retry: false)
                try cluster.expect(command, at: index, got: agreed)
            }
        }
    }

    /// The leader must send each command to each follower only once.
    package func testRPCBytes() {
        run(servers: 3, stage: .replication) { cluster in
            try await cluster.agree(on: "first", servers: 3, retry: false)

            // Count the traffic while ten commands of 5,000 bytes are committed, one after another.
            let before = cluster.bytesSent
            for index in 2...11 {
                let command = cluster.randomCommand(length: 5000)
                let agreed = try await cluster.agree(on: command, servers: 3, retry: false)
                try cluster.expect(command, at: index, got: agreed)
            }
            let sent = cluster.bytesSent - before

            // MIT allows 50,000 bytes for each server, and 50,000 for everything else. The lower bound is one copy for
            // each follower, compressed to five bits a character.
            let allowed = 2 * 50_000 * 5 / 8...3 * 50_000 + 50_000
            try cluster.expectBytes(sent, within: allowed, to: "replicate ten commands of 5,000 bytes")
        }
    }

    /// Followers are disconnected one by one. Commands must be committed as long as a majority remains, and not
    /// afterwards.
    package func testFollowerFailure() {
        run(servers: 3, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 3, retry: false)

            // One follower is disconnected. The other two servers must keep committing.
            let leader = try await cluster.checkOneLeader()
            cluster.disconnect((leader + 1) % 3)
            try await cluster.agree(on: "with two", servers: 2, retry: false)
            try await cluster.sleep(for: cluster.electionTimeout)
            try await cluster.agree(on: "still with two", servers: 2, retry: false)

            // The leader loses its other follower too. It must accept a command, but not commit it.
            let last = try await cluster.checkOneLeader()
            cluster.disconnect((last + 1) % 3)
            cluster.disconnect((last + 2) % 3)
            let index = try cluster.acceptedIndex(of: "alone", by: last, expecting: 4...4)
            try await cluster.sleep(for: cluster.electionTimeout * 2)
            try cluster.expectNothingCommitted(at: index, because: "its leader could reach no majority")
        }
    }

    /// Leaders are disconnected one by one. Commands must be committed as long as a majority remains, and not
    /// afterwards.
    package func testLeaderFailure() {
        run(servers: 3, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 3, retry: false)

            // The leader is disconnected. The other two must elect a new one, and keep committing.
            let first = try await cluster.checkOneLeader()
            cluster.disconnect(first)
            try await cluster.agree(on: "with two", servers: 2, retry: false)
            try await cluster.sleep(for: cluster.electionTimeout)
            try await cluster.agree(on: "still with two", servers: 2, retry: false)

            // The new leader is disconnected too, so no two servers can communicate.
            let second = try await cluster.checkOneLeader()
            cluster.disconnect(second)

            // No server may commit the next command. Its index is 4, unless leaders have added no-ops.
            let index = max(3, cluster.inspect(second)?.lastIndex ?? 0) + 1
            for server in 0..<cluster.size { _ = cluster.submit("alone", to: server) }
            try await cluster.sleep(for: cluster.electionTimeout * 2)
            try cluster.expectNothingCommitted(at: index, because: "no two servers could communicate")
        }
    }

    /// A follower that was disconnected must catch up when it returns.
    package func testFailAgree() {
        run(servers: 3, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 3, retry: false)

            // One follower is disconnected. The other two servers must commit four commands without it.
            let leader = try await cluster.checkOneLeader()
            cluster.disconnect((leader + 1) % 3)
            try await cluster.agree(on: "with two, 1", servers: 2, retry: false)
            try await cluster.agree(on: "with two, 2", servers: 2, retry: false)
            try await cluster.sleep(for: cluster.electionTimeout)
            try await cluster.agree(on: "with two, 3", servers: 2, retry: false)
            try await cluster.agree(on: "with two, 4", servers: 2, retry: false)

            // The follower returns, perhaps with a newer term. It must apply the missed commands and the new ones.
            cluster.connect((leader + 1) % 3)
            try await cluster.agree(on: "with all again, 1", servers: 3, retry: true)
            try await cluster.sleep(for: cluster.electionTimeout)
            try await cluster.agree(on: "with all again, 2", servers: 3, retry: true)
        }
    }

    /// Nothing may be committed while three of five servers are disconnected.
    package func testFailNoAgree() {
        run(servers: 5, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 5, retry: false)

            // The leader loses three of its four followers. It must accept a command, but not commit it.
            let leader = try await cluster.checkOneLeader()
            let cut = (1...3).map { (leader + $0) % 5 }
            for server in cut { cluster.disconnect(server) }
            let index = try cluster.acceptedIndex(of: "with two of five", by: leader, expecting: 2...2)
            try await cluster.sleep(for: cluster.electionTimeout * 2)
            try cluster.expectNothingCommitted(at: index, because: "its leader could reach only two of five servers")

            // The followers return, and the cluster must commit again.
            for server in cut { cluster.connect(server) }
            // The majority may have elected a leader of its own, whose log doesn't hold the command.
            let second = try await cluster.checkOneLeader()
            try cluster.expectAccepted("with all again", by: second, at: 2...3)
            try await cluster.agree(on: "the end", servers: 5, retry: true)
        }
    }

    /// Concurrent commands must get different indexes, and all must be committed.
    package func testConcurrentStarts() {
        run(servers: 3, stage: .replication) { cluster in
            // An election may discard commands, so the test starts again whenever the term changes.
            for attempt in 0..<5 {
                if attempt > 0 { try await cluster.sleep(for: .seconds(3)) }
                let leader = try await cluster.checkOneLeader()
                guard let first = cluster.submit("first \(attempt)", to: leader), first.isLeader else { continue }

                // Five tasks call `start` on the leader at the same time.
                let commands = (0..<5).map { "concurrent \(attempt).\($0)" }
                let indexes = await withTaskGroup(of: Int?.self) { group in
                    for command in commands {
                        group.addTask {
                            guard let submission = cluster.submit(command, to: leader), submission.isLeader,
                                submission.term == first.term
                            else { return nil }
                            return submission.index
                        }
                    }
                    return await group.reduce(into: [Int]()) { if let index = $1 { $0.append(index) } }
                }
                if cluster.hasTermOther(than: first.term) { continue }

                // The leader must have accepted all five commands.
                guard indexes.count == commands.count else {
                    throw LabFailure(
                        .commandRefused, nodes: [leader], term: first.term,
                        message: "S\(leader) accepted only \(indexes.count) of five concurrent commands.",
                        question: """
                            Does \(word: .start) accept every command on a leader, even while others are uncommitted?
                            """)
                }

                // All servers must apply them, at the indexes that `start` returned.
                var found: Set<String> = []
                for index in indexes {
                    let command = try await cluster.waitForCommit(at: index, servers: 3, term: first.term)
                    guard let command else { break }
                    found.insert(command)
                }
                if cluster.hasTermOther(than: first.term) { continue }
                try cluster.expectAll(
                    commands, in: found,
                    seenBy: """
                        S\(leader) accepted it at one of \(indexes.sorted())
                        """)
                return
            }
            throw cluster.termKeptChanging(attempts: 5)
        }
    }

    /// A disconnected leader must discard its uncommitted entries when it rejoins.
    package func testRejoin() {
        run(servers: 3, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 3, retry: true)

            // The leader is disconnected, and appends three entries that it cannot commit.
            let first = try await cluster.checkOneLeader()
            cluster.disconnect(first)
            for number in 1...3 { _ = cluster.submit("lost \(number)", to: first) }

            // The other two commit a different command at the first of these indexes.
            try await cluster.agree(on: "without the first leader", servers: 2, retry: true)

            // The old leader returns and the new one leaves. The next commit needs the old leader to replace its
            // entries.
            let second = try await cluster.checkOneLeader()
            cluster.disconnect(second)
            cluster.connect(first)
            try await cluster.agree(on: "without the second leader", servers: 2, retry: true)

            // All three servers must end with the same log.
            cluster.connect(second)
            try await cluster.agree(on: "with all again", servers: 3, retry: true)
        }
    }

    /// A leader must repair followers whose logs have 50 conflicting entries.
    package func testBackup() {
        run(servers: 5, stage: .replication) { cluster in
            try await cluster.agree(on: "with all", servers: 5, retry: true)

            // A leader and one follower fill their logs with 50 commands that can't be committed.
            let first = try await cluster.checkOneLeader()
            let others = (2...4).map { (first + $0) % 5 }
            for server in others { cluster.disconnect(server) }
            for number in 0..<50 { _ = cluster.submit("lost with the first pair, \(number)", to: first) }
            try await cluster.sleep(for: cluster.electionTimeout / 2)
            cluster.disconnect(first)
            cluster.disconnect((first + 1) % 5)

            // The other three commit 50 different commands.
            for server in others { cluster.connect(server) }
            for number in 0..<50 {
                try await cluster.agree(on: "kept by three, \(number)", servers: 3, retry: true)
            }

            // One of those three is disconnected, and the other two append 50 commands that can't be committed.
            let second = try await cluster.checkOneLeader()
            var leftOut = (first + 2) % 5
            if leftOut == second { leftOut = (second + 1) % 5 }
            cluster.disconnect(leftOut)
            for number in 0..<50 { _ = cluster.submit("lost with the second pair, \(number)", to: second) }
            try await cluster.sleep(for: cluster.electionTimeout / 2)

            // The disconnected server joins the first pair. It must be elected, and replace their 50 entries.
            for server in 0..<5 { cluster.disconnect(server) }
            for server in [first, (first + 1) % 5, leftOut] { cluster.connect(server) }
            for number in 0..<50 {
                try await cluster.agree(on: "kept by the rest, \(number)", servers: 3, retry: true)
            }

            // All servers return, and the second pair's entries must be replaced too.
            for server in 0..<5 { cluster.connect(server) }
            try await cluster.agree(on: "with all again", servers: 5, retry: true)
        }
    }

    /// The cluster must keep to the limits on RPCs for an election, a dozen commands and an idle second.
    package func testCount() {
        run(servers: 3, stage: .replication) { cluster in
            // The first election may take at most 30 RPCs.
            try await cluster.checkOneLeader()
            let toElect = cluster.requestsReceived
            // The count includes the first heartbeats, and the commit of a new leader's empty entry.
            let entries = cluster.commitCount
            let time = cluster.world.now - .zero
            if try entries == 0 || !cluster.excusesRPCs(toElect, above: 30, forCommands: entries, in: time) {
                // Split votes are bad luck, so a count that only they make too high passes.
                if toElect <= 30 || toElect - cluster.requestsOfSplitVotes > 30 {
                    try cluster.expectRPCs(toElect, within: 1...30, to: "elect the first leader")
                }
            }

            // Count the RPCs for commands and for an idle second. Try again if an election spoils the count.
            for attempt in 0..<5 {
                if attempt > 0 { try await cluster.sleep(for: .seconds(3)) }
                if try await cluster.countRPCs(attempt: attempt) { return }
            }
            throw cluster.termKeptChanging(attempts: 5)
        }
    }
}

extension RaftCluster {
    /// One attempt of `testCount`: a dozen commands, then a second of idleness.
    /// - Returns: false if the term changed, so that the counts mean nothing.
    fileprivate func countRPCs(attempt: Int) async throws -> Bool {
        let leader = try await checkOneLeader()
        let before = requestsReceived
        let traffic = self.traffic
        let start = world.now

        // Twelve commands are submitted at once, and must get consecutive indexes.
        let extra = 10
        guard let first = submit("count \(attempt)", to: leader), first.isLeader else { return false }
        var commands: [(command: String, index: Int)] = []
        for number in 1..<(extra + 2) {
            let command = "count \(attempt).\(number) \(randomCommand(length: 8))"
            guard let submission = submit(command, to: leader), submission.isLeader, submission.term == first.term
            else { return false }
            try expectNext(submission, after: first, number: number, from: leader)
            commands.append((command, submission.index))
        }

        // All servers must apply the commands, with at most 42 RPCs.
        for (command, index) in commands.prefix(extra) {
            guard try await waitForCommit(at: index, servers: 3, term: first.term) != nil else { return false }
            try expect(command, at: index, got: index)
        }
        if hasTermOther(than: first.term) { return false }
        let count = requestsReceived - before
        let bound = (extra + 1 + 3) * 3
        if try !excusesRPCs(count, above: bound, forCommands: extra + 2, in: world.now - start) {
            try expectRPCs(count, within: 0...bound, to: "commit a dozen commands", since: traffic)
        }

        // An idle second may take at most 60 RPCs.
        let idleStart = requestsReceived
        let idleTraffic = self.traffic
        try await sleep(for: electionTimeout)
        if hasTermOther(than: first.term) { return false }
        try expectRPCs(
            requestsReceived - idleStart, within: 0...(3 * 20), to: "stay idle for a second", since: idleTraffic)
        return true
    }
}
