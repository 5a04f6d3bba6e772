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
    /// Sound because this is raised only when the invariants are off, and the scenario asserts that no quorum could
    /// have elected the server. Graded tests use the invariants instead.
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
    /// Sound because the checker compares what `start` returned with what was applied: one index and term held two
    /// commands, or a command got another index or term. An entry that no `start` returned is only `extraEntry`.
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
    /// Sound because the checker compares the bytes that two calls of `apply` delivered for the same index.
    public static let applyMismatch = Self(harm: "applyMismatch")
    /// Two servers count different entries as committed at one index (State Machine Safety, section 5.4.3).
    ///
    /// Sound because both servers reported the index as committed, and reported different terms for it.
    public static let commitMismatch = Self(harm: "commitMismatch")
    /// A server applied an entry beyond its commit index (section 5.3).
    ///
    /// Sound because the checker uses the server's highest commit index since it started, including the one at the end
    /// of the step that applied the entry.
    public static let appliedUncommitted = Self(precursor: "appliedUncommitted")
    /// A leader changed entries of its own log (Leader Append-Only, section 5.3).
    ///
    /// Sound because the server led the same term before and after the step, so it led throughout, and a leader only
    /// appends entries of its term.
    public static let leaderRewroteLog = Self(precursor: "leaderRewroteLog")
    /// A server accepted an entry that the leader of the term does not have (section 5.3).
    ///
    /// Sound because the checker considers every possible leader of every term that the step passed through. A current
    /// leader's log only grows, and a crashed or deposed leader is assumed to have had the entry. A former leader is
    /// allowed to truncate its own uncommitted entries.
    public static let foreignEntry = Self(precursor: "foreignEntry")
    /// Logs with a common entry differ before it (Log Matching, section 5.3).
    ///
    /// Sound because an index and a term identify an entry and all before it. Removing an entry is reported only if
    /// every leader that could have requested the removal still leads and still has the entry.
    public static let logMismatch = Self(precursor: "logMismatch")
    /// A leader lacks a committed entry (Leader Completeness, section 5.4).
    ///
    /// Sound because a server reported the entry as committed in an earlier term, and a leader never removes entries
    /// from its log.
    public static let incompleteLeader = Self(harm: "incompleteLeader")
    /// A term decreased, over time or along a log (section 5.1).
    ///
    /// Sound because both terms were reported without a crash in between, or within one log. A term that is lost in a
    /// crash does not count.
    public static let termWentBack = Self(precursor: "termWentBack")
    /// A server sent a message in a term that it had not saved (Figure 2).
    package static let termNotSaved: Self = Self(rawValue: "termNotSaved", severity: .convention)
    /// A term was skipped, or a new server did not start in term 0 (section 5.2).
    public static let termSkipped = Self(rawValue: "termSkipped", severity: .convention)
    /// A candidate did not follow the leader of its term (section 5.2).
    public static let leaderNotFollowed = Self(rawValue: "leaderNotFollowed", severity: .convention)
    /// A server did not adopt the newer term in a reply (section 5.1).
    public static let termIgnored = Self(rawValue: "termIgnored", severity: .convention)
    /// A commit index points past the log, or covers an entry that was removed (section 5.3).
    ///
    /// Sound because the server itself reported the index as committed, and also reported a log without that entry.
    public static let commitWentBack = Self(precursor: "commitWentBack")
    /// A commit index decreased, while the committed entries stayed in the log (Figure 2).
    public static let commitIndexDecreased = Self(rawValue: "commitIndexDecreased", severity: .convention)
    /// A server voted for two candidates in one term, or forgot a vote (section 5.2).
    ///
    /// Sound because the server reported both values of `votedFor` for the same term. These cases are exempt: a vote
    /// lost in a crash, a vote left over from an older term, setting `votedFor` to the elected leader, and a follower
    /// withdrawing its vote for a defeated candidate (itself, or a rival of the term's leader). A server may also
    /// abstain by restarting as a follower with a vote for itself.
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
    /// Sound because the checker counts every reported vote, and every vote that could have been granted unobserved
    /// between two inspections. It also counts the candidate, unless that has voted for another. It skips a step
    /// that may contain an unobserved membership change.
    public static let unelectedLeader = Self(precursor: "unelectedLeader")
    /// A server voted for a candidate whose log is less up-to-date than its own (section 5.4.1).
    ///
    /// Sound because the checker compares the candidate's most up-to-date log during its candidacy with the part of the
    /// voter's log that the step did not change. A newer no-op that the candidate had saved counts, even if `inspect()`
    /// leaves it out.
    public static let votedForOutdated = Self(precursor: "votedForOutdated")
    /// A leader committed an entry that no majority stores (section 5.3).
    ///
    /// Sound because the checker counts every stored copy, acknowledged or not. It skips an index that was already
    /// committed, and a step that may contain an unobserved membership change. It accepts exactly half of a fixed
    /// cluster, because that intersects every majority.
    public static let committedTooEarly = Self(precursor: "committedTooEarly")
    /// A leader committed an entry of an older term that a later leader could still overwrite (section 5.4.2, Figure
    /// 8).
    ///
    /// Sound because the checker has found a server that lacks the entry and could still win an election. A no-op of
    /// the leader's term that a quorum has saved makes the commit valid, even if `inspect()` leaves it out.
    public static let committedOldTerm = Self(precursor: "committedOldTerm")
    /// A snapshot does not match its index or term (section 7).
    ///
    /// Sound because each snapshot contains the index at which it was taken, and the checker reads the saved log by
    /// restarting the server from its disk. That log may keep entries that the snapshot covers.
    public static let wrongSnapshot = Self(harm: "wrongSnapshot")
    /// A server sent a leader's request in a term that it does not lead (section 5.2).
    ///
    /// Sound because the request is certainly a heartbeat: the sender repeated one identical AppendEntries while it
    /// led, and this request differs from that only in the term. Other suspicious requests produce only a hint.
    public static let falseLeader = Self(precursor: "falseLeader")
    /// A server skipped or repeated an index.
    ///
    /// Sound because the checker sees every call of `apply`, whose contract requires one call at a time and each
    /// command once, in order. A server may skip leaders' no-ops.
    public static let applyOrder = Self(harm: "applyOrder")
    /// A command that had been applied is gone.
    ///
    /// Sound because the command had been applied, or accepted by a leader that committed its index in the same term.
    /// In Lab 4A, the request had returned, and the contract demands that it takes effect before that.
    public static let lostCommand = Self(harm: "lostCommand")
}
