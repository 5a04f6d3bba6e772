import Harness

extension LabFailure.Kind {
    /// A server doesn't go by the last membership in its log.
    public static let wrongMembership = Self(rawValue: "wrongMembership", severity: .safety)
    /// A leader changed the members though the last change wasn't committed.
    public static let twoChanges = Self(rawValue: "twoChanges", severity: .safety)
    /// A leader changed the members before it had committed an entry of its own term.
    public static let changedTooSoon = Self(rawValue: "changedTooSoon", severity: .safety)
    /// A leader went to members that can decide without any server that the old ones need.
    public static let incoherentChange = Self(rawValue: "incoherentChange", severity: .safety)
    /// A learner, or somebody who was removed, stands for election.
    public static let candidateWithoutVote = Self(rawValue: "candidateWithoutVote", severity: .convention)
    /// A leader sent something to a server that doesn't take part, again and again.
    public static let outsiderDisturbed = Self(rawValue: "outsiderDisturbed", severity: .efficiency)
    /// A valid proposal was refused, or its answer names no new entry.
    public static let wrongProposalAnswer = Self(rawValue: "wrongProposalAnswer")
    /// A leader accepted a proposal that undoes a change which its sender had not seen.
    public static let changeOverwritten = Self(rawValue: "changeOverwritten", severity: .safety)
    /// A leader gave a vote to a server that lacks too many entries, or refused one that is close enough.
    public static let lagMisjudged = Self(rawValue: "lagMisjudged", severity: .convention)
    /// A proposal was rightly refused, but with another reason than the first that applies.
    public static let wrongRefusalReason = Self(rawValue: "wrongRefusalReason", severity: .convention)
    /// A leader that is losing its vote refused commands while it still led.
    public static let refusedWhileLeaving = Self(rawValue: "refusedWhileLeaving", severity: .convention)
    /// A leader with a quorum never let a get go on.
    public static let noReadIndex = Self(rawValue: "noReadIndex")
    /// A leader let a get go on though another may have been elected, or with too low an index.
    public static let wrongReadIndex = Self(rawValue: "wrongReadIndex", severity: .safety)
    /// A cluster didn't get the members that it was to have.
    public static let goalNotReached = Self(rawValue: "goalNotReached")
}
