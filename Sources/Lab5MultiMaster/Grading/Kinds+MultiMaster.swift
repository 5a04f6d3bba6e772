import Harness

extension LabFailure.Kind {
    /// A slot was decided, and another value was accepted or decided there (rules 3 and 5).
    public static let slotDecidedTwice = Self(rawValue: "slotDecidedTwice", severity: .safety)
    /// A slot was taken for decided that no two replicas had accepted in one ballot (rules 4 and 6).
    public static let notDecided = Self(rawValue: "notDecided", severity: .safety)
    /// A ballot was used for two attempts (rule 2).
    public static let ballotReused = Self(rawValue: "ballotReused", severity: .safety)
    /// A replica gave two writes the same slot (rule 1).
    public static let slotReused = Self(rawValue: "slotReused", severity: .safety)
    /// A replica accepts another value than what the two who take part in the attempt know leaves it, or tells another
    /// than was accepted (rules 2 and 3).
    public static let wrongVote = Self(rawValue: "wrongVote", severity: .safety)
    /// What a replica has promised or accepted went back (rule 3).
    public static let voteWentBack = Self(rawValue: "voteWentBack", severity: .safety)
    /// Of two slots that are decided neither depends on the other, or one doesn't depend on itself (rules 1 and 3).
    public static let unrelatedSlots = Self(rawValue: "unrelatedSlots", severity: .safety)
    /// Two replicas apply slots in different orders (rule 10).
    public static let ordersDiffer = Self(rawValue: "ordersDiffer", severity: .safety)
    /// A write that had returned comes after one that began later (rules 1 and 8).
    public static let orderInverted = Self(rawValue: "orderInverted", severity: .safety)
    /// A write was done twice (rule 12).
    public static let doneTwice = Self(rawValue: "doneTwice", severity: .safety)
    /// A write was left out (rule 12).
    public static let leftOut = Self(rawValue: "leftOut", severity: .safety)
    /// A write returned before its place was certain (rule 8).
    public static let returnedTooEarly = Self(rawValue: "returnedTooEarly", severity: .safety)
    /// A replica let its store be read that lacked what was known elsewhere (rule 11).
    public static let readTooEarly = Self(rawValue: "readTooEarly", severity: .safety)
    /// A replica accepts what it must refuse (rule 3).
    public static let wrongAnswer = Self(rawValue: "wrongAnswer", severity: .safety)
    /// A replica finishes a slot that its owner was about to finish (rule 9).
    public static let finishedTooEarly = Self(rawValue: "finishedTooEarly", severity: .convention)
    /// Something didn't come to its end, though two replicas could talk (rule 9).
    public static let notSettled = Self(rawValue: "notSettled")
    /// A replica's store doesn't hold what was written.
    public static let wrongStore = Self(rawValue: "wrongStore", severity: .safety)
    /// A ballot does not have a positive number and its sender as the proposer, so it cannot be checked (rule 2).
    public static let malformedBallot = Self(rawValue: "malformedBallot")
    /// A replica refuses a ballot without naming a larger one that it has promised (rule 3).
    public static let needlessRefusal = Self(rawValue: "needlessRefusal", severity: .convention)
    /// A replica accepts an empty slot although it or the proposer knows the write for it (rule 3).
    public static let slotLeftEmpty = Self(rawValue: "slotLeftEmpty", severity: .convention)
    /// A replica applies a slot that is not next by rule 10. If that does harm, other checks find it.
    public static let outOfTurn = Self(rawValue: "outOfTurn", severity: .convention)
}
