import Foundation

/// What was looked at in a release, and what came of it.
struct ReleaseProof {
    /// What is true if nothing was found.
    private let claim: String
    /// What speaks against it, a line each.
    private let problems: [String]

    var holds: Bool { problems.isEmpty }

    /// For people; of many problems the first.
    var text: String {
        guard !holds else { return "ok: \(claim)" }
        let more = problems.count > 10 ? ["    and \(problems.count - 10) more"] : []
        return (["FAILED: not true that \(claim)"] + problems.prefix(10).map { "    \($0)" } + more).joined(
            separator: "\n")
    }

    // MARK: - What can be read

    /// Nothing that is for instructors is in the folder, or ever was in its repository.
    static func holdsNoSecretFile(_ release: ReleaseFolder) throws -> ReleaseProof {
        let secret = Set(release.leftOut)
        let there = release.leftOut.filter { FileManager.default.fileExists(atPath: "\(release.path)/\($0)") }
        var earlier: [String] = []
        if FileManager.default.fileExists(atPath: "\(release.path)/.git") {
            let names = try release.git("log", "--all", "--format=", "--name-only").split(separator: "\n").map(
                String.init)
            earlier = Set(names).intersection(secret).sorted()
        }
        return ReleaseProof(
            claim:
                "it has \(release.files.count) files, and none of the \(secret.count) for instructors, now or in "
                + "its history",
            problems: there.map { "\($0) is there" }
                + earlier.map { "its history holds \($0): begin with a new folder" })
    }

    /// No passage of a solution stands anywhere but in what students are meant to read.
    static func showsNoSolution(_ release: ReleaseFolder) throws -> ReleaseProof {
        func passages(_ path: String) -> [Passage] {
            let data = FileManager.default.contents(atPath: path) ?? Data()
            return Passage.all(
                in: String(decoding: data, as: UTF8.self), isPatch: path.hasSuffix(".patch") || path.hasSuffix(".edit"))
        }
        let solutions = release.leftOut.filter { file in
            file.contains(/^(Sources\/\w+\/(Reference|BugZoo|RightSolutions)|Tests\/\w+\/(Bugs|Alternatives))\//)
        }
        var sources: [String: String] = [:]
        for file in solutions { for passage in passages(Kit.path(file)) { sources[passage.text] = file } }
        let isShown = { (file: String) in file.hasPrefix("Labs/") || file.hasSuffix("HANDOUT.md") }
        for file in release.files.filter(isShown) {
            for passage in passages("\(release.path)/\(file)") { sources[passage.text] = nil }
        }
        let problems = release.files.flatMap { file in
            passages("\(release.path)/\(file)").compactMap { passage in
                sources[passage.text].map {
                    "\(file):\(passage.line) says what \($0) says: \(passage.text.prefix { $0 != "\n" })"
                }
            }
        }
        return ReleaseProof(
            claim:
                "besides the skeleton and the hand-out nothing says what one of \(solutions.count) files with "
                + "solutions says",
            problems: problems)
    }

    /// Each link of a page leads to a file, and to a chapter if it names one.
    static func linksResolve(_ release: ReleaseFolder) throws -> ReleaseProof {
        let pages = release.files.filter { $0.hasSuffix(".md") }.map { MarkdownPage("\(release.path)/\($0)", name: $0) }
        return ReleaseProof(
            claim: "the \(pages.reduce(0) { $0 + $1.links.count }) links of its \(pages.count) pages lead somewhere",
            problems: pages.flatMap(\.deadLinks))
    }

    // MARK: - What has to be tried

    /// Without what whoever releases it has set for themselves.
    private static let environment = [
        "LAB_SOLUTION": "", "LAB_ONLY": "", "LAB_SEEDS": "1", "LAB_SEED": "", "LAB_FAILURES": "", "LAB_PROFILE": "",
    ]

    /// A student's first build works, and warns of nothing.
    static func builds(_ release: ReleaseFolder) throws -> ReleaseProof {
        let built = try SwiftBuild(
            subject: "the release", package: release.path, scratch: "\(release.path)/.build", environment: environment
        ).run()
        // Later compilers warn about the option that asks for the native build system. Students don't pass it.
        let warnings = built.lines.filter { $0.contains("warning:") && !$0.contains("--build-system") }
        return ReleaseProof(
            claim: "it builds without a warning",
            problems: (built.isBuilt ? [] : built.errors) + warnings)
    }

    /// Every test fails on the skeleton, and reports so.
    static func skeletonHasNoPoints(_ release: ReleaseFolder) throws -> ReleaseProof {
        struct Line: Decodable {
            let test: String
            let passed: Bool
            let points: Int
        }
        let results = "\(release.path)/.build/skeleton.jsonl"
        try? FileManager.default.removeItem(atPath: results)
        let bundle = "\(release.path)/.build/debug/QuorumPackageTests.xctest"
        let tests = try Shell.run([bundle, "--list-tests"]).output.split(separator: "\n").filter { $0.contains("/") }
        _ = try Shell.run([bundle], environment: environment.merging(["LAB_RESULTS": results]) { $1 })
        let text = String(decoding: FileManager.default.contents(atPath: results) ?? Data(), as: UTF8.self)
        let lines = try text.split(separator: "\n").map { try JSONDecoder().decode(Line.self, from: Data($0.utf8)) }
        let silent = Set(tests.map(String.init)).subtracting(lines.map(\.test)).sorted()
        return ReleaseProof(
            claim: "the skeleton has 0 of \(lines.reduce(0) { $0 + $1.points }) points in \(tests.count) tests",
            problems: lines.filter(\.passed).map { "\($0.test) passes, and nobody has written anything" }
                + silent.map { "\($0) gave no result" })
    }
}
