import Foundation
import XCTest

/// Runs the labs' own tests part by part, and within a part in the order of the steps on the lab's page. A student's
/// first failure is then the one to work on next.
enum StepOrder {
    /// The tests that XCTest has created and that have not run yet. Only the tests' thread uses them.
    nonisolated(unsafe) private static var waiting: [String: LabTestCase] = [:]

    /// Apple's XCTest cannot be reordered, and `labs grade` expects XCTest's order.
    private static var isEnabled: Bool {
        #if canImport(ObjectiveC)
            false
        #else
            !LabEnvironment.current.isGradingSubmission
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

    /// Sorts by part, then by the first step that runs a test, and then by its position in that step. Where the
    /// page gives no order, the searches come last.
    static func sorted(_ tests: [String], page: (_ test: String) -> LabPage? = LabPage.of) -> [String] {
        guard tests.count > 1 else { return tests }
        let keys: [(Substring, Int, Int, Int, String)] = tests.map { test in
            let step: LabPage.Step? = page(test)?.firstStep(running: test)
            let isSearch: Bool = TestName(test).method.hasPrefix("testSearch")
            return (
                TestName(test).part ?? "", step?.number ?? .max, step?.position(of: test) ?? .max, isSearch ? 1 : 0,
                test
            )
        }
        return keys.sorted(by: <).map(\.4)
    }
}
