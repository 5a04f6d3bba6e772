import LabKit

/// For each follower, the time at which the leader *sent* the latest request that the follower answered in the leader's
/// term. The times come from the leader's own clock.
///
/// A follower that answers in a term had not voted in a later term when the request was sent. So if a quorum has
/// answered requests that were sent at time T or later, no newer leader had been elected at T. The arrival time of a
/// reply proves nothing, because the reply may have been delayed for seconds.
struct Confirmations {
    private var term = 0
    private var times: [Int: NodeClock.Instant] = [:]

    /// Records a follower's reply.
    /// - Parameters:
    ///   - peer: the follower.
    ///   - term: the term of the request and the reply.
    ///   - time: when the request was sent.
    mutating func note(_ peer: Int, inTerm term: Int, sentAt time: NodeClock.Instant) {
        if term > self.term { (self.term, times) = (term, [:]) }
        guard term == self.term else { return }
        // Replies can arrive out of order.
        times[peer] = max(times[peer] ?? time, time)
    }

    /// The latest time at which a quorum is known to have followed the leader, or nil if there is no such time.
    /// - Parameters:
    ///   - term: the leader's term.
    ///   - quorum: the quorum to use.
    ///   - leader: the leader's server ID. The leader confirms itself at `now`.
    ///   - now: the time on the leader's clock.
    func last(inTerm term: Int, by quorum: Quorum, with leader: Int, now: NodeClock.Instant) -> NodeClock.Instant? {
        var times = term == self.term ? times : [:]
        times[leader] = now
        return times.values.filter { time in
            quorum.isReached { server in times[server].map { $0 >= time } ?? false }
        }.max()
    }
}
