import Lab4ShardMasterGrading
import Lab4ShardMasterSolution
import LabKit

// Leaders that are cut off, deposed, lead again, or aren't there.
extension AdverseShardMasterTests {
    /// A leader that is cut off from the others doesn't know the latest configuration, and must not say that it does.
    func testADeposedLeaderAnswersNobody() {
        shardMaster(ShardMaster.self, Clerk.self, servers: 5, isTimed: true, points: 4) { cluster in
            let writer = cluster.makeAdministrator()
            for round in 0..<4 {
                try await writer.join(cluster.names([10 + round]))
                guard let leader = cluster.servers.leader else { continue }
                let (reader, joiner) = (cluster.makeAdministrator(), cluster.makeAdministrator())
                // So it knows a configuration, and may not come back to it.
                try await reader.query()
                for administrator in [reader, joiner] { cluster.setReach(of: administrator, to: [leader]) }
                let others = (0..<cluster.servers.size).filter { $0 != leader }
                cluster.setLinks(of: leader, areUp: false)
                cluster.setReach(of: writer, to: others)
                try await writer.join(cluster.names([20 + round]))
                try await writer.leave([10 + round])
                // Whoever asks from now on must hear of it, or nothing until the network is whole. And a join of the
                // group that is still there, as far as this leader knows, has something to do.
                async let config = round % 2 == 1 ? reader.query() : reader.query(1_000_000)
                async let join: Void = joiner.join(cluster.names([10 + round]))
                // However long it takes, an administrator doesn't give up.
                try await cluster.sleep(for: round == 3 ? .seconds(15) : .milliseconds(800))
                cluster.setLinks(of: leader, areUp: true)
                for administrator in [reader, joiner, writer] {
                    cluster.setReach(of: administrator, to: Array(0..<cluster.servers.size))
                }
                _ = try await (config, join)
            }
        }
    }

    /// A join comes to a deposed leader, a moment before that hears what its successor has committed at the same index.
    func testAnotherEntryIsNoAnswer() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            try await cluster.makeAdministrator().join(cluster.names([999]))
            for round in 0..<4 {
                let (joiner, writer) = (cluster.makeAdministrator(), cluster.makeAdministrator())
                // From now on it asks the leader first.
                try await joiner.query()
                guard let leader = cluster.servers.leader else { continue }
                cluster.setLinks(of: leader, areUp: false)
                cluster.setReach(of: writer, to: (0..<cluster.servers.size).filter { $0 != leader })
                try await writer.join(cluster.names([1]))
                for shard in 0..<4 { try await writer.move(shard: shard, to: 1) }
                async let join: Void = joiner.join(cluster.names([10 + round]))
                try await cluster.sleep(for: .milliseconds(20))
                cluster.setLinks(of: leader, areUp: true)
                try await join
                try await cluster.sleep(for: .seconds(1))
            }
        }
    }

    /// The followers store a query, and their answers are on the way while they elect another leader and a group joins.
    /// The old leader gets the answers, and commits the query, which says nothing about the next one.
    func testAnEarlierQueryVouchesForNoOther() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            try await cluster.makeAdministrator().join(cluster.names([999]))
            for round in 0..<2 {
                let (readers, writer) = ((0..<3).map { _ in cluster.makeAdministrator() }, cluster.makeAdministrator())
                // From now on they ask the leader first.
                for reader in readers { try await reader.query() }
                try await cluster.sleep(for: .milliseconds(300))
                guard let leader = cluster.servers.leader else { continue }
                let (all, numbers) = (Array(0..<cluster.servers.size), cluster.servers.numbers)
                let (old, others) = (Set([numbers[leader]]), Set(numbers).subtracting([numbers[leader]]))
                cluster.setReach(of: writer, to: all.filter { $0 != leader })
                let messages = cluster.world.messages
                let answers = messages.hold(.replies(from: others, to: old))
                async let early = readers[0].query()
                try await cluster.sleep(for: .milliseconds(50))
                // A second copy of the query would stand in the log where nobody else has it.
                cluster.setReach(of: readers[0], to: [])
                messages.drop(.requests(from: old, to: others))
                messages.drop(.requests(from: others, to: old))
                try await writer.join(cluster.names([round + 1]))
                async let before = readers[1].query()
                try await cluster.sleep(for: .milliseconds(30))
                answers.end()
                try await cluster.sleep(for: .milliseconds(10))
                async let after = readers[2].query()
                try await cluster.sleep(for: .milliseconds(100))
                messages.endAll()
                cluster.setReach(of: readers[0], to: all)
                _ = try await (early, before, after)
            }
        }
    }

    /// One leader follows the other, each for a few round trips, while administrators ask for anything.
    func testOneLeaderAfterAnother() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 4, timeLimit: .seconds(400)) { cluster in
            try await cluster.runSuccession(elections: 50)
            // Who elects nobody has had no work so far.
            try await cluster.makeAdministrator().join(cluster.names([999]))
        }
    }

    /// A leader is cut off from the other servers, but not from administrators. They must come to the next one.
    func testClerksLeaveALeaderThatIsCutOff() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 2) { cluster in
            try await cluster.makeAdministrator().join(cluster.names([999]))
            let (reader, writer) = (cluster.makeAdministrator(), cluster.makeAdministrator())
            // From now on they ask the leader first.
            for administrator in [reader, writer] { try await administrator.query() }
            guard let leader = cluster.servers.leader else { return }
            cluster.setLinks(of: leader, areUp: false)
            let limit = Duration.seconds(10)
            cluster.world.enforces(limit, .unanswered)
            let areDone = try await cluster.world.ends(within: limit) {
                async let query = reader.query()
                try await writer.join(cluster.names([1]))
                _ = try await query
            }
            if areDone { return }
            let number = cluster.servers.numbers[leader]
            throw LabFailure(
                .unanswered, nodes: [number, reader.machineNumber, writer.machineNumber], section: "8",
                message: """
                    a query and a join have not both been answered in 10 s, though their administrators reach all \
                    servers. \(cluster.world.names[number]), which led, is cut off from the other two.
                    """,
                question: "When a server has no answer in time, or says so: whom does the clerk ask next?")
        }
    }

    /// No server answers for a long time. A clerk goes on asking, and soon notices when servers are there again.
    func testAllServersAreDown() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 2) { cluster in
            let (administrator, answered) = (cluster.makeAdministrator(), Flag())
            try await administrator.join(cluster.names([1]))
            cluster.servers.crashAll()
            let work = Task {
                try await administrator.join(cluster.names([2]))
                answered.isSet = true
            }
            defer { work.cancel() }
            // Pauses that double end soon after some outages by chance.
            let outage = 40 + cluster.world.random(below: 30)
            try await cluster.sleep(for: .seconds(outage))
            cluster.servers.startAll()
            let limit = Duration.seconds(10)
            cluster.world.enforces(limit, .unanswered)
            guard try await !cluster.world.wait(within: limit, until: { answered.isSet }) else { return }
            throw LabFailure(
                .unanswered, nodes: [administrator.machineNumber], section: "8",
                message: """
                    all servers were down for \(outage) s while an administrator waited for a join; 10 s after they \
                    started again it still has no answer.
                    """,
                question: "How long does a clerk wait between two rounds through the servers, after many in vain?")
        }
    }

    /// A leader is deposed while a join waits in it, and what it had put into the log for it is lost. It leads again,
    /// and the administrator, who has reached nobody else since, is answered.
    func testALeaderLeadsAgain() {
        shardMaster(ShardMaster.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            let (administrator, other) = (cluster.makeAdministrator(), cluster.makeAdministrator())
            try await other.join(cluster.names([1]))
            guard let leader = cluster.servers.leader else { return }
            cluster.setReach(of: administrator, to: [leader])
            cluster.setReach(of: other, to: (0..<3).filter { $0 != leader })
            cluster.setLinks(of: leader, areUp: false)
            let join = Task { try await administrator.join(cluster.names([2])) }
            defer { join.cancel() }
            try await other.join(cluster.names([3]))
            cluster.setLinks(of: leader, areUp: true)
            for _ in 0..<20 {
                try await cluster.sleep(for: .seconds(1))
                guard let newest = cluster.servers.leader else { continue }
                if newest == leader { break }
                cluster.servers.crash(newest)
                cluster.servers.start(newest)
            }
            guard cluster.servers.leader == leader else { return }
            let limit = Duration.seconds(5)
            cluster.world.enforces(limit, .unanswered)
            guard try await cluster.world.ends(within: limit, { try await join.value }) else {
                throw LabFailure(
                    .unanswered, nodes: [cluster.servers.numbers[leader], administrator.machineNumber], section: "8",
                    message: """
                        a join was waiting on \(cluster.world.names[cluster.servers.numbers[leader]]) when another \
                        leader was elected. It leads again since seconds, and the administrator, who can reach it \
                        alone, still has no answer.
                        """,
                    question: """
                        The first copy of the request was lost with the leadership, so the next one must be executed: \
                        what does a server still remember of a request that it has given up?
                        """)
            }
        }
    }
}
