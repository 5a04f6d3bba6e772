import Foundation
import LiveSupport

/// Sleeps, unless Ctrl-C is typed.
func pause(for duration: Duration) throws {
    let end = uptime(after: duration)
    while case let now = uptime(), now < end {
        try Interruption.check()
        usleep(UInt32(min(20_000, (end - now) / 1000)))
    }
}

/// Repeats an attempt until it gives a result.
/// - Returns: nil if the time is over first.
func retry<Result>(for duration: Duration, _ attempt: () throws -> Result?) throws -> Result? {
    let end = uptime(after: duration)
    while true {
        if let result = try attempt() { return result }
        guard uptime() < end else { return nil }
        try pause(for: .milliseconds(20))
    }
}
