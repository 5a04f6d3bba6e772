import CourseFile
import Foundation

/// What grading does differently for each form of a submission.
package protocol GradedForm: Sendable {
    var form: Form { get }
    /// Whether the graders start the submission's servers as processes, instead of being linked with them.
    var isProgram: Bool { get }
    /// What a submission's score depends on besides its files and the kit.
    var digested: [Data] { get }

    /// - Throws: `Problem` if this machine lacks the form's toolchain, or has one that is too old.
    func checkToolchain() throws

    /// Builds and runs code of the kit's own, so that a fault of the machine does not become a score.
    /// - Throws: `Problem` if that fails.
    func selfTest(with builders: Builders) throws

    /// - Returns: the program to run, which is valid until the next one is built.
    /// - Throws: `BuildFailure`, `Refusal` or `NotJudged`; or `Problem` if this machine cannot grade the form.
    func build(_ submission: Submission, for request: BuildRequest, with builders: Builders) throws -> RunProgram

    /// The tests that count for this form. A part that loses a test is scaled up to its usual points.
    func exam(from exam: Exam) -> Exam

    /// The results of the tests that count, but that this form cannot run.
    func unsolvable(in exam: Exam, with builders: Builders) -> [String: TestResult]

    /// What each sheet says about the form.
    func notes(on exam: Exam) -> [String]

    /// The variables with which the student repeats a run; nil if it needs none.
    func variablesAtHome(of submission: Submission, for parts: DueParts) -> [String: String]?

    /// Such as "3 files in Python".
    func summary(of submission: Submission) -> String
}

extension Form {
    package var graded: any GradedForm {
        switch self {
        case .swift: SwiftForm()
        case .python: PythonForm()
        case .go: GoForm()
        case .mitGo(let year): MITGoForm(year: year)
        case .custom(let own): CustomForm(settings: own)
        }
    }

    /// Nil for Swift.
    var program: (any ProgramForm)? { graded as? any ProgramForm }
}

/// What one command builds all its submissions with.
package struct Builders {
    let kit: KitBuilder
    let programs: ProgramBuilder
    /// The static check of Swift; nil if it is turned off.
    let screen: Screen?

    /// - Parameters:
    ///   - kit: has built the graders.
    ///   - secrets: the folders of the kit, hidden tests, submissions and grades.
    package init(kit: KitBuilder, screen: Screen?, secrets: [String]) {
        self.kit = kit
        programs = ProgramBuilder(beside: kit, secrets: secrets)
        self.screen = screen
    }
}

/// What a submission is built for, and how its build is watched.
package struct BuildRequest {
    let parts: DueParts
    /// The processor time that the build may take.
    let seconds: Int
    let isGivenUp: () -> Bool
    /// Reports the current step, and throws if the command has been interrupted.
    let say: (String) throws -> Void

    package init(
        parts: DueParts, seconds: Int, isGivenUp: @escaping () -> Bool, say: @escaping (String) throws -> Void
    ) {
        self.parts = parts
        self.seconds = seconds
        self.isGivenUp = isGivenUp
        self.say = say
    }
}

/// The submission may be correct, but the kit or this machine cannot test it.
package struct NotJudged: Error {
    /// The cause, and then the remedy.
    package let lines: [String]
}
