import Foundation
import XCTest

/// Runs the labs' own tests part by part, and within a part in the order of the steps on the lab's page. A student's
/// first failure is then the one to work on next. The order comes from the page's `swift test --filter` commands.
enum StepOrder {
    /// The tests that XCTest has created and that have not run yet. Only the tests' thread uses them.
    nonisolated(unsafe) private static var waiting: [String: LabTestCase] = [:]

    /// Apple's XCTest cannot be reordered, and `labs grade` expects XCTest's order.
    private static var isEnabled: Bool {
        #if canImport(ObjectiveC)
            false
        #else
            LabEnvironment.current.order == nil
        #endif
    }

    /// XCTest creates all selected tests before it runs the first.
    static func add(_ test: LabTestCase) {
        let name = SelectedTests.name(of: test)
        if hasSteps(name) { waiting[name] = test }
    }

    /// Removes and returns the pending tests in order. They must run before any other graded test.
    static func takeWaitingTests() -> [LabTestCase] {
        defer { waiting = [:] }
        return waiting.isEmpty || !isEnabled ? [] : sorted(Array(waiting.keys)).compactMap { waiting[$0] }
    }

    /// The order in which tests will run.
    /// - Parameter tests: in XCTest's order.
    static func arrange(_ tests: [String]) -> [String] {
        guard isEnabled, let first = tests.firstIndex(where: SelectedTests.isGrader) else { return tests }
        let moved = Set(tests.filter { hasSteps($0) && SelectedTests.isGrader($0) })
        return Array(tests[..<first]) + sorted(Array(moved)) + tests[first...].filter { !moved.contains($0) }
    }

    /// Whether the test's target belongs to a part of a lab, such as `Lab2ATests`. Hidden tests keep XCTest's order, so
    /// that their classes' `setUp` runs first.
    private static func hasSteps(_ test: String) -> Bool { TestName(test).part != nil }

    /// - Parameter page: returns the text of the page of a part such as `2A`.
    static func sorted(_ tests: [String], page: (_ part: Substring) -> String = page(of:)) -> [String] {
        guard tests.count > 1 else { return tests }
        return Dictionary(grouping: tests) { TestName($0).part ?? "" }.sorted { $0.key < $1.key }.flatMap {
            part, tests in
            let filters = filters(on: page(part))
            return tests.map { (position: position(of: $0, among: filters), name: $0) }
                .sorted { ($0.position.0, $0.position.1, $0.name) < ($1.position.0, $1.position.1, $1.name) }.map(
                    \.name)
        }
    }

    /// The test's sort key: the index of the first filter that matches it, and its position within that filter.
    private static func position(of test: String, among filters: [NSRegularExpression]) -> (Int, Int) {
        let whole = NSRange(location: 0, length: test.utf16.count)
        guard let step = filters.firstIndex(where: { $0.firstMatch(in: test, range: whole) != nil }) else {
            return (.max, .max)
        }
        let words = filters[step].pattern.split { !$0.isLetter && !$0.isNumber && $0 != "_" }
        return (step, words.firstIndex(of: TestName(test).method) ?? .max)
    }

    /// Extracts the patterns of the `swift test --filter` commands on a lab's page, starting at the page's first step.
    private static func filters(on page: String) -> [NSRegularExpression] {
        let lines = page.components(separatedBy: "\n")
        let start = lines.firstIndex { $0.hasPrefix("#") && $0.contains("# Step ") } ?? 0
        return lines[start...].compactMap { line in
            // Skip commands that are only mentioned in prose, where they appear between backticks.
            guard let command = line.range(of: "swift test --filter "), !line.contains("`") else { return nil }
            let pattern = line[command.upperBound...].prefix { !$0.isWhitespace }.filter { $0 != "'" }
            return try? NSRegularExpression(pattern: String(pattern))
        }
    }

    /// Empty if the page is missing. The tests then run in the order of their names.
    private static func page(of part: Substring) -> String {
        let kit = LabEnvironment.kit
        let lab = LabName(label: part).flatMap { TestCatalogue(kit: kit).folders[$0.description] }
        return lab.flatMap { try? String(contentsOfFile: "\(kit)/Sources/\($0)/HANDOUT.md", encoding: .utf8) } ?? ""
    }
}
