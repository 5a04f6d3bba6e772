import BuildLayout
import CourseFile
import Foundation
import GradePolicy

/// Builds the graders in a copy of the kit, without any submission, and reads the exams from them.
package final class KitBuilder {
    private let kit: String
    let home: BuildHome
    let labs: [String]
    private let hidden: [String]
    /// The forms of programs whose graders are built too.
    private let forms: [Form]
    /// Locked while this builder exists, so that no other process builds in `home`.
    private let lock: FileLock

    /// The copy of the kit, with the hidden tests and without the solutions.
    package var package: String { home.package }
    private var examFile: String { "\(home.own)/exams.json" }
    private var surveyFile: String { "\(home.own)/exam.jsonl" }
    /// Records the labs, the compiler and the build system with which the exam was made.
    private var settingsFile: String { "\(home.path)/settings.txt" }
    /// The server executable built from the kit's own `Labs` folder; nil unless servers are isolated.
    private var ownGuest: String? { home.isolated.map { _ in "\(home.own)/guest" } }

    /// The tests that the graders of programs have. Available after `prepare`.
    package private(set) var testsOfPrograms: [String] = []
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
        forms: [Form] = [.swift]
    ) throws {
        self.forms = forms
        self.kit = kit
        self.home = BuildHome(path: home, asked: Set(asked).sorted(), isolated: isolated)
        self.labs = labs
        self.hidden = hidden
        guard let lock = try? FileLock("lock", in: home) else {
            throw Problem("\(home) can't be written: name another folder with --home.")
        }
        self.lock = lock
    }

    private var takesPrograms: Bool { forms != [.swift] }
    private var takesMITsGo: Bool { forms.contains(where: \.isMITsGo) }

    /// The tests and points of a profile.
    package func exam(of profile: Profile) -> Exam { exams[profile.rawValue] ?? Exam(tests: []) }

    /// The exam in a course, which can change points, switch tests off, and add tests that its profile lacks.
    package func exam(of profile: Profile, in course: Course) -> Exam {
        exam(of: profile).following(course, others: exam(of: .standard).tests)
    }

    /// A sentence for each hidden test that cannot be scored. Call `prepare` first.
    package func unscoredTests() throws -> [String] {
        let listing: String = try Tool.run([home.ownBundle, "--list-tests"]).output
        let added: [String] = listing.components(separatedBy: "\n").filter {
            $0.contains("/") && TestName($0).part == nil
        }
        let files: [String] = Disk.swiftFiles(in: "\(package)/Tests/Hidden")
        return SurveyLine.all(in: FileManager.default.contents(atPath: surveyFile) ?? Data())
            .unscoredTests(among: added, sources: files.compactMap { try? String(contentsOfFile: $0, encoding: .utf8) })
    }

    /// The files of hidden tests that neither the build nor the static check reads. Call `prepare` first.
    package var unusedTests: Set<String> {
        UnusedTests.files(in: package, asked: home.asked).subtracting(screening.testsWithReservedNames)
    }

    /// Copies and builds the kit, unless it is up to date, and reads the exam from it. This waits for any other process
    /// that uses its folder, so that the shards of a class on one machine share one build.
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
            waiting: "waiting for another labs grade that uses \(home.path); pass --home DIR to use another folder",
            say: say, isCancelled: isGivenUp)
        let hasHiddenTests: Bool = !TestCatalogue(kit: kit, hidden: hidden).hiddenFolders.isEmpty
        try FileManager.default.createDirectory(atPath: home.own, withIntermediateDirectories: true)
        if hasHiddenTests { try home.close() }
        let isChanged = try Mirror.copy(
            kit: kit, labs: labs, hidden: hidden, to: package, staging: "\(home.path)/hidden")
        if hasHiddenTests { Secrets.close("\(package)/Tests/Hidden") }
        if isChanged { try? FileManager.default.removeItem(atPath: examFile) }
        if takesPrograms, !FileManager.default.fileExists(atPath: home.gradersOfPrograms) {
            try? FileManager.default.removeItem(atPath: examFile)
        }
        let contents: String = home.asked.joined(separator: ",") + (takesMITsGo ? " for MIT's Go" : "")
        let settings = Data("\(contents) with \(compiler.name), \(home.layout.system)".utf8)
        if FileManager.default.contents(atPath: settingsFile) != settings {
            try? FileManager.default.removeItem(atPath: examFile)
            try settings.write(to: URL(fileURLWithPath: settingsFile))
        }
        if !FileManager.default.fileExists(atPath: examFile) {
            let names = home.asked.isEmpty ? "all labs" : home.asked.joined(separator: ", ")
            say("building the graders of \(names) (again only when the labs or their tests change)")
            try? FileManager.default.removeItem(atPath: home.gradersOfPrograms)
            // These come first, so that the build of a submission in Swift continues from the last one.
            if takesPrograms { try buildGradersOfPrograms(watch, isGivenUp) }
            try buildKit(home.gradersCommand, home.environment(of: nil), watch, isGivenUp)
            try makeGraders(home.environment(of: nil))
            if home.isolated != nil { try buildKit(home.buildCommand, home.environment(of: "Labs"), watch, isGivenUp) }
            try? FileManager.default.removeItem(atPath: home.ownBundle)
            try home.graders.copy(to: home.ownBundle)
            if let ownGuest {
                try? FileManager.default.removeItem(atPath: ownGuest)
                try FileManager.default.copyItem(atPath: home.product, toPath: ownGuest)
            }
            try? FileManager.default.removeItem(atPath: "\(home.path)/root")
            let exams = try Exam.survey(home.ownBundle, catalogue: TestCatalogue(kit: package), file: surveyFile)
            try JSONEncoder().encode(exams).write(to: URL(fileURLWithPath: examFile), options: .atomic)
        }
        exams = try JSONDecoder().decode([String: Exam].self, from: Data(contentsOf: URL(fileURLWithPath: examFile)))
        sandbox = Sandbox(root: try RuntimeRoot("\(home.path)/root", for: home.ownBundle), tryingWith: home.ownBundle)
        guard takesPrograms else { return }
        let listed: Tool.Output = try Tool.run([home.gradersOfPrograms, "--list-tests"])
        testsOfPrograms = listed.output.components(separatedBy: "\n").filter { $0.contains("/") }
        guard listed.ending == .status(0), !testsOfPrograms.isEmpty else {
            throw Problem(
                "the graders of programs do not run. Delete \(home.path), and grade again: \(listed.output.capped)")
        }
    }

    private func buildGradersOfPrograms(_ watch: @escaping (String) -> Void, _ isGivenUp: () -> Bool) throws {
        let solvable: [String] = TestedProgram.labs(isMITsGo: takesMITsGo)
        let only: String = home.asked.filter { solvable.contains(where: $0.hasPrefix) }.joined(separator: ",")
        let variables: [String: String] = ["LAB_ONLY": only, TestedProgram.variable: "any"]
            .merging(takesMITsGo ? LaterLabs.request : [:]) { $1 }
        try buildKit(home.gradersCommand, variables, watch, isGivenUp)
        try makeGraders(variables)
        try home.graders.copy(to: home.gradersOfPrograms)
    }

    /// Runs one test on the kit's own `Labs` inside the sandbox.
    /// - Throws: `Problem` if this machine cannot do that, and so cannot grade.
    package func runSelfTest() throws {
        let tests = exam(of: .standard).limited(to: home.asked).tests
        // Prefer one of MIT's tests, because they are the simplest.
        guard let test = tests.first(where: { $0.isMITs == true }) ?? tests.first else { return }
        try SelfTest(sandbox: sandbox, program: RunProgram(bundle: home.ownBundle, guest: ownGuest), test: test.name)
            .check()
    }

    private func buildKit(
        _ command: [String], _ environment: [String: String], _ watch: @escaping (String) -> Void,
        _ isGivenUp: () -> Bool
    ) throws {
        let isUpdate = FileManager.default.fileExists(atPath: home.ownBundle)
        let built = try home.layout.repeatingCrashes {
            try Tool.run(
                command, environment: environment, timeout: .seconds(3600), isGivenUp: isGivenUp, watch: watch)
        }
        if built.ending == .status(0) { return }
        if isGivenUp() { throw Problem("interrupted.") }
        let errors = Compiler.errors(in: built.output).map { $0.replacingOccurrences(of: "\(package)/", with: "") }
        // Incremental builds sometimes miss changes to another module's declarations.
        let remedy =
            isUpdate ? ["If these errors are not in a file that you changed, delete \(home.path) and grade again."] : []
        throw Problem(
            "the kit doesn't build: "
                + ((errors.isEmpty ? [String(built.output.suffix(2000))] : errors) + remedy).joined(separator: "\n"))
    }

    /// Joins the test programs into one, where the build system has made several.
    private func makeGraders(_ environment: [String: String]) throws {
        try home.graders.make { words in
            let ran = try Tool.run(words, environment: environment, timeout: .seconds(600))
            guard ran.ending != .status(0) else { return ran.output }
            throw Problem("the graders cannot be linked: \(words[0]) printed \(ran.output.suffix(2000))")
        }
    }

    /// The static check of this builder's submissions. Call `prepare` first.
    package var screening: SubmissionScreening {
        SubmissionScreening(
            package: package, sources: "\(package)/Submission", layout: home.layout, labs: labs,
            graded: labs.filter(isGraded), testFolders: (labs + ["Hidden"]).map { "\(package)/Tests/\($0)" })
    }

    /// Whether a lab has code, and one of its parts is asked for.
    private func isGraded(_ lab: String) -> Bool {
        guard FileManager.default.fileExists(atPath: "\(package)/Labs/\(lab)") else { return false }
        let parts = TestCatalogue(kit: package).folders.filter { $0.value == lab }.keys
        return parts.contains {
            home.asked.isEmpty ? !LabName.isOnRequest($0) : home.asked.contains(where: $0.hasPrefix)
        }
    }
}
