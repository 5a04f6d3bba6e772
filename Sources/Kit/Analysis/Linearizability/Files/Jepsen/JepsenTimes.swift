/// Compares the order of a file's events with their `:time`. Only the order of an `:invoke` and an `:ok` can change a
/// verdict, so the times of other events do not count.
package struct JepsenTimes {
    /// A warning about the first `:invoke` and `:ok` whose times contradict their order.
    package private(set) var warning: String?
    /// The time of each event, if it has one that counts.
    private var times: [Time?] = []
    private var latestInvocation: Stamp?
    private var latestCompletion: Stamp?
    private var latestOfProcess: [Int: Stamp] = [:]
    /// The first time that is no number, and so may hide a contradiction.
    private var unreadable: HistoryFileError?
    /// The first reason why the times give no order of their own.
    private var unsortable: (line: Int, reason: String)?

    private typealias Stamp = (time: Time, line: Int)

    package init() {}

    package mutating func add(_ event: JepsenEvent) {
        let counts: Bool = event.kind == .invoke || event.kind == .ok
        let time: Time? = counts ? event.time.flatMap(Time.init) : nil
        times.append(time)
        if let time {
            add((time, event.line), of: event)
        } else if counts, let text = event.time?.edn {
            unreadable =
                unreadable ?? event.error("the time \(quoted(text)) is not a number; write one, or remove :time.")
        } else if counts, unsortable == nil {
            unsortable = (event.line, "this event has no time")
        }
    }

    private mutating func add(_ stamp: Stamp, of event: JepsenEvent) {
        if let own = latestOfProcess.updateValue(stamp, forKey: event.process), stamp.time < own.time, unsortable == nil
        {
            unsortable = (event.line, "the time of this process has gone back since line \(own.line)")
        }
        let isInvocation: Bool = event.kind == .invoke
        if let other = isInvocation ? latestCompletion : latestInvocation, stamp.time < other.time, warning == nil {
            warning = "The time on line \(stamp.line) is earlier than the time on line \(other.line)."
        }
        if let latest = isInvocation ? latestInvocation : latestCompletion, stamp.time < latest.time { return }
        if isInvocation { latestInvocation = stamp } else { latestCompletion = stamp }
    }

    /// For each event, its position in the order of the times. Events of equal time keep the order of the file.
    /// - Returns: nil if the times agree with the file.
    /// - Throws: if the times may contradict the file, but give no order of their own.
    package func positions() throws(HistoryFileError) -> [Int]? {
        if let unreadable { throw unreadable }
        guard warning != nil else { return nil }
        if let unsortable {
            throw HistoryFileError(
                line: unsortable.line,
                reason: "the times contradict the order of the file, and \(unsortable.reason); correct the times, or "
                    + "remove :time if the order of the file is right.")
        }
        let timed: [(time: Time, index: Int)] = times.enumerated().compactMap { index, time in time.map { ($0, index) }
        }
        var positions: [Int] = Array(repeating: 0, count: times.count)
        for (position, event) in timed.sorted(by: <).enumerated() { positions[event.index] = position }
        return positions
    }

    /// Compares the verdicts of the two orders, and says what to do if they differ.
    package static func remark(byFile: String, byTime: String) -> String {
        if byFile == byTime { return "The order of the file and the order of the times give the same verdict." }
        return "The order of the file gives the verdict '\(byFile)', and the order of the times gives '\(byTime)'. "
            + "Sort the events by :time, or remove :time if the order of the file is right."
    }
}

/// An exact time. Nearly all are integers, which are much quicker to compare.
private enum Time: Comparable {
    case integer(Int)
    indirect case decimal(DecimalNumber)

    init?(_ datum: Datum) {
        if case .integer(let time) = datum {
            self = .integer(time)
        } else if case .number(let text) = datum, let time = DecimalNumber(Array(text.utf8)[...]) {
            self = time.scaled(by: 0).map(Self.integer) ?? .decimal(time)
        } else {
            return nil
        }
    }

    static func < (a: Self, b: Self) -> Bool {
        if case .integer(let a) = a, case .integer(let b) = b { a < b } else { a.number < b.number }
    }

    private var number: DecimalNumber {
        switch self {
        case .integer(let time): DecimalNumber(time)
        case .decimal(let time): time
        }
    }
}
