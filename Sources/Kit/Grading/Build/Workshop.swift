import GradePolicy
import Foundation

/// A copy of the kit in which submissions are built, one after the other: the graders' own manifest, flags and sources,
/// and of a submission nothing but the files that were read.
package final class Workshop {
    /// Why a submission has no graders that could run.
    package struct BuildFailure: Error {
        /// What is wrong, in one sentence.
        package let sentence: String
        /// What the compiler said, with the submission's own paths.
        package let errors: [String]
    }

    /// Something that is not the submission's fault.
    package struct Problem: Error {
        package let sentence: String
    }

    private let kit: String
    private let home: String
    private let labs: [String]
    /// The labs and parts whose graders are built; empty for all.
    private let asked: [String]
    private let hidden: [String]
    /// The lab whose servers get processes of their own; nil if submissions share a process with the graders.
    private let isolated: String?
    /// Held while the workshop is used, so that nobody else builds there.
    private let lock: Int32

    /// The copy of the kit, with the hidden tests and without the solutions.
    package var package: String { "\(home)/package" }
    private var examFile: String { "\(home)/exams.json" }
    /// Says for which labs, and with which compiler, the exam was made.
    private var settingsFile: String { "\(home)/settings.txt" }
    /// The names that its graders use: reading them takes seconds.
    private var namesFile: String { "\(home)/names.json" }
    /// Where submissions are built.
    private var products: String { "\(package)/.build/\(isolated == nil ? "" : "guest/")debug" }
    /// For the compiler's temporary files: there they count as what a build wrote, and go with the submission.
    private var temporary: String { "\(package)/.build/temporary" }
    /// The graders that were built last.
    private var bundle: String { "\(package)/.build/debug/QuorumPackageTests.xctest" }
    /// What was built last of a submission: graders with its code in them, or the program that holds its servers.
    private var product: String { isolated.map { "\(products)/\($0)Guest" } ?? bundle }
    /// The graders that were built without a submission.
    private var ownBundle: String { "\(home)/own.xctest" }

    /// The program that holds the servers of `Labs`; nil unless servers are isolated.
    private var ownGuest: String? { isolated.map { _ in "\(home)/own.guest" } }

    /// The exams by the labels of their profiles.
    private var exams: [String: Exam] = [:]
    /// What keeps runs from the machine.
    package private(set) var sandbox: Sandbox!

    /// - Parameters:
    ///   - kit: the repository.
    ///   - home: where the workshop is, or will be.
    ///   - labs: the names of all labs.
    ///   - asked: the labs and parts to grade, such as `Lab2A`; empty for all.
    ///   - hidden: folders of hidden tests, besides those of the repository.
    ///   - isolated: the lab whose servers get processes of their own, and the only one then; nil if submissions share
    ///     a process with the graders.
    /// - Throws: `Problem` if there can't be one.
    package init(
        kit: String, home: String, labs: [String], asked: [String], hidden: [String] = [], isolated: String? = nil
    ) throws {
        self.asked = Set(asked).sorted()
        (self.kit, self.home, self.labs, self.hidden, self.isolated) = (kit, home, labs, hidden, isolated)
        try FileManager.default.createDirectory(atPath: home, withIntermediateDirectories: true)
        lock = open("\(home)/lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard lock >= 0 else { throw Problem(sentence: "\(home) can't be written: name another folder with --home.") }
    }

    deinit { close(lock) }

    /// What a submission is asked.
    package func exam(of profile: Profile) -> Exam { exams[profile.label] ?? Exam(tests: []) }

    /// The same in a course, which can change points, switch tests off, and add tests of other profiles.
    package func exam(of profile: Profile, in course: Course) -> Exam {
        let others = Profile.Name.allCases.flatMap { exam(of: Profile($0, at: profile.revision)).tests }
        return exam(of: profile).following(course, others: others)
    }

    // MARK: - The kit

    /// Copies and builds the kit, if that isn't done yet, and asks it for the exam. Who comes while somebody else works
    /// there waits: so shares of a class that one machine has use one kit.
    /// - Parameters:
    ///   - compiler: the one that will build it.
    ///   - say: is told what takes a while.
    ///   - watch: gets the end of the build's output now and then.
    ///   - isGivenUp: whether to stop.
    /// - Throws: `Problem` if the kit doesn't build.
    package func prepare(
        with compiler: Compiler, say: (String) -> Void, watch: @escaping (String) -> Void, isGivenUp: () -> Bool
    ) throws {
        if flock(lock, LOCK_EX | LOCK_NB) != 0 {
            say("waiting for another labs grade that uses \(home); pass --home DIR to use another folder")
            while flock(lock, LOCK_EX | LOCK_NB) != 0 {
                if isGivenUp() { throw Problem(sentence: "interrupted.") }
                usleep(200_000)
            }
        }
        let isChanged = try copyKit()
        if isChanged { for file in [examFile, namesFile] { try? FileManager.default.removeItem(atPath: file) } }
        let settings = Data("\(asked.joined(separator: ",")) with \(compiler.name)".utf8)
        if FileManager.default.contents(atPath: settingsFile) != settings {
            try? FileManager.default.removeItem(atPath: examFile)
            try settings.write(to: URL(fileURLWithPath: settingsFile))
        }
        if !FileManager.default.fileExists(atPath: examFile) {
            let names = asked.isEmpty ? "all labs" : asked.joined(separator: ", ")
            say("building the graders of \(names) (first time only)")
            try buildKit(command(building: "QuorumPackageTests"), environment(of: nil), watch, isGivenUp)
            if isolated != nil { try buildKit(buildCommand, environment(of: "Labs"), watch, isGivenUp) }
            try? FileManager.default.removeItem(atPath: ownBundle)
            try FileManager.default.copyItem(atPath: bundle, toPath: ownBundle)
            if let ownGuest {
                try? FileManager.default.removeItem(atPath: ownGuest)
                try FileManager.default.copyItem(atPath: product, toPath: ownGuest)
            }
            try? FileManager.default.removeItem(atPath: "\(home)/root")
            let exams = try Exam.survey(
                ownBundle,
                hiddenTargets: try FileManager.default.contentsOfDirectory(atPath: "\(package)/Tests/Hidden"),
                file: "\(home)/exam.jsonl")
            try JSONEncoder().encode(exams).write(to: URL(fileURLWithPath: examFile), options: .atomic)
        }
        exams = try JSONDecoder().decode([String: Exam].self, from: Data(contentsOf: URL(fileURLWithPath: examFile)))
        sandbox = Sandbox(root: try RuntimeRoot("\(home)/root", for: ownBundle), tryingWith: ownBundle)
    }

    /// Runs one test on the kit's own `Labs` inside the sandbox.
    /// - Throws: `Problem` if this machine cannot do that, and so cannot grade.
    package func runSelfTest() throws {
        let tests = Profile.all.reversed().flatMap { exam(of: $0).limited(to: asked).tests }
        // MIT's tests are the simplest.
        guard let test = tests.first(where: { $0.isMITs == true }) ?? tests.first else { return }
        try SelfTest(sandbox: sandbox, program: RunProgram(bundle: ownBundle, guest: ownGuest), test: test.name).check()
    }

    private func buildKit(
        _ command: [String], _ environment: [String: String], _ watch: @escaping (String) -> Void,
        _ isGivenUp: () -> Bool
    ) throws {
        let isUpdate = FileManager.default.fileExists(atPath: ownBundle)
        let built = try Tool.run(
            command, environment: environment, patience: .seconds(3600), isGivenUp: isGivenUp, watch: watch)
        if built.ending == .status(0) { return }
        if isGivenUp() { throw Problem(sentence: "interrupted.") }
        let errors = Self.errors(built.output).map { $0.replacingOccurrences(of: "\(package)/", with: "") }
        // Swift doesn't always notice that what another module declares has changed since the last build.
        let remedy =
            isUpdate ? ["If these errors are not in a file that you changed, delete \(home) and grade again."] : []
        throw Problem(
            sentence: "the kit doesn't build: "
                + ((errors.isEmpty ? [String(built.output.suffix(2000))] : errors) + remedy).joined(separator: "\n"))
    }

    /// SwiftPM would plan the build as for the last submission, as long as that one's folders are there: of labs that
    /// only this one has, the skeleton would be graded.
    ///
    /// The number of jobs is the same on every machine. Memory grows with its square, and when it changes SwiftPM
    /// compiles the kit again, in a submission's time: an image is built on one machine and grades on others.
    private func command(building product: String) -> [String] {
        [
            "swift", "build", "--package-path", package, "--product", product, "--manifest-cache", "none",
            "--disable-build-manifest-caching", "--jobs", "2", "--build-system", "native",
        ]
    }

    /// Builds what holds a submission's code.
    private var buildCommand: [String] {
        guard let isolated else { return command(building: "QuorumPackageTests") }
        // With its own Swift runtime a program starts in a third of the time.
        return command(building: "\(isolated)Guest")
            + ["--static-swift-stdlib", "--scratch-path", "\(package)/.build/guest"]
    }

    /// What the manifest reads.
    /// - Parameter solution: the directory whose code is built; nil for the graders of no submission.
    private func environment(of solution: String?) -> [String: String] {
        let only = asked.joined(separator: ",")
        guard let isolated else { return ["LAB_ONLY": only, "LAB_SOLUTION": solution ?? ""] }
        guard let solution else { return ["LAB_ONLY": only, "LAB_SOLUTION": "isolated"] }
        return ["LAB_ONLY": only, "LAB_SOLUTION": solution, "LAB_GUEST": isolated]
    }

    /// - Returns: whether the kit has changed since it was copied last.
    private func copyKit() throws -> Bool {
        func folder(_ name: String, _ isWanted: (String) -> Bool = { _ in true }) throws -> Bool {
            try Mirror.update("\(package)/\(name)", from: "\(kit)/\(name)", where: isWanted)
        }
        var differs = try folder("Labs")
        // Nothing that shows a solution lies where submissions are built.
        let secrets = ["Reference", "BugZoo", "RightSolutions", "MUTANTS.md"]
        if try folder("Sources", { path in !secrets.contains(String(path.drop { $0 != "/" }.dropFirst())) }) {
            differs = true
        }
        for lab in labs {
            let isOfGraders = { (path: String) in path.contains("/") || path.first?.isNumber == true }
            if try folder("Tests/\(lab)", isOfGraders) { differs = true }
        }
        let staging = "\(home)/hidden"
        try? FileManager.default.removeItem(atPath: staging)
        try Mirror.update(staging, from: "\(kit)/Tests/Hidden")
        for path in hidden {
            let name = URL(fileURLWithPath: path).standardizedFileURL.lastPathComponent
            try Mirror.update("\(staging)/\(name)", from: path)
        }
        if try Mirror.update("\(package)/Tests/Hidden", from: staging) { differs = true }
        let manifest = "\(package)/Package.swift"
        if !FileManager.default.contentsEqual(atPath: "\(kit)/Package.swift", andPath: manifest) {
            try? FileManager.default.removeItem(atPath: manifest)
            try FileManager.default.copyItem(atPath: "\(kit)/Package.swift", toPath: manifest)
            differs = true
        }
        return differs
    }

    // MARK: - Submissions

    /// Builds the graders with a submission.
    /// - Parameters:
    ///   - submission: of a lab that it has no files of, the skeleton stands in.
    ///   - seconds: how long that may take.
    ///   - progress: gets the end of the build's output now and then.
    ///   - isGivenUp: whether to stop.
    /// - Returns: what a run needs; it stays until the next submission is built.
    /// - Throws: `BuildFailure`.
    package func build(
        _ submission: Submission, seconds: Int, progress: @escaping (String) -> Void, isGivenUp: () -> Bool
    ) throws -> RunProgram {
        let files = FileManager.default
        forgetSubmission()
        try Mirror.write(submission.files, to: "\(package)/Submission")
        try files.createDirectory(atPath: temporary, withIntermediateDirectories: true)
        var watch = BuildWatch(folder: "\(package)/.build")
        let built = try Tool.run(
            sandbox.words(building: buildCommand, seconds: seconds),
            environment: environment(of: "Submission").merging(["TMPDIR": temporary]) { $1 },
            patience: .seconds(seconds), isGivenUp: isGivenUp, isTooMuch: { watch.isExceeded(by: $0) },
            watch: progress)
        if let excess = watch.excessAtTheEnd() {
            forgetSubmission()
            throw BuildFailure(sentence: excess, errors: [])
        }
        let errors = Self.errors(built.output).map { $0.replacingOccurrences(of: "\(package)/Submission/", with: "") }
        guard let ending = built.ending else {
            throw BuildFailure(
                sentence: "the build was stopped because it took more than \(seconds) seconds.", errors: errors)
        }
        guard ending == .status(0), files.isExecutableFile(atPath: product) else {
            try checkFreeSpace()
            let causes = submission.suspectedCopies.prefix(1) + [errors.first ?? "the compiler gave no error message."]
            throw BuildFailure(sentence: "it does not build: \(causes.joined(separator: " "))", errors: errors)
        }
        guard isolated != nil else { return RunProgram(bundle: bundle) }
        guard try isClosedOffFirst(product) else {
            throw BuildFailure(
                sentence: "it has code that runs before its process is isolated.", errors: [])
        }
        return RunProgram(bundle: ownBundle, guest: product)
    }

    private func checkFreeSpace() throws {
        var status = statvfs()
        guard statvfs(home, &status) == 0, UInt64(status.f_bavail) * UInt64(status.f_frsize) < 100 << 20 else { return }
        throw Problem(sentence: "the disk that holds \(home) is full: free some space, and grade again.")
    }

    /// Whether the code that closes a guest's process off is the first that runs in it: the only function in what the
    /// loader calls before all constructors.
    private func isClosedOffFirst(_ guest: String) throws -> Bool {
        let headers = try Tool.run(["llvm-objdump", "--private-headers", guest]).output
        let sizes = headers.split(separator: "\n").filter { $0.contains("PREINIT_ARRAYSZ") }
        return sizes.count == 1 && sizes[0].hasSuffix("0x0000000000000008")
    }

    /// Removes all that was made of an earlier submission: none of it may be linked into this one.
    private func forgetSubmission() {
        let files = FileManager.default
        for path in [product, temporary] { try? files.removeItem(atPath: path) }
        // Each submission would add to the index. The graders' entries stay, because SwiftPM finds the tests by them.
        func source(of path: String) -> String {
            URL(fileURLWithPath: path).lastPathComponent.components(separatedBy: ".swift")[0]
        }
        let graders = Set(swiftFiles(in: "\(package)/Tests").map(source))
        for entry in self.files(in: "\(products)/index", withSuffix: "")
        where entry.contains(".swift") && !graders.contains(source(of: entry)) {
            unlink(entry)
        }
        for lab in labs {
            let folder = "\(products)/\(lab).build"
            // SwiftPM writes its plan only when it has changed.
            let plan = ["output-file-map.json", "sources"]
            for name in (try? files.contentsOfDirectory(atPath: folder)) ?? [] where !plan.contains(name) {
                try? files.removeItem(atPath: "\(folder)/\(name)")
            }
            for suffix in ["swiftmodule", "swiftdoc", "abi.json", "swiftsourceinfo"] {
                try? files.removeItem(atPath: "\(products)/Modules/\(lab).\(suffix)")
            }
        }
    }

    // MARK: - What the screen looks at

    /// A screen for submissions to this kit.
    /// - Parameter allowed: names of findings that are let through.
    /// - Throws: `Refusal` if the kit itself can't be read.
    package func screen(allowing allowed: Set<String>) throws -> Screen {
        Screen(policy: ScreenPolicy(labs: labs, allowed: allowed), namesOfGraders: try namesOfGraders())
    }

    private func namesOfGraders() throws -> Set<String> {
        let file = URL(fileURLWithPath: namesFile)
        if let known = try? Data(contentsOf: file) { return try JSONDecoder().decode(Set<String>.self, from: known) }
        let names = try Screen.names(
            ofGraders: swiftFiles(in: "\(package)/Tests"), besides: swiftFiles(in: "\(package)/Labs"))
        try JSONEncoder().encode(names).write(to: file, options: .atomic)
        return names
    }

    /// What a screen finds in the submission that was built last.
    /// - Throws: `Refusal` if something can't be looked at; `Problem` if the build left no object files.
    package func findings(in submission: Submission, by screen: Screen) throws -> [ForbiddenUse] {
        let all = labs.map { lab in (lab: lab, files: files(in: "\(products)/\(lab).build", withSuffix: ".o")) }
        try Self.checkThatAllWereFound(all.filter { isGraded($0.lab) }, in: products)
        // A lab that nothing needs, such as Lab 4B when 4A is graded, is not built, so none of its code runs.
        let objects = all.filter { submission.labs.contains($0.lab) && !$0.files.isEmpty }
        let sources = submission.files.keys.filter { file in objects.contains { file.hasPrefix($0.lab + "/") } }
            .map { ($0, "\(package)/Submission/\($0)") }
        return try screen.findings(
            sources: Dictionary(uniqueKeysWithValues: sources), objects: Dictionary(uniqueKeysWithValues: objects),
            modules: "\(products)/Modules")
    }

    /// Whether one of a lab's parts is asked for. `Tests/<Lab>/2A` holds the graders of `Lab2A`.
    private func isGraded(_ lab: String) -> Bool {
        let parts = (try? FileManager.default.contentsOfDirectory(atPath: "\(package)/Tests/\(lab)")) ?? []
        return parts.contains { part in asked.isEmpty || asked.contains { "Lab\(part)".hasPrefix($0) } }
    }

    /// Without object files the static check would find nothing, and let every cheat pass.
    /// - Throws: `Problem` if a lab has none.
    static func checkThatAllWereFound(_ objects: [(lab: String, files: [String])], in products: String) throws {
        guard let lab = objects.filter(\.files.isEmpty).map(\.lab).min() else { return }
        throw Problem(
            sentence: "the build left no object files of \(lab) in \(products), so the static check cannot run. Grade "
                + "with Swift \(Compiler.testedVersions.joined(separator: " or ")).")
    }

    private func swiftFiles(in folder: String) -> [String] { files(in: folder, withSuffix: ".swift") }

    private func files(in folder: String, withSuffix suffix: String) -> [String] {
        let names = (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
        return names.filter { $0.hasSuffix(suffix) }.sorted().map { "\(folder)/\($0)" }
    }

    /// The compiler's errors. SwiftPM's own say only that a step failed, so they are the last resort.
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
