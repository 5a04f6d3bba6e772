import Foundation

extension LabFailure {
    /// Ends the tests with one error, because every test would fail like this. It returns in a process whose output
    /// nobody reads.
    package func endAllTests() {
        let environment: LabEnvironment = .current
        guard case .grading = environment.mode, !environment.isGradingSubmission, !ForkedCopy.isCurrent else { return }
        let lines: [String] =
            picture.map(\.plain) + [""] + Report.wrapped("error: \(message.plain)", indent: 0)
            + Report.wrapped(question ?? "", indent: 0)
        RunOutput.restore()
        Progress.testDidEnd()
        print(lines.joined(separator: "\n"))
        StatusLine.end()
        // During a run, `exit` would be reported as the solution's crash.
        _exit(2)
    }
}
