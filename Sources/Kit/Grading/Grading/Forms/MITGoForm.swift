import CourseFile
import Foundation

/// Go that was written for MIT's labs. The builder in Sources/GoBridge makes a program of it.
struct MITGoForm: ProgramForm {
    /// What the `go.mod` of MIT's skeletons asks for since 2025.
    private static let oldestGo: Int = 22

    /// The year of the tester that the course follows, if it names one.
    let year: Int?

    var form: Form { .mitGo(year: year) }

    // MARK: - Exemptions

    private static let exemptions: Set<Limitation> = Limitation.ofMITsGo

    func exam(from exam: Exam) -> Exam { Exam(tests: exam.tests.filter { !Self.exemptions.leavesOut(test: $0.name) }) }

    func notes(on exam: Exam) -> [String] {
        [noteOnForm] + Self.exemptions.notes(leftOut: exam.tests.map(\.name), parts: exam.tests.map(\.part))
    }

    /// The graders get these too.
    private var variablesOfTests: [String: String] {
        GoSolution(folder: ".", view: nil).environment.merging([Limitation.variable: Self.exemptions.listed]) { $1 }
    }

    // MARK: - Building

    func place(markedBy file: Listing.File, in listing: Listing) -> ProgramPlace? {
        guard !GoForm.isMainPackage(file, in: listing) else { return nil }
        // Before 2021, MIT's labs had no go.mod.
        return GoModule.place(around: file, in: listing) ?? ProgramPlace(folder: file.path.dropLast(2))
    }

    func recipe(for parts: DueParts, hasFile: (String) -> Bool) -> Recipe {
        // The editions differ only in the tests with snapshots.
        let edition: String? = year.map(String.init) ?? (parts.hasSnapshots ? "strict" : nil)
        let builder: String =
            (edition.map { "\(Form.editionVariable)=\($0) " } ?? "") + "\"$\(Recipe.builderVariable)\""
        let run: String = "./quorum.out"
        let due: String = GoSolution.argument(for: parts.names)
        return Recipe(
            build: "built=$(\(builder) \"$TMPDIR\" \(due) .) && cp \"$built\" quorum.out", run: run,
            atHome: variablesOfTests.merging([TestedProgram.variable: run]) { $1 })
    }

    func toolchain() throws -> Toolchain {
        let toolchain: Toolchain = try Toolchain.go(for: form)
        guard toolchain.goRelease ?? 0 >= Self.oldestGo else {
            let found: String = toolchain.goRelease.map { "1.\($0)" } ?? "older"
            throw Problem(
                "MIT's labs need Go 1.\(Self.oldestGo) or later, but the go on PATH is \(found). Install a "
                    + "current Go from go.dev, and grade again.")
        }
        return toolchain
    }

    /// Grading's Go must serve every year's skeleton, but a student's only this one.
    func toolchainAtHome() throws -> Toolchain { try Toolchain.go(for: form) }

    func supplies(in folder: String, from kit: String, with toolchain: Toolchain) throws -> [String: String] {
        let builder: String = "\(folder)/\(Recipe.builderName)"
        let command: String = "go build ./... && go build -o \(builder.shellQuoted) ."
        return try GoCache.fill(in: folder, by: command, in: "\(kit)/Sources/GoBridge", with: toolchain)
            .merging([Recipe.builderName: builder]) { $1 }
    }

    func suppliesAtHome(goBuilder: () throws -> String) throws -> [String: String] {
        try GoCache.ofUser().merging([Recipe.builderVariable: goBuilder()]) { $1 }
    }

    /// The builder ends with 3 for a compiler's error, and with 5 if MIT's tester could not run the code either.
    func objection(to build: Tool.Output) -> BuildObjection? {
        guard let ending = build.ending, ending != .status(0), ending != .status(3) else { return nil }
        return BuildObjection(isRefusal: ending == .status(5), output: build.output)
    }

    /// The bridge gives up at the first snapshot if it cannot pass it on, or cannot read the log after it.
    func probes(for parts: DueParts) -> [String] {
        parts.hasSnapshots ? [#"{"event":"snapshot","handle":0,"time":1,"seed":1,"index":0,"data":""}"#] : []
    }
}
