import Harness
import LabKit
import Simulation

// Scenarios that several tests play, with other numbers of servers or in other weather.

extension CurpCluster {
    /// What conflicts with nothing takes one round trip, no more messages than it must, and one entry of the log. Nor
    /// do fifty commands conflict that are on record together, each at a key of its own.
    public func completeInOneRoundTrip() async throws {
        let client = makeClient()
        let reign = try await settle(client)
        for number in 1...5 {
            let entries = servers.inspect(reign.leader)?.lastIndex ?? 0
            let requests = messages.count(.requests(from: [client.machine], to: Set(0..<size)))
            try await expect(roundTrips: 1, since: "nothing conflicts with it") {
                try await client.append("x", "\(number) ")
            }
            try await expectQuiet()
            requests.end()
            let added = (servers.inspect(reign.leader)?.lastIndex ?? 0) - entries
            // One to each server, and one for those who ask for the result in any case.
            world.enforces(size + 1, "requests", .tooManyRPCs, citing: "8A.5")
            if requests.count > size + 1 || added != 1 {
                try world.report(
                    LabFailure(
                        .tooManyRPCs, nodes: [client.machine], section: "3.2",
                        message: """
                            for one append to \(size) servers the clerk sent \(requests.count) requests, and the log \
                            has \(added) more entries. \(size + 1) requests and one entry are enough.
                            """,
                        question: "Who is asked twice, and what is put into the log that is there already?"
                    ).citing("8A.5"))
            }
        }
        let last = lastIndex(at: reign.leader)
        try await client.expect("1 2 3 4 5 ", at: "x")
        try await client.expect("", at: "never written")
        try expect(entries: 0, since: last, at: reign.leader, after: "two gets")

        let script = makeScript()
        let log = holdLog(of: reign.leader)
        try await expectNoFalseConflict {
            try await withThrowingTaskGroup(of: Void.self) { group in
                for number in 1...50 {
                    let command = script.command(.put("1"), at: "x\(number)")
                    group.addTask { try await self.complete(command, by: script, in: reign) }
                }
                try await group.waitForAll()
            }
        }
        log.end()
        try await expectQuiet()
    }

    /// Records arrive one after the other, while nothing can be committed: the command is complete with the
    /// superquorum, not before, and never without the leader's word.
    public func needSuperquorum() async throws {
        let client = makeClient()
        let reign = try await settle(client)
        let witnesses = others(than: reign.leader).shuffled(using: &world.random)
        var log = holdLog(of: reign.leader)
        let records = witnesses.map { messages.hold(.requests(Record.self, from: [client.machine], to: [$0])) }
        let first = client.begin { try await $0.append("x", "1") }
        try await sleep(for: latency * 3)
        // The rules see to it that it isn't complete too soon.
        for record in records.prefix(superquorum(of: size) - 1) {
            record.end()
            try await sleep(for: latency * 1.5)
        }
        try await expectEnoughRecords(for: first, at: "x")
        for record in records { record.end() }
        log.end()
        try await expectQuiet()

        log = holdLog(of: reign.leader)
        let word = messages.hold(.replies(to: Propose.self, from: [reign.leader]))
        let second = client.begin { try await $0.append("y", "2") }
        try await sleep(for: latency * 6)
        try expectOpen(second, because: "the leader has not answered yet, and it alone knows what comes before")
        word.end()
        try await sleep(for: latency)
        log.end()
        try await expect(second, roundTrips: 5, since: "the leader's answer is there")
    }

    /// A follower is down.
    /// - Parameter roundTrips: how many a write takes then.
    public func goOnWithoutAFollower(roundTrips: Int) async throws {
        let client = makeClient()
        let reign = try await settle(client)
        servers.crash(others(than: reign.leader)[servers.random(below: size - 1)])
        var (writes, reads): ([Duration], [Duration]) = ([], [])
        for number in 1...5 {
            let start = world.now
            try await client.append("x", "\(number) ")
            writes.append(world.now - start)
            // Some followers learn only with the next heartbeat that it is committed, and keep it on record until then.
            try await expectQuiet()
            try await sleep(for: latency * 4)
            let middle = world.now
            try await client.get("x")
            reads.append(world.now - middle)
        }
        // An entry may have to wait for the answer to a heartbeat, so the fastest counts.
        let reason =
            roundTrips == 1
            ? "\(size - 1) of \(size) servers can record it, and \(superquorum(of: size)) are enough"
            : "a majority has it in its log by then"
        if let failure = slowness(
            writes.min()!, roundTrips: roundTrips, since: reason, nodes: [client.machine],
            citing: roundTrips == 1 ? "8A.12" : nil)
        {
            let isRaftsFault = roundTrips > 1 ? try await isRaftSlow(at: reign.leader) : false
            try world.report(isRaftsFault ? failure.citing("2B.19") : failure)
        }
        if let failure = slowness(
            reads.min()!, roundTrips: 1, since: "a majority can tell the client that the leader still leads",
            nodes: [client.machine], citing: "8A.12")
        {
            try world.report(failure)
        }
        try await client.expect("1 2 3 4 5 ", at: "x")
    }

    /// A command is complete, and nobody but the leader has it in its log. The leader crashes, and a witness if there
    /// are enough.
    public func loseTheLeader() async throws {
        let (client, other) = (makeClient(), makeClient())
        _ = try await settle(client)
        let reign = try await settle(other)
        let log = holdLog(of: reign.leader)
        try await expectFastPath(since: "nothing conflicts with it") { try await client.append("x", "1 ") }
        servers.crash(reign.leader)
        if size > 3 { servers.crash(others(than: reign.leader)[servers.random(below: size - 1)]) }
        log.lose()
        log.end()
        try await other.expect("1 ", at: "x")
        servers.startAll()
        try await other.append("x", "2 ")
        try await client.expect("1 2 ", at: "x")
        try await expectEverywhere("1 2 ", at: "x")
    }

    /// A command is complete, and nobody but the leader has it in its log. The leader crashes, and the next one is a
    /// server that is in the view before.
    /// - Parameters:
    ///   - late: that server. All others are in the leader's view.
    ///   - deafness: has kept it from hearing more, and from standing for election.
    ///   - script: whose command it is.
    /// - Throws: `wrongValue` if the next leader doesn't find the command.
    public func lose(
        _ reign: Reign, to late: Int, whoWasDeafBy deafness: [MessageRule], _ script: ScriptedClient
    ) async throws {
        let log = holdLog(of: reign.leader)
        try await complete(script.command(.append("1 "), at: "k"), by: script, in: reign, without: late)
        // Nobody else can ask for votes.
        let others = Set(others(than: reign.leader)).subtracting([late])
        let silence = messages.hold(.requests(from: others, to: Set(0..<size)))
        servers.crash(reign.leader)
        for rule in deafness + [log] {
            rule.lose()
            rule.end()
        }
        _ = try await servers.waitForLeader(among: [late], within: .seconds(5))
        silence.lose()
        silence.end()
        try await expectRecovered("1 ", at: "k", after: reign.view)
    }

    /// A client reads at a leader that was cut off while another was elected, just when that hears of the new term, and
    /// before it hears anything else.
    /// - Throws: `wrongValue` if the client doesn't see what was written since.
    public func read(
        _ expected: String, at key: String, by client: CurpClient<Clerk>, whenDeposed leader: Int
    ) async throws {
        let others = Set(others(than: leader))
        let log = messages.hold(.requests(from: others, to: [leader]))
        let news = messages.hold(.replies(from: others, to: [leader]))
        servers.heal()
        // The next time that it asks for anything it is told the term.
        try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(1)) { news.heldCount > 0 }
        let questions = messages.hold(.requests(from: [client.machine], to: [leader]))
        let attempt = client.begin { try await $0.expect(expected, at: key) }
        try await sleep(for: .microseconds(100))
        news.end()
        try await sleep(for: .microseconds(100))
        questions.end()
        try await expect(attempt, roundTrips: 2000, since: "the others have elected another leader")
        servers.partition([[leader], others.sorted()])
        log.lose()
        log.end()
    }

    /// A clerk wants to give a key a value if it has none, and reaches only a part of the servers.
    /// - Returns: whether it was told that it has done so, some time; and the rule that keeps it from the others.
    public func beginSwap(
        at key: String, withoutReaching others: [Int]
    ) -> (hasSwapped: Task<Bool, any Error>, road: MessageRule) {
        let (clerk, machine) = makeClerkAndMachine()
        let road = messages.drop(.requests(from: [machine], to: Set(others)))
        return (Task { try await clerk.compareAndSwap(key, old: "", new: "swapped") }, road)
    }

    /// Clients count together: each adds one to a number if nobody else has meanwhile, and is told whether it has. Who
    /// has sees that at once.
    /// - Parameters:
    ///   - count: how many clients.
    ///   - attempts: how often each tries.
    /// - Throws: `wrongValue` if more or fewer were told so than the number says, or one doesn't see its own.
    public func countTogether(clients count: Int, attempts: Int) async throws {
        let clerks = (0..<count).map { _ in makeClerk() }
        let told = try await withThrowingTaskGroup(of: Int.self) { group in
            for clerk in clerks {
                group.addTask {
                    var told = 0
                    for _ in 0..<attempts {
                        let value = try await clerk.get("count")
                        let next = (Int(value) ?? 0) + 1
                        guard try await clerk.compareAndSwap("count", old: value, new: "\(next)") else { continue }
                        told += 1
                        let seen = try await clerk.get("count")
                        if Int(seen) ?? 0 < next { throw Self.missed(next, seen) }
                    }
                    return told
                }
            }
            return try await group.reduce(0, +)
        }
        let total = try await clerks[0].get("count")
        guard total != "\(told)" else { return }
        throw LabFailure(
            .wrongValue, section: "3.2.1",
            message: """
                \(count) clients were told \(told) times that they had added one to a number, and it is '\(total)' at \
                the end.
                """,
            question: """
                Which result does a client get whose command comes twice, and which one if it was in conflict with \
                another's?
                """)
    }

    private static func missed(_ number: Int, _ seen: String) -> LabFailure {
        LabFailure(
            .wrongValue, section: "3.2",
            message: "a client was told that it had made a number \(number). Then it read it, and was told '\(seen)'.",
            question: """
                The swap was complete, and not executed yet. For which operations does the leader wait before it \
                answers a get?
                """)
    }

    /// Clients write and read a few keys, some at the same time, while servers crash and are parted if the test wants
    /// it.
    /// - Parameters:
    ///   - count: how many clients.
    ///   - duration: for how long.
    ///   - isChaotic: whether anything happens to the servers.
    public func useAtRandom(clients count: Int, for duration: Duration, isChaotic: Bool) async throws {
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

    /// The same, and all the time somebody asks whoever leads for other members: two, three or four of all servers.
    public func useWhileMembersChange(clients count: Int, for duration: Duration) async throws {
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
            let (key, text) = ("\(servers.random(below: 3))", "\(client.machine).\(number) ")
            switch servers.random(below: 10) {
            case 0: try await client.put(key, servers.chance(0.3) ? "" : text)
            case 1..<6: try await client.append(key, text)
            default: try await client.get(key)
            }
            try await sleep(for: .milliseconds(servers.random(below: 60)))
        }
    }
}
