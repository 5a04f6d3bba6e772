import Foundation
import RunRecord

/// A way to print tests. See `Reporter` for the meaning of each method.
protocol OutputForm {
    func testIsRunning(_ state: Progress.State, isSlow: Bool)
    func testIsLeftOut(_ test: String, reason: String)
    func announce(_ verdict: RunVerdict, of test: String, departure: () -> String?)
    func firstPassDidEnd(_ sentence: String)
    func testDidEnd(_ test: FinishedTest)
    func lastWords(about test: FinishedTest) -> String
    func scoreIsPostponed(until target: String)
    func show(_ summary: Summary) -> TestSummary?
    func remark(_ line: String)
}

/// Prints all that the graders say about tests, in the form for people or in the one for programs. It receives the same
/// values whether a run has ended normally or has ended the process.
///
/// Only the tests' thread and the report of a crash use it, except where a method says otherwise.
enum Reporter {
    /// `XCTestOutput` may set this before the first test.
    nonisolated(unsafe) static var terminal: TerminalForm?
    nonisolated(unsafe) private static var hasAnnouncedFailure: Bool = false

    private static var form: any OutputForm { terminal ?? PlainForm() }
    /// Nil in the form for programs.
    static var style: TerminalStyle? { terminal?.style }

    static func testWillBegin(_ test: String) { Progress.testWillBegin(test) }

    /// Any thread may call this, even during a run.
    /// - Parameter isSlow: whether it is time to remark on the delay.
    static func testIsRunning(_ state: Progress.State, isSlow: Bool) {
        form.testIsRunning(state, isSlow: isSlow)
        if isSlow { GraderMessage.progress(state.sentences).send() }
    }

    static func testIsLeftOut(_ test: String, reason: String) { form.testIsLeftOut(test, reason: reason) }

    /// - Parameters:
    ///   - entry: the test's runs, including this one.
    ///   - departure: replays the run to find its first departure from the paper.
    static func runDidEnd(_ verdict: RunVerdict, of entry: Gradebook.Entry, departure: () -> String? = { nil }) {
        guard !hasAnnouncedFailure, FirstFailure.isDue(verdict, of: entry) else { return }
        hasAnnouncedFailure = true
        form.announce(verdict, of: entry.test, departure: departure)
    }

    /// - Parameter sentence: says that the other seeds follow.
    static func firstPassDidEnd(_ sentence: String) { form.firstPassDidEnd(sentence) }

    static func testDidEnd(_ test: FinishedTest) { form.testDidEnd(test) }

    /// The text for `LastResort`.
    static func lastWords(about test: FinishedTest) -> String { form.lastWords(about: test) }

    /// - Parameter target: a test target whose runner has yet to start.
    static func scoreIsPostponed(until target: String) { form.scoreIsPostponed(until: target) }

    /// - Returns: whether there was anything to say.
    static func scoreIsKnown(_ summary: Summary) -> Bool {
        guard let shown = form.show(summary) else { return false }
        GraderMessage.summary(shown).send()
        return true
    }

    /// Prints a line that is about no single test.
    static func remark(_ line: String) { form.remark(line) }
}
