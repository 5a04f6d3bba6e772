import Lab2Raft
import LabKit

/// Leader changes: a new leader recovers the commands that were completed under earlier leaders, and opens its own
/// view.
extension CurpServer {
    /// How often the server polls Raft's status. Raft's interface has no callback for leader changes.
    private static let look = Duration.milliseconds(10)
    /// How long to wait for a reply before retrying.
    private static let rpcTimeout = Duration.milliseconds(100)

    func watchLeadership() async throws {
        while true {
            let (term, isLeader) = await raft.status()
            if leadership?.term != (isLeader ? term : nil) {
                leadership?.end()
                leadership = isLeader ? Leadership(term: term) : nil
                if isLeader { Task { await takeOver(term) } }
            }
            openViewOfNewMembers()
            pursueGoal()
            try await node.clock.sleep(for: Self.look)
        }
    }

    // MARK: - A new leader

    /// Opens a view for a new leader.
    private func takeOver(_ term: Int) async {
        guard leadership?.term == term, let voters = membership()?.membership.voters else { return }
        changeWitness { $0.freeze(for: term) }
        var reports = [me: witness.report]
        while !voters.isQuorum({ reports[$0] != nil }) {
            await withTaskGroup(of: (Int, Collect.Reply?).self) { group in
                for s in voters.servers where reports[s] == nil {
                    group.addTask { [peers] in
                        (s, await peers[s].call(Collect(leadership: term), timeout: Self.rpcTimeout))
                    }
                }
                for await case (let s, let reply?) in group {
                    reports[s] = reply
                    if voters.isQuorum({ reports[$0] != nil }) { group.cancelAll() }
                }
            }
            guard (try? await node.clock.sleep(for: .milliseconds(1))) != nil, leadership?.term == term else { return }
        }
        for var command in Recovery.commands(in: reports) {
            command.firstIncomplete = 0
            guard append(.command(command)) else { return }
        }
        openView()
    }

    // MARK: - Views

    private func openView() {
        guard let term = leadership?.term, let entry = membership() else { return }
        let view = View(term: term, membership: entry.index)
        if append(.marker(view, members: entry.membership.voters.servers)) { leadership?.view = view }
    }

    /// Opens a new view after a membership change. The view is identified by the log index of the membership, so all
    /// servers agree on it.
    private func openViewOfNewMembers() {
        guard let view = leadership?.view, let entry = membership(), entry.index != view.membership,
            case .majority = entry.membership.voters, entry.index <= raft.assumeIsolated({ $0.inspect().commitIndex })
        else { return }
        openView()
    }

    // MARK: - Witnesses

    /// Freezes the witness and returns its record to a new leader. After that, it accepts nothing in an older view.
    func answer(_ request: Collect) async -> Collect.Reply? {
        guard await raft.status().term <= request.leadership else { return nil }
        changeWitness { $0.freeze(for: request.leadership) }
        return witness.report
    }

    /// Reports commands that have been on record for a while to the leader. Such a command may be in no log, because
    /// its client crashed or never reached the leader.
    func reportOrphans() async throws {
        while true {
            let before = Set(witness.commands.map(\.id))
            try await node.clock.sleep(for: .milliseconds(200))
            guard let leader = await raft.leader else { continue }
            for command in witness.commands where before.contains(command.id) {
                let report = ReportOrphan(command: command)
                if leader == me {
                    _ = answer(report)
                } else {
                    Task { await peers[leader].call(report, timeout: Self.rpcTimeout) }
                }
            }
        }
    }

    func answer(_ request: ReportOrphan) -> ReportOrphan.Reply {
        if isOpen, outcome(of: request.command.id) == .unknown { _ = submit(request.command) }
        return ReportOrphan.Reply()
    }
}
