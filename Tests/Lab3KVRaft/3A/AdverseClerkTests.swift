import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A: whom a clerk asks, in which order, and for how long.
final class AdverseClerkTests: LabTestCase {
    /// With two of five servers down, a clerk that knows the leader doesn't ask the dead again and again; nor when
    /// another one leads.
    func testClerksRememberTheLeader() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let leader = try await cluster.servers.checkOneLeader()
            let dead = (0..<cluster.size).filter { $0 != leader }.prefix(2)
            for server in dead { cluster.servers.crash(server) }
            let clients = (0..<6).map { _ in cluster.makeClient() }
            for client in clients { try await cluster.expectToRemember(leader, client) }
            cluster.servers.start(dead[0])
            cluster.servers.crash(leader)
            let next = try await cluster.servers.checkOneLeader()
            for client in clients { try await cluster.expectToRemember(next, client) }
        }
    }

    /// Clients that know nobody are sent on at once by servers that do not lead. Here they are four, and each is asked.
    func testWhoDoesNotLeadSaysSo() {
        keyValue(KVServer.self, Clerk.self, servers: 4, isTimed: true, points: 3) { cluster in
            try await cluster.makeClient().put("k", "begin")
            let (start, count, limit) = (cluster.world.now, 10, Duration.milliseconds(3500))
            cluster.world.enforces(limit, .tooSlow)
            for _ in 0..<count { try await cluster.makeClient().append("k", " x") }
            let duration = cluster.world.now - start
            guard duration > limit else { return }
            try cluster.world.report(
                LabFailure(
                    .tooSlow, section: "8",
                    message: """
                        \(count) new clients, one after the other, took \(duration.inSeconds) s to append once each, \
                        though all servers run and can talk; \(limit.inSeconds) s are allowed.
                        """,
                    question: """
                        What does a server say to a request when it doesn't lead, and when? And what does the clerk do \
                        with that?
                        """))
        }
    }

    /// A leader and one follower are cut off from the other three, who elect another. Clients reach all five, and must
    /// come to the new leader, whatever the old one and its follower believe.
    func testClerksLeaveALeaderThatIsCutOff() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            // Each clerk knows the servers in an order of its own, so that among so many some ask the follower next.
            let clients = (0..<30).map { _ in cluster.makeClient() }
            try await cluster.each(clients) { try await $0.append("k", " \($0.number)") }
            let leader = try await cluster.servers.checkOneLeader()
            let minority = [leader, (leader + 1) % cluster.size]
            cluster.servers.partition([minority, (0..<cluster.size).filter { !minority.contains($0) }])
            let (answered, limit) = (Counter(), Duration.seconds(10))
            try await cluster.expectAnswers(within: limit) {
                try await cluster.each(clients) { client in
                    switch client.number % 3 {
                    case 0: try await client.append("k", " again \(client.number)")
                    case 1: try await client.put("of \(client.number)", "again")
                    default: try await client.get("other")
                    }
                    answered.count += 1
                }
            } otherwise: {
                LabFailure(
                    .tooSlow, nodes: minority, section: "8",
                    message: """
                        \(clients.count - answered.count) of \(clients.count) clients had no answer in \
                        \(limit.inSeconds) s, though they reach all servers. S\(leader), which led, and \
                        S\(minority[1]) are cut off from the other three, who can elect a leader.
                        """,
                    question: """
                        A server that is cut off believes what was so before. Does a clerk go on through all servers, \
                        or can it be sent back to one that has just left it without an answer?
                        """)
            }
        }
    }

    /// No server answers for a long time. A clerk goes on asking, as often as in the beginning, so that it soon notices
    /// when servers are there again.
    func testAllServersAreDown() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let client = cluster.makeClient()
            try await client.put("k", "begin")
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            let (answered, outage, limit) = (Flag(), Duration.seconds(45), Duration.seconds(10))
            let work = Task {
                try await client.append("k", " and more")
                answered.isSet = true
            }
            defer { work.cancel() }
            try await cluster.sleep(for: outage)
            for server in 0..<cluster.size { cluster.servers.start(server) }
            cluster.world.enforces(limit, .tooSlow)
            if try await !cluster.world.wait(within: limit, until: { answered.isSet }) {
                let slip = LabFailure(
                    .tooSlow, nodes: [client.machineNumber], section: "8",
                    message: """
                        all servers were down for \(outage.inSeconds) s while C\(client.number) waited for an append; \
                        \(limit.inSeconds) s after they started again it still has no answer.
                        """,
                    question:
                        "How long does a clerk wait between two rounds through the servers, after many without a reply?"
                )
                try await cluster.report(delay: slip) { answered.isSet }
            }
            try await client.expect("begin and more", at: "k")
        }
    }

    /// All servers say at once that they don't lead, for none can reach another. A clerk's pauses stay short.
    func testPausesStayShort() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 2) { cluster in
            let client = cluster.makeClient()
            cluster.servers.partition([])
            let requests = cluster.world.messages.count(.requests(from: [client.machineNumber], to: [0, 1, 2]))
            let write = Task { try await client.put("k", "at last") }
            defer { write.cancel() }
            let (end, limit) = (cluster.world.now + .seconds(15), Duration.seconds(4))
            cluster.world.enforces(limit, .tooSlow)
            while cluster.world.now < end {
                let before = requests.count
                guard try await !cluster.world.wait(within: limit, until: { requests.count > before }) else { continue }
                return try cluster.world.report(
                    LabFailure(
                        .tooSlow, nodes: [client.machineNumber], section: "8",
                        message: """
                            C\(client.number) has asked nobody for \(limit.inSeconds) s, though its put has no answer \
                            and it reaches all servers. None of them leads.
                            """,
                        question: """
                            A pause after an unsuccessful round may grow, but not beyond a second or two: where does \
                            yours stop? And does a server that doesn't lead say so at once?
                            """))
            }
        }
    }

    /// For a while no server answers. Later a leader is cut off from the others, and who has asked it leaves it as soon
    /// as if there had been no outage.
    func testAnOutageMakesNoClerkPatient() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let clients = (0..<5).map { _ in cluster.makeClient() }
            try await cluster.each(clients) { try await $0.append("k", " \($0.number)") }
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            let (outage, limit) = (Duration.seconds(10), Duration.seconds(10))
            async let waiting: Void = cluster.each(clients) { try await $0.append("k", " in vain \($0.number)") }
            try await cluster.sleep(for: outage)
            for server in 0..<cluster.size { cluster.servers.start(server) }
            try await waiting
            // From now on each asks the leader first.
            try await cluster.each(clients) { try await $0.append("k", " again \($0.number)") }
            let leader = try await cluster.servers.checkOneLeader()
            cluster.servers.partition([[leader], (0..<cluster.size).filter { $0 != leader }])
            try await cluster.expectAnswers(within: limit) {
                try await cluster.each(clients) { try await $0.append("k", " at last \($0.number)") }
            } otherwise: {
                LabFailure(
                    .tooSlow, nodes: [leader], section: "8",
                    message: """
                        S\(leader) led and was cut off from the other servers, but not from the clients, and \
                        \(limit.inSeconds) s later not all of \(clients.count) clients had an answer from the next \
                        leader. Long before, all servers had been down for \(outage.inSeconds) s.
                        """,
                    question: """
                        How long does a clerk wait for one server before it asks the next, and does it wait longer \
                        since some had no answer?
                        """)
            }
        }
    }
}

extension KVCluster {
    /// Once a client has had an answer of the leader, its next appends must be quick.
    fileprivate func expectToRemember(_ leader: Int, _ client: KVClient<Clerk>) async throws {
        try await client.put("k", "first of \(client.number)")
        let (start, operations, limit, before) = (world.now, 20, Duration.seconds(1), requests(by: [client]))
        world.enforces(limit, .tooSlow)
        for number in 0..<operations { try await client.append("k", " \(number)") }
        let (duration, count) = (world.now - start, requests(by: [client]) - before)
        guard duration > limit, servers.status(of: leader)?.isLeader == true else { return }
        // If the clerk went straight to the leader, it is the commits that are slow.
        let isClerksFault = count > operations
        try world.report(
            LabFailure(
                .tooSlow, nodes: [client.machineNumber], section: "8",
                message: """
                    \(operations) appends by C\(client.number) took \(duration.inSeconds) s and \(count) requests, \
                    though S\(leader) leads and had answered it before; 1 s is allowed. Two other servers are down.
                    """,
                question: isClerksFault
                    ? """
                    Whom does the clerk ask first: the server that answered last, or always the same one? And does the \
                    leader send it away if a second copy of its request comes?
                    """ : "Does a command wait for the next heartbeat, or for a follower that is down?"
            ).citing(isClerksFault ? nil : Rubric.speed))
    }
}
