import Foundation
import Sampling
import XCTest

@testable import Bookkeeping

/// Terms in which times are missing, work is handed in again, grading is cut off and a hidden test is faulty. The model
/// knows the truth, and the instructor does only what the lines `open:` say.
extension TermTests {
    private struct Upload {
        let number, work, daysLate: Int

        /// Each upload has other code.
        var code: String { String(repeating: "0", count: number) + "\(work)" }
    }

    private struct Truth {
        static let students = ["ann", "bob", "cy", "dee"]

        let isCanvas: Bool
        var uploads: [String: Upload] = [:]
        var rows: [String: String] = [:]
        var cells: [String: String] = [:]

        func id(_ name: String) -> Int { 101 + Self.students.firstIndex(of: name)! }

        func submission(of name: String) -> String {
            let upload = uploads[name]!
            return isCanvas ? "\(name)\(upload.daysLate > 0 ? "_LATE" : "")_\(id(name))_\(upload.number)_a" : name
        }

        func grade(of name: String) -> String? {
            uploads[name].map { "\($0.work - 2 * $0.daysLate)" } ?? (rows[name] == nil ? nil : "0")
        }

        var export: String {
            (isCanvas ? "Student,ID,Section,Lab2A\nPoints Possible,,,30\n" : "Name,ID,Room,Lab2A\n")
                + Self.students.map { "\($0),\(id($0)),A,\(cells[$0] ?? "")\n" }.joined()
        }
    }

    func testNoExportedCellEverDiffersFromTheTrueGrade() throws {
        try useCourse("late-penalty = 2 points per day\n[Lab2A]\ndeadline = 2027-03-01 12:00\n")
        var lines: [String] = []
        for seed: UInt64 in 1...sampleSize(6, of: 60) {
            state = seed
            try shell("rm -rf Grades")
            var truth = Truth(isCanvas: seed % 2 == 0)
            (failsReference, failsHiddenTest) = (false, false)
            for step in 1...6 {
                let place = "seed \(seed), step \(step)"
                try change(&truth, step: step)
                try gradeAndImport(&truth, place)
                for round in 1...5 where attention.contains(where: { $0.hasPrefix("open:") }) {
                    lines += attention
                    try settle(&truth, reason: "case \(step).\(round)")
                    try gradeAndImport(&truth, place)
                }
                XCTAssertEqual(
                    Truth.students.map { truth.cells[$0] }, Truth.students.map(truth.grade), "\(place): \(output)")
            }
        }
        for cause in [
            "as late", "is unknown", "another submission", "missing work", "not finished", "the reference",
            "also covers",
        ] {
            XCTAssert(lines.contains { $0.contains(cause) }, "No term reached \(cause).")
        }
    }

    private func change(_ truth: inout Truth, step: Int) throws {
        let names = [step == 1 ? "ann" : pick(Truth.students), pick(Truth.students)]
        for name in names {
            truth.uploads[name] = Upload(number: step, work: pick([22, 30]), daysLate: pick([0, 0, 1, 3]))
        }
        if truth.uploads["dee"] == nil { truth.rows["dee"] = "104,Lab2A,score,0,missing" }
        cutOff = pick([[], [], [truth.submission(of: names[0])]])
        if pick([true, false, false, false]) { editHiddenTest(isFaulty: true) }
    }

    private func editHiddenTest(isFaulty: Bool) {
        (failsReference, failsHiddenTest) = (isFaulty, isFaulty)
        basis = .init(
            submission: "", tests: "\(isFaulty)", graders: basis.graders!, kit: "1", seeds: "1", limits: "1", rules: "1"
        )
    }

    private func gradeAndImport(_ truth: inout Truth, _ place: String) throws {
        try adjust("all,all,matched,by name,checked", truth.rows.values.sorted().joined(separator: "\n"))
        try useRoster(truth.export)
        try grade(truth.uploads.reduce(into: [:]) { $0[truth.submission(of: $1.key) + ".zip"] = $1.value.code })
        let open = attention.filter { $0.hasPrefix("open:") }.joined()
        for row in CSV.rows(in: Data(try text("Grades/gradebook.csv").utf8)) where Truth.students.contains(row[0]) {
            let (name, cell) = (row[0], row[3].isEmpty ? nil : row[3])
            let isOpen = open.contains("of \(name) (")
            XCTAssertEqual(cell, isOpen ? truth.cells[name] : truth.grade(of: name), "\(place), \(name): \(output)")
            if output.last?.contains(" import ") == true { truth.cells[name] = cell }
        }
    }

    private func settle(_ truth: inout Truth, reason: String) throws {
        for line in attention where line.hasPrefix("open:") {
            if line.contains("not finished") { cutOff = [] }
            if line.contains("the reference") {
                editHiddenTest(isFaulty: false)
            } else if line.contains(" row ") {
                for name in Truth.students where line.contains("of \(name) (") {
                    let days = truth.uploads[name]!.daysLate
                    let isCovered = days == 0 && line.contains("`all,Lab2A,submitted,on time,REASON`")
                    let value = days == 0 ? "on time" : "2027-03-0\(1 + days) 11:00"
                    truth.rows[isCovered ? "all" : name] =
                        "\(isCovered ? "all" : "\(truth.id(name))"),Lab2A,submitted,\(value),\(reason)"
                }
            }
        }
    }
}
