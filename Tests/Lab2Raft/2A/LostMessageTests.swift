import Lab2RaftGrading
import Lab2RaftSolution

/// Lab 2A with specific messages lost or delayed.
final class LostMessageTests: LabTestCase {
    /// Every request arrives twice, and the first reply is lost. A server must grant its vote to the same candidate
    /// again.
    func testTheFirstAnswerIsLost() {
        raft(Raft.self, servers: 3, points: 3, stage: .election) { cluster in
            // A candidate receives only the reply to the second copy of each request.
            cluster.conditions.duplication = 1
            cluster.conditions.losesEarlierReplies = true

            // Elections must still succeed: the first one, and one after each disconnection of the leader.
            for _ in 0..<3 {
                let leader = try await cluster.checkOneLeader()
                cluster.disconnect(leader)
                try await cluster.checkOneLeader()
                cluster.connect(leader)
            }
        }
    }

    /// A single lost heartbeat must not start an election, even while another follower is disconnected.
    func testALostHeartbeatStartsNoElection() {
        raft(Raft.self, servers: 5, points: 2, stage: .election, timeLimit: .seconds(180)) { cluster in
            // In the first attempt, one follower has two turns in a row. In the second, none has.
            for (cut, ordinal) in [(10, "tenth"), (12, "twelfth")] {
                let leader = try await cluster.checkOneLeader()
                try await cluster.sleep(for: .milliseconds(300))
                let term = try cluster.settledTerm()
                let away = (leader + 4) % 5

                // The followers take turns to miss one heartbeat. After some rounds, one of them is disconnected.
                var lastLoss: (follower: Int, time: VirtualTime)?
                var hasLostTwo = false
                for round in 0..<40 {
                    if round == cut { cluster.disconnect(away) }
                    let follower = (leader + 1 + round % (round < cut ? 4 : 3)) % 5
                    let lost = cluster.world.messages.drop(.requests(from: [leader], to: [follower]))
                    try await cluster.world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) { lost.count > 0 }
                    lost.end()
                    if lost.count > 0, let lastLoss, lastLoss.follower == follower {
                        hasLostTwo = cluster.lastRequest(from: leader, to: follower) ?? .zero < lastLoss.time
                    }
                    lastLoss = (follower, cluster.world.now)
                    try await cluster.sleep(for: .milliseconds(350))
                }

                // If heartbeats are rare, two turns lose two in a row, which may start an election.
                if hasLostTwo, cluster.status(of: leader)?.term != term {
                    cluster.connect(away)
                    try await cluster.sleep(for: .seconds(5))
                    continue
                }

                // No connected follower may have started an election.
                let fault: String =
                    "but one heartbeat at a time was lost, and S\(away) was cut off after the \(ordinal)"
                return try cluster.expectSameTerm(term, as: try cluster.settledTerm(though: fault), though: fault)
            }
        }
    }

    /// A vote arrives after its candidate has started the next election. The candidate must not count it.
    func testAVoteComesLate() {
        raft(Raft.self, servers: 3, points: 4, stage: .election) { cluster in
            let lateVote = cluster.world.mark("a vote arrives after its election has ended")
            let messages = cluster.world.messages
            let old = try await cluster.checkOneLeader()
            let candidate = (old + 1) % 3
            let voter = (old + 2) % 3
            let first = cluster.status(of: old)?.term ?? 0

            // The leader is disconnected. The voter's clock is slow, so the other follower becomes the candidate.
            cluster.setClockRate(0.1, of: voter)
            cluster.disconnect(old)

            // The voter grants its vote, but the network holds the reply.
            let vote = messages.hold(.replies(from: [voter], to: [candidate]))
            // Earlier replies pass, because they may answer a PreVote, or refuse while the old leader seems alive.
            let requests = messages.hold(.requests(from: [voter], to: [candidate]))
            let hasVoted = try await cluster.world.wait(within: .seconds(30)) {
                let isInNewTerm = cluster.status(of: voter)?.term ?? 0 > first
                if isInNewTerm, cluster.inspect(voter)?.votedFor == candidate { return true }
                vote.release()
                return false
            }

            // The candidate times out and starts another election, whose request is lost.
            messages.drop(.requests(from: [candidate], to: [voter]))
            let term = cluster.status(of: voter)?.term ?? 0
            let hasMovedOn = try await cluster.world.wait(within: .seconds(3)) {
                cluster.status(of: candidate)?.term ?? 0 > term
            }
            lateVote.reach(if: hasVoted && hasMovedOn && vote.heldCount > 0)

            // The old vote arrives. An invariant checks that it does not elect the candidate (`unelectedLeader`).
            vote.end()
            requests.end()
            try await cluster.sleep(for: .milliseconds(100))
        }
    }

    /// Rejections with a newer term arrive late. A server may discard a stale one, but must adopt the term of a current
    /// one.
    ///
    /// A rejection is stale if the election has been won without it, or if the sender of the heartbeat is no longer the
    /// leader. Invariants check that a server adopts the term of a current rejection (`termIgnored`), and that it
    /// clears its vote whenever it adopts a term (`voteNotAskedFor`). In the end, a leader that a rejection has deposed
    /// must start an election.
    func testRefusalsComeLate() {
        raft(Raft.self, servers: 3, points: 2, stage: .election) { cluster in
            let lateRejection = cluster.world.mark("a rejection arrives after a new leader has been elected")
            let messages = cluster.world.messages
            for rejectsVoteRequest in [true, false] {
                // A disconnected follower gets several terms ahead.
                let old = try await cluster.checkOneLeader()
                let ahead = (old + 1) % 3
                let next = (old + 2) % 3
                cluster.disconnect(ahead)
                try await cluster.sleep(for: .seconds(3))

                // The follower reconnects and rejects every request. The network holds these rejections, and drops its
                // own requests.
                messages.drop(.requests(from: [ahead], to: [old, next]))
                let rejections = [old, next].map { messages.hold(.replies(from: [ahead], to: [$0])) }
                // A constant latency keeps the rejections in the order of their requests.
                for server in [old, next] { cluster.setLatency(.milliseconds(1), from: server, to: ahead) }
                cluster.connect(ahead)
                try await cluster.world.wait(within: .seconds(1)) { rejections[0].heldCount > 0 }

                // The third server stops receiving heartbeats, and is elected with the old leader's vote.
                messages.drop(.requests(from: [old], to: [next]))
                let hasWon = { cluster.status(of: next)?.isLeader == true && rejections[1].heldCount > 0 }
                var isElected = try await cluster.world.wait(
                    within: .seconds(5), lookingEvery: .milliseconds(1), until: hasWon)
                if !isElected {
                    // A leader may ignore candidates, so its first rejection deposes it. Its last one stays held.
                    rejections[0].release(1)
                    rejections[0].lose(rejections[0].heldCount - 1)
                    rejections[1].lose()
                    isElected = try await cluster.world.wait(
                        within: .seconds(5), lookingEvery: .milliseconds(1), until: hasWon)
                }
                lateRejection.reach(if: isElected && rejections[0].heldCount > 0)

                // One stale rejection arrives: of the new leader's RequestVote in the first round, and of the old
                // leader's heartbeat in the second. Its receiver may adopt the term or ignore it.
                let term = cluster.status(of: next)?.term
                rejections[rejectsVoteRequest ? 1 : 0].release(1)
                try await cluster.sleep(for: .milliseconds(650))

                // If the new leader ignored the stale rejection, deliver the rejections of its heartbeats. The leader
                // must now step down.
                if rejectsVoteRequest, cluster.status(of: next)?.term == term {
                    rejections[1].end()
                    try await cluster.sleep(for: .milliseconds(650))
                }

                // The faults end before the next round.
                for server in [old, next] { cluster.setLatency(nil, from: server, to: ahead) }
                messages.endAll()
            }
            try await cluster.expectElectionAfterRejection()
        }
    }

    /// The deciding vote arrives together with a request from a newer term. The candidate may lead only the term in
    /// which it was elected.
    func testANewerTermMeetsTheLastVote() {
        raft(Raft.self, servers: 3, points: 4, stage: .election) { cluster in
            let collision = cluster.world.mark("the deciding vote arrives together with another candidate's request")
            let messages = cluster.world.messages
            for _ in 0..<6 {
                // A disconnected follower gets several terms ahead.
                let old = try await cluster.checkOneLeader()
                let ahead = (old + 1) % 3
                let next = (old + 2) % 3
                cluster.disconnect(ahead)
                try await cluster.sleep(for: .seconds(2))

                // The follower reconnects, and the network holds its RequestVote to the third server.
                messages.drop(.requests(from: [old, next], to: [ahead]))
                messages.drop(.requests(from: [ahead], to: [old]))
                let newerRequest = messages.hold(.requests(from: [ahead], to: [next]))
                cluster.connect(ahead)
                try await cluster.world.wait(within: .seconds(2)) { newerRequest.heldCount > 0 }

                // The third server stops receiving heartbeats and starts an election. The old leader's vote is held
                // too.
                messages.drop(.requests(from: [old], to: [next]))
                let votes = messages.hold(.replies(from: [old], to: [next]))
                try await cluster.world.wait(within: .seconds(2), lookingEvery: .milliseconds(1)) {
                    votes.heldCount > 0
                }
                collision.reach(if: votes.heldCount > 0 && newerRequest.heldCount > 0)

                // Both messages arrive at once. An invariant checks that the candidate does not become the leader of
                // the newer term (`unelectedLeader`).
                votes.release(1)
                newerRequest.release(1)
                try await cluster.sleep(for: .milliseconds(20))
                messages.endAll()
            }
        }
    }

    /// A new leader must send its first heartbeats at once.
    func testANewLeaderSpeaksAtOnce() {
        raft(Raft.self, servers: 5, points: 1, stage: .election) { cluster in
            for _ in 0..<5 {
                // The leader is disconnected. Its successor must reach the others within 80 ms of winning.
                let old = try await cluster.checkOneLeader()
                cluster.disconnect(old)
                try await cluster.expectHeartbeatsAtOnce(among: (0..<5).filter { $0 != old })
                cluster.connect(old)
            }
        }
    }

    /// A new leader is disconnected before its first heartbeat arrives. The servers that voted for it must elect
    /// another.
    func testANewLeaderIsCutOffAtOnce() {
        raft(Raft.self, servers: 5, points: 4, stage: .election) { cluster in
            let earlyCut = cluster.world.mark("a leader is disconnected just after its election")

            // Messages take longer than the test needs to notice a new leader.
            cluster.conditions.latency = .constant(.milliseconds(30))
            for _ in 0..<4 {
                // The leader is disconnected, and so is its successor as soon as it wins.
                let old = try await cluster.checkOneLeader()
                cluster.disconnect(old)
                let others = (0..<5).filter { $0 != old }
                let winner = try await cluster.waitForLeader(among: others, within: .seconds(5))
                if let winner { cluster.disconnect(winner) }
                earlyCut.reach(if: winner != nil)

                // The remaining three have received no heartbeat. They must time out and elect one of themselves.
                try await cluster.checkOneLeader(among: others.filter { $0 != winner })
                for server in 0..<5 { cluster.connect(server) }
            }
        }
    }

    /// A leader must send only heartbeats to two disconnected servers, and stop requesting their votes.
    func testWhoLeadsAsksForNoMoreVotes() {
        raft(Raft.self, servers: 5, points: 1, stage: .election) { cluster in
            // The leader and a follower are disconnected, so they never reply to the next candidate.
            let old = try await cluster.checkOneLeader()
            cluster.disconnect(old)
            cluster.disconnect((old + 1) % 5)
            let leader = try await cluster.checkOneLeader()

            // The winner may send only its regular heartbeats for the next two seconds.
            let calls = cluster.callsMade(by: leader)
            let traffic = cluster.traffic
            try await cluster.sleep(for: .seconds(2))
            try cluster.expectRPCs(
                cluster.callsMade(by: leader) - calls, within: 0...100,
                to: "let S\(leader) lead for two seconds while two servers are cut off", since: traffic,
                question: "Does the leader keep retrying RequestVote, or send more than ten heartbeats a second?")
        }
    }
}

extension RaftCluster {
    /// A rejection deposes the leader, which is then cut off. Nothing resets its election timer, which must still run.
    fileprivate func expectElectionAfterRejection() async throws {
        let rejection = world.mark("a leader steps down before any request of a newer term reaches it")
        let old = try await checkOneLeader()
        let others = (0..<size).filter { $0 != old }

        // The others elect a new leader. The old one's heartbeats are held, and no request reaches it.
        let heartbeats = world.messages.hold(.requests(from: [old], to: Set(others)))
        let silence = world.messages.drop(.requests(from: Set(others), to: [old]))
        defer { silence.end() }
        try await checkOneLeader(among: others)

        // The heartbeats arrive, and are rejected.
        heartbeats.end()
        let hasSteppedDown = try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) {
            status(of: old)?.isLeader == false
        }
        rejection.reach(if: hasSteppedDown)
        guard hasSteppedDown else { return }

        // A PreVote counts as an election, so any request will do.
        disconnect(old)
        let start = world.now
        let calls = callsMade(by: old)
        world.enforces(.seconds(12), .noLeader, citing: "2A.8")
        if try await world.wait(within: .seconds(12), until: { callsMade(by: old) > calls }) { return }
        throw LabFailure(
            .noLeader, nodes: [old], since: start, section: "5.2",
            message: """
                S\(old) stepped down as leader, without granting a vote or receiving a request from the new leader. It \
                was then cut off, and started no election in 12 seconds.
                """,
            question: "Does the election timer run again when a reply with a newer term deposes a leader?"
        ).citing("2A.8")
    }
}
