import Foundation

/// A `swift test --parallel`. It starts a process for each test, so only its own command line shows which tests the
/// user has asked for.
struct ParallelRun {
    /// Nil unless `swift test --parallel` started this process. Always nil in a portable build.
    static let current: ParallelRun? = ParallelRun(command: ParentProcess.command, among: SelectedTests.all)

    /// The tests that the command selects.
    let tests: [String]

    init?(command: [String], among all: @autoclosure () -> [String]) {
        guard command.first?.hasSuffix("swift-test") == true,
            command.last(where: ["--parallel", "--no-parallel"].contains) == "--parallel"
        else { return nil }
        let words: [String] = command.flatMap { word -> [String] in
            word.hasPrefix("--") ? word.split(separator: "=", maxSplits: 1).map(String.init) : [word]
        }
        func values(of options: String...) -> [String] {
            zip(words, words.dropFirst()).filter { options.contains($0.0) }.map(\.1)
        }
        let filters: [String] = values(of: "--filter", "--specifier", "-s")
        let skips: [String] = values(of: "--skip")
        tests = all().filter { test in
            func matches(_ pattern: String) -> Bool { test.range(of: pattern, options: .regularExpression) != nil }
            return (filters.isEmpty || filters.contains(where: matches)) && !skips.contains(where: matches)
        }
    }

    /// Whether the course and the profile exclude every selected graded test, which is an error. Only the process of
    /// the first such test checks this, and only if one executable contains all of them.
    func leavesOutEverything(from test: String) -> Bool {
        let graders: [String] = tests.filter(SelectedTests.isGrader)
        guard graders.first == test, ScoreRelay.current == nil, let program = TestProcess.current.program,
            !graders.contains(where: SelectedTests.isPickedByUser)
        else { return false }
        let pipe: Pipe = Pipe()
        let survey: Process = Process()
        survey.executableURL = URL(fileURLWithPath: program)
        survey.arguments = TestProcess.current.arguments(running: graders)
        survey.environment = ProcessInfo.processInfo.environment.merging([SurveyLine.variable: "/dev/stderr"]) { $1 }
        survey.standardOutput = FileHandle.nullDevice
        survey.standardError = pipe
        guard (try? survey.run()) != nil, let answers = try? pipe.fileHandleForReading.readToEnd() else { return false }
        let environment: LabEnvironment = .current
        return SurveyLine.all(in: answers).allSatisfy {
            $0.points(in: environment.course, profile: environment.profile) == nil
        }
    }
}
