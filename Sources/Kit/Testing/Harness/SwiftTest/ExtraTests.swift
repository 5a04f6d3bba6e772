import Foundation

/// Decides whether an extra test runs although the profile lacks it. A filter for its lab, part or class selects it
/// too, but does not ask for it.
enum ExtraTests {
    static func isOutsideProfile(_ test: String) -> Bool {
        TestName.isExtra(test) && TestName(test).isExtra(outside: LabEnvironment.current.profile)
    }

    /// Whether this is an extra test that the profile and the course leave out.
    static func isUngraded(_ test: String) -> Bool {
        guard TestName.isExtra(test) else { return false }
        let usual: Int? = isOutsideProfile(test) ? nil : 0
        return LabEnvironment.current.course.points(of: TestName(test), usually: usual) == nil
    }

    /// Whether this is an extra test that nobody has asked for.
    /// - Parameter selection: the selected tests, if they are not this process's.
    static func isDropped(_ test: String, from selection: [String]? = nil) -> Bool {
        guard isUngraded(test) else { return false }
        let environment: LabEnvironment = .current
        if case .survey = environment.mode { return false }
        if environment.isGradingSubmission || environment.replay?.run.test == test {
            return false
        }
        // A worker gets only the tests that its parent runs.
        if environment.isWorker || ProcessInfo.processInfo.environment[TestName.extraVariable] == "1" { return false }
        let selection: [String] = selection ?? ParallelRun.current?.tests ?? SelectedTests.original
        return !isNamed(test, by: selection, among: SelectedTests.all, command: ParentProcess.command)
    }

    /// A test is named if only extra tests of its part are selected, or if a filter of `swift test` spells out its
    /// suffix or selects only such tests. A list of tests names it unless that holds its whole class.
    /// - Parameters:
    ///   - selection: the selected tests and classes; empty for all.
    ///   - command: the words of the parent's command line.
    static func isNamed(
        _ test: String, by selection: [String], among all: @autoclosure () -> [String], command: [String]
    ) -> Bool {
        guard selection.contains(test) else { return false }
        func isOrdinary(_ other: String) -> Bool {
            !TestName.isExtra(other) && TestName(other).part == TestName(test).part
        }
        let others: [String] = selection.filter(isOrdinary)
        if others.isEmpty { return true }
        guard let filters = SwiftTestCommand(command)?.filters else {
            let part: [String] = all().filter(isOrdinary)
            let siblings: [String] = part.filter { $0.hasPrefix(test.prefix { $0 != "/" } + "/") }
            return !(siblings.isEmpty ? part : siblings).allSatisfy(selection.contains)
        }
        return filters.contains { filter in
            SwiftTestCommand.matches(filter, test)
                && (filter.contains("AsExtra") || !others.contains { SwiftTestCommand.matches(filter, $0) })
        }
    }
}
