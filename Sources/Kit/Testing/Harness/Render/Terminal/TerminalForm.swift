import BuildLayout
import Foundation
import RunRecord

/// The form for people: a row for each test, under its step, and then one report. XCTest prints none of its own lines.
final class TerminalForm: OutputForm {
    /// What is known of the test that XCTest is running. Its row waits for its end, because an assertion can follow its
    /// scenario.
    private struct Case {
        var scenarios: [FinishedTest] = []
        var omission: String?
        var hasRow: Bool = false
        var problems: Set<String?> = []
    }

    let style: TerminalStyle
    private let count: Int
    private let nameWidth: Int
    private var current: Case = Case()
    /// Another process may have listed the earlier tests.
    private var heading: String? = Gradebook.current.withLock { $0.entries.last?.test }.map(TestList.heading)
    /// The first heading waits for the line about the `FirstPass`, which belongs above it.
    private var waitingHeading: [String] = []
    /// The tests that XCTest has failed for a reason that no report gives.
    private var otherFailures: [String] = []

    init(_ list: TestList, isColoured: Bool) {
        style = TerminalStyle(
            width: LineWidth.ofStory, rows: Terminal.rows, isColoured: isColoured, listHeight: list.height)
        count = list.tests.count
        nameWidth = list.nameWidth
    }

    // MARK: - XCTest's cases

    func caseWillBegin(_ test: String) {
        current = Case()
        let title: String = TestList.heading(of: test)
        if title != heading { waitingHeading = style.lines(ofHeading: title) }
        if !FirstPass.current.isDue { write([]) }
        heading = title
        StatusLine.show(status(of: test))
    }

    /// - Parameter mark: XCTest's own verdict.
    func caseDidEnd(_ test: String, with mark: TestRow.Mark) {
        let failed: FinishedTest? = current.scenarios.first { $0.report != nil }
        if let failed {
            write(TestRow(failed))
        } else if let passed = current.scenarios.last, mark == .passed {
            write(TestRow(passed))
        } else if let reason = current.omission, mark != .failed {
            write(TestRow(test: test, mark: .skipped, cells: ["left out, because \(reason)"]))
        } else {
            write(TestRow(test: test, mark: mark, cells: mark == .skipped ? ["skipped"] : []))
        }
        adviseOnStopping()
        if mark == .failed, failed == nil { otherFailures.append(test) }
        // The lab's page explains the labs' own tests. Of any other, the author needs every message.
        let isAdded: Bool = TestName(test).part == nil
        for scenario in current.scenarios {
            if isAdded, scenario.report != nil, !SelectedTests.isAlone { writeProblem(of: scenario.shown, in: .max) }
            if scenario.report == nil, isAdded || SelectedTests.isAlone {
                write(Report.notes(on: scenario.verdicts, indent: 4, isOfCourse: !scenario.entry.isOutsideKit))
            }
            write(scenario.eventLines.flatMap(style.foldedEvent) + scenario.warnings.flatMap { $0.lines(in: style) })
        }
    }

    /// A mistake can make the remaining tests slow, so Ctrl-C leaves the cause on the screen too.
    private func adviseOnStopping() {
        guard let test = current.scenarios.first(where: { $0.report != nil })?.entry.test else { return }
        let progress: StepProgress = StepProgress(entries: Gradebook.current.withLock { $0.entries })
        guard let report = progress.focus?.report, report.test == test, !progress.failsAsExpected else { return }
        let next: [String] = [
            "For the whole report, run:", report.replayLine,
        ]
        // A wider screen could exceed the length that the status line accepts.
        let screen: LastScreen = LastScreen(
            report: report, scoreHeading: "", score: [], next: next, width: min(style.width, 80), omission: "...")
        StatusLine.advise(screen.summary.advice.filter { !$0.isEmpty })
    }

    // MARK: - Graded tests

    func testIsRunning(_ state: Progress.State, isSlow: Bool) {
        let time: String = ", \(state.seconds) s: "
        let whole: String = status(of: state.test) + time + (state.situation ?? state.activity)
        // What a slow run is waiting for matters more than the test's name.
        let isCrowded: Bool = state.situation?.contains(" waiting ") == true && whole.columns > style.width
        let line: String = isCrowded ? "\(state.seconds) s: \(state.situation ?? "")" : whole
        StatusLine.show(TerminalStyle.clipped(line, to: style.width))
    }

    func testIsLeftOut(_ test: String, reason: String) { current.omission = reason }

    func announce(_ verdict: RunVerdict, of test: String, departure: () -> String?) {
        write(TestRow(test, failedBy: verdict))
        writeProblem(of: verdict, in: TestName(test).part == nil ? .max : 2)
        StatusLine.advise([
            "For a report of the first failure, run:", SuggestedCommand.replay(test, verdict).line,
        ])
    }

    func firstPassDidEnd(_ sentence: String) { emit(style.folded(sentence)) }

    func testDidEnd(_ test: FinishedTest) {
        guard test.hasEndedProcess else { return current.scenarios.append(test) }
        // Swift prints its message before each crash, and the same line often crashes every test.
        if let message = CrashCause.runtimeMessage, message.hasSuffix("\n") { StatusLine.mute(message) }
        write(TestRow(test))
        if test.report?.isPrinted == true || TestName(test.entry.test).part == nil && !SelectedTests.isAlone {
            writeProblem(of: test.shown, in: .max)
        }
    }

    func lastWords(about test: FinishedTest) -> String {
        let replay: String = SuggestedCommand.replay(test.entry.test, test.shown).line
        let lines: [String] = [TestRow(test).line(in: style, nameWidth: nameWidth)] + problem(of: test.shown, in: .max)
        return (lines + [replay, ""]).joined(separator: "\n")
    }

    // MARK: - The end

    func scoreIsPostponed(until target: String) { endList() }

    func show(_ summary: Summary) -> TestSummary? {
        var summary: Summary = summary
        summary.style = style
        var rendered: TestSummary? = summary.rendered
        let lines: [String] = (rendered?.lines ?? []).flatMap {
            TerminalStyle.isCommand($0) ? [style.paint($0, .heading)] : style.folded($0)
        }
        rendered?.lines = lines
        // An older picture would be taken for this failure's.
        if let report = rendered?.report, report.timeline == nil { unlink(RecordFiles.latestTimeline) }
        endList()
        if rendered != nil { remark(lines.joined(separator: "\n")) }
        return rendered
    }

    /// Call it when no test follows. Later calls do nothing.
    func endList() {
        let names: String = otherFailures.map { TestName($0).method }.joined(separator: ", ")
        if !otherFailures.isEmpty { write([""] + style.folded("Failed for a reason that is printed above: \(names)")) }
        otherFailures = []
        StatusLine.end()
    }

    func remark(_ line: String) {
        StatusLine.startNewLine()
        print(line)
        StatusLine.end()
    }

    // MARK: - Lines

    private func status(of test: String) -> String {
        let number: Int = max(1, count - SelectedTests.following(test).count)
        return "[\(number)/\(count)\(Progress.timeLeft.map { ", \($0)" } ?? "")] \(TestName(test).method)"
    }

    private func problem(of verdict: RunVerdict, in rows: Int) -> [String] {
        var text: String = verdict.beginning?.fact ?? verdict.failure?.message ?? ""
        if verdict.failure?.kind == .testError, let remedy = verdict.failure?.question { text += " " + remedy }
        let words: String = text.plain.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let width: Int = min(style.width, LineWidth.ofText) - 4
        var lines: [String] = ColumnText.wrapped(words, to: width)
        if lines.count > rows {
            lines =
                lines.prefix(rows - 1) + [TerminalStyle.clipped(lines[(rows - 1)...].joined(separator: " "), to: width)]
        }
        return lines.map { "    " + $0 }
    }

    private func writeProblem(of verdict: RunVerdict, in rows: Int) {
        if current.problems.insert(verdict.failure?.message).inserted { write(problem(of: verdict, in: rows)) }
    }

    private func write(_ row: TestRow) {
        if !current.hasRow { write([row.line(in: style, nameWidth: nameWidth)]) }
        current.hasRow = true
    }

    private func write(_ lines: [String]) {
        emit(waitingHeading + lines)
        waitingHeading = []
    }

    private func emit(_ lines: [String]) {
        guard !lines.isEmpty else { return }
        StatusLine.startNewLine()
        print(lines.joined(separator: "\n"))
        fflush(nil)
        GraderMessage.rows(lines).send()
    }
}
