import CourseFile
import Foundation
import GradePolicy

/// One check of a release, and its result.
struct ReleaseProof {
    /// The statement that this check verifies.
    let claim: String
    let problems: [String]
    /// What to do about the problems, line by line.
    var advice: [String] = []

    /// What to print if the claim holds, line by line.
    var notes: [String] = []

    var holds: Bool { problems.isEmpty }

    var text: String {
        guard !holds else { return (["ok: \(claim)"] + notes).joined(separator: "\n") }
        let more = problems.count > 10 ? ["and \(problems.count - 10) more"] : []
        let failure = ["FAILED: it is not true that \(claim)"] + problems.prefix(10) + more
        return ([failure.joined(separator: "\n    ")] + advice).joined(separator: "\n")
    }

    static func linksResolve(_ release: ReleaseFolder) -> ReleaseProof {
        let pages = release.files.filter { $0.hasSuffix(".md") }.map { MarkdownPage("\(release.path)/\($0)", name: $0) }
        return ReleaseProof(
            claim: "the \(pages.reduce(0) { $0 + $1.links.count }) links on its \(pages.count) pages work",
            problems: pages.flatMap(\.deadLinks))
    }

    /// Checks that the release builds as it would for a student.
    static func builds(_ release: ReleaseFolder) throws -> ReleaseProof {
        let built = try ReleasedGraders(release: release).build.run()
        return ReleaseProof(
            claim: "it builds", problems: built.isBuilt ? [] : built.errors, notes: notes(onWarningsIn: built.lines))
    }

    /// Shows the warnings about source files. They fail no check, because every new compiler brings some.
    static func notes(onWarningsIn lines: [String]) -> [String] {
        let warnings = Set(lines.filter { $0.prefixMatch(of: /\/.*?:[0-9]+:[0-9]+: warning:/) != nil }).sorted()
        guard !warnings.isEmpty else { return [] }
        return ["note: the compiler gives \(counted(warnings.count, "warning")), which students will see too"]
            + warnings.prefix(10).map { "    \($0)" }
    }

    /// Checks that every test that carries points fails on the skeleton.
    /// - Parameter parts: the lab parts that the course teaches.
    static func skeletonHasNoPoints(_ graders: ReleasedGraders, survey: [SurveyLine], parts: [String]) throws
        -> ReleaseProof
    {
        let course = try Course(ofKit: graders.release.path, override: nil)
        let tests = survey.filter { $0.points(in: course, profile: course.effectiveProfile) != nil }.map(\.test)
            .filter { parts.contains(TestName($0).coursePart) }
        let results = try graders.results()
        return ReleaseProof(
            claim: "the skeleton earns no points in its \(counted(tests.count, "test"))",
            problems: results.filter { $0.passed && $0.points > 0 }.map { "\($0.test) passes on the skeleton" }
                + Set(tests).subtracting(results.map(\.test)).sorted().map { "\($0) gave no result" }
                + (tests.isEmpty ? ["the course has no tests here. Check its profile and the tests that are off."] : [])
        )
    }
}
