import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading
import PackCommands

extension SubmissionGrading {
    func checkHiddenTests(after earlier: ReferenceCheck?, doubt: ([String]) throws -> Void) throws {
        try doubt(builder.unscoredTests().filter(concernsExam))
        let hidden: Exam = Exam(tests: exam.tests.filter(\.isHidden))
        guard !hidden.tests.isEmpty else { return }
        var breakage: String?
        do {
            referenceCheck = try check(hidden, after: earlier)
        } catch let refusal as Refusal {
            breakage = refusal.sentence
        } catch let failure as BuildFailure {
            breakage = failure.sentence
        }
        try Interruption.check()
        let start: String = "no hidden test was checked against the reference"
        if let breakage {
            referenceCheck = ReferenceCheck(obstacle: breakage)
            try doubt(["\(start): \(breakage)"])
        } else if let obstacle = referenceCheck?.obstacle {
            // `HiddenTestFault` then opens the grades unless some submission passes each test.
            note("note: \(start): \(obstacle)")
        }
        // Said now, so that the instructor need not wait for the whole class.
        for fault in HiddenTestFault.all(in: [blankSheet("", of: .success(Submission()))]) {
            note("warning: \(fault.headline): \(fault.detail)")
        }
    }

    /// Such a test may be about Raft, and be missing only because it shares a folder with a test of another lab.
    func checkHiddenTestsOfNoPart() throws {
        guard options.forms.contains(where: \.graded.isProgram) else { return }
        let missing: Exam.Test? = exam.tests.first {
            $0.points > 0 && LabName.lab(of: $0.part) == nil && !builder.testsOfPrograms.contains($0.name)
        }
        guard let missing else { return }
        throw CommandError(
            "the hidden test \(missing.name) belongs to no part, and is not built for programs, which would lose its "
                + "points. Begin the name of its class with its part, such as Lab2A or Lab4B.", status: 2)
    }

    /// False for a sentence that begins with a test which is turned off, or which belongs to another part.
    private func concernsExam(_ sentence: String) -> Bool {
        guard let name = sentence.split(separator: " ").first, name.contains("/") else { return true }
        let test = TestName(String(name))
        let parts: [String] = [test.coursePart, test.overriddenPart].compactMap(\.self)
        return !Course.current.testsOff.contains(test.key)
            && parts.contains { part in LabName(part)?.isPart != true || exam.tests.contains { $0.part == part } }
    }

    private func check(_ hidden: Exam, after earlier: ReferenceCheck?) throws -> ReferenceCheck {
        guard let reference = try reference() else {
            return ReferenceCheck(obstacle: "this kit has none. Try them on a solution of your own with labs vet.")
        }
        var check: ReferenceCheck = ReferenceCheck()
        check.basis = try digest(with: reference)
        check.tests = hidden.tests.map(\.name)
        if let earlier, earlier.basis == check.basis, check.tests.allSatisfy(earlier.tests.contains) { return earlier }

        note("running \(counted(check.tests.count, "hidden test")) on the reference")
        let isGivenUp: @Sendable () -> Bool = { Interruption.isAsked }
        let program: RunProgram = try SubmissionBuilder(in: builder).build(
            reference, seconds: options.buildSeconds, progress: { _ in }, isGivenUp: isGivenUp)
        let examiner: Examiner = Examiner(
            hidden, seeds: options.seeds, rules: rules(for: program, of: reference.form.graded), isGivenUp: isGivenUp)
        let verdicts: [String: TestResult] = try examiner.hold().verdicts
        // A test that was cut off is tried again by the next command.
        check.tests.removeAll { verdicts[$0] == nil }
        check.failures = verdicts.filter { !$0.value.isPassed }
        return check
    }

    /// The reference solution as a submission; nil if the kit has none for one of the graded labs.
    private func reference() throws -> Submission? {
        let all: [CourseLab] = try CourseLab.all()
        let numbers: [String] = exam.tests.compactMap { LabName.lab(of: $0.part) }
        let needed: [CourseLab] = CourseLab.closure(of: all.filter { numbers.contains($0.number) }, in: all)
        guard needed.allSatisfy({ !$0.hasCode || FileManager.default.fileExists(atPath: $0.reference) }),
            try CourseLab.hasReference()
        else { return nil }
        let copy: TemporaryFolder = try TemporaryFolder()
        defer { copy.remove() }
        try CourseLab.copyReference(to: copy.path, for: numbers)
        return try Submission(at: copy.path, labs: LabFolders(grading: options.labs, of: all))
    }

    private func digest(with reference: Submission) throws -> String {
        var basis: GradeRecord.Basis = try basis()
        basis.submission = GradeRecord.Basis.digest(of: .success(reference))
        let encoder: JSONEncoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        var fingerprint: Fingerprint = Fingerprint()
        fingerprint.add(try encoder.encode(basis))
        return fingerprint.description
    }
}
