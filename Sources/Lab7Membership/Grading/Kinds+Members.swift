import Harness

extension LabFailure.Kind {
    /// A server does not use the last membership in its log.
    ///
    /// Sound because an index and a term identify an entry, so the graders know which logs hold each membership that a
    /// server has reported, and the interface requires a server to use the last one. Where a membership may have been
    /// appended or committed unobserved, the first report of it is believed.
    public static let wrongMembership = Self(precursor: "wrongMembership")
    /// A leader appended a membership before the previous one was committed.
    ///
    /// Sound because it compares the leader's previous membership with its commit index at the end of the step, which
    /// is at least what the leader knew when it appended the entry. Unless two changes of the voters are then in
    /// progress, it is only `wrongProposalAnswer`.
    public static let twoChanges = Self(precursor: "twoChanges")
    /// A leader appended a membership before it had committed an entry of its own term.
    ///
    /// Sound because the entry at the leader's commit index is still of an older term at the end of the step. An
    /// earlier leader may then have appended a different change, and the two changes can have disjoint quorums. If the
    /// voters stay the same, or the leader is a quorum by itself, the failure is only `wrongProposalAnswer`.
    public static let changedTooSoon = Self(precursor: "changedTooSoon")
    /// A leader appended a membership that has a quorum disjoint from a quorum of the previous one.
    ///
    /// Sound because the graders try every set of servers. They can miss an intermediate membership only if the leader
    /// alone was a quorum of it. With legal changes, every quorum just before and after that one contains the leader,
    /// so they still overlap.
    public static let incoherentChange = Self(precursor: "incoherentChange")
    /// A learner or a removed server started an election.
    public static let candidateWithoutVote = Self(rawValue: "candidateWithoutVote", severity: .convention)
    /// A leader kept sending requests to a server that is not a member.
    public static let outsiderDisturbed = Self(rawValue: "outsiderDisturbed", severity: .efficiency)
    /// A leader refused a valid proposal, accepted an invalid one, or returned another index than the new entry's.
    public static let wrongProposalAnswer = Self(rawValue: "wrongProposalAnswer")
    /// A leader accepted an outdated proposal, which undid a change that the caller had not seen.
    ///
    /// Sound because the leader's last membership is read immediately before the call, with no step in between, and the
    /// proposal names another.
    public static let changeOverwritten = Self(harm: "changeOverwritten")
    /// A leader promoted a server to voter although it lagged too far, or refused to promote one that had caught up.
    public static let lagMisjudged = Self(rawValue: "lagMisjudged", severity: .convention)
    /// A leader correctly refused a proposal, but did not give the first reason that applies.
    public static let wrongRefusalReason = Self(rawValue: "wrongRefusalReason", severity: .convention)
    /// A leader that is being removed from the voters refused commands before it stepped down.
    public static let refusedWhileLeaving = Self(rawValue: "refusedWhileLeaving", severity: .convention)
    /// A leader with a quorum never returned a read index.
    public static let noReadIndex = Self(rawValue: "noReadIndex")
    /// A leader returned a read index without confirming its leadership, or returned one that is too low.
    ///
    /// Sound because either a command beyond the index had been applied before the call, or the server was cut off from
    /// a quorum that had already committed a write under another leader.
    public static let wrongReadIndex = Self(harm: "wrongReadIndex")
    /// The cluster did not reach the requested membership, or did not stop there.
    public static let goalNotReached = Self(rawValue: "goalNotReached")
}
