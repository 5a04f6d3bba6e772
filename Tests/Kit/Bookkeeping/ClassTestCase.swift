import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// Takes a download through everything that `labs grade --class` does, except that a stand-in runs the tests.
class ClassTestCase: FolderTestCase {
    var options = ClassOptions(course: Course(), names: ["Lab2", "Lab2A", "Lab2B"])
    var basis = GradeRecord.Basis(
        submission: "", tests: "1", graders: .init(folders: [], in: ""), kit: "1", seeds: "1", limits: "1", rules: "1")
    var part = "Lab2A"
    /// The parts of `part`, if that is a lab. Each after the first has a test of 5 points, which always passes.
    var parts: [String]?
    /// The labs and parts on the command line, if they are not just `part`.
    var command: [String]?
    /// The points of the two tests. The second test is hidden.
    var points = [22, 8]
    /// The value of `--profile`.
    var profile: Profile? = .standard
    var isForced = false
    /// Whether the graders fail every submission in the hidden test.
    var failsHiddenTest = false
    /// Whether the hidden test fails the reference.
    var failsReference = false
    /// The submissions whose grading stops after the first test.
    var cutOff: Set<String> = []
    /// Changes each result before it is stored.
    var changeResult: (ScoreSheet) -> ScoreSheet = { $0 }
    /// The tests of each submission that did not have to run again.
    private(set) var kept: [String: [String]] = [:]
    var showsReplay = false
    var hiddenTests = HiddenTests.rule
    var format = SheetFormat.text
    /// The submissions whose tests ran in the last call of `grade`.
    private(set) var ran: [String] = []
    /// The output of the last command.
    var output: [String] = []
    /// The lines of the last dry run that stop the command.
    private(set) var obstacles: [String] = []

    lazy var grades: String = "\(folder)/Grades"

    func useRoster(_ text: String) throws {
        try put("roster.csv", text)
        options.roster = try Roster("\(folder)/roster.csv")
    }

    func useCourse(_ text: String) throws {
        for part in ["2A", "2B"] { try put("kit/Tests/Lab2Raft/\(part)/Tests.swift") }
        try put("kit/course.ini", text)
        options.course = try Course(ofKit: "\(folder)/kit", override: nil)
    }

    func adjust(_ rows: String...) throws {
        try put("Grades/adjustments.csv", (["student,assignment,kind,value,reason"] + rows).joined(separator: "\n"))
    }

    /// Replaces the class folder.
    /// - Parameter files: the contents of each file: `30`, `22` or `0` for the points that it earns, `broken` or
    ///   `refused`.
    func download(_ files: [String: String]) throws {
        try? FileManager.default.removeItem(atPath: "\(folder)/Class")
        for (name, text) in files { try put("Class/\(name)", text) }
    }

    /// - Parameter limit: the number of submissions after which the command is interrupted.
    func grade(
        _ files: [String: String]? = nil, to out: String? = nil, shard: (number: Int, count: Int) = (1, 1),
        stoppingAfter limit: Int? = nil
    ) throws {
        if let files { try download(files) }
        let records = try GradesFolder(out ?? grades)
        let assignment = records.resolve(
            requested, command: command ?? [part], tests: exam.tests, column: options.column)
        let haveGradersChanged = try records.checkGraders(
            of: assignment, in: "\(folder)/kit", shard: shard, regrades: isForced)
        let (profile, note) = records.profile(of: assignment, in: options.course, named: profile)
        let list = try ClassList("\(folder)/Class", roster: options.roster ?? records.roster(of: assignment))
        var options = options
        options.testOptions = options.testOptions ?? [:]
        options.isWholeClass = shard.count == 1
        options.download = try Roster(classroomIn: "\(folder)/Class")
        if shard.count > 1 { options.roster = nil }
        let all = try list.entries.map { Submitted($0, source: try source(of: $0)) }
        let given = Shard(shard.number, of: shard.count, in: all, command: command ?? [part])
        try records.store(given, of: assignment, isFinished: false)
        try records.retire(allBut: Set(list.entries.map(\.name)), of: assignment)
        ran = []
        for entry in list.entries.shard(shard.number, of: shard.count).prefix(limit ?? .max) {
            basis.submission = try source(of: entry)
            var blank = ScoreSheet(
                entry.name, exam: exam, seeds: 1, notes: [], hiddenTests: hiddenTests, profile: profile)
            blank.safetyCap = options.course.safetyCap ?? blank.safetyCap
            blank.showsReplay = showsReplay
            blank.referenceCheck = referenceCheck
            _ = try records.update(
                blank, by: entry.author, of: assignment, on: basis, usual: usual, format: format,
                isForced: isForced && !haveGradersChanged
            ) { known in
                ran.append(entry.name)
                kept[entry.name] = known.keys.sorted()
                var result = sheet(blank, earning: basis.submission)
                result = changeResult(result)
                if cutOff.contains(entry.name), result.obstacle == nil {
                    let first = result.finalVerdicts.filter { $0.key == usual.tests[0].name }
                    result = blank
                    result.enter(first)
                }
                return result
            }
        }
        guard limit == nil else { return }
        try records.store(given, of: assignment, isFinished: true)
        try records.adopt(options, for: [assignment])
        output = try ClassGrades(records, about: [assignment], options: options).publish()
        output.insert(contentsOf: [note].compactMap(\.self), at: 0)
    }

    /// Simulates `--dry-run`.
    func preview(_ files: [String: String]? = nil) throws {
        if let files { try download(files) }
        let records = try GradesFolder(grades)
        let assignment = records.resolve(requested, command: command ?? [part], column: options.column)
        let list = try ClassList("\(folder)/Class", roster: options.roster ?? records.roster(of: assignment))
        let all = try list.entries.map { Submitted($0, source: try source(of: $0)) }
        try records.adopt(options, for: [assignment])
        let preview = try ClassGrades(records, about: [assignment], options: options, download: all).preview()
        (output, obstacles) = (list.skipped + preview.lines, preview.obstacles)
    }

    private func source(of entry: ClassList.Entry) throws -> String {
        let top = entry.uploads.map { Disk.name($0.path) }[0]
        let file =
            FileManager.default.subpaths(atPath: top)?.first { !$0.hasPrefix(".git") }.map { "\(top)/\($0)" } ?? top
        return try String(contentsOfFile: file, encoding: .utf8)
    }

    func merge(_ folders: [String], to out: String, assignment: String? = nil) throws {
        let merged = try GradesFolder(out)
        for folder in folders { try merged.merge(GradesFolder(folder)) }
        let chosen = assignment.map(merged.assignments(called:)) ?? merged.assignments
        var options = options
        options.namesAssignment = assignment != nil
        try merged.adopt(options, for: chosen)
        output = try ClassGrades(merged, about: chosen, options: options).publish()
    }

    /// The codes that the last command's lines with these labels ask for; those of all lines if there is no label.
    func codes(_ labels: String...) -> [String] {
        attention.filter { line in labels.isEmpty || labels.contains { line.hasPrefix("\($0):") } }
            .compactMap { $0.firstMatch(of: /--confirm ([0-9a-f]{8})/).map { String($0.1) } }
    }

    /// Runs a command with `--confirm` for each of these codes, or for all that the last command asked for.
    func confirming(_ given: [String]? = nil, _ command: () throws -> Void) rethrows {
        options.confirmed = given ?? codes()
        defer { options.confirmed = [] }
        try command()
    }

    private var referenceCheck: ReferenceCheck? {
        guard failsReference else { return nil }
        var check = ReferenceCheck()
        check.tests = [usual.tests[1].name]
        let failure = Ledger.Failure(kind: "noLeader", message: "Too soon.", question: nil, section: nil)
        check.failures[check.tests[0]] = TestResult(passes: 0, seeds: 1, failure, seed: 7)
        return check
    }

    private var exam: Exam { usual.following(options.course, others: []) }

    private var requested: Assignment { Assignment(parts: parts ?? [part], named: command ?? [part]) }

    private var usual: Exam {
        let first: String = requested.parts[0]
        let tests: [Exam.Test] = zip(["\(first)Tests.T/testPublic", "Exam.\(first)Exam/testSecret"], points).map {
            Exam.Test(name: $0, points: $1, isHidden: $0.hasPrefix("Exam"))
        }
        return Exam(tests: tests + requested.parts.dropFirst().map { .init(name: "\($0)Tests.T/testMore", points: 5) })
    }

    private func sheet(_ blank: ScoreSheet, earning score: String) -> ScoreSheet {
        var sheet = blank
        sheet.isComplete = true
        guard let earned = Int(score) else {
            sheet.obstacle = score == "broken" ? .doesNotBuild("no", errors: []) : .refused(["no"])
            return sheet
        }
        for test in usual.tests { sheet.enter([test.name: TestResult(passes: 1, seeds: 1, nil)]) }
        for (test, (needed, seed)) in zip(usual.tests, [(22, UInt64(0xa1)), (30, 0xb2)]) {
            let failure = Ledger.Failure(kind: "noLeader", message: "In \(test.name).", question: nil, section: nil)
            let verdict =
                earned >= needed && !(failsHiddenTest && test.isHidden)
                ? TestResult(passes: 1, seeds: 1, nil) : TestResult(passes: 0, seeds: 1, failure, seed: seed)
            sheet.enter([test.name: verdict])
        }
        return sheet
    }

    // MARK: - Results

    func text(_ path: String) throws -> String { try String(contentsOfFile: "\(folder)/\(path)", encoding: .utf8) }

    func lines(_ path: String) throws -> [String] {
        try text(path).replacing("\u{feff}", with: "").components(separatedBy: "\r\n").dropLast()
    }

    /// The grades that `labs report` would show.
    func current(in path: String? = nil) throws -> ClassGrades {
        try ClassGrades(
            GradesFolder(path ?? grades), about: [], options: ClassOptions(course: options.course, names: options.names)
        )
    }

    /// The grade of each student who has one, such as `22 of 30`.
    func values(of part: String, in path: String? = nil) throws -> [String: String] {
        let listed = try current(in: path).all.first { $0.assignment.isCalled(part) }?.listed ?? []
        return listed.reduce(into: [:]) { $0[$1.student] = $1.value }
    }

    /// Each student's result, keyed by the first word of the name.
    func results() throws -> [String: String] {
        let records = try current().all.first { $0.assignment.isCalled(part) }?.records ?? []
        let pairs = records.flatMap { $0.sheet.outcomes ?? [] }.map {
            (String($0.student.prefix(while: \.isLetter)), $0.resultText)
        }
        return Dictionary(pairs) { "\($0) and \($1)" }
    }

    func assertSaid(_ texts: String..., file: StaticString = #filePath, line: UInt = #line) {
        for text in texts {
            XCTAssert(output.contains { $0.contains(text) }, "'\(text)' is not in \(output)", file: file, line: line)
        }
    }

    /// The last command's output from the heading `Needs attention:` on.
    var attention: [String] { Array(output.drop { $0 != "Needs attention:" }) }

    func assertNeedsAttention(_ text: String, file: StaticString = #filePath, line: UInt = #line) {
        XCTAssert(attention.contains { $0.contains(text) }, "'\(text)' is not in \(attention)", file: file, line: line)
    }

    func assertDidNotSay(_ texts: String..., file: StaticString = #filePath, line: UInt = #line) {
        XCTAssertEqual(output.filter { texts.contains(where: $0.contains) }, [], file: file, line: line)
    }

    func assertProblem(
        _ texts: String..., file: StaticString = #filePath, line: UInt = #line, in body: () throws -> Void
    ) {
        XCTAssertThrowsError(try body(), texts[0], file: file, line: line) { error in
            let sentence = (error as? Problem)?.description ?? ""
            for text in texts {
                XCTAssert(sentence.contains(text), "'\(text)' is not in \(error)", file: file, line: line)
            }
        }
    }

    // MARK: - Rosters

    func canvas(_ cells: [String] = ["", "", ""]) -> String {
        """
        Student,ID,SIS User ID,SIS Login ID,Section,Lab 2A (77),Quiz (78),Current Score
        ,,,,,Manual Posting,,
            Points Possible,,,,,30.00,5.00,(read only)
        "Doe, Jo",12,s13,jdoe,A,\(cells[0]),4.00,80
        "Roe, Al",13,s14,aroe,A,\(cells[1]),3.00,60
        "Poe, Ed",14,s15,epoe,A,\(cells[2]),,
        """
    }

    func moodle(teams: [String] = ["", "", ""], times: [String] = ["-", "-", "-"]) -> String {
        "Identifier,Full name,Group,Grade,Maximum grade,Last modified (submission),Last modified (grade),"
            + "Feedback comments\n"
            + ["Jo Doe", "Al Roe", "Ed Poe"].enumerated().map {
                "Participant \($0 + 7),\($1),\(teams[$0]),,10.00,\"\(times[$0])\",-,- good; -2 for style\n"
            }.joined()
    }
}
