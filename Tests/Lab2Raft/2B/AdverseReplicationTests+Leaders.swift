import Lab2RaftGrading
import Lab2RaftSolution

// Leaders that are deposed, are elected again, or receive no replies.
extension AdverseReplicationTests {
    /// Only one of five connected servers has all committed entries. The other four candidates must not keep it from
    /// being elected.
    func testOutdatedServersDoNotHoldUpElections() {
        raft(Raft.self, servers: 9, points: 5, stage: .replication) { cluster in
            for round in 0..<6 {
                try await cluster.agree(on: "round \(round), all", servers: 9, retry: true)
                let leader = try await cluster.checkOneLeader()
                let others = (0..<9).filter { $0 != leader }
                let outdated = others[0..<4]
                let upToDate = others[4..<8]

                // Four of nine servers miss a command.
                for server in outdated { cluster.disconnect(server) }
                try await cluster.agree(on: "round \(round), five", servers: 5, retry: true)

                // The four servers reconnect, and all but one of the servers that have the command are disconnected.
                let survivor = upToDate.last!
                for server in [leader] + upToDate.dropLast() { cluster.disconnect(server) }
                for server in outdated { cluster.connect(server) }

                // That server must be elected, although the other four keep starting elections.
                let winner = try await cluster.checkOneLeader()
                try cluster.expect(winner, isOneOf: [survivor], because: "it alone has every committed entry")
                for server in 0..<9 { cluster.connect(server) }
            }
        }
    }

    /// Deposed leaders return with uncommitted entries while old requests still arrive. Those entries must be replaced,
    /// even at index 1.
    ///
    /// Invariants check that only a term's leader adds entries (`foreignEntry`), Leader Append-Only
    /// (`leaderRewroteLog`) and Log Matching (`logMismatch`).
    func testLeadersReturnWithEntriesOfTheirOwn() {
        raft(Raft.self, servers: 5, points: 5, stage: .replication) { cluster in
            cluster.conditions.duplication = 0.3
            cluster.conditions.requestDelay = .zero ... .milliseconds(40)
            for round in 0..<8 {
                // The leader and one follower are in a minority, and append entries that they cannot commit.
                let leader = try await cluster.checkOneLeader()
                let follower = (leader + 1 + cluster.random(below: 4)) % 5
                let rest = (0..<5).filter { $0 != leader && $0 != follower }
                cluster.partition([[leader, follower], rest])
                for number in 0..<(round == 0 ? 1 : 1 + cluster.random(below: 6)) {
                    _ = cluster.submit("lost in round \(round), \(number)", to: leader)
                }

                // The majority elects a leader, which puts other commands at those indexes.
                let second = try await cluster.checkOneLeader(among: rest)
                for number in 0..<(1 + cluster.random(below: 6)) {
                    _ = cluster.submit("kept in round \(round), \(number)", to: second)
                }
                try await cluster.sleep(for: .milliseconds(100 + cluster.random(below: 200)))
                if round.isMultiple(of: 2) {
                    // In every other round, a third leader has to find where the logs diverge.
                    cluster.partition([(0..<5).filter { $0 != second }])
                    _ = try await cluster.waitForLeader(among: rest.filter { $0 != second }, within: .seconds(2))
                }

                // The network heals, and the next round may begin before the logs are repaired.
                cluster.heal()
                try await cluster.sleep(for: .milliseconds(cluster.random(below: 300)))
            }
        }
    }

    /// A reply from an earlier term reaches a re-elected leader after 15 seconds. The leader must not count it towards
    /// a majority.
    func testAReplyOfAnEarlierTerm() {
        raft(Raft.self, servers: 5, points: 4, stage: .replication) { cluster in
            let lateReply = cluster.world.mark("a re-elected leader has an uncommitted entry when an old reply is due")
            try await cluster.agree(on: "with all", servers: 5, retry: true)
            let leader = try await cluster.checkOneLeader()
            let others = (0..<5).filter { $0 != leader }
            let follower = others[0]
            let rest = Array(others[1...])

            // In a minority, one follower stores twenty entries. Its reply will take 15 s.
            cluster.partition([[leader, follower], rest])
            let arrival = cluster.world.now + .seconds(15)
            cluster.setLatency(.seconds(15), from: follower, to: leader)
            for number in 0..<20 { _ = cluster.submit("lost \(number)", to: leader) }
            try await cluster.sleep(for: .milliseconds(150))
            cluster.setLatency(nil, from: follower, to: leader)

            // The majority elects a leader, which replaces those entries everywhere.
            try await cluster.checkOneLeader(among: rest)
            try await cluster.agree(on: "kept by three", servers: 3, retry: true)
            cluster.heal()
            try await cluster.agree(on: "kept by all", servers: 5, retry: true)
            let second = try await cluster.checkOneLeader()
            // The scenario cannot continue if that follower was elected. Other seeds cover it.
            guard second != follower else { return }

            if second != leader {
                // Re-elect the first leader: it gets one more entry than the other two servers that stay connected.
                cluster.partition([[second, leader]])
                _ = cluster.submit("kept for the first", to: second)
                let limit = Duration.milliseconds(200)
                cluster.world.enforces(limit, .tooSlow)
                try await cluster.sleep(for: limit)
                cluster.disconnect(second)
                cluster.disconnect(rest.last { $0 != second }!)
                cluster.heal()
                let last = try await cluster.checkOneLeader()
                // The invariants rule out illegal votes, so another server wins only if the entry was sent too late.
                guard last == leader else {
                    throw cluster.world.endScenario(
                        with: LabFailure(
                            .tooSlow, nodes: [second, leader], section: "5.3",
                            message: """
                                S\(last) was elected, so the command that S\(second) was given did not reach \
                                S\(leader) within \(limit.inMilliseconds) ms. \(cluster.situation)
                                """,
                            question: "Does a leader send a new command at once?"))
                }
            }

            // The late reply arrives while only two of five servers have a new entry. It must not be committed.
            try await cluster.sleep(for: arrival - cluster.world.now - .milliseconds(20))
            let reachable = rest.first { cluster.isConnected($0) && $0 != second }!
            for server in others where server != reachable { cluster.setLink(from: leader, to: server, isUp: false) }
            guard let submission = cluster.submit("on two of five", to: leader), submission.isLeader else { return }
            lateReply.reach()
            try await cluster.sleep(for: .milliseconds(220))
            let reason = "only its leader and one follower store it"
            try cluster.expectNothingCommitted(at: submission.index, because: reason)
        }
    }

    /// A leader that receives no replies must not commit anything.
    func testALeaderThatHearsNothing() {
        raft(Raft.self, servers: 5, points: 4, stage: .replication) { cluster in
            let noReplies = cluster.world.mark("a leader receives no replies and no successor commits in its place")
            try await cluster.agree(on: "with all", servers: 5, retry: true)

            // All messages to the leader are lost. It accepts a command, which the followers store.
            let leader = try await cluster.checkOneLeader()
            for server in 0..<5 where server != leader { cluster.setLink(from: server, to: leader, isUp: false) }
            let index = try cluster.acceptedIndex(of: "to a deaf leader", by: leader, expecting: 2...2)
            try await cluster.sleep(for: cluster.electionTimeout)
            // If the leader steps down, its successor may commit the command together with a no-op.
            guard cluster.commitCount <= index else { return }
            noReplies.reach()

            // Otherwise no server knows that a majority has the command, so none may apply it.
            try cluster.expectNothingCommitted(at: index, because: "its leader received no reply from any follower")
        }
    }

    /// Three servers go through 120 elections with short-lived leaders, which often produces Figure 8. The log must
    /// stay safe.
    ///
    /// Each leader reaches only some servers and receives only some replies. Other messages are lost, or arrive terms
    /// later. Invariants check each commit (`committedOldTerm`, `committedTooEarly`) and Leader Completeness
    /// (`incompleteLeader`).
    func testOneLeaderAfterAnother() {
        raft(Raft.self, servers: 3, points: 5, stage: .replication, timeLimit: .seconds(600)) {
            try await $0.runRivalLeaders(rounds: 2)
            try await $0.runLeaderChurn(elections: 120, crashes: false)
            try await $0.runRivalLeaders(rounds: 4)
        }
    }
}
