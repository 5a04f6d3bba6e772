import LabKit

/// Selects the commands that a new leader must append before its marker: all that a client may have completed.
enum Recovery {
    /// Selects the commands to recover.
    /// - Parameter reports: the replies to `Collect`, by server ID.
    /// - Returns: the commands. They commute, so any deterministic order is correct.
    static func commands(in reports: [Int: Collect.Reply]) -> [CurpCommand] {
        // Commands that were completed in older views are already in the log, before this view's marker.
        guard let latest = reports.values.max(by: { $0.view < $1.view }) else { return [] }
        let answers = reports.filter { latest.members.contains($0.key) }
        let superquorum = Superquorum(members: latest.members.count)
        // If no majority of these members replied, they have been replaced, and their commands were committed first.
        guard answers.count > latest.members.count / 2 else { return [] }
        var holders: [CommandID: (command: CurpCommand, count: Int)] = [:]
        for report in answers.values where report.view == latest.view {
            for command in report.commands { holders[command.id, default: (command, 0)].count += 1 }
        }
        let found = holders.values.filter { $0.count >= superquorum.threshold(among: answers.count) }
        return found.map(\.command).sorted { $0.id < $1.id }.map { command in
            // Drop the acknowledgement, because it may cover a command that is recovered only after this one (RIFL).
            var command = command
            command.firstIncomplete = 1
            return command
        }
    }
}
