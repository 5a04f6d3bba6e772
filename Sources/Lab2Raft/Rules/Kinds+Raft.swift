import SimulatedWorld

extension LabFailure.Kind {
    /// Two leaders in one term (Election Safety, section 5.2 of the Raft paper).
    public static let twoLeaders = Self(rawValue: "twoLeaders", severity: .safety)
    /// No leader was elected, although a majority could communicate.
    public static let noLeader = Self(rawValue: "noLeader")
    /// A server leads although it cannot have won an election.
    public static let unexpectedLeader = Self(rawValue: "unexpectedLeader", severity: .safety)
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
    public static let wrongSubmission = Self(rawValue: "wrongSubmission", severity: .safety)
    /// A leader's `start` refused a command.
    public static let commandRefused = Self(rawValue: "commandRefused")
    /// The log holds an entry that is no client's command, such as a new leader's no-op.
    public static let extraEntry = Self(rawValue: "extraEntry", severity: .convention)
    /// An entry was committed although no majority can have stored it.
    public static let unexpectedCommit = Self(rawValue: "unexpectedCommit", severity: .safety)
    /// Two servers applied different commands at one index (State Machine Safety, section 5.4.3).
    public static let applyMismatch = Self(rawValue: "applyMismatch", severity: .safety)
    /// Two servers count different entries as committed at one index (State Machine Safety, section 5.4.3).
    public static let commitMismatch = Self(rawValue: "commitMismatch", severity: .safety)
    /// A server applied an entry beyond its commit index (section 5.3).
    public static let appliedUncommitted = Self(rawValue: "appliedUncommitted", severity: .safety)
    /// A leader changed entries of its own log (Leader Append-Only, section 5.3).
    public static let leaderRewroteLog = Self(rawValue: "leaderRewroteLog", severity: .safety)
    /// A server accepted an entry that the leader of the term does not have (section 5.3).
    public static let foreignEntry = Self(rawValue: "foreignEntry", severity: .safety)
    /// Logs with a common entry differ before it (Log Matching, section 5.3).
    public static let logMismatch = Self(rawValue: "logMismatch", severity: .safety)
    /// A leader lacks a committed entry (Leader Completeness, section 5.4).
    public static let incompleteLeader = Self(rawValue: "incompleteLeader", severity: .safety)
    /// A term decreased, over time or along a log (section 5.1).
    public static let termWentBack = Self(rawValue: "termWentBack", severity: .safety)
    /// A term was skipped, or a new server did not start in term 0 (section 5.2).
    public static let termSkipped = Self(rawValue: "termSkipped", severity: .convention)
    /// A candidate did not follow the leader of its term (section 5.2).
    public static let leaderNotFollowed = Self(rawValue: "leaderNotFollowed", severity: .convention)
    /// A server did not adopt the newer term in a reply (section 5.1).
    public static let termIgnored = Self(rawValue: "termIgnored", severity: .convention)
    /// A commit index points past the log, or covers an entry that was removed (section 5.3).
    public static let commitWentBack = Self(rawValue: "commitWentBack", severity: .safety)
    /// A commit index decreased, while the committed entries stayed in the log (Figure 2).
    public static let commitIndexDecreased = Self(rawValue: "commitIndexDecreased", severity: .convention)
    /// A server voted for two candidates in one term, or forgot a vote (section 5.2).
    public static let votedTwice = Self(rawValue: "votedTwice", severity: .safety)
    /// A server voted for a server that was not a candidate in that term, or kept an older vote (section 5.2).
    public static let voteNotAskedFor = Self(rawValue: "voteNotAskedFor", severity: .convention)
    /// A leader stepped down within its term, although a majority was replying (section 5.1, Figure 4).
    public static let leaderSteppedDown = Self(rawValue: "leaderSteppedDown", severity: .convention)
    /// A candidate gave up without a reason (section 5.2, Figure 4).
    public static let candidacyGivenUp = Self(rawValue: "candidacyGivenUp", severity: .convention)
    /// An election started before the election timeout had elapsed (section 5.2).
    public static let electionTooSoon = Self(rawValue: "electionTooSoon", severity: .convention)
    /// A candidate became leader without the votes of a majority (section 5.2).
    public static let unelectedLeader = Self(rawValue: "unelectedLeader", severity: .safety)
    /// A server voted for a candidate whose log is less up-to-date than its own (section 5.4.1).
    public static let votedForOutdated = Self(rawValue: "votedForOutdated", severity: .safety)
    /// A leader committed an entry that no majority stores (section 5.3).
    public static let committedTooEarly = Self(rawValue: "committedTooEarly", severity: .safety)
    /// A leader committed an entry of an older term by counting its copies (section 5.4.2, Figure 8).
    public static let committedOldTerm = Self(rawValue: "committedOldTerm", severity: .safety)
    /// A snapshot does not match its index or term (section 7).
    public static let wrongSnapshot = Self(rawValue: "wrongSnapshot", severity: .safety)
    /// A server sent a leader's request in a term that it does not lead (section 5.2).
    public static let falseLeader = Self(rawValue: "falseLeader", severity: .safety)
    /// A server skipped or repeated an index.
    public static let applyOrder = Self(rawValue: "applyOrder", severity: .safety)
    /// A command that had been applied is gone.
    public static let lostCommand = Self(rawValue: "lostCommand", severity: .safety)
}
