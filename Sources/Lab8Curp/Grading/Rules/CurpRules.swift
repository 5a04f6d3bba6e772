import Harness
import LabKit
import LabRPC

/// Checks the invariants of CURP at every message and after every step.
final class CurpRules {
    /// The functions that inspect a running server.
    struct Probe {
        let state: (_ server: Int) -> CurpState?
        let outcome: (_ server: Int, _ id: CommandID) -> CommandOutcome
        let values: (_ server: Int) -> [String: String]?
        /// The record that a server would have if it restarted now.
        let recordsOnDisk: (_ server: Int) -> [CurpCommand]
        /// The members of a view.
        let members: (_ view: View) -> [Int]
    }

    private let world: World
    private let probe: Probe
    /// The last observed state of each server.
    private(set) var states: [Int: CurpState] = [:]
    private var commands = CompletedCommands()
    private var records = Records()
    private var stores = EqualStores()
    /// The servers that have lost their power in the middle of a step, and have not started again.
    private var powerless: Set<Int> = []
    /// The newest view in which each server has accepted a command.
    private var acceptedViews: [Int: View] = [:]
    /// The term of the newest leader whose `Collect` each server has answered.
    private(set) var collectedTerms: [Int: Int] = [:]
    /// The terms in which a leader has accepted a command.
    private(set) var acceptingTerms: Set<Int> = []
    /// Whether a command has completed before any server executed it.
    private(set) var hasSeenFastPath: Bool = false
    /// For each key, the last command that a server refused in reply to `Propose`.
    private var refusals: [String: CommandID] = [:]
    /// The latest command that a server accepted for a view other than its own.
    private var stray: StrayAcceptance?

    init(in world: World, _ probe: Probe) {
        self.world = world
        self.probe = probe
        commands.checks = world.checks
        commands.name = { [unowned world] in world.names[$0] }
    }

    /// Whether any leader has opened a view.
    var hasSeenViews: Bool { states.values.contains { $0.view != .none } }

    /// Whether a server had executed a client's last command when that operation returned.
    func wasServedByLog(_ client: Int) -> Bool { commands.servedByLog.contains(client) }

    /// Whether a command for this key was refused, and has not been executed since.
    func hasRefusal(at key: String) -> Bool { refusals[key].map { !isExecutedAnywhere($0) } ?? false }

    /// Notes that a client's operation has returned.
    /// - Parameter result: the result that the client received, or nil if it is unknown.
    func client(_ client: Int, didComplete result: String?) {
        check { () throws(LabFailure) in
            try commands.client(client, didComplete: result)
            guard commands.hasEarlyCompletions else { return }
            hasSeenFastPath = true
            try commands.checkRecords(states, members: probe.members)
        }
    }

    /// Adds the likely cause of a failure, if the invariants have seen one.
    func explain(_ failure: LabFailure) -> LabFailure { stray?.explain(failure) ?? failure }

    private func look(at server: Int, isRestart: Bool = false) {
        guard let state = probe.state(server), state != states[server] else { return }
        let last = states.updateValue(state, forKey: server)
        check { () throws(LabFailure) in
            do throws(LabFailure) {
                if let last { try Views.check(state, of: server, since: isRestart ? promised(last, by: server) : last) }
            } catch {
                try world.checks.raise(error)
            }
            if state.lastApplied != last?.lastApplied {
                try commands.server(server, state) { probe.outcome(server, $0) }
                if let values = probe.values(server) { try stores.check(values, of: server, at: state.lastApplied) }
            }
            guard state.commands != last?.commands || state.view != last?.view else { return }
            try records.check(state, of: server) { isExecutedAnywhere($0) }
            if commands.hasEarlyCompletions { try commands.checkRecords(states, after: server, members: probe.members) }
        }
    }

    private func isExecuted(_ id: CommandID, at server: Int) -> Bool {
        commands.isExecuted(id) || probe.outcome(server, id) != .unknown
    }

    /// Whether any server has executed a command. This includes orphans, which no client has proposed.
    private func isExecutedAnywhere(_ id: CommandID) -> Bool {
        states.keys.sorted().contains { isExecuted(id, at: $0) }
    }

    /// Limits a server's view and freeze to what it has promised in replies. Only that much must survive a crash.
    private func promised(_ state: CurpState, by server: Int) -> CurpState {
        var state = state
        state.view = min(state.view, acceptedViews[server] ?? .none)
        state.frozenFor = min(state.frozenFor, collectedTerms[server] ?? 0)
        return state
    }

    /// Checks that a command is on a server's disk when the server accepts it.
    private func server(_ server: Int, didAccept command: CurpCommand, in view: View) throws(LabFailure) {
        guard !isExecuted(command.id, at: server) else { return }
        acceptedViews[server] = max(acceptedViews[server] ?? view, view)
        guard let state = probe.state(server) else { return }
        if state.view != view, state.commands.contains(where: { $0.id == command.id }) {
            stray = StrayAcceptance(server: server, command: command, named: view, actual: state.view)
        }
        // The reply may leave after a newer marker has cleared the record.
        guard state.view <= view else { return }
        records.witness(server, didAccept: command, in: view)
        // Reading the disk is slow, so sample it. A solution that saves too late does so from the start.
        let count = records.acceptances[server] ?? 0
        guard count <= 6 || count.isMultiple(of: 50) else { return }
        if probe.recordsOnDisk(server).contains(where: { $0.id == command.id }) { return }
        throw records.lost(command, by: server, "has not saved it to disk, so a crash now would lose it")
    }

    private func check(_ body: () throws(LabFailure) -> Void) {
        do throws(LabFailure) { try body() } catch { world.violate(explain(error)) }
    }
}

extension CurpRules: StepObserver, LifecycleObserver {
    func serverDidStep(_ server: Int) { look(at: server) }
    func serverWillLosePower(_ server: Int) { powerless.insert(server) }
    func serverDidStart(_ server: Int, isRestart: Bool) {
        // In its last, unobserved step, the server may have executed commands and a marker, and saved a smaller record.
        if powerless.remove(server) != nil, let state = probe.state(server) {
            commands.assumeExecuted(records.missing(in: state, of: server))
        }
        look(at: server, isRestart: isRestart)
    }
}

extension CurpRules: MessageWatcher {
    func messageDidLeave(_ message: Message) {
        if let request = message.request(Propose.self) {
            guard message.isReply else {
                return commands.client(message.sender, didPropose: request.command, in: request.view)
            }
            let reply = message.reply(to: Propose.self)
            if case .refused = reply { refusals[request.command.key] = request.command.id }
            guard case .accepted(let result) = reply else { return }
            acceptingTerms.insert(request.view.term)
            check { () throws(LabFailure) in
                let leader = message.sender
                try commands.leader(leader, didAccept: request.command, in: request.view, result: result) {
                    probe.outcome(leader, $0) != .unknown
                }
                try server(message.sender, didAccept: request.command, in: request.view)
            }
        } else if message.isReply, let request = message.request(Record.self),
            message.reply(to: Record.self) == .accepted
        {
            check { () throws(LabFailure) in
                try server(message.sender, didAccept: request.command, in: request.view)
            }
        } else if message.isReply, let request = message.request(Collect.self) {
            collectedTerms[message.sender] = max(collectedTerms[message.sender] ?? 0, request.leadership)
        }
    }

    func messageDidArrive(_ message: Message) {
        guard message.isReply, commands.isReading(message.receiver), message.request(Propose.self) == nil,
            message.request(Record.self) == nil, message.request(Sync.self) == nil
        else { return }
        commands.clientDidReceiveOtherReply(message.receiver)
    }
}
