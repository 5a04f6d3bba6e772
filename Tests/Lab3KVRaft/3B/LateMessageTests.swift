import Lab2RaftSolution
import Lab3KVRaftGrading

/// Lab 3B: what comes late to a log that was shortened meanwhile, what comes to a cluster that rests, and what comes in
/// a row.
final class LateMessageTests: LabTestCase, HasRubric {
    static var rubric: Rubric { .keyValue }

    /// Requests that arrive twice and late begin before the receiver's snapshot, and end before it or after it.
    func testLateRequestsAcrossSnapshots() {
        raft(Raft.self, servers: 3, points: 4) { cluster in
            cluster.snapshotInterval = 3
            try await cluster.agree(on: "the first", servers: 3, retry: true)
            cluster.conditions.duplication = 0.7
            cluster.conditions.requestDelay = .zero ... .milliseconds(250)
            for round in 0..<40 {
                for number in 0..<(1 + cluster.random(below: 5)) {
                    for server in 0..<3 { _ = cluster.submit("round \(round), \(number) at S\(server)", to: server) }
                }
                try await cluster.sleep(for: .milliseconds(cluster.random(below: 150)))
            }
        }
    }

    /// A follower that can't answer takes snapshots, while the leader's service is slow and takes none: each request
    /// begins where the leader's last news of it ends, before the follower's snapshot, and brings entries after it.
    func testRequestsBeginBeforeTheSnapshot() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            for round in 0..<3 {
                cluster.snapshotInterval = 3
                try await cluster.agree(on: "round \(round)", servers: 3, retry: true)
                let leader = try await cluster.checkOneLeader()
                let (mute, third) = ((leader + 1) % 3, (leader + 2) % 3)
                cluster.setServicePause(.seconds(3), of: leader)
                cluster.setLink(from: mute, to: leader, isUp: false)
                for number in 0..<10 {
                    _ = cluster.submit("round \(round), \(number)", to: leader)
                    try await cluster.sleep(for: .milliseconds(110))
                }
                // From now on the leader needs the follower that it has not heard for so long.
                cluster.disconnect(third)
                _ = cluster.submit("round \(round), without S\(third)", to: leader)
                try await cluster.sleep(for: .milliseconds(150))
                cluster.setLink(from: mute, to: leader, isUp: true)
                try await cluster.sleep(for: .milliseconds(400))
                cluster.setServicePause(nil, of: leader)
                cluster.connect(third)
            }
        }
    }

    /// A follower can't tell its leader that it has the first entry of a new term, and takes a snapshot that ends
    /// there. The leader's service is slow and takes none. So its requests begin before that snapshot, in an older
    /// term.
    func testASnapshotEndsWhereTheTermChanges() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            let interval = 3
            cluster.snapshotInterval = interval
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            while (cluster.lastApplied + 1) % interval != 0 {
                try await cluster.agree(on: "one more", servers: 3, retry: true)
            }
            cluster.restart(try await cluster.checkOneLeader())
            let leader = try await cluster.checkOneLeader()
            let (mute, third) = ((leader + 1) % 3, (leader + 2) % 3)
            cluster.setServicePause(.seconds(3), of: leader)
            cluster.setLink(from: mute, to: leader, isUp: false)
            _ = cluster.submit("the first of its term", to: leader)
            try await cluster.sleep(for: .milliseconds(300))
            // From now on the leader needs the follower that it has not heard for so long.
            cluster.disconnect(third)
            cluster.setLink(from: mute, to: leader, isUp: true)
            try await cluster.expectCommit(of: "with S\(mute)", by: leader, with: mute)
            cluster.setServicePause(nil, of: leader)
        }
    }

    /// A follower whose answers take long gets one snapshot after the other, sometimes two at once. Then one comes to a
    /// candidate, from the leader of its term.
    func testOneSnapshotAfterAnother() {
        raft(Raft.self, servers: 3, points: 4) { cluster in
            let behind = try await cluster.sendOneSnapshotAfterAnother()
            try await cluster.sendSnapshotToCandidate(behind)
            try await cluster.agree(on: "with all again", servers: 3, retry: true)
        }
    }

    /// One follower's answers reach the leader at the instant of its heartbeats: it commits, and takes a snapshot,
    /// while an older one is about to leave for the other follower.
    func testASnapshotIsTakenWhileOneLeaves() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            cluster.snapshotInterval = 1
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            let behind = (try await cluster.checkOneLeader() + 1) % 3
            // It is down meanwhile, since alone it would begin terms of its own.
            cluster.crash(behind)
            for number in 0..<3 { try await cluster.agree(on: "with two, \(number)", servers: 2, retry: true) }
            let leader = try await cluster.checkOneLeader()
            // It never says what it has, and so gets a snapshot with each heartbeat.
            for server in 0..<3 where server != behind { cluster.setLink(from: behind, to: server, isUp: false) }
            cluster.conditions.timerWait = .milliseconds(110)
            cluster.start(behind)
            for number in 0..<80 {
                _ = cluster.submit("meanwhile, \(number)", to: leader)
                try await cluster.sleep(for: .milliseconds(50))
            }
        }
    }

    /// A follower has taken a snapshot, and before it can say so, the leader takes a newer one. Then nobody asks for
    /// anything: the follower still lacks what came in between.
    func testTheLeaderGoesOnBeforeTheAnswer() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            cluster.snapshotInterval = 4
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            for round in 0..<2 {
                let leader = try await cluster.checkOneLeader()
                let behind = (leader + 1) % 3
                cluster.crash(behind)
                for number in 0..<8 {
                    try await cluster.agree(on: "round \(round), with two, \(number)", servers: 2, retry: true)
                }
                let before = cluster.inspect(leader)?.snapshotIndex ?? 0
                cluster.setLatency(.milliseconds(100), from: behind, to: leader)
                cluster.start(behind)
                try await cluster.world.wait(within: .seconds(3), lookingEvery: .microseconds(200)) {
                    cluster.inspect(behind)?.snapshotIndex ?? 0 >= before
                }
                // Less than two heartbeats are lost, and the answer isn't.
                cluster.setLink(from: leader, to: behind, isUp: false)
                for number in 0..<4 { _ = cluster.submit("round \(round), meanwhile, \(number)", to: leader) }
                try await cluster.sleep(for: .milliseconds(130))
                cluster.setLink(from: leader, to: behind, isUp: true)
                cluster.setLatency(nil, from: behind, to: leader)
                try await cluster.expectCatchUp(
                    of: behind, to: cluster.lastApplied, within: .seconds(6), after: "its leader could reach it again")
            }
        }
    }

    /// A snapshot comes while the service still deals with an entry that it stands for. When the service is done, it
    /// hands over its own snapshot, and that is the older one.
    func testASnapshotOvertakesTheService() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            let interval = 3
            cluster.snapshotInterval = interval
            try await cluster.agree(on: "with all", servers: cluster.size, retry: true)
            let slow = (try await cluster.checkOneLeader() + 1) % cluster.size
            while (cluster.lastApplied(on: slow) + 1) % interval != 0 {
                try await cluster.agree(on: "one more", servers: cluster.size, retry: true)
            }
            cluster.setServicePause(.seconds(5), of: slow)
            try await cluster.agree(on: "what takes long", servers: cluster.size, retry: true)
            cluster.disconnect(slow)
            cluster.setServicePause(nil, of: slow)
            for number in 0..<8 {
                try await cluster.agree(on: "with two, \(number)", servers: cluster.size - 1, retry: true)
            }
            cluster.connect(slow)
            try await cluster.sleep(for: .seconds(5))
            try await cluster.agree(on: "with all again", servers: cluster.size, retry: true)
            cluster.restart(slow)
            try await cluster.agree(on: "after its restart", servers: cluster.size, retry: true)
        }
    }

    /// A leader that is cut off fills its log with what nobody commits, far beyond the place where the others take a
    /// snapshot. When it is back and gets that one, nothing of its own log is worth keeping.
    func testASnapshotReplacesALongerLog() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            cluster.snapshotInterval = 4
            try await cluster.agree(on: "with all", servers: 3, retry: true)
            let leader = try await cluster.checkOneLeader()
            cluster.disconnect(leader)
            for number in 0..<30 { _ = cluster.submit("alone, \(number)", to: leader) }
            for number in 0..<9 { try await cluster.agree(on: "with two, \(number)", servers: 2, retry: true) }
            cluster.connect(leader)
            try await cluster.expectCatchUp(
                of: leader, to: cluster.lastApplied, within: .seconds(6), after: "it was connected again")
        }
    }

    /// Two servers have missed what the others have only as a snapshot. One of them gets it, and is elected before it
    /// restarts or takes one of its own. Then the other comes back.
    func testASnapshotIsPassedOn() {
        raft(Raft.self, servers: 5, points: 3) { cluster in
            cluster.snapshotInterval = 4
            for number in 1...4 { try await cluster.agree(on: "with all, \(number)", servers: 5, retry: true) }
            let leader = try await cluster.checkOneLeader()
            let (heir, last) = ((leader + 1) % 5, (leader + 2) % 5)
            let others = (0..<5).filter { $0 != heir && $0 != last }
            for server in [heir, last] { cluster.crash(server) }
            for number in 1...8 { try await cluster.agree(on: "with three, \(number)", servers: 3, retry: true) }
            cluster.start(heir)
            try await cluster.agree(on: "with four", servers: 4, retry: true)
            // So it is the first whose election timer runs out.
            for server in others {
                cluster.setClockRate(0.05, of: server)
                cluster.restart(server)
            }
            try await cluster.world.wait(within: .seconds(3)) { cluster.status(of: heir)?.isLeader == true }
            for server in others { cluster.setClockRate(1, of: server) }
            cluster.start(last)
            try await cluster.agree(on: "with all again", servers: 5, retry: true)
        }
    }

    /// A follower gets a snapshot, and nothing else, when nobody asks for anything. Its service has the state at
    /// once, and not only when the next command comes. After a restart it gets it again, or finds it on the disk.
    func testASnapshotReachesAnIdleService() {
        raft(Raft.self, servers: 3, points: 3) { cluster in
            cluster.snapshotInterval = 4
            let leader = try await cluster.checkOneLeader()
            let away = (leader + 1) % 3
            cluster.crash(away)
            for number in 1...8 { try await cluster.agree(on: "number \(number)", servers: 2, retry: true) }
            // Whoever leads then has its snapshot from the disk.
            for server in 0..<3 where server != away { cluster.restart(server) }
            try await cluster.checkOneLeader()
            cluster.start(away)
            try await cluster.expectCatchUp(
                of: away, to: 8, within: .seconds(4), after: "it was started and could talk")
            cluster.restart(away)
            try await cluster.expectRestored(upTo: 8, on: away)
        }
    }
}

extension RaftCluster {
    /// A leader must commit a command with a follower that has a snapshot of what the leader's requests begin with.
    fileprivate func expectCommit(of command: String, by leader: Int, with follower: Int) async throws {
        guard let submission = submit(command, to: leader), submission.isLeader else { return }
        try await expectCatchUp(within: .seconds(2)) {
            inspect(leader)?.commitIndex ?? 0 >= submission.index || status(of: leader)?.isLeader != true
        } otherwise: { kind, time in
            LabFailure(
                kind, nodes: [leader, follower], term: submission.term, index: submission.index, section: "7",
                message: """
                    S\(leader) has not committed index \(submission.index) in \(time.inSeconds) s, though S\(follower) \
                    can talk to it and the two are a majority. S\(follower)'s snapshot ends at index \
                    \(inspect(follower)?.snapshotIndex ?? 0), the first of a term, and the leader's requests may begin \
                    before that. \(situation)
                    """,
                question: """
                    When a follower skips the entries that its snapshot stands for, which entry comes before the rest? \
                    The request's prevLogTerm is the term of another one.
                    """)
        }
    }

    /// A follower whose answers take four seconds lacks what the leader has no more, and the leader goes on: each
    /// heartbeat brings a newer snapshot than the one before. For a while, some arrive at the same instant.
    /// - Returns: the follower, which runs.
    /// - Throws: what `expectNoElection` throws if it starts an election meanwhile.
    fileprivate func sendOneSnapshotAfterAnother() async throws -> Int {
        snapshotInterval = 3
        try await agree(on: "with all", servers: size, retry: true)
        let leader = try await checkOneLeader()
        let behind = (leader + 1) % size
        // It is down meanwhile, since alone it would begin terms of its own.
        crash(behind)
        for number in 0..<8 { try await agree(on: "with two, \(number)", servers: size - 1, retry: true) }
        for server in 0..<size where server != behind { setLatency(.seconds(4), from: behind, to: server) }
        conditions.arrivalInterval = .milliseconds(150)
        conditions.arrivalReceivers = [behind]
        start(behind)
        try await sleep(for: .milliseconds(300))
        try await expectNoElection(by: behind, under: leader, though: "but that S\(behind)'s answers take 4 s") {
            for number in 0..<150 {
                _ = submit("in a row, \(number)", to: leader)
                try await sleep(for: .milliseconds(20))
                if number == 60 { conditions.arrivalInterval = .zero }
            }
        }
        conditions.arrivalReceivers = nil
        for server in 0..<size { setLatency(nil, from: behind, to: server) }
        return behind
    }

    /// A server that is alone becomes a candidate in the very term that the others' leader leads, and then hears it.
    /// The leader has the entries that it lacks only as a snapshot.
    /// - Parameter server: who is to be the candidate.
    fileprivate func sendSnapshotToCandidate(_ server: Int) async throws {
        crash(server)
        heal()
        // The others must be ahead, for alone it begins term after term.
        for _ in 0..<3 { restart(try await checkOneLeader()) }
        for number in 0..<8 { try await agree(on: "before, \(number)", servers: size - 1, retry: true) }
        let leader = try await checkOneLeader()
        for other in 0..<size where other != server {
            setLink(from: server, to: other, isUp: false)
            setLink(from: other, to: server, isUp: false)
        }
        start(server)
        try await world.wait(within: .seconds(6), lookingEvery: .milliseconds(1)) {
            guard let its = inspect(server), let leads = inspect(leader) else { return true }
            return its.role == .candidate && its.term == leads.term
        }
        for other in 0..<size where other != server { setLink(from: other, to: server, isUp: true) }
        try await sleep(for: .milliseconds(300))
        heal()
    }
}
