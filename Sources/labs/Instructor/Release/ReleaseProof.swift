import Foundation
import GradePolicy

/// One check of a release, and its result.
struct ReleaseProof {
    /// What is true if there are no problems.
    private let claim: String
    let problems: [String]

    var holds: Bool { problems.isEmpty }

    var text: String {
        guard !holds else { return "ok: \(claim)" }
        let more = problems.count > 10 ? ["and \(problems.count - 10) more"] : []
        return (["FAILED: it is not true that \(claim)"] + problems.prefix(10) + more).joined(separator: "\n    ")
    }

    /// No earlier commit of the release holds a solution, a hidden test or a file of the instructor's own.
    static func holdsNoPrivateFile(_ release: ReleaseFolder, from source: ReleaseSource) throws -> ReleaseProof {
        // Earlier releases may hold more of the kit, which does no harm.
        let harmless = [
            "Sources/*.swift", "Sources/*.md", "Sources/*.json", "Sources/*.svg", "Sources/Scripts/*",
            "Sources/Kit/Grading/Examples/*", "Labs/Lab*.swift", "Tests/Kit/*.swift", "Tests/Lab*/[0-9]*.swift",
            "Tests/Lab*/Grading/*.swift", "README.md", Course.fileName, ".eslintrc.json",
        ]
        let secret = source.leftOut.filter { file in
            AllowList.isSolution(file) || !harmless.contains { fnmatch($0, file, 0) == 0 }
        }
        let history = release.git.isRepository ? try release.git.run("log", "--all", "--format=", "--name-only") : ""
        let leaked = Set(history.split(separator: "\n").map(String.init)).intersection(secret)
        return ReleaseProof(
            claim: "its \(release.files.count) files are on the allow-list, and its history holds no private file",
            problems: leaked.sorted().map { "its history holds \($0). Start again with a new folder." })
    }

    /// No passage of a solution appears in the release, unless a skeleton or a lab's page shows it.
    static func showsNoSolution(_ release: ReleaseFolder, from source: ReleaseSource) -> ReleaseProof {
        func passages(_ path: String) -> [Passage] {
            let data = FileManager.default.contents(atPath: path) ?? Data()
            return Passage.all(
                in: String(decoding: data, as: UTF8.self), isPatch: path.hasSuffix(".patch") || path.hasSuffix(".edit"))
        }
        func isShown(_ file: String) -> Bool { file.hasPrefix("Labs/") || file.hasSuffix("HANDOUT.md") }
        // The unit tests of a reference share idioms with the kit.
        let solutions = source.leftOut.filter { AllowList.isSolution($0) && fnmatch("Tests/*/Reference/*", $0, 0) != 0 }
        var origins: [String: String] = [:]
        for file in solutions { for passage in passages(Kit.path(file)) { origins[passage.text] = file } }
        for file in (source.files + source.leftOut).filter(isShown) {
            for passage in passages(Kit.path(file)) { origins[passage.text] = nil }
        }
        let problems = release.files.filter { !isShown($0) }.flatMap { file in
            passages("\(release.path)/\(file)").compactMap { passage in
                origins[passage.text].map {
                    "\(file):\(passage.line) repeats \($0): \(passage.text.prefix { $0 != "\n" })"
                }
            }
        }
        return ReleaseProof(
            claim: "only the skeleton and the hand-out share code with the \(solutions.count) files of solutions",
            problems: problems)
    }

    static func linksResolve(_ release: ReleaseFolder) -> ReleaseProof {
        let pages = release.files.filter { $0.hasSuffix(".md") }.map { MarkdownPage("\(release.path)/\($0)", name: $0) }
        return ReleaseProof(
            claim: "the \(pages.reduce(0) { $0 + $1.links.count }) links on its \(pages.count) pages work",
            problems: pages.flatMap(\.deadLinks))
    }

    /// A student's first build works.
    static func builds(_ release: ReleaseFolder) throws -> ReleaseProof {
        let built = try ReleasedGraders(release: release).build.run()
        // Later compilers warn about the option that asks for the native build system. Students don't pass it.
        let warnings = built.lines.filter { $0.contains("warning:") && !$0.contains("--build-system") }
        return ReleaseProof(
            claim: "it builds without a warning", problems: (built.isBuilt ? [] : built.errors) + warnings)
    }

    /// Every test that carries points fails on the skeleton.
    static func skeletonHasNoPoints(_ graders: ReleasedGraders, survey: [SurveyLine]) throws -> ReleaseProof {
        let course = try Course(ofKit: graders.release.path, override: nil)
        let tests = survey.filter { $0.points(in: course, profile: course.effectiveProfile) != nil }.map(\.test)
        let results = try graders.results()
        return ReleaseProof(
            claim: "the skeleton earns no points in its \(counted(tests.count, "test"))",
            problems: results.filter { $0.passed && $0.points > 0 }.map { "\($0.test) passes on the skeleton" }
                + Set(tests).subtracting(results.map(\.test)).sorted().map { "\($0) gave no result" }
                + (tests.isEmpty ? ["the course has no tests here. Check its profile and the tests that are off."] : [])
        )
    }
}
