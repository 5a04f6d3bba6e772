import Harness
import Lab2RaftGrading
import LabKit
import LabRPC

/// Checks the membership invariants after every step, and supplies the current quorum to Raft's invariants.
///
/// An index and a term identify a log entry. Once a leader has appended a membership, this class therefore knows which
/// logs contain it, without trusting what the other servers report.
package final class MembershipRules: Electorate, StepObserver, LifecycleObserver {
    /// The observed state of a server.
    struct ObservedState {
        let state: RaftState
        let entry: MembershipEntry
    }

    /// A log entry that contains a membership.
    private struct Change {
        let entry: MembershipEntry
        let term: Int
        /// The simulation step in which it was first seen.
        let step: Int
        /// The voter sets that the leader may have used for quorums earlier in that step.
        var earlierVoters: [Voters] = []
        var isCommitted = false
        /// The server whose word it rests on, if its leader was not seen to append it.
        var source: (server: Int, time: VirtualTime)?
    }

    private let first: Membership
    private let world: World
    private let see: (_ server: Int) -> ObservedState?
    private let logTerm: (_ server: Int, _ index: Int) -> Int?
    /// Sorted by index, and for equal indexes in the order in which they were seen.
    private var changes: [Change] = []
    /// Whether the members have ever changed.
    var hasSeenChanges: Bool { !changes.isEmpty }
    /// Whether some server has committed this membership at this index.
    func isCommitted(_ index: Int, _ membership: Membership) -> Bool {
        changes.contains { $0.entry == MembershipEntry(index: index, membership: membership) && $0.isCommitted }
    }

    /// The membership at an index, or nil if none was seen there. If several entries had that index, the committed one
    /// is preferred.
    package func membership(at index: Int) -> Membership? {
        let candidates = changes.filter { $0.entry.index == index }
        return (candidates.last(where: \.isCommitted) ?? candidates.last)?.entry.membership
    }

    /// The last observed state of each server.
    private var lastObserved: [Int: ObservedState] = [:]
    /// Each server's last index and membership when `note` last saw it. They survive a crash.
    private var logs: [Int: (lastIndex: Int, entry: MembershipEntry)] = [:]
    /// The servers that have lost power in a step, and have not been seen since.
    private var powerless: Set<Int> = []
    /// The highest commit index that any server was seen with.
    private var highestCommitIndex: Int = 0
    /// The indexes at which a membership may have been appended or committed without being seen. A leader that is a
    /// quorum by itself can append, commit and compact several entries in one step.
    private var unobserved: Set<Int> = []
    /// For each server, the members of the last target membership passed to its `change(to:)`.
    private var goals: [Int: [Int]] = [:]
    /// Since when each server has known that the last membership in its log is committed.
    private var settled: [Int: VirtualTime] = [:]
    /// How many more requests each leader has sent to each non-member than it has received from it.
    private var disturbances: [Disturbance: Int] = [:]

    private struct Disturbance: Hashable {
        let leader: Int
        let term: Int
        let server: Int
    }

    /// - Parameters:
    ///   - first: the initial membership.
    ///   - world: the run.
    ///   - see: inspects a server; nil if it is not running.
    ///   - logTerm: the term of a server's entry at an index; nil if it has none there.
    init(
        first: Membership, in world: World, see: @escaping (_ server: Int) -> ObservedState?,
        logTerm: @escaping (_ server: Int, _ index: Int) -> Int?
    ) {
        self.first = first
        self.world = world
        self.see = see
        self.logTerm = logTerm
    }

    // MARK: - Steps and restarts

    package func serverDidStep(_ server: Int) { look(at: server) }
    package func serverDidStart(_ server: Int, isRestart: Bool) { look(at: server) }
    package func serverDidCrash(_ server: Int) {
        lastObserved[server] = nil
        settled[server] = nil
    }

    package func serverWillLosePower(_ server: Int) { powerless.insert(server) }

    /// Records a server's target membership. The server may replicate its log to the new servers before they become
    /// members, as in section 4.2.1 of Ongaro's thesis.
    package func server(_ server: Int, wasGivenGoalOf members: [Int]) { goals[server] = members }

    /// Checks the invariants on a server's current state.
    func look(at server: Int) {
        guard let observed = see(server) else { return }
        let last = lastObserved.updateValue(observed, forKey: server)
        if last?.entry != observed.entry { world.recorder?.look(at: server, observed.entry.membership.variables) }
        guard last?.state != observed.state || last?.entry != observed.entry else { return }
        if last?.entry != observed.entry || observed.entry.index > observed.state.commitIndex { settled[server] = nil }
        if settled[server] == nil, observed.entry.index <= observed.state.commitIndex { settled[server] = world.now }
        do throws(LabFailure) {
            try note(observed, of: server)
            try expectLast(observed, of: server)
            try expectVote(observed, since: last, of: server)
        } catch {
            world.violate(error)
        }
        noteCommits(in: observed, of: server)
    }

    /// Marks the changes that a server has committed. Call this after every `note`, or a commit could be missed for
    /// good: `note` counts it as observed, and the server's next step may compact the entry.
    private func noteCommits(in observed: ObservedState, of server: Int) {
        for place in changes.indices where !changes[place].isCommitted {
            let index = changes[place].entry.index
            let isCommitted = index <= observed.state.commitIndex && logTerm(server, index) == changes[place].term
            changes[place].isCommitted = isCommitted
        }
    }

    /// Records the membership that a server uses, and checks that all servers agree on the contents of that entry.
    private func note(_ observed: ObservedState, of server: Int) throws(LabFailure) {
        let state = observed.state
        let entry = observed.entry
        let initial = (lastIndex: 0, entry: MembershipEntry(index: 0, membership: first))
        let before = logs.updateValue((state.lastIndex, entry), forKey: server) ?? initial
        noteUnobserved(in: observed, of: server, after: before.lastIndex)
        guard entry.index > state.snapshotIndex else { return noteCompacted(entry) }
        guard let term = logTerm(server, entry.index) else { return }
        if let known = changes.first(where: { $0.entry.index == entry.index && $0.term == term }) {
            guard known.entry != entry else { return }
            throw wrong(
                observed, server,
                """
                reports the membership at index \(entry.index) as \(entry.membership.words), but that entry contains \
                \(known.entry.membership.words).
                """)
        }
        var change = Change(entry: entry, term: term, step: world.simulator.steps)
        // If this server did not append the entry, its leader did so in an unobserved step.
        guard state.role == .leader, state.term == term else {
            change.source = (server, world.now)
            return insert(change)
        }
        change.earlierVoters = [before.entry.membership.voters]
        // Between the two memberships, the leader may have committed a third in which it is a quorum by itself.
        let alone = Voters.majority([server])
        if before.lastIndex < min(state.commitIndex, entry.index - 1),
            [before.entry, entry].allSatisfy({ $0.membership.voters.overlaps(alone) })
        {
            change.earlierVoters.append(alone)
        }
        insert(change)
        try judge(observed, of: server, after: before.entry)
    }

    /// Records the log indexes at which a server's last step may have appended or committed a membership unobserved.
    /// - Parameter end: the last index of its log before that step.
    private func noteUnobserved(in observed: ObservedState, of server: Int, after end: Int) {
        let state = observed.state
        let index = observed.entry.index
        let lastHidden: Int = min(index > state.snapshotIndex ? index - 1 : index, state.lastIndex)
        if powerless.remove(server) != nil {
            unobserved.formUnion(stride(from: end + 1, through: lastHidden, by: 1))
        } else if state.role == .leader {
            unobserved.formUnion(stride(from: end + 1, through: min(lastHidden, state.commitIndex), by: 1))
        }
        unobserved.formUnion(stride(from: highestCommitIndex + 1, through: state.snapshotIndex, by: 1))
        highestCommitIndex = max(highestCommitIndex, min(state.commitIndex, state.lastIndex), state.snapshotIndex)
    }

    /// Trusts the first report of a membership that was compacted before it was observed, because the entry's term can
    /// no longer be checked.
    private func noteCompacted(_ entry: MembershipEntry) {
        guard unobserved.remove(entry.index) != nil,
            !changes.contains(where: { $0.entry.index == entry.index && $0.isCommitted })
        else { return }
        if let place = changes.lastIndex(where: { $0.entry == entry }) {
            changes[place].isCommitted = true
        } else {
            insert(Change(entry: entry, term: 0, step: world.simulator.steps, isCommitted: true))
        }
    }

    private func insert(_ change: Change) {
        changes.insert(change, at: changes.lastIndex { $0.entry.index <= change.entry.index }.map { $0 + 1 } ?? 0)
    }

    /// The last change in a server's log.
    private func lastChange(in observed: ObservedState, of server: Int) -> Change? {
        changes.last { isInLog($0, observed, of: server) }
    }

    private func isInLog(_ change: Change, _ observed: ObservedState, of server: Int) -> Bool {
        change.entry.index > observed.state.snapshotIndex
            ? logTerm(server, change.entry.index) == change.term : change.isCommitted
    }

    // MARK: - Invariants

    /// Checks that a leader sends no requests to non-members. Asking a non-member for its vote is useless but harmless.
    package func handlerWillBegin(at server: Int, from caller: Int?, _ method: any Method.Type, arguments: [UInt8]) {
        // A leader may answer a non-member's request with a request of its own.
        if let caller, let own = lastObserved[server], own.state.role == .leader, !own.entry.membership.contains(caller)
        {
            disturbances[Disturbance(leader: server, term: own.state.term, server: caller), default: 0] -= 1
        }
        guard let caller, caller != server, let observed = lastObserved[caller], observed.state.role == .leader,
            goals[caller]?.contains(server) != true,
            wasNeverMember(server) || isOutside(server, by: caller) && isOutside(server, by: server),
            // Only Raft's own requests carry a term. A service may contact any server, as a new leader does in Lab 8 to
            // collect records.
            (method as? any LabelledMethod.Type)?.terms(in: arguments).isEmpty == false
        else { return }
        // Tolerate up to four requests, which may be delayed vote requests from the leader's election.
        let disturbance = Disturbance(leader: caller, term: observed.state.term, server: server)
        disturbances[disturbance, default: 0] += 1
        guard disturbances[disturbance] == 5 else { return }
        let since = wasNeverMember(server) ? "never was one" : "both servers have known that for more than a second"
        world.violate(
            LabFailure(
                .outsiderDisturbed, nodes: [caller, server], term: observed.state.term, section: "6",
                message: """
                    S\(caller), the leader of term \(observed.state.term), keeps sending \(method.name) to S\(server), \
                    although S\(server) is not a member and \(since). The membership is \
                    \(observed.entry.membership.words).
                    """,
                question: """
                    The peers array includes servers that are not members. Does the leader send only to the voters \
                    and learners of the last membership in its log?
                    """))
    }

    /// Whether no membership has ever named a server.
    private func wasNeverMember(_ server: Int) -> Bool {
        !first.contains(server) && !changes.contains { $0.entry.membership.contains(server) }
    }

    /// Whether `witness` has known for over a second that `server` is not a member. Until then, the leader may still be
    /// informing that server of its removal.
    private func isOutside(_ server: Int, by witness: Int) -> Bool {
        guard let time = settled[witness], let observed = lastObserved[witness] else { return false }
        return world.now - time > .seconds(1) && !observed.entry.membership.contains(server)
    }

    /// Checks that a server uses the last membership in its log, committed or not.
    private func expectLast(_ observed: ObservedState, of server: Int) throws(LabFailure) {
        let change: Change? = lastChange(in: observed, of: server)
        let expected = change?.entry ?? MembershipEntry(index: 0, membership: first)
        guard expected != observed.entry else { return }
        let place = { (index: Int) in index == 0 ? "that the cluster began with" : "at index \(index)" }
        if let (source, time) = change?.source, source != server {
            var failure: LabFailure = wrong(
                observed, server,
                """
                uses the membership \(place(observed.entry.index)). It has the same entry \(expected.index) as \
                S\(source), which at \(time) reported a membership there: \(expected.membership.words). No leader was \
                seen to append that membership in that entry's term, so the mistake may be S\(source)'s.
                """)
            failure.nodes = [source]
            failure.lastEvent = time
            throw failure
        }
        throw wrong(
            observed, server,
            """
            uses the membership \(place(observed.entry.index)), \(observed.entry.membership.words). The last one in \
            its log is the one \(place(expected.index)): \(expected.membership.words).
            """)
    }

    private func wrong(_ observed: ObservedState, _ server: Int, _ fact: String) -> LabFailure {
        LabFailure(
            .wrongMembership, nodes: [server], term: observed.state.term, index: observed.entry.index, section: "6",
            message: "S\(server), with a log up to index \(observed.state.lastIndex), \(fact)",
            question: """
                Does the server update its membership whenever its log changes? Check appending as leader, appending \
                as follower, removing conflicting entries, installing a snapshot and restarting. Does a snapshot \
                hold the membership as of its own last index, and not the latest one?
                """)
    }

    /// Checks that a candidate is a voter, or was removed from the voters by an entry that it does not know to be
    /// committed.
    private func expectVote(_ observed: ObservedState, since last: ObservedState?, of server: Int) throws(LabFailure) {
        guard let last, observed.state.role != .follower, observed.state.term > last.state.term,
            !observed.entry.membership.voters.contains(server)
        else { return }
        let before = changes.last { $0.entry.index < observed.entry.index && $0.isCommitted }
        let hadVote = (before?.entry.membership ?? first).voters.contains(server)
        if hadVote, observed.entry.index > last.state.commitIndex { return }
        throw LabFailure(
            .candidateWithoutVote, nodes: [server], term: observed.state.term, section: "6",
            message: """
                S\(server) started an election in term \(observed.state.term), although it has no vote in the last \
                membership in its log, at index \(observed.entry.index): \(observed.entry.membership.words).
                """,
            question: "When the election timer expires, does the server first check whether it may be a candidate?")
    }

    /// Checks that a leader was allowed to append its newest membership.
    private func judge(_ observed: ObservedState, of leader: Int, after last: MembershipEntry) throws(LabFailure) {
        let state = observed.state
        let new = observed.entry
        func violation(_ kind: LabFailure.Kind, _ fact: String, _ question: String) -> LabFailure {
            LabFailure(
                kind, nodes: [leader], term: state.term, index: new.index, section: "6",
                message:
                    """
                    S\(leader), the leader of term \(state.term), appended a membership at index \(new.index), \
                    \(fact)
                    """,
                question: question)
        }
        // The interface forbids every early change, but one that keeps the voters is as safe as an empty entry.
        let keepsVoters = new.membership.voters == last.membership.voters
        // A premature but safe change. It is reported last, so that it cannot mask a safety violation.
        var early: LabFailure?
        if last.index > state.commitIndex {
            let isSafe = keepsVoters || !isChangingVoters(observed, of: leader, upTo: last)
            let failure = violation(
                isSafe ? .wrongProposalAnswer : .twoChanges,
                """
                but the previous one, at index \(last.index), is not committed: its commit index is \
                \(state.commitIndex).
                """,
                """
                Does propose return notYet until the last membership is committed? With two changes in progress, the \
                quorums before the first and after the second need not overlap.
                """)
            guard isSafe else { throw failure }
            early = failure.citing("7A.5")
        }
        if logTerm(leader, max(state.commitIndex, state.snapshotIndex)) != state.term {
            // A leader that is a quorum by itself belongs to every quorum, so it cannot have missed a committed change.
            let isSafe = keepsVoters || last.membership.voters.canDecide { $0 == leader }
            let failure = violation(
                isSafe ? .wrongProposalAnswer : .changedTooSoon,
                "but has committed nothing of its own term yet: its commit index is \(state.commitIndex).",
                """
                Does propose return notYet until the leader has committed an entry of its own term? Until then, an \
                earlier leader may still commit a membership that this leader has never seen.
                """)
            guard isSafe else { throw failure }
            early = early ?? failure.citing("7A.6")
        }
        if !last.membership.voters.overlaps(new.membership.voters) {
            let isHierarchical: Bool = last.membership.voters.isHierarchical || new.membership.voters.isHierarchical
            throw violation(
                .incoherentChange,
                """
                \(new.membership.voters.words). A quorum of these voters can be disjoint from a quorum of the \
                previous ones: \(last.membership.voters.words).
                """,
                """
                Does propose refuse the change if some set of servers is a quorum of the old voters while the \
                remaining servers are a quorum of the new ones? Both sets could elect a leader.
                """
            ).citing(isHierarchical ? "7B.4" : nil)
        }
        if let early { throw early }
    }

    /// Whether the voters of an uncommitted membership in a leader's log differ from those of the last committed one.
    private func isChangingVoters(_ observed: ObservedState, of leader: Int, upTo last: MembershipEntry) -> Bool {
        let entries = changes.filter { $0.entry.index <= last.index && isInLog($0, observed, of: leader) }.map(\.entry)
        let committed = entries.last { $0.index <= observed.state.commitIndex }?.membership ?? first
        return (entries + [last]).contains {
            $0.index > observed.state.commitIndex && $0.membership.voters != committed.voters
        }
    }

    // MARK: - Electorate

    /// The voter sets that a server may have used for quorums in its last step. There are several sets if it appended a
    /// membership in that step.
    private func voters(of server: Int) -> [Voters] {
        guard let observed = see(server) else { return [first.voters] }
        do throws(LabFailure) { try note(observed, of: server) } catch { world.violate(error) }
        if lastObserved[server]?.state != observed.state { noteCommits(in: observed, of: server) }
        let last = lastChange(in: observed, of: server)
        guard let last, last.step == world.simulator.steps, observed.state.role == .leader else {
            return [last?.entry.membership.voters ?? first.voters]
        }
        return [last.entry.membership.voters] + last.earlierVoters
    }

    package func isQuorum(for server: Int, _ condition: (_ server: Int) -> Bool) -> Bool {
        voters(of: server).contains { $0.canDecide(condition) }
    }

    package func hasVote(_ voter: Int, for server: Int) -> Bool { voters(of: server)[0].contains(voter) }

    package func quorum(for server: Int) -> String { voters(of: server)[0].words }

    package func requirementOfQuorum(for server: Int) -> String? { voters(of: server)[0].isHierarchical ? "7B.2" : nil }
}
