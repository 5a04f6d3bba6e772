import Harness
import LabKit
import Simulation

// Scenarios that several tests share, with different cluster sizes or fault profiles.

extension CurpCluster {
    /// Checks that a command without conflicts takes one round trip, one log entry and no unnecessary requests. Then
    /// checks that fifty commands on different keys can be on record together.
    package func completeInOneRoundTrip() async throws {
        let client = makeClient()
        let active = try await settle(client)
        for number in 1...5 {
            let entries = servers.inspect(active.leader)?.lastIndex ?? 0
            let requests = messages.count(.requests(from: [client.machine], to: Set(0..<size)))
            try await expect(roundTrips: 1, since: "nothing conflicts with it") {
                try await client.append("x", "\(number) ")
            }
            try await expectQuiet()
            requests.end()
            let added = (servers.inspect(active.leader)?.lastIndex ?? 0) - entries
            // One request per server, plus one for clerks that always send `Sync`.
            world.enforces(size + 1, "requests", .tooManyRPCs, citing: "8A.5")
            if requests.count > size + 1 || added != 1 {
                try world.report(
                    LabFailure(
                        .tooManyRPCs, nodes: [client.machine], section: "3.2",
                        message: """
                            for one append on \(size) servers, the clerk sent \(requests.count) requests and the log \
                            grew by \(added) entries. The limits are \(size + 1) requests and exactly one entry.
                            """,
                        question: """
                            Does the clerk ask any server twice? Does the leader append a command that is already in \
                            its log?
                            """
                    ).citing("8A.5"))
            }
        }
        let last = lastIndex(at: active.leader)
        try await client.expect("1 2 3 4 5 ", at: "x")
        try await client.expect("", at: "never written")
        try expect(entries: 0, since: last, at: active.leader, after: "two gets")

        let script = makeScript()
        let log = holdLog(of: active.leader)
        try await expectNoFalseConflict {
            try await withThrowingTaskGroup(of: Void.self) { group in
                for number in 1...50 {
                    let command = script.command(.put("1"), at: "x\(number)")
                    group.addTask { try await self.complete(command, by: script, in: active) }
                }
                try await group.waitForAll()
            }
        }
        log.end()
        try await expectQuiet()
    }

    /// Delivers the records one at a time while nothing can be committed. The command must complete exactly when a
    /// superquorum has it, and never without the leader's reply.
    package func needSuperquorum() async throws {
        let client = makeClient()
        let active = try await settle(client)
        let witnesses = others(than: active.leader).shuffled(using: &world.random)
        var log = holdLog(of: active.leader)
        let records = witnesses.map { messages.hold(.requests(Record.self, from: [client.machine], to: [$0])) }
        let first = client.begin { try await $0.append("x", "1") }
        try await sleep(for: latency * 3)
        // The invariants catch a clerk that returns too early.
        for record in records.prefix(superquorum(of: size) - 1) {
            record.end()
            try await sleep(for: latency * 1.5)
        }
        try await expectEnoughRecords(for: first, at: "x")
        for record in records { record.end() }
        log.end()
        try await expectQuiet()

        log = holdLog(of: active.leader)
        let word = messages.hold(.replies(to: Propose.self, from: [active.leader]))
        let second = client.begin { try await $0.append("y", "2") }
        try await sleep(for: latency * 6)
        try expectOpen(
            second, because: "the leader has not replied, and only the leader knows which commands come first")
        word.end()
        try await sleep(for: latency)
        log.end()
        try await expect(second, roundTrips: 5, since: "the leader's reply has arrived")
    }

    /// Crashes a follower and checks the latency of writes and gets.
    /// - Parameter roundTrips: the number of round trips allowed for a write.
    package func goOnWithoutAFollower(roundTrips: Int) async throws {
        let client = makeClient()
        let active = try await settle(client)
        servers.crash(others(than: active.leader)[servers.random(below: size - 1)])
        var writes: [Duration] = []
        var reads: [Duration] = []
        for number in 1...5 {
            let start = world.now
            try await client.append("x", "\(number) ")
            writes.append(world.now - start)
            // A follower may keep the command on record until the next heartbeat reports the commit.
            try await expectQuiet()
            try await sleep(for: latency * 4)
            let middle = world.now
            try await client.get("x")
            reads.append(world.now - middle)
        }
        // An entry may have to wait for the answer to a heartbeat, so only the fastest write is checked.
        let reason =
            roundTrips == 1
            ? "\(size - 1) of \(size) servers can record it, and \(superquorum(of: size)) are enough"
            : "a majority has it in its log by then"
        if let failure = slowness(
            writes.min()!, roundTrips: roundTrips, since: reason, nodes: [client.machine],
            citing: roundTrips == 1 ? "8A.12" : nil)
        {
            let isRaftsFault = roundTrips > 1 ? try await isRaftSlow(at: active.leader) : false
            try world.report(isRaftsFault ? failure.citing("2B.19") : failure)
        }
        if let failure = slowness(
            reads.min()!, roundTrips: 1, since: "a majority can confirm the leader's term to the clerk",
            nodes: [client.machine], citing: "8A.12")
        {
            try world.report(failure)
        }
        try await client.expect("1 2 3 4 5 ", at: "x")
    }

    /// Completes a command that is only in the leader's log, crashes the leader, and checks that the command survives.
    /// With more than three servers, one witness crashes too.
    package func loseTheLeader() async throws {
        let client = makeClient()
        let other = makeClient()
        _ = try await settle(client)
        let active = try await settle(other)
        let log = holdLog(of: active.leader)
        try await expectFastPath(since: "nothing conflicts with it") { try await client.append("x", "1 ") }
        servers.crash(active.leader)
        if size > 3 { servers.crash(others(than: active.leader)[servers.random(below: size - 1)]) }
        log.lose()
        log.end()
        try await other.expect("1 ", at: "x")
        servers.startAll()
        try await other.append("x", "2 ")
        try await client.expect("1 2 ", at: "x")
        try await expectEverywhere("1 2 ", at: "x")
    }

    /// Completes a command that is only in the leader's log, crashes the leader, and elects a server that is still in
    /// the previous view.
    /// - Parameters:
    ///   - late: the server to elect. All others are in the leader's view.
    ///   - isolation: the rules that have blocked its entries and its vote requests.
    ///   - script: the client that sends the command.
    /// - Returns: whether `late` was elected.
    /// - Throws: `wrongValue` if the next leader does not recover the command.
    @discardableResult
    public func lose(
        _ active: LeaderView, to late: Int, isolatedBy isolation: [MessageRule], _ script: ScriptedClient
    ) async throws -> Bool {
        let log = holdLog(of: active.leader)
        try await complete(script.command(.append("1 "), at: "k"), by: script, in: active, without: late)
        // Hold the other servers' requests, so that only `late` can be elected.
        let others = Set(others(than: active.leader)).subtracting([late])
        let silence = messages.hold(.requests(from: others, to: Set(0..<size)))
        servers.crash(active.leader)
        for rule in isolation + [log] {
            rule.lose()
            rule.end()
        }
        var isElected = try await servers.waitForLeader(among: [late], within: .seconds(5)) != nil
        if !isElected { isElected = try await servers.forceElection(of: late) }
        silence.lose()
        silence.end()
        try await expectRecovered("1 ", at: "k", after: active.view)
        return isElected
    }

    /// Completes a command by recording it at a new leader that is still collecting records. That leader may accept the
    /// command only if it collects its own record afterwards, and must then recover the command.
    /// - Throws: `wrongValue` if the command is lost.
    package func completeAtACollectingLeader() async throws {
        let script = makeScript()
        let active = try await settle(makeClient())
        let others = others(than: active.leader)
        let log = holdLog(of: active.leader)
        // Any follower may be elected, so give each one a command that all servers except that follower have recorded.
        let commands = others.map { script.command(.put("1"), at: "all but S\($0)") }
        for (server, command) in zip(others, commands) {
            try await complete(command, by: script, in: active, without: server)
        }
        let reports = messages.hold(.replies(to: Collect.self))
        servers.crash(active.leader)
        log.lose()
        log.end()
        let leader = try await waitForQuestions(among: others, [reports])
        let command = commands[others.firstIndex(of: leader)!]
        let isComplete = await script.record(command, at: [leader], in: active.view) == [.accepted]
        reports.end()
        if isComplete { try await expectRecovered("1", at: command.key, after: active.view) }
    }

    /// Reads from a deposed leader just after it has learned the new term, and before it receives any new entries.
    /// - Throws: `wrongValue` if the client misses a newer write.
    public func read(
        _ expected: String, at key: String, by client: CurpClient<Clerk>, whenDeposed leader: Int
    ) async throws {
        let newTerm = world.mark("a get is sent to a deposed leader just as it learns the new term")
        let others = Set(others(than: leader))
        let log = messages.hold(.requests(from: others, to: [leader]))
        let news = messages.hold(.replies(from: others, to: [leader]))
        servers.heal()
        // The reply to its next request carries the new term.
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) { news.heldCount > 0 }
        let questions = messages.hold(.requests(from: [client.machine], to: [leader]))
        let attempt = client.begin { try await $0.expect(expected, at: key) }
        try await sleep(for: .microseconds(100))
        newTerm.reach(if: news.heldCount > 0)
        news.end()
        try await sleep(for: .microseconds(100))
        questions.end()
        try await expect(attempt, roundTrips: 2000, since: "the others have elected another leader")
        servers.partition([[leader], others.sorted()])
        log.lose()
        log.end()
    }

    /// Starts a compare-and-swap that expects no value, from a clerk that cannot reach the given servers.
    /// - Returns: the task that returns whether it swapped, and the rule that drops the clerk's requests.
    package func beginSwap(
        at key: String, withoutReaching others: [Int]
    ) -> (hasSwapped: Task<Bool, any Error>, road: MessageRule) {
        let (clerk, machine) = makeClerkAndMachine()
        let road = messages.drop(.requests(from: [machine], to: Set(others)))
        return (Swaps.begin(at: key, by: clerk), road)
    }

    /// Several clients increment a counter with compare-and-swap. Each must see its own increments, and the total must
    /// equal the number of successful swaps.
    /// - Parameters:
    ///   - count: the number of clients.
    ///   - attempts: the number of attempts per client.
    /// - Throws: `wrongValue` if the total is wrong, or a client misses its own increment.
    package func countTogether(clients count: Int, attempts: Int) async throws {
        try await Swaps.count(with: (0..<count).map { _ in makeClerk() }, attempts: attempts)
    }

    /// Runs concurrent clients that read and write three keys at random.
    /// - Parameters:
    ///   - count: the number of clients.
    ///   - duration: how long they run.
    ///   - isChaotic: whether servers crash and are partitioned meanwhile.
    public func useAtRandom(clients count: Int, for duration: Duration, isChaotic: Bool) async throws {
        try world.require("clients", count, atLeast: 0)
        try await makeClient().put("0", "begin")
        let end = world.now + duration
        let clients = (0..<count).map { _ in makeClient() }
        async let work: Void = withThrowingTaskGroup(of: Void.self) { group in
            for client in clients { group.addTask { try await self.use(client, until: end) } }
            try await group.waitForAll()
        }
        if isChaotic {
            try await servers.run(.crashes, for: duration)
            servers.endFaults()
        }
        try await work
    }

    /// Runs random clients during crashes and partitions, and keeps asking the leader for a random membership of two to
    /// four servers.
    package func useWhileMembersChange(clients count: Int, for duration: Duration) async throws {
        let end = world.now + duration
        async let use: Void = useAtRandom(clients: count, for: duration, isChaotic: true)
        while world.now < end {
            try await sleep(for: .milliseconds(servers.random(below: 1200)))
            let members = (0..<size).shuffled(using: &world.random).prefix(2 + servers.random(below: 3)).sorted()
            if let leader = newestLeader(among: servers.runningServers) { change(to: members, at: leader) }
        }
        try await use
    }

    private func use(_ client: CurpClient<Clerk>, until end: VirtualTime) async throws {
        var number = 0
        while world.now < end {
            number += 1
            let key = "\(servers.random(below: 3))"
            let text = "\(client.machine).\(number) "
            switch servers.random(below: 10) {
            case 0: try await client.put(key, servers.chance(0.3) ? "" : text)
            case 1..<6: try await client.append(key, text)
            default: try await client.get(key)
            }
            try await sleep(for: .milliseconds(servers.random(below: 60)))
        }
    }
}
