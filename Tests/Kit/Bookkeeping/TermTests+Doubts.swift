import Foundation
import Sampling
import XCTest

@testable import Bookkeeping

/// Terms in Canvas in which the instructor makes mistakes in each file, and imports whenever the last line says so.
extension TermTests {
    private enum Mistake: CaseIterable {
        case typo, bonus, repeatedRow, otherPart, otherWork
        case unreadFile, fileBesideCourse, deadlineOfPart, misspeltTest, forms

        var concernsClass: Bool { ![.typo, .bonus, .repeatedRow, .otherPart, .otherWork].contains(self) }
    }

    private struct Gradebook {
        /// Only an assistant changes the cell of dee.
        static let students = ["ann", "bob", "cy", "dee"]

        var rows: [(student: String, points: Int, reason: String)] = []
        var uploads = ["ann": 1, "bob": 1, "cy": 1, "dee": 1]
        var cells: [String: String] = [:]
        var edit: String?

        var lines: [String] { rows.map { "\($0.student),Lab2,points,\($0.points),\($0.reason)" } }

        var truth: [String: String] {
            Self.students.reduce(into: [:]) { truth, name in
                let points = 27 + rows.filter { $0.student == name }.map(\.points).reduce(0, +)
                truth[name] = (name == "dee" ? edit : nil) ?? "\(points)"
            }
        }

        var export: String {
            "Student,ID,Section,Lab2\nPoints Possible,,,35\n"
                + Self.students.enumerated().map { "\($1),10\($0),A,\(cells[$1] ?? "")\n" }.joined()
        }

        var download: [String: String] {
            Self.students.enumerated().reduce(into: [:]) {
                $0["\($1.1)_10\($1.0)_1_a.zip"] = String(repeating: "0", count: uploads[$1.1]!) + "22"
            }
        }
    }

    private var rightCourse: String { "format = 3\nlate-penalty = 10%\n[Lab2]\ndeadline = 2027-03-01\n" }

    func testNoMistakeReachesTheGradebook() throws {
        (part, parts, options.courseFolder) = ("Lab2", ["Lab2A", "Lab2B"], "\(folder)/kit")
        var made: Set<Mistake> = []
        for seed: UInt64 in 1...sampleSize(5, of: 40) {
            state = seed
            try shell("rm -rf Grades")
            var book = Gradebook()
            try useCourse(rightCourse)
            try run(&book, rows: [], isFresh: true)
            for step in 1...8 {
                let mistake = pick(Mistake.allCases)
                made.insert(mistake)
                if pick([true, false, false]) { (book.edit, book.cells["dee"]) = ("\(step).5", "\(step).5") }
                try play(mistake, in: &book, reason: "case \(step)", "seed \(seed), step \(step), \(mistake)")
            }
        }
        XCTAssertEqual(made, Set(Mistake.allCases))
    }

    private func play(_ mistake: Mistake, in book: inout Gradebook, reason: String, _ place: String) throws {
        let student = pick(["ann", "bob", "cy"])
        let before = book
        book.rows.append((student, mistake == .bonus ? 20 : -1, reason))
        // Somebody else's change is right, and waits only for a doubt about the class.
        let other = student == "ann" ? "bob" : "ann"
        book.rows.append((other, -1, "other \(reason)"))
        var rows = book.lines
        let own = rows.count - 2
        switch mistake {
        case .typo: rows[own] = "\(student),Lab2,points,500,\(reason)"
        case .bonus: break
        case .repeatedRow: rows.append(rows[own])
        case .otherPart: rows[own] = rows[own].replacing("Lab2", with: "Lab2A")
        case .otherWork:
            try run(&book, rows: Array(rows.dropLast()), isFresh: false)
            book.uploads[student]! += 1
        case .unreadFile: try put("Grades/adjustments (1).csv", rows.remove(at: own))
        case .fileBesideCourse: try put("kit/adjustments.csv", rows.remove(at: own))
        case .deadlineOfPart: try useCourse(rightCourse.replacing("[Lab2]", with: "[Lab2A]"))
        case .misspeltTest: try useCourse(rightCourse + "[hidden points]\ntestSecert = off\n")
        case .forms: try useCourse("forms = swift, python\n" + rightCourse)
        }
        var held = mistake.concernsClass ? before.cells : book.truth
        held[student] = book.cells[student]
        // To repeat a command settles nothing.
        for _ in 1...pick([1, 2]) {
            try run(&book, rows: rows, isFresh: pick([true, false]), merges: mistake != .otherWork)
            XCTAssertEqual(book.cells, held, "\(place): \(output)")
            if mistake.concernsClass { assertDidNotSay("; import", "upload it") }
        }
        try shell("rm -f 'Grades/adjustments (1).csv' kit/adjustments.csv")
        try useCourse(rightCourse)
        var accepted = mistake == .bonus ? codes() : []
        for index in book.rows.indices where mistake == .otherWork && book.rows[index].student == student {
            book.rows[index].reason += " again"
        }
        try confirming(accepted) { try run(&book, rows: book.lines, isFresh: pick([true, false]), merges: true) }
        // A bonus with a new reason is a new bonus.
        accepted = mistake == .otherWork ? codes("check") : []
        if !accepted.isEmpty {
            try confirming(accepted) { try run(&book, rows: book.lines, isFresh: false, merges: true) }
        }
        XCTAssertEqual(attention, [], place)
        XCTAssertEqual(book.cells, book.truth, "\(place): \(output)")
    }

    private func run(_ book: inout Gradebook, rows: [String], isFresh: Bool, merges: Bool = false) throws {
        try adjust(rows.joined(separator: "\n"))
        options.writesFeedbackArchive = true
        if isFresh { try useRoster(book.export) } else { options.roster = nil }
        if merges { try merge([], to: grades) } else { try grade(book.download) }
        guard output.last?.contains("; import ") == true else { return }
        for row in CSV.rows(in: Data(try text("Grades/gradebook.csv").utf8)).dropFirst(2) {
            book.cells[row[0]] = row[3]
        }
    }
}
