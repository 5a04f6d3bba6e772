import CourseFile
import GradePolicy
import Grading

extension SubmissionGrading {
    func recipe(for submission: Submission) -> Recipe {
        Recipe(for: submission, isStoreGraded: exam.tests.contains { LabName.lab(of: $0.part) == "Lab3" })
    }

    /// The tests that count for a form.
    func exam(for form: Form) -> Exam { Exam(tests: exam.tests.filter { !Self.leavesOut($0, for: form) }) }

    private static func leavesOut(_ test: Exam.Test, for form: Form) -> Bool {
        form == .mitGo && GoSolution.leavesOut(test: test.name)
    }

    func describe(program: Submission, on sheet: inout ScoreSheet) {
        let form: Form = program.form
        sheet.program = recipe(for: program).atHome
        let leftOut: [Exam.Test] = exam.tests.filter { Self.leavesOut($0, for: form) }
        sheet.leftOut = leftOut.isEmpty ? nil : leftOut
        var notes: [String] = ["the submission is graded as a program in \(form.title)."]
        if !leftOut.isEmpty { notes.append("the tests of a cluster of one are left out, because MIT never runs one.") }
        if form == .mitGo, exam.tests.contains(where: { $0.part == "Lab3A" }) {
            notes.append(GoSolution.uncheckedSizes)
        }
        sheet.intakeNotes = notes + (sheet.intakeNotes ?? [])
    }

    /// Such a test may be about Raft, and be missing only because it shares a folder with a test of another lab.
    func checkHiddenTestsOfNoPart() throws {
        guard options.forms != [.swift] else { return }
        let missing: Exam.Test? = exam.tests.first {
            $0.points > 0 && LabName.lab(of: $0.part) == nil && !builder.testsOfPrograms.contains($0.name)
        }
        guard let missing else { return }
        throw CommandError(
            "the hidden test \(missing.name) belongs to no part, and is not built for programs, which would lose its "
                + "points. Begin the name of its class with its part, such as Lab2A or Lab4B.", status: 2)
    }

    /// The results of the tests that no program can run. They earn nothing, like a lab that a submission lacks.
    func unsolvable(in form: Form) -> [String: TestResult] {
        guard form != .swift else { return [:] }
        let solvable: Set<String> = Set(builder.testsOfPrograms)
        let result: TestResult = .notRun("a program can solve only \(TestedProgram.labsInWords)")
        return exam.tests.filter { !solvable.contains($0.name) }.reduce(into: [:]) { $0[$1.name] = result }
    }
}
