import Harness
import LabKit
import LabRPC
import Simulation

// Assertions for scenarios.

extension ReadCluster {
    /// Checks that a get returns the expected value within a time limit.
    /// - Parameter reason: why it can return, as a clause that follows "although". The default is that a majority
    ///   is running and connected.
    /// - Throws: `unanswered`, or `staleRead` if it returns another value.
    public func expect(
        _ reading: Reading, _ expected: String, within limit: Duration = .seconds(5), because reason: String? = nil
    ) async throws {
        world.enforces(limit, .unanswered)
        guard try await world.wait(within: limit, until: { reading.value != nil }) else {
            let usual: String = "a majority of the servers has been running and connected for \(limit.inSeconds) s"
            throw LabFailure(
                .unanswered, nodes: [reading.machine], section: "8",
                message: """
                    \(world.names[reading.machine])'s get of '\(reading.key)' \(reading.mode.words) began at \
                    \(reading.start) and has not returned, although \(reason ?? usual). \(situation)
                    """,
                question: """
                    When a leader steps down, does it fail its pending reads? Does it retry a lost confirmation? Does \
                    the clerk then try another server?
                    """)
        }
        if reading.value != expected { throw staleRead(reading, expected) }
    }

    /// Checks that some servers eventually reply to every request from clients.
    /// - Parameters:
    ///   - answered: counts the replies.
    ///   - asked: counts the requests.
    ///   - event: the state that allows the replies, as a clause that precedes "for 10 s".
    ///   - question: what the student should check.
    /// - Throws: `unanswered`.
    func expectAnswers(
        _ answered: MessageRule, to asked: MessageRule, from servers: [Int], since event: String, question: String
    ) async throws {
        world.enforces(.seconds(10), .unanswered, citing: "6A.8")
        if try await wait(within: .seconds(10), until: { answered.count >= asked.count }) { return }
        throw LabFailure(
            .unanswered, nodes: servers, section: "8",
            message: """
                \(event) for 10 s, but \(asked.count - answered.count) gets that clients sent earlier to \
                \(self.servers.names(servers)) still have no reply, not even a refusal. \(situation)
                """,
            question: question
        ).citing("6A.8")
    }

    /// Creates the failure for a get that missed a write which had returned before it began.
    func staleRead(_ reading: Reading, _ expected: String) -> LabFailure {
        let end = reading.end ?? world.now
        let server = answerer(of: reading.machine, from: reading.start, to: end)
        let newest: RaftState? = (0..<size).compactMap(servers.inspect).filter { $0.role == .leader }.max {
            $0.term < $1.term
        }
        let isNew: Bool =
            newest.map { $0.lastTerm < $0.term && $0.term == server.flatMap(servers.inspect)?.term } == true
        // A follower is only as current as the read index that another server has given it.
        let supplier: Int? = server.flatMap { follower in
            let sent: TraceEvent? = world.simulator.trace.events.last {
                $0.kind.code == TraceKind.replySent.code && $0.subject == follower && $0.object == reading.machine
                    && (reading.start...end).contains($0.time)
            }
            guard let sent, servers.inspect(follower)?.role == .follower,
                [.followerReadIndex, .followerLease].contains(reading.mode)
            else { return nil }
            return answerer(of: follower, from: reading.start, to: sent.time)
        }
        let path: String =
            (server.map { ", after a reply from \(world.names[$0])" } ?? "")
            + (supplier.map { ", which had a reply from \(world.names[$0])" } ?? "")
        var failure = LabFailure(
            .staleRead, nodes: [reading.machine] + [server].compactMap(\.self), section: "8",
            message: """
                \(world.names[reading.machine])'s get of '\(reading.key)' \(reading.mode.words) began at \
                \(reading.start), after the write of '\(expected)' had returned. It returned the stale value \
                '\(reading.value ?? "")' at \(end)\(path). \(situation)
                """,
            question: (isNew ? "The leader has no entry of its own term: does a get wait until one is committed? " : "")
                + reading.mode.question
        ).about([expected, reading.key])
        failure.lastEvent = reading.end
        failure.evidence.supplier = supplier
        return failure
    }

    /// The last server that replied to a machine in an interval, or nil if the trace has no such reply.
    private func answerer(of client: Int, from start: VirtualTime, to end: VirtualTime) -> Int? {
        world.simulator.trace.events.last {
            (start...end).contains($0.time) && $0.kind.code == TraceKind.replyArrived.code && $0.subject == client
        }?.object
    }

    /// Waits until a condition holds, polling at intervals much shorter than a message's delay.
    /// - Returns: whether it held in time.
    @discardableResult
    public func wait(within limit: Duration, until hasHappened: () -> Bool) async throws -> Bool {
        try await world.wait(within: limit, lookingEvery: .microseconds(500), until: hasHappened)
    }

    /// Describes every server's state, and names those that have not executed all committed entries.
    var situation: String {
        let late = (0..<size).filter { lastApplied(on: $0) ?? .max < servers.inspect($0)?.commitIndex ?? 0 }
        let sentences = late.map { "S\($0) has executed the log only up to \(lastApplied(on: $0) ?? 0)." }
        return ([servers.situation] + sentences).joined(separator: " ")
    }

    /// Writes 'x' and waits until there is one stable leader.
    /// - Returns: the leader.
    public func settle(_ writer: ReadClient<Clerk>, _ value: String) async throws -> Int {
        try await writer.put("x", value)
        return try await servers.checkOneLeader()
    }

    /// Returns all servers except one.
    package func others(than server: Int) -> [Int] { (0..<size).filter { $0 != server } }
}
