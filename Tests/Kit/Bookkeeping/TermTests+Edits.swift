import Foundation
import Sampling
import XCTest

@testable import Bookkeeping

/// Terms in which grades are withdrawn, imports are forgotten, commands are repeated, and cells are edited by hand.
extension TermTests {
    /// Canvas, or the instructor's own table.
    private struct Book {
        static let labs: [String] = ["Lab2A", "Lab2B"]
        static let students: [String] = ["ann", "bob", "cy"]

        let isCanvas: Bool
        /// By the lab and the student, as in `Lab2A of ann`.
        var cells: [String: String] = [:]
        var hasUnseenEdits: Bool = false
        /// The contents of each exported file.
        var exports: [String] = []
        var isRepeating: Bool = false

        var csv: String {
            let header: String =
                isCanvas ? "Student,ID,Section,Lab2A,Lab2B\nPoints Possible,,,30,30\n" : "Name,ID,Room,Lab2A,Lab2B\n"
            let rows: [[String]] = Self.students.enumerated().map { number, name in
                [name, "\(number + 1000)", "A"] + Self.labs.map { cells["\($0) of \(name)"] ?? "" }
            }
            return header + CSV.text(of: rows)
        }

        mutating func enter(_ rows: [[String]]) {
            for row in rows.dropFirst(isCanvas ? 2 : 1) {
                for (lab, cell) in zip(rows[0], row).dropFirst(3) where !isCanvas || !cell.isEmpty {
                    cells["\(lab) of \(row[0])"] = cell.isEmpty ? nil : cell
                }
            }
        }
    }

    func testFollowingTheLastLineEntersEveryChangeAndKeepsOtherEdits() throws {
        var lastLines: [String] = []
        for seed: UInt64 in 1...sampleSize(10, of: 30) {
            state = seed
            try shell("rm -rf Grades")
            lastLines += try playEdits(in: Book(isCanvas: seed % 3 != 0), "seed \(seed)")
        }
        for advice in [
            "by hand", "--overwrite", "and then run", "lacks the changes", "undoes edits", "only the changes",
        ] {
            XCTAssert(lastLines.contains { $0.contains(advice) }, "No term reached \(advice).")
        }
    }

    private func playEdits(in empty: Book, _ place: String) throws -> [String] {
        var book: Book = empty
        var expected: [String: String] = [:]
        var lastLines: [String] = []
        let names: String = "all,all,matched,by name,checked"
        try adjust(names)
        for lab in Book.labs {
            part = lab
            for name in ["ann", "bob"] { expected["\(lab) of \(name)"] = "22" }
            // A cell is edited before its lab is graded, and the lab is then graded with an older roster.
            if lab == "Lab2B", pick([true, false]) {
                (book.cells["Lab2B of ann"], expected["Lab2B of ann"]) = ("EX", "EX")
                try export(&book)
                try merge([], to: grades)
                (options.roster, book.isRepeating) = (try Roster("\(folder)/export0.csv"), true)
            } else {
                try export(&book)
            }
            try grade(["ann/a": "22", "bob/a": "22"])
            lastLines += try follow(into: &book)
        }
        var rows: [String: String] = [:]
        var hasForgotten: Bool = false
        var beforeEdit: (key: String, cell: String?)?
        for step in 1...10 {
            if let (key, cell) = beforeEdit, pick([true, false]) {
                (book.cells[key], expected[key], beforeEdit) = (cell, cell, nil)
                book.hasUnseenEdits = true
            } else if pick([true, false]) {
                let key: String = "\(pick(Book.labs)) of \(pick(Book.students))"
                beforeEdit = hasForgotten ? nil : (key, book.cells[key])
                book.cells[key] = pick(["\(step).25", "\(step).75", "EX"])
                expected[key] = book.cells[key]
                book.hasUnseenEdits = true
            }
            if book.hasUnseenEdits, pick([true, false, false]) { lastLines += try mistypeColumn(in: &book) }
            for lab in pick([["Lab2A"], ["Lab2B"], Book.labs, []]) {
                let name: String = pick(Book.students)
                let key: String = "\(lab) of \(name)"
                if beforeEdit?.key == key { beforeEdit = nil }
                rows[key] = rows[key] == nil ? "\(name),\(lab),score,\(step),appeal" : nil
                expected[key] = rows[key] != nil ? "\(step)" : name == "cy" ? nil : "22"
            }
            try adjust(names, rows.values.sorted().joined(separator: "\n"))
            // An edit that labs has not seen is safe only if the last line warns of that, which `follow` checks.
            if hasForgotten || pick([true, false]) || book.hasUnseenEdits { try export(&book) }
            try merge([], to: grades, assignment: pick(["Lab2A", "Lab2B", nil]))
            hasForgotten =
                attention.isEmpty && output.last?.hasSuffix(" import \(grades)/gradebook.csv") == true
                && pick([true, false, false])
            if hasForgotten { continue }
            lastLines += try follow(into: &book)
            XCTAssertEqual(book.cells, expected, "\(place), step \(step): \(lastLines.suffix(3))")
            if pick([true, false, false]) {
                try mergeWithOldRoster(of: &book, assignment: pick(["Lab2A", "Lab2B", nil]))
                lastLines += try follow(into: &book)
                XCTAssertEqual(book.cells, expected, "\(place), step \(step), repeated: \(lastLines.suffix(3))")
            }
            guard book.cells == expected else { break }
        }
        return lastLines
    }

    private func export(_ book: inout Book) throws {
        (book.hasUnseenEdits, book.isRepeating) = (false, false)
        // Equal exports share a name, so that only the time shows which is new.
        let number: Int = book.exports.firstIndex(of: book.csv) ?? book.exports.count
        if number == book.exports.count { book.exports.append(book.csv) }
        try put("export\(number).csv", book.csv)
        options.roster = try Roster("\(folder)/export\(number).csv")
    }

    /// The first command to pass a new roster does not read one lab's column.
    private func mistypeColumn(in book: inout Book) throws -> [String] {
        let lab: String = pick(Book.labs)
        try export(&book)
        for column in ["Lab", lab] {
            options.column = column
            try merge([], to: grades, assignment: lab)
        }
        (options.column, book.isRepeating) = (nil, true)
        return try follow(into: &book)
    }

    private func mergeWithOldRoster(of book: inout Book, assignment: String?) throws {
        book.isRepeating = true
        options.roster = try Roster("\(folder)/\(pick(["", "./"]))export\(pick(Array(book.exports.indices))).csv")
        try merge([], to: grades, assignment: assignment)
    }

    /// Does what the last lines say, and returns them.
    private func follow(into book: inout Book) throws -> [String] {
        var lastLines: [String] = []
        while lastLines.count < 10, let last = output.last {
            if last.contains("\"by hand\""), !book.isRepeating, pick([true, false]) {
                try mergeWithOldRoster(of: &book, assignment: nil)
                assertDidNotSay(" import \(grades)")
                continue
            }
            lastLines.append(last)
            if last.contains(" import \(grades)") {
                let isOld = options.roster == nil || book.isRepeating
                XCTAssertEqual(last.contains(/undoes edits|only the changes/), isOld, last)
                book.enter(CSV.rows(in: Data(try text("Grades/gradebook.csv").utf8)))
            }
            // Nothing in these terms changes by mistake.
            if !codes().isEmpty {
                let labs: [String] = Book.labs.filter { last.contains("column \"\($0)") }
                try confirming { try merge([], to: grades, assignment: labs.count == 1 ? labs[0] : nil) }
                book.isRepeating = true
                continue
            }
            for line in attention where last.contains("\"by hand\"") && line.hasPrefix("by hand:") {
                let match = try XCTUnwrap(line.firstMatch(of: /cannot set (.*) \(.*\) to (.*)\. (?:If|Clear)/))
                book.cells[String(match.1)] = match.2 == "no grade" ? nil : String(match.2)
            }
            (options.roster, options.overwrites) = (nil, false)
            guard let command = last.range(of: "run labs merge \(grades) --to \(grades)") else { return lastLines }
            let words: [String] = last[command.upperBound...].components(separatedBy: " ")
            options.overwrites = words.contains("--overwrite")
            if words.contains("--roster") { try export(&book) }
            try merge([], to: grades, assignment: words.firstIndex(of: "--assignment").map { words[$0 + 1] })
        }
        XCTFail("The commands do not end: \(lastLines)")
        return lastLines
    }
}
