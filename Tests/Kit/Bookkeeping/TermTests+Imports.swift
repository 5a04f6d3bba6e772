import Foundation
import Sampling
import XCTest

@testable import Bookkeeping

/// Terms in Canvas, with an instructor who does only what each command's last line says.
extension TermTests {
    private struct Canvas {
        /// By Canvas's number.
        var names: [String: String] = ["11": "Ann Ash", "12": "Bob Birch", "13": "Cy Cedar", "14": "Dee Date"]
        /// By the lab and the number, as in `Lab2A 11`.
        var cells: [String: String] = [:]

        var export: String {
            let rows: [String] = names.keys.sorted().map { id in
                "\(names[id] ?? ""),\(id),s\(id),u\(id),A,\(cells["Lab2A \(id)"] ?? ""),\(cells["Lab2B \(id)"] ?? "")\n"
            }
            return "Student,ID,SIS User ID,SIS Login ID,Section,Lab2A,Lab2B\nPoints Possible,,,,,30,30\n"
                + rows.joined() + "Testteilnehmer,99,,\(String(repeating: "f", count: 40)),A,,"
        }
    }

    func testFollowingTheLastLineBringsEveryGradeIntoCanvas() throws {
        try useCourse("late-hours = 9\nlate-penalty = 10%\n[Lab2]\ndeadline = 2027-03-01\n")
        var commands: Int = 0
        for seed: UInt64 in 1...sampleSize(4, of: 20) {
            state = seed
            try shell("rm -rf Grades")
            var canvas = Canvas()
            var downloads: [String: [String: String]] = [:]
            var rows: [String] = []
            var notes = 0
            var matching: String = "assignment,submission,student\n"
            for step in 0..<8 {
                let place = "seed \(seed), step \(step)"
                let id = pick(canvas.names.keys.sorted())
                let student = pick([id, "u\(id)"])
                rows.append("\(student),\(pick(["Lab2A", "Lab2B", "all"])),points,-1,appeal \(step)")
                try adjust(rows.joined(separator: "\n"))
                if step > 0, id != "11" { canvas.names[id] = pick([canvas.names[id], "New\(step) Name", nil]) }
                if step == 0 || pick([true, false]) {
                    part = pick(["Lab2A", "Lab2B"])
                    let new: [String: String] = canvas.names.reduce(into: [:]) {
                        $0["\($1.value.letters)_\($1.key)_1_a.zip"] = "22"
                    }
                    downloads[part] = downloads[part] ?? new
                    try useRoster(canvas.export)
                    let gone: [String] = downloads[part, default: [:]].keys.map { String($0.dropLast(4)) }
                        .filter { canvas.names[$0.components(separatedBy: "_")[1]] == nil }
                        .map { "\(part),\($0),nobody\n" }.filter { !matching.contains($0) }
                    // That is half of this class, so the instructor must confirm it.
                    if gone.count > 1 {
                        try preview(downloads[part])
                        assertNeedsAttention("lacks \(gone.count) students who submitted")
                        matching += gone.joined()
                        try put("Grades/matching.csv", matching)
                    }
                    try grade(downloads[part])
                } else {
                    try merge([], to: grades)
                }
                XCTAssertEqual(attention, [], place)
                notes += output.count { $0.contains("did not mark LATE") }
                XCTAssertEqual(notes, downloads.count, place)
                XCTAssertFalse(try text("Grades/late-hours.csv").contains("(99)"), place)
                assertDidNotSay("the gradebook of Lab2A-Lab2B")
                commands += try followLastLines(into: &canvas, place)
                for lab in downloads.keys {
                    for id in canvas.names.keys {
                        let lost = rows.count { $0.contains("\(id),\(lab)") || $0.contains("\(id),all") }
                        XCTAssertEqual(canvas.cells["\(lab) \(id)"], "\(22 - lost)", "\(place): \(lab) of \(id)")
                    }
                }
            }
        }
        XCTAssertGreaterThan(commands, 5)
    }

    /// - Returns: how many more commands that took.
    private func followLastLines(into canvas: inout Canvas, _ place: String) throws -> Int {
        options.roster = nil
        for count in 0...2 {
            let last: String = output.last ?? ""
            if last.contains("; import ") {
                let rows = CSV.rows(in: Data(try text("Grades/gradebook.csv").utf8))
                for row in rows.dropFirst(2) { canvas.cells["\(rows[0][5]) \(row[1])"] = row[5] }
                XCTAssertEqual(output.filter { $0.hasPrefix("changed: ") && !$0.contains(rows[0][5]) }, [], place)
            }
            guard let range = last.range(of: "run labs merge \(grades) --to \(grades) --assignment ") else {
                return count
            }
            try merge([], to: grades, assignment: String(last[range.upperBound...]))
        }
        XCTFail("\(place): the commands do not end")
        return 0
    }
}
