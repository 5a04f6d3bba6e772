import Linearizability
import XCTest

/// Random histories are printed in each of Jepsen's formats, and must be read back as they were.
final class JepsenFormatTests: XCTestCase {
    private struct Event {
        let process: String
        let type: String
        let function: String
        let value: String

        var map: String { "{:type :\(type), :f :\(function), :value \(value), :process \(process)}" }
        var line: String { "\(process)\t:\(type)\t:\(function)\t\(value)" + (type == "fail" ? "\tno \"leader" : "") }
        var json: String {
            let process = process == ":nemesis" ? "\"nemesis\"" : process
            let value = value.replacing(" ", with: ",").replacing("nil", with: "null")
            return #"{"process":\#(process),"type":"\#(type)","f":"\#(function)","value":\#(value)}"#
        }
    }

    func testRandomHistoriesRoundTripInEveryFormat() throws {
        for seed in 0..<60 as Range<UInt64> {
            let (events, expected) = randomHistory(seed: seed)
            for (text, unrelated) in printed(events) {
                let parsed = try ParsedHistory(text: text)
                XCTAssertEqual(parsed.descriptions, expected.map(\.text), text)
                XCTAssertEqual(precedence(parsed.intervals), precedence(expected.map(\.interval)), text)
                XCTAssertEqual(parsed.skipped.nemesisOperations, events.count { $0.process == ":nemesis" }, text)
                XCTAssertEqual(parsed.skipped.lines, unrelated, text)
            }
        }
    }

    func testUTF16ByteOrderMarksAndAllLineEndingsAreAccepted() throws {
        let (events, expected) = randomHistory(seed: 1)
        let text = "; é😀\n" + events.map(\.map).joined(separator: "\n")
        let utf16 = ("\u{feff}" + text).utf16.map { [UInt8($0 & 0xff), UInt8($0 >> 8)] }
        let texts = ["\u{feff}" + text, text.replacing("\n", with: "\r\n"), text.replacing("\n", with: "\r")]
        for bytes in texts.map({ Array($0.utf8) }) + [utf16.flatMap { $0 }, utf16.flatMap { $0.reversed() }] {
            let parsed = try ParsedHistory(bytes, options: ReadingOptions())
            XCTAssertEqual(parsed.descriptions, expected.map(\.text))
            XCTAssertEqual(parsed.intervals, expected.map { $0.interval.map { $0.map { $0 + 2 } } })
        }
    }

    /// - Returns: each file, and how many unrelated lines it has.
    private func printed(_ events: [Event]) -> [(text: String, unrelated: Int)] {
        func lines(_ print: (Event) -> String) -> String { events.map(print).joined(separator: "\n") + "\n" }
        let analysis = "INFO  jepsen.util - Analysis:\n{:type :ok,\n :f :read}\n\n" + lines(\.line)
        let logs = [
            "INFO  jepsen.util - ", "INFO [2020-01-01 10:00:00,000] jepsen worker 1 - jepsen.util ",
            "2020-01-01 10:00:00,000{GMT}\tINFO\t[jepsen worker 1] jepsen.print: ", "[main] jepsen.util: [ 12 ] ",
        ].map { prefix in (lines { prefix + $0.line } + analysis, 3 + events.count) }
        let jsonLog = lines { event in
            #"{"logger_name":"jepsen.print","message":\#(event.line.debugDescription)}"#
        }
        return logs + [
            (lines(\.map), 0), (lines { "#jepsen.history.Op" + $0.map }, 0),
            ("; a comment\n[" + lines { $0.map.replacing(",", with: "") } + "]", 0),
            ("(" + lines { $0.map.replacing(",", with: "\n") } + ")", 0),
            ("[" + events.map(\.map).joined() + "]", 0),
            (lines(\.line) + "  at a.stack.Trace\n", 1),
            (lines { $0.line.replacing("\t", with: "  ").replacing("no \"", with: ":") }, 0),
            (lines { "\u{1b}[1;32m\($0.line)\u{1b}[0m" }, 0),
            (lines(\.json), 0), ("[" + events.map(\.json).joined(separator: ",") + "]", 0),
            (jsonLog + #"{"logger_name":"jepsen.core","message":"Done"}"#, 1),
        ]
    }

    /// For each pair of operations, whether the first returned before the second was invoked.
    private func precedence(_ intervals: [[Int?]]) -> [Bool] {
        intervals.flatMap { first in intervals.map { first[1] ?? .max < $0[0]! } }
    }

    /// Odd seeds give independent keys.
    private func randomHistory(seed: UInt64) -> (events: [Event], expected: [(text: String, interval: [Int?])]) {
        var dice = Dice(seed: seed)
        var events: [Event] = []
        var expected: [(text: String, interval: [Int?])?] = []
        var open: [Int: (operation: Int, invocation: Event, key: Int)] = [:]
        let values = ["nil", "0", "-7", "\"a\"", "2.5"]
        func tuple(_ key: Int, _ value: String) -> String { seed.isMultiple(of: 2) ? value : "[\(key) \(value)]" }
        for time in 0..<30 {
            let process = Int(dice.next() % 4)
            let key = Int(dice.next() % 3)
            let a = values.randomElement(using: &dice)!
            let b = values.randomElement(using: &dice)!
            if process == 3 {
                events.append(Event(process: ":nemesis", type: "info", function: "start", value: "[1 2]"))
            } else if let (operation, invocation, key) = open.removeValue(forKey: process) {
                let type = ["ok", "ok", "fail", "info"].randomElement(using: &dice)!
                let isRead = invocation.function == "read"
                let value = isRead && type == "ok" ? tuple(key, a) : invocation.value
                events.append(Event(process: "\(process)", type: type, function: invocation.function, value: value))
                if type == "fail" { expected[operation] = nil }
                guard type == "ok" else { continue }
                expected[operation]?.text.replace(
                    " → ?", with: isRead ? " → \(a)" : invocation.function == "cas" ? " → ok" : "")
                expected[operation]?.interval[1] = time
            } else {
                let (function, value, arguments) = [
                    ("read", "nil", []), ("write", a, [a]), ("cas", "[\(a) \(b)]", [a, b]),
                ]
                .randomElement(using: &dice)!
                let words = (seed.isMultiple(of: 2) ? [] : ["key \(key)"]) + arguments
                events.append(
                    Event(process: "\(process)", type: "invoke", function: function, value: tuple(key, value)))
                open[process] = (expected.count, events[time], key)
                let text = words.isEmpty ? function : "\(function)(\(words.joined(separator: ", ")))"
                expected.append((text + " → ?", [time, nil]))
            }
        }
        return (events, expected.compactMap { $0 })
    }
}
