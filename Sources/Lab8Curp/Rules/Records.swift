import SimulatedWorld
import LabKit

/// Checks that a witness records no conflicting commands, and keeps each accepted command until it is executed or a
/// newer view begins (CURP paper, section 3.2.2).
package struct Records {
    /// The commands that each witness has accepted, with their views.
    private var accepted: [Int: [CommandID: (command: CurpCommand, view: View)]] = [:]

    /// How often each witness has accepted something.
    package private(set) var acceptances: [Int: Int] = [:]

    package init() {}

    /// Notes that a witness has accepted a command.
    package mutating func witness(_ witness: Int, didAccept command: CurpCommand, in view: View) {
        accepted[witness, default: [:]][command.id] = (command, view)
        acceptances[witness, default: 0] += 1
    }

    /// The commands that have left a witness's record since its last check, one by one or through a marker.
    package func missing(in state: CurpState, of witness: Int) -> [CommandID] {
        let kept = Set(state.commands.map(\.id))
        return (accepted[witness] ?? [:]).filter { $0.value.view <= state.view && !kept.contains($0.key) }.map(\.key)
    }

    /// Checks a witness's record.
    /// - Parameter isExecuted: whether any server has executed a command.
    package mutating func check(
        _ state: CurpState, of witness: Int, isExecuted: (CommandID) -> Bool
    ) throws(LabFailure) {
        for (place, command) in state.commands.enumerated() {
            // The log has already ordered an executed command, so recovery cannot reorder it.
            let other: CurpCommand? = state.commands[..<place].first {
                command.conflicts(with: $0) && !isExecuted($0.id)
            }
            guard let other, !isExecuted(command.id) else { continue }
            throw LabFailure(
                .conflictOnRecord, nodes: [witness], section: "3.2.2",
                message: """
                    S\(witness) has two conflicting commands on record: \(other.oneLine), and \(command.oneLine).
                    """,
                question: """
                    Recorded commands may be recovered in any order. Does the witness check a new command against \
                    every command on its record?
                    """
            ).about([command.key])
        }
        guard let promises = accepted[witness], !promises.isEmpty else { return }
        let kept = Set(state.commands.map(\.id))
        for (id, promise) in promises.sorted(by: { $0.key < $1.key }) where !kept.contains(id) {
            guard promise.view == state.view, !isExecuted(id) else {
                accepted[witness]?[id] = nil
                continue
            }
            throw lost(promise.command, by: witness, "no longer has it on record")
        }
    }

    /// The failure for a witness that has lost a command.
    /// - Parameter fact: what is wrong. It follows "It" in the report.
    package func lost(_ command: CurpCommand, by witness: Int, _ fact: String) -> LabFailure {
        LabFailure(
            .lostRecord, nodes: [witness], section: "3.2.2",
            message: """
                S\(witness) accepted this command: \(command.oneLine). It \(fact), and no server has executed the \
                command yet.
                """,
            question: """
                Does the witness save the record (node.disk.save) before it replies "accepted"? Does it keep the \
                command until it is executed, and not only until it is in the log, or until a snapshot arrives?
                """
        ).about([command.key])
    }
}
