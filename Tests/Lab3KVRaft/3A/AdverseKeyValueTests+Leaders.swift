import Lab3KVRaftGrading
import Lab3KVRaftSolution

// Requests that are waiting when the leader changes.
extension AdverseKeyValueTests {
    /// Leaders are repeatedly cut off while requests wait on them. No request may receive another command's result or
    /// be left waiting.
    func testRequestsWaitOnLeadersThatChange() {
        keyValue(KVServer.self, Clerk.self, points: 5) { cluster in
            let clients = (0..<6).map { _ in cluster.makeClient() }
            let end = cluster.world.now + .seconds(5)

            // Six clients append and read while one leader after another is disconnected. The linearizability check
            // finds a request that received the wrong result.
            async let faults: Void = cluster.cutOffLeaders(until: end)
            try await cluster.each(clients, until: end, pause: .milliseconds(120)) { client, number in
                try await client.append("\(client.number % 3)", " \(client.number).\(number)")
                try await client.get("\(number % 3)")
            }
            try await faults

            // Three seconds after the faults end, no request may still be waiting in a server.
            cluster.servers.endFaults()
            try await cluster.expectBoundedMemory(clients: clients.count, after: .seconds(3))
        }
    }

    /// A leader is cut off with waiting requests and then rejoins an idle cluster. It must fail those requests, so that
    /// their clerks find the new leader.
    func testAWaitingRequestHearsOfTheNewLeader() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 2) { cluster in
            let waiting = cluster.world.mark("requests wait in the log of a leader that is cut off")
            let rounds = 3
            for round in 0..<rounds {
                let other = cluster.makeClient()
                try await other.put("k", "begin \(round)")

                // The leader is cut off from its followers.
                let leader = try await cluster.servers.checkOneLeader()
                let others = (0..<cluster.size).filter { $0 != leader }
                cluster.servers.partition([[leader], others])
                let end = cluster.servers.inspect(leader)?.lastIndex ?? 0

                // Seven appends wait on the old leader. Six of their clients leave, so they never retry.
                let client = cluster.makeClient()
                cluster.setReach(of: client, to: [leader])
                let answered = Flag()
                let work = Task {
                    try await client.append("k", " and more")
                    answered.isSet = true
                }
                defer { work.cancel() }
                try await cluster.abandonRequests(leader, clients: 6)
                waiting.reach(if: cluster.servers.inspect(leader)?.lastIndex ?? 0 > end)

                // The others elect a leader, and the network heals. The remaining append must complete within 3 s.
                _ = try await cluster.servers.checkOneLeader(among: others)
                cluster.servers.heal()
                cluster.setReach(of: client, to: Array(0..<cluster.size))
                let limit = Duration.seconds(3)
                cluster.world.enforces(limit, .tooSlow)
                if try await !cluster.world.wait(within: limit, until: { answered.isSet }) {
                    let slip = LabFailure(
                        .tooSlow, nodes: [leader], section: "8",
                        message: """
                            an append was waiting on S\(leader) when that server was cut off. It still has no answer 3 \
                            s after the network healed, although another server is the leader.
                            """,
                        question: """
                            Does a leader that steps down fail its waiting requests, even if nothing is ever executed \
                            at their indexes?
                            """)
                    try await cluster.report(delay: slip) { answered.isSet }
                }
                try await other.expect("begin \(round) and more", at: "k")
            }

            // The servers must also have dropped the requests of the clients that left.
            try await cluster.expectBoundedMemory(clients: 8 * rounds, after: .seconds(3))
            // Repeat with a single waiting request.
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }
            cluster.servers.partition([[leader], others])
            try await cluster.abandonRequests(leader, clients: 1)
            _ = try await cluster.servers.checkOneLeader(among: others)
            cluster.servers.heal()
            try await cluster.expectBoundedMemory(clients: 8 * rounds + 1, after: .seconds(3))
        }
    }

    /// A leader loses a request's entry when it is deposed, and is then elected again. It must execute and answer the
    /// retried request.
    ///
    /// In a second scenario, as in Figure 8 of the paper, a re-elected leader commits its old entries at an index where
    /// a request waits on another server. That request must not receive the old entry's result.
    func testALeaderLeadsAgain() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            let reelection = cluster.world.mark("a leader that lost a request's entry is elected again")
            let takenIndex = cluster.world.mark("a request waits at an index where an older entry is committed")
            let other = cluster.makeClient()
            try await other.put("k", "begin")
            let leader = try await cluster.servers.checkOneLeader()
            let others = (0..<cluster.size).filter { $0 != leader }

            // An append waits on a leader that is cut off. Its client can reach no other server.
            let client = cluster.makeClient()
            cluster.setReach(of: client, to: [leader])
            cluster.servers.partition([[leader], others])
            let answered = Flag()
            let work = Task {
                try await client.append("k", " and more")
                answered.isSet = true
            }
            defer { work.cancel() }

            // A new leader commits another command, which replaces the append's entry.
            _ = try await cluster.servers.checkOneLeader(among: others)
            try await other.append("k", " elsewhere")
            cluster.servers.heal()

            // The first leader is elected again, and must answer the retry within 5 s.
            guard try await cluster.makeLeader(leader) else { return }
            reelection.reach()
            let limit = Duration.seconds(5)
            cluster.world.enforces(limit, .unanswered)
            guard try await cluster.world.wait(within: limit, until: { answered.isSet }) else {
                throw LabFailure(
                    .unanswered, nodes: [leader, client.machineNumber], section: "8",
                    message: """
                        an append was waiting on S\(leader) when another leader was elected. S\(leader) has now been \
                        the leader again for 5 s, but C\(client.number), which can reach only that server, still has \
                        no answer.
                        """,
                    question: """
                        The first copy of the command was overwritten, so the retry must be executed. Does the server \
                        forget a request completely when it fails that request?
                        """)
            }

            // The second scenario follows.
            try await cluster.expectRetryWhenOlderEntryCommits(reaching: takenIndex)
        }
    }

    /// The leader changes every few round trips while clients read and write. The history must be linearizable, and
    /// every request must complete.
    ///
    /// Requests reach leaders that have just been elected, that are cut off, or that are deposed but can still commit
    /// because of late replies.
    func testOneLeaderAfterAnother() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 5, timeLimit: .seconds(400)) {
            try await $0.runLeaderChurn(elections: 60)
        }
    }
}

extension KVCluster {
    /// Restarts leaders until the given server, which must be running, is elected.
    /// - Returns: whether it was elected.
    fileprivate func makeLeader(_ server: Int) async throws -> Bool {
        for _ in 0..<20 {
            let leader = try await servers.checkOneLeader()
            if leader == server { return true }
            servers.restart(leader)
        }
        return false
    }

    /// Figure 8 with three servers. A cut-off leader appends entries, and commits them after its re-election. The
    /// intervening leader assigns one of the same indexes to a client's append, which must be retried.
    fileprivate func expectRetryWhenOlderEntryCommits(reaching mark: Mark) async throws {
        let writer = makeClient()
        let client = makeClient()
        try await writer.put("x", "begin")
        let first = try await servers.checkOneLeader()
        let others = (0..<size).filter { $0 != first }

        // The first leader is cut off, and appends six entries.
        servers.partition([[first], others])
        try await abandonRequests(first, clients: 6)

        // The second leader is cut off too. The first is elected again, and commits its entries.
        let second = try await servers.checkOneLeader(among: others)
        let rest = (0..<size).filter { $0 != second }
        servers.partition([[second], rest])
        setReach(of: writer, to: rest)
        try await writer.put("y", "commits what is before it")

        // An append waits on the second leader, at one of those indexes.
        let last = servers.inspect(second)?.lastIndex ?? 0
        setReach(of: client, to: [second])
        async let append: Void = client.append("x", " and more")
        let isWaiting = try await world.wait(within: .seconds(3)) { servers.inspect(second)?.lastIndex ?? 0 > last }
        mark.reach(if: isWaiting)

        // The network heals. The second leader's requests are dropped, so that it learns of the new term and of the
        // commits in the same message.
        let lostRequests = world.messages.drop(.requests(from: [second], to: Set(rest)))
        servers.heal()
        try await sleep(for: .milliseconds(300))
        lostRequests.end()

        // The append must be retried, and take effect once.
        for client in [writer, client] { setReach(of: client, to: Array(0..<size)) }
        try await append
        try await client.expect("begin and more", at: "x")
    }

    /// New clients send requests to a server that cannot commit, and leave once their requests are waiting there.
    fileprivate func abandonRequests(_ server: Int, clients count: Int) async throws {
        let before = servers.inspect(server)?.lastIndex ?? 0
        let clients = (0..<count).map { _ in makeClient() }
        for client in clients {
            setReach(of: client, to: [server])
            _ = Task { try await client.append("gone", "never heard of") }
        }
        // Allow time for each clerk to try all the unreachable servers first.
        try await world.wait(within: .seconds(3)) { servers.inspect(server)?.lastIndex ?? 0 >= before + count }
        for client in clients { client.leave() }
    }

    /// Disconnects one leader after another, for up to 1.2 s each.
    fileprivate func cutOffLeaders(until end: VirtualTime) async throws {
        while world.now < end {
            let leader = try await servers.waitForLeader(among: servers.connectedServers, within: .seconds(2))
            guard let leader else { continue }
            servers.disconnect(leader)
            try await sleep(for: .milliseconds(300 + servers.random(below: 900)))
            servers.connect(leader)
            try await sleep(for: .milliseconds(servers.random(below: 400)))
        }
    }
}
