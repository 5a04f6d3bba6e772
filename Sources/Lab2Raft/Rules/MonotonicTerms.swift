import SimulatedWorld

/// Terms only grow: a server's current term as time passes, and the terms in a log from entry to entry; no entry is
/// newer than its server's term (section 5.1).
///
/// In CCF's ccfraft.tla: `MonotonicTermProp` and `MonoLogInv`. `Durability` checks for terms that are lost in a crash.
final class MonotonicTerms: ChangeRule {
    static let sources = [
        Source(paper: "5.1", specification: "MonotonicTermProp, MonoLogInv (CCF)", finds: .termWentBack)
    ]

    func didChange(_ change: Change, in cluster: ClusterView) throws(LabFailure) {
        let before = change.before
        let after = change.after
        if !change.isRestart, after.term < before.term {
            throw LabFailure(
                .termWentBack, nodes: [change.server], term: after.term, section: "5.1",
                message: "\(cluster.name(change.server)) went from term \(before.term) back to term \(after.term).",
                question:
                    """
                    Does the server adopt a term only if it is greater than currentTerm? Check every assignment to \
                    currentTerm.
                    """)
        }
        for index in change.newEntries {
            let term = cluster.term(at: index, on: change.server) ?? 0
            let previous = index == 1 ? 0 : cluster.term(at: index - 1, on: change.server) ?? 0
            let isTooLow: Bool = term < 0 || term == 0 && !cluster.allowsTermZero(at: index, on: change.server)
            guard term < previous || term > cluster.newestTermOfEntries(after: change) || isTooLow else { continue }
            let predecessor: String = index == 1 ? "" : ", after one of term \(previous)"
            throw LabFailure(
                .termWentBack, nodes: [change.server], term: after.term, index: index, section: "5.3",
                message: """
                    \(cluster.name(change.server)), in term \(after.term), has an entry of term \(term) at index \
                    \(index)\(predecessor). The terms in a log must never decrease or exceed the server's own term, \
                    and the first election is for term 1.
                    """,
                question:
                    "Does a server adopt the newer term of a request before it does anything else with the request?"
            )
        }
    }
}
