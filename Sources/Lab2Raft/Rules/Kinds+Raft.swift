import SimulatedWorld

extension LabFailure.Kind {
    /// Two leaders in one term (Election Safety, section 5.2 of the Raft paper).
    ///
    /// Sound because both servers reported that they led that term, and any two quorums share a voter.
    public static let twoLeaders = Self(harm: "twoLeaders")
    /// No leader was elected, although a majority could communicate.
    public static let noLeader = Self(rawValue: "noLeader")
    /// A server leads although it cannot have won an election.
    ///
    /// Sound because the graded tests leave this judgement to the invariants. It is raised only in a scenario without
    /// invariants, where the scenario states that no quorum could have elected the server.
    public static let unexpectedLeader = Self(precursor: "unexpectedLeader")
    /// A leader that was properly elected is slow to step down for its successor.
    public static let staleLeader = Self(rawValue: "staleLeader", severity: .convention)
    /// Election timeouts are always the same, too long, or longer after a defeat (section 5.2).
    public static let unsuitableTimeout = Self(rawValue: "unsuitableTimeout", severity: .convention)
    /// A server refused a vote that Figure 2 grants.
    public static let voteRefused = Self(rawValue: "voteRefused", severity: .convention)
    /// Connected servers disagree on the term.
    public static let termsDisagree = Self(rawValue: "termsDisagree")
    /// The term changed though nothing failed.
    public static let unstableTerm = Self(rawValue: "unstableTerm", severity: .convention)
    /// A command was not committed in time.
    public static let noAgreement = Self(rawValue: "noAgreement")
    /// `start` promised an index and a term that the command did not get.
    ///
    /// Sound because it compares what `start` returned with what was applied: one index and term held two commands, or
    /// a command had another place than was promised. An entry that no `start` returned is only `extraEntry`.
    public static let wrongSubmission = Self(harm: "wrongSubmission")
    /// A leader's `start` refused a command.
    public static let commandRefused = Self(rawValue: "commandRefused")
    /// The log holds an entry that is no client's command, such as a new leader's no-op.
    public static let extraEntry = Self(rawValue: "extraEntry", severity: .convention)
    /// An entry was committed although no majority can have stored it.
    ///
    /// Sound because the scenario kept the entry's own leader from reaching a quorum, or even half of a fixed cluster,
    /// and a commit by a later leader is exempt. In Lab 4A, a configuration changed in a way that no request in
    /// progress can explain.
    public static let unexpectedCommit = Self(precursor: "unexpectedCommit")
    /// Two servers applied different commands at one index (State Machine Safety, section 5.4.3).
    ///
    /// Sound because it compares the bytes that two calls of `apply` delivered for the same index.
    public static let applyMismatch = Self(harm: "applyMismatch")
    /// Two servers count different entries as committed at one index (State Machine Safety, section 5.4.3).
    ///
    /// Sound because it compares the terms that two servers reported for an index up to which both had committed.
    public static let commitMismatch = Self(harm: "commitMismatch")
    /// A server applied an entry beyond its commit index (section 5.3).
    ///
    /// Sound because the commit index is read after the step that applied the entry, and the highest one since the
    /// server started counts.
    public static let appliedUncommitted = Self(precursor: "appliedUncommitted")
    /// A leader changed entries of its own log (Leader Append-Only, section 5.3).
    ///
    /// Sound because the server led the same term before and after the step, so it led throughout, and a leader only
    /// appends entries of its term.
    public static let leaderRewroteLog = Self(precursor: "leaderRewroteLog")
    /// A server accepted an entry that the leader of the term does not have (section 5.3).
    ///
    /// Sound because every leader of a term that the step passed through is considered, including one that may have led
    /// unseen. A leader's log only grows, and one that has crashed or was deposed counts as having the entry. A
    /// former leader may remove the entries at the end of its log that it appended itself and did not commit.
    public static let foreignEntry = Self(precursor: "foreignEntry")
    /// Logs with a common entry differ before it (Log Matching, section 5.3).
    ///
    /// Sound because an index and a term identify an entry and all before it. A removal counts only if every leader
    /// that can have caused it still leads and has that very entry.
    public static let logMismatch = Self(precursor: "logMismatch")
    /// A leader lacks a committed entry (Leader Completeness, section 5.4).
    ///
    /// Sound because a server reported the entry as committed in an earlier term, and a leader never removes entries
    /// from its log.
    public static let incompleteLeader = Self(harm: "incompleteLeader")
    /// A term decreased, over time or along a log (section 5.1).
    ///
    /// Sound because both terms were reported without a crash in between, or within one log. A term that a crash
    /// takes back does not count.
    public static let termWentBack = Self(precursor: "termWentBack")
    /// A term was skipped, or a new server did not start in term 0 (section 5.2).
    public static let termSkipped = Self(rawValue: "termSkipped", severity: .convention)
    /// A candidate did not follow the leader of its term (section 5.2).
    public static let leaderNotFollowed = Self(rawValue: "leaderNotFollowed", severity: .convention)
    /// A server did not adopt the newer term in a reply (section 5.1).
    public static let termIgnored = Self(rawValue: "termIgnored", severity: .convention)
    /// A commit index points past the log, or covers an entry that was removed (section 5.3).
    ///
    /// Sound because the server itself reported both the commit index and the log that no longer reaches it or no
    /// longer has the entry.
    public static let commitWentBack = Self(precursor: "commitWentBack")
    /// A commit index decreased, while the committed entries stayed in the log (Figure 2).
    public static let commitIndexDecreased = Self(rawValue: "commitIndexDecreased", severity: .convention)
    /// A server voted for two candidates in one term, or forgot a vote (section 5.2).
    ///
    /// Sound because the server reported both values of `votedFor` for the same term. A vote that a crash took back, a
    /// vote left over from an older term and a note of the elected leader do not count. Neither does a follower's vote
    /// for a candidate that has lost: itself if it never led the term, or any server but the term's leader. A
    /// server that restarts as a follower with a vote for itself only abstains.
    public static let votedTwice = Self(precursor: "votedTwice")
    /// A server voted for a server that was not a candidate in that term, or kept an older vote (section 5.2).
    public static let voteNotAskedFor = Self(rawValue: "voteNotAskedFor", severity: .convention)
    /// A leader stepped down within its term, although a majority was replying (section 5.1, Figure 4).
    public static let leaderSteppedDown = Self(rawValue: "leaderSteppedDown", severity: .convention)
    /// A candidate gave up without a reason (section 5.2, Figure 4).
    public static let candidacyGivenUp = Self(rawValue: "candidacyGivenUp", severity: .convention)
    /// An election started before the election timeout had elapsed (section 5.2).
    public static let electionTooSoon = Self(rawValue: "electionTooSoon", severity: .convention)
    /// A candidate became leader without the votes of a majority (section 5.2).
    ///
    /// Sound because every vote that was reported counts, and so does every vote that a server may have granted and
    /// left behind within one step. A step that may hide a membership is exempt.
    public static let unelectedLeader = Self(precursor: "unelectedLeader")
    /// A server voted for a candidate whose log is less up-to-date than its own (section 5.4.1).
    ///
    /// Sound because it compares the most up-to-date log that the candidate can have announced with the part of the
    /// voter's log that the step did not change. A newer no-op that the candidate had saved counts, even if
    /// `inspect()` leaves it out.
    public static let votedForOutdated = Self(precursor: "votedForOutdated")
    /// A leader committed an entry that no majority stores (section 5.3).
    ///
    /// Sound because it counts the copies that the servers hold, which include all that they can have confirmed. An
    /// index that was committed before, and a step that may hide a membership, are exempt. So is half of an even number
    /// of fixed members, because every election needs one of them.
    public static let committedTooEarly = Self(precursor: "committedTooEarly")
    /// A leader committed an entry of an older term that a later leader could still overwrite (section 5.4.2, Figure
    /// 8).
    ///
    /// Sound because it names a server that lacks the entry, and whose log would win it the votes of a quorum. No such
    /// server exists if every server stores the entry. A no-op of the leader's term that a quorum has saved counts,
    /// even if `inspect()` leaves it out.
    public static let committedOldTerm = Self(precursor: "committedOldTerm")
    /// A snapshot does not match its index or term (section 7).
    ///
    /// Sound because the service's bytes name the index at which they were made, and only a restart from the disk
    /// decides which log they were saved with. That log may keep entries that the snapshot covers.
    public static let wrongSnapshot = Self(harm: "wrongSnapshot")
    /// A server sent a leader's request in a term that it does not lead (section 5.2).
    ///
    /// Sound because the request is an AppendEntries that differs only in its term from the only request that its
    /// sender sent as the leader, so it is a heartbeat. Any other suspicious request is a hint.
    public static let falseLeader = Self(precursor: "falseLeader")
    /// A server skipped or repeated an index.
    ///
    /// Sound because it sees every call of `apply`, whose contract demands one call at a time and each command once, in
    /// order. A server may skip the entries that leaders appended for themselves.
    public static let applyOrder = Self(harm: "applyOrder")
    /// A command that had been applied is gone.
    ///
    /// Sound because the command had been applied, or accepted by a leader that committed its index in the same term.
    /// In Lab 4A, the request had returned, and the contract demands that it takes effect before that.
    public static let lostCommand = Self(harm: "lostCommand")
}
