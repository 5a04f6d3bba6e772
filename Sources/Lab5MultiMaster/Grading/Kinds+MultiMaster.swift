import Harness

extension LabFailure.Kind {
    /// A different value was accepted or decided for a slot that was already decided.
    public static let slotDecidedTwice = Self(rawValue: "slotDecidedTwice", severity: .safety)
    /// A slot was treated as decided before two replicas had accepted its value in one ballot.
    public static let notDecided = Self(rawValue: "notDecided", severity: .safety)
    /// A ballot was used for two attempts.
    public static let ballotReused = Self(rawValue: "ballotReused", severity: .safety)
    /// A replica gave two writes the same slot.
    public static let slotReused = Self(rawValue: "slotReused", severity: .safety)
    /// A replica accepted a value that does not follow from the two replicas' states, or misreported its vote.
    public static let wrongVote = Self(rawValue: "wrongVote", severity: .safety)
    /// A replica's promise or vote went back to a smaller ballot.
    public static let voteWentBack = Self(rawValue: "voteWentBack", severity: .safety)
    /// Neither of two decided slots depends on the other, or a slot does not depend on itself.
    public static let unrelatedSlots = Self(rawValue: "unrelatedSlots", severity: .safety)
    /// Two replicas applied slots in different orders.
    public static let ordersDiffer = Self(rawValue: "ordersDiffer", severity: .safety)
    /// A write was applied after another that began only when the first had returned.
    public static let orderInverted = Self(rawValue: "orderInverted", severity: .safety)
    /// A write was applied twice.
    public static let doneTwice = Self(rawValue: "doneTwice", severity: .safety)
    /// A decided write was not applied.
    public static let leftOut = Self(rawValue: "leftOut", severity: .safety)
    /// A write returned before its position in the order was certain.
    public static let returnedTooEarly = Self(rawValue: "returnedTooEarly", severity: .safety)
    /// A read returned from a store that lacked an earlier write, or something that an earlier read had seen.
    public static let readTooEarly = Self(rawValue: "readTooEarly", severity: .safety)
    /// A replica accepted a request that it had to refuse.
    public static let wrongAnswer = Self(rawValue: "wrongAnswer", severity: .safety)
    /// A replica began to finish a slot without leaving its owner enough time.
    public static let finishedTooEarly = Self(rawValue: "finishedTooEarly", severity: .convention)
    /// A slot, write or read did not finish, although two replicas could communicate.
    public static let notSettled = Self(rawValue: "notSettled")
    /// A replica's store does not contain what was written.
    public static let wrongStore = Self(rawValue: "wrongStore", severity: .safety)
    /// A ballot lacks a positive number or its sender as the proposer, so it cannot be checked.
    public static let malformedBallot = Self(rawValue: "malformedBallot")
    /// A replica refused a ballot without reporting a larger promise.
    public static let needlessRefusal = Self(rawValue: "needlessRefusal", severity: .convention)
    /// A replica accepted an empty slot although it or the proposer knew the slot's write.
    public static let slotLeftEmpty = Self(rawValue: "slotLeftEmpty", severity: .convention)
    /// A replica applied a slot that was not next by requirement 5B.17. Other checks find any resulting harm.
    public static let outOfTurn = Self(rawValue: "outOfTurn", severity: .convention)
}
