import Foundation

/// A date and time as an instructor or a course system writes it, with or without an offset from UTC.
package struct Timestamp: Codable, Equatable, Sendable, CustomStringConvertible {
    /// The wall-clock time, in whole minutes since 1970. Seconds are dropped, so 23:59:40 meets a deadline of 23:59.
    private let minutes: Int
    /// In minutes east of UTC; nil for local time.
    private let offset: Int?
    /// Says that the text named another weekday than that of its date. It is no part of the value.
    private var wrongWeekday: String?

    private enum CodingKeys: CodingKey { case minutes, offset }

    package static func == (left: Self, right: Self) -> Bool {
        left.minutes == right.minutes && left.offset == right.offset
    }

    /// A date without a time means 23:59.
    /// - Returns: nil if the text is not a time, or is as ambiguous as 2/8/2027.
    package init?(_ text: String) {
        guard let read = try? TimestampReader(text) else { return nil }
        minutes = read.minutes
        offset = read.offset
        wrongWeekday = read.wrongWeekday
    }

    /// Why a text cannot be read, if that is known, and what to write instead.
    package static func advice(for text: String) -> String {
        var cause: String?
        do { _ = try TimestampReader(text) } catch { cause = error.cause }
        return (cause.map { "\($0) " } ?? "") + "Write 2027-02-08 23:59 or 8 Feb 2027 11:59 PM."
    }

    package init(_ date: Date) {
        minutes = Int(date.timeIntervalSince1970) / 60
        offset = 0
    }

    package var description: String {
        let day = TimestampReader.calendar.dateComponents([.year, .month, .day], from: Self.date(minutes))
        let text = String(
            format: "%04d-%02d-%02d %02d:%02d", day.year ?? 0, day.month ?? 0, day.day ?? 0, minutes / 60 % 24,
            minutes % 60)
        guard let offset else { return text }
        return text + (offset < 0 ? " -" : " +") + String(format: "%02d:%02d", abs(offset) / 60, abs(offset) % 60)
    }

    /// The minutes that elapse from `other` to this time.
    /// - Parameter zone: the zone of local times. Without one, the clocks are taken never to change.
    /// - Returns: nil if only one of the two is a local time, and the zone is not known.
    package func minutes(after other: Timestamp, in zone: TimeZone?) -> Int? {
        guard zone != nil || (offset == nil) == (other.offset == nil) else { return nil }
        return instant(in: zone ?? .gmt) - other.instant(in: zone ?? .gmt)
    }

    /// Whether a zone's clocks are set differently at the two times.
    package func isAcrossClockChange(from other: Timestamp, in zone: TimeZone) -> Bool {
        Self.offset(of: zone, at: instant(in: zone)) != Self.offset(of: zone, at: other.instant(in: zone))
    }

    /// Why this may not be the time that was meant, and how it is read; nil if there is no doubt.
    package func doubt(in zone: TimeZone?) -> String? {
        if let wrongWeekday { return "\(self) \(wrongWeekday). The date counts, so correct it if it is wrong." }
        guard offset == nil, let zone, case let count = Self.occurrences(of: minutes, in: zone).count, count != 1 else {
            return nil
        }
        return "\(self) \(count == 0 ? "does not exist" : "occurs twice") in \(zone.identifier), because the clocks "
            + "change. It counts as \(Timestamp(Self.date(instant(in: zone)))). Add an offset to choose another time."
    }

    /// Minutes since 1970 in UTC. A local time that is repeated or skipped has the offset from before the change.
    private func instant(in zone: TimeZone) -> Int {
        if let offset { return minutes - offset }
        return Self.occurrences(of: minutes, in: zone).min() ?? minutes - Self.offset(of: zone, at: minutes - 24 * 60)
    }

    /// The instants at which a zone's clocks show a time.
    static func occurrences(of minutes: Int, in zone: TimeZone) -> Set<Int> {
        let nearby: [Int] = [minutes - 24 * 60, minutes + 24 * 60].map { minutes - Self.offset(of: zone, at: $0) }
        return Set(nearby.filter { $0 + Self.offset(of: zone, at: $0) == minutes })
    }

    private static func offset(of zone: TimeZone, at instant: Int) -> Int {
        zone.secondsFromGMT(for: date(instant)) / 60
    }

    private static func date(_ minutes: Int) -> Date { Date(timeIntervalSince1970: Double(minutes * 60)) }
}
