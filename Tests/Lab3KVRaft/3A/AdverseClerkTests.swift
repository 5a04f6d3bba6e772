import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A: which servers a clerk tries, in which order, and for how long.
final class AdverseClerkTests: LabTestCase {
    /// With two of five servers down, a clerk must go straight to the leader that answered it last, even after a leader
    /// change.
    func testClerksRememberTheLeader() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 2) { cluster in
            // Two followers crash, so a clerk that tries them loses time.
            let leader = try await cluster.servers.checkOneLeader()
            let dead = (0..<cluster.size).filter { $0 != leader }.prefix(2)
            for server in dead { cluster.servers.crash(server) }

            // Once a clerk has found the leader, twenty appends may take at most a second.
            let clients = (0..<6).map { _ in cluster.makeClient() }
            for client in clients { try await cluster.expectToRemember(leader, client) }

            // The leader crashes. The clerks must remember its successor too.
            cluster.servers.start(dead[0])
            cluster.servers.crash(leader)
            let next = try await cluster.servers.checkOneLeader()
            for client in clients { try await cluster.expectToRemember(next, client) }
        }
    }

    /// Ten new clients each append once in a cluster of four. Followers must refuse at once, so that each clerk finds
    /// the leader quickly.
    func testWhoDoesNotLeadSaysSo() {
        keyValue(KVServer.self, Clerk.self, servers: 4, isTimed: true, points: 2) { cluster in
            // The first put waits for the election.
            try await cluster.makeClient().put("k", "begin")

            // Ten new clerks search for the leader, one after another. Together they may take 3.5 s.
            let start = cluster.world.now
            let count = 10
            let limit = Duration.milliseconds(3500)
            cluster.world.enforces(limit, .tooSlow)
            for _ in 0..<count { try await cluster.makeClient().append("k", " x") }
            let duration = cluster.world.now - start
            guard duration > limit else { return }
            try cluster.world.report(
                LabFailure(
                    .tooSlow, section: "8",
                    message: """
                        \(count) new clients, one after another, took \(duration.inSeconds) s to append once each, \
                        although all servers are running and connected; the limit is \(limit.inSeconds) s.
                        """,
                    question: """
                        Does a server that is not the leader refuse a request at once? Does the clerk then try the \
                        next server without a pause?
                        """))
        }
    }

    /// The leader and one follower are cut off from the other three servers. Clerks, which can reach all five, must
    /// find the new leader.
    func testClerksLeaveALeaderThatIsCutOff() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 4) { cluster in
            // Clerks order the servers differently, so some of the thirty will retry at the minority's follower.
            let clients = (0..<30).map { _ in cluster.makeClient() }
            try await cluster.each(clients) { try await $0.append("k", " \($0.number)") }

            // The leader that all clerks remember ends up in a minority.
            let leader = try await cluster.servers.checkOneLeader()
            let minority = [leader, (leader + 1) % cluster.size]
            cluster.servers.partition([minority, (0..<cluster.size).filter { !minority.contains($0) }])

            // Every client must complete another operation within 10 s.
            let answered = Counter()
            let limit = Duration.seconds(10)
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
                        \(clients.count - answered.count) of \(clients.count) clients had no answer within \
                        \(limit.inSeconds) s, although they can reach all servers. The old leader S\(leader) and \
                        S\(minority[1]) are cut off from the other three servers, which can elect a leader.
                        """,
                    question: """
                        Does each call have a timeout? A deposed leader may never answer. \
                        Does the clerk try every server in turn? Can an outdated hint about the leader send it back to \
                        a server that has just timed out?
                        """)
            }
        }
    }

    /// All servers are down for 45 s. The clerk must keep retrying, and complete its append soon after they restart.
    func testAllServersAreDown() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let client = cluster.makeClient()
            try await client.put("k", "begin")

            // All servers crash, and the client begins an append.
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            let answered = Flag()
            let outage = Duration.seconds(45)
            let limit = Duration.seconds(10)
            let work = Task {
                try await client.append("k", " and more")
                answered.isSet = true
            }
            defer { work.cancel() }

            // They restart after 45 s. The append must complete within 10 s.
            try await cluster.sleep(for: outage)
            for server in 0..<cluster.size { cluster.servers.start(server) }
            cluster.world.enforces(limit, .tooSlow)
            if try await !cluster.world.wait(within: limit, until: { answered.isSet }) {
                let slip = LabFailure(
                    .tooSlow, nodes: [client.machineNumber], section: "8",
                    message: """
                        all servers were down for \(outage.inSeconds) s while C\(client.number) waited for an append. \
                        It still has no answer \(limit.inSeconds) s after they restarted.
                        """,
                    question:
                        "Does the clerk's pause between two rounds stay short, even after many rounds without a reply?"
                )
                try await cluster.report(delay: slip) { answered.isSet }
            }

            // The append must have taken effect exactly once.
            try await client.expect("begin and more", at: "k")
        }
    }

    /// No server can reach another, so all of them refuse requests. The clerk must keep retrying with short pauses.
    func testPausesStayShort() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 1) { cluster in
            let client = cluster.makeClient()

            // All servers are isolated before the first election, and a client begins a put.
            cluster.servers.partition([])
            let requests = cluster.world.messages.count(.requests(from: [client.machineNumber], to: [0, 1, 2]))
            let write = Task { try await client.put("k", "at last") }
            defer { write.cancel() }

            // For 15 s, its clerk must never go 4 s without sending a request.
            let end = cluster.world.now + .seconds(15)
            let limit = Duration.seconds(4)
            cluster.world.enforces(limit, .tooSlow)
            while cluster.world.now < end {
                let before = requests.count
                guard try await !cluster.world.wait(within: limit, until: { requests.count > before }) else { continue }
                return try cluster.world.report(
                    LabFailure(
                        .tooSlow, nodes: [client.machineNumber], section: "8",
                        message: """
                            C\(client.number) sent no request for \(limit.inSeconds) s, although its put has no answer \
                            and it can reach all servers. None of them is the leader.
                            """,
                        question: """
                            Is the clerk's pause after an unsuccessful round limited to a second or two? Does a server \
                            that is not the leader refuse a request at once?
                            """))
            }
        }
    }

    /// After an outage of all servers, the leader is cut off. Clerks must leave it as quickly as they would have before
    /// the outage.
    func testAnOutageMakesNoClerkPatient() {
        keyValue(KVServer.self, Clerk.self, isTimed: true, points: 2) { cluster in
            let clients = (0..<5).map { _ in cluster.makeClient() }
            try await cluster.each(clients) { try await $0.append("k", " \($0.number)") }

            // All servers are down for 10 s, so many of the clerks' calls time out.
            for server in 0..<cluster.size { cluster.servers.crash(server) }
            let outage = Duration.seconds(10)
            let limit = Duration.seconds(10)
            async let waiting: Void = cluster.each(clients) { try await $0.append("k", " in vain \($0.number)") }
            try await cluster.sleep(for: outage)
            for server in 0..<cluster.size { cluster.servers.start(server) }
            try await waiting
            // After this, every clerk tries the leader first.
            try await cluster.each(clients) { try await $0.append("k", " again \($0.number)") }

            // The leader is cut off from its followers. All clients must reach the new leader within 10 s.
            let leader = try await cluster.servers.checkOneLeader()
            cluster.servers.partition([[leader], (0..<cluster.size).filter { $0 != leader }])
            try await cluster.expectAnswers(within: limit) {
                try await cluster.each(clients) { try await $0.append("k", " at last \($0.number)") }
            } otherwise: {
                LabFailure(
                    .tooSlow, nodes: [leader], section: "8",
                    message: """
                        the leader S\(leader) was cut off from the other servers, but not from the clients. \
                        \(limit.inSeconds) s later, some of the \(clients.count) clients still had no answer from the \
                        new leader. Earlier, all servers had been down for \(outage.inSeconds) s.
                        """,
                    question: """
                        How long does the clerk wait for one server before it tries the next? Does that timeout grow \
                        after calls that got no reply?
                        """)
            }
        }
    }
}

extension KVCluster {
    /// Checks that a client's appends are fast once the leader has answered it.
    fileprivate func expectToRemember(_ leader: Int, _ client: KVClient<Clerk>) async throws {
        let isStable = world.mark("one leader answers a series of appends")
        try await client.put("k", "first of \(client.number)")
        let start = world.now
        let operations = 20
        let limit = Duration.seconds(1)
        let before = requests(by: [client])
        world.enforces(limit, .tooSlow)
        for number in 0..<operations { try await client.append("k", " \(number)") }
        let duration = world.now - start
        let count = requests(by: [client]) - before
        isStable.reach(if: servers.status(of: leader)?.isLeader == true)
        guard duration > limit, servers.status(of: leader)?.isLeader == true else { return }
        // Extra requests show that the clerk forgot the leader. Otherwise, blame slow commits.
        let isClerksFault = count > operations
        try world.report(
            LabFailure(
                .tooSlow, nodes: [client.machineNumber], section: "8",
                message: """
                    \(operations) appends by C\(client.number) took \(duration.inSeconds) s and \(count) requests, \
                    although S\(leader) is the leader and had answered it before; the limit is 1 s. Two other servers \
                    are down.
                    """,
                question: isClerksFault
                    ? """
                    Does the clerk start with the server that answered last? Does the leader refuse a request \
                    when a duplicate of it arrives?
                    """ : "Does a command wait for the next heartbeat, or for a follower that is down?"
            ).citing(isClerksFault ? nil : Rubric.speed))
    }
}
