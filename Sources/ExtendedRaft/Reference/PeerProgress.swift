/// What a leader knows of one peer's log: Figure 2, "Volatile state on leaders", made anew for each term.
///
/// Replies come late, twice and in any order, so neither index may simply be set to what the last reply says:
/// `matchIndex` never shrinks, and `nextIndex` stays above it.
struct PeerProgress: Equatable {
    /// The index of the next entry to send: a guess, which costs only time if it is wrong.
    private(set) var nextIndex: Int
    /// The highest index known to be replicated there: never a guess, since commitment counts on it.
    private(set) var matchIndex = 0
    /// How many requests were sent there: the number of the last one.
    private var requests = 0
    /// Whether that one is still under way. New entries then wait, and go together with the next.
    private(set) var isAwaited = false
    /// The first request since the peer was added to the cluster (Lab 7).
    private var firstRequest = 0

    /// A new leader hopes that every peer has all that it has.
    init(lastIndex: Int) {
        nextIndex = lastIndex + 1
    }

    /// The peer is added to the cluster, perhaps again and with a new disk (Lab 7): nothing is known of its log.
    mutating func begin(lastIndex: Int) {
        let requests = requests
        self = PeerProgress(lastIndex: lastIndex)
        (self.requests, firstRequest) = (requests, requests + 1)
    }

    /// Whether a request was sent since then. What the peer answered to an earlier one may be true no more.
    func isOfThisTime(_ number: Int) -> Bool { number >= firstRequest }

    /// The peer has all entries up to `index`.
    mutating func confirm(upTo index: Int) {
        matchIndex = max(matchIndex, index)
        nextIndex = max(nextIndex, index + 1)
    }

    /// The peer refused what was sent; `index` is where to try next.
    mutating func retreat(to index: Int) {
        nextIndex = max(index, matchIndex + 1)
    }

    /// Another request leaves.
    /// - Returns: its number.
    mutating func beginRequest() -> Int {
        requests += 1
        isAwaited = true
        return requests
    }

    /// A request has come to its end, with a reply or without. It may not be the last one: heartbeats wait for nobody.
    mutating func endRequest(_ number: Int) {
        if number == requests { isAwaited = false }
    }
}
