import CPlatform
import Foundation
import RunRecord
import XCTest

#if !canImport(ObjectiveC)
    /// Chooses the terminal's form where a person reads the output, and then takes the place of XCTest's printer.
    ///
    /// The printer is put back while a test's own code runs, so assertions, skips and measurements look as usual.
    final class XCTestOutput: XCTestObservation {
        /// XCTest creates all tests before it adds its printer, so a test's initialiser can call this.
        static let install: Void = XCTestObservationCenter.shared.addTestObserver(XCTestOutput())

        /// Nil unless the terminal's form is used. Only one thread at a time runs a test.
        nonisolated(unsafe) private static var printer: (any XCTestObservation)?
        nonisolated(unsafe) private static var isPrinting: Bool = true
        /// Whether a failure that the printer misses is to be passed on to it.
        nonisolated(unsafe) private static var forwardsFailures: Bool = true

        /// For a failure that the terminal's form reports itself.
        static func withoutPrinting(_ body: () -> Void) {
            let wasPrinting: Bool = isPrinting
            setPrinting(false)
            forwardsFailures = false
            body()
            forwardsFailures = true
            setPrinting(wasPrinting)
        }

        static func silenceRestOfTest() { setPrinting(false) }

        private static func setPrinting(_ value: Bool) {
            guard let printer, value != isPrinting else { return }
            isPrinting = value
            let center: XCTestObservationCenter = .shared
            if value { center.addTestObserver(printer) } else { center.removeTestObserver(printer) }
        }

        /// Whether anything suggests that a program reads the output, even if that is a terminal.
        static func isReadByProgram(_ variables: [String: String], parent: [String]) -> Bool {
            ["CI", "QUORUM_EDITOR", "LAB_ORDER"].contains { variables[$0]?.isEmpty == false }
                || ["", "dumb"].contains(variables["TERM", default: ""]) || SwiftTestCommand(parent)?.isParallel == true
        }

        /// Finds XCTest's printer, which has no public name.
        static func printer(in value: Any, depth: Int = 3) -> (any XCTestObservation)? {
            if String(reflecting: type(of: value)) == "XCTest.PrintObserver" { return value as? any XCTestObservation }
            guard depth > 0 else { return nil }
            return Mirror(reflecting: value).children.lazy.compactMap { printer(in: $0.value, depth: depth - 1) }.first
        }

        func testBundleWillStart(_ testBundle: Bundle) {
            let variables: [String: String] = ProcessInfo.processInfo.environment
            guard !quorum_is_portable(), !Self.isReadByProgram(variables, parent: ParentProcess.command),
                case .grading = ProcessMode(variables), let printer = Self.printer(in: XCTestObservationCenter.shared),
                variables[GraderMessage.terminalVariable] == "1" || StatusLine.start()
            else { return }
            Self.printer = printer
            Self.setPrinting(false)
            Reporter.terminal = TerminalForm(
                TestList(tests: SelectedTests.asked),
                isColoured: variables["NO_COLOR", default: ""].isEmpty)
        }

        func testCaseWillStart(_ testCase: XCTestCase) {
            guard let terminal = Reporter.terminal else { return }
            terminal.caseWillBegin(SelectedTests.name(of: testCase))
            // XCTest notifies the observers that it had when it began to, so the printer misses this start.
            Self.setPrinting(true)
            testCase.addTeardownBlock { XCTestOutput.setPrinting(false) }
        }

        func testCase(
            _ testCase: XCTestCase, didFailWithDescription text: String, inFile file: String?, atLine line: Int
        ) {
            guard !Self.isPrinting, Self.forwardsFailures else { return }
            Self.printer?.testCase(testCase, didFailWithDescription: text, inFile: file, atLine: line)
        }

        func testCaseDidFinish(_ testCase: XCTestCase) {
            let run: XCTestRun? = testCase.testRun
            Reporter.terminal?.caseDidEnd(
                SelectedTests.name(of: testCase),
                with: run?.totalFailureCount ?? 0 > 0 ? .failed : run?.hasBeenSkipped == true ? .skipped : .passed)
        }

        func testBundleDidFinish(_ testBundle: Bundle) {
            // The pass shows its progress below the list.
            _ = RacePass.current
            Reporter.terminal?.endList()
        }
    }
#endif
