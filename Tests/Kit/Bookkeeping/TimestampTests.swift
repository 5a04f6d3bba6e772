import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// How times are read, and how much time lies between them.
final class TimestampTests: ClassTestCase {
    func testTimeAroundAChangeOfTheClocksIsElapsedTime() throws {
        for name in ["America/New_York", "Europe/Berlin", "Australia/Lord_Howe", "America/Santiago"] {
            let zone: TimeZone = try XCTUnwrap(TimeZone(identifier: name))
            var change: Date = Date(timeIntervalSince1970: 1_800_000_000)
            for _ in 1...2 {
                change = try XCTUnwrap(zone.nextDaylightSavingTimeTransition(after: change + 86_400))
                let setBack: Int = (zone.secondsFromGMT(for: change - 60) - zone.secondsFromGMT(for: change)) / 60
                var times: [(time: Timestamp, minute: Int)] = []
                for minute in [-1500, -1, 0, 29, 30, 59, 60, 1411] + stride(from: -130, to: 130, by: 37) {
                    let date: Date = change + Double(60 * minute)
                    let text: Substring = date.formatted(Date.ISO8601FormatStyle(timeZone: zone)).prefix(16)
                    // A local time that occurs twice means its first occurrence.
                    let meant: Int = minute >= 0 && minute < setBack ? minute - setBack : minute
                    times += [(Timestamp(date), minute), (try XCTUnwrap(Timestamp(String(text))), meant)]
                }
                for start in times {
                    XCTAssertEqual(
                        times.map { $0.time.minutes(after: start.time, in: zone) },
                        times.map { $0.minute - start.minute }, "\(start.time) in \(name)")
                }
            }
        }
    }

    func testAnExtensionLastsElapsedHoursAndDoubtfulTimesAreReported() throws {
        try useCourse("time-zone = America/New_York\nlate-penalty = 10%\n[Lab2A]\ndeadline = Friday, 13 March 2027")
        try put(
            "Grades/adjustments.csv",
            """
            student,assignment,kind,value,reason
            al,Lab2A,extension,2 days,flu
            al,Lab2A,submitted,2027-03-16 00:59,mail
            ed,Lab2A,submitted,2027-03-14 02:30,mail
            jo,Lab2A,submitted,2027-11-07 01:30,mail
            """)
        try grade(["al/a": "30", "ed/a": "30", "jo/a": "30"])
        XCTAssertEqual(try results(), ["al": "30", "ed": "27", "jo": "27"])
        assertSaid(
            "check: the deadline of Lab2A: 2027-03-13 23:59 is a Saturday, not a Friday",
            "check: ed: 2027-03-14 02:30 does not exist", "late: ed, by 2 hours 31 minutes (the clocks have changed)",
            "check: jo: 2027-11-07 01:30 occurs twice", "It counts as 2027-11-07 05:30 +00:00")
    }

    func testOrdinaryTimesAreRead() {
        let forms: [String: String] = [
            "2027-03-01 5pm": "01 17:00", "Mar 2, 2027 at 8am": "02 08:00", "March 22nd, 2027": "22 23:59",
            "Mon 1st of March 2027, 11 p.m.": "01 23:00", "2027-03-29 24:00": "30 00:00", "2027-03-01 noon": "01 12:00",
            "2027-03-15 AoE": "15 23:59 -12:00", "2027-03-01 915": "01 09:15", "2027-03-01 12am UTC": "01 00:00 +00:00",
            "Mon Mar 1 17:30:00 2027 -0500": "01 17:30 -05:00", "Date:   Mon Mar 1 17:30:00 2027": "01 17:30",
            "Mon Mar  1 17:30:00 UTC 2027": "01 17:30 +00:00", "2027-03-01 17:30 America/Chicago": "01 17:30 -06:00",
            "2027-03-20 12:30 america/new_york": "20 12:30 -04:00", "2027-03-01 5pm (Asia/Kolkata)": "01 17:00 +05:30",
        ]
        for (text, time) in forms {
            XCTAssertEqual(Timestamp(text)?.description, "2027-03-\(time)", text)
            XCTAssertNil(Timestamp(text)?.doubt(in: .gmt), text)
        }
    }

    func testARefusalNamesItsCause() {
        let causes: [String: String] = [
            "3/2/2027 8:15": "3/2/2027 is ambiguous", "3/14/27 8:15": "only two digits", "2027-13-01": "no such day",
            "2027-03-08 23:59 EST": "EST is ambiguous", "2027-03-01 5": "AM or PM", "2027-03-01 24:01": "no such time",
            "2027-03-01 midnight": "begin or end", "2027-03-01 13pm": "no such time",
            "Mar 1 at 11:59pm": "year is missing", "1 March 17:30": "year is missing", "3/14 8:15": "year is missing",
            "2027-03-01 17:30 America/Gotham": "not a time zone", "Mon Mar 1 17:30:00 CST 2027": "CST is ambiguous",
            "2027-11-07 01:30 America/Chicago": "clocks change", "2027-03-14 02:30 America/Chicago": "clocks change",
            "2027-03-01 15:00 CET": "the zone's name",
        ]
        for (text, cause) in causes { XCTAssert(Timestamp.advice(for: text).contains(cause), text) }
    }
}
