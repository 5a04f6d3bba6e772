import Harness
import LabKit
import Simulation

// What scenarios expect.

extension CurpCluster {
    // MARK: - Clients

    /// What a client has begun can't be over.
    /// - Parameter reason: why, to follow "because".
    /// - Throws: `unexpectedAnswer`.
    public func expectOpen(_ attempt: Attempt, because reason: String) throws {
        guard attempt.isOver else { return }
        throw LabFailure(
            .unexpectedAnswer, nodes: [attempt.client], section: "3.2.1",
            message: "\(world.names[attempt.client]) goes on as if its command were complete, but \(reason).",
            question: "Whose answers does the clerk need, and can it do without the leader's?")
    }

    // MARK: - The log

    /// So many entries at most may have come to a leader's log.
    /// - Parameters:
    ///   - last: the index of its last entry before.
    ///   - event: what has happened since, to follow "after".
    /// - Throws: `tooManyRPCs`.
    public func expect(entries most: Int, since last: Int, at leader: Int, after event: String) throws {
        let added = lastIndex(at: leader) - last
        guard added > most else { return }
        try world.report(
            LabFailure(
                .tooManyRPCs, nodes: [leader], section: "3.2",
                message: """
                    the log of S\(leader) has \(added) more entries after \(event). \
                    \(most == 0 ? "None is" : "\(most) are") needed.
                    """,
                question: """
                    A get leaves nothing in the log, and a command one entry. What does the leader do with a get when \
                    a write to its key isn't executed yet: does it wait, or does it refuse, so that the clerk makes a \
                    command of it?
                    """
            ).citing("8A.13"))
    }

    /// The index of the last entry in a server's log.
    public func lastIndex(at server: Int) -> Int { servers.inspect(server)?.lastIndex ?? 0 }

    // MARK: - Witnesses

    /// Whether no running server has anything on record.
    var isQuiet: Bool { servers.runningServers.allSatisfy { inspect($0)?.commands.isEmpty ?? true } }

    /// Soon nothing is on record any more, and no server remembers more than the last result of each client.
    /// - Throws: `memoryGrows`.
    public func expectQuiet() async throws {
        world.enforces(.seconds(1), .memoryGrows)
        if try await world.wait(within: .seconds(1), lookingEvery: .milliseconds(2), until: { isQuiet }) { return }
        let server = servers.runningServers.first { inspect($0)?.commands.isEmpty == false } ?? 0
        let commands = inspect(server)?.commands ?? []
        try world.report(
            LabFailure(
                .memoryGrows, nodes: [server], section: "3.5",
                message: """
                    nobody has asked for anything for a second, and S\(server) still has \(commands.count) on record, \
                    first of all this: \(commands.first?.oneLine ?? ""). Nothing that conflicts with it takes one \
                    round trip.
                    """,
                question: """
                    What takes a command off the record: its execution, on every server? What if it comes only after \
                    that, or if its client asked the witnesses and never reached the leader?
                    """))
    }

    /// A server must not accept a command.
    /// - Parameters:
    ///   - isAccepted: whether it has.
    ///   - reason: why it must not, to follow "though".
    /// - Throws: `wronglyAccepted`.
    public func expectNotAccepted(
        _ isAccepted: Bool, by server: Int, _ command: CurpCommand, though reason: String, question: String
    ) throws {
        guard isAccepted else { return }
        throw LabFailure(
            .wronglyAccepted, nodes: [server], section: "3.4",
            message: "S\(server) accepted this command, though \(reason): \(command.oneLine). \(situation)",
            question: question)
    }

    /// A script's command is complete: the leader and all other members have it on record.
    /// - Parameter missing: a server that is not asked.
    /// - Throws: `wronglyRefused`.
    public func complete(
        _ command: CurpCommand, by script: ScriptedClient, in reign: Reign, without missing: Int? = nil
    ) async throws {
        world.enforces(ScriptedClient.patience, .wronglyRefused)
        let members = membership(of: reign.leader)
        let witnesses = others(than: reign.leader).filter { $0 != missing && members?.contains($0) != false }
        async let proposal = script.propose(command, to: reign.leader, in: reign.view)
        let records = await script.record(command, at: witnesses, in: reign.view)
        guard case .accepted = await proposal else { throw refused(command, by: reign.leader) }
        if let place = records.firstIndex(where: { $0 != .accepted }) { throw refused(command, by: witnesses[place]) }
    }

    /// Runs commands that commute, and that no later step needs on record. To refuse one of them only costs time.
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
                S\(server) didn't accept this command within a round trip, though it conflicts with nothing and names \
                the right view: \(command.oneLine). \(situation)
                """,
            question: "What does a witness compare a command with, and what a leader?")
    }

    /// A leader was deposed, and whoever has asked it before must hear something, if only that it doesn't lead.
    /// - Parameter event: how it has lost its leadership, to follow its name.
    /// - Throws: `unanswered`.
    public func expect(
        _ answered: MessageRule, toReach asked: MessageRule, by leader: Int, who event: String = "was deposed"
    ) async throws {
        world.enforces(.seconds(5), .unanswered, citing: "8B.10")
        if try await world.wait(within: .seconds(5), until: { answered.count >= asked.count }) { return }
        throw LabFailure(
            .unanswered, nodes: [leader], section: "3.2.3",
            message: """
                S\(leader) \(event), and has known it for 5 s. A client had asked it before: \
                \(asked.count - answered.count) of these requests still have no answer, not even that it doesn't lead. \
                \(situation)
                """,
            question: """
                Somebody waits in a leader until a command is executed. What ends the waiting when it isn't the leader \
                any more? And what if two wait for the same command?
                """
        ).citing("8B.10")
    }

    // MARK: - Members

    /// A leader was asked for one more member long ago, when it led an earlier term, and must not let it in now.
    /// - Throws: `goalNotReached`.
    public func expectNoMember(_ stranger: Int, by leader: Int) async throws {
        let isMember = try await world.wait(within: .seconds(1)) {
            membership(of: leader)?.contains(stranger) == true
        }
        guard isMember else { return }
        throw LabFailure(
            .goalNotReached, nodes: [leader, stranger], section: "6",
            message: """
                S\(leader) was asked to let S\(stranger) in before its view was open, and lost its leadership. Now it \
                leads again, and S\(stranger) is a member, though nobody has asked for that since. \(situation)
                """,
            question: "What becomes of a change that has to wait, if its leader is deposed meanwhile?")
    }

    // MARK: - Stores

    /// When a new leader opens its view, it has executed what was complete before. A witness may tell it later what it
    /// has missed, as if that were an orphan; but others may have read by then.
    /// - Throws: `wrongValue`, or `notRecovered` if no view is opened.
    public func expectRecovered(_ value: String, at key: String, after last: View) async throws {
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
                message: "the leader crashed, and 5 s later S\(leader) leads but has not opened a view. \(situation)",
                question: "What does a new leader wait for before it puts its marker into the log?")
        }
        throw LabFailure(
            .wrongValue, nodes: [leader], section: "3.4",
            message: """
                S\(leader) has opened a view, and '\(key)' is '\(found)' there. It was '\(value)' when its last leader \
                crashed: enough witnesses had that on record in \(last.oneLine). \(situation)
                """,
            question: """
                Witnesses may answer from different views, and the new leader itself may be in an older one. Which \
                answers does it look at, and with how many does it compare?
                """)
    }

    /// A command that was executed long ago comes again, and its client must be told the same result.
    /// - Throws: `resultChanged`.
    public func expect(
        _ result: String, asResultOf command: CurpCommand, by script: ScriptedClient, in reign: Reign
    ) async throws {
        guard case .executed(let told) = await script.propose(command, to: reign.leader, in: reign.view),
            told != result
        else { return }
        throw LabFailure(
            .resultChanged, nodes: [reign.leader], section: "3.3",
            message: """
                this command came again, and S\(reign.leader) said that its result is '\(told)': \(command.oneLine). \
                When it was executed, its result was '\(result)', and its client has never said that it has it. \
                \(situation)
                """,
            question: "What must a server still know of a command after a restart, or when a snapshot has come?")
    }

    /// A command comes again each millisecond while it is committed and executed, and has the same result each time.
    /// - Throws: `resultChanged`.
    public func repeatWhileItIsExecuted(by script: ScriptedClient, in reign: Reign) async throws {
        let swap = script.command(.compareAndSwap(old: "", new: "1"), at: "again")
        let log = holdLog(of: reign.leader)
        var attempts: [Task<Propose.Reply?, Never>] = []
        for number in 0..<30 {
            attempts.append(Task { await script.propose(swap, to: reign.leader, in: reign.view) })
            if number == 10 { log.end() }
            try await sleep(for: .milliseconds(1))
        }
        for attempt in attempts {
            let reply = await attempt.value
            guard reply == .accepted(result: "1") || reply == .executed(result: "1") else { continue }
            throw LabFailure(
                .resultChanged, nodes: [reign.leader], section: "3.3",
                message: """
                    this command came again and again while it was committed: \(swap.oneLine). Its result is '', and \
                    once S\(reign.leader) said that it is '1', which the command itself has written. \(situation)
                    """,
                question: """
                    A leader looks whether a command is executed, and whether it waits in the log. What if it is \
                    executed between the two: is there an await?
                    """)
        }
    }

    /// A value is replaced only if it is the very one that was expected: not if it comes before or after that in the
    /// alphabet, nor if one begins with the other.
    /// - Throws: `wrongValue`.
    public func swapInVain() async throws {
        let clerk = makeClerk()
        try await clerk.put("kept", "b")
        for old in ["", "a", "bb", "c"] {
            let hasSwapped = try await clerk.compareAndSwap("kept", old: old, new: "z")
            let value = try await clerk.get("kept")
            guard hasSwapped || value != "b" else { continue }
            throw LabFailure(
                .wrongValue, section: "3.2",
                message: """
                    'kept' was 'b', and a clerk asked to make it 'z' if it is '\(old)'. It was told \(hasSwapped), and \
                    the value is '\(value)' now.
                    """,
                question: "With what does the store compare the value, and how does the clerk know what came of it?")
        }
    }

    /// A server's log has grown far beyond what it was told to keep.
    /// - Parameters:
    ///   - event: what has filled it, to follow "after".
    ///   - limit: its `maxRaftState`, in bytes.
    /// - Throws: `stateTooLarge` if it has no snapshot.
    public func expectSnapshot(on server: Int, after event: String, limit: Int) throws {
        guard servers.inspect(server)?.snapshotIndex == 0 else { return }
        try world.report(
            LabFailure(
                .stateTooLarge, nodes: [server], section: "3.3",
                message: "S\(server) has taken no snapshot after \(event), though its maxRaftState is \(limit) bytes.",
                question:
                    "Who looks how large Raft's state is (node.disk.raftState), and hands Raft the store, as in Lab 3B?"
            ))
    }

    /// A server was down when a view was opened, and is back. It must soon be in that view, or in a newer one, though
    /// the marker may be in no log any more.
    /// - Throws: `notRecovered`.
    public func expect(_ view: View, bySnapshotAt server: Int) async throws {
        world.enforces(.seconds(5), .notRecovered)
        if try await world.wait(within: .seconds(5), until: { inspect(server)?.view ?? .none >= view }) { return }
        throw LabFailure(
            .notRecovered, nodes: [server], section: "3.4",
            message: """
                S\(server) was down when the others entered \(view.oneLine). It has been back for 5 s, its Raft has a \
                snapshot up to index \(servers.inspect(server)?.snapshotIndex ?? 0), and it still isn't in that view. \
                \(situation)
                """,
            question: """
                A snapshot carries the last marker, and may stand for nothing else. Does a server take every snapshot \
                that ends beyond what it has executed, also if that is nothing yet, and does it enter its view?
                """)
    }

    /// Within a second Raft's state must take at most eight times `maxRaftState` on every server, as in Lab 3B.
    /// - Parameters:
    ///   - event: what has filled the logs, to follow "after".
    ///   - limit: their `maxRaftState`, in bytes.
    /// - Throws: `stateTooLarge`.
    public func expectShortLogs(after event: String, limit: Int) async throws {
        world.enforces(.seconds(1), .stateTooLarge)
        world.enforces(8, "times", .stateTooLarge)
        func tooLarge() -> Int? { servers.runningServers.first { servers.raftStateSize(of: $0) > 8 * limit } }
        try await world.wait(within: .seconds(1)) { tooLarge() == nil }
        guard let server = tooLarge() else { return }
        try world.report(
            LabFailure(
                .stateTooLarge, nodes: [server], section: "3.3",
                message: """
                    a second after \(event), Raft's state takes \(servers.raftStateSize(of: server)) bytes on \
                    S\(server), though its maxRaftState is \(limit) bytes.
                    """,
                question:
                    "Does a server take a snapshot also when one entry has taken Raft's state far beyond the limit?"))
    }

    /// A witness has just executed a marker, and so has nothing on record of the view before.
    /// - Throws: `memoryGrows`.
    public func expectOffTheRecord(_ command: CurpCommand, at witness: Int) throws {
        guard let state = inspect(witness), state.commands.contains(where: { $0.id == command.id }) else { return }
        try world.report(
            LabFailure(
                .memoryGrows, nodes: [witness], section: "3.4",
                message: """
                    S\(witness) is in \(state.view.oneLine), and still has on record what it was asked for in the view \
                    before: \(command.oneLine).
                    """,
                question: "What wasn't recovered can't have been complete. What does a marker leave on the record?"))
    }

    /// A witness has just accepted a command that no leader knows, and must have it on record.
    /// - Parameter later: a command of the same client, with a higher number, that is executed.
    /// - Throws: `lostRecord`.
    public func expectOnRecord(_ command: CurpCommand, at witness: Int, after later: CurpCommand) throws {
        guard let state = inspect(witness), !state.commands.contains(where: { $0.id == command.id }) else { return }
        throw LabFailure(
            .lostRecord, nodes: [witness], section: "3.2.2",
            message: """
                S\(witness) said "accepted", and doesn't have this on record, though nobody has executed it: \
                \(command.oneLine). It had executed a later command of the same client: \(later.oneLine).
                """,
            question: """
                A client may have several commands under way, and they may come in any order. By what does a witness \
                know that this very command is executed?
                """)
    }

    /// A clerk can't have replaced a value that wasn't there any more when it could first reach anybody who leads.
    /// - Throws: `resultChanged`.
    public func expectNoSwap(_ hasSwapped: Bool, at key: String) throws {
        guard hasSwapped else { return }
        throw LabFailure(
            .resultChanged, section: "3.2.1",
            message: """
                a clerk was told that it has replaced the value of '\(key)', because there was none. It had reached \
                only a leader that was cut off; when its command could first be committed, there was a value.
                """,
            question: """
                What a leader tells early counts only with the other answers to the same attempt. Does the clerk keep \
                it longer?
                """)
    }

    /// A client writes a key and deletes it. Soon nothing is left of it at any server.
    /// - Throws: `memoryGrows`.
    public func expectNoTrace(ofWhatIsDeletedBy client: CurpClient<Clerk>) async throws {
        for value in ["1", ""] { try await client.put("deleted", value) }
        try await client.put("after it", "1")
        try await expectEverywhere("1", at: "after it")
        guard let server = servers.runningServers.first(where: { values(of: $0)?["deleted"] != nil }) else { return }
        try world.report(
            LabFailure(
                .memoryGrows, nodes: [server], section: "3.5",
                message: """
                    a key was written and deleted, and values() of S\(server) still names it. It must be as if it had \
                    never been written.
                    """,
                question: "What does a store remember of each key that was ever deleted?"
            ).citing("8A.19"))
    }

    /// A client was told a key's value. If that is not the empty one, somebody must have executed the write: else it
    /// can still be lost.
    /// - Throws: `wrongValue`.
    public func expectExecuted(_ value: String, at key: String) throws {
        guard !value.isEmpty, !servers.runningServers.contains(where: { values(of: $0)?[key] == value }) else { return }
        throw LabFailure(
            .wrongValue, section: "3.2",
            message: """
                a client was told that '\(key)' is '\(value)', and no server has executed that write. Only the leader \
                knows it: if it crashes now, the write is lost, and the next client is told the old value. \(situation)
                """,
            question: """
                A put is told its result early, and that counts only with the witnesses' answers. A get has none of \
                these: for which writes does the leader wait before it answers one?
                """)
    }

    /// Soon all servers have executed the same log, and a key has this value everywhere.
    /// - Throws: `storesDiffer`, or `noAgreement` if the servers with another value are merely behind.
    public func expectEverywhere(_ value: String, at key: String) async throws {
        world.enforces(.seconds(3), .noAgreement)
        let isEverywhere = try await world.wait(within: .seconds(3)) {
            servers.runningServers.allSatisfy { values(of: $0)?[key] ?? "" == value }
        }
        if isEverywhere { return }
        let found = servers.runningServers.map { "S\($0) '\(values(of: $0)?[key] ?? "")'" }
        let isWrong = servers.runningServers.contains { isUpToDate($0) && values(of: $0)?[key] ?? "" != value }
        // The write of a client that is still waiting need not be in the log.
        guard isWrong, clients.longestWaiting == nil else {
            throw LabFailure(
                .noAgreement, nodes: servers.runningServers, section: "3.3",
                message: """
                    after 3 s, not all servers have executed the log that makes '\(key)' '\(value)'. It is \
                    \(found.joined(separator: ", ")). \(situation)
                    """,
                question: "Has a leader opened its view, and does every server execute what is committed?")
        }
        throw LabFailure(
            .storesDiffer, nodes: servers.runningServers, section: "3.3",
            message: """
                '\(key)' should be '\(value)' at all servers by now. It is \(found.joined(separator: ", ")). \
                \(situation)
                """,
            question: """
                Which commands must a new leader find and put into its log? And by what does a server know one that it \
                has executed before: also if a later one of the same client came first, and if the client has its \
                result?
                """)
    }

    /// Whether a server is in the present leader's view and has executed that leader's whole log.
    private func isUpToDate(_ server: Int) -> Bool {
        guard let leader = newestLeader(among: servers.runningServers), let state = inspect(server) else {
            return false
        }
        return state.view.term == servers.status(of: leader)?.term && state.lastApplied >= lastIndex(at: leader)
    }
}
