/// The format in which the times of a history are displayed.
package struct TimeUnit: Sendable, Equatable {
    /// The text before the number, such as `line `.
    package var prefix: String
    /// The text after the number, such as ` s`.
    package var suffix: String
    /// The number of clock ticks in one displayed unit. For example, use 1,000 to show milliseconds as seconds.
    package var size: Int

    /// - Parameters:
    ///   - prefix: the text before the number.
    ///   - suffix: the text after the number.
    ///   - size: the number of clock ticks in one displayed unit. It must be at least 1.
    package init(prefix: String = "", suffix: String = "", size: Int = 1) {
        self.prefix = prefix
        self.suffix = suffix
        self.size = max(1, size)
    }

    /// Displays the clock's values unchanged.
    package static let plain = TimeUnit()
    /// The time of an event is the number of its line in a file.
    package static let lines = TimeUnit(prefix: "line ")

    /// Formats a time, for example as `line 12` or `1.25 s`.
    package func describe(_ time: Int) -> String { prefix + number(time) + suffix }

    /// Formats a time without the prefix and suffix.
    func number(_ time: Int) -> String {
        if size == 1 { return "\(time)" }
        // A Double keeps only 15 digits, so longer times are formatted with integer arithmetic.
        let zeros = String(size).dropFirst()
        let isDecimal = String(size).first == "1" && zeros.allSatisfy { $0 == "0" }
        guard isDecimal, time.magnitude >= 1_000_000_000_000_000 else { return "\(Double(time) / Double(size))" }
        let fraction = String(time.magnitude % UInt(size) + UInt(size)).dropFirst()
        return "\(time < 0 ? "-" : "")\(time.magnitude / UInt(size)).\(fraction)"
    }
}

/// An event that is not an operation but may help to explain the history, such as a crash or a partition.
package struct TimeMark: Sendable, Equatable {
    /// The time on the history's clock.
    package var time: Int
    /// A description, such as `server 2 crashes`.
    package var text: String

    /// - Parameters:
    ///   - time: the time on the history's clock.
    ///   - text: a description, such as `server 2 crashes`.
    package init(time: Int, text: String) {
        self.time = time
        self.text = text
    }
}
