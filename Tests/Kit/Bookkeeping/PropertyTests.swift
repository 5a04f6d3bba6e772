import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

/// Compares sequences of commands with each other instead of with a model, which could share a bug with the code.
final class PropertyTests: ClassTestCase {
    /// The inputs of one `labs grade`.
    private struct Command {
        var part: String = "Lab2A"
        var work: [String: String] = ["al/a": "22", "jo/a": "30", "x/a": "30"]
        /// The day of February on which the roster shows everybody's last activity.
        var day: Int = 10
        /// Each student's user name and account.
        var students: [String] = ["al,", "jo,", "ed,"]
        var course: String = "late-penalty = 10% per day"
        var adjustments: String = "al,all,points,-1,style"
    }

    private struct Stop: Error {}

    private let mistakes: [String: (inout Command) -> Void] = [
        "an old export": { $0.day = 2 },
        "a later export": { $0.day = 25 },
        "other work": { $0.work = $0.work.mapValues { _ in "0" } },
        "another class": { $0.work = ["zoe/a": "30"] },
        "other accounts": { $0.students = ["al,", "jo,", "ed,x"] },
        "another course file": { $0.course = "safety-cap = 10\nlate-penalty = 50%" },
        "other adjustments": { $0.adjustments = "jo,all,submitted,2027-02-01,wrong\nal,all,score,3,wrong" },
    ]
    private let resubmission: Command = Command(work: ["al/a": "30", "x/a": "30"], day: 12)

    override func tearDown() { GradesFolder.willWrite = {} }

    private func run(_ command: Command) throws {
        try prepare(command)
        try grade(command.work)
        if !codes("fell", "rose").isEmpty { try confirming(codes("fell", "rose")) { try grade() } }
    }

    private func prepare(_ command: Command) throws {
        part = command.part
        try useCourse(command.course + "\n[Lab2]\ndeadline = 2027-02-08")
        let rows = command.students.map { "\($0),2027-02-\(command.day) 12:00\n" }
        try useRoster("Username,GitHub,submission_timestamp\n" + rows.joined())
        try put("Grades/adjustments.csv", "student,assignment,kind,value,reason\n" + command.adjustments)
    }

    /// Runs commands in a new folder, in which the instructor has manually matched the submission x to Ed.
    private func start(with commands: [Command]) throws {
        try? FileManager.default.removeItem(atPath: grades)
        try put("Grades/matching.csv", "assignment,submission,student\nLab2A,x,ed\nLab2B,x,ed")
        try commands.forEach(run)
    }

    private func gradebook(after commands: [Command]) throws -> [String] {
        try start(with: commands)
        let caps = try current().all.map { "cap \($0.records.first?.sheet.safetyCap ?? 0)" }
        return try lines("Grades/gradebook.csv") + caps
    }

    func testRegradingWithCorrectInputsUndoesMistake() throws {
        for history in [[Command()], [Command(), Command(day: 14)], [Command(), resubmission]] {
            let right = history[history.count - 1]
            var later = right
            later.day = 20
            let expected = try [gradebook(after: history), gradebook(after: history + [later])]
            for (name, mistake) in mistakes {
                var wrong = right
                mistake(&wrong)
                XCTAssertEqual(try gradebook(after: history + [wrong, right]), expected[0], name)
                try run(later)
                XCTAssertEqual(try lines("Grades/gradebook.csv"), expected[1].dropLast(), "\(name) came back")
            }
        }
    }

    /// Regrading undoes each mistake, but an outdated export or download also needs `--reset-times`, because the
    /// correct one looks like a resubmission.
    func testMistakeInFirstGradingIsUndoneOrReported() throws {
        let expected = try gradebook(after: [Command()])
        for (name, mistake) in mistakes {
            var wrong = Command()
            mistake(&wrong)
            try start(with: [wrong, Command()])
            if name == "an old export" { XCTAssertEqual(try values(of: "Lab2A")["jo"], "30 of 30") }
            if ["an old export", "other work"].contains(name) {
                assertSaid("--reset-times")
                options.resetsTimes = true
                // A row that was first applied to other work needs a new reason.
                try run(Command(adjustments: Command().adjustments + " again"))
                options.resetsTimes = false
            }
            XCTAssertEqual(try lines("Grades/gradebook.csv"), expected.dropLast(), name)
        }
    }

    func testTheOrderOfAssignmentsDoesNotMatter() throws {
        let first = [Command(), resubmission]
        let second = [Command(part: "Lab2B", day: 5), Command(part: "Lab2B", work: ["jo/a": "22"], day: 9)]
        let orders = [[0, 1, 2, 3], [0, 2, 1, 3], [0, 2, 3, 1], [2, 0, 1, 3], [2, 0, 3, 1], [2, 3, 0, 1]]
        let results = try orders.map { order in
            try start(with: order.map { (first + second)[$0] })
            return try [values(of: "Lab2A"), values(of: "Lab2B")]
        }
        XCTAssertEqual(Set(results), [results[0]])
        XCTAssertEqual(results[0].map(\.count), [2, 1])
    }

    func testInterruptedGradingCanBeRetried() throws {
        for history in [[Command()], [Command(), resubmission], [Command(), Command(part: "Lab2B")]] {
            try start(with: history.dropLast())
            // A retry passes the same roster file, not a new export.
            try prepare(history[history.count - 1])
            try stopAtEachWrite { try grade(history[history.count - 1].work) }
        }
    }

    func testInterruptedMergeCanBeRetried() throws {
        try start(with: [Command()])
        try shell("cp -R Grades Before")
        try run(resubmission)
        try shell("mv Grades Later; mv Before Grades")
        options.roster = nil
        try stopAtEachWrite { try merge(["\(folder)/Later"], to: grades) }
    }

    private func stopAtEachWrite(of command: () throws -> Void) throws {
        try shell("rm -rf Saved; cp -R Grades Saved")
        var writes = 0
        GradesFolder.willWrite = { writes += 1 }
        try command()
        let expected = files()
        XCTAssertGreaterThan(writes, 8)
        for stop in 0..<writes {
            try shell("rm -r Grades; cp -R Saved Grades")
            var count = 0
            GradesFolder.willWrite = {
                defer { count += 1 }
                if count == stop { throw Stop() }
            }
            XCTAssertThrowsError(try command())
            try command()
            let found = files()
            let different = Set(found.keys).union(expected.keys).filter { found[$0] != expected[$0] }
            XCTAssertEqual(different, [], "stopped at write \(stop)")
        }
    }

    /// The lines of each file in the folder, without the times at which commands ran.
    private func files() -> [String: [Substring]] {
        (FileManager.default.subpaths(atPath: grades) ?? []).reduce(into: [:]) { files, name in
            let lines = (try? text("Grades/\(name)"))?.split(whereSeparator: \.isNewline)
            files[name] = lines?.filter { !$0.contains("  \"checked\"") }
                .map { line in name == "changes.csv" ? line.drop { $0 != "," } : line }
        }
    }
}
