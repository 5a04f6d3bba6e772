import Foundation
import KitSupport

/// `LAB_STEP=3` narrows the selected tests to those of one step of the lab's page.
enum StepSelection {
    static let variable: String = "LAB_STEP"

    /// Nil if the variable is not set, or if somebody else has chosen this process's tests: `labs grade`, the parent of
    /// a worker, or a user who names a single test.
    private static let text: String? = {
        let variables: [String: String] = ProcessInfo.processInfo.environment
        guard let text = variables[variable], !text.isEmpty, variables["LAB_ORDER"] == nil,
            variables[ProcessMode.workerVariable] == nil, SelectedTests.filter.first?.hasPrefix("-") != true,
            !SelectedTests.isAlone || variables[doneVariable] != nil || ParallelRun.current != nil
        else { return nil }
        return text
    }()

    /// Set in the process that runs the narrowed tests.
    private static let doneVariable: String = "QUORUM_STEP_IS_SELECTED"

    /// The number of the chosen step.
    static var number: Int? { text.flatMap { Int($0) } }

    /// Starts this program again with only the step's tests, because XCTest cannot drop a selected test silently.
    static func apply() {
        guard let text, getenv(doneVariable) == nil else { return }
        do {
            let asked: [String] = ParallelRun.current?.tests ?? SelectedTests.asked
            if asked.isEmpty { throw Problem("the selected tests cannot be listed. Unset \(variable).") }
            let tests: [String] = try tests(ofStep: text, among: asked)
            guard ParallelRun.current == nil else {
                if !SelectedTests.filter.allSatisfy(tests.contains) { _exit(0) }
                return
            }
            setenv(doneVariable, "1", 1)
            let words: [String] = [CommandLine.arguments[0]] + TestProcess.current.arguments(running: tests)
            if let program = TestProcess.current.program { execv(program, words.map { strdup($0) } + [nil]) }
            throw Problem("\(variable) needs swift test. Unset it, and select the tests.")
        } catch {
            writeToStandardError("error: \(error)\n")
            _exit(2)
        }
    }

    /// - Throws: `Problem` unless the tests belong to one page, and some of them to that step.
    static func tests(ofStep text: String, among asked: [String], page: (String) -> LabPage? = LabPage.of) throws
        -> [String]
    {
        func problem(_ sentence: String) -> Problem {
            Problem("\(variable)=\(text.debugDescription) \(sentence)")
        }
        let tests: [String] = asked.filter { page($0)?.steps.isEmpty == false }
        guard let first = tests.first, let own = page(first) else {
            throw problem("names no step, because none of the selected tests is on a lab's page. Unset it.")
        }
        if let other = tests.first(where: { page($0)?.lab != own.lab }) {
            let parts: [String] = [first, other].map { TestName($0).coursePart }
            throw problem("can mean several labs. Name one part, as in --filter \(parts[0]) or --filter \(parts[1]).")
        }
        guard let step = own.steps.first(where: { "\($0.number)" == text }) else {
            throw problem("is not a step of \(own.path): write a number from 1 to \(own.steps.count).")
        }
        guard let command = own.command(for: step) else { throw problem("has no tests: see \(own.link(to: step)).") }
        let chosen: [String] = tests.filter { step.position(of: $0) != nil }
        guard !chosen.isEmpty else { throw problem("has none of the selected tests. Run: \(command.line)") }
        return chosen
    }
}
