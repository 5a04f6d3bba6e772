import BuildLayout
import CourseFile
import Foundation
import GradePolicy

/// Builds submissions, one after the other, in a copy of the kit. The manifest, the flags and the graders are the
/// instructor's; a submission contributes only the Swift files that intake read.
package final class SubmissionBuilder {
    /// Why a submission could not be built.
    package struct BuildFailure: Error {
        /// What is wrong, in one sentence.
        package let sentence: String
        /// The compiler's errors, with paths relative to the submission.
        package let errors: [String]
    }

    private let kit: String
    let home: String
    private let labs: [String]
    /// The labs and parts whose graders are built; empty for all.
    private let asked: [String]
    private let hidden: [String]
    /// The lab whose servers run in separate processes; nil if submissions share a process with the graders.
    private let isolated: String?
    /// Whether the graders of programs are built too.
    private let takesPrograms: Bool
    /// Locked while this builder exists, so that no other process builds in `home`.
    private let lock: FileLock

    /// The copy of the kit, with the hidden tests and without the solutions.
    package var package: String { "\(home)/package" }
    /// What was built without a submission.
    private var own: String { "\(home)/own" }
    private var examFile: String { "\(own)/exams.json" }
    private var surveyFile: String { "\(own)/exam.jsonl" }
    /// Records the labs, the compiler and the build system with which the exam was made.
    private var settingsFile: String { "\(home)/settings.txt" }
    /// Where the graders are built.
    private var kitLayout: BuildLayout { BuildLayout(.chosen, scratch: "\(package)/.build") }
    /// Where submissions are built.
    private var layout: BuildLayout {
        isolated == nil ? kitLayout : BuildLayout(.chosen, scratch: "\(package)/.build/guest")
    }
    /// The compiler's temporary files. Here they count towards a build's limit, and are deleted with the submission.
    private var temporary: String { "\(package)/.build/temporary" }
    /// The graders that were built last.
    private var graders: GradersProgram { GradersProgram(package: package, layout: kitLayout) }
    /// The program that holds the last submission's code: the graders, or its isolated servers.
    private var product: String { isolated.map { "\(layout.products())/\($0)Guest" } ?? graders.path }
    /// The graders that were built without a submission.
    private var ownBundle: String { "\(own)/graders.xctest" }

    /// The graders that test programs in other languages.
    var gradersOfPrograms: String { "\(own)/programs.xctest" }
    /// The tests that they have. Available after `prepare`.
    package private(set) var testsOfPrograms: [String] = []

    /// The server executable built from the kit's own `Labs` folder; nil unless servers are isolated.
    private var ownGuest: String? { isolated.map { _ in "\(own)/guest" } }

    /// The exams by the labels of their profiles.
    private var exams: [String: Exam] = [:]
    /// Available after `prepare`.
    package private(set) var sandbox: Sandbox!

    /// - Parameters:
    ///   - kit: the repository.
    ///   - home: the folder to build in, which is created if necessary.
    ///   - labs: the names of all labs.
    ///   - asked: the labs and parts to grade, such as `Lab2A`; empty for all.
    ///   - hidden: folders of hidden tests, besides those of the repository.
    ///   - isolated: the only lab to grade, if its servers run in separate processes.
    /// - Throws: `Problem` if `home` cannot be written.
    package init(
        kit: String, home: String, labs: [String], asked: [String], hidden: [String] = [], isolated: String? = nil,
        takesPrograms: Bool = false
    ) throws {
        self.takesPrograms = takesPrograms
        self.asked = Set(asked).sorted()
        self.kit = kit
        self.home = home
        self.labs = labs
        self.hidden = hidden
        self.isolated = isolated
        guard let lock = try? FileLock("lock", in: home) else {
            throw Problem("\(home) can't be written: name another folder with --home.")
        }
        self.lock = lock
    }

    /// The tests and points of a profile.
    package func exam(of profile: Profile) -> Exam { exams[profile.rawValue] ?? Exam(tests: []) }

    /// The exam in a course, which can change points, switch tests off, and add tests that its profile lacks.
    package func exam(of profile: Profile, in course: Course) -> Exam {
        exam(of: profile).following(course, others: exam(of: .standard).tests)
    }

    /// A sentence for each hidden test that cannot be scored. Call `prepare` first.
    package func unscoredTests() throws -> [String] {
        let listing: String = try Tool.run([ownBundle, "--list-tests"]).output
        let added: [String] = listing.components(separatedBy: "\n").filter {
            $0.contains("/") && TestName($0).part == nil
        }
        let files: [String] = Disk.swiftFiles(in: "\(package)/Tests/Hidden")
        return SurveyLine.all(in: FileManager.default.contents(atPath: surveyFile) ?? Data())
            .unscoredTests(among: added, sources: files.compactMap { try? String(contentsOfFile: $0, encoding: .utf8) })
    }

    /// The files of hidden tests that neither the build nor the static check reads. Call `prepare` first.
    package var unusedTests: Set<String> {
        UnusedTests.files(in: package, asked: asked).subtracting(screening.testsWithReservedNames)
    }

    // MARK: - The kit

    /// Copies and builds the kit, unless it is up to date, and reads the exam from it. This waits for any other process
    /// that uses `home`, so that the shards of a class on one machine share one build.
    /// - Parameters:
    ///   - compiler: the one that will build it.
    ///   - say: reports a slow step.
    ///   - watch: receives the end of the build's output now and then.
    ///   - isGivenUp: whether to stop.
    /// - Throws: `Problem` if the kit doesn't build.
    package func prepare(
        with compiler: Compiler, say: (String) -> Void, watch: @escaping (String) -> Void, isGivenUp: () -> Bool
    ) throws {
        try lock.acquire(
            waiting: "waiting for another labs grade that uses \(home); pass --home DIR to use another folder",
            say: say, isCancelled: isGivenUp)
        let hasHiddenTests: Bool = !TestCatalogue(kit: kit, hidden: hidden).hiddenFolders.isEmpty
        try FileManager.default.createDirectory(atPath: own, withIntermediateDirectories: true)
        if hasHiddenTests { try closeHome() }
        let isChanged = try Mirror.copy(kit: kit, labs: labs, hidden: hidden, to: package, staging: "\(home)/hidden")
        if hasHiddenTests { Secrets.close("\(package)/Tests/Hidden") }
        if isChanged { try? FileManager.default.removeItem(atPath: examFile) }
        if takesPrograms, !FileManager.default.fileExists(atPath: gradersOfPrograms) {
            try? FileManager.default.removeItem(atPath: examFile)
        }
        let settings = Data("\(asked.joined(separator: ",")) with \(compiler.name), \(layout.system)".utf8)
        if FileManager.default.contents(atPath: settingsFile) != settings {
            try? FileManager.default.removeItem(atPath: examFile)
            try settings.write(to: URL(fileURLWithPath: settingsFile))
        }
        if !FileManager.default.fileExists(atPath: examFile) {
            let names = asked.isEmpty ? "all labs" : asked.joined(separator: ", ")
            say("building the graders of \(names) (again only when the labs or their tests change)")
            try? FileManager.default.removeItem(atPath: gradersOfPrograms)
            // These come first, so that the build of a submission in Swift continues from the last one.
            if takesPrograms { try buildGradersOfPrograms(watch, isGivenUp) }
            try buildKit(gradersCommand, environment(of: nil), watch, isGivenUp)
            try makeGraders(environment(of: nil))
            if isolated != nil { try buildKit(buildCommand, environment(of: "Labs"), watch, isGivenUp) }
            try? FileManager.default.removeItem(atPath: ownBundle)
            try graders.copy(to: ownBundle)
            if let ownGuest {
                try? FileManager.default.removeItem(atPath: ownGuest)
                try FileManager.default.copyItem(atPath: product, toPath: ownGuest)
            }
            try? FileManager.default.removeItem(atPath: "\(home)/root")
            let exams = try Exam.survey(ownBundle, catalogue: TestCatalogue(kit: package), file: surveyFile)
            try JSONEncoder().encode(exams).write(to: URL(fileURLWithPath: examFile), options: .atomic)
        }
        exams = try JSONDecoder().decode([String: Exam].self, from: Data(contentsOf: URL(fileURLWithPath: examFile)))
        sandbox = Sandbox(root: try RuntimeRoot("\(home)/root", for: ownBundle), tryingWith: ownBundle)
        guard takesPrograms else { return }
        let listed: Tool.Output = try Tool.run([gradersOfPrograms, "--list-tests"])
        testsOfPrograms = listed.output.components(separatedBy: "\n").filter { $0.contains("/") }
        guard listed.ending == .status(0), !testsOfPrograms.isEmpty else {
            throw Problem(
                "the graders of programs do not run. Delete \(home), and grade again: \(listed.output.capped)")
        }
    }

    private func buildGradersOfPrograms(_ watch: @escaping (String) -> Void, _ isGivenUp: () -> Bool) throws {
        let only: String = asked.filter { TestedProgram.labs.contains(where: $0.hasPrefix) }.joined(separator: ",")
        let variables: [String: String] = ["LAB_ONLY": only, TestedProgram.variable: "any"]
        try buildKit(gradersCommand, variables, watch, isGivenUp)
        try makeGraders(variables)
        try graders.copy(to: gradersOfPrograms)
    }

    /// Closes the folders that hold secrets, or code that was compiled from them. `home` itself may be anything, such
    /// as /tmp, so it keeps its mode.
    private func closeHome() throws {
        for folder in [package, own] {
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            // Another user has built this home in advance.
            if !Secrets.close(folder, isDeep: false) { Secrets.closeNewFiles(in: folder) }
        }
        // Earlier kits have left these open.
        for name in ["aside", "hidden", "own.xctest", "exams.json", "exam.jsonl"] {
            Secrets.close("\(home)/\(name)", isDeep: false)
        }
    }

    /// Runs one test on the kit's own `Labs` inside the sandbox.
    /// - Throws: `Problem` if this machine cannot do that, and so cannot grade.
    package func runSelfTest() throws {
        let tests = exam(of: .standard).limited(to: asked).tests
        // Prefer one of MIT's tests, because they are the simplest.
        guard let test = tests.first(where: { $0.isMITs == true }) ?? tests.first else { return }
        try SelfTest(sandbox: sandbox, program: RunProgram(bundle: ownBundle, guest: ownGuest), test: test.name).check()
    }

    private func buildKit(
        _ command: [String], _ environment: [String: String], _ watch: @escaping (String) -> Void,
        _ isGivenUp: () -> Bool
    ) throws {
        let isUpdate = FileManager.default.fileExists(atPath: ownBundle)
        let built = try layout.repeatingCrashes {
            try Tool.run(
                command, environment: environment, timeout: .seconds(3600), isGivenUp: isGivenUp, watch: watch)
        }
        if built.ending == .status(0) { return }
        if isGivenUp() { throw Problem("interrupted.") }
        let errors = Self.errors(built.output).map { $0.replacingOccurrences(of: "\(package)/", with: "") }
        // Incremental builds sometimes miss changes to another module's declarations.
        let remedy =
            isUpdate ? ["If these errors are not in a file that you changed, delete \(home) and grade again."] : []
        throw Problem(
            "the kit doesn't build: "
                + ((errors.isEmpty ? [String(built.output.suffix(2000))] : errors) + remedy).joined(separator: "\n"))
    }

    /// Joins the test programs into one, where the build system has made several.
    private func makeGraders(_ environment: [String: String]) throws {
        try graders.make { words in
            let ran = try Tool.run(words, environment: environment, timeout: .seconds(600))
            guard ran.ending != .status(0) else { return ran.output }
            throw Problem("the graders cannot be linked: \(words[0]) printed \(ran.output.suffix(2000))")
        }
    }

    private func command(_ options: [String], in layout: BuildLayout) -> [String] {
        layout.command(building: package) + options
    }

    private var gradersCommand: [String] {
        command(layout.system == .native ? ["--product", "QuorumPackageTests"] : ["--build-tests"], in: kitLayout)
    }

    /// Builds the program that holds a submission's code.
    private var buildCommand: [String] {
        // A statically linked Swift runtime cuts start-up time to a third, but swiftbuild does not support it.
        let runtime: [String] = layout.system == .native ? ["--static-swift-stdlib"] : []
        return isolated.map { command(["--product", "\($0)Guest"] + runtime, in: layout) } ?? gradersCommand
    }

    /// The variables for the manifest.
    /// - Parameter solution: the directory whose code is built; nil to build the graders without a submission.
    private func environment(of solution: String?) -> [String: String] {
        var variables: [String: String] = LaterLabs.request
        variables["LAB_ONLY"] = asked.joined(separator: ",")
        variables["LAB_SOLUTION"] = solution ?? (isolated == nil ? "" : "isolated")
        if solution != nil { variables["LAB_GUEST"] = isolated }
        return variables
    }

    // MARK: - Submissions

    /// Builds a submission, in the sandbox.
    /// - Parameters:
    ///   - submission: the skeleton stands in for each lab that it lacks.
    ///   - seconds: the processor time that it may take.
    ///   - progress: receives the end of the build's output now and then.
    ///   - isGivenUp: whether to stop.
    /// - Returns: the programs to run, which are valid until the next submission is built.
    /// - Throws: `BuildFailure`.
    package func build(
        _ submission: Submission, seconds: Int, progress: @escaping (String) -> Void, isGivenUp: () -> Bool
    ) throws -> RunProgram {
        try removePreviousBuild()
        let isSkeleton: Bool = submission.files.allSatisfy {
            FileManager.default.contents(atPath: "\(package)/Labs/\($0.key)") == $0.value
        }
        if !isSkeleton { try closeHome() }
        try Mirror.write(submission.files, to: "\(package)/Submission")
        if !isSkeleton { Secrets.close("\(package)/Submission") }
        try compile(submission, seconds: seconds, progress: progress, isGivenUp: isGivenUp)
        guard isolated != nil else { return RunProgram(bundle: try staged(product, as: "submission.xctest")) }
        guard try isolatesItselfFirst(product) else {
            throw BuildFailure(
                sentence: "it has code that runs before its process is isolated.", errors: [])
        }
        return RunProgram(bundle: ownBundle, guest: try staged(product, as: "submission"))
    }

    /// Puts a program beside the one that the self-test runs. Without namespaces, a run's user must be able to find the
    /// program's folder, and a closed `package` hides all folders below it.
    private func staged(_ program: String, as name: String) throws -> String {
        guard !sandbox.hasNamespaces else { return program }
        try Mirror.removeLeftover("\(own)/\(name)")
        try FileManager.default.copyItem(atPath: program, toPath: "\(own)/\(name)")
        return "\(own)/\(name)"
    }

    /// Copies the program of the submission that was built last, so that it can still run after later builds.
    package func setAside() throws -> RunProgram {
        let copy: String = "\(home)/aside/graders.xctest"
        try Mirror.removeLeftover("\(home)/aside")
        try Secrets.createFolder("\(home)/aside")
        try graders.copy(to: copy)
        return RunProgram(bundle: copy)
    }

    private func compile(
        _ submission: Submission, seconds: Int, progress: @escaping (String) -> Void, isGivenUp: () -> Bool
    ) throws {
        let files = FileManager.default
        try files.createDirectory(atPath: temporary, withIntermediateDirectories: true)
        var watch = try BuildWatch(folder: "\(package)/.build")
        func run(_ command: [String]) throws -> Tool.Output {
            try Tool.run(
                sandbox.words(building: enablingLoopback + command, seconds: 2 * seconds),
                environment: environment(of: "Submission").merging(["TMPDIR": temporary]) { $1 },
                timeout: .seconds(seconds), isGivenUp: isGivenUp, exceedsLimits: { watch.isExceeded(by: $0) },
                watch: progress)
        }
        var built = try layout.repeatingCrashes { try run(buildCommand) }
        if built.ending == .status(0), isolated == nil, layout.system == .swiftbuild {
            built = try run(graders.linkCommand)
        }
        if let excess = try watch.excessAtTheEnd() {
            try removePreviousBuild()
            throw BuildFailure(sentence: excess, errors: [])
        }
        let errors = Self.errors(built.output).map { $0.replacingOccurrences(of: "\(package)/Submission/", with: "") }
        guard let ending = built.ending else {
            throw BuildFailure(
                sentence: "the build was stopped because it used over \(seconds) seconds of processor time.",
                errors: errors)
        }
        guard ending == .status(0), files.isExecutableFile(atPath: product) else {
            try checkFreeSpace()
            let causes = submission.suspectedCopies.prefix(1) + [errors.first ?? "the compiler gave no error message."]
            throw BuildFailure(sentence: "it does not build: \(causes.joined(separator: " "))", errors: errors)
        }
    }

    /// The programs that a build needs besides the toolchain.
    package static var helpers: [String] { BuildLayout.System.chosen == .swiftbuild ? ["ip"] : [] }

    /// A command prefix that enables the loopback interface, which is down in a new network namespace. swiftbuild hangs
    /// without it. It gives no access outside the namespace.
    private var enablingLoopback: [String] {
        guard layout.system == .swiftbuild, sandbox.layers.contains(.network) else { return [] }
        return ["sh", "-c", #"ip link set lo up && exec "$@""#, "sh"]
    }

    func checkFreeSpace() throws {
        var status = statvfs()
        guard statvfs(home, &status) == 0, UInt64(status.f_bavail) * UInt64(status.f_frsize) < 100 << 20 else { return }
        throw Problem("the disk that holds \(home) is full: free some space, and grade again.")
    }

    /// Whether the code that isolates a guest runs before any other: it must be the only entry of `.preinit_array`.
    private func isolatesItselfFirst(_ guest: String) throws -> Bool {
        let headers = try Tool.run(["llvm-objdump", "--private-headers", guest]).output
        let sizes = headers.split(separator: "\n").filter { $0.contains("PREINIT_ARRAYSZ") }
        return sizes.count == 1 && sizes[0].hasSuffix("0x0000000000000008")
    }

    /// Deletes everything that was built from the previous submission, so that none of it is linked into the next.
    private func removePreviousBuild() throws {
        for path in [product, temporary] { try Mirror.removeLeftover(path) }
        // Prune the index store, which would grow with each submission. Keep the graders' entries, which SwiftPM needs
        // for test discovery.
        func source(of path: String) -> String {
            URL(fileURLWithPath: path).lastPathComponent.components(separatedBy: ".swift")[0]
        }
        let graders = Set(Disk.swiftFiles(in: "\(package)/Tests").map(source))
        for entry in Disk.files(in: layout.index, withSuffix: "")
        where entry.contains(".swift") && !graders.contains(source(of: entry)) {
            unlink(entry)
        }
        for lab in labs { try layout.removeProducts(of: lab) }
    }

    // MARK: - Build output

    /// The static check of this builder's submissions. Call `prepare` first.
    package var screening: SubmissionScreening {
        SubmissionScreening(
            package: package, sources: "\(package)/Submission", layout: layout, labs: labs,
            graded: labs.filter(isGraded), testFolders: (labs + ["Hidden"]).map { "\(package)/Tests/\($0)" })
    }

    /// Whether a lab has code, and one of its parts is asked for.
    private func isGraded(_ lab: String) -> Bool {
        guard FileManager.default.fileExists(atPath: "\(package)/Labs/\(lab)") else { return false }
        let parts = TestCatalogue(kit: package).folders.filter { $0.value == lab }.keys
        return parts.contains { asked.isEmpty ? !LabName.isOnRequest($0) : asked.contains(where: $0.hasPrefix) }
    }

    /// Checks that each lab has object files. Without them, the static check would silently accept any cheat.
    /// - Throws: `Problem` if a lab has none.
    static func checkThatAllWereFound(_ objects: [(lab: String, files: [String])], in products: String) throws {
        guard let lab = objects.filter(\.files.isEmpty).map(\.lab).min() else { return }
        throw Problem(
            "the build left no object files of \(lab) in \(products), so the static check cannot run. Grade "
                + "with Swift \(Compiler.testedVersion).")
    }

    /// Extracts the compiler's errors. SwiftPM's errors are only a fallback, because they merely say that a step
    /// failed.
    static func errors(_ output: String) -> [String] {
        let lines = output.split(separator: "\n").filter { $0.contains("error:") }.prefix(1000)
        let located = lines.filter { $0.prefixMatch(of: /\/.*?:[0-9]+:[0-9]+: error:/) != nil }
        var errors: [String] = []
        for line in located.isEmpty ? Array(lines) : located where errors.count < 20 {
            let text = String(line).capped
            if !errors.contains(text) { errors.append(text) }
        }
        return errors
    }
}
