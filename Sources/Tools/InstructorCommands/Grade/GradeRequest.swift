import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading

/// The command line of `labs grade`. Parsing it neither opens the folder of grades nor writes anything.
struct GradeRequest {
    /// What is graded.
    enum Subject {
        case solution(String)
        /// All submissions in a directory, or one shard of them, and the output folder (nil only in a dry run).
        case all(of: String, to: String?, shard: (number: Int, count: Int))
    }

    /// The labs and parts as the command line names them.
    let named: [String]
    let subject: Subject
    let testOptions: TestOptions
    let forClass: ClassOptions
    let jobs: Int
    let out: String?
    let home: String?
    let isStrict: Bool
    let isDryRun: Bool
    /// Whether the status is 0 whenever there is a score sheet, as autograders expect.
    let exitsWithZero: Bool
    /// Whether the tests run again, even if the graders have changed, or if nothing has.
    let regrades: Bool
    let sandbox: SandboxDemand
    let allowsUntestedCompiler: Bool
    /// The instructor's own files, which are not submissions even if they are in the class folder.
    let ownPaths: [String]
    private let realSeconds: Int?
    private let start: ContinuousClock.Instant = .now

    init(_ arguments: inout Arguments) throws {
        var copy: Arguments = arguments
        ownPaths = try ["--to", "--roster", "--matching", "--adjustments", "--seeds-file", "--home"].compactMap {
            try copy.option($0)
        }
        isDryRun = arguments.flag("--dry-run")
        exitsWithZero = arguments.flag("--exit-zero")
        subject = try Self.subject(&arguments, isDryRun: isDryRun)
        testOptions = try TestOptions(&arguments)
        forClass = try ClassOptions(&arguments)
        regrades = arguments.flag("--regrade")
        jobs = try arguments.number("--jobs", in: 1...64) ?? ProcessInfo.processInfo.activeProcessorCount
        realSeconds = try arguments.number("--real-seconds", in: 1...10_000_000)
        out = try arguments.option("--out")
        home = try arguments.option("--home")
        isStrict = arguments.flag("--strict")
        sandbox = try SandboxDemand(&arguments)
        allowsUntestedCompiler = arguments.flag("--allow-untested-compiler")
        named = try Course.parts(named: arguments.rest())
        for lab in named where lab != TestName.puzzlePart {
            try Kit.check(lab: lab, hidden: testOptions.values["--hidden"] ?? [])
        }
        try checkSubject()
    }

    /// The folder of grades; nil for a single submission, and for a dry run without one.
    var folder: String? { if case .all(_, let out, _) = subject { out } else { nil } }

    /// Whether the command writes into `folder`, and so needs its lock.
    var changesFolder: Bool {
        folder.map { !isDryRun || forClass.matching != nil && FileManager.default.fileExists(atPath: $0) } ?? false
    }

    /// When to stop grading a submission that begins now. An autograder's own timeout runs from the command's start.
    var deadline: ContinuousClock.Instant? { realSeconds.map { (folder == nil ? start : .now) + .seconds($0) } }

    private static func subject(_ arguments: inout Arguments, isDryRun: Bool) throws -> Subject {
        let solution: String? = try arguments.option("--solution")
        let directory: String? = try arguments.option("--class")
        let out: String? = try arguments.option("--to")
        let shard: String? = try arguments.option("--shard")
        switch (solution, directory, out) {
        case (let solution?, nil, nil) where shard == nil: return .solution(solution)
        case (nil, let directory?, _) where out != nil || isDryRun:
            return .all(of: directory, to: out, shard: try shard.map(Self.shard) ?? (1, 1))
        default:
            throw CommandError(
                "pass either --solution DIR, or --class DIR with --to OUT. Run labs help grade.", status: 2)
        }
    }

    /// - Throws: `CommandError` if an option needs another subject.
    private func checkSubject() throws {
        if case .all(_, _, let shard) = subject {
            guard out == nil else {
                throw CommandError(
                    "--out is for one submission: omit it. A class's table and reports go to --to OUT.", status: 2)
            }
            if shard.count == 1 { return }
        } else if !forClass.confirmed.isEmpty {
            throw CommandError("--confirm is for a class: pass it with --class, or to labs merge.", status: 2)
        }
        let given: [(String, Bool)] = [
            ("--roster", forClass.roster != nil), ("--adjustments", forClass.adjustments != nil),
            ("--feedback-archive", forClass.writesFeedbackArchive), ("--roster-column", forClass.column != nil),
            ("--matching", forClass.matching != nil), ("--teams", forClass.sharesWithTeams),
            ("--overwrite", forClass.overwrites), ("--reset-times", forClass.resetsTimes),
        ]
        guard let option = given.first(where: \.1)?.0 else { return }
        throw CommandError("\(option) needs a whole class: pass it with --class, or to labs merge.", status: 2)
    }

    private static func shard(_ text: String) throws -> (number: Int, count: Int) {
        let numbers: [Int?] = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
        guard numbers.count == 2, let number = numbers[0], let count = numbers[1], number >= 1, number <= count else {
            throw CommandError("--shard \(text) is not understood; write 1/4 for the first of four shards.", status: 2)
        }
        return (number, count)
    }
}
