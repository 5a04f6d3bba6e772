import CourseFile
import Foundation
import GradePolicy

extension Exam {
    /// Asks the graders what each test is worth. A test that does not answer is not a graded one, and is left out.
    /// - Parameters:
    ///   - bundle: graders that were built without a submission.
    ///   - catalogue: says which tests students have.
    ///   - file: a scratch file for the answers.
    /// - Returns: the exam of each profile, by the profile's name.
    /// - Throws: `Problem` if the graders refuse to run, or have no tests.
    static func survey(_ bundle: String, catalogue: TestCatalogue, file: String) throws -> [String: Exam] {
        try? FileManager.default.removeItem(atPath: file)
        let listed = try Tool.run([bundle, "--list-tests"], environment: ["SWIFT_DETERMINISTIC_HASHING": "1"])
        let names = listed.output.split(separator: "\n").map(String.init).filter { $0.contains("/") }
        var missing = names
        var output = listed.output
        var found: [String: SurveyLine] = [:]
        // An ungraded test may end the process, so rerun the remaining tests until no more of them report their points.
        while !missing.isEmpty {
            output = try Tool.run(
                [bundle, missing.joined(separator: ",")],
                environment: ["SWIFT_DETERMINISTIC_HASHING": "1", SurveyLine.variable: file], timeout: .seconds(600)
            ).output
            for line in SurveyLine.all(in: FileManager.default.contents(atPath: file) ?? Data()) {
                found[line.test] = line
            }
            let left = missing.filter { found[$0] == nil }
            if left.count == missing.count { break }
            missing = left
        }
        guard !found.isEmpty else {
            let reason = output.split(separator: "\n").last { $0.contains("error") } ?? "they have no tests."
            throw Problem("the graders do not run, so nothing can be graded: \(reason)")
        }
        let lines = names.compactMap { found[$0] }
        return all(of: lines, showing: catalogue.publicTests(among: lines))
    }

    static func all(of lines: [SurveyLine], showing visible: Set<String>) -> [String: Exam] {
        Dictionary(uniqueKeysWithValues: Profile.allCases.map { ($0.rawValue, Exam(lines, in: $0, showing: visible)) })
    }

    private init(_ lines: [SurveyLine], in profile: Profile, showing visible: Set<String>) {
        self.init(
            tests: lines.compactMap { line in
                line.points[profile.rawValue].map { points in
                    Test(
                        name: line.test, points: points,
                        isHidden: !visible.contains(line.test),
                        isMITs: line.isMITs && profile == .standard)
                }
            })
    }
}
