import Harness

// The kinds of step that the rules are about.

/// A server has sent a request.
struct Sending {
    let request: PaperRequest
    let state: ServerState
    /// Whether it has been a candidate, or the leader, in the request's term. A request can leave late. Nil if no
    /// server has been seen in that role.
    let hasCampaigned, hasLed: Bool?
    /// A leader's commit index some heartbeats earlier.
    let earlierCommitIndex: Int
    /// Its term when it last saved anything.
    let savedTerm: Int

    func isLeaders(_ kind: PaperName) -> Bool { request.kind == kind && state.leads(request.term) }

    var scope: StepScope {
        var scope: StepScope =
            request.kind == .requestVote
            ? .election(in: request.term, state.term)
            : .log(of: state, including: [try? request[.prevLogIndex], try? request.end])
        scope.request = request
        return scope
    }
}

/// A server has handled a request, and nothing else.
struct Handling {
    let request: PaperRequest
    let sender: Int
    let before, after: ServerState
    /// Nil if the run ended first.
    let reply: MessageFields?
    let hasSaved, hasSavedSnapshot: Bool
    /// Whether a lease or a change of membership can be a reason to disregard candidates (section 6).
    let mayDisregardCandidates: Bool
    /// The highest index that any server has committed.
    let highestCommitIndex: Int
    /// The names of all servers.
    let names: [String]
    let stage: Stage

    /// Whether the request is of this kind, and not of an older term. An AppendEntries that brings a snapshot and an
    /// early chunk of a snapshot do not count.
    func isCurrent(_ kind: PaperName) -> Bool {
        request.kind == kind && request.term >= before.term
            && (kind == .installSnapshot ? request.fields.flag != false : after.snapshotIndex == before.snapshotIndex)
    }

    func scope(endingAt end: VirtualTime) -> StepScope {
        let changed: [Int?] = [before.firstIndex(notIn: after), after.firstIndex(notIn: before), try? request.end]
        let log: StepScope = .log(of: before, including: changed + [max(before.firstUncommitted, after.lastIndex)])
        return StepScope(
            terms: [request.term, after.term], entries: request.kind == .requestVote ? nil : log.entries, end: end)
    }

    /// Whether the server had already voted for the sender in the request's term.
    var isRepeatedVote: Bool { before.term == request.term && before.votedFor == sender }

    var isDisregarded: Bool {
        request.kind == .requestVote && mayDisregardCandidates && after.term == before.term && reply?.flag != true
    }

    /// The reply's `voteGranted` or `success`. Without a reply, new entries count as success.
    var isAccepted: Bool? {
        get throws {
            guard let reply else { return after.firstIndex(notIn: before) == nil ? nil : true }
            guard let flag = reply.flag else { throw request.kind == .requestVote ? PaperName.voteGranted : .success }
            return flag
        }
    }

    /// Whether the log held the entry at `prevLogIndex`; nil if the snapshot hides it.
    var isConsistent: Bool? { get throws { try before.holds(request[.prevLogIndex], term: request[.prevLogTerm]) } }

    /// The first entry of the log that has another term in the request.
    var conflict: Int? {
        get throws { try request.firstEntry(notIn: before).flatMap { $0.index <= before.lastIndex ? $0.index : nil } }
    }
}

/// A server has received the reply to a request of its current term. It need not act at once, so the rules are applied
/// again after each step, and report only what lasts.
struct Reaction {
    let request: PaperRequest
    let reply: MessageFields
    /// All that this peer has replied in the term.
    let peer: PeerReplies
    /// The servers that have granted their votes, if they make a majority with the candidate.
    let electors: [String]?
    /// The highest index that a majority has acknowledged.
    let majorityIndex: Int
    var state: ServerState
    var matchIndex: Int?
}

/// A leader has initialised or changed its `nextIndex` or `matchIndex` for a follower.
struct Bookkeeping {
    struct Indexes: Equatable { var next, match: Int? }

    let peer: String
    /// Nil at the start of the term.
    let old: Indexes?
    let new: Indexes
    let leader, follower: ServerState
    let lastIndexAtElection: Int
    /// The highest index that the follower has acknowledged in this term.
    let acknowledged: Int
    /// The terms of the requests whose replies have just arrived from the follower.
    let answeredTerms: [Int]
    /// The only such reply, if it rejects an AppendEntries.
    let rejection: (request: PaperRequest, reply: [UInt8])?
    let hasFixedMembers: Bool

    /// Whether the leader may have acted on a rejection that newer replies had overtaken.
    var mayFollowStaleRejection: Bool {
        guard let rejection else { return answeredTerms.count > 1 }
        guard let previous = try? rejection.request[.prevLogIndex] else { return true }
        return previous + 1 != old?.next || previous <= old?.match ?? 0
    }
}

/// The leader of a fixed membership has raised its commit index.
struct Commit {
    let leader: ServerState
    let followers: [ServerState]
    /// Where its log ended when it last saved anything.
    let savedIndex: Int
}

/// A server of a fixed membership has sent no request for some time, by its own clock.
struct Silence {
    /// The follower that a leader has not sent anything; nil if the server neither leads nor has a leader.
    let peer: String?
    let duration: Duration
    /// The requests that it has received meanwhile.
    let requests: Int
    /// Whether no reply has arrived from that follower since the last request to it.
    let awaitsReply: Bool
}

/// A server's snapshot has grown, or has been restored, and ends with an entry that it already had.
struct Compaction {
    let before, after: ServerState
    let isRestart: Bool
}

/// A server has restarted. Its last reply had revealed all of the persistent state with which it crashed.
struct Restart {
    let server: Int
    let before, after: ServerState

    var scope: StepScope {
        StepScope(
            terms: [before.term, after.term], entries: before.firstIndex(notIn: after).map { $0...before.lastIndex })
    }
}
