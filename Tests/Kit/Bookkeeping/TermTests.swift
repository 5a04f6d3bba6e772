import Foundation
import GradePolicy
import Sampling
import XCTest

@testable import Bookkeeping

/// Simulates random semesters, and compares every grade and every listed change with a simple model.
final class TermTests: ClassTestCase {
    /// The model's state for one lab. Day 1 is 6 March, and New York's clocks go forward during day 9.
    private struct Lab {
        /// Each student's current submission, and the submission that the last `labs grade` saw.
        var handedIn: [String: Int] = [:]
        var graded: [String: Int] = [:]
        var roster: [String: Row] = [:]
        var hasTeams: Bool = false
        /// Each student's team on the first roster that listed them; empty if that team already had other members.
        var teams: [String: String] = [:]
        /// The submission days that rosters have reported for each student's work. PropertyTests checks this rule
        /// without a model.
        var times: [String: [(work: Int, day: Int)]] = [:]
        /// Each student's effective submission day: the earliest that a roster has shown for the current work.
        var days: [String: Int] = [:]
        var extended: Set<String> = []
        var publicPoints: Int = 22
        /// How many parts the course has, and how many the last `labs grade` saw.
        var parts: Int = 1
        var gradedParts: Int = 1
        var isGraded: Bool = false
    }

    private struct Row {
        var team: String
        var lastPush: Int
    }

    private let students = ["ann", "bob", "cy", "dee", "eve"]
    private let deadlines = ["Lab2A": 4, "Lab3": 8]
    /// Work that does not build.
    private let broken: Int = -1
    private var term: [String: Lab] = [:]
    private var roster: [String: Row] = [:]
    var state: UInt64 = 0
    private var events: [String] = []

    func testGradesMatchModelOverRandomSemesters() throws {
        try put("kit/Tests/Lab3KVRaft/3A/Tests.swift")
        try useCourse(
            "format = 3\ntime-zone = America/New_York\nlate-penalty = 2 points per day\n"
                + "[Lab2A]\ndeadline = 2027-03-09\n[Lab3]\ndeadline = 2027-03-13\n")
        options.names += ["Lab3"]
        profile = nil
        var changes = 0
        let seeds: UInt64 = sampleSize(4, of: 12)
        for seed in 1...seeds {
            do { changes += try play(seed) } catch { XCTFail("seed \(seed): \(error), after \(events)") }
        }
        XCTAssertGreaterThan(changes, 50 * Int(seeds) / 12, "The terms must change grades.")
    }

    /// - Returns: how many grades changed.
    private func play(_ seed: UInt64) throws -> Int {
        state = seed
        events = []
        options.course.lateHours = seed % 4 == 0 ? nil : 60
        grades = "\(folder)/\(seed)/Grades"
        term = deadlines.mapValues { _ in Lab(handedIn: ["ann": 30, "dee": 22]) }
        roster = Dictionary(uniqueKeysWithValues: students.map { ($0, Row(team: pick(["red", "blue"]), lastPush: 1)) })
        var before: [String: [String: String]] = [:]
        var listed: Int = 0
        for day in 2...12 {
            for _ in 1...3 { try happen(on: day) }
            try runACommand(isFirst: day == 2)
            let changed: Int = output.count { $0.hasPrefix("changed: ") }
            var used: [String: Int] = [:]
            var after: [String: [String: String]] = [:]
            for name in term.keys.sorted() where term[name]?.isGraded == true { after[name] = expected(name, &used) }
            let all: ClassGrades = try current()
            try checkAssignments(of: all, andHours: used)
            var real: [String] = []
            for (lab, expected) in after.sorted(by: { $0.key < $1.key }) {
                let listed: [ListedGrade] = all.all.filter { $0.assignment.title == lab }.flatMap(\.listed)
                let values: [String: String] = listed.reduce(into: [:]) { $0[$1.student] = $1.value }
                guard values == expected else { throw Mismatch(description: "\(lab): \(values), not \(expected)") }
                guard let old = before[lab] else { continue }
                real += students.filter { old[$0] != expected[$0] }.map { "\(lab) \($0)" }
            }
            let rows = CSV.rows(in: FileManager.default.contents(atPath: "\(grades)/changes.csv") ?? Data())
            let new = rows.dropFirst(1 + listed).filter { $0[5] != "it is settled" }.map { "\($0[1]) \($0[6])" }
                .sorted()
            guard new == real, changed == real.count else {
                throw Mismatch(description: "changes: \(new), not \(real)")
            }
            try checkLastLine(after: rows.dropFirst(1 + listed))
            listed = max(0, rows.count - 1)
            before = after
        }
        return listed
    }

    /// An import is advised exactly if the file holds every change that is settled.
    /// - Parameter changes: the new rows of `changes.csv`.
    private func checkLastLine(after changes: ArraySlice<[String]>) throws {
        let file = CSV.rows(in: FileManager.default.contents(atPath: "\(grades)/gradebook.csv") ?? Data())
        let isComplete: Bool = changes.filter { change in
            !attention.contains { $0.contains(/\b(open|until)\b/) && $0.contains(change[1]) && $0.contains(change[6]) }
                && !change[4].hasSuffix(", open")
        }.allSatisfy { change in
            let cell: String? = file[0].firstIndex(of: change[1]).flatMap { column in
                file.first { $0[0] == change[6] }?[column]
            }
            return (cell ?? "") == (change[8] == "no grade" ? "" : change[8])
        }
        let last: String = output.last ?? ""
        if last.contains("is not ready"), last.hasPrefix("0 of") { return }
        guard last.contains("import \(grades)") == isComplete, last.contains("run labs merge") != isComplete else {
            throw Mismatch(description: "\(last), with \(changes) and \(file)")
        }
    }

    private func checkAssignments(of all: ClassGrades, andHours used: [String: Int]) throws {
        guard all.all.count == term.values.count(where: \.isGraded) else {
            throw Mismatch(description: "assignments: \(all.all.map(\.assignment.key))")
        }
        for row in CSV.rows(in: Data(all.lateHours.csv.utf8)).dropFirst()
        where Int(row[row.count - 2]) != used[row[0], default: 0] {
            throw Mismatch(description: "late hours: \(row), not \(used)")
        }
    }

    private func happen(on day: Int) throws {
        let student = pick(students)
        let lab = pick(["Lab2A", "Lab3"])
        let event = pick(
            Array(repeating: "hand in", count: 5) + ["withdraw", "team", "drop", "extend", "points", "move", "parts"])
        events.append("\(event) \(student) \(lab)")
        // The first three students stay enrolled, so that their deadline extensions remain valid.
        let stays = students.prefix(3).contains(student)
        switch event {
        case "hand in":
            term[lab]?.handedIn[student] = pick([0, 22, 30, broken])
            roster[student]?.lastPush = day
        case "withdraw" where student != "ann": term[lab]?.handedIn[student] = nil
        case "team": roster[student]?.team = pick(["red", "blue", "green"])
        case "drop" where !stays: roster[student] = roster[student] == nil ? Row(team: "green", lastPush: day) : nil
        case "extend" where stays: term[lab]?.extended.formSymmetricDifference([student])
        case "points": term[lab]?.publicPoints = pick([22, 12, 40])
        case "parts": term["Lab3"]?.parts = pick([1, 2, 3])
        case "move" where FileManager.default.fileExists(atPath: grades):
            try FileManager.default.moveItem(atPath: grades, toPath: grades + "x")
            grades += "x"
        default: break
        }
    }

    private func runACommand(isFirst: Bool) throws {
        let name = pick(["Lab2A", "Lab3"])
        var lab = term[name, default: Lab()]
        let rows = term.flatMap { lab in lab.value.extended.map { "\($0),\(lab.key),extension,3 days,illness\n" } }
        let adjustments = "student,assignment,kind,value,reason\n" + rows.sorted().joined()
        try GradesFolder.write(Data(adjustments.utf8), to: "\(grades)/term.csv")
        options.adjustments = isFirst ? "\(grades)/term.csv" : nil
        for (name, lab) in term {
            options.course.testPoints["\(name.prefix(4))A/testPublic"] = lab.publicPoints == 22 ? nil : lab.publicPoints
        }
        options.roster = nil
        options.sharesWithTeams = false
        if !isFirst, pick([true, false, false]) {
            // The command names no assignment, so the current roster serves only as the gradebook to fill in.
            if term.values.allSatisfy({ !$0.roster.isEmpty }), pick([true, false]) { try exportRoster() }
            events.append("MERGE, roster: \(options.roster != nil)")
            return try merge([], to: grades)
        }
        if lab.roster.isEmpty || pick([true, false]) {
            try exportRoster()
            lab.roster = roster
            let known = lab.teams
            let taken = roster.flatMap { name, row in known[name].map { [$0, row.team] } ?? [] }
            for (name, row) in roster where known[name] == nil {
                lab.teams[name] = taken.contains(row.team) ? "" : row.team
            }
            options.sharesWithTeams = pick([true, false, false])
        }
        lab.hasTeams = lab.hasTeams || options.sharesWithTeams
        lab.graded = lab.handedIn
        lab.gradedParts = lab.parts
        lab.isGraded = true
        for (student, work) in lab.graded {
            guard let day = lab.roster[student]?.lastPush else { continue }
            let known = lab.times[student]?.first { $0.work == work }?.day
            // A roster is stale if its date for a new submission is no later than that of the previous submission.
            let isStale = known == nil && day <= lab.times[student]?.last?.day ?? 0
            lab.days[student] = min(day, known ?? day)
            if !isStale { lab.times[student, default: []].append((work, day)) }
        }
        term[name] = lab
        part = name
        parts = ["A", "B", "C"].prefix(lab.parts).map { name.prefix(4) + $0 }
        events.append("GRADE \(name), roster: \(options.roster != nil), teams: \(options.sharesWithTeams)")
        try grade(Dictionary(uniqueKeysWithValues: lab.graded.map { ("\($0)/a", $1 == broken ? "broken" : "\($1)") }))
    }

    private func exportRoster() throws {
        let rows = roster.map { "\($0),\($1.team),2027-03-\($1.lastPush + 5) 00:30\n" }
        try useRoster("Username,Team,submission_timestamp\n" + rows.sorted().joined())
    }

    /// The model: each student's grade, such as `20 of 30`.
    /// - Parameter used: the late hours that each student has spent.
    private func expected(_ name: String, _ used: inout [String: Int]) -> [String: String] {
        let lab = term[name, default: Lab()]
        let extra: Int = 5 * (lab.gradedParts - 1)
        var grades: [String: String] = [:]
        for student in lab.roster.keys {
            let team: String? = lab.teams[student]
            let left: Int = (options.course.lateHours ?? 0) - used[student, default: 0]
            var results: [(points: Int?, hours: Int)] = []
            for (author, work) in lab.graded.sorted(by: { $0.key < $1.key }) {
                guard author == student || lab.hasTeams && team != "" && lab.teams[author] == team,
                    let day = lab.days[author], lab.roster[author] != nil
                else { continue }
                // Work comes in at 00:30, so the first late day begins one hour. Day 9 has only 23.
                let days: Int = day - deadlines[name, default: 0] - (lab.extended.contains(student) ? 3 : 0)
                let hours: Int = max(0, 24 * (days - 1) + (day > 9 ? 0 : 1))
                let penalty: Int = 2 * ((max(0, hours - left) + 23) / 24)
                let earned: Int = (work >= 22 ? lab.publicPoints : 0) + (work == 30 ? 8 : 0) + extra
                let helps: Bool = max(0, earned - penalty) > max(0, earned - 2 * ((hours + 23) / 24))
                results.append((work == broken ? nil : max(0, earned - penalty), helps ? min(hours, left) : 0))
            }
            guard Set(results.map(\.points)).count == 1, let points = results[0].points else { continue }
            grades[student] = "\(points) of \(lab.publicPoints + 8 + extra)"
            used[student, default: 0] += results[0].hours
        }
        return grades
    }

    func pick<Value>(_ values: [Value]) -> Value {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return values[Int(state >> 33) % values.count]
    }

    private struct Mismatch: Error, CustomStringConvertible {
        let description: String
    }
}
