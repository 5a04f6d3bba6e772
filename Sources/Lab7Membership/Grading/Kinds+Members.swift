import Harness

extension LabFailure.Kind {
    /// A server does not use the last membership in its log.
    public static let wrongMembership = Self(rawValue: "wrongMembership", severity: .safety)
    /// A leader appended a membership before the previous one was committed.
    public static let twoChanges = Self(rawValue: "twoChanges", severity: .safety)
    /// A leader appended a membership before it had committed an entry of its own term.
    public static let changedTooSoon = Self(rawValue: "changedTooSoon", severity: .safety)
    /// A leader appended a membership that has a quorum disjoint from a quorum of the previous one.
    public static let incoherentChange = Self(rawValue: "incoherentChange", severity: .safety)
    /// A learner or a removed server started an election.
    public static let candidateWithoutVote = Self(rawValue: "candidateWithoutVote", severity: .convention)
    /// A leader kept sending requests to a server that is not a member.
    public static let outsiderDisturbed = Self(rawValue: "outsiderDisturbed", severity: .efficiency)
    /// A leader refused a valid proposal, or returned an index that is not that of the new entry.
    public static let wrongProposalAnswer = Self(rawValue: "wrongProposalAnswer")
    /// A leader accepted an outdated proposal, which undid a change that the caller had not seen.
    public static let changeOverwritten = Self(rawValue: "changeOverwritten", severity: .safety)
    /// A leader gave a vote to a server that lacks too many entries, or refused one that is close enough.
    public static let lagMisjudged = Self(rawValue: "lagMisjudged", severity: .convention)
    /// A leader correctly refused a proposal, but did not give the first reason that applies.
    public static let wrongRefusalReason = Self(rawValue: "wrongRefusalReason", severity: .convention)
    /// A leader that is losing its vote refused commands while it still led.
    public static let refusedWhileLeaving = Self(rawValue: "refusedWhileLeaving", severity: .convention)
    /// A leader with a quorum never returned a read index.
    public static let noReadIndex = Self(rawValue: "noReadIndex")
    /// A leader returned a read index without confirming its leadership, or returned one that is too low.
    public static let wrongReadIndex = Self(rawValue: "wrongReadIndex", severity: .safety)
    /// The cluster did not reach the requested membership, or did not stop there.
    public static let goalNotReached = Self(rawValue: "goalNotReached")
}
