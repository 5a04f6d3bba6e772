import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading

/// The settings of `labs grade`: its command line, completed from the course and the folder of grades. Finding them
/// writes nothing.
struct GradeOptions: BuildOptions {
    let request: GradeRequest
    /// Labs or parts, such as `Lab2` or `Lab2A`; empty for all.
    let labs: [String]
    let hidden: [String]
    /// The forms that the assignment takes.
    var forms: [Form]
    let seedChoice: SeedChoice
    let format: SheetFormat
    /// The folder in which submissions are built.
    let home: String
    /// The lab whose servers get processes of their own; nil if submissions share a process with the graders.
    let isolatedLab: String?
    /// Whether sheets show the command that replays each failed public test.
    let showsReplay: Bool
    private(set) var forClass: ClassOptions
    /// The parts of `labs` that are in the course.
    let requested: Assignment
    /// The assignment that they mean in the folder of grades.
    let assignment: Assignment
    /// The processor time for building a submission.
    let buildSeconds: Int
    /// The processor time for all tests of a submission; nil if it grows with the number of runs.
    let minutes: Int?
    /// The names that the static check permits; `all` disables the check.
    let allowed: Set<String>
    let scoring: Scoring
    let hiddenTests: HiddenTests
    let profile: Profile
    /// The percentage of a lab's points that an unsafe submission can get.
    let safetyCap: Int
    /// The settings that were taken from the folder.
    let notes: [String]

    var seeds: [UInt64] { seedChoice.seeds }
    var sandbox: SandboxDemand { request.sandbox }
    var allowsUntestedCompiler: Bool { request.allowsUntestedCompiler }
    var isOfPuzzles: Bool { labs == [TestName.puzzlePart] }

    init(_ request: GradeRequest, in grades: GradesFolder) throws {
        self.request = request
        forClass = request.forClass
        var given: TestOptions = request.testOptions
        let (named, column): ([String], String?) = (request.named, forClass.column)
        let namedHidden: [String] = given.values["--hidden"] ?? []
        let first: [String] = try Course.current.labsToGrade(named: named, hasOtherHiddenTests: !namedHidden.isEmpty)
        let meant: Assignment = grades.resolve(try Assignment(grading: first), command: named, column: column)
        let appealed: (folder: GradesFolder, assignment: Assignment)? = try EarlierGrading.appealed(meant, by: request)
        let kept: String? =
            try appealed.map { try given.complete(from: $0.folder, for: $0.assignment, except: ["--format"]) }
            ?? given.complete(from: grades, for: meant)
        hidden = given.values["--hidden"] ?? []
        try Course.load(hidden: hidden)
        try Self.check(hidden: hidden)
        labs = try Course.current.labsToGrade(named: named, hasOtherHiddenTests: !hidden.isEmpty)
        forms = Course.current.forms(for: labs)
        requested = try Assignment(grading: labs)
        // A stored --hidden can widen a command that names no lab.
        assignment = labs == first ? meant : grades.resolve(requested, command: named, column: column)

        allowed = Set(given.values["--allow"] ?? [])
        var words: Arguments = given.arguments
        scoring = words.flag("--points-by-rate") ? .byRate : .allOrNothing
        showsReplay = words.flag("--replay-commands")
        format = try words.choice("--format") ?? .text
        hiddenTests = try words.choice("--hidden-tells") ?? .rule
        isolatedLab = words.flag("--isolate") ? try Self.isolatedLab(of: labs) : nil
        let labCount: Int = Set(requested.parts.compactMap(LabName.lab)).count
        buildSeconds = try words.number("--build-seconds", in: 1...86_400) ?? max(300, 100 * labCount)
        minutes = try words.number("--minutes", in: 1...10_000)
        // Isolated builds use different settings, so they get their own folder.
        home = (request.home ?? Kit.path(".build/grade")) + (isolatedLab == nil ? "" : "/isolated")
        forClass.course = .current
        forClass.testOptions = given.values
        if case .all(let directory, _, let shard) = request.subject {
            guard format != .classroom50 else {
                throw CommandError(
                    "--format classroom50 describes one student: use --solution, or another format.", status: 2)
            }
            try grades.checkGraders(of: assignment, in: Kit.root, shard: shard, regrades: request.regrades)
            forClass.isWholeClass = shard.count == 1
            forClass.download = try Roster(classroomIn: directory)
        }
        let repeated: Profile? = appealed.flatMap { $0.folder.latestSheet(of: $0.assignment)?.profile }
        let chosen: (profile: Profile, note: String?) =
            grades.profile(of: assignment, in: .current, named: .named ?? repeated)
        profile = chosen.profile
        // Scoring by pass rate needs many seeds.
        let wish = SeedChoice.Wish(
            count: try words.number("--seeds", in: 1...10_000), file: try words.option("--seeds-file"),
            usual: scoring == .byRate ? 200 : Course.current.seeds)
        let hasSeeds: Bool = labs != [TestName.puzzlePart]
        let earlier: EarlierGrading? =
            hasSeeds ? try EarlierGrading.find(assignment, for: request, in: grades, seeds: wish.file) : nil
        seedChoice = hasSeeds ? try SeedChoice(wish, for: request, in: grades, after: earlier) : SeedChoice()
        let namedCap: Int? = try words.number("--safety-cap", in: 0...100)
        if namedCap == nil, earlier == nil, hasSeeds { try Course.current.checkSafetyCap(in: chosen.profile) }
        let keepsDefault: Bool =
            Course.current.safetyCapDoubt != nil && earlier?.sheet.safetyCap == Profile.defaultSafetyCap
        safetyCap = namedCap ?? (keepsDefault ? nil : Course.current.safetyCap) ?? Profile.defaultSafetyCap
        notes = [kept, chosen.note, seedChoice.note].compactMap(\.self)
    }

    /// The processor time for a submission's tests. Isolated runs are several times slower, and a program also starts
    /// a process for each incarnation.
    func limit(for exam: Exam, of form: Form = .swift) -> Duration {
        minutes.map { .seconds(60 * $0) }
            ?? Examiner.limit(forRuns: exam.tests.count * seeds.count)
            * (form != .swift ? 12 : isolatedLab == nil ? 1 : 6)
    }

    /// The files and folders that no submission may read.
    var secrets: [String] {
        let submissions: String =
            switch request.subject {
            case .solution(let path): path
            case .all(let folder, _, _): folder
            }
        // The sheet is replaced by a rename, which would remove a mount over the file itself.
        let results: String? = request.out.map { URL(fileURLWithPath: absolute($0)).deletingLastPathComponent().path }
        let others: [String] = [seedChoice.file, results].compactMap(\.self)
        return ([Kit.root, submissions] + hidden + request.ownPaths + others).map(absolute)
    }

    /// - Throws: `CommandError` if a folder is missing, or the kit has a copy of its tests.
    private static func check(hidden: [String]) throws {
        for folder in hidden where !FileManager.default.fileExists(atPath: folder) {
            throw CommandError("--hidden \(folder): there is no such folder.", status: 2)
        }
        guard !hidden.isEmpty, !TestCatalogue(kit: Kit.root).hiddenFolders.isEmpty else { return }
        let keys: [[String]] = [[], hidden].map {
            TestCatalogue(kit: Kit.root, hidden: $0).tests().filter(\.isHidden).map(\.key)
        }
        guard let twice = keys[0].first(where: { key in keys[1].count { $0 == key } > keys[0].count { $0 == key } })
        else { return }
        throw CommandError(
            "\(twice) is both in \(Kit.path("Tests/Hidden")) and in a --hidden folder, so it would count twice. "
                + "Remove or rename one of them.",
            status: 2)
    }

    /// The name of the requested lab, which must support `--isolate`.
    static func isolatedLab(of parts: [String]) throws -> String {
        let labs = try CourseLab.all().filter { FileManager.default.fileExists(atPath: "\($0.folder)/Guest") }
        guard let lab = labs.first(where: { lab in !parts.isEmpty && parts.allSatisfy { $0.hasPrefix(lab.number) } })
        else {
            let known = labs.map(\.number).joined(separator: " or ")
            throw CommandError(
                "--isolate supports only \(known): write labs grade \(known) --isolate.", status: 2)
        }
        return lab.name
    }
}
