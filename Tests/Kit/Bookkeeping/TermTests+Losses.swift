import Foundation
import Sampling
import XCTest

@testable import Bookkeeping

/// Terms in Canvas in which teams change, students join late, and the gradebook's columns are renamed or filled.
extension TermTests {
    private struct Term {
        static let numbers = ["Lab2A": "71", "Lab2B": "72"]
        /// Students 1 and 2 submit for these teams, and never leave them.
        static let work = ["red": 30, "blue": 22]

        /// Today's team of each student, by Canvas's number.
        var teams = [1: "red", 2: "blue", 3: "red", 4: "red", 5: "blue"]
        var titles = ["Lab2A": "Lab 2A", "Lab2B": "Lab 2B"]
        var cells: [String: [Int: String]] = ["Lab2A": [:], "Lab2B": [:]]
        /// The teams of each graded lab.
        var graded: [String: [Int: String]] = [:]
        var appeals: [(student: Int, lab: String)] = []
        var excuses: [(student: Int, lab: String)] = []

        func earned(by student: Int, in lab: String) -> Int? { graded[lab]?[student].flatMap { Self.work[$0] } }

        /// What the gradebook should show, in which each lab is worth twice its points.
        func expected(_ lab: String) -> [Int: String] {
            teams.keys.reduce(into: [:]) { result, student in
                let grade = earned(by: student, in: lab).map { 2 * ($0 - appeals.count { $0 == (student, lab) }) }
                result[student] = excuses.contains { $0 == (student, lab) } ? "EX" : grade.map(String.init)
            }
        }

        func export(hasTeams: Bool, isDamaged: Bool) -> String {
            let labs = ["Lab2A", "Lab2B"]
            let header = ["Student", "ID", "Section"] + labs.map { "\(titles[$0]!) (\(Self.numbers[$0]!))" }
            let points = ["Points Possible", "", ""] + labs.map { _ in isDamaged ? "" : "60" }
            let rows = teams.sorted { $0.key < $1.key }.map { id, team in
                (["Name\(id)", "10\(id)", "A"] + labs.map { cells[$0]?[id] ?? "" }, team)
            }
            return CSV.text(of: ([(header, "Team"), (points, "")] + rows).map { $0 + (hasTeams ? [$1] : []) })
        }
    }

    func testNoGradeFallsRisesMovesOrGoesMissingInSilence() throws {
        var labels: Set<String> = []
        for seed: UInt64 in 1...sampleSize(4, of: 40) {
            state = seed
            try shell("rm -rf Grades")
            var term = Term()
            for step in 0..<12 {
                let lines = try play(&term, step: step, "seed \(seed), step \(step)")
                labels.formUnion(lines.map { String($0.prefix { $0 != ":" }) })
                try catchUp(&term, "seed \(seed), step \(step)")
            }
        }
        XCTAssertEqual(
            Set(["fell", "column", "kept", "dropped"]).subtracting(labels), [], "No term reached these.")
    }

    /// - Returns: the output of all its commands.
    private func play(_ term: inout Term, step: Int, _ place: String) throws -> [String] {
        let before = term
        let lab = step < 3 ? "Lab2A" : pick(["Lab2A", "Lab2B"])
        let isNew = term.graded[lab] == nil
        let student = pick(term.teams.keys.sorted().filter { $0 > 2 })
        term.teams[student] = pick(["red", "blue", ""])
        var isFilled = false
        switch isNew ? "fill" : pick(["appeal", "appeal", "rename", "rename", "join", "leave"]) {
        case "fill":
            isFilled = pick([true, false])
            if isFilled { term.cells[lab]?[1] = "0" }
        case "appeal": term.appeals.append((pick([1, 2, student]), lab))
        case "rename": term.titles[lab] = pick(["\(lab): Part \(step)", "Homework \(step)"])
        case "join":
            term.teams[10 + step] = pick(["red", "blue"])
            term.excuses.append((10 + step, lab))
        default: if term.teams.count > 3 { term.teams[student] = nil }
        }
        let command = isNew ? "grade" : pick(["grade", "merge all", "merge one", "replace teams"])
        let setsTeams = isNew || command == "replace teams"
        if setsTeams { term.graded[lab] = term.teams }
        let isDamaged = !isNew && pick([true, false, false, false])
        try export(term, hasTeams: setsTeams || pick([true, false]), isDamaged: isDamaged)
        options.sharesWithTeams = setsTeams || command != "merge one" && pick([true, false])
        let fallen = term.teams.keys.filter { id in
            term.earned(by: id, in: lab) ?? -1 < before.earned(by: id, in: lab) ?? -1 && term.expected(lab)[id] != "EX"
        }
        let risen = term.teams.keys.filter { id in
            term.earned(by: id, in: lab) ?? -1 > before.earned(by: id, in: lab) ?? .max
                && term.expected(lab)[id] != "EX"
        }
        var lines: [String] = []
        // To repeat a command settles nothing.
        for _ in 1...pick([1, 2]) {
            if command == "grade" {
                part = lab
                try grade(["name1_101_1_a.zip": "30", "name2_102_2_a.zip": "22"])
            } else {
                try merge([], to: grades, assignment: command == "merge all" ? nil : lab)
            }
            let context = "\(place), \(command): \(output)"
            func said(_ label: String) -> String { attention.filter { $0.hasPrefix(label) }.joined() }
            for (label, students) in [("fell:", fallen), ("rose:", risen)] {
                XCTAssertEqual(
                    Set(term.teams.keys.filter { said(label).contains("(10\($0))") }), Set(students), context)
            }
            XCTAssertEqual(said("column:") != "", isDamaged, context)
            XCTAssertEqual(output.contains { $0.hasPrefix("kept:") }, isFilled, context)
            XCTAssertEqual(output.last?.contains("open grade"), !(fallen + risen).isEmpty && !isDamaged, context)
            if isDamaged { assertDidNotSay("; import") }
            lines += output
            if !isDamaged { try enterGrades(in: &term, place) }
        }
        if !attention.isEmpty {
            try export(term, hasTeams: false)
            options.sharesWithTeams = false
            try confirming(codes("fell", "rose")) { try merge([], to: grades) }
            try enterGrades(in: &term, place)
        }
        return lines
    }

    private func export(_ term: Term, hasTeams: Bool, isDamaged: Bool = false) throws {
        let rows =
            term.appeals.enumerated().map { "10\($1.student),\($1.lab),points,-1,appeal \($0)" }
            + term.excuses.map { "10\($0.student),\($0.lab),excused,,joined late" }
        try adjust(rows.joined(separator: "\n"))
        try useRoster(term.export(hasTeams: hasTeams, isDamaged: isDamaged))
    }

    private func enterGrades(in term: inout Term, _ place: String) throws {
        let rows = CSV.rows(in: Data(try text("Grades/gradebook.csv").utf8))
        for (column, title) in rows[0].enumerated().dropFirst(3) {
            let lab = try XCTUnwrap(Term.numbers.first { title.hasSuffix("(\($1))") }?.key, "\(place): \(title)")
            XCTAssertEqual(rows[1][column], "60", place)
            for row in rows.dropFirst(2) where !row[column].isEmpty {
                term.cells[lab]?[try XCTUnwrap(Int(row[1].dropFirst(2)))] = row[column]
            }
        }
    }

    /// The instructor has accepted every grade, after which nothing may be left to check.
    private func catchUp(_ term: inout Term, _ place: String) throws {
        for lab in term.graded.keys {
            let expected = term.expected(lab)
            // No file can empty a cell, or replace one that Canvas has filled.
            term.cells[lab] = term.cells[lab]?.filter { expected[$0.key] != nil && $0.value != "0" }
            XCTAssertEqual(term.cells[lab]?.filter { $0.key != 1 }, expected.filter { $0.key != 1 }, "\(place), \(lab)")
            if term.cells[lab]?[1] != nil { XCTAssertEqual(term.cells[lab]?[1], expected[1], "\(place), \(lab)") }
        }
        options.sharesWithTeams = false
        try export(term, hasTeams: false)
        try merge([], to: grades)
        XCTAssert(output.last?.contains("; import ") == true, "\(place): \(output)")
        for lab in term.graded.keys { term.cells[lab] = term.expected(lab) }
    }
}
