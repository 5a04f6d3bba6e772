import CourseFile
import Foundation
import GradePolicy

/// The graders of a release, built and run as a student's would be.
struct ReleasedGraders {
    /// What a line of `LAB_RESULTS` says about a run.
    struct Result: Decodable {
        let test: String
        let passed: Bool
        let points: Int
    }

    let release: ReleaseFolder

    /// Overrides the environment variables that the instructor may have set.
    private static let environment: [String: String] = [
        "LAB_SOLUTION": "", "LAB_ONLY": "", "LAB_SEEDS": "1", "LAB_SEED": "", "LAB_FAILURES": "", "LAB_PROFILE": "",
        Course.variable: "",
    ]

    var build: SwiftBuild {
        SwiftBuild(
            subject: "the release", package: release.path, scratch: "\(release.path)/.build",
            environment: Self.environment)
    }

    /// What each test is worth, without running it.
    func survey() throws -> [SurveyLine] { try lines(writtenTo: SurveyLine.variable) }

    /// Runs each test with one seed.
    func results() throws -> [Result] { try lines(writtenTo: "LAB_RESULTS") }

    private func lines<Line: Decodable>(writtenTo variable: String) throws -> [Line] {
        let file = "\(release.path)/.build/release.jsonl"
        try? FileManager.default.removeItem(atPath: file)
        _ = try Shell.run([build.graders], environment: Self.environment.merging([variable: file]) { $1 })
        let data = FileManager.default.contents(atPath: file) ?? Data()
        return try data.split(separator: 0x0a).map { try JSONDecoder().decode(Line.self, from: $0) }
    }
}
