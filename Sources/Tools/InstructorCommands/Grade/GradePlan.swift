import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading
import PackCommands

/// What `labs grade` will do. Making a plan reads and checks every input, but builds and writes nothing, so a mistake
/// shows before minutes go into a build.
struct GradePlan {
    enum Work {
        case solution(name: String, intake: Submission.Intake)
        case all(Class)
    }

    struct Class {
        let list: ClassList
        let shard: Shard
        /// The submissions of this shard.
        let entries: [(ClassList.Entry, Submission.Intake)]
        /// The grades as far as they are known, and the lines that report them.
        let grades: ClassGrades
        let preview: ClassGrades.Preview
    }

    let options: GradeOptions
    let work: Work

    private static let stop: String = "nothing is graded until you settle the doubts about the whole class"

    init(_ request: GradeRequest) throws {
        let folder: GradesFolder = try request.folder.map(GradesFolder.init) ?? GradesFolder()
        let options = try GradeOptions(request, in: folder)
        self.options = options
        let folders: LabFolders =
            options.isOfPuzzles
            ? PuzzleGrading.folders : LabFolders(grading: options.labs, of: try CourseLab.all(), taking: options.forms)
        func checked(_ intake: Submission.Intake) -> Submission.Intake {
            options.isOfPuzzles ? PuzzleGrading.checked(intake) : intake
        }
        switch request.subject {
        case .solution(let path):
            try Self.checkPaths(path, options)
            let name: String = URL(fileURLWithPath: path).standardizedFileURL.lastPathComponent
            work = .solution(name: name, intake: checked(try Submission.read(path, labs: folders)))
        case .all(let directory, _, let shard):
            let chosen: [Assignment] = [options.assignment]
            try folder.adopt(options.forClass, for: chosen)
            let list = try ClassList(
                absolute(directory), besides: request.ownPaths, roster: folder.roster(of: chosen[0]))
            let own: Set<String> = Set(list.entries.shard(shard.number, of: shard.count).map(\.name))
            var entries: [(ClassList.Entry, Submission.Intake)] = []
            let all: [Submitted] = try list.entries.map { entry in
                let intake: Submission.Intake = checked(try entry.read(folders))
                if own.contains(entry.name) { entries.append((entry, intake)) }
                return Submitted(entry, source: GradeRecord.Basis.digest(of: intake))
            }
            var forClass: ClassOptions = options.forClass
            forClass.skippedTests = Course.current.skippedHiddenTests(
                in: TestCatalogue(kit: Kit.root, hidden: options.hidden), grading: options.labs)
            let grades = try ClassGrades(
                folder, about: chosen, options: forClass, download: all.shard(shard.number, of: shard.count))
            let refused: [String] = entries.filter { (try? $1.get()) == nil }.map(\.0.name)
            let preview: ClassGrades.Preview = try grades.preview(refused: refused)
            guard request.isDryRun || preview.obstacles.isEmpty else {
                throw CommandError("\(Self.stop):\n" + preview.obstacles.joined(separator: "\n"), status: 2)
            }
            work = .all(
                Class(
                    list: list, shard: Shard(shard.number, of: shard.count, in: all, command: request.named),
                    entries: entries, grades: grades, preview: preview))
        }
    }

    /// What a real run and a dry run both say first.
    var notes: [String] {
        let course: Course = .current
        var texts: [String] = options.notes + [course.upgradeNote].compactMap(\.self)
        if options.request.named.isEmpty, !course.puzzles.isEmpty {
            texts.append(
                "the puzzles are an assignment of their own. Grade them with labs grade \(TestName.puzzlePart).")
        }
        let catalogue = TestCatalogue(kit: Kit.root, hidden: options.hidden)
        var unused: [String] = course.unusedHiddenTests(in: catalogue, grading: options.labs)
        if case .solution = work {
            texts += course.absentTests.map {
                "\(Course.fileName) names the hidden test \($0.name), which is not here. Is a --hidden missing?"
            }
        } else {
            // For a class, these are doubts.
            unused.removeAll(where: course.skippedHiddenTests(in: catalogue, grading: options.labs).contains)
        }
        texts += unused
        for (name, policy) in course.latePolicies.sorted(by: { $0.key < $1.key })
        where options.showsReplay && options.assignment.overlaps(name) {
            guard let deadline = policy.deadline,
                deadline.minutes(after: Timestamp(Date()), in: course.timeZone ?? .current) ?? 0 >= 0
            else { continue }
            texts.append("\(name) is not due until \(deadline), and --replay-commands shows students the seeds.")
        }
        let skipped: [String] = if case .all(let own) = work { own.list.skipped } else { [] }
        return texts.map { "note: \($0)" } + skipped.map { "skipped: \($0.capped)" }
    }

    /// Prints the plan, for a dry run.
    /// - Returns: the exit status: 5 if a submission is refused, and otherwise 0.
    /// - Throws: `CommandError` if a doubt about the class would stop the real run.
    func show() throws -> Int32 {
        let runs: String =
            " with \(counted(options.seeds.count, "seed")) for each test (profile \(options.profile.rawValue))"
        print(
            "plan: grade \(options.assignment.title)\(options.isOfPuzzles ? "" : runs)"
                + (options.seedChoice.unsaved.map { ", and store the seeds in \($0.path)" } ?? ""))
        if !options.isOfPuzzles, options.sandbox != .any, !Sandbox.canCreateNamespaces {
            note("note: this machine gives the sandbox no namespaces, so it will refuse to grade.")
        }
        switch work {
        case .solution(let name, let intake): return Self.list([(name, intake)])
        case .all(let own):
            let status: Int32 = Self.list(own.entries.map { ($0.name, $1) })
            if options.forClass.matching != nil { try own.grades.writeMatching() }
            for line in own.preview.lines { print(line) }
            fflush(nil)
            guard own.preview.obstacles.isEmpty else { throw CommandError("\(Self.stop).", status: 2) }
            return status
        }
    }

    private static func list(_ submissions: [(name: String, intake: Submission.Intake)]) -> Int32 {
        var refused: Int = 0
        for (name, intake) in submissions {
            switch intake {
            case .success(let submission):
                let labs: String = submission.labs.sorted().joined(separator: ", ")
                let kind: String = submission.form == .swift ? "of \(labs)" : "in \(submission.form.title)"
                print("ok       \(name.capped): \(counted(submission.files.count, "file")) \(kind)")
                for text in submission.notes { print("           note: \(text)") }
            case .failure(let refusal):
                refused += 1
                print("refused  \(name.capped)")
                for sentence in refusal.sentences { print("           \(sentence.capped)") }
            }
        }
        print("\(counted(submissions.count, "submission")): \(submissions.count - refused) ok, \(refused) refused")
        return refused == 0 ? 0 : 5
    }

    private static func checkPaths(_ solution: String, _ options: GradeOptions) throws {
        if let out = options.request.out {
            try SheetFile.check(out)
            guard access(URL(fileURLWithPath: out).deletingLastPathComponent().path, W_OK) == 0 else {
                throw CommandError(
                    "--out \(out) can't be written: name a file in a folder that you can write to.", status: 2)
            }
        } else if options.format == .text, !FileManager.default.fileExists(atPath: solution) {
            // An autograder, in contrast, needs a sheet even for a missing submission.
            throw CommandError("there is no submission \(solution.debugDescription): check --solution.", status: 5)
        }
    }
}
