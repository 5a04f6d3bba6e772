import KitSupport
import LabKit
import SimulatedWorld
import Simulation

/// Passes each event on a server to the invariants that observe it.
package final class SafetyMonitor {
    package let cluster: ClusterView
    // The invariants by the events that they observe, in the order in which they are checked.
    let startRules: [any StartRule]
    let requestRules: [any RequestRule]
    let replyRules: [any ReplyRule]
    let changeRules: [any ChangeRule]
    /// The change rules that are not only about elections. Most changes are new entries and commits.
    private let logRules: [any ChangeRule]
    let waitingRules: [any WaitingRule]
    let submissionRules: [any SubmissionRule]
    let applyRules: [any ApplyRule]
    /// Nil if the solution is not expected to survive crashes yet. It is not a `Rule`, because it also decides when to
    /// restart a copy of a server.
    private var durability: Durability?
    private let electionTimeout: ElectionTimeout
    private let falseLeader: FalseLeader
    private let acknowledgedCommands: AcknowledgedCommands = AcknowledgedCommands()
    // These three correct what a server reports before the rules see it.
    var refusedVotes: RefusedVotes
    private var keptVotes: KeptVotes = KeptVotes()
    private var highestCommitIndex: HighestCommitIndex = HighestCommitIndex()
    /// Receives minor violations, so that the other invariants are still checked. If it is nil, they are thrown.
    var didSlip: ((LabFailure) -> Void)?
    /// Receives the violations that `Durability` suspects. If it is nil, they are thrown.
    var didSuspect: ((LabFailure) -> Void)?
    private let checks: SafetyChecks

    init(names: [String], stage: Stage, checks: SafetyChecks = .all) {
        self.checks = checks
        cluster = ClusterView(names: names)
        refusedVotes = RefusedVotes(size: names.count)
        cluster.reliesOnLogMatching = checks == .all
        // The lists are written out, because building them with dynamic casts would take a quarter of a short test.
        let termExchange = TermExchange(size: names.count)
        let followsLeader = FollowsLeader()
        let stateMachineSafety = StateMachineSafety()
        let roleTransitions = RoleTransitions(size: names.count)
        electionTimeout = ElectionTimeout(size: names.count)
        falseLeader = FalseLeader(size: names.count)
        startRules = [electionTimeout]
        // False leaders come first, so that a server that follows one is not blamed.
        requestRules = [falseLeader, followsLeader, electionTimeout]
        replyRules = [termExchange, roleTransitions, electionTimeout]
        changeRules = [
            SnapshotRule(), OneVotePerTerm(), VotesAreAsked(), ElectionRestriction(), LeaderVotesQuorum(),
            ElectionSafety(), LeaderAppendOnly(), MonotonicCommitIndex(), EntriesOfTheLeader(), MonotonicTerms(),
            ConsecutiveTerms(), LogMatching(), CommitRule(), stateMachineSafety, LeaderCompleteness(), roleTransitions,
            electionTimeout, termExchange,
        ]
        logRules = changeRules.filter { !type(of: $0).isAboutElections }
        waitingRules = [termExchange, followsLeader, stateMachineSafety]
        submissionRules = [acknowledgedCommands]
        applyRules = [stateMachineSafety, acknowledgedCommands]
        durability = stage >= .persistence ? Durability(size: names.count) : nil
    }

    func follow(_ electorate: any Electorate) { cluster.electorate = electorate }

    /// A server has lost its disk, and counts as a new server from now on.
    func forget(_ server: Int) {
        cluster.forget(server)
        durability?.forget(server)
    }

    /// The sources of all of Raft's invariants.
    @_optimize(none)
    static var sources: [Source] {
        SafetyMonitor(names: [], stage: .persistence).rules.flatMap { type(of: $0).sources } + Durability.sources
            + StateOutsideDisk.sources + HighestCommitIndex.sources
    }

    /// All invariants, without duplicates.
    @_optimize(none)
    var rules: [any Rule] {
        var seen: Set<ObjectIdentifier> = []
        let lists: [[any Rule]] = [
            startRules, requestRules, replyRules, changeRules, waitingRules, submissionRules, applyRules,
        ]
        return lists.joined().filter { seen.insert(ObjectIdentifier($0)).inserted }
    }

    /// Whether checks continue after a crash. A server that saves nothing would violate every invariant.
    var followsCrashes: Bool { durability != nil }

    /// Whether a server has kept its `votedFor` in a newer term.
    package var keepsVotes: Bool { keptVotes.keepsVotes }

    /// The server that last did so.
    package var keeperOfVote: Int? { keptVotes.keeper }

    /// Whether `look` would have nothing to do after a step that handled no request. That is true of most steps.
    func isIdle(_ server: Int, in state: RaftState) -> Bool { !keepsVotes && !needsCheck(server, in: state) }

    private func needsCheck(_ server: Int, in state: RaftState) -> Bool {
        state != cluster.servers[server].state || waitingRules.contains { $0.waits(for: server) }
    }

    /// Checks a server's state after a step, and throws the first violation.
    /// - Parameter request: the request that the server began to handle in this step, if any.
    func look(
        at server: Int, _ state: RaftState, isRestart: Bool = false, time: VirtualTime,
        handling request: Request? = nil, logTerm: (Int) -> Int?
    ) throws(LabFailure) {
        var state = state
        refusedVotes.correct(&state, of: server, after: cluster.servers[server].state)
        let vote = keptVotes.correct(&state, of: server, isRestart: isRestart, sender: request?.sender, in: cluster)
        if keepsVotes { electionTimeout.seesVotes = false }
        let commit = highestCommitIndex.correct(&state, of: server, isRestart: isRestart, in: cluster)
        try checkInvariants(about: server, state, isRestart: isRestart, time: time, handling: request, logTerm: logTerm)
        if let vote { try raise(vote.naming(request, to: server, isRestart: false, in: cluster)) }
        if let commit { try raise(commit.naming(request, to: server, isRestart: false, in: cluster)) }
    }

    /// Reports a minor violation, and throws a more serious one unless its check is disabled.
    private func raise(_ failure: LabFailure) throws(LabFailure) {
        guard failure.severity.isSlip, let didSlip else { return try checks.raise(failure) }
        didSlip(failure)
    }

    private func checkInvariants(
        about server: Int, _ state: RaftState, isRestart: Bool, time: VirtualTime, handling request: Request?,
        logTerm: (Int) -> Int?
    ) throws(LabFailure) {
        guard isRestart || needsCheck(server, in: state) else {
            if let request { try didHandle(request, at: server, nil, time: time) }
            return
        }
        guard (0...Self.longestLog).contains(state.lastIndex) else {
            throw LabFailure(
                .misuse, nodes: [server], term: state.term, index: state.lastIndex,
                message: """
                    \(cluster.name(server))'s \(word: .inspect) reports \(state.lastIndex) as the index of its last \
                    entry.
                    """,
                question: "The first entry has index 1.\(askIfReported: "0 as lastIndex for an empty log")")
        }
        if isRestart, followsCrashes {
            try checkRestart(of: server, state, isTrial: false, logTerm: logTerm)
            cluster.takeBackVotes(
                of: server, since: state.votedFor == nil ? state.term : cluster.term(after: state.term))
        }
        try checkLogEnd(of: server, state, logTerm)
        let change = cluster.look(at: server, state, isRestart: isRestart, time: time, logTerm: logTerm)
        if let request { try didHandle(request, at: server, change, time: time) }
        if let change { try didChange(change, handling: request) }
        for rule in waitingRules {
            do { try rule.didInspect(at: server, isRestart: isRestart, time: time, in: cluster) } catch {
                try raise(error)
            }
        }
    }

    private func didHandle(
        _ request: Request, at server: Int, _ change: Change?, time: VirtualTime
    ) throws(LabFailure) {
        cluster.learn(request, at: server, change)
        for rule in requestRules {
            do { try rule.didHandle(request, at: server, change, time: time, in: cluster) } catch {
                try checks.raise(error)
            }
        }
    }

    private func didChange(_ change: Change, handling request: Request?) throws(LabFailure) {
        durability?.didChange(change, in: cluster)
        for rule in change.concernsElections ? changeRules : logRules {
            do {
                try rule.didChange(change, in: cluster)
            } catch {
                try raise(error.naming(request, to: change.server, isRestart: change.isRestart, in: cluster))
            }
        }
    }

    /// `inspect()` and `logTerm(at:)` must agree on where the log ends.
    private func checkLogEnd(of server: Int, _ state: RaftState, _ logTerm: (Int) -> Int?) throws(LabFailure) {
        let last = cluster.servers[server].state
        guard state.lastIndex != last.lastIndex || state.lastTerm != last.lastTerm else { return }
        let term = state.lastIndex == 0 ? 0 : logTerm(state.lastIndex)
        guard term != state.lastTerm else { return }
        guard state.lastIndex >= state.snapshotIndex else {
            throw LabFailure(
                .misuse, nodes: [server], term: state.term, index: state.snapshotIndex,
                message: """
                    \(cluster.name(server))'s log ends at index \(state.lastIndex), before its snapshot, which ends at \
                    index \(state.snapshotIndex).
                    """,
                question: """
                    Is the log trimmed before it is saved with a snapshot? Does its last index count the entries that \
                    the snapshot has replaced?
                    """)
        }
        throw LabFailure(
            .misuse, nodes: [server], term: state.term, index: state.lastIndex,
            message: """
                \(cluster.name(server))'s \(word: .inspect) reports \(state.lastTerm) as the term of its last entry, \
                at index \(state.lastIndex), but its logTerm(at: \(state.lastIndex)) is \
                \(term.map { "\($0)" } ?? "nil"). The graders rely on both, so both must report the server's own log.
                """,
            question: "Do inspect() and logTerm(at:) read the same log, with the same first index?")
    }

    func serverDidStart(_ server: Int, time: VirtualTime) {
        cluster.noteStart(of: server)
        for rule in startRules { rule.didStart(server, time: time) }
    }

    /// No run produces a longer log, so a greater index is a mistake in `inspect()`.
    private static let longestLog = 10_000_000

    func replyDidArrive(at server: Int, from other: Int, term: Int, asked: VirtualTime) {
        for rule in replyRules {
            rule.didReceiveReply(server, from: other, term: term, asked: asked, in: cluster)
        }
    }

    /// A server sends a request. The step has not ended yet.
    func willSend(_ request: LeavingMessage, from server: Int) {
        let state = cluster.servers[server].state
        if state.role == .leader { falseLeader.leader(server, of: state.term, didSend: request) }
    }

    /// A server sends a reply. The step has not ended yet.
    func didAnswer(_ server: Int, time: VirtualTime) { cluster.noteAnswer(of: server, time: time) }

    /// A message has left a server, whose state has just been checked.
    package func didSend(_ message: LeavingMessage, from server: Int) {
        durability?.didSend(message, from: server, in: cluster)
        if !message.isReply { cluster.noteRequest(of: server) }
    }

    /// A server has begun to handle a request, and hasn't answered in the same step.
    func didDeferReply(_ server: Int, since step: Int) {
        durability?.didDeferReply(server, since: step, in: cluster)
    }

    /// A server has lost power in the middle of a step.
    /// - Parameter state: the state that it would have had at the end of that step.
    func powerDidFail(on server: Int, _ state: RaftState, logTerm: (Int) -> Int?) {
        // Messages that the server sent in that step before the save may still arrive.
        cluster.noteUnseenTerms(of: server, from: cluster.servers[server].state, through: state.term)
        if state.role == .leader { cluster.noteLeader(server, inTerm: state.term) }
        cluster.notePowerFailure(of: server, in: state.term)
        durability?.powerDidFail(on: server, state, in: cluster, logTerm: logTerm)
    }

    /// Whether to restart a copy of the server from its disk now.
    func isTrialDue(for server: Int, chance: (Double) -> Bool) -> Bool {
        durability?.isTrialDue(for: server, in: cluster, chance: chance) ?? false
    }

    /// Compares the state of a restarted copy with the state that the server has revealed in messages.
    func checkTrial(of server: Int, _ restored: RaftState, logTerm: (Int) -> Int?) throws(LabFailure) {
        try checkRestart(of: server, restored, isTrial: true, logTerm: logTerm)
    }

    /// See `Durability.unsavedTerm`.
    func unsavedTerm(of server: Int, _ restored: RaftState) -> LabFailure? {
        durability?.unsavedTerm(of: server, restored, in: cluster)
    }

    private func checkRestart(
        of server: Int, _ restored: RaftState, isTrial: Bool, logTerm: (Int) -> Int?
    ) throws(LabFailure) {
        do {
            try durability?.check(server, restored, isTrial: isTrial, in: cluster, logTerm: logTerm)
        } catch {
            guard let didSuspect else { return try checks.raise(error) }
            didSuspect(error)
        }
    }

    /// The term of a committed entry that a leader appended for itself; nil if the entry is a command.
    /// - Parameter term: the term of a later entry, which is used for an entry that was appended in the current step.
    package func termOfOwnEntry(at index: Int, on server: Int, before term: Int) -> Int? {
        let committed = cluster.committed.indices.contains(index - 1) ? cluster.committed[index - 1].term : nil
        let own = committed ?? cluster.term(at: index, on: server) ?? term
        return cluster.electorate != nil || acknowledgedCommands.isPromised(index: index, term: own) ? nil : own
    }

    /// Whether a committed entry is a no-op, or was committed in a later term than its own. A scenario that expects no
    /// commit must allow these cases, which the invariants have already checked.
    package func isCommittedUnasked(_ index: Int) -> Bool {
        guard cluster.committed.indices.contains(index - 1) else { return false }
        let entry = cluster.committed[index - 1]
        return entry.inTerm > entry.term || termOfOwnEntry(at: index, on: entry.server, before: entry.term) != nil
    }

    func didSubmit(_ command: [UInt8], to server: Int, _ submission: Submission) throws(LabFailure) {
        for rule in submissionRules { try rule.didSubmit(command, to: server, submission, in: cluster) }
    }

    /// A server has applied a command. Its commit index is checked when the step has ended.
    func didApply(_ command: [UInt8], index: Int, term: Int, by server: Int) throws(LabFailure) {
        for rule in applyRules {
            do {
                try rule.didApply(command, index: index, term: term, by: server, in: cluster)
            } catch {
                try raise(error)
            }
        }
    }
}

extension LabFailure {
    /// Adds the likely cause: the request that the server was handling, whose sender may be at fault, or its restart.
    @_optimize(none)
    fileprivate func naming(
        _ request: Request?, to server: Int, isRestart: Bool, in cluster: ClusterView
    ) -> LabFailure {
        var failure = self
        if let request {
            let receiver = cluster.name(server)
            let sender = cluster.name(request.sender)
            failure.message += " \(receiver) was handling \(request.method.name) from \(sender)."
            failure.nodes = (nodes + [request.sender]).uniqued()
        }
        if isRestart {
            failure.message += " \(cluster.name(server)) has just restarted, and restored this state from its disk."
            // The commit index is not persistent, so keep the invariant's original advice.
            if kind == .commitBelowSnapshot { return failure }
            failure.question = """
                Does \(word: .restore) restore exactly what was saved? Are the term, the vote and the log saved in one \
                call, before any message that depends on them?
                """
        }
        return failure
    }
}
