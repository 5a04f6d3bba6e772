/// A node's random number generator. The run's seed determines the numbers, so a failed run can be replayed.
///
/// ```swift
/// let pause = node.random.duration(in: .milliseconds(300) ... .milliseconds(600))
/// ```
public struct NodeRandom: RandomNumberGenerator {
    let platform: any Platform

    /// Returns a uniformly distributed random number.
    public func next() -> UInt64 { platform.nextRandom() }

    /// Returns a duration drawn uniformly from the range.
    public func duration(in range: ClosedRange<Duration>) -> Duration {
        let steps = UInt64(1) << 32
        let step = next() % (steps + 1)
        return range.lowerBound + (range.upperBound - range.lowerBound) * Double(step) / Double(steps)
    }
}
