import Foundation
import RunRecord

/// Prints all that the graders say about tests. It receives values, whether a run has ended normally or has ended the
/// process. Only the tests' thread and the report of a crash use it, except where a method says otherwise.
enum Reporter {
    nonisolated(unsafe) private static var hasAnnouncedFailure: Bool = false

    static func testWillBegin(_ test: String) { Progress.testWillBegin(test) }

    /// Any thread may call this, even during a run.
    static func testIsSlow(_ text: String) {
        _ = write(RunOutput.standardError, text + "\n", text.utf8.count + 1)
        GraderMessage.progress(text).send()
    }

    /// - Parameters:
    ///   - entry: the test's runs, including this one.
    ///   - departure: replays the run to find its first departure from the paper.
    static func runDidEnd(_ verdict: RunVerdict, of entry: Gradebook.Entry, departure: () -> String? = { nil }) {
        guard !hasAnnouncedFailure, FirstFailure.isDue(verdict, of: entry) else { return }
        hasAnnouncedFailure = true
        let notice: [String] = FirstFailure.lines(
            about: verdict, of: entry.test, on: LabPage.of(entry.test), before: SelectedTests.following(entry.test))
        PromptOutput.write(([""] + notice + [""]).joined(separator: "\n"))
        guard !Report.isOutputDiscarded else { return }
        let ending: [String] = FirstFailure.ending(about: verdict, departure: departure())
        PromptOutput.write((ending + ["", ""]).joined(separator: "\n"))
    }

    static func testDidEnd(_ result: FinishedTest) {
        print(text(of: result), terminator: "")
        // A later test may crash the process, which would lose buffered output.
        fflush(nil)
    }

    /// What `testDidEnd` prints. XCTest itself prints an ordinary failure.
    static func text(of result: FinishedTest) -> String {
        guard let report = result.report else {
            let test: String = result.entry.test
            var lines: [String] =
                Report.needsFigures ? [Report.passed(result.verdicts, test: test, elapsed: result.elapsed)] : []
            lines +=
                result.events.map { Report.events($0, ofSeed: result.shown.seed, among: result.verdicts.count) } ?? []
            return (lines + result.warnings.map { "\n" + $0.text }).map { $0 + "\n" }.joined()
        }
        guard result.hasEndedProcess else { return "" }
        // Imitate XCTest's two failure lines, which editors and scripts parse, because XCTest cannot print them now.
        let name: Substring = report.test.drop { $0 != "." }.dropFirst().replacing("/", with: ".")
        let start: String = "\(result.source.file):\(result.source.line): error: \(name) : "
        let end: String = "\nTest Case '\(name)' failed (0.0 seconds)\n"
        guard report.isPrinted else { return start + "failed - " + Report.line(for: result.shown, among: []) + end }
        let rest: String =
            FatalEnding.leavesTests ? "The other tests run in a new process; XCTest counts only those.\n" : ""
        return "\n" + start + report.text + end + rest
    }

    /// - Returns: whether there was anything to say.
    static func scoreIsKnown(_ summary: Summary) -> Bool {
        guard let rendered = summary.rendered else { return false }
        remark(rendered.lines.joined(separator: "\n"))
        GraderMessage.summary(rendered).send()
        return true
    }

    /// Prints a line that is about no single test.
    static func remark(_ line: String) {
        print(line)
        fflush(nil)
    }
}
