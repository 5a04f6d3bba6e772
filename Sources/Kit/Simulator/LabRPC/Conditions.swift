import Simulation

/// The latency and the faults that the network applies to messages. Links that are cut are configured separately.
///
/// The unreliable, long-reordering and long-delay modes use the same numbers as MIT's labrpc.
public struct Conditions: Sendable, Equatable {
    /// The one-way latency of requests and replies.
    public var latency: Latency
    /// An extra delay for each request, drawn uniformly from this range.
    public var requestDelay: ClosedRange<Duration>?
    /// The probability that a request is lost.
    public var requestLoss: Double = 0
    /// The probability that a reply is lost.
    public var replyLoss: Double = 0
    /// The probability that a request is delivered twice. The second copy has its own delay.
    public var duplication: Double = 0
    /// Whether only the last reply to a duplicated request can reach the caller.
    public var losesEarlierReplies = false
    /// The probability that a reply is delayed for a long time, which reorders replies.
    public var replyHold: Double = 0
    /// If not zero, messages arrive only at multiples of this interval. Many then arrive at the same instant, so their
    /// handlers and callers interleave at every `await`.
    public var arrivalInterval = Duration.zero
    /// The receivers to which `arrivalInterval` applies, or nil for all machines.
    public var arrivalReceivers: Set<Int>?
    /// If not zero, a message waits up to this long for its receiver's next timer and arrives when the timer fires. The
    /// handler and the timer's task then interleave in any order.
    public var timerWait = Duration.zero
    /// Whether a reply is still delivered if its server crashes after sending it. MIT's network drops such a reply, but
    /// a real network can deliver it.
    public var repliesOutliveServers: Bool = false
    /// How long a call to a server that is down or unreachable takes to fail.
    public var silence: ClosedRange<Duration> = .zero ... .milliseconds(99)

    /// Returns the conditions of a network that loses no messages.
    /// - Parameter latency: the one-way latency. It should not be zero, or limits on speed become meaningless.
    public static func reliable(latency: Latency = .uniform(.microseconds(100) ... .milliseconds(1))) -> Conditions {
        Conditions(latency: latency)
    }

    private init(latency: Latency) {
        self.latency = latency
    }

    /// Turns MIT's unreliable mode on or off: requests wait 0 to 26 ms, and 10 % of requests and of replies are lost.
    public mutating func setUnreliable(_ isUnreliable: Bool) {
        requestDelay = isUnreliable ? .zero ... .milliseconds(26) : nil
        requestLoss = isUnreliable ? 0.1 : 0
        replyLoss = isUnreliable ? 0.1 : 0
    }

    /// Turns MIT's long reordering on or off: two thirds of the replies are delayed by 200 to 2,199 ms.
    public mutating func setLongReordering(_ isOn: Bool) {
        replyHold = isOn ? 2.0 / 3 : 0
    }

    /// Turns MIT's long delays on or off: a call to an unreachable server fails after up to 7 s instead of 0.1 s.
    public mutating func setLongDelays(_ isOn: Bool) {
        silence = .zero ... .milliseconds(isOn ? 6999 : 99)
    }
}
