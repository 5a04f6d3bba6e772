import Harness
import LabKit

// The cost of gets when there are no faults.

extension ReadCluster {
    /// Checks the messages, round trips and log entries that a get takes in each mode.
    /// - Throws: `tooManyRPCs`, `tooSlow` or `readInLog`.
    package func expectCosts(of modes: [ReadMode]) async throws {
        try await makeClient().put("x", "1")
        for mode in modes {
            let cost = try await measure(mode)
            let least = mode.cost(servers: size)
            // Some leaders announce a new commit index at once, instead of in the next heartbeat.
            let messages = least.messages + (mode == .log ? 2 * Double(size - 1) : 0)
            world.enforces(messages, "messages", .tooManyRPCs)
            if cost.messages > messages {
                try await report(
                    traffic: expensive(
                        .tooManyRPCs, mode, "\(cost.messages.formatted()) messages",
                        "the limit is \(messages.formatted())",
                        "Is any server asked twice, or asked when it is not needed? Both requests and replies count."))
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
                        Does the get wait for the next regular heartbeat? Does it wait for a confirmation or a log \
                        index that this mode does not need?
                        """))
            }
            if cost.entries > least.entries {
                try world.report(
                    expensive(
                        .readInLog, mode, "\(cost.entries) log \(cost.entries == 1 ? "entry" : "entries")",
                        "it needs none",
                        "Does the leader append an empty entry once per term, and not for every get?"))
            }
        }
    }

    /// Checks that gets which arrive during one round of confirmation share the next round.
    /// - Throws: `tooManyRPCs`, or `tooSlow` if the next round starts late or a get waits for later gets.
    package func shareAQuestion(among count: Int, within roundTrips: Int) async throws {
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
        // A regular heartbeat may fall between the rounds.
        let rounds = roundTrips + 2
        let coming = "\(count) gets by ReadIndex arrived within \(roundTrips) round trip\(roundTrips == 1 ? "" : "s")"
        world.enforces(2, "more requests", .tooManyRPCs)
        if requests.count > rounds * (size - 1) {
            try await report(
                traffic: LabFailure(
                    .tooManyRPCs, nodes: [leader], section: "8",
                    message: """
                        \(coming), and S\(leader) sent \(requests.count) requests to the \(size - 1) other servers, \
                        but \(rounds) to each are enough.
                        """,
                    question: """
                        While one round of heartbeats is in flight, do new gets wait and share the next round? Does a \
                        round confirm every get that arrived before it was sent?
                        """))
        }
        let slowest = readings.compactMap { reading in reading.end.map { $0 - reading.start } }.max() ?? .zero
        world.enforces(3.5, "round trips", .tooSlow)
        // One round trip each for the client, the round of heartbeats in flight, and the next round.
        guard slowest / (latency * 2) > 3.5 else { return }
        try world.report(
            LabFailure(
                .tooSlow, nodes: [leader], section: "8",
                message: """
                    \(coming), and one of them took \
                    \((slowest / (latency * 2)).formatted(.number.precision(.fractionLength(1)))) round trips. Three \
                    are enough: one between client and leader, one to finish the round of heartbeats in flight, and \
                    one for the next round.
                    """,
                question: """
                    Does the next round start as soon as the previous one is confirmed, without waiting for another \
                    get or a heartbeat? Does a round release its gets even if newer gets are waiting?
                    """))
    }

    private func expensive(
        _ kind: LabFailure.Kind, _ mode: ReadMode, _ amount: String, _ bound: String, _ question: String
    ) -> LabFailure {
        LabFailure(
            kind, section: "8",
            message: "with \(size) servers and no faults, a get \(mode.words) took \(amount), but \(bound).",
            question: question)
    }

    /// Measures simultaneous gets between two heartbeats, and returns the cheapest of five measurements.
    /// - Parameters:
    ///   - mode: the mode of the gets.
    ///   - count: the number of clients.
    package func measure(_ mode: ReadMode, reads count: Int = 1) async throws -> ReadCost {
        let leader = try await servers.checkOneLeader()
        let nearest = mode.isAtFollower ? (leader + 1) % size : leader
        let readers = (0..<count).map { _ in makeClient(mode, nearest: nearest) }
        // After this get, each clerk knows which server to ask.
        try await each(readers) { try await $0.get("x") }
        let counter = ReplyCounter()
        messages.add(counter)
        var costs: [ReadCost] = []
        for _ in 0..<5 {
            try await waitForQuiet()
            let calls = world.network.traffic.calls
            let saves = saves
            let start = world.now
            let entries = servers.inspect(leader)?.lastIndex ?? 0
            let repliesBefore = counter.count
            try await each(readers) { try await $0.get("x") }
            let end = world.now
            // Give the slowest server time to save an entry.
            try await sleep(for: latency)
            let requests = world.network.traffic.calls - calls
            let replies = min(counter.count - repliesBefore, requests)
            costs.append(
                ReadCost(
                    messages: Double(requests + replies) / Double(count),
                    roundTrips: (end - start) / (latency * 2),
                    entries: (servers.inspect(leader)?.lastIndex ?? 0) - entries, saves: self.saves - saves))
        }
        return costs.min { $0.messages < $1.messages }!
    }

    private var saves: Int { servers.group.disks.reduce(0) { $0 + $1.saves } }

    /// Waits until a round of heartbeats has been answered, so that no server sends anything for a while.
    package func waitForQuiet() async throws {
        let calls = world.network.traffic.calls
        try await wait(within: .seconds(1)) { world.network.traffic.calls > calls }
        try await sleep(for: latency * 3)
    }
}
