import Glibc

/// Nanoseconds since the machine started. Unlike `CLOCK_MONOTONIC`, this clock counts time spent suspended, so that a
/// lease expires while a laptop sleeps.
package func uptime() -> UInt64 {
    var time = timespec()
    clock_gettime(CLOCK_BOOTTIME, &time)
    return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
}

/// The value that `uptime()` will have after a duration.
package func uptime(after duration: Duration) -> UInt64 {
    let nanoseconds = UInt64(clamping: duration.attoseconds / 1_000_000_000)
    let (sum, overflow) = uptime().addingReportingOverflow(nanoseconds)
    return overflow ? .max : sum
}

extension Duration {
    /// The duration in the format of command-line options, such as `25ms` or `5s`.
    package var text: String {
        let milliseconds = self / .milliseconds(1)
        let (number, unit) = milliseconds < 1000 ? (milliseconds, "ms") : (milliseconds / 1000, "s")
        return (number == number.rounded() ? "\(Int(number))" : "\(number)") + unit
    }
}
