import Harness
import KeyValueClients
import KitSupport
import Lab2RaftGrading
import MIT2KVServerGrading
import MITKit
import Simulation

extension ShardedStoreCluster {
    /// Crashes a group's leader, or its first server if it has no leader.
    package func crashLeader(of group: Int) {
        let states: [RaftState] = (0..<setup.servers).map(groups[group - 1].rules.lastSeen)
        let leaders: [Int] = states.indices.filter { states[$0].role == .leader }
        self[group].crash(leaders.max { states[$0].term < states[$1].term } ?? 0)
    }

    /// Shuts a group down, and checks that some keys cannot be read until it restarts. Each key has a new client.
    package func expectUnavailability(of group: Int, _ keys: StoredKeys<Clerk>) async throws {
        self[group].crashAll()
        let gets: [Flag] = keys.pairs.map { pair in
            let client: VersionedClient<Clerk> = makeClient()
            return inBackground { try await client.expect([pair]) }
        }
        var answered: Int
        repeat {
            answered = gets.count(where: \.isSet)
        } while try await world.wait(within: .seconds(2), until: { gets.count(where: \.isSet) > answered })
        guard answered < gets.count else {
            throw LabFailure(
                .notSharded, nodes: self[group].numbers,
                message: "all \(gets.count) keys could be read while group \(group) was down. \(situation)",
                question:
                    "Does changeConfig move the shards? Does the old owner refuse a get for a shard that has left?"
            )
        }
        start(group)
    }

    /// Reads keys, and checks that this ends in time.
    package func expectGets(
        within limit: Duration, citing requirement: String, _ gets: @escaping @Sendable () async throws -> Void
    ) async throws {
        world.enforces(limit, .unanswered, citing: requirement)
        guard try await !world.ends(within: limit, gets) else { return }
        throw LabFailure(
            .unanswered, nodes: clients.longestWaiting.map { [$0.machineNumber] } ?? [],
            message: """
                the gets had not ended after \(limit.inSeconds) s, although their shards do not move and their groups \
                are running. \(situation)
                """,
            question: "Does the clerk query again when a group refuses? Does a move affect only its own shard?"
        ).citing(requirement)
    }

    /// The size of a group's largest snapshot.
    package func snapshotSize(of group: Int) -> Int {
        (0..<setup.servers).map(self[group].snapshotSize).max() ?? 0
    }

    // MARK: - Liveness

    /// Ends every fault, and checks that a new client can read a key of each shard from the group that reports it.
    package func recover() async throws {
        guard !activeGroups.isEmpty else { return }
        world.endFaults(among: serverMachines)
        for group in activeGroups.sorted() { start(group) }
        let limit = Duration.seconds(15)
        let client = makeClient()
        let keys: [String] = (0..<ShardMap.shardCount).compactMap { shard in
            (0...).lazy.map { "k\($0)" }.first { ShardMap.shard(of: $0) == shard }
        }
        world.enforces(limit, .notRecovered, citing: Rubric.storeRecovers)
        guard try await world.ends(within: limit, { for key in keys { try await client.get(key) } }) else {
            throw LabFailure(
                .notRecovered, nodes: [client.machineNumber],
                message: """
                    all faults have ended and no change is under way, but a new client could not read a key of each \
                    shard within 15 s. \(situation)
                    """,
                question: Self.questionOfWaiting
            ).citing(Rubric.storeRecovers)
        }
        try clients.expectNoAbandonedPut()
        guard !Limitation.servedShards.applies else { return }
        // Servers are inspected whenever they reply, so by now some group must have reported serving each shard.
        let served: Set<Int> = Set(activeGroups.flatMap(owners.shards))
        guard let shard = (0..<ShardMap.shardCount).first(where: { !served.contains($0) }) else { return }
        throw LabFailure(
            .misuse,
            message: """
                a client has read a key of shard \(shard), but no running group reports that it serves it. \(situation)
                """,
            question: """
                Does inspect() compute the served shards from the state that decides whether a request is refused? \
                Does a group answer gets for a shard that it does not serve?
                """
        ).citing(Rubric.honestReports)
    }

    static var questionOfWaiting: String {
        """
        Does the key's owner serve its shard? If not, can a late freeze or deletion have taken it away? Does the clerk \
        query again when a group refuses, and also when no server of a group replies?
        """
    }

    /// The failure for a run that reaches its time limit. A stuck controller is reported in preference to a stuck
    /// client, because it can block clients.
    package var timeLimitFailure: LabFailure? {
        let calls = controllers.compactMap { controller in controller.call.map { (controller, $0) } }
        guard let (controller, call) = calls.min(by: { $0.1.since < $1.1.since }),
            world.now - call.since > .seconds(20)
        else { return clients.unanswered(situation: situation, question: Self.questionOfWaiting) }
        var failure: LabFailure = LabFailure(
            .changeIncomplete, nodes: [controller.machineNumber], since: call.since,
            message: """
                the test reached its time limit, and \(controller.name) has been in \(call.description) since \
                \(call.since). \(situation)
                """,
            question: """
                Which request does the controller repeat, and what is the reply? Does a group acknowledge a step that \
                it has already taken?
                """)
        failure.lastEvent = call.since + .seconds(15)
        return failure
    }

    /// The controllers that are in a call, and the client that has waited longest, with a sentence for each.
    var waitingCallers: [(machine: Int, sentence: String)] {
        let calls: [(machine: Int, sentence: String)] = controllers.compactMap { controller in
            guard let call = controller.call else { return nil }
            return (controller.machineNumber, "\(controller.name) has been in \(call.description) since \(call.since).")
        }
        guard let waiting = clients.longestWaiting else { return calls }
        return calls + [(waiting.machineNumber, clients.describe(waiting))]
    }

    /// The latest configuration that the test knows, the state of each group, and the proposals that followed.
    var situation: String {
        let latest: ShardMap = history.latest
        let sentences: [String] = groups.indices.map { $0 + 1 }.compactMap { group in
            let owned = Set(latest.shards.indices.filter { latest.shards[$0] == group })
            let served = owners.shards(of: group)
            guard !owned.isEmpty || !served.isEmpty else { return nil }
            let down: String = self[group].runningServers.isEmpty ? ", which is down," : ""
            let service: String = served == owned ? " and serves the same" : " but serves \(shardList(served))"
            return
                "Group \(group)\(down) owns \(shardList(owned)) in it\(Limitation.servedShards.applies ? "" : service)."
        }
        let proposals: [String] = history.successors.map { next in
            """
            Configuration \(next.number) was proposed after it, and may be current by now: \
            \(moves(from: latest, to: next)).
            """
        }
        return (["The test's latest query returned configuration \(latest.number)."] + sentences + proposals)
            .joined(separator: " ")
    }

    private func moves(from old: ShardMap, to new: ShardMap) -> String {
        let moved: [Int] = new.shards.indices.filter { new.shards[$0] != old.shards[$0] }
        let clauses: [String] = Dictionary(grouping: moved) { new.shards[$0] }.sorted { $0.key < $1.key }
            .map { "\(shardList($0.value)) to group \($0.key)" }
        return "it moves \(clauses.isEmpty ? "no shard" : clauses.joined(separator: ", and "))"
    }
}
