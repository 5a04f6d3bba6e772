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
/// The seed of such a run encodes both the crash point and the seed of the fault-free run. So every tool that repeats a
/// seed repeats the fault too.
package struct CrashPoint: Equatable, Sendable {
    package enum Action: UInt64, CaseIterable, Sendable {
        case lose, repeatLate, crashSender, crashReceiver, pauseSender
        // Only a run with files has these.
        case cutPowerOfSender, killAtFile, cutPowerAtFile
    }

    /// The number of messages whose crash points a seed can encode.
    package static let messageLimit: Int = 512
    /// The upper 32 bits of every seed that encodes a crash point. The lower 32 hold the base seed (20 bits), the
    /// message number (9) and the action (3).
    private static let tag: UInt64 = 0xc7a5_4ed0

    /// The number of messages that were sent before this one. Changes and syncs of files are counted separately.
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

    /// Returns the seed that encodes this crash point and the base seed.
    package func seed(from base: UInt64) -> UInt64 {
        Self.tag << 32 | Self.shortened(base) << 12 | UInt64(message) << 3 | action.rawValue
    }
}
