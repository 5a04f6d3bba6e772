import Lab4ShardMasterGrading
import Lab4ShardMasterSolution
import LabKit

// Leaders that are cut off, deposed, elected again, or down.
extension AdverseShardMasterTests {
    /// A cut-off leader must not answer a query or a join from its stale state. The administrators that wait on it must
    /// keep retrying.
    ///
    /// Invariants check that no query returns an outdated configuration (`notLinearizable`), and that a join returns
    /// only after it has taken effect (`lostCommand`).
    func testADeposedLeaderAnswersNobody() {
        shardMaster(ShardMaster.self, Clerk.self, servers: 5, isTimed: true, points: 4) { cluster in
            let staleLeader = cluster.world.mark("a query and a join are sent to a leader that is cut off")
            let writer = cluster.makeAdministrator()
            for round in 0..<4 {
                try await writer.join(cluster.names([10 + round]))
                guard let leader = cluster.servers.leader else { continue }
                let reader = cluster.makeAdministrator()
                let joiner = cluster.makeAdministrator()
                // Query once, to catch a clerk that later returns a cached configuration.
                try await reader.query()

                // The leader is cut off with two administrators. The majority adds one group and removes another.
                for administrator in [reader, joiner] { cluster.setReach(of: administrator, to: [leader]) }
                let others = (0..<cluster.servers.size).filter { $0 != leader }
                cluster.setLinks(of: leader, areUp: false)
                cluster.setReach(of: writer, to: others)
                try await writer.join(cluster.names([20 + round]))
                try await writer.leave([10 + round])
                // From now on, a query must show these changes or wait until the network heals. The join must take
                // effect too, although the old leader believes that its group is still present.
                async let config = round % 2 == 1 ? reader.query() : reader.query(1_000_000)
                async let join: Void = joiner.join(cluster.names([10 + round]))
                // An administrator must not give up, however long the wait.
                try await cluster.sleep(for: round == 3 ? .seconds(15) : .milliseconds(800))
                staleLeader.reach()

                // The network heals, and both requests must complete.
                cluster.setLinks(of: leader, areUp: true)
                for administrator in [reader, joiner, writer] {
                    cluster.setReach(of: administrator, to: Array(0..<cluster.servers.size))
                }
                _ = try await (config, join)
            }
        }
    }

    /// A join waits on a deposed leader when another request is committed at its index. The join must not receive that
    /// request's result.
    func testAnotherEntryIsNoAnswer() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let staleLeader = cluster.world.mark("a join is sent to a deposed leader just before it rejoins")
            try await cluster.makeAdministrator().join(cluster.names([999]))
            for round in 0..<4 {
                let joiner = cluster.makeAdministrator()
                let writer = cluster.makeAdministrator()
                // After this, the clerk tries the leader first.
                try await joiner.query()
                guard let leader = cluster.servers.leader else { continue }

                // The leader is cut off, and the majority commits five requests.
                cluster.setLinks(of: leader, areUp: false)
                cluster.setReach(of: writer, to: (0..<cluster.servers.size).filter { $0 != leader })
                try await writer.join(cluster.names([1]))
                for shard in 0..<4 { try await writer.move(shard: shard, to: 1) }

                // A join waits on the old leader, at one of their indexes.
                async let join: Void = joiner.join(cluster.names([10 + round]))
                try await cluster.sleep(for: .milliseconds(20))
                staleLeader.reach()

                // The network heals. An invariant checks that the join takes effect before it returns (`lostCommand`).
                cluster.setLinks(of: leader, areUp: true)
                try await join
                try await cluster.sleep(for: .seconds(1))
            }
        }
    }

    /// Late replies let a deposed leader commit an old query. It must not treat that commit as permission to answer
    /// newer queries.
    func testAnEarlierQueryVouchesForNoOther() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 3) { cluster in
            let lateReplies = cluster.world.mark("late replies reach a deposed leader while a query is in progress")
            try await cluster.makeAdministrator().join(cluster.names([999]))
            for round in 0..<2 {
                let readers = (0..<3).map { _ in cluster.makeAdministrator() }
                let writer = cluster.makeAdministrator()
                // After this, the clerks try the leader first.
                for reader in readers { try await reader.query() }
                try await cluster.sleep(for: .milliseconds(300))
                guard let leader = cluster.servers.leader else { continue }
                let all = Array(0..<cluster.servers.size)
                let numbers = cluster.servers.numbers
                let old = Set([numbers[leader]])
                let others = Set(numbers).subtracting([numbers[leader]])
                cluster.setReach(of: writer, to: all.filter { $0 != leader })

                // The followers store a query, but the network holds their replies.
                let messages = cluster.world.messages
                let answers = messages.hold(.replies(from: others, to: old))
                async let early = readers[0].query()
                try await cluster.sleep(for: .milliseconds(50))
                // Block the query's retries, which would add an entry that the old leader cannot commit.
                cluster.setReach(of: readers[0], to: [])

                // The leader is cut off, and the majority adds a group.
                messages.drop(.requests(from: old, to: others))
                messages.drop(.requests(from: others, to: old))
                try await writer.join(cluster.names([round + 1]))

                // The held replies let the old leader commit. One query reaches it just before that, and one just
                // after.
                async let before = readers[1].query()
                try await cluster.sleep(for: .milliseconds(30))
                lateReplies.reach(if: answers.heldCount > 0)
                answers.end()
                try await cluster.sleep(for: .milliseconds(10))
                async let after = readers[2].query()
                try await cluster.sleep(for: .milliseconds(100))

                // The network heals. An invariant checks that both queries show the new group (`notLinearizable`).
                messages.endAll()
                cluster.setReach(of: readers[0], to: all)
                _ = try await (early, before, after)
            }
        }
    }

    /// The leader changes every few round trips while administrators send random requests. Every request must take
    /// effect once and be answered.
    ///
    /// Invariants check that no request is lost (`lostCommand`) or executed twice (`unexpectedCommit`).
    func testOneLeaderAfterAnother() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 4, timeLimit: .seconds(400)) { cluster in
            try await cluster.runLeaderChurn(elections: 50)
            // Require one answer, so that a solution that never elects a leader cannot pass vacuously.
            try await cluster.makeAdministrator().join(cluster.names([999]))
        }
    }

    /// The leader is cut off from the other servers but not from the administrators. Their clerks must find the new
    /// leader within 10 s.
    func testClerksLeaveALeaderThatIsCutOff() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 2) { cluster in
            let isolation = cluster.world.mark("the leader that the clerks know is cut off")
            try await cluster.makeAdministrator().join(cluster.names([999]))
            let reader = cluster.makeAdministrator()
            let writer = cluster.makeAdministrator()
            // After this, the clerks try the leader first.
            for administrator in [reader, writer] { try await administrator.query() }
            guard let leader = cluster.servers.leader else { return }

            // The leader is cut off from its followers.
            cluster.setLinks(of: leader, areUp: false)
            isolation.reach()

            // A query and a join must both complete within 10 s.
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
                    a query and a join were not both answered within 10 s, although their administrators can reach all \
                    servers. The old leader \(cluster.world.names[number]) is cut off from the other two.
                    """,
                question: "Does the clerk try the next server after a timeout or a refusal?")
        }
    }

    /// All servers are down for about a minute. The clerk must keep retrying, and get its answer within 10 s after they
    /// restart.
    func testAllServersAreDown() {
        shardMaster(ShardMaster.self, Clerk.self, isTimed: true, points: 2) { cluster in
            let administrator = cluster.makeAdministrator()
            let answered = Flag()
            try await administrator.join(cluster.names([1]))

            // All servers crash, and the administrator begins a join.
            cluster.servers.crashAll()
            let work = Task {
                try await administrator.join(cluster.names([2]))
                answered.isSet = true
            }
            defer { work.cancel() }
            // Randomise the outage, so that a clerk with unbounded exponential backoff cannot always
            // retry just in time.
            let outage = 40 + cluster.world.random(below: 30)
            try await cluster.sleep(for: .seconds(outage))

            // The servers restart, and the join must complete within 10 s.
            cluster.servers.startAll()
            let limit = Duration.seconds(10)
            cluster.world.enforces(limit, .unanswered)
            guard try await !cluster.world.wait(within: limit, until: { answered.isSet }) else { return }
            throw LabFailure(
                .unanswered, nodes: [administrator.machineNumber], section: "8",
                message: """
                    all servers were down for \(outage) s while an administrator waited for a join. It still has no \
                    answer 10 s after they restarted.
                    """,
                question: "Does the clerk's pause between two rounds stay short, even after many unsuccessful rounds?")
        }
    }

    /// A leader loses a join's entry when it is deposed, and is then elected again. It must execute and answer the
    /// retried join.
    func testALeaderLeadsAgain() {
        shardMaster(ShardMaster.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            let reelection = cluster.world.mark("a leader that lost a join's entry is elected again")
            let administrator = cluster.makeAdministrator()
            let other = cluster.makeAdministrator()
            try await other.join(cluster.names([1]))
            guard let leader = cluster.servers.leader else { return }

            // A join waits on a leader that is cut off. Its administrator can reach no other server.
            cluster.setReach(of: administrator, to: [leader])
            cluster.setReach(of: other, to: (0..<3).filter { $0 != leader })
            cluster.setLinks(of: leader, areUp: false)
            let join = Task { try await administrator.join(cluster.names([2])) }
            defer { join.cancel() }

            // A new leader commits another join, which replaces that entry.
            try await other.join(cluster.names([3]))
            cluster.setLinks(of: leader, areUp: true)

            // Leaders are restarted until the first one is elected again.
            for _ in 0..<20 {
                try await cluster.sleep(for: .seconds(1))
                guard let newest = cluster.servers.leader else { continue }
                if newest == leader { break }
                cluster.servers.crash(newest)
                cluster.servers.start(newest)
            }
            guard cluster.servers.leader == leader else { return }
            reelection.reach()

            // The re-elected leader must answer the retry within 5 s.
            let limit = Duration.seconds(5)
            cluster.world.enforces(limit, .unanswered)
            guard try await cluster.world.ends(within: limit, { try await join.value }) else {
                throw LabFailure(
                    .unanswered, nodes: [cluster.servers.numbers[leader], administrator.machineNumber], section: "8",
                    message: """
                        a join was waiting on \(cluster.world.names[cluster.servers.numbers[leader]]) when another \
                        leader was elected. That server has now been the leader again for several seconds, but the \
                        administrator, which can reach no other server, still has no answer.
                        """,
                    question: """
                        The first copy of the request was overwritten, so the retry must be executed. Does the server \
                        forget a request completely when it fails that request?
                        """)
            }
        }
    }
}
