import CourseFile
import Foundation
import GradePolicy

/// Swift is linked with the graders, so it must pass the static check.
struct SwiftForm: GradedForm {
    let form: Form = .swift
    let isProgram: Bool = false
    let digested: [Data] = []

    /// The graders need Swift too, so their build checks it.
    func checkToolchain() {}

    func selfTest(with builders: Builders) throws { try builders.kit.runSelfTest() }

    func build(_ submission: Submission, for request: BuildRequest, with builders: Builders) throws -> RunProgram {
        let program: RunProgram = try SubmissionBuilder(in: builders.kit).build(
            submission, seconds: request.seconds, progress: { _ in try? request.say("building the submission") },
            isGivenUp: request.isGivenUp)
        guard let screen = builders.screen else { return program }
        try request.say("running the static check")
        let findings: [ForbiddenUse] = try builders.kit.screening.findings(in: submission, by: screen)
        if let refusal = Refusal(sentences: findings.map(\.sentence)) { throw refusal }
        return program
    }

    func exam(from exam: Exam) -> Exam { exam }

    func unsolvable(in exam: Exam, with builders: Builders) -> [String: TestResult] { [:] }

    func notes(on exam: Exam) -> [String] { [] }

    func variablesAtHome(of submission: Submission, for parts: DueParts) -> [String: String]? { nil }

    func summary(of submission: Submission) -> String {
        "\(counted(submission.files.count, "Swift file")) of \(submission.labs.sorted().joined(separator: ", "))"
    }
}
