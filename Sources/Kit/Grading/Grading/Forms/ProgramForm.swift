import CourseFile
import Foundation
import GradePolicy

/// A form whose submissions are programs. `ProgramBuilder` builds them in grading, and `ProgramTrial` at home.
protocol ProgramForm: GradedForm {
    /// Where a program lies, given the file that marks it; nil if the file belongs to another form.
    func place(markedBy file: Listing.File, in listing: Listing) -> ProgramPlace?

    /// - Parameter hasFile: whether the program has a file, by its path.
    func recipe(for parts: DueParts, hasFile: (String) -> Bool) -> Recipe

    /// - Throws: `Problem` if it is not installed, or is too old for grading.
    func toolchain() throws -> Toolchain

    /// Like `toolchain()`, on a student's machine.
    func toolchainAtHome() throws -> Toolchain

    /// Makes what each build in grading gets a copy of.
    /// - Parameter folder: holds the results.
    /// - Returns: their paths, by their names in the folder of a build.
    func supplies(in folder: String, from kit: String, with toolchain: Toolchain) throws -> [String: String]

    /// The variables that lead a build at home to its supplies. None may lead to a package that it could import.
    /// - Parameter goBuilder: compiles the builder of Sources/GoBridge, and returns its path.
    func suppliesAtHome(goBuilder: () throws -> String) throws -> [String: String]

    /// Why a build has failed, if not for a compiler's error.
    func objection(to build: Tool.Output) -> BuildObjection?

    /// The events after the first one that show at home whether grading can judge a program.
    func probes(for parts: DueParts) -> [String]
}

extension ProgramForm {
    var isProgram: Bool { true }

    var digested: [Data] { [Data(recipe(for: DueParts(hasStore: true)) { _ in true }.commands.utf8)] }

    var noteOnForm: String { "the submission is graded as a program in \(form.title)." }

    func recipe(of submission: Submission, for parts: DueParts) -> Recipe {
        let files: [String: Data] = submission.programFiles
        return recipe(for: parts) { files[$0] != nil }
    }

    func checkToolchain() throws { _ = try toolchain() }

    func selfTest(with builders: Builders) throws { try builders.programs.runSelfTest(of: self) }

    func build(_ submission: Submission, for request: BuildRequest, with builders: Builders) throws -> RunProgram {
        try request.say("building the submission")
        return try builders.programs.build(submission, of: self, for: request)
    }

    /// They earn nothing, like a lab that a submission lacks.
    func unsolvable(in exam: Exam, with builders: Builders) -> [String: TestResult] {
        // The graders may have been built for another form too.
        let solvable = Set(
            builders.kit.testsOfPrograms.filter {
                form.isMITsGo || !TestedProgram.labsOnlyInGo.contains(where: TestName($0).coursePart.hasPrefix)
            })
        let result: TestResult = .notRun("a program can solve only \(form.labsInWords)")
        return exam.tests.filter { !solvable.contains($0.name) }.reduce(into: [:]) { $0[$1.name] = result }
    }

    func variablesAtHome(of submission: Submission, for parts: DueParts) -> [String: String]? {
        recipe(of: submission, for: parts).atHome
    }

    func summary(of submission: Submission) -> String { "\(counted(submission.files.count, "file")) in \(form.title)" }

    // MARK: - Defaults

    func exam(from exam: Exam) -> Exam { exam }

    func notes(on exam: Exam) -> [String] { [noteOnForm] }

    func place(markedBy file: Listing.File, in listing: Listing) -> ProgramPlace? {
        ProgramPlace(folder: file.path.dropLast())
    }

    func toolchainAtHome() throws -> Toolchain { try toolchain() }

    func supplies(in folder: String, from kit: String, with toolchain: Toolchain) throws -> [String: String] { [:] }

    func suppliesAtHome(goBuilder: () throws -> String) throws -> [String: String] { [:] }

    func objection(to build: Tool.Output) -> BuildObjection? { nil }

    func probes(for parts: DueParts) -> [String] { [] }
}
