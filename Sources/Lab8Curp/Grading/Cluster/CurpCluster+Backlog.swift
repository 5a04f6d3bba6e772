import Harness
import LabKit

extension CurpCluster {
    /// Crashes a leader that alone has many completed commands in its log. They may be more than one AppendEntries
    /// carries, so that the next leader commits them in several steps.
    func recoverBacklog() async throws {
        world.findings.circumstances.insert(.underAdversary)
        let active: LeaderView = try await settle(makeClient())
        let script: ScriptedClient = makeScript()
        let log: MessageRule = holdLog(of: active.leader)
        let keys: [String] = (0..<world.random.pick(70, 140)).map { "backlog \($0)" }
        // A witness may refuse a command, for example because its record is full.
        let completed: [String] = await withTaskGroup(of: String?.self) { group in
            for key in keys {
                let command: CurpCommand = script.command(.put("1"), at: key)
                group.addTask { await self.completes(command, by: script, in: active) ? key : nil }
            }
            return await group.reduce(into: []) { if let key = $1 { $0.append(key) } }
        }
        servers.crash(active.leader)
        log.lose()
        log.end()
        world.setLatency(.milliseconds(2) ... .milliseconds(4))
        // Without a leader, `expectRecovered` would wait for each key. The check of recovery reports that stall.
        guard
            try await servers.waitForLeader(
                among: others(than: active.leader), within: .seconds(10), lookingEvery: .milliseconds(1)) != nil
        else { return }
        for key in completed.sorted() { try await expectRecovered("1", at: key, after: active.view) }
    }

    private func completes(_ command: CurpCommand, by script: ScriptedClient, in active: LeaderView) async -> Bool {
        async let proposal: Propose.Reply? = script.propose(command, to: active.leader, in: active.view)
        let records: [Record.Reply?] = await script.record(command, at: others(than: active.leader), in: active.view)
        guard case .accepted = await proposal else { return false }
        return records.allSatisfy { $0 == .accepted }
    }
}
