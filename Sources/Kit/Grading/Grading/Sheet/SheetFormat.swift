import BuildLayout
import GradePolicy
import Foundation

package enum SheetFormat: String, CaseIterable, Codable, Sendable {
    case text, json, junit, gradescope, classroom50, prairielearn, autolab

    package var suffix: String {
        switch self {
        case .text, .autolab: ".txt"
        case .junit: ".xml"
        case .json, .gradescope, .classroom50, .prairielearn: ".json"
        }
    }

    /// Whether its system takes any file of results for a score, and reports a failed grading only if there is none.
    package var failsByOmission: Bool { [.gradescope, .classroom50].contains(self) }

    /// The sheet as a file of this format. All but `json`, which is for instructors, may reach students.
    package func render(_ sheet: ScoreSheet) throws -> Data {
        let sheet = self == .json ? sheet : sheet.forStudents
        if failsByOmission, !sheet.hasScore { return try JSONSheet.encode(["output": sheet.summary]) }
        return switch self {
        case .text: Data(TextSheet.render(sheet).utf8)
        case .json: try JSONSheet.render(sheet)
        case .junit: Data(JUnitSheet.render(sheet).utf8)
        case .gradescope: try GradescopeSheet.render(sheet)
        case .classroom50:
            try ClassroomSheet.render(sheet, environment: ProcessInfo.processInfo.environment, date: Date())
        case .prairielearn: try PrairieLearnSheet.render(sheet)
        case .autolab: try AutolabSheet.render(sheet)
        }
    }
}

extension ScoreSheet {
    /// The points, and how they were counted.
    var headline: String {
        if let reason = whyNoScore {
            return decidedResult.map { "\($0) after adjustments, out of \(maximum) points (\(reason))" }
                ?? "no score, because \(reason)"
        }
        let earned = "\(points) of \(maximum) points"
        let isOfPuzzles = lines.first?.test.part == TestName.puzzlePart
        return (adjustedResult.map { "\($0) after adjustments (earned: \(earned))" } ?? earned)
            + (isOfPuzzles ? "" : ", with \(counted(seeds, "seed")) for each test (profile \(profileLabel))")
    }

    /// Nil if it has a score.
    package var whyNoScore: String? {
        if hasScore { return nil }
        if status == .incomplete { return "grading did not finish" }
        guard obstacle == nil else { return "the submission could not be judged" }
        return "\(counted(unjudgedLines.count, "test")) could not be judged"
    }

    /// The result of a sheet without a score, if an adjustment has set one.
    private var decidedResult: String? {
        outcomes?.contains { $0.result != nil || $0.isExcused } == true ? adjustedResult : nil
    }

    /// What a sheet without a score says after its headline.
    var noScoreLines: [String] {
        hasScore || decidedResult != nil ? [] : ["This is not a score of 0. Tell your instructor."]
    }

    package var exclusionLines: [String] {
        exclusion.map { ["This submission does not count, because \($0)."] }
            ?? (isOpen && hasScore ? ["This grade is not final, because the instructor has yet to settle it."] : [])
    }

    /// A sentence for each warning.
    var warningLines: [String] {
        warnings.map { "Warning in \(counted($0.runs, "run")) (no points lost): \($0.citation.line)" }
    }

    /// A note for each decision that was made while reading the submission's files.
    var intakeLines: [String] { (intakeNotes ?? []).map { "Note: \($0)" } }

    /// The score and what lowered it, for the student.
    var summary: String {
        guard hasScore else { return TextSheet.render(self).capped }
        let totals = totals
        let mit = totals.mit.map { [$0.sheetLine + "."] } ?? []
        let explanations: [String] = totals.scalings + totals.caps + totals.consequences
        let details = obstacle?.sentences ?? explanations + mit + warningLines
        let result: [String] = ["\(headline)."] + exclusionLines + adjustmentLines() + lateHoursLines
        return (result + details + intakeLines + seedAdvice + hiddenTestAdvice).joined(separator: "\n").capped
    }

    /// Advice on reproducing a failure whose seed the sheet hides; empty if no public test has such a failure.
    var seedAdvice: [String] {
        let found: [Line] = failedLines.filter { $0.verdict?.failure?.citation.isNotJudged != true }
        guard showsReplay != true, let line = found.first(where: { !$0.test.isHidden && $0.verdict?.seed != nil })
        else { return [] }
        return [
            "Grading used other seeds than yours. If a failed test passes for you, try more of them: "
                + command(running: line.test, with: "LAB_SEEDS=100")
        ]
    }

    /// Advice on finding a failure that only a hidden test showed; empty if no hidden test failed.
    var hiddenTestAdvice: [String] {
        guard let test = failedLines.first(where: { $0.test.isHidden && $0.verdict?.failure != nil })?.test
        else { return [] }
        let hasPublicTests: Bool = lines.contains { !$0.test.isHidden && $0.test.part == test.part }
        let command: SuggestedCommand = SuggestedCommand(
            variables: ["LAB_SEEDS=100"], filter: hasPublicTests ? test.part : nil, about: test.name, in: studentSetup)
        return [
            "You cannot run a hidden test. To look for its failure, check your code against the requirements in the "
                + "lab's TESTS.md, "
                + (program == nil ? "write a test of your own (see Sources/Docs/own-tests.md), " : "")
                + "and run the public tests with more seeds: \(command.line)"
        ]
    }

    /// The command that runs one test in a student's clone.
    func command(running test: Exam.Test, with variable: String) -> String {
        SuggestedCommand(variables: [variable], filter: test.name, in: studentSetup).line
    }

    /// The student's machine has none of the grader's paths.
    private var studentSetup: CommandSetup {
        CommandSetup(
            ["LAB_PROFILE": profile.rawValue, TestedProgram.launcherVariable: "labs"].merging(program ?? [:]) { $1 })
    }
}

extension ScoreSheet.Obstacle {
    package var sentences: [String] {
        switch self {
        case .refused(let reasons): reasons.map { "Refused: \($0)".capped }
        case .doesNotBuild(let sentence, let errors): ([sentence] + errors.dropFirst()).map(\.capped)
        case .notJudged(let lines): lines.map(\.capped)
        }
    }
}
