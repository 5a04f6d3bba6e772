import Harness
import KitSupport
import Lab2RaftGrading
import MITKit
import Simulation

extension RSMCluster {
    /// How long MIT's tester tries to get one operation executed.
    private static var responseTimeout: Duration { .seconds(10) }

    static var questionOfProgress: String {
        """
        Does submit return wrongLeader at once on a server that does not lead? On the leader, does it return when its \
        entry has been executed, even if that happens before the call begins to wait?
        """
    }

    /// Submits an operation to one connected server after another, until one returns a response. Each attempt is a new
    /// request, so the operation can take effect more than once.
    /// - Parameter candidates: the servers to try; nil for all.
    /// - Returns: the counter's value in the response.
    /// - Throws: `unanswered` after 10 s.
    @discardableResult
    public func perform(_ operation: ReplicatedCounter.Operation, among candidates: [Int]? = nil) async throws -> Int {
        servers.group.check(candidates ?? [])
        world.enforces(Self.responseTimeout, .unanswered)
        let start = world.now
        let candidates = candidates ?? Array(0..<servers.size)
        var asked: Set<Int> = []
        let value: Int? = try await retry(
            operation, among: candidates, until: start + Self.responseTimeout, didSubmit: { _ = asked.insert($0) })
        if let value { return value }
        throw LabFailure(
            .unanswered, nodes: candidates, since: start, section: "8",
            message: """
                the test submitted one \(operation.rawValue) operation to \(servers.names(asked.sorted())), but no \
                call returned a response to it within \(Self.responseTimeout.inSeconds) s. \(situation)
                """,
            question: Self.questionOfProgress)
    }

    /// - Parameter didSubmit: gets the server of each attempt.
    /// - Returns: the counter's value in the first response; nil if there is none by the deadline.
    func retry(
        _ operation: ReplicatedCounter.Operation, among candidates: [Int], until deadline: VirtualTime,
        didSubmit: (Int) -> Void = { _ in }
    ) async throws -> Int? {
        while world.now < deadline {
            for server in candidates.filter({ $0 >= leader }) + candidates.filter({ $0 < leader }) {
                guard world.now < deadline, servers.isConnected(server), let call = submit(operation, to: server)
                else { continue }
                didSubmit(server)
                try await world.wait(within: deadline - world.now, lookingEvery: .milliseconds(5)) { call.hasReturned }
                guard let value = call.value else { continue }
                leader = server
                return value
            }
            try await world.sleep(for: .milliseconds(50))
        }
        return nil
    }

    /// Checks that every connected server catches up with the requests that any server has executed.
    /// - Throws: `replicaLags` after 30 s.
    public func expectEqualCounters() async throws {
        let limit = Duration.seconds(30)
        let goal = order.latest
        let first: Int = order.serverOfLatest
        world.enforces(limit, .replicaLags)
        let laggard = { [self] in servers.connectedServers.first { counter(of: $0)?.executed ?? 0 < goal.executed } }
        try await world.wait(within: limit) {
            guard laggard() != nil else { return true }
            // Submit a read to any new leader, which cannot commit older entries without one of its own term (section
            // 5.4.2).
            for server in servers.connectedServers {
                guard let raft = servers.inspect(server), raft.role == .leader, raft.lastTerm < raft.term else {
                    continue
                }
                submit(.read, to: server)
            }
            return false
        }
        guard let server = laggard(), let state = counter(of: server) else { return }
        throw LabFailure(
            .replicaLags, nodes: [server], section: "2",
            message: """
                S\(server)'s counter is \(state.value) after \(state.executed) requests, although S\(first) had \
                reached \(goal.value) after \(goal.executed) at least \(limit.inSeconds) s earlier. \(situation)
                """,
            question: """
                Does every server execute the committed requests, even if it does not lead and no call is waiting? \
                Does it restore the snapshots that Raft delivers? Is `service` the copy that it executes them on?
                """)
    }

    /// Checks that every call of `submit` returns, with or without a response.
    /// - Parameter event: ends the sentence "10 s after".
    /// - Throws: `unanswered`.
    package func expectReturns(after event: String) async throws {
        if let failure = try await waitForReturns(after: event) { throw failure }
    }

    /// Crashes all servers, and checks that their calls of `submit` return. MIT kills a server's process and so does
    /// not check this, which makes it a warning in the `mit` profile.
    /// - Throws: `unanswered`.
    package func crashAndExpectReturns() async throws {
        servers.group.crashAll()
        guard let failure = try await waitForReturns(after: "the server crashed") else { return }
        try world.report(failure)
        forgetCalls()
    }

    private func waitForReturns(after event: String) async throws -> LabFailure? {
        world.enforces(Self.responseTimeout, .unanswered, citing: Rubric.callsReturn)
        try await world.wait(within: Self.responseTimeout) { pending.isEmpty }
        return stuckCall(.unanswered, Self.responseTimeout, after: event)?.citing(Rubric.callsReturn)
    }

    /// Like `expectReturns(after:)`, but also reports `tooSlow` if a call takes longer than `limit`.
    package func expectReturns(within limit: Duration, after event: String) async throws {
        world.enforces(limit, .tooSlow)
        try await world.wait(within: limit) { pending.isEmpty }
        if let slip = stuckCall(.tooSlow, limit, after: event) { try world.report(slip) }
        try await expectReturns(after: event)
    }

    private func stuckCall(_ kind: LabFailure.Kind, _ limit: Duration, after event: String) -> LabFailure? {
        guard let call = pending.first else { return nil }
        return LabFailure(
            kind, nodes: [call.server], section: "8",
            message: """
                S\(call.server)'s submit of \(call.request.name), which was called at \(call.since), had not returned \
                \(limit.inSeconds) s after \(event). \(situation)
                """,
            question: """
                Does a call end when its server's term changes, even if nothing is committed at its index? Does it end \
                when a later call gets the same index\(inSwift: ", and when a crash cancels its task")?
                """)
    }

    /// Checks that none of the calls on a server without a majority has returned a response.
    /// - Throws: `unexpectedAnswer`.
    package func expectNoResponse(to calls: [SubmitCall]) throws {
        guard let call = calls.first(where: { $0.value != nil }) else { return }
        throw LabFailure(
            .unexpectedAnswer, nodes: [call.server], section: "8",
            message: """
                S\(call.server) returned a response to \(call.request.name), although it could not reach any other \
                server since that call began.
                """,
            question: "Does submit wait until Raft has committed the request?")
    }

    /// Raft's state, and the calls that are waiting.
    var situation: String {
        let serverIDs = pending.map(\.server).uniqued()
        return servers.situation
            + (serverIDs.isEmpty ? "" : " Calls of submit are waiting in \(servers.names(serverIDs)).")
    }
}
