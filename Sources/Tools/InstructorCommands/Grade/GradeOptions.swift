import Bookkeeping
import Foundation
import GradePolicy
import Grading

/// How `labs grade` was called.
struct GradeOptions: BuildOptions {
    /// What is graded.
    enum Subject {
        case solution(String)
        /// All submissions in a directory, or one shard of them, and the output folder (nil in a dry run).
        case all(of: String, to: String?, shard: (number: Int, count: Int))
    }

    /// Labs or parts, such as `Lab2` or `Lab2A`; empty for all.
    let labs: [String]
    /// The labs and parts as the command line names them.
    let named: [String]
    let subject: Subject
    let hidden: [String]
    let seeds: [UInt64]
    let jobs: Int
    let format: SheetFormat
    let out: String?
    /// The folder in which submissions are built.
    let home: String
    /// The lab whose servers get processes of their own; nil if submissions share a process with the graders.
    let isolatedLab: String?
    let isStrict: Bool
    let isDryRun: Bool
    /// Whether the status is 0 whenever there is a score sheet, as autograders expect.
    let exitsWithZero: Bool
    /// Whether the tests run again, even if the graders have changed, or if nothing has.
    let regrades: Bool
    /// Whether sheets show the command that replays each failed public test.
    let showsReplay: Bool
    let forClass: ClassOptions
    /// The parts of `labs` that are in the course.
    let requested: Assignment
    /// The assignment that they mean in `grades`.
    let assignment: Assignment
    /// The class's folder as it was before this run; empty without `--to`.
    let grades: GradesFolder
    /// The instructor's own files, which are not submissions even if they are in the class folder.
    let ownPaths: [String]
    let requiresSandbox: Bool
    let allowsUntestedCompiler: Bool
    let buildSeconds: Int
    /// How long all tests of a submission may take together.
    let minutes: Int
    /// The names that the static check permits; `all` disables the check.
    let allowed: Set<String>
    let scoring: Scoring
    let hiddenTests: HiddenTests
    let profile: Profile
    /// The percentage of a lab's points that an unsafe submission can get.
    let safetyCap: Int

    init(_ arguments: inout Arguments) throws {
        var copy = arguments
        ownPaths = try ["--to", "--roster", "--matching", "--adjustments", "--seeds-file", "--home"].compactMap {
            try copy.option($0)
        }
        isDryRun = arguments.flag("--dry-run")
        exitsWithZero = arguments.flag("--exit-zero")
        subject = try Self.subject(&arguments, isDryRun: isDryRun)
        var given = try TestOptions(&arguments)
        var forClass = try ClassOptions(&arguments)
        regrades = arguments.flag("--regrade")
        jobs = try arguments.number("--jobs", in: 1...64) ?? ProcessInfo.processInfo.activeProcessorCount
        out = try arguments.option("--out")
        let namedHome = try arguments.option("--home")
        isStrict = arguments.flag("--strict")
        requiresSandbox = arguments.flag("--require-sandbox")
        allowsUntestedCompiler = arguments.flag("--allow-untested-compiler")
        named = try Course.parts(named: arguments.rest())
        if named.isEmpty, !Course.current.puzzles.isEmpty {
            note("note: the puzzles are an assignment of their own. Grade them with labs grade \(Course.puzzlePart).")
        }
        let namedHidden = given.values["--hidden"] ?? []
        for lab in named where lab != Course.puzzlePart { try Kit.check(lab: lab, hidden: namedHidden) }
        let first = try Course.current.labsToGrade(named: named, hasOtherHiddenTests: !namedHidden.isEmpty)
        if case .all(_, let out?, let shard) = subject {
            // Taking the lock creates its file, and a command that stops for changed graders must write nothing.
            if !FolderLock.hasFile(in: out) {
                let folder = try GradesFolder(out)
                let own: Assignment = folder.resolve(
                    try Assignment(grading: first), command: named, column: forClass.column)
                try folder.checkGraders(of: own, in: Kit.root, shard: shard, regrades: regrades)
            }
            let writesMatching: Bool = forClass.matching != nil && FileManager.default.fileExists(atPath: out)
            if !isDryRun || writesMatching { try FolderLock.acquire(out) { note($0) } }
        }
        grades = if case .all(_, let out?, _) = subject { try GradesFolder(out) } else { GradesFolder() }
        let meant: Assignment = grades.resolve(try Assignment(grading: first), command: named, column: forClass.column)
        try given.complete(from: grades, for: meant)
        hidden = given.values["--hidden"] ?? []
        if hidden != namedHidden { try Course.load(hidden: hidden) }
        allowed = Set(given.values["--allow"] ?? [])
        var words = given.arguments
        scoring = words.flag("--points-by-rate") ? .byRate : .allOrNothing
        let seedCount = try words.number("--seeds", in: 1...10_000)
        safetyCap =
            try words.number("--safety-cap", in: 0...100) ?? Course.current.safetyCap ?? Profile.defaultSafetyCap
        let seedsFile = try words.option("--seeds-file")
        showsReplay = words.flag("--replay-commands")
        format = try words.choice("--format") ?? .text
        hiddenTests = try words.choice("--hidden-tells") ?? .rule
        let isIsolated = words.flag("--isolate")
        buildSeconds = try words.number("--build-seconds", in: 1...86_400) ?? 300
        minutes = try words.number("--minutes", in: 1...10_000) ?? (isIsolated ? 60 : 10)
        if case .all = subject { try Self.checkForClass(format, out) }
        if let out { try SheetFile.check(out) }
        // Isolated builds use different settings, so they get their own folder.
        home = (namedHome ?? Kit.path(".build/grade")) + (isIsolated ? "/isolated" : "")
        labs = try Course.current.labsToGrade(named: named, hasOtherHiddenTests: !hidden.isEmpty)
        isolatedLab = isIsolated ? try Self.isolatedLab(of: labs) : nil
        for folder in hidden where !FileManager.default.fileExists(atPath: folder) {
            throw CommandError("--hidden \(folder): there is no such folder.", status: 2)
        }
        if case .all(let directory, _, let shard) = subject {
            forClass.isWholeClass = shard.count == 1
            forClass.download = try Roster(classroomIn: directory)
        }
        try Self.checkForWholeClass(forClass, subject)
        forClass.course = .current
        forClass.testOptions = given.values
        self.forClass = forClass
        requested = try Assignment(grading: labs)
        // A stored --hidden can widen a command that names no lab.
        assignment = labs == first ? meant : grades.resolve(requested, command: named, column: forClass.column)
        if case .all(_, _, let shard) = subject {
            try grades.checkGraders(of: assignment, in: Kit.root, shard: shard, regrades: regrades)
        }
        let chosen = grades.profile(of: assignment, in: .current, named: .named)
        profile = chosen.profile
        if let text = chosen.note { note("note: \(text)") }
        // This comes last, because it may write a file. Scoring by pass rate needs many seeds.
        let choice = SeedChoice(
            count: seedCount, file: seedsFile, usual: scoring == .byRate ? 200 : Course.current.seeds,
            earlier: grades.latestSheet(of: assignment)?.seeds, isDryRun: isDryRun)
        seeds = labs == [Course.puzzlePart] ? [] : try choice.seeds(for: subject, in: grades)
    }

    var isOfPuzzles: Bool { labs == [Course.puzzlePart] }

    /// A sentence for each group of hidden tests that does not count.
    var unusedHiddenTests: [String] {
        Course.current.unusedHiddenTests(in: TestCatalogue(kit: Kit.root, hidden: hidden), grading: labs)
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

    private static func subject(_ arguments: inout Arguments, isDryRun: Bool) throws -> Subject {
        let solution = try arguments.option("--solution")
        let directory = try arguments.option("--class")
        let out = try arguments.option("--to")
        let shard = try arguments.option("--shard")
        switch (solution, directory, out) {
        case (let solution?, nil, nil) where shard == nil: return .solution(solution)
        case (nil, let directory?, _) where out != nil || isDryRun:
            return .all(of: directory, to: out, shard: try shard.map(Self.shard) ?? (1, 1))
        default:
            throw CommandError(
                "pass either --solution DIR, or --class DIR with --to OUT. Run labs help grade.", status: 2)
        }
    }

    /// - Throws: `CommandError` if an option applies only to a single submission.
    private static func checkForClass(_ format: SheetFormat, _ out: String?) throws {
        if out != nil {
            throw CommandError(
                "--out is for one submission: omit it. A class's table and reports go to --to OUT.", status: 2)
        }
        if format == .classroom50 {
            throw CommandError(
                "--format classroom50 describes one student: use --solution, or another format.",
                status: 2)
        }
    }

    private static func checkForWholeClass(_ options: ClassOptions, _ subject: Subject) throws {
        if case .all = subject, options.isWholeClass { return }
        let given = [
            ("--roster", options.roster != nil), ("--adjustments", options.adjustments != nil),
            ("--feedback-archive", options.writesFeedbackArchive), ("--roster-column", options.column != nil),
            ("--matching", options.matching != nil), ("--teams", options.sharesWithTeams),
            ("--overwrite", options.overwrites), ("--reset-times", options.resetsTimes),
        ]
        guard let option = given.first(where: \.1)?.0 else { return }
        throw CommandError("\(option) needs a whole class: pass it with --class, or to labs merge.", status: 2)
    }

    private static func shard(_ text: String) throws -> (number: Int, count: Int) {
        let numbers = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
        guard numbers.count == 2, let number = numbers[0], let count = numbers[1], number >= 1, number <= count else {
            throw CommandError("--shard \(text) is not understood; write 1/4 for the first of four shards.", status: 2)
        }
        return (number, count)
    }
}
