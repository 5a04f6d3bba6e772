import LabKit

/// When each follower last followed the leader of a term: the time, by the leader's own clock, at which the latest
/// request was *sent* that the follower has answered in that term.
///
/// All that a leader can know of its leadership follows from these times. Who answers in a term has voted in no later
/// one before it was asked. So if a quorum has answered what was sent at some moment or later, nobody else had been
/// elected at that moment. Of the time at which an answer arrives nothing follows: it may have been under way for
/// seconds.
struct Confirmations {
    private var term = 0
    private var times: [Int: NodeClock.Instant] = [:]

    /// A follower has answered a leader's request.
    /// - Parameters:
    ///   - peer: the follower.
    ///   - term: the term of both.
    ///   - time: when the request was sent.
    mutating func note(_ peer: Int, inTerm term: Int, sentAt time: NodeClock.Instant) {
        if term > self.term { (self.term, times) = (term, [:]) }
        guard term == self.term else { return }
        // Answers overtake each other.
        times[peer] = max(times[peer] ?? time, time)
    }

    /// The latest moment at which a quorum is known to have followed; nil if there is none.
    /// - Parameters:
    ///   - term: the term that the leader leads.
    ///   - quorum: which servers are enough.
    ///   - leader: the leader's own place: it follows itself now.
    ///   - now: what its clock shows.
    func last(inTerm term: Int, by quorum: Quorum, with leader: Int, now: NodeClock.Instant) -> NodeClock.Instant? {
        var times = term == self.term ? times : [:]
        times[leader] = now
        return times.values.filter { time in
            quorum.isReached { server in times[server].map { $0 >= time } ?? false }
        }.max()
    }
}
