import Harness
import LabKit

// What gets cost when nothing goes wrong.

extension ReadCluster {
    /// Gets in these modes may take only what they must.
    /// - Throws: `tooManyRPCs`, `tooSlow` or `readInLog`.
    public func expectCosts(of modes: [ReadMode]) async throws {
        try await makeClient().put("x", "1")
        for mode in modes {
            let (cost, least) = (try await measure(mode), mode.cost(servers: size))
            // Some leaders tell at once what is committed, and not with the next heartbeat.
            let messages = least.messages + (mode == .log ? 2 * Double(size - 1) : 0)
            world.enforces(messages, "messages", .tooManyRPCs)
            if cost.messages > messages {
                try await report(
                    traffic: expensive(
                        .tooManyRPCs, mode, "\(cost.messages.formatted()) messages",
                        "\(messages.formatted()) are enough",
                        "Who is asked that need not be, or asked twice? Requests and replies count."))
            }
            world.enforces(least.roundTrips + 0.5, "round trips", .tooSlow)
            if cost.roundTrips > least.roundTrips + 0.5 {
                try report(
                    slow: mode,
                    expensive(
                        .tooSlow, mode,
                        "\(cost.roundTrips.formatted(.number.precision(.fractionLength(1)))) round trips",
                        "\(least.roundTrips.formatted()) are enough",
                        """
                        What does the get wait for: the next regular heartbeat, a question that need not be asked, an \
                        index?
                        """))
            }
            if cost.entries > least.entries {
                try world.report(
                    expensive(
                        .readInLog, mode, "\(cost.entries) entries of the log", "it needs none",
                        "Does a leader put an entry into the log for each get, or once in a term?"))
            }
        }
    }

    /// Many gets come one after the other, while the leader asks for the first of them: those that come within a round
    /// trip share the next question.
    /// - Throws: `tooManyRPCs`, or `tooSlow` if that question waits for more than the first one's answer, or a get for
    ///   those that come after it.
    public func shareAQuestion(among count: Int, within roundTrips: Int) async throws {
        let leader = try await settle(makeClient(), "1")
        let readers = (0..<count).map { _ in makeClient(.readIndex, nearest: leader) }
        try await each(readers) { try await $0.expect("1", at: "x") }
        try await waitForQuiet()
        let requests = messages.count(.requests(from: [leader], to: Set(others(than: leader))))
        var readings: [Reading] = []
        for reader in readers {
            readings.append(reader.begin("x"))
            try await sleep(for: latency * 2 * roundTrips / count)
        }
        for reading in readings { try await expect(reading, "1") }
        // A regular heartbeat may come between them.
        let rounds = roundTrips + 2
        let coming = "\(count) gets by ReadIndex came within \(roundTrips) round trip\(roundTrips == 1 ? "" : "s")"
        world.enforces(2, "more requests", .tooManyRPCs)
        if requests.count > rounds * (size - 1) {
            try await report(
                traffic: LabFailure(
                    .tooManyRPCs, nodes: [leader], section: "8",
                    message: """
                        \(coming), and S\(leader) sent \(requests.count) requests to the \(size - 1) others; \(rounds) \
                        to each are enough.
                        """,
                    question: """
                        While a question is under way, who comes must wait for the next one: does each get send its \
                        own, or does one answer serve all that came before it was sent?
                        """))
        }
        let slowest = readings.compactMap { reading in reading.end.map { $0 - reading.start } }.max() ?? .zero
        world.enforces(3.5, "round trips", .tooSlow)
        // One to wait for the question that is under way, and two as always.
        guard slowest / (latency * 2) > 3.5 else { return }
        try world.report(
            LabFailure(
                .tooSlow, nodes: [leader], section: "8",
                message: """
                    \(coming), and one of them took \
                    \((slowest / (latency * 2)).formatted(.number.precision(.fractionLength(1)))) of these; 3 are \
                    enough: one until the question is answered that is under way, and two as always.
                    """,
                question: """
                    Gets that come while the leader asks for others wait for the next question. What sends that one: \
                    the answer to the first, another get, or the next regular heartbeat? And does its answer serve \
                    those that came before it, whoever has come since?
                    """))
    }

    private func expensive(
        _ kind: LabFailure.Kind, _ mode: ReadMode, _ amount: String, _ bound: String, _ question: String
    ) -> LabFailure {
        LabFailure(
            kind, section: "8",
            message: """
                a get \(mode.words), with \(size) servers and nothing in the way, took \(amount); \(bound).
                """,
            question: question)
    }

    /// Measures what gets take that come at the same moment, between two heartbeats: the cheapest of five times.
    /// - Parameters:
    ///   - mode: how they are answered.
    ///   - count: how many clients ask.
    package func measure(_ mode: ReadMode, reads count: Int = 1) async throws -> ReadCost {
        let leader = try await servers.checkOneLeader()
        let nearest = mode.isAtFollower ? (leader + 1) % size : leader
        let readers = (0..<count).map { _ in makeClient(mode, nearest: nearest) }
        // From then on each knows whom to ask.
        try await each(readers) { try await $0.get("x") }
        var costs: [ReadCost] = []
        for _ in 0..<5 {
            try await waitForQuiet()
            let (calls, saves, start) = (world.network.traffic.calls, saves, world.now)
            let entries = servers.inspect(leader)?.lastIndex ?? 0
            try await each(readers) { try await $0.get("x") }
            let end = world.now
            // An entry has to be saved by the slowest, too.
            try await sleep(for: latency)
            costs.append(
                ReadCost(
                    messages: Double(2 * (world.network.traffic.calls - calls)) / Double(count),
                    roundTrips: (end - start) / (latency * 2),
                    entries: (servers.inspect(leader)?.lastIndex ?? 0) - entries, saves: self.saves - saves))
        }
        return costs.min { $0.messages < $1.messages }!
    }

    private var saves: Int { servers.group.disks.reduce(0) { $0 + $1.saves } }

    /// Waits until heartbeats were sent and answered, so that nobody sends anything by itself for a while.
    public func waitForQuiet() async throws {
        let calls = world.network.traffic.calls
        try await wait(within: .seconds(1)) { world.network.traffic.calls > calls }
        try await sleep(for: latency * 3)
    }
}
