import CourseFile
import Foundation
import KitSupport
import RunRecord
import Simulation

/// Single lines about a test, and the layout that all reports share.
enum Report {
    /// The line for a test that passed, with the figures of an average run.
    /// - Parameter elapsed: the test's real time. Runs can be parallel, so their times may add up to more.
    package static func passed(_ results: [RunVerdict], test: String, elapsed: Duration? = nil, isOfCourse: Bool = true)
        -> String
    {
        let method = test.split(separator: "/").last.map(String.init) ?? test
        func average(_ value: (RunStatistics) -> Double) -> Double {
            results.reduce(0) { $0 + value($1.statistics) } / Double(results.count)
        }
        let wall: Double =
            elapsed.map { $0 / .milliseconds(1) } ?? results.reduce(0) { $0 + $1.statistics.wallMilliseconds }
        let name = method.leftAligned(in: 24)
        let columns: [String?] = [
            decimal(average { $0.virtualSeconds }, 1) + " s virtual",
            counted(results[0].statistics.servers, "server"),
            whole(average { Double($0.rpcs) }) + " RPCs",
            bytes(average { Double($0.bytes) }),
            isOfCourse ? whole(average { Double($0.commits) }) + " commits" : nil,
            results.count == 1 ? "1 seed" : "\(results.count) seeds",
            decimal(wall, wall < 10 ? 1 : 0) + " ms",
        ]
        let line: String = "\(name) passed: " + columns.compactMap(\.self).joined(separator: ", ")
        return ([line] + notes(on: results, indent: 2, isOfCourse: isOfCourse)).joined(separator: "\n")
    }

    /// Says why a test that passed earns no points, or which of its situations it never reached.
    static func notes(on results: [RunVerdict], indent: Int, isOfCourse: Bool) -> [String] {
        if results.allSatisfy({ $0.missingWork != nil }), let absence = results.first?.missingWork {
            return wrapped("note: it earns no points, because \(absence)", indent: indent)
        }
        let marks: [String: Bool] = results.reduce(into: [:]) { $0.merge($1.marks) { $0 || $1 } }
        let cost: String = isOfCourse ? ", which costs no points" : ""
        return marks.filter { !$0.value }.keys.sorted().flatMap {
            wrapped("note: no run reached this situation, so it is untested\(cost): \($0)", indent: indent)
        }
    }

    // MARK: - Layout

    /// Wraps a text to the width of a report, with a hanging indent.
    static func wrapped(_ text: String, indent: Int, to width: Int = LineWidth.ofText) -> [String] {
        ColumnText.wrapped(text.plain, to: width - indent - 2).enumerated().map {
            String(repeating: " ", count: indent + ($0.offset == 0 ? 0 : 2)) + $0.element
        }
    }

    /// Wraps an indented line to the terminal's width.
    static func folded(_ event: String) -> [String] {
        guard let width = LineWidth.ofTerminal.map({ max($0, LineWidth.ofText) }), event.columns > width else {
            return [event]
        }
        let indent = String(event.prefix { $0 == " " })
        let lines = ColumnText.wrapped(String(event.dropFirst(indent.count)), to: width - indent.count - 6)
        return lines.enumerated().map { ($0.offset == 0 ? indent : indent + "      ") + $0.element }
    }

    private static func decimal(_ value: Double, _ places: Int) -> String {
        String(format: "%.\(places)f", value)
    }

    private static func whole(_ value: Double) -> String { decimal(value, 0) }

    private static func bytes(_ count: Double) -> String {
        count < 10_000 ? whole(count) + " B" : decimal(count / 1000, 1) + " kB"
    }
}
