import LabKit

/// How long a proposer waits after a failed attempt. The pause is random and its limit doubles each time, so one of two
/// competing proposers soon has enough time to finish.
enum Backoff {
    /// The longest pause after the first failure, which is about the duration of one attempt.
    private static let first = Duration.milliseconds(10)
    /// The longest pause overall. A proposer that slept much longer would still be asleep when the others had finished.
    private static let longest = Duration.milliseconds(40)

    /// Returns the length of the next pause.
    /// - Parameters:
    ///   - failures: the number of failed attempts, including this one.
    ///   - random: the node's random number generator.
    static func pause(after failures: Int, using random: NodeRandom) -> Duration {
        random.duration(in: .zero...min(longest, first * (1 << min(failures - 1, 10))))
    }
}
