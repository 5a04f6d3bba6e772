import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading
import Synchronization

/// Grades submissions, one after the other, in one builder.
final class SubmissionGrading: SheetMaker {
    let builder: KitBuilder
    let options: GradeOptions
    private let builders: Builders
    /// Notes about the grading machine, which appear on every sheet.
    let notes: [String]
    /// The result of the hidden tests on the reference, which is stored in every sheet of a class.
    var referenceCheck: ReferenceCheck?

    /// - Parameter screen: the static check; nil if it is turned off.
    init(builder: KitBuilder, options: GradeOptions, screen: Screen?, notes: [String]) {
        self.builder = builder
        self.options = options
        builders = Builders(kit: builder, screen: screen, secrets: options.secrets)
        self.notes = notes
    }

    private lazy var dueParts: DueParts = DueParts(
        tests: exam.tests.map { ($0.part, String(TestName($0.name).method)) }, in: TestCatalogue(kit: Kit.root))

    var exam: Exam {
        let exam = builder.exam(of: options.profile, in: .current).limited(to: options.labs)
        // Grade warm-ups, the 6.5840 track and elective labs only if the command line or the course asks for them. They
        // may be in the build merely because hidden tests need them.
        let graded = Set(exam.tests.filter { $0.points > 0 }.map(\.part))
            .filter { !Course.current.leavesUnrequested($0) }
        return options.labs.isEmpty ? Exam(tests: exam.tests.filter { graded.contains($0.part) }) : exam
    }

    var usualExam: Exam { builder.exam(of: options.profile) }

    func basis() throws -> GradeRecord.Basis {
        try GradeRecord.Basis(
            options, parts: Set(exam.tests.map(\.part)), builder: builder, compiler: Compiler.installed().name)
    }

    private var scales: [String: Int] {
        let parts = Set(exam.tests.map(\.part))
        return Course.current.partPoints.filter { parts.contains($0.key) }
    }

    /// A submission's sheet before anything has run.
    func blankSheet(_ name: String, of intake: Submission.Intake) -> ScoreSheet {
        let form: any GradedForm = intake.form
        let exam: Exam = exam
        let counting: Exam = form.exam(from: exam)
        let isolation = options.isolatedLab == nil ? [] : ["each server ran in a process of its own"]
        let ofSandbox: [String] = notes(for: form)
        var sheet = ScoreSheet(
            name, exam: counting, seeds: options.seeds.count, notes: isolation + ofSandbox, scoring: options.scoring,
            hiddenTests: options.hiddenTests, profile: options.profile, safetyCap: options.safetyCap)
        let leftOut: [Exam.Test] = exam.tests.filter { !counting.tests.contains($0) }
        sheet.leftOut = leftOut.isEmpty ? nil : leftOut
        let intakeNotes: [String] = form.notes(on: exam) + (intake.notes ?? [])
        sheet.intakeNotes = intakeNotes.isEmpty ? nil : intakeNotes
        sheet.program = (try? intake.get()).flatMap { form.variablesAtHome(of: $0, for: dueParts) }
        sheet.kit = .current
        sheet.referenceCheck = referenceCheck
        sheet.scales = scales.isEmpty ? nil : scales
        sheet.showsReplay = options.showsReplay ? true : nil
        return sheet
    }

    /// Without namespaces, Landlock and seccomp do for a program what three of the sandbox's layers do for Swift.
    private func notes(for form: any GradedForm) -> [String] {
        guard form.isProgram, !builder.sandbox.hasNamespaces else { return notes }
        return notes.filter { note in ![Layer.processes, .network, .files].contains { note.hasSuffix($0.risk) } }
            + ["this machine gives the sandbox no namespaces, so Landlock has confined the program"]
    }

    /// Grades one submission, and writes its sheet again after each test.
    /// - Parameters:
    ///   - intake: its files, or the refusal that its sheet will have.
    ///   - name: the submission's name.
    ///   - file: where its sheet goes; nil to write none.
    ///   - known: the verdicts of tests that need not run again.
    func grade(_ intake: Submission.Intake, as name: String, to file: SheetFile?, keeping known: [String: TestResult])
        throws -> ScoreSheet
    {
        let form: any GradedForm = intake.form
        let known: [String: TestResult] = known.merging(form.unsolvable(in: self.exam, with: builders)) { $1 }
        let exam = Exam(tests: form.exam(from: self.exam).tests.filter { known[$0.name] == nil })
        let deadline: ContinuousClock.Instant? = options.request.deadline
        let isGivenUp: @Sendable () -> Bool = { Interruption.isAsked || deadline.map { $0 < .now } == true }
        var start = blankSheet(name, of: intake)
        start.enter(known)
        let sheet = Mutex(start)
        let progress = ProgressNote()
        do {
            defer { progress.end() }
            try file?.write(start)
            let request = BuildRequest(parts: dueParts, seconds: options.buildSeconds, isGivenUp: isGivenUp) { step in
                try Interruption.check()
                progress.sayAndLog(step)
            }
            let program: RunProgram = try form.build(intake.get(), for: request, with: builders)
            let tests = GradingProgress(of: exam.tests.count, on: progress)
            let result = try examine(exam, by: rules(for: program, of: form), isGivenUp: isGivenUp) {
                verdicts in
                tests.say(graded: verdicts.count)
                // Write under the lock, so that an older sheet cannot overwrite a newer one.
                sheet.withLock {
                    $0.enter(verdicts)
                    try? file?.write($0)
                }
            }
            sheet.withLock { sheet in
                sheet.enter(result.verdicts)
                sheet.describeFailures(from: TestCatalogue(kit: Kit.root).tests())
                sheet.isComplete = sheet.finalVerdicts.count == sheet.lines.count
                sheet.notes += result.notes
            }
        } catch let refusal as Refusal {
            sheet.withLock {
                $0.obstacle = .refused(refusal.sentences)
                $0.isComplete = true
            }
        } catch let doubt as NotJudged {
            sheet.withLock {
                $0.obstacle = .notJudged(doubt.lines)
                $0.isComplete = true
            }
        } catch is BuildFailure where isGivenUp() {
            // The sheet stays incomplete.
        } catch let failure as BuildFailure {
            sheet.withLock {
                $0.obstacle = .doesNotBuild(failure.sentence, errors: failure.errors)
                $0.isComplete = true
            }
        }
        var result = sheet.withLock { $0 }
        if !result.isComplete, deadline.map({ $0 < .now }) == true {
            result.notes.append("grading has run out of real time. It needs a higher --real-seconds, or fewer seeds.")
        }
        try Interruption.check()
        // The machine may have broken since grading began, and that must not become this submission's score.
        if result.status == .buildFailed || result.lines.contains(where: { $0.verdict?.failure?.kind == "noResult" }) {
            do { try form.selfTest(with: builders) } catch {
                file?.remove()
                throw error
            }
        }
        try file?.write(result)
        try file?.show(result)
        return result
    }

    func rules(for program: RunProgram, of form: any GradedForm) -> Examiner.Rules {
        var rules = Examiner.Rules(program: program, sandbox: builder.sandbox)
        rules.jobs = options.request.jobs
        // Isolated runs are slower, and the graders detect a blocked server themselves.
        if options.isolatedLab != nil || form.isProgram { rules.patience = .seconds(600) }
        rules.limit = options.limit(for: exam, of: form.form)
        rules.scoring = options.scoring
        rules.profile = options.profile
        return rules
    }

    /// Runs the tests.
    private func examine(
        _ exam: Exam, by rules: Examiner.Rules, isGivenUp: @escaping @Sendable () -> Bool,
        didUpdate: @escaping @Sendable ([String: TestResult]) -> Void
    ) throws -> (verdicts: [String: TestResult], notes: [String]) {
        let seeds = options.seeds
        let (verdicts, usage) = try Examiner(
            exam, seeds: seeds, rules: rules, isGivenUp: isGivenUp, didUpdate: didUpdate
        ).hold()
        let notes: [String] = try Repetition.differences(
            from: verdicts, exam: exam, seeds: seeds, rules: rules, isGivenUp: isGivenUp)
        return (verdicts, notes + usage.notes)
    }
}

extension Examiner.Usage {
    fileprivate var notes: [String] {
        unknownLines > 0 ? ["\(unknownLines) result lines were ignored, because no such run was requested"] : []
    }
}
