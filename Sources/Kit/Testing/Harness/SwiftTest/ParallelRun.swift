import Foundation

/// A `swift test --parallel`. It starts a process for each test, so only its own command line shows which tests the
/// user has asked for.
struct ParallelRun {
    /// Nil unless `swift test --parallel` started this process. Always nil in a portable build.
    static let current: ParallelRun? = ParallelRun(command: ParentProcess.command, among: SelectedTests.all).flatMap {
        // Otherwise the command means something else to this SwiftPM, and trusting it could drop tests.
        SelectedTests.isAlone && $0.tests.contains(SelectedTests.original[0]) ? $0 : nil
    }

    /// The tests that the command selects.
    let tests: [String]

    init?(command: [String], among all: @autoclosure () -> [String]) {
        guard let command = SwiftTestCommand(command), command.isParallel else { return nil }
        tests = all().filter(command.selects)
    }

    /// Whether the course and the profile exclude every selected graded test, which is an error. Only the process of
    /// the first such test checks this, and only if one executable contains all of them.
    func leavesOutEverything(from test: String) -> Bool {
        let graders: [String] = tests.filter(SelectedTests.isGrader)
        guard graders.first == test, ScoreRelay.current == nil,
            !graders.contains(where: SelectedTests.isPickedByUser),
            let answers = try? TestProcess.current
                .start(graders, adding: [SurveyLine.variable: "/dev/stderr"], input: .standardInput).collectOutput()
        else { return false }
        let environment: LabEnvironment = .current
        return SurveyLine.all(in: Data(answers.utf8)).allSatisfy {
            $0.points(in: environment.course, profile: environment.profile) == nil
        }
    }
}
