import Harness
import LabKit
import LabRPC
import Simulation

// What scenarios expect.

extension ReadCluster {
    /// A get that has begun must end soon, with this value.
    /// - Parameter reason: why it can, to follow "though"; by default that everybody can talk again.
    /// - Throws: `unanswered`, or `staleRead` if it has another.
    public func expect(
        _ reading: Reading, _ expected: String, within limit: Duration = .seconds(5), because reason: String? = nil
    ) async throws {
        world.enforces(limit, .unanswered)
        guard try await world.wait(within: limit, until: { reading.value != nil }) else {
            throw LabFailure(
                .unanswered, nodes: [reading.machine], section: "8",
                message: """
                    \(world.names[reading.machine])'s get of '\(reading.key)' \(reading.mode.words) began at \
                    \(reading.start) and still has no answer, though \
                    \(reason ?? "all servers run and can talk again since \(limit.inSeconds) s"). \(situation)
                    """,
                question: """
                    Who waits in a server that has lost its leadership, or for a question that got lost, must not wait \
                    for ever: what ends its waiting, and whom does the clerk ask then?
                    """)
        }
        if reading.value != expected { throw staleRead(reading, expected) }
    }

    /// Whatever clients have asked some servers must have an answer in the end.
    /// - Parameters:
    ///   - answered: counts the answers.
    ///   - asked: counts the requests.
    ///   - event: what has happened, to go before "for 10 s".
    ///   - question: what a tutor asks if it doesn't.
    /// - Throws: `unanswered`.
    func expectAnswers(
        _ answered: MessageRule, to asked: MessageRule, from servers: [Int], since event: String, question: String
    ) async throws {
        world.enforces(.seconds(10), .unanswered, citing: "6A.8")
        if try await wait(within: .seconds(10), until: { answered.count >= asked.count }) { return }
        throw LabFailure(
            .unanswered, nodes: servers, section: "8",
            message: """
                \(event) for 10 s. Clients had asked \(self.servers.names(servers)) for gets before: \
                \(asked.count - answered.count) of these requests still have no answer, not even that there is none. \
                \(situation)
                """,
            question: question
        ).citing("6A.8")
    }

    /// A get has missed what was written before it began.
    func staleRead(_ reading: Reading, _ expected: String) -> LabFailure {
        let end = reading.end ?? world.now
        let server = answerer(of: reading.machine, from: reading.start, to: end)
        var failure = LabFailure(
            .staleRead, nodes: [reading.machine] + (server.map { [$0] } ?? []), section: "8",
            message: """
                \(world.names[reading.machine])'s get of '\(reading.key)' \(reading.mode.words) began at \
                \(reading.start), when '\(expected)' had been written and its client told so. It returned \
                '\(reading.value ?? "")' at \(end)\(server.map { ", when \(world.names[$0]) had answered" } ?? ""). \
                \(situation)
                """,
            question: reading.mode.question)
        failure.lastEvent = reading.end
        return failure
    }

    /// Who was the last to answer a client in a time; nil if nobody did, or it is long ago.
    private func answerer(of client: Int, from start: VirtualTime, to end: VirtualTime) -> Int? {
        world.simulator.trace.events.last {
            (start...end).contains($0.time) && $0.kind.code == TraceKind.replyArrived.code && $0.subject == client
        }?.object
    }

    /// Waits until something has happened that a message's travel is long against.
    /// - Returns: whether it has, in time.
    @discardableResult
    public func wait(within limit: Duration, until hasHappened: () -> Bool) async throws -> Bool {
        try await world.wait(within: limit, lookingEvery: .microseconds(500), until: hasHappened)
    }

    /// What every server is doing, and whose service is behind.
    var situation: String {
        let late = (0..<size).filter { lastApplied(on: $0) ?? .max < servers.inspect($0)?.commitIndex ?? 0 }
        let sentences = late.map { "S\($0) has executed the log only up to \(lastApplied(on: $0) ?? 0)." }
        return ([servers.situation] + sentences).joined(separator: " ")
    }

    /// A settled cluster: 'x' is written, and everybody has heard that it is committed.
    /// - Returns: the leader.
    public func settle(_ writer: ReadClient<Clerk>, _ value: String) async throws -> Int {
        try await writer.put("x", value)
        return try await servers.checkOneLeader()
    }

    /// All servers but one.
    public func others(than server: Int) -> [Int] { (0..<size).filter { $0 != server } }
}
