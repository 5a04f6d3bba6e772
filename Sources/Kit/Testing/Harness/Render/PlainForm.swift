import Foundation
import RunRecord

/// The form for pipes, editors and CI. XCTest prints its own lines, including that of each ordinary failure.
struct PlainForm: OutputForm {
    func testIsRunning(_ state: Progress.State, isSlow: Bool) {
        guard isSlow else { return }
        let text: String = state.sentences + "\n"
        _ = write(RunOutput.standardError, text, text.utf8.count)
    }

    func testIsLeftOut(_ test: String, reason: String) {
        // Elsewhere, XCTest prints the test as skipped.
        #if canImport(ObjectiveC)
            remark("\(TestName(test).method) is left out: \(reason)")
        #endif
    }

    func announce(_ verdict: RunVerdict, of test: String, departure: () -> String?) {
        let notice: [String] = FirstFailure.lines(
            about: verdict, of: test, on: LabPage.of(test), before: SelectedTests.following(test))
        PromptOutput.write(([""] + notice + [""]).joined(separator: "\n"))
        guard !Report.isOutputDiscarded else { return }
        let ending: [String] = FirstFailure.ending(about: verdict, departure: departure())
        PromptOutput.write((ending + ["", ""]).joined(separator: "\n"))
    }

    func firstPassDidEnd(_ sentence: String) { remark(sentence) }

    func testDidEnd(_ test: FinishedTest) {
        if test.hasEndedProcess { return remark(String(lastWords(about: test).dropLast())) }
        guard test.report == nil else { return }
        if Report.needsFigures {
            let isOfCourse: Bool = !test.entry.isOutsideKit
            print(Report.passed(test.verdicts, test: test.entry.test, elapsed: test.elapsed, isOfCourse: isOfCourse))
        }
        for line in test.eventLines + test.warnings.map({ "\n" + $0.text }) { print(line) }
        // A later test may crash the process, which would lose buffered output.
        fflush(nil)
    }

    /// Imitates XCTest's two failure lines, which editors and scripts parse, because XCTest cannot print them now.
    func lastWords(about test: FinishedTest) -> String {
        let name: Substring = test.entry.test.drop { $0 != "." }.dropFirst().replacing("/", with: ".")
        let start: String = "\(test.source.file):\(test.source.line): error: \(name) : "
        let end: String = "\nTest Case '\(name)' failed (0.0 seconds)\n"
        guard let report = test.report, report.isPrinted else {
            return start + "failed - " + Report.line(for: test.shown, among: []) + end
        }
        let rest: String =
            FatalEnding.leavesTests ? "The other tests run in a new process; XCTest counts only those.\n" : ""
        return "\n" + start + report.text + end + rest
    }

    func scoreIsPostponed(until target: String) {
        remark("The score follows when all test targets have run, including \(target).")
    }

    func show(_ summary: Summary) -> TestSummary? {
        guard let rendered = summary.rendered else { return nil }
        remark(rendered.lines.joined(separator: "\n"))
        return rendered
    }

    func remark(_ line: String) {
        print(line)
        fflush(nil)
    }
}
