import Harness

extension LabFailure.Kind {
    /// A different value was accepted or decided for a slot that was already decided.
    ///
    /// Sound because a slot counts as decided only when a replica has said so, and then two replicas hold that vote.
    /// Every later ballot includes one of them, so it must keep the value.
    public static let slotDecidedTwice = Self(harm: "slotDecidedTwice")
    /// A slot was treated as decided before two replicas had accepted its value in one ballot.
    ///
    /// Sound because slots are decided only through `AcceptSlot`, and every reply is observed. The first replica to
    /// know of a decision must have received the other vote, in a reply or in the proposer's later request.
    public static let notDecided = Self(precursor: "notDecided")
    /// A ballot was sent to two replicas.
    ///
    /// Sound because both requests were observed, and each receiver adds its own view, so the ballot can get two
    /// values.
    public static let ballotReused = Self(precursor: "ballotReused")
    /// A replica gave two writes the same slot.
    ///
    /// Sound because both requests were observed. A receiver keeps the dependencies from when it first learned of the
    /// slot, so the second write would get outdated ones.
    public static let slotReused = Self(precursor: "slotReused")
    /// A replica accepted a value that does not follow from the two replicas' states, or misreported or invented a
    /// vote.
    ///
    /// Sound because the choice is checked only if the replica handled no other request for the slot meanwhile and
    /// cannot have decided it. A vote counts as invented only if it is not the decided value and no request in its
    /// ballot can have produced it.
    public static let wrongVote = Self(precursor: "wrongVote")
    /// A replica's promise or vote went back to a smaller ballot.
    ///
    /// Sound because these ballots only grow within one incarnation, so unobserved states do not matter. Decided slots
    /// are exempt. A vote counts as a promise of its ballot, whether or not it is stored as one.
    public static let voteWentBack = Self(precursor: "voteWentBack")
    /// Neither of two decided slots depends on the other.
    ///
    /// Sound because the two pairs of voters share a replica, which learned of one slot first and had to add it to the
    /// other's dependencies. Only decided values are compared.
    public static let unrelatedSlots = Self(precursor: "unrelatedSlots")
    /// Two replicas applied slots in different orders.
    ///
    /// Sound because every call of `apply` is observed, and each incarnation must deliver the same slots from the first
    /// one on.
    public static let ordersDiffer = Self(harm: "ordersDiffer")
    /// Two writes were applied out of real-time order: one returned before the other began, but was applied later.
    ///
    /// Sound because the test itself saw one write return before it first issued the other, and it observes every call
    /// of `apply`.
    public static let orderInverted = Self(harm: "orderInverted")
    /// A write was applied twice.
    ///
    /// Sound because one incarnation passed the same request ID to `apply` twice, and the test gives each write its own
    /// ID.
    public static let doneTwice = Self(harm: "doneTwice")
    /// A decided write was not applied.
    ///
    /// Sound because the argument of `apply` is compared with the slot's decided value, and nil is allowed for an empty
    /// slot and for a write that is already in the order.
    public static let leftOut = Self(harm: "leftOut")
    /// A write returned before its position in the order was certain.
    ///
    /// Sound because the replica's state is inspected as the write returns, any of the write's slots may satisfy the
    /// rule, and a crashed replica's result is ignored. An open slot before the write can still pull a later write
    /// ahead of it.
    public static let returnedTooEarly = Self(precursor: "returnedTooEarly")
    /// A read returned from a store that lacked an earlier write, or something that an earlier read had seen.
    ///
    /// Sound because the checker compares the writes applied when the read returns with those that a client had seen
    /// before the call, and ignores a crashed replica's result. A replica that is cut off must not answer, because it
    /// cannot know what the other two have decided.
    public static let readTooEarly = Self(harm: "readTooEarly")
    /// A replica accepted a request that it had to refuse.
    ///
    /// Sound because the test has just sent the same replica a larger ballot for the slot, which it accepted, or
    /// refused because of an even larger promise.
    public static let wrongAnswer = Self(precursor: "wrongAnswer")
    /// A replica began to recover another replica's slot without giving the owner enough time to finish it.
    public static let finishedTooEarly = Self(rawValue: "finishedTooEarly", severity: .convention)
    /// A slot, write or read did not finish, although two replicas could communicate.
    public static let notSettled = Self(rawValue: "notSettled")
    /// A replica's store does not contain what was written.
    ///
    /// Sound because the store is built from the calls of `apply` alone, and the checker requires only the writes that
    /// had returned when the read began.
    public static let wrongStore = Self(harm: "wrongStore")
    /// A ballot lacks a positive number or its sender as the proposer, so it cannot be checked.
    public static let malformedBallot = Self(rawValue: "malformedBallot")
    /// A replica refused a ballot without reporting a larger promise.
    public static let needlessRefusal = Self(rawValue: "needlessRefusal", severity: .convention)
    /// A replica accepted an empty slot although it or the proposer knew the slot's write.
    public static let slotLeftEmpty = Self(rawValue: "slotLeftEmpty", severity: .convention)
    /// A replica applied a slot that was not next by requirement 5B.17. Other checks find any resulting harm.
    public static let outOfTurn = Self(rawValue: "outOfTurn", severity: .convention)
}
