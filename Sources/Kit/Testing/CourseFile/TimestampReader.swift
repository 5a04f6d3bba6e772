import Foundation

/// Parses the text of a `Timestamp`.
struct TimestampReader {
    struct Mistake: Error {
        /// A sentence; nil if the text does not look like a time at all.
        var cause: String?
    }

    /// The wall-clock time, in minutes since 1970.
    let minutes: Int
    /// In minutes east of UTC; nil for local time.
    let offset: Int?
    /// Such as `is a Monday, not a Friday`.
    let wrongWeekday: String?

    static let calendar: Calendar = {
        var calendar: Calendar = Calendar(identifier: .gregorian)
        calendar.timeZone = .gmt
        return calendar
    }()
    private static let months: [String] = [
        "january", "february", "march", "april", "may", "june", "july", "august", "september", "october", "november",
        "december",
    ]
    private static let weekdays: [String] = [
        "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
    ]

    // Compiling a pattern takes far longer than matching it, and a roster has a time in every row.
    nonisolated(unsafe) private static let dayFirst =
        /(?:[a-z]+,? )?([0-9]{1,2})(?:st|nd|rd|th)?[ -](?:of )?([a-z]{3,})[.,]?[ -]([0-9]{4})/
    nonisolated(unsafe) private static let monthFirst =
        /(?:[a-z]+,? )?([a-z]{3,})\.? ([0-9]{1,2})(?:st|nd|rd|th)?,? ([0-9]{4})/
    nonisolated(unsafe) private static let clock =
        /([0-9]{1,2})(?:[:_.]?([0-9]{2})(?::[0-9]{2}(?:\.[0-9]+)?)?)? *(?:([ap])\.?m\.?(?!\w*\/))? *([-+(a-z].*|)/
    nonisolated(unsafe) private static let yearFirst = /([0-9]{4})[-\/]([0-9]{1,2})[-\/]([0-9]{1,2})/
    nonisolated(unsafe) private static let afterDate = /(?:,? +(?:at )?|t)(.+)/
    nonisolated(unsafe) private static let zoneName = /[a-z]+(?:\/[-+\w]+)+/
    /// As `git log` and `date` print it: the day, the time, perhaps a zone, and then the year.
    nonisolated(unsafe) private static let yearAfterTime =
        /([a-z]{3}) +([0-9]{1,2}) ([0-9]{2}:[0-9:]+(?: [-+a-z]\w*){0,2}) ([0-9]{4})(.*)/

    init(_ written: String) throws(Mistake) {
        let text: String = written.precomposedStringWithCompatibilityMapping.lowercased().trimmed
            .trimmingPrefix("date:").trimmed
        let word: Substring = text.prefix(while: \.isLetter)
        let named: String? = Self.weekdays.first { word.count >= 3 && $0.lowercased().hasPrefix(word) }
        var body: Substring = named == nil ? text[...] : text.dropFirst(word.count).drop(while: "., ".contains)
        if body.first?.isLetter == true, let match = body.wholeMatch(of: Self.yearAfterTime) {
            body = "\(match.1) \(match.2) \(match.4) \(match.3)\(match.5)"
        }
        let (day, rest): (DateComponents, Substring) = try Self.day(in: body)
        guard let date = Self.calendar.date(from: day), Self.calendar.component(.month, from: date) == day.month
        else { throw Mistake(cause: "The calendar has no such day.") }
        let (time, zone): (Int, Substring) = try Self.time(in: rest)
        minutes = Int(date.timeIntervalSince1970) / 60 + time
        let name: String = zone.trimmingCharacters(in: ["(", ")"])
        if name.wholeMatch(of: Self.zoneName) != nil {
            let spelling: Substring? = written.range(of: name, options: .caseInsensitive).map { written[$0] }
            offset = try Self.offset(ofZone: spelling.map(String.init) ?? name, at: minutes)
        } else {
            offset = zone.isEmpty ? nil : try Self.offset(name[...])
        }
        let weekday: String = Self.weekdays[Self.calendar.component(.weekday, from: date) - 1]
        wrongWeekday = named.flatMap { $0 == weekday ? nil : "is a \(weekday), not a \($0)" }
    }

    private static func day(in text: Substring) throws(Mistake) -> (DateComponents, rest: Substring) {
        func day(_ year: Substring, _ month: Int?, _ day: Substring, in match: Substring) throws(Mistake)
            -> (DateComponents, Substring)
        {
            guard let month, let year = Int(year), year >= 1970 else { throw Mistake() }
            return (DateComponents(year: year, month: month, day: Int(day)), text[match.endIndex...])
        }
        func month(_ name: Substring) -> Int? { months.firstIndex { $0.hasPrefix(name) }.map { $0 + 1 } }
        if let match = text.prefixMatch(of: yearFirst) {
            return try day(match.1, Int(match.2), match.3, in: match.0)
        } else if let match = text.prefixMatch(of: /([0-9]{1,2})\.([0-9]{1,2})\.([0-9]{4})/) {
            return try day(match.3, Int(match.2), match.1, in: match.0)
        } else if let match = text.prefixMatch(of: /([0-9]{1,2})\/([0-9]{1,2})\/([0-9]{4})/) {
            // Spreadsheets write D/M/Y or M/D/Y. The order is clear only if the day is above 12 or equals the month.
            let numbers: [Int] = [match.1, match.2].compactMap { Int($0) }.sorted()
            guard numbers[1] > 12 || numbers[0] == numbers[1] else {
                throw Mistake(cause: "\(match.0) is ambiguous, because the day or the month may come first.")
            }
            return try day(match.3, numbers[0], "\(numbers[1])", in: match.0)
        } else if let match = text.prefixMatch(of: dayFirst) {
            return try day(match.3, month(match.2), match.1, in: match.0)
        } else if let match = text.prefixMatch(of: monthFirst) {
            return try day(match.3, month(match.1), match.2, in: match.0)
        } else if let match = text.prefixMatch(of: /[0-9]{1,2}[-.\/][0-9]{1,2}[-.\/][0-9]{2}(?![0-9])/) {
            throw Mistake(cause: "\(match.0) is ambiguous, because its year has only two digits.")
        }
        let hasMonth: Bool = text.split { !$0.isLetter }.contains { $0.count >= 3 && month($0) != nil }
        if hasMonth || text.starts(with: /[0-9]{1,2}\/[0-9]/), !text.contains(/(?:19|20)[0-9]{2}/) {
            throw Mistake(cause: "The year is missing, or does not have four digits.")
        }
        throw Mistake()
    }

    /// - Returns: the minutes since the day began, and the text that follows.
    private static func time(in text: Substring) throws(Mistake) -> (Int, zone: Substring) {
        let lastMinute: Int = 24 * 60 - 1
        if text.isEmpty { return (lastMinute, text) }
        guard let rest = text.wholeMatch(of: afterDate)?.1 else { throw Mistake() }
        if rest.contains("midnight") { throw Mistake(cause: "Midnight is ambiguous: it may begin or end that day.") }
        if rest.hasPrefix("noon") { return (12 * 60, rest.dropFirst(4).drop(while: \.isWhitespace)) }
        if rest.first?.isLetter == true { return (lastMinute, rest) }
        guard let match = rest.wholeMatch(of: clock), var hour = Int(match.1), let minute = Int(match.2 ?? "0")
        else { throw Mistake() }
        guard match.2 != nil || match.3 != nil else { throw Mistake(cause: "The hour needs minutes, or AM or PM.") }
        guard minute < 60, match.3 == nil ? hour * 60 + minute <= 24 * 60 : (1...12).contains(hour) else {
            throw Mistake(cause: "A day has no such time.")
        }
        if let half = match.3 { hour = hour % 12 + (half == "p" ? 12 : 0) }
        return (hour * 60 + minute, match.4)
    }

    private static func offset(ofZone name: String, at minutes: Int) throws(Mistake) -> Int {
        let known: String? = TimeZone.knownTimeZoneIdentifiers.first { $0.lowercased() == name.lowercased() }
        guard let zone = TimeZone(identifier: known ?? name) else { throw unknownZone(name) }
        let instants: Set<Int> = Timestamp.occurrences(of: minutes, in: zone)
        guard instants.count == 1, let instant = instants.first else {
            throw Mistake(
                cause: "That time \(instants.isEmpty ? "does not exist" : "occurs twice") in \(zone.identifier), "
                    + "because the clocks change. Replace the zone with an offset such as -05:00.")
        }
        return minutes - instant
    }

    private static func unknownZone(_ name: some StringProtocol) -> Mistake {
        Mistake(cause: "'\(name.prefix(60))' is not a time zone such as America/New_York or -05:00.")
    }

    private static func offset(_ text: Substring) throws(Mistake) -> Int {
        if ["z", "utc", "gmt"].contains(text) { return 0 }
        // Anywhere on Earth.
        if text == "aoe" { return -12 * 60 }
        if let match = text.wholeMatch(of: /(?:utc|gmt)?([+-])([01]?[0-9])(?::?([0-5][0-9]))?/) {
            return (match.1 == "-" ? -1 : 1) * ((Int(match.2) ?? 0) * 60 + (match.3.flatMap { Int($0) } ?? 0))
        }
        guard text.wholeMatch(of: /[a-z]{1,3}t/) != nil else { throw unknownZone(text) }
        throw Mistake(
            cause: "An abbreviation such as \(text.uppercased()) is ambiguous. Write the zone's name, as in "
                + "Europe/Paris, or its offset. Delete it only if it is the time-zone of \(Course.fileName).")
    }
}
