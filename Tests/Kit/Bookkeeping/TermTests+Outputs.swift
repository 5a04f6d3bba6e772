import Foundation
import GradePolicy
import Sampling
import XCTest

@testable import Bookkeeping

/// Terms with interrupted shards, renamed students, repeated attempts and a subset of a lab's parts.
extension TermTests {
    private struct Attempt {
        let student: String
        let work, hoursLate: Int
        var isGraded = false

        var name: String {
            "Lab_\(student)_attempt_2027-03-" + String(format: "%02d-%02d-00-00_a", 1 + hoursLate / 24, hoursLate % 24)
        }
    }

    private struct Homework {
        let command, parts: [String]
        var attempts: [Attempt] = []

        var title: String { command.joined(separator: "+") }
        var key: String { parts.joined(separator: "+") }
        var bonus: Int { 5 * (parts.count - 1) }
        func last(of student: String) -> Attempt? { attempts.last { $0.student == student } }
    }

    private var users: [String] { ["ann", "bob", "cy", "dee"] }

    func testAllOutputsAgreeOnEveryStudent() throws {
        try put("kit/Tests/Lab3KVRaft/3A/Tests.swift")
        try useCourse(
            "late-hours = 40\nlate-penalty = 2 points per day\n[Lab2]\ndeadline = 2027-03-01 00:00\n"
                + "[Lab3]\ndeadline = 2027-03-01 00:01\n")
        var waits = 0
        for seed: UInt64 in 1...sampleSize(3, of: 20) {
            state = seed
            try shell("rm -rf Grades")
            var term = [
                Homework(command: ["Lab2"], parts: ["Lab2A", "Lab2B", "Lab2C"]),
                Homework(command: ["Lab2A", "Lab2B"], parts: ["Lab2A", "Lab2B"]),
                Homework(command: ["Lab3"], parts: ["Lab3A"]),
            ]
            for step in 0..<8 {
                let index = step == 0 ? 0 : pick([0, 1, 2])
                try importAndRename(columns: term.map(\.title))
                try handInAndGrade(&term[index])
                let waiting = users.filter { term[index].last(of: $0)?.isGraded == false }
                let place = "seed \(seed), step \(step)"
                XCTAssertEqual(waiting.filter { !isOpen($0, in: term[index]) }, [], place)
                XCTAssertEqual(named(after: "no submission:"), users.filter { term[index].last(of: $0) == nil }, place)
                assertDidNotSay("which labs did not write", "superseded", "the matching changed")
                try checkOutputs(of: term.filter { !$0.attempts.isEmpty }, place)
                waits += waiting.count
            }
        }
        XCTAssertGreaterThan(waits, 2)
    }

    private func named(after label: String) -> [String] {
        users.filter { user in output.contains { $0.hasPrefix("\(label) \(user) ") } }
    }

    private func isOpen(_ user: String, in homework: Homework) -> Bool {
        output.contains { $0.hasPrefix("open: \(homework.title) of ") && $0.contains(" of \(user) ") }
    }

    private func table(_ name: String) -> [[String: String]] {
        let rows = CSV.rows(in: FileManager.default.contents(atPath: "\(grades)/\(name).csv") ?? Data())
        return rows.dropFirst().map { Dictionary(zip(rows[0].map(\.letters), $0)) { first, _ in first } }
    }

    /// Makes a roster with the last gradebook's grades, new surnames, and its columns in another order.
    private func importAndRename(columns: [String]) throws {
        let header = pick([["Name", "Username", "ID"], ["ID", "USERNAME", "NAME"]]) + columns
        let rows = users.enumerated().map { number, user in
            var row = table("gradebook").first { $0["username"] == user } ?? ["username": user, "id": "10\(number)"]
            row["name"] = "\(user) \(pick(["Doe", "Roe"]))"
            return header.map { row[$0.letters] ?? "" }
        }
        try useRoster(CSV.text(of: [header] + rows))
    }

    private func handInAndGrade(_ homework: inout Homework) throws {
        for student in ["ann", pick(["bob", "cy"]), pick(users)] {
            let hours = (homework.last(of: student)?.hoursLate ?? -1) + pick([1, 9, 30])
            homework.attempts.append(Attempt(student: student, work: pick([0, 22, 30]), hoursLate: hours))
        }
        (command, parts) = (homework.command, homework.parts)
        try download(homework.attempts.reduce(into: [:]) { $0["\($1.name).zip"] = "\($1.work)" })
        var graded: [String] = []
        if pick([true, false, false]) {
            try grade()
            graded = ran
        } else {
            try shell("rm -rf Shard*")
            let numbers = pick([[1, 2], [2, 1], [1], [2]])
            for number in numbers {
                try grade(to: "\(folder)/Shard\(number)", shard: (number, 2), stoppingAfter: pick([nil, 1]))
                graded += ran
            }
            try merge(numbers.sorted().map { "\(folder)/Shard\($0)" }, to: grades, assignment: homework.key)
        }
        for _ in 1...3 where !codes().isEmpty {
            try confirming { try merge([], to: grades, assignment: homework.key) }
        }
        for index in homework.attempts.indices where graded.contains(homework.attempts[index].name) {
            homework.attempts[index].isGraded = true
        }
    }

    private func checkOutputs(of term: [Homework], _ place: String) throws {
        let sections = ClassPage.html(title: "", of: try current()).components(separatedBy: "<section")
        var used: [String: Int] = [:]
        for homework in term {
            var percentages: [Double] = []
            let reports = try GradesFolder(grades).reportsPath(of: Assignment(parts: homework.parts))
            for attempt in homework.attempts where attempt.isGraded {
                let (user, place) = (attempt.student, "\(place), \(homework.title), \(attempt.name)")
                let sheet = (try? String(contentsOfFile: "\(reports)/\(attempt.name).txt", encoding: .utf8)) ?? ""
                let counts = homework.last(of: user)?.name == attempt.name
                XCTAssertEqual(sheet.contains("a later attempt"), !counts, place)
                guard counts else { continue }
                // The subset is due with the whole lab, so the hours that were spent on that cover it too.
                let (before, earned) = (used[user, default: 0], attempt.work + homework.bonus)
                let shared = homework.command.count > 1 ? before : 0
                let hours = min(attempt.hoursLate, 40 - before + shared)
                func result(_ hours: Int) -> Int { max(0, earned - 2 * ((attempt.hoursLate - hours + 23) / 24)) }
                let spent = result(hours) > result(min(hours, shared)) ? hours - shared : 0
                used[user] = before + spent
                percentages.append(Double(earned) * 100 / Double(30 + homework.bonus))

                let cell = table("gradebook").first { $0["username"] == user }?[homework.title.letters]
                if !isOpen(user, in: homework) { XCTAssertEqual(cell, "\(result(hours))", place) }
                XCTAssert(sheet.hasPrefix("\(attempt.name): \(result(hours)) "), place)
                XCTAssert(sheet.contains(": \(spent) used here, \(before) used earlier"), place)
                let account = table("late-hours").first { $0["student"]?.hasPrefix(user) == true }
                XCTAssertEqual(account?[homework.key.letters] ?? account?[homework.title.letters], "\(spent)", place)
                let results = table("scores").filter { $0["submission"] == attempt.name }
                    .flatMap { ($0["result"] ?? $0["points"] ?? "").components(separatedBy: " and ") }
                XCTAssert(results.contains("\(result(hours))"), place)
            }
            guard !percentages.isEmpty else { continue }
            let mean = Int((percentages.sorted().reduce(0, +) / Double(percentages.count)).rounded())
            let section = sections.first { $0.contains("<h2>\(homework.title)</h2>") } ?? ""
            XCTAssert(section.contains("<b>\(mean)%</b>mean") && section.contains("<p>\(percentages.count) of"), place)
        }
    }
}
