import Harness
import LabKit

/// Checks that a completed command stays complete: any new leader can recover it, and it is executed once, with the
/// same result, after the marker of the view in which it was accepted.
struct CompletedCommands {
    private struct Entry {
        let command: CurpCommand
        let client: Int
        /// The newest view in which it was proposed.
        var view: View
        /// The speculative result that a leader returned before the commit, and the view in which it did so.
        var early: (result: String, view: View)?
        var isComplete = false
        /// The result that the client received, or nil if it is unknown.
        var result: String?
    }

    var checks: SafetyChecks = .all
    /// Names a client's machine.
    var name: (Int) -> String = { _ in "a client" }
    /// The proposed commands that are not yet both complete and executed, in order of proposal.
    private var open: [Entry] = []
    /// The command that each client proposed last, as long as it isn't complete.
    private var current: [Int: CurpCommand] = [:]
    /// The commands that clients have completed.
    private var completed: Set<CommandID> = []
    /// The clients whose last command had already been executed by some server when their operation returned.
    private(set) var servedByLog: Set<Int> = []
    /// The executed commands, each with its result if the server still had it.
    private var executed: [CommandID: String?] = [:]

    /// Whether any server has executed a command.
    func isExecuted(_ id: CommandID) -> Bool { executed[id] != nil }

    /// Whether some command is complete but not executed by any server.
    var hasEarlyCompletions: Bool { open.contains { $0.isComplete } }

    /// Marks commands as executed with unknown results.
    mutating func assumeExecuted(_ ids: [CommandID]) {
        for id in ids where !isExecuted(id) { executed[id] = .some(nil) }
    }

    // MARK: - Messages

    /// Records a client's `Propose`.
    mutating func client(_ client: Int, didPropose command: CurpCommand, in view: View) {
        // A request may leave after its command has completed.
        if !completed.contains(command.id) { current[client] = command }
        if let place = open.firstIndex(where: { $0.command.id == command.id }) {
            // A clerk may propose in two views concurrently, and the requests may be sent out of order.
            open[place].view = max(open[place].view, view)
        } else if !isExecuted(command.id) {
            open.append(Entry(command: command, client: client, view: view))
        }
    }

    /// Whether a client has sent its current get as a command.
    func isReading(_ client: Int) -> Bool { current[client]?.isWrite == false }

    /// Notes a reply to an RPC that the solution defines itself. The client may take a get's value from that reply and
    /// abandon the command, so only the linearizability check can verify that get.
    mutating func clientDidReceiveOtherReply(_ client: Int) {
        if isReading(client) { current[client] = nil }
    }

    /// Records a leader's speculative result, and checks it against the other speculative results.
    /// - Parameter isExecuted: whether that leader has executed a command.
    mutating func leader(
        _ leader: Int, didAccept command: CurpCommand, in view: View, result: String,
        isExecuted: (CommandID) -> Bool
    ) throws(LabFailure) {
        guard let place = open.firstIndex(where: { $0.command.id == command.id }) else { return }
        open[place].early = (result, view)
        let other = open.first { $0.early?.view == view && $0.command.conflicts(with: command) }
        guard let other, !isExecuted(other.command.id), !isExecuted(command.id) else { return }
        throw LabFailure(
            .wronglyAccepted, nodes: [leader], term: view.term, section: "3.2.3",
            message: """
                S\(leader) returned early results for two conflicting commands, and has executed neither: \
                \(other.command.oneLine), and \(command.oneLine).
                """,
            question: """
                Before it returns an early result, does the leader check the command against every unexecuted command \
                in its log?
                """
        ).about([command.key])
    }

    // MARK: - Clients

    /// Marks the client's last proposed command as complete.
    /// - Parameter result: the result that the client received, or nil if it is unknown.
    mutating func client(_ client: Int, didComplete result: String?) throws(LabFailure) {
        servedByLog.remove(client)
        guard let id = current.removeValue(forKey: client)?.id else { return }
        completed.insert(id)
        if let actual = executed[id] {
            servedByLog.insert(client)
            // A command that had already been executed when it was proposed again has no entry in `open`.
            guard let place = open.firstIndex(where: { $0.command.id == id }) else { return }
            try expect(actual, for: open.remove(at: place), received: result)
        } else if let place = open.firstIndex(where: { $0.command.id == id }) {
            open[place].isComplete = true
            open[place].result = result ?? open[place].early?.result
        }
    }

    // MARK: - Servers

    /// Checks the open commands that a server has now executed.
    mutating func server(
        _ server: Int, _ state: CurpState, outcome: (CommandID) -> CommandOutcome
    ) throws(LabFailure) {
        var remaining: [Entry] = []
        for entry in open {
            guard !isExecuted(entry.command.id), case .executed(let result) = outcome(entry.command.id) else {
                remaining.append(entry)
                continue
            }
            executed[entry.command.id] = .some(result)
            // A server that is frozen for a newer leader ignores the markers of older leaders.
            if let early = entry.early, early.view > state.view, state.frozenFor <= early.view.term {
                try checks.raise(beforeMarker(entry, server, early.view, state.view))
            }
            if entry.isComplete {
                try expect(result, for: entry, received: entry.result)
            } else {
                remaining.append(entry)
            }
        }
        open = remaining
    }

    private func expect(_ actual: String?, for entry: Entry, received: String?) throws(LabFailure) {
        guard let actual, let received, actual != received else { return }
        throw LabFailure(
            .resultChanged, nodes: [entry.client], section: "3.2.1",
            message: """
                \(name(entry.client)) received the result \(oneLine(bytes: Array(received.utf8))) for this command: \
                \(entry.command.oneLine). When it was executed, its result was \(oneLine(bytes: Array(actual.utf8))).
                """,
            question: """
                Before it returns an early result, does the leader check the command against every unexecuted command \
                in its log? Does a new leader append the recovered commands before any others?
                """
        ).about([entry.command.key])
    }

    private func beforeMarker(_ entry: Entry, _ server: Int, _ view: View, _ older: View) -> LabFailure {
        LabFailure(
            .beforeMarker, nodes: [server], term: view.term, section: "3.3",
            message: """
                S\(server) has executed this command, which was accepted in \(view.oneLine), before the marker of that \
                view. It is in \(older.oneLine). The command: \(entry.command.oneLine).
                """,
            question: """
                Does a new leader refuse commands until it has executed its own marker?
                """
        ).about([entry.command.key])
    }

    // MARK: - Witnesses

    /// Checks that every complete but unexecuted command is on a superquorum of records in its view, so that any new
    /// leader can recover it.
    /// - Parameters:
    ///   - states: the last observed state of each server. A server that is down still has its disk.
    ///   - server: the one whose state has just changed; nil if a client has just returned.
    ///   - members: returns the members of a view.
    func checkRecords(_ states: [Int: CurpState], after server: Int? = nil, members: (View) -> [Int]) throws(LabFailure)
    {
        for entry in open where entry.isComplete && !isExecuted(entry.command.id) {
            let members = members(entry.view)
            let holders = members.filter { member in
                states[member].map { state in
                    state.view == entry.view && state.commands.contains { $0.id == entry.command.id }
                } ?? false
            }
            let needed = superquorum(of: members.count)
            guard holders.count < needed else { continue }
            let names = holders.isEmpty ? "none" : holders.map { "S\($0)" }.joined(separator: ", ")
            // The holders have done nothing wrong, so their steps must not be marked.
            throw LabFailure(
                .notRecoverable, nodes: [server ?? entry.client], term: entry.view.term, section: "3.4",
                message: """
                    \(name(entry.client)) treated this command as complete: \(entry.command.oneLine). No server has \
                    executed it, and only \(holders.count) of \(members.count) members have it on record in \
                    \(entry.view.oneLine): \(names). Recovery needs \(needed).
                    """,
                question: """
                    Does the clerk count a superquorum of replies from one view, including the leader's? Does a \
                    witness keep the command until it is executed? Does a new leader wait for its view to open before \
                    it changes the members?
                    """
            ).about([entry.command.key])
        }
    }
}
