import Harness
import Lab2RaftGrading
import LabKit
import LabRPC

/// Holds the servers of a cluster whose members change to the rules of that, after every step, and tells the rules of
/// Raft whose agreement decides.
///
/// A log's entries are known by index and term. So when a leader has appended a membership, it is known for good what
/// that entry says, and which servers have it in their logs; none is asked whether it thinks so.
package final class MembershipRules: Electorate, StepObserver, LifeObserver {
    /// What a look into a server shows.
    struct Sight {
        let state: RaftState
        let entry: MembershipEntry
    }

    /// An entry that changes the members.
    private struct Change {
        let entry: MembershipEntry
        let term: Int
        /// In which step of the simulation it was first seen.
        let step: Int
        var isCommitted = false
    }

    private let first: Membership
    private let world: World
    private let see: (_ server: Int) -> Sight?
    private let logTerm: (_ server: Int, _ index: Int) -> Int?
    /// By index; of one index, in the order in which they were seen.
    private var changes: [Change] = []
    /// Whether the members have ever changed.
    var hasSeenChanges: Bool { !changes.isEmpty }
    /// Whether some server has committed that an entry makes these the members.
    func isCommitted(_ index: Int, _ membership: Membership) -> Bool {
        changes.contains { $0.entry == MembershipEntry(index: index, membership: membership) && $0.isCommitted }
    }

    /// The members that an entry has made, though others may have come since: of two that had its index, the committed
    /// one. Nil if none was seen there.
    package func membership(at index: Int) -> Membership? {
        let candidates = changes.filter { $0.entry.index == index }
        return (candidates.last(where: \.isCommitted) ?? candidates.last)?.entry.membership
    }

    /// Each server as it was seen last.
    private var sights: [Int: Sight] = [:]
    /// Since when each server has known that the last membership in its log is committed.
    private var settled: [Int: VirtualTime] = [:]
    /// How often a leader has sent something to a server that doesn't take part.
    private var disturbances: [Disturbance: Int] = [:]

    private struct Disturbance: Hashable {
        let leader: Int
        let term: Int
        let server: Int
    }

    /// - Parameters:
    ///   - first: who takes part as long as no log says otherwise.
    ///   - world: the run.
    ///   - see: looks into a server; nil if it isn't running.
    ///   - logTerm: the term of a server's entry at an index; nil if it has none there.
    init(
        first: Membership, in world: World, see: @escaping (_ server: Int) -> Sight?,
        logTerm: @escaping (_ server: Int, _ index: Int) -> Int?
    ) {
        self.first = first
        self.world = world
        self.see = see
        self.logTerm = logTerm
    }

    // MARK: - Steps and lives

    package func serverDidStep(_ server: Int, isIsolated: Bool) { if isIsolated { look(at: server) } }
    package func serverDidStart(_ server: Int, isRestart: Bool) { look(at: server) }
    package func serverDidCrash(_ server: Int) { (sights[server], settled[server]) = (nil, nil) }

    /// Holds a server to the rules, as it is now.
    func look(at server: Int) {
        guard let sight = see(server) else { return }
        let last = sights.updateValue(sight, forKey: server)
        if last?.entry != sight.entry { world.recorder?.look(at: server, sight.entry.membership.variables) }
        guard last?.state != sight.state || last?.entry != sight.entry else { return }
        if last?.entry != sight.entry || sight.entry.index > sight.state.commitIndex { settled[server] = nil }
        if settled[server] == nil, sight.entry.index <= sight.state.commitIndex { settled[server] = world.now }
        do throws(LabFailure) {
            try note(sight, of: server)
            try expectLast(sight, of: server)
            try expectVote(sight, since: last, of: server)
        } catch {
            world.violate(error)
        }
        for place in changes.indices where !changes[place].isCommitted {
            let index = changes[place].entry.index
            let isCommitted = index <= sight.state.commitIndex && logTerm(server, index) == changes[place].term
            changes[place].isCommitted = isCommitted
        }
    }

    /// A server goes by an entry: it is in its log, and the same as everywhere.
    private func note(_ sight: Sight, of server: Int) throws(LabFailure) {
        let (state, entry) = (sight.state, sight.entry)
        // What a snapshot has replaced has no term any more, and was seen before.
        guard entry.index > state.snapshotIndex, let term = logTerm(server, entry.index) else { return }
        if let known = changes.first(where: { $0.entry.index == entry.index && $0.term == term }) {
            guard known.entry != entry else { return }
            throw wrong(
                sight, server,
                "says that the entry at index \(entry.index) makes it \(entry.membership.words), but that entry says "
                    + "\(known.entry.membership.words).")
        }
        let previous = lastChange(in: sight, of: server)
        let place = changes.lastIndex { $0.entry.index <= entry.index }.map { $0 + 1 } ?? 0
        changes.insert(Change(entry: entry, term: term, step: world.simulator.steps), at: place)
        // Else the leader lost its power in the very step in which it appended this.
        guard state.role == .leader, state.term == term else { return }
        try judge(sight, of: server, after: previous?.entry ?? MembershipEntry(index: 0, membership: first))
    }

    /// The last change in a server's log.
    private func lastChange(in sight: Sight, of server: Int) -> Change? {
        changes.last { change in
            change.entry.index > sight.state.snapshotIndex
                ? logTerm(server, change.entry.index) == change.term : change.isCommitted
        }
    }

    // MARK: - The rules

    /// A leader sends nothing to a server that doesn't take part. To ask such a server for its vote is of no use, and
    /// does no harm.
    package func handlerWillBegin(at server: Int, from caller: Int?, _ method: any Method.Type, arguments: [UInt8]) {
        guard let caller, caller != server, let sight = sights[caller], sight.state.role == .leader,
            isStranger(server) || isOutside(server, by: caller) && isOutside(server, by: server),
            // Raft's own requests have a term. A service above it may ask whom it likes: in Lab 8 a new leader asks all
            // others what they have on record.
            (method as? any LabelledMethod.Type)?.terms(in: arguments).isEmpty == false
        else { return }
        // What it sent as a candidate may be late, but nobody asks for one vote so often.
        let disturbance = Disturbance(leader: caller, term: sight.state.term, server: server)
        disturbances[disturbance, default: 0] += 1
        guard disturbances[disturbance] == 5 else { return }
        let since = isStranger(server) ? "never did" : "both have known that for more than a second"
        world.violate(
            LabFailure(
                .outsiderDisturbed, nodes: [caller, server], term: sight.state.term, section: "6",
                message: """
                    S\(caller), which leads term \(sight.state.term), sends \(method.name) to S\(server) again and \
                    again, though S\(server) takes no part, and \(since). These are the members: \
                    \(sight.entry.membership.words).
                    """,
                question: """
                    A server knows more peers than there are members: does a leader ask the last membership in its log \
                    whom to send to?
                    """))
    }

    /// Whether no membership has ever named a server.
    private func isStranger(_ server: Int) -> Bool {
        !first.contains(server) && !changes.contains { $0.entry.membership.contains(server) }
    }

    /// Whether somebody has known for long that a server takes no part. Until then it may be told of that.
    private func isOutside(_ server: Int, by witness: Int) -> Bool {
        guard let time = settled[witness], let sight = sights[witness] else { return false }
        return world.now - time > .seconds(1) && !sight.entry.membership.contains(server)
    }

    /// Who takes part follows from the log: its last entry that changes it counts, whether it is committed or not.
    private func expectLast(_ sight: Sight, of server: Int) throws(LabFailure) {
        let expected = lastChange(in: sight, of: server)?.entry ?? MembershipEntry(index: 0, membership: first)
        guard expected != sight.entry else { return }
        let place = { (index: Int) in index == 0 ? "that the cluster began with" : "at index \(index)" }
        throw wrong(
            sight, server,
            """
            goes by the membership \(place(sight.entry.index)), \(sight.entry.membership.words). The last one in its \
            log is the one \(place(expected.index)): \(expected.membership.words).
            """)
    }

    private func wrong(_ sight: Sight, _ server: Int, _ fact: String) -> LabFailure {
        LabFailure(
            .wrongMembership, nodes: [server], term: sight.state.term, index: sight.entry.index, section: "6",
            message: "S\(server), with a log up to index \(sight.state.lastIndex), \(fact)",
            question: """
                A server uses the latest configuration in its log, committed or not. What changes a log: appending, \
                entries from a leader, removing those that conflict, a snapshot, a restart? Does each bring the \
                membership along?
                """)
    }

    /// Only who has a vote stands for election, or has just lost it, and doesn't know yet whether that is committed.
    private func expectVote(_ sight: Sight, since last: Sight?, of server: Int) throws(LabFailure) {
        guard let last, sight.state.role != .follower, sight.state.term > last.state.term,
            !sight.entry.membership.voters.contains(server)
        else { return }
        let before = changes.last { $0.entry.index < sight.entry.index && $0.isCommitted }
        let hadVote = (before?.entry.membership ?? first).voters.contains(server)
        if hadVote, sight.entry.index > last.state.commitIndex { return }
        throw LabFailure(
            .candidateWithoutVote, nodes: [server], term: sight.state.term, section: "6",
            message: """
                S\(server) stands for election in term \(sight.state.term), though it has no vote by the last \
                membership in its log, at index \(sight.entry.index): \(sight.entry.membership.words).
                """,
            question: "Who has no vote waits, however long it hears nothing: what does its election timer ask first?")
    }

    /// A leader has appended a membership. Could it?
    private func judge(_ sight: Sight, of leader: Int, after last: MembershipEntry) throws(LabFailure) {
        let (state, new) = (sight.state, sight.entry)
        func violation(_ kind: LabFailure.Kind, _ fact: String, _ question: String) -> LabFailure {
            LabFailure(
                kind, nodes: [leader], term: state.term, index: new.index, section: "6",
                message:
                    "S\(leader), which leads term \(state.term), appended a membership at index \(new.index), \(fact)",
                question: question)
        }
        if last.index > state.commitIndex {
            throw violation(
                .twoChanges,
                "though it has committed only up to \(state.commitIndex), and the last one is at index \(last.index).",
                """
                If two changes are under way, a newer leader may take back one of them, or both: each alone has \
                quorums in common with the members before it, but the second with those before the first?
                """)
        }
        if logTerm(leader, state.commitIndex) != state.term {
            throw violation(
                .changedTooSoon,
                "but has committed nothing of its own term yet: its commit index is \(state.commitIndex).",
                """
                Another leader may have appended a membership that this one has never seen, and commit with it. What \
                must a leader have committed, and with whom, so that the other can't any more?
                """)
        }
        if !last.membership.voters.overlaps(new.membership.voters) {
            throw violation(
                .incoherentChange,
                "\(new.membership.voters.words). Some of these can decide without any that the last members need: "
                    + "\(last.membership.voters.words).",
                """
                As long as some go by the old members and some by the new ones, both could elect a leader. Is there a \
                set of servers that is a quorum of the old, while all others are one of the new?
                """)
        }
    }

    // MARK: - Electorate

    /// The memberships by which a server may have decided in the step that is over: it may have appended the last one
    /// after that.
    private func voters(of server: Int) -> [Voters] {
        guard let sight = see(server) else { return [first.voters] }
        do throws(LabFailure) { try note(sight, of: server) } catch { world.violate(error) }
        let last = lastChange(in: sight, of: server)
        guard let last, last.step == world.simulator.steps, sight.state.role == .leader else {
            return [last?.entry.membership.voters ?? first.voters]
        }
        let before = changes.last { $0.entry.index < last.entry.index && $0.isCommitted }
        return [last.entry.membership.voters, before?.entry.membership.voters ?? first.voters]
    }

    package func isQuorum(for server: Int, _ condition: (_ server: Int) -> Bool) -> Bool {
        voters(of: server).contains { $0.canDecide(condition) }
    }

    package func hasVote(_ voter: Int, for server: Int) -> Bool { voters(of: server)[0].contains(voter) }

    package func quorum(for server: Int) -> String { voters(of: server)[0].words }
}
