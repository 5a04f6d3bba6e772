/// A fault that `World.atEveryCrashPoint` injects at one message.
public enum PointFault: CaseIterable, Sendable {
    /// The message is lost.
    case loss
    /// A second copy of a request arrives after the outage.
    case lateCopy
    /// A server crashes right after it has sent the message, or instead of receiving it. It restarts after the outage.
    case serverCrash
    /// A client crashes for good, right after it has sent the message or instead of receiving it.
    case clientCrash
    /// A client is paused for the outage, right after it has sent the message.
    case clientPause
}

/// One fault at one message of a run.
///
/// A run at a crash point has a seed of its own, which holds the point and the seed of the run without a fault. So
/// every tool that repeats a seed repeats the fault too.
package struct CrashPoint: Equatable, Sendable {
    package enum Action: UInt64, CaseIterable, Sendable {
        case lose, repeatLate, crashSender, crashReceiver, pauseSender
    }

    /// The number of messages whose crash points a seed can encode.
    package static let messageLimit: Int = 512
    /// The upper half of a seed that holds a point. The lower half has 20 bits of seed, 9 of message and 3 of action.
    private static let tag: UInt64 = 0xc7a5_4ed0

    /// The number of messages that were sent before this one.
    package let message: Int
    package let action: Action

    package init(message: Int, action: Action) {
        self.message = message
        self.action = action
    }

    /// Splits a seed into the fault-free run's seed and the crash point. An ordinary seed has no crash point.
    package static func split(_ seed: UInt64) -> (seed: UInt64, point: CrashPoint?) {
        guard seed >> 32 == tag, let action = Action(rawValue: seed & 7) else { return (seed, nil) }
        return (shortened(seed >> 12), CrashPoint(message: Int(seed >> 3 & 511), action: action))
    }

    /// The low 20 bits of a seed, which are all that a crash point's seed can store.
    package static func shortened(_ seed: UInt64) -> UInt64 { seed & 0xf_ffff }

    /// The seed of the run at this point.
    package func seed(from base: UInt64) -> UInt64 {
        Self.tag << 32 | Self.shortened(base) << 12 | UInt64(message) << 3 | action.rawValue
    }
}
