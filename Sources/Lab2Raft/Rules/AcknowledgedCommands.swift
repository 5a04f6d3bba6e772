import KitSupport
import LabKit
import SimulatedWorld

/// A command is applied only at the index and term that `start` returned, and no other command is applied there
/// (sections 5.3 and 8). An entry that no `start` returned is a leader's no-op, which is safe.
///
/// `AppliedLog` shows that an applied command is never lost: no other may be applied at its index, and all servers must
/// have applied everything by the end of a scenario.
final class AcknowledgedCommands: SubmissionRule, ApplyRule {
    static let sources = [Source(paper: "5.3", specification: "ClientRequest", finds: .wrongSubmission, .extraEntry)]

    private struct Position: Hashable {
        let index: Int
        let term: Int
    }

    private struct Promise {
        let command: [UInt8]
        let server: Int
        /// How often that server had crashed.
        let crashes: Int
    }

    private var promises: [Position: Promise] = [:]
    /// The applied entries that leaders appended for themselves.
    private var noOps: Set<Position> = []

    func didSubmit(
        _ command: [UInt8], to server: Int, _ submission: Submission, in cluster: ClusterView
    ) throws(LabFailure) {
        guard submission.isLeader else { return }
        let position = Position(index: submission.index, term: submission.term)
        let crashes: Int = cluster.servers[server].crashes
        // A sole voter may lead the same term again after a crash, which has ended its promises of unsaved entries.
        if let first = promises[position],
            first.server != server || first.crashes == crashes || !cluster.isSoleVoter(server)
                || position.index <= cluster.committed.count
        {
            throw LabFailure(
                .wrongSubmission, nodes: [first.server, server].uniqued(), term: position.term, index: position.index,
                section: "5.3",
                message: """
                    \(cluster.name(server))'s \(word: .start) promised index \(position.index) of term \
                    \(position.term) to \(oneLine(bytes: command)), but \(cluster.name(first.server)) had promised it \
                    to \(oneLine(bytes: first.command)).
                    """,
                question: """
                    Does \(word: .start) choose the index and append the entry with no \(word: .suspension) in between?
                    """)
        }
        promises[position] = Promise(command: command, server: server, crashes: crashes)
    }

    /// Whether `start` returned this index and term for some command.
    func isPromised(index: Int, term: Int) -> Bool { promises[Position(index: index, term: term)] != nil }

    func didApply(
        _ command: [UInt8], index: Int, term: Int, by server: Int, in cluster: ClusterView
    ) throws(LabFailure) {
        let position = Position(index: index, term: term)
        let promise = promises[position]
        guard promise?.command != command, !noOps.contains(position) else { return }
        // With membership changes, leaders append entries of their own.
        if cluster.electorate != nil, promise == nil, command.isEmpty { return }
        let ownPosition = promises.filter { $0.value.command == command }.keys
            .min { ($0.term, $0.index) < ($1.term, $1.index) }
        if promise == nil, command.isEmpty || ownPosition == nil {
            noOps.insert(position)
            // A no-op that Raft hides from its service arrives here as an empty command.
            let action = command.isEmpty ? "applied or skipped an empty entry" : "applied \(oneLine(bytes: command))"
            throw LabFailure(
                .extraEntry, nodes: [server], term: term, index: index, section: "5.3",
                message: """
                    \(cluster.name(server)) \(action) at index \(index) of term \(term), but \
                    no \(word: .start) ever promised that index to a command in that term.
                    """,
                question: """
                    Does a new leader append a no-op (section 8)? That is safe, but MIT's tester counts entries and \
                    expects only commands in the log.
                    """)
        }
        let fact =
            ownPosition.map { "\(word: .start) had promised it index \($0.index) of term \($0.term)" }
            ?? "\(word: .start) had promised that index to \(oneLine(bytes: promise?.command ?? []))"
        throw LabFailure(
            .wrongSubmission, nodes: [server], term: term, index: index, section: "5.3",
            message: """
                \(cluster.name(server)) applied \(oneLine(bytes: command)) at index \(index) of term \(term), but \
                \(fact).
                """,
            question: question(index, ownPosition))
    }

    private func question(_ index: Int, _ promised: Position?) -> String {
        guard let promised else {
            return """
                Does \(word: .start) return the index and term of the entry that it appended? Is the first index 1? \
                Does the log hold only commands?
                """
        }
        return promised.index == index
            ? """
            Does \(word: .start) return the term of the new entry? Does \(word: .apply) receive the entry's own term, \
            and not the current term?
            """
            : """
            Does \(word: .start) return the index of the entry that it appended, counting from 1? Does a server append \
            a lost command again?
            """
    }
}
