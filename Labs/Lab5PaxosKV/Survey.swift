import LabKit

/// Collects the replies to a query, which is a `Prepare` with the ballot `.zero`.
///
/// This type is optional: a read can also be a round with no value of its own, as long as it meets 5A.10.
struct Survey {
    /// What a reader can conclude from the replies.
    enum Outcome: Equatable {
        /// Too few acceptors have replied.
        case open
        /// No value had been chosen when the read began.
        case nothing
        /// This value is chosen.
        case chosen(PaxosValue)
        /// An acceptor has accepted a value, which may or may not be chosen.
        case uncertain
    }

    /// Handles an acceptor's reply.
    mutating func receive(_ promise: Promise) {}

    /// The conclusion from the replies so far.
    var outcome: Outcome { .open }
}
