/// "I have promised this ballot, and this is my state for the slot. Promise it too, choose the value, and accept it."
///
/// This is both phases of Paxos in one message. It works because the sender and the receiver are a majority of three. A
/// ballot must therefore go to only one receiver. Replicas decide slots only through this message and `CommitSlot`,
/// which the tests delay, drop and duplicate.
public struct AcceptSlot: RPC, Hashable {
    /// The slot to decide.
    public var slot: Slot
    /// The ballot of the attempt. Its proposer is the sender's index plus one.
    public var ballot: Ballot
    /// The sender's value for the slot.
    public var value: SlotValue
    /// The ballot in which the sender accepted that value, or zero if it has only recorded it.
    public var voted: Ballot

    /// - Parameters:
    ///   - slot: the slot to decide.
    ///   - ballot: the ballot of the attempt.
    ///   - value: the sender's value for the slot.
    ///   - voted: the ballot in which the sender accepted that value, or zero if it has only recorded it.
    public init(slot: Slot, ballot: Ballot, value: SlotValue, voted: Ballot) {
        self.slot = slot
        self.ballot = ballot
        self.value = value
        self.voted = voted
    }

    /// The receiver's reply.
    public enum Reply: Codable, Hashable, Sendable {
        /// The receiver has accepted this value in the request's ballot.
        case accepted(SlotValue)
        /// The receiver has promised this larger ballot.
        case refused(Ballot)
        /// The receiver knows that the slot is decided with this value.
        case committed(SlotValue)
    }
}

/// Announces that a slot is decided. It has no ballot and is never refused.
public struct CommitSlot: RPC {
    /// The decided slot.
    public var slot: Slot
    /// The decided value.
    public var value: SlotValue

    /// - Parameters:
    ///   - slot: the decided slot.
    ///   - value: the decided value.
    public init(slot: Slot, value: SlotValue) {
        self.slot = slot
        self.value = value
    }

    /// An acknowledgement.
    public struct Reply: Codable, Hashable, Sendable {
        /// Creates an acknowledgement.
        public init() {}
    }
}
