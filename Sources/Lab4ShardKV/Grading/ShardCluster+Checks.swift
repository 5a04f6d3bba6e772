import Diagnosis
import Harness
import Lab2RaftGrading
import Lab3KVRaftGrading
import Lab4ShardMasterGrading
import LabKit
import Simulation

// Checks that apply to a sharded key/value service in every scenario.

extension ShardCluster {
    // MARK: - Sizes

    /// Checks that Raft's saved state takes at most eight times `maxRaftState` (MIT's bound), or that there are no
    /// snapshots if `maxRaftState` is nil.
    /// - Throws: `stateTooLarge` or `unrequestedSnapshot`.
    public func expectSizes() throws {
        world.enforces(8, "times", .stateTooLarge, citing: "4B.12")
        for group in groupNumbers {
            for server in 0..<self[group].size { try expectSizes(of: server, in: self[group]) }
        }
    }

    private func expectSizes(of server: Int, in group: ReplicaGroup<Server>) throws {
        let number = group.numbers[server]
        let bytes = group.raftStateSize(of: server)
        if let maxRaftState, bytes > 8 * maxRaftState {
            try world.report(
                LabFailure(
                    .stateTooLarge, nodes: [number], section: "7",
                    message: """
                        \(world.names[number])'s Raft state takes \(bytes) bytes on its disk; the limit is \
                        \(8 * maxRaftState), eight times maxRaftState.
                        """,
                    question: """
                        Does the server check whether a snapshot is due after every command, including the commands of \
                        a migration, and those that it refuses?
                        """
                ).citing("4B.12"))
        }
        if maxRaftState == nil, group.snapshotSize(of: server) > 0 {
            try world.report(
                LabFailure(
                    .unrequestedSnapshot, nodes: [number], section: "7",
                    message: "\(world.names[number]) saved a snapshot, although maxRaftState is nil.",
                    question: "Does the server skip snapshots when maxRaftState is nil?"
                ))
        }
    }

    /// Checks that all disks together hold what the clients wrote, and not much more (challenge 1).
    /// - Parameters:
    ///   - bounds: the allowed total, in bytes.
    ///   - question: replaces the usual question in the report if the total is too large.
    /// - Throws: `stateTooLarge` or `stateTooSmall`.
    public func expectTotalSize(within bounds: ClosedRange<Int>, question: String? = nil) throws {
        let sizes = groupNumbers.flatMap { group in
            (0..<self[group].size).map { server in
                (
                    self[group].numbers[server],
                    self[group].raftStateSize(of: server) + self[group].snapshotSize(of: server)
                )
            }
        }
        world.enforces(bounds.lowerBound, "bytes", .stateTooSmall)
        world.enforces(bounds.upperBound, "bytes", .stateTooLarge)
        let total = sizes.reduce(0) { $0 + $1.1 }
        let words = sizes.map { "\(world.names[$0.0]) \($0.1)" }.joined(separator: ", ")
        // A service may also keep data outside Raft's state and the snapshot.
        let elsewhere = groupNumbers.flatMap { self[$0].disks }.reduce(0) { $0 + $1.size(of: \.serviceState) }
        if total + elsewhere < bounds.lowerBound {
            throw LabFailure(
                .stateTooSmall, nodes: sizes.map(\.0), section: "Figure 2",
                message: """
                    all disks together hold \(total + elsewhere) bytes, but a majority of each group needs at least \
                    \(bounds.lowerBound) to store what the clients wrote: \(words).
                    """,
                question: """
                    Is every acknowledged write in the log or the snapshot on disk, so that it survives a crash of all \
                    servers?
                    """)
        }
        let bound = bounds.upperBound
        guard total > bound else { return hasMetSizeLimit = true }
        let deletion: String = """
            Does a group delete a shard once the new owner has it? Does the deletion go through the log, so that \
            every server performs it?
            """
        let snapshots: String = """
            Can the commands of a migration cause a snapshot, as those of clients do? A deleted shard stays on the \
            disk until the next one.
            """
        try world.report(
            LabFailure(
                .stateTooLarge, nodes: sizes.filter { $0.1 > bound / sizes.count }.map(\.0),
                message: """
                    all disks together hold \(total) bytes; the limit is \(bound), because only one group needs each \
                    key: \(words).
                    """,
                question: (question ?? deletion) + (maxRaftState == nil ? "" : " " + snapshots)))
    }

    /// Checks that no server keeps more than it needs. Call it when no client is waiting.
    /// - Parameter count: the number of clients so far, each of which wrote to one shard.
    public func expectBoundedMemory(clients count: Int) throws {
        try world.require("clients", count, atLeast: 0)
        for group in groupNumbers {
            for server in 0..<self[group].size {
                guard let state = self[group].look(at: server, { $0.inspect() }) else { continue }
                let number = self[group].numbers[server]
                guard state.duplicateTableEntries > count || state.waitingRequests > 0 else { continue }
                try world.report(
                    LabFailure(
                        .memoryGrows, nodes: [number], section: "8",
                        message: """
                            \(world.names[number])'s duplicate tables have \(state.duplicateTableEntries) entries for \
                            \(count) clients, each of which wrote to one shard, and \(state.waitingRequests) requests \
                            are waiting there, although every client has its answer.
                            """,
                        question: """
                            Do the tables keep only one entry for each client and shard? Does the server remove a \
                            request when it stops waiting?
                            """
                    ))
            }
        }
    }

    // MARK: - Liveness

    /// How long a client may wait while no group makes progress. Only a long outage lasts longer. Groups that
    /// keep applying configurations may be slow, but they are not stuck.
    private static var patience: Duration { .seconds(20) }

    /// Checks every second whether a client is stuck.
    /// - Parameters:
    ///   - progress: the groups' progress at the previous check.
    ///   - since: the time at which that progress last changed.
    func failIfClientsWait(progress: Int = 0, since: VirtualTime = .zero) {
        world.enforces(Self.patience, .unanswered, citing: "4B.7")
        world.after(.seconds(1)) { [weak self] in
            guard let self else { return }
            let now = self.progress
            let since = now == progress ? since : self.world.now
            // The search is slow, so it is repeated only every few seconds of a stall.
            if (self.world.now - since).components.seconds % 4 == 3, self.destroyedShard == nil {
                self.destroyedShard = self.findDestroyedShard()
            }
            if let waiting = self.clients.longestWaiting {
                self.didWait?(waiting.machineNumber, self.world.now - waiting.since)
                let standstill = max(waiting.since, since)
                // MIT's tester has no such limit, so in the mit profile the client may wait until the test's time
                // limit.
                if self.world.now - standstill > Self.patience {
                    return self.world.violate(self.unanswered(waiting, sinceStandstill: standstill))
                }
            }
            self.failIfClientsWait(progress: now, since: since)
        }
    }

    private func unanswered(_ waiting: KVClients<Clerk>.Waiting, sinceStandstill standstill: VirtualTime) -> LabFailure
    {
        let latest = master.configurations.log.latest
        let shard = latest.shard(of: waiting.input.key)
        let owner = latest.shards[shard]
        // Blame the group that lags furthest, because it blocks the others. If none lags, blame the key's owner.
        let positions = groupNumbers.map {
            (group: $0, number: states(in: $0).map(\.state.configuration.number).max() ?? 0)
        }
        let behind = positions.min { ($0.number, $0.group == owner ? 0 : 1) < ($1.number, $1.group == owner ? 0 : 1) }
        let isBehind = behind.map { $0.number < latest.number } ?? false
        let group = isBehind ? behind?.group : owner
        var failure = LabFailure(
            .unanswered,
            nodes: [waiting.machineNumber] + (group.flatMap { groups[$0]?.numbers } ?? []), since: standstill,
            message: """
                \(world.names[waiting.machineNumber]) has waited \(Int((world.now - waiting.since) / .seconds(1))) s \
                for an answer about key '\(waiting.input.key)' of shard \(shard), which belongs to \
                \(owner == ShardConfig.nobody ? "no group" : "group \(owner)"). In the last 20 s, no group has applied \
                a configuration\(showsShards ? " or received a shard" : ""). \(situation)
                """,
            question: question(about: shard, of: owner, isAnyGroupBehind: isBehind))
        // The relevant events are those around the time when progress stopped.
        failure.lastEvent = standstill + .seconds(2)
        return failure.concerning(shard: shard, key: waiting.input.key)
    }

    /// What to check if a client gets no answer about a shard.
    private func question(about shard: Int, of owner: Int, isAnyGroupBehind: Bool) -> String {
        let states: [ShardKVState] = groups[owner] == nil ? [] : states(in: owner).map(\.state)
        guard !states.isEmpty else {
            return "No running server owns the shard. Did every join, leave and move take effect?"
        }
        guard showsShards else {
            return """
                What is the group that is furthest behind waiting for? Is a hand-over retried until it succeeds? Does \
                a new leader commit a command of its own? Did a group delete a shard before it had arrived?
                """
        }
        let latest: Int = master.configurations.log.latest.number
        let serving: Int = states.count { $0.configuration.number == latest && $0.serves.contains(shard) }
        if serving > 0, serving < states.count {
            return """
                Only some of the group's servers serve the shard. Does their state change only through the log? Does a \
                new leader commit a command of its own?
                """
        }
        if serving > 0 {
            return """
                The group serves the shard. Does it mistake the command for a duplicate? What does it reply, and which \
                server does the clerk try next?
                """
        }
        let hasReached: Bool = states.contains { $0.configuration.number == latest }
        let state: String =
            hasReached ? "does not serve the shard, although it has reached" : "should serve the shard once it reaches"
        let first: String =
            isAnyGroupBehind
            ? "What is the group that is furthest behind waiting for?" : "Is a hand-over retried until it succeeds?"
        return """
            Group \(owner) \(state) configuration \(latest). \(first) Does a new \
            leader commit a command of its own? Did a group delete a shard before it had arrived?
            """
    }

    /// The failure for the client or administrator that has waited longest when the test reaches its time limit.
    package var timeLimitFailure: LabFailure? {
        let administrator = master.timeLimitFailure
        guard let waiting = clients.longestWaiting, waiting.since < administrator?.since ?? world.now else {
            return administrator
        }
        // A shorter wait means that the request was not lost, and the run as a whole was slow.
        let isForgotten = world.now - waiting.since > Self.patience
        return LabFailure(
            isForgotten ? .unanswered : .init(rawValue: "timeLimit"), nodes: [waiting.machineNumber],
            since: waiting.since,
            message: """
                the test reached its time limit, and \(world.names[waiting.machineNumber]) has waited since \
                \(waiting.since) for an answer about key '\(waiting.input.key)'. \(situation)
                """,
            question: "Which group owns the key's shard, and what does it reply? Which server does the clerk try next?"
        ).citing(isForgotten ? "4B.7" : nil).concerning(key: waiting.input.key)
    }

    /// Runs clients, and reports a failure if they do not finish in time. If the run continues, it waits for them.
    package func expect(
        within limit: Duration, _ body: @escaping @Sendable () async throws -> Void, orReport failure: () -> LabFailure
    ) async throws {
        let hasEnded = Flag()
        let work = Task {
            defer { hasEnded.isSet = true }
            try await body()
        }
        try await world.wait(within: limit) { hasEnded.isSet }
        do {
            if !hasEnded.isSet { try world.report(failure()) }
        } catch {
            work.cancel()
            throw error
        }
        try await work.value
    }

    /// Ends every fault, adds all groups unless the shards are static, and waits until a new client can write and read
    /// every shard.
    /// - Throws: `notRecovered`, with the state of the groups.
    package func recover() async throws {
        endFaults()
        try await master.recover()
        let client = makeClient()
        let limit = Duration.seconds(15)
        world.enforces(limit, .notRecovered)
        let isDone = try await world.ends(within: limit) {
            if !self.isStatic { try await self.join(self.groupNumbers) }
            for shard in 0..<ShardConfig.shardCount {
                try await client.append("\(shard)", " recovered")
                try await client.get("\(shard)")
            }
        }
        if isDone {
            destroyedShard = nil
            return try await expectServedShardsReported()
        }
        let joined: String = isStatic ? "no shard has to move" : "all groups were asked to join"
        throw LabFailure(
            .notRecovered, nodes: machines(of: groupNumbers), section: "8",
            message: """
                all faults have ended, all servers are running and connected, and \(joined), but a new \
                client could not write and read a key of each shard within 15 s. \(situation)
                """,
            question: isStatic
                ? "Does each group apply the configuration and serve its shards, also after a restart?"
                : """
                Which group is waiting for a shard, and what is the previous owner waiting for? Is a hand-over retried \
                after a lost message and after a restart?
                """)
    }

    /// Checks that, once no shard is moving, each group reports that it serves its own shards. The invariants depend on
    /// these reports.
    private func expectServedShardsReported() async throws {
        // Without the invariants, no configuration has been recorded.
        guard master.configurations.areChecked, showsShards else { return }
        let latest = master.configurations.log.latest
        var silent: (group: Int, shard: Int)?
        let polls = 100
        let pause = Duration.milliseconds(50)
        world.enforces(pause * polls, .misuse, citing: "4B.24")
        for _ in 0..<polls {
            silent = latest.shards.enumerated().first { shard, group in !reports(group, of: shard) }
                .map { (group: $0.element, shard: $0.offset) }
            guard silent != nil else { return }
            try await sleep(for: pause)
        }
        guard let silent else { return }
        throw LabFailure(
            .misuse, nodes: machines(of: [silent.group]),
            message: """
                a client gets answers for every shard, but no server's inspect() reports that group \(silent.group) \
                serves shard \(silent.shard), which it owns in configuration \(latest.number). \(situation)
                """,
            question: """
                Does inspect() compute the served shards from the same state that the state machine uses to accept a \
                command?
                """
        ).citing("4B.24")
    }

    func reports(_ group: Int, of shard: Int) -> Bool {
        (0..<self[group].size).contains { server in
            self[group].look(at: server) { $0.inspect() }?.serves.contains(shard) == true
        }
    }

    /// Ends every fault, and starts all servers.
    public func endFaults() {
        world.endFaults(among: master.servers.numbers + machines(of: groupNumbers))
        master.servers.startAll()
        for group in groupNumbers { self[group].startAll() }
    }

    /// The state of each group, in one sentence each.
    public var situation: String {
        let latest = master.configurations.log.latest
        let groups = groupNumbers.map { group in
            let states: [(server: Int, words: String)] = states(in: group).map {
                let number: Int = $1.configuration.number
                let estimate: String = number == 0 ? "running" : "aware of configuration \(number)"
                return ($0, showsShards ? "in configuration \(number), serving \(list($1.serves.sorted()))" : estimate)
            }
            let distinct: [String] = states.map(\.words).uniqued()
            guard distinct.count > 1 else { return "Group \(group) is \(distinct.first ?? "down")." }
            let leader: Int? = self[group].leader
            let parts: [String] = distinct.map { words in
                let names: [String] = states.filter { $0.words == words }
                    .map { self[group].names[$0.server] + ($0.server == leader ? " (leader)" : "") }
                return "\(names.joined(separator: " and ")) \(names.count == 1 ? "is" : "are") \(words)"
            }
            return "In group \(group), \(parts.joined(separator: ", but "))."
        }
        return "The latest configuration is number \(latest.number). " + groups.joined(separator: " ")
    }

    /// The states of a group's running servers.
    private func states(in group: Int) -> [(server: Int, state: ShardKVState)] {
        (0..<self[group].size).compactMap { server in self[group].look(at: server) { (server, $0.inspect()) } }
    }

    private func list(_ shards: [Int]) -> String {
        shards.isEmpty ? "no shards" : "shards " + shards.map(String.init).joined(separator: " ")
    }
}
