/// The heartbeat interval and the election timeout (sections 5.2 and 5.6).
enum Timing {
    /// The time between a leader's heartbeats. The lab allows at most ten a second.
    static let heartbeat = Duration.milliseconds(100)

    /// Each election timeout is drawn at random from this range. The range is wide, so that split votes are rare. Its
    /// lower bound is long enough for a follower to miss two heartbeats in a row without starting an election.
    static let election = Duration.milliseconds(350) ... .milliseconds(700)
}
