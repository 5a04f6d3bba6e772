import Foundation

/// Decides whether an extra test runs. A filter for its lab, part or class selects it too, but does not ask for it.
enum ExtraTests {
    /// Whether this is an extra test to which the course gives no points.
    static func isUngraded(_ test: String) -> Bool {
        TestName.isExtra(test) && LabEnvironment.current.course.points(of: TestName(test), usually: nil) == nil
    }

    /// Whether this is an extra test that nobody has asked for.
    static func isDropped(_ test: String) -> Bool {
        guard isUngraded(test) else { return false }
        let environment: LabEnvironment = .current
        if case .survey = environment.mode { return false }
        if environment.order != nil || environment.replay?.run.test == test {
            return false
        }
        return ProcessInfo.processInfo.environment[TestName.extraVariable] != "1"
            && !isNamed(test, by: ParallelRun.current?.tests ?? SelectedTests.original, command: ParentProcess.command)
    }

    /// A test is named if only extra tests of its part are selected, or if `swift test` was given its method's name.
    /// - Parameters:
    ///   - selection: the selected tests and classes; empty for all.
    ///   - command: the words of the parent's command line.
    static func isNamed(_ test: String, by selection: [String], command: [String]) -> Bool {
        guard selection.contains(test) else { return false }
        let name: TestName = TestName(test)
        return selection.allSatisfy { TestName.isExtra($0) || TestName($0).part != name.part }
            || command.first?.hasSuffix("swift-test") == true && command.contains { $0.contains(name.method) }
    }
}
