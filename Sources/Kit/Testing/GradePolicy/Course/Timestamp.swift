import Foundation

/// A date and time as an instructor or a course system writes it, with or without an offset from UTC.
package struct Timestamp: Codable, Equatable, Sendable, CustomStringConvertible {
    /// The wall-clock time, in whole minutes since 1970. Seconds are dropped, so 23:59:40 meets a deadline of 23:59.
    private var minutes: Int
    /// In minutes east of UTC; nil for local time.
    private let offset: Int?

    /// Examples of valid timestamps, for error messages.
    package static let advice: String = "Write 2027-02-08 23:59 or 8 Feb 2027 11:59 PM."

    private static let months: [String] = [
        "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
        "december",
    ]
    private static let calendar: Calendar = {
        var calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        return calendar
    }()

    /// A date without a time means 23:59.
    /// - Returns: nil if the text is not a time, or is as ambiguous as 2/8/2027.
    package init?(_ text: String) {
        let text = text.precomposedStringWithCompatibilityMapping.lowercased().trimmingCharacters(in: .whitespaces)
        guard let (day, rest) = Self.day(in: text), let date = Self.calendar.date(from: day),
            Self.calendar.dateComponents([.month], from: date).month == day.month
        else { return nil }
        let midnight = Int(date.timeIntervalSince1970) / 60
        guard !rest.isEmpty else {
            minutes = midnight + 24 * 60 - 1
            offset = nil
            return
        }
        let clock =
            /(?:,? +(?:at )?|t)([0-9]{1,2})[:_.]?([0-9]{2})(?::[0-9]{2}(?:\.[0-9]+)?)? *(?:([ap])\.?m\.?)? *(.*)/
        guard let match = rest.wholeMatch(of: clock), var hour = Int(match.1), let minute = Int(match.2),
            minute < 60, (match.3 == nil ? 0...23 : 1...12).contains(hour)
        else { return nil }
        if let half = match.3 { hour = hour % 12 + (half == "p" ? 12 : 0) }
        minutes = midnight + hour * 60 + minute
        offset = Self.offset(match.4)
        if offset == nil, !match.4.isEmpty { return nil }
    }

    package init(_ date: Date) {
        minutes = Int(date.timeIntervalSince1970) / 60
        offset = 0
    }

    private static func day(in text: String) -> (DateComponents, rest: Substring)? {
        func day(_ year: Substring, _ month: Int?, _ day: Substring, _ end: String.Index) -> (
            DateComponents, Substring
        )? {
            guard let month, let year = Int(year), let day = Int(day), (1...12).contains(month), year >= 1970
            else { return nil }
            return (DateComponents(year: year, month: month, day: day), text[end...])
        }
        func month(_ name: Substring) -> Int? { months.firstIndex { $0.hasPrefix(name) }.map { $0 + 1 } }
        if let match = text.prefixMatch(of: /([0-9]{4})[-\/]([0-9]{1,2})[-\/]([0-9]{1,2})/) {
            return day(match.1, Int(match.2), match.3, match.range.upperBound)
        } else if let match = text.prefixMatch(of: /([0-9]{1,2})\.([0-9]{1,2})\.([0-9]{4})/) {
            return day(match.3, Int(match.2), match.1, match.range.upperBound)
        } else if let match = text.prefixMatch(of: /([0-9]{1,2})\/([0-9]{1,2})\/([0-9]{4})/) {
            // Spreadsheets write D/M/Y or M/D/Y. The order is clear only if the day is above 12 or equals the month.
            let numbers = [match.1, match.2].compactMap { Int($0) }.sorted()
            guard numbers[1] > 12 || numbers[0] == numbers[1] else { return nil }
            return day(match.3, numbers[0], "\(numbers[1])", match.range.upperBound)
        } else if let match = text.prefixMatch(of: /(?:[a-z]+,? )?([0-9]{1,2})[ -]([a-z]{3,})[.,]?[ -]([0-9]{4})/) {
            return day(match.3, month(match.2), match.1, match.range.upperBound)
        } else if let match = text.prefixMatch(of: /(?:[a-z]+,? )?([a-z]{3,})\.? ([0-9]{1,2}),? ([0-9]{4})/) {
            return day(match.3, month(match.1), match.2, match.range.upperBound)
        }
        return nil
    }

    private static func offset(_ text: Substring) -> Int? {
        if ["z", "utc", "gmt"].contains(text) { return 0 }
        guard !text.isEmpty, let match = text.wholeMatch(of: /(?:utc|gmt)?([+-])([01]?[0-9])(?::?([0-5][0-9]))?/)
        else { return nil }
        return (match.1 == "-" ? -1 : 1) * ((Int(match.2) ?? 0) * 60 + (match.3.flatMap { Int($0) } ?? 0))
    }

    package var description: String {
        let day = Self.calendar.dateComponents([.year, .month, .day], from: Self.date(minutes))
        let text = String(
            format: "%04d-%02d-%02d %02d:%02d", day.year ?? 0, day.month ?? 0, day.day ?? 0, minutes / 60 % 24,
            minutes % 60)
        guard let offset else { return text }
        return text + (offset < 0 ? " -" : " +") + String(format: "%02d:%02d", abs(offset) / 60, abs(offset) % 60)
    }

    package func adding(minutes: Int) -> Timestamp {
        var later = self
        later.minutes += minutes
        return later
    }

    /// The minutes from `other` to this time, in a time zone's local time.
    /// - Returns: nil if only one of the two is a local time, and the zone is not known.
    package func minutes(after other: Timestamp, in zone: TimeZone?) -> Int? {
        guard zone != nil || (offset == nil) == (other.offset == nil) else { return nil }
        return localMinutes(in: zone ?? .gmt) - other.localMinutes(in: zone ?? .gmt)
    }

    private func localMinutes(in zone: TimeZone) -> Int {
        offset.map { minutes - $0 + zone.secondsFromGMT(for: Self.date(minutes - $0)) / 60 } ?? minutes
    }

    private static func date(_ minutes: Int) -> Date { Date(timeIntervalSince1970: Double(minutes * 60)) }
}
