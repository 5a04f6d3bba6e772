import Harness
import LabKit
import Simulation

// Assertions for scenarios.

extension CurpCluster {
    // MARK: - Clients

    /// Checks that a background operation has not finished, unless its command was executed first. A scenario cannot
    /// always prevent that, because a solution may acknowledge entries with messages of its own.
    /// - Parameter reason: why it cannot have finished. It follows "but" in the report.
    /// - Throws: `unexpectedAnswer`.
    package func expectOpen(_ attempt: Attempt, because reason: String) throws {
        guard attempt.isOver, !rules.wasServedByLog(attempt.client) else { return }
        throw LabFailure(
            .unexpectedAnswer, nodes: [attempt.client], section: "3.2.1",
            message: "\(world.names[attempt.client]) treated its command as complete, but \(reason).",
            question: """
                Does the clerk wait for the leader's result and a superquorum of distinct servers, all in the same \
                view?
                """)
    }

    // MARK: - The log

    /// Checks that the leader's log has grown by at most the given number of entries.
    /// - Parameters:
    ///   - last: the previous last index of the log.
    ///   - event: what has happened since. It follows "after" in the report.
    /// - Throws: `tooManyRPCs`.
    public func expect(entries most: Int, since last: Int, at leader: Int, after event: String) throws {
        let added = lastIndex(at: leader) - last
        guard added > most else { return }
        try world.report(
            LabFailure(
                .tooManyRPCs, nodes: [leader], section: "3.2",
                message: """
                    the log of S\(leader) grew by \(added) entries after \(event). The limit is \(most).
                    """,
                question: """
                    A get needs no log entry, and a command needs one. If a write to the key is pending, does the \
                    leader wait for it before answering a get? If it refuses instead, the clerk resends the get as a \
                    command.
                    """
            ).citing("8A.13"))
    }

    /// The index of the last entry in a server's log.
    public func lastIndex(at server: Int) -> Int { servers.inspect(server)?.lastIndex ?? 0 }

    // MARK: - Witnesses

    /// Whether the records of all running servers are empty.
    var isQuiet: Bool { servers.runningServers.allSatisfy { inspect($0)?.commands.isEmpty ?? true } }

    /// Checks that the records of all running servers become empty within a second.
    /// - Throws: `memoryGrows`.
    public func expectQuiet() async throws {
        world.enforces(.seconds(1), .memoryGrows)
        if try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(2), until: { isQuiet }) { return }
        // A removed server receives no more entries, and its record cannot block any command.
        let last = newestLeader(among: servers.runningServers).flatMap { membership(of: $0) }
        let members = servers.runningServers.filter { last?.contains($0) != false }
        guard let server = members.first(where: { inspect($0)?.commands.isEmpty == false }) else { return }
        let commands = inspect(server)?.commands ?? []
        try world.report(
            LabFailure(
                .memoryGrows, nodes: [server], section: "3.5",
                message: """
                    after one second without requests, the record of S\(server) is not empty. It has \
                    \(commands.count) in all, starting with this command: \(commands.first?.oneLine ?? ""). The \
                    witness refuses every command that conflicts with it.
                    """,
                question: """
                    Does every server remove a command from its record when it executes it? Does it avoid recording a \
                    command that it has already executed? Does it report commands that never reached the leader?
                    """))
    }

    /// Checks that a server did not accept a command.
    /// - Parameters:
    ///   - isAccepted: whether the server accepted it.
    ///   - reason: why it had to refuse. It follows "although" in the report.
    /// - Throws: `wronglyAccepted`.
    package func expectNotAccepted(
        _ isAccepted: Bool, by server: Int, _ command: CurpCommand, though reason: String, question: String
    ) throws {
        guard isAccepted else { return }
        throw LabFailure(
            .wronglyAccepted, nodes: [server], section: "3.4",
            message: "S\(server) accepted this command, although \(reason): \(command.oneLine). \(situation)",
            question: question
        ).about([command.key])
    }

    /// Sends a scripted command to the leader and all other members, and checks that they all accept it.
    /// - Parameter missing: a server to leave out.
    /// - Throws: `wronglyRefused`.
    package func complete(
        _ command: CurpCommand, by script: ScriptedClient, in active: LeaderView, without missing: Int? = nil
    ) async throws {
        world.enforces(ScriptedClient.patience, .wronglyRefused)
        let members = membership(of: active.leader)
        let witnesses = others(than: active.leader).filter { $0 != missing && members?.contains($0) != false }
        async let proposal = script.propose(command, to: active.leader, in: active.view)
        let records = await script.record(command, at: witnesses, in: active.view)
        guard case .accepted = await proposal else { throw refused(command, by: active.leader) }
        if let place = records.firstIndex(where: { $0 != .accepted }) { throw refused(command, by: witnesses[place]) }
    }

    /// Runs commands that do not conflict. A refusal is safe, so it is reported only as an inefficiency, and the rest
    /// of the scenario must not assume that witnesses recorded the commands.
    /// - Throws: `tooSlow`.
    package func expectNoFalseConflict(_ body: () async throws -> Void) async throws {
        do {
            try await body()
        } catch let failure as LabFailure where failure.kind == .wronglyRefused {
            try world.report(
                LabFailure(
                    .tooSlow, nodes: failure.nodes, section: failure.section, message: failure.message,
                    question: failure.question
                ).citing("8A.4"))
        }
    }

    private func refused(_ command: CurpCommand, by server: Int) -> LabFailure {
        LabFailure(
            .wronglyRefused, nodes: [server], section: "3.2",
            message: """
                S\(server) did not accept this command within a round trip, although it has no conflict and names the \
                current view: \(command.oneLine). \(situation)
                """,
            question: """
                Do the witness and the leader use CurpCommand.conflicts(with:) to detect conflicts? Do they reply \
                without waiting for a commit?
                """
        ).about([command.key])
    }

    /// Checks that a former leader replies to all of its pending requests, if only with a refusal.
    /// - Parameter event: how it lost its leadership. It follows the server's name in the report.
    /// - Throws: `unanswered`.
    public func expect(
        _ answered: MessageRule, toReach asked: MessageRule, by leader: Int, who event: String = "was deposed"
    ) async throws {
        world.enforces(.seconds(5), .unanswered, citing: "8B.10")
        if try await world.wait(within: .seconds(5), until: { answered.count >= asked.count }) { return }
        throw LabFailure(
            .unanswered, nodes: [leader], section: "3.2.3",
            message: """
                S\(leader) \(event). The test then waited 5 s, but it still has not replied to \
                \(asked.count - answered.count) of a client's earlier requests, not even with a refusal. \(situation)
                """,
            question: """
                When a leader steps down, does it refuse all requests that are waiting for a command to be executed? \
                Does that also work if two requests wait for the same command?
                """
        ).citing("8B.10")
    }

    // MARK: - Members

    /// Checks that a leader does not add a member that was requested in one of its earlier terms.
    /// - Throws: `goalNotReached`.
    package func expectNoMember(_ stranger: Int, by leader: Int) async throws {
        let isMember = try await world.wait(within: .seconds(1)) {
            membership(of: leader)?.contains(stranger) == true
        }
        guard isMember else { return }
        throw LabFailure(
            .goalNotReached, nodes: [leader, stranger], section: "6",
            message: """
                S\(leader) was asked to add S\(stranger) before its view was open, and then lost its leadership. Now \
                it is the leader again and has added S\(stranger) without a new request. \(situation)
                """,
            question: "Does a leader discard a waiting membership change when it steps down?")
    }

    // MARK: - Stores

    /// Checks that a new leader has executed a completed command by the time it opens its view. Receiving the command
    /// later through `ReportOrphan` is not enough, because clients may have read the key by then.
    /// - Throws: `wrongValue`, or `notRecovered` if no view is opened.
    package func expectRecovered(_ value: String, at key: String, after last: View) async throws {
        var leader: Int?
        world.enforces(.seconds(5), .notRecovered)
        let isOpen = try await world.wait(within: .seconds(5), lookingEvery: .milliseconds(1)) {
            leader = newestLeader(among: servers.runningServers)
            return leader.flatMap { inspect($0)?.view } ?? .none > last
        }
        guard let leader, let values = values(of: leader) else { return }
        let found = values[key] ?? ""
        guard found != value else { return }
        guard isOpen else {
            throw LabFailure(
                .notRecovered, nodes: [leader], section: "3.4",
                message: """
                    the leader crashed, and 5 s later S\(leader) is the leader but has not opened a view. \
                    \(situation)
                    """,
                question: "Does a new leader append its marker as soon as a majority has replied to Collect?")
        }
        throw LabFailure(
            .wrongValue, nodes: [leader], section: "3.4",
            message: """
                S\(leader) opened a view in which '\(key)' is '\(found)'. It should be '\(value)', because a \
                superquorum accepted that write in \(last.oneLine). \(situation)
                """,
            question: """
                Does recovery use the newest view among the replies, even if the new leader is in an older one? Is \
                the threshold computed from the number of that view's members that replied?
                """
        ).about([key])
    }

    /// Resends a command that was executed long ago, and checks that it returns the same result.
    /// - Throws: `resultChanged`.
    public func expect(
        _ result: String, asResultOf command: CurpCommand, by script: ScriptedClient, in active: LeaderView
    ) async throws {
        guard case .executed(let returned) = await script.propose(command, to: active.leader, in: active.view),
            returned != result
        else { return }
        throw LabFailure(
            .resultChanged, nodes: [active.leader], section: "3.3",
            message: """
                S\(active.leader) returned '\(returned)' for a duplicate of this command: \(command.oneLine). \
                The original result was '\(result)', and the client has not acknowledged it. \(situation)
                """,
            question: "Do unacknowledged results survive a restart, and are they included in snapshots?"
        ).about([command.key])
    }

    /// Resends a command every millisecond while it is committed and executed, and checks that its result never
    /// changes.
    /// - Throws: `resultChanged`.
    package func repeatWhileItIsExecuted(by script: ScriptedClient, in active: LeaderView) async throws {
        let swap = script.command(.compareAndSwap(old: "", new: "1"), at: "again")
        let log = holdLog(of: active.leader)
        var attempts: [Task<Propose.Reply?, Never>] = []
        for number in 0..<30 {
            attempts.append(Task { await script.propose(swap, to: active.leader, in: active.view) })
            if number == 10 { log.end() }
            try await sleep(for: .milliseconds(1))
        }
        for attempt in attempts {
            let reply = await attempt.value
            guard reply == .accepted(result: "1") || reply == .executed(result: "1") else { continue }
            throw LabFailure(
                .resultChanged, nodes: [active.leader], section: "3.3",
                message: """
                    S\(active.leader) returned '1' for a duplicate of this command: \(swap.oneLine). The correct \
                    result is '', the key's value before the swap. The test kept resending the command while it was \
                    being committed. \(situation)
                    """,
                question: """
                    The leader checks whether a command is executed, and then whether it is pending. Is there an \
                    await between the two checks, during which the command could be executed?
                    """
            ).about([swap.key])
        }
    }

    /// Checks that compare-and-swap fails unless the value is exactly the expected one. It tries smaller and larger
    /// strings, a prefix and an extension.
    /// - Throws: `wrongValue`.
    package func expectMismatchedSwapsToFail() async throws {
        let swapper: Clerk = makeClerk()
        try await swapper.hosted { try await Swaps.expectMismatchesToFail(by: swapper) }
    }

    /// Checks that a server has taken a snapshot after its log grew far beyond the limit.
    /// - Parameters:
    ///   - event: what filled the log. It follows "after" in the report.
    ///   - limit: its `maxRaftState`, in bytes.
    /// - Throws: `stateTooLarge` if it has no snapshot.
    package func expectSnapshot(on server: Int, after event: String, limit: Int) throws {
        guard servers.inspect(server)?.snapshotIndex == 0 else { return }
        try world.report(
            LabFailure(
                .stateTooLarge, nodes: [server], section: "3.3",
                message: """
                    S\(server) has taken no snapshot after \(event), although its maxRaftState is \(limit) bytes.
                    """,
                question:
                    "Does the server check the size of node.disk.raftState and give Raft a snapshot, as in Lab 3B?"
            ))
    }

    /// Checks that a server that was down when a view opened soon enters that view or a newer one, even if the marker
    /// has been compacted.
    /// - Throws: `notRecovered`.
    public func expect(_ view: View, bySnapshotAt server: Int) async throws {
        world.enforces(.seconds(5), .notRecovered)
        if try await world.wait(within: .seconds(5), until: { inspect(server)?.view ?? .none >= view }) { return }
        throw LabFailure(
            .notRecovered, nodes: [server], section: "3.4",
            message: """
                S\(server) was down when the others entered \(view.oneLine). It has been running again for 5 s and \
                has a snapshot up to index \(servers.inspect(server)?.snapshotIndex ?? 0), but it is still not in \
                that view. \(situation)
                """,
            question: """
                Does the server install every snapshot that ends after its last executed entry, even one that covers \
                only a marker? Does it then enter the snapshot's view?
                """)
    }

    /// Checks that Raft's state shrinks to at most eight times `maxRaftState` on every server within a second, as in
    /// Lab 3B.
    /// - Parameters:
    ///   - event: what filled the logs. It follows "after" in the report.
    ///   - limit: their `maxRaftState`, in bytes.
    /// - Throws: `stateTooLarge`.
    package func expectShortLogs(after event: String, limit: Int) async throws {
        world.enforces(.seconds(1), .stateTooLarge)
        world.enforces(8, "times", .stateTooLarge)
        func tooLarge() -> Int? { servers.runningServers.first { servers.raftStateSize(of: $0) > 8 * limit } }
        try await world.wait(within: .seconds(1)) { tooLarge() == nil }
        guard let server = tooLarge() else { return }
        try world.report(
            LabFailure(
                .stateTooLarge, nodes: [server], section: "3.3",
                message: """
                    one second after \(event), Raft's state on S\(server) is \(servers.raftStateSize(of: server)) \
                    bytes, although maxRaftState is \(limit) bytes.
                    """,
                question:
                    """
                    Does the server also take a snapshot when a single entry takes Raft's state far beyond the limit?
                    """))
    }

    /// Checks that a witness discards a command of the previous view once it has executed the new view's marker entry.
    /// - Throws: `memoryGrows`.
    package func expectOffTheRecord(_ command: CurpCommand, at witness: Int) throws {
        guard let state = inspect(witness), state.commands.contains(where: { $0.id == command.id }) else { return }
        try world.report(
            LabFailure(
                .memoryGrows, nodes: [witness], section: "3.4",
                message: """
                    S\(witness) is in \(state.view.oneLine), but still has this command of the previous view on \
                    record: \(command.oneLine).
                    """,
                question: "Does the witness clear its record when it enters a new view?"
            ).about([command.key]))
    }

    /// Checks that a witness has recorded a command that it just accepted and that no leader knows.
    /// - Parameter later: an executed command of the same client with a higher sequence number.
    /// - Throws: `lostRecord`.
    package func expectOnRecord(_ command: CurpCommand, at witness: Int, after later: CurpCommand) throws {
        guard let state = inspect(witness), !state.commands.contains(where: { $0.id == command.id }) else { return }
        throw LabFailure(
            .lostRecord, nodes: [witness], section: "3.2.2",
            message: """
                S\(witness) replied "accepted" but did not record this command, which no server has executed: \
                \(command.oneLine). It had executed a later command of the same client: \(later.oneLine).
                """,
            question: """
                A client may have several commands in progress, and they may arrive in any order. Does the witness \
                check whether this exact command was executed, instead of comparing with the highest sequence number?
                """
        ).about([command.key])
    }

    /// Checks that a compare-and-swap failed, because the key had a value before the command could first be committed.
    /// - Throws: `resultChanged`.
    package func expectNoSwap(_ hasSwapped: Bool, at key: String) throws {
        guard hasSwapped else { return }
        let failure: LabFailure = LabFailure(
            .resultChanged, section: "3.2.1",
            message: """
                compareAndSwap on '\(key)' returned true, as if the key had no value. At first the clerk could reach \
                only a partitioned leader. By the time the command could be committed, the key had a value.
                """,
            question: """
                An early result is valid only together with the records of the same attempt. Does the clerk discard \
                it before it retries?
                """
        ).about([key])
        throw rules.explain(failure)
    }

    /// Writes and deletes a key, and checks that no server keeps it.
    /// - Throws: `memoryGrows`.
    package func expectNoTrace(ofWhatIsDeletedBy client: CurpClient<Clerk>) async throws {
        for value in ["1", ""] { try await client.put("deleted", value) }
        try await client.put("after it", "1")
        try await expectEverywhere("1", at: "after it")
        guard let server = servers.runningServers.first(where: { values(of: $0)?["deleted"] != nil }) else { return }
        try world.report(
            LabFailure(
                .memoryGrows, nodes: [server], section: "3.5",
                message: """
                    a key was written and then deleted, but values() on S\(server) still contains it.
                    """,
                question: "Does a delete remove the key, instead of storing an empty value?"
            ).citing("8A.19"))
    }

    /// Checks that some server has executed the write that a get returned. Otherwise the write could still be lost.
    /// - Throws: `wrongValue`.
    package func expectExecuted(_ value: String, at key: String) throws {
        guard !value.isEmpty, !servers.runningServers.contains(where: { values(of: $0)?[key] == value }) else { return }
        throw LabFailure(
            .wrongValue, section: "3.2",
            message: """
                a get of '\(key)' returned '\(value)', but no server has executed that write. Only the leader has it. \
                If the leader crashed now, the write would be lost and the next get would return the old value. \
                \(situation)
                """,
            question: """
                Does the leader wait until all pending writes to the key are executed, and then answer the get from \
                the store?
                """
        ).about([key])
    }

    /// Checks that a key soon has the given value on every running server.
    /// - Throws: `storesDiffer`, or `noAgreement` if the servers with another value are merely behind.
    public func expectEverywhere(_ value: String, at key: String) async throws {
        try await expectEverywhere(at: key) { value }
    }

    /// Like `expectEverywhere(_:at:)`, for an expected value that may change during the wait.
    package func expectEverywhere(at key: String, _ expected: () -> String) async throws {
        world.enforces(.seconds(3), .noAgreement)
        let isEverywhere = try await world.wait(within: .seconds(3)) {
            servers.runningServers.allSatisfy { values(of: $0)?[key] ?? "" == expected() }
        }
        if isEverywhere { return }
        let value = expected()
        let found = servers.runningServers.map { "S\($0) '\(values(of: $0)?[key] ?? "")'" }
        let isWrong = servers.runningServers.contains { isUpToDate($0) && values(of: $0)?[key] ?? "" != value }
        // A write need not be in the log if it was refused, or if its client is still waiting.
        guard isWrong, clients.longestWaiting == nil, !rules.hasRefusal(at: key) else {
            throw LabFailure(
                .noAgreement, nodes: servers.runningServers, section: "3.3",
                message: """
                    after 3 s, not every running server has '\(value)' at '\(key)'. The values are \
                    \(found.joined(separator: ", ")). \(situation)
                    """,
                question: "Has a leader opened its view, and does every server execute what is committed?"
            ).about([key])
        }
        throw LabFailure(
            .storesDiffer, nodes: servers.runningServers, section: "3.3",
            message: """
                '\(key)' should be '\(value)' on all servers by now. The values are \(found.joined(separator: ", ")). \
                \(situation)
                """,
            question: """
                Does a new leader recover every command that may be complete? Does duplicate detection work when a \
                client's commands arrive out of order, and after their results are acknowledged?
                """
        ).about([key])
    }

    /// Whether a server is in the present leader's view and has executed that leader's whole log.
    private func isUpToDate(_ server: Int) -> Bool {
        guard let leader = newestLeader(among: servers.runningServers), let state = inspect(server) else {
            return false
        }
        return state.view.term == servers.status(of: leader)?.term && state.lastApplied >= lastIndex(at: leader)
    }
}
