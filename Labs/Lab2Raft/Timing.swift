/// The durations of the protocol.
enum Timing {
    /// The interval between heartbeats. A leader may send each follower at most ten a second (2A.14).
    static let heartbeat = Duration.milliseconds(100)

    // Step 1 (2A): the range of election timeouts, as a ClosedRange<Duration> (2A.9).
}
