import KitSupport
import LabKit
import SimulatedWorld

/// Finds a leader's no-op that a server has saved, but that its `inspect()` and `logTerm(at:)` leave out.
///
/// Such an entry can justify a vote or a commit that looks unsafe. Only in that case does the checker read the disks,
/// and it must find the entry on the servers that the vote or the commit depends on.
struct HiddenEntries {
    /// A server's log at one moment, as it was saved and as it was reported.
    private struct Log {
        let saved: Block
        let reported: ClusterView.Server

        /// The first of `terms` that occurs in the saved log.
        @_optimize(none)
        func firstSavedTerm(among terms: [Int]) -> Int? {
            guard !terms.isEmpty else { return nil }
            let columns: [[Int]] = SavedColumns.read(saved.bytes { _ in })
            return terms.first { term in columns.contains { $0.contains(term) && matches($0, before: term) } }
        }

        /// Whether this saved list of integers is the log's terms: it matches the reported entries, with at most one
        /// extra no-op per term. Terms from `end` on may be unsaved and those in a snapshot are gone, so both are
        /// ignored.
        private func matches(_ column: [Int], before end: Int) -> Bool {
            let start: Int = reported.logTerms.prefix(max(0, reported.state.snapshotIndex)).last ?? 0
            var surplus: [Int: Int] = [:]
            for term in column where term > start && term < end { surplus[term, default: 0] += 1 }
            for term in reported.logTerms where term > start && term < end { surplus[term, default: 0] -= 1 }
            return surplus.values.allSatisfy { $0 == 0 || $0 == 1 }
        }
    }

    /// Raft's state on a server's disk.
    var savedState: (_ server: Int) -> Block = { _ in Block(bytes: []) }
    /// Receives a warning for each vote or commit that is excused.
    var didExcuse: (LabFailure) -> Void = { _ in }
    /// Each candidate's log by term, because the log may be overwritten before a vote request arrives.
    private var candidates: [Int: [Int: Log]] = [:]

    mutating func noteCandidate(_ server: Int, _ reported: ClusterView.Server) {
        let log: Log = Log(saved: savedState(server), reported: reported)
        candidates[reported.state.term, default: [:]][server] = log
    }

    /// Whether a quorum stores a no-op of the leader's term, which commits the older entry before it.
    @_optimize(none)
    func excusesCommit(_ change: Change, entryTerm: Int, in cluster: ClusterView) -> Bool {
        let leader: RaftState = change.after
        let isOnQuorum: Bool = cluster.canCommit(for: change.server) { server in
            cluster.term(at: leader.commitIndex, on: server) == entryTerm
                && log(of: server, in: cluster).firstSavedTerm(among: [leader.term]) != nil
        }
        guard isOnQuorum else { return false }
        let action: String = "committed index \(leader.commitIndex), an entry of the older term \(entryTerm)"
        warn(change, action, holder: "a quorum", entryTerm: leader.term, in: cluster)
        return true
    }

    /// Whether the candidate's log ended with a no-op of a newer term than the voter's last entry.
    @_optimize(none)
    func excusesVote(_ change: Change, for candidate: Int, lastTerm: Int, in cluster: ClusterView) -> Bool {
        let terms: [Int] = cluster.leaders.keys.filter { $0 > lastTerm && $0 < change.after.term }.sortedUnspecialised(
            by: >)
        let log: Log = candidates[change.after.term]?[candidate] ?? log(of: candidate, in: cluster)
        guard let term = log.firstSavedTerm(among: terms) else { return false }
        let name: String = cluster.name(candidate)
        warn(change, "voted for \(name), whose log looks outdated", holder: name, entryTerm: term, in: cluster)
        return true
    }

    private func log(of server: Int, in cluster: ClusterView) -> Log {
        Log(saved: savedState(server), reported: cluster.servers[server])
    }

    @_optimize(none)
    private func warn(_ change: Change, _ action: String, holder: String, entryTerm: Int, in cluster: ClusterView) {
        didExcuse(
            LabFailure(
                .extraEntry, nodes: [change.server], term: change.after.term, section: "5.4",
                message: """
                    \(cluster.name(change.server)) \(action). That was accepted as safe only because \(holder) had \
                    saved an entry of term \(entryTerm) that its \(word: .inspect) leaves out.
                    """,
                question: """
                    Does the log\(inSwift: " of inspect() and logTerm(at:)") hold every entry, including a leader's \
                    no-op?
                    """))
    }
}
