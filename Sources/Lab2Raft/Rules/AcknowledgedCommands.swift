import LabKit
import SimulatedWorld

/// What `start` promised holds: the entry with that index and term is that command, and the command is applied nowhere
/// else (sections 5.3 and 8). Any other entry is a leader's own, which is safe.
///
/// That a command which was applied once is never lost follows from `AppliedLog`: no other may be applied in its place,
/// and at the end of each scenario all servers must have applied everything.
final class AcknowledgedCommands: SubmissionRule, ApplyRule {
    static let sources = [Source(paper: "5.3", specification: "ClientRequest", finds: .wrongSubmission, .extraEntry)]

    private struct Place: Hashable {
        let index: Int
        let term: Int
    }

    private struct Promise {
        let command: [UInt8]
        let server: Int
    }

    private var promises: [Place: Promise] = [:]
    /// The applied entries that leaders appended for themselves.
    private var noOps: Set<Place> = []

    /// A server has answered `start`.
    /// - Throws: the violation.
    func didSubmit(
        _ command: [UInt8], to server: Int, _ submission: Submission, in cluster: ClusterView
    ) throws(LabFailure) {
        guard submission.isLeader else { return }
        let place = Place(index: submission.index, term: submission.term)
        if let first = promises[place] {
            throw LabFailure(
                .wrongSubmission, nodes: [first.server, server].uniqued(), term: place.term, index: place.index,
                section: "5.3",
                message: """
                    \(cluster.name(server))'s start() promised index \(place.index) of term \(place.term) to \
                    \(oneLine(bytes: command)), but \(cluster.name(first.server)) had promised it to \
                    \(oneLine(bytes: first.command)).
                    """,
                question: "Does start() choose the index and append the entry with no await in between?")
        }
        promises[place] = Promise(command: command, server: server)
    }

    /// Whether `start` gave an index and a term to a command.
    func isPromised(index: Int, term: Int) -> Bool { promises[Place(index: index, term: term)] != nil }

    /// A server has applied an entry.
    /// - Throws: the violation.
    func didApply(
        _ command: [UInt8], index: Int, term: Int, by server: Int, in cluster: ClusterView
    ) throws(LabFailure) {
        let place = Place(index: index, term: term)
        let promise = promises[place]
        guard promise?.command != command, !noOps.contains(place) else { return }
        // Where members change, leaders have entries of their own.
        if cluster.electorate != nil, promise == nil, command.isEmpty { return }
        let ownPlace = promises.filter { $0.value.command == command }.keys
            .min { ($0.term, $0.index) < ($1.term, $1.index) }
        if promise == nil, command.isEmpty || ownPlace == nil {
            noOps.insert(place)
            throw LabFailure(
                .extraEntry, nodes: [server], term: term, index: index, section: "5.3",
                message: """
                    \(cluster.name(server)) applied \(oneLine(bytes: command)) at index \(index) of term \(term), but \
                    no start() ever promised that index to a command.
                    """,
                question: """
                    Does a new leader append a no-op (section 8)? That is safe, but MIT's tester counts entries and \
                    expects only commands in the log.
                    """)
        }
        let fact =
            ownPlace.map { "start() had promised it index \($0.index) of term \($0.term)" }
            ?? "start() had promised that index to \(oneLine(bytes: promise?.command ?? []))"
        throw LabFailure(
            .wrongSubmission, nodes: [server], term: term, index: index, section: "5.3",
            message: """
                \(cluster.name(server)) applied \(oneLine(bytes: command)) at index \(index) of term \(term), but \
                \(fact).
                """,
            question: question(index, ownPlace))
    }

    private func question(_ index: Int, _ promised: Place?) -> String {
        guard let promised else {
            return """
                Does start() return the index and term of the entry that it appended? Is the first index 1? Does the \
                log hold only commands?
                """
        }
        return promised.index == index
            ? """
            Does start() return the term of the new entry? Does apply receive the entry's own term, and not the \
            current term?
            """
            : """
            Does start() return the index of the entry that it appended, counting from 1? Does a server append a lost \
            command again?
            """
    }
}
