/// What a leader knows about one follower's log (Figure 2, "Volatile state on leaders"). Each term starts afresh.
struct PeerProgress: Equatable {
    // Step 8 (2B): nextIndex, which is a guess, and matchIndex, which must be certain. Replies can arrive late, twice
    // and in any order.
    // Step 11 (2B): whether the latest request to this follower is still in flight.
}
