import Foundation
import GradePolicy
import Sampling
import XCTest

@testable import Bookkeeping

/// Simulates random semesters, and compares every grade and every listed change with a simple model.
final class TermTests: ClassTestCase {
    /// The model's state for one lab. Times are days of February.
    private struct Lab {
        /// Each student's current submission, and the submission that the last `labs grade` saw.
        var handedIn: [String: Int] = [:]
        var graded: [String: Int] = [:]
        var roster: [String: Row] = [:]
        var hasTeams: Bool = false
        /// The submission days that rosters have reported for each student's work. PropertyTests checks this rule
        /// without a model.
        var times: [String: [(work: Int, day: Int)]] = [:]
        /// Each student's effective submission day: the earliest that a roster has shown for the current work.
        var days: [String: Int] = [:]
        var extended: Set<String> = []
        var publicPoints: Int = 22
    }

    private struct Row {
        var team: String
        var lastPush: Int
    }

    private let students = ["ann", "bob", "cy", "dee", "eve"]
    private let deadlines = ["Lab2A": 4, "Lab2B": 8]
    private var term: [String: Lab] = [:]
    private var roster: [String: Row] = [:]
    private var state: UInt64 = 0
    private var events: [String] = []

    func testGradesMatchModelOverRandomSemesters() throws {
        try useCourse(
            "late-penalty = 2 points per day\n[Lab2A]\ndeadline = 2027-02-04\n[Lab2B]\ndeadline = 2027-02-08\n")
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
        grades = "\(folder)/\(seed)/Grades"
        term = deadlines.mapValues { _ in Lab(handedIn: ["ann": 30, "dee": 22]) }
        roster = Dictionary(uniqueKeysWithValues: students.map { ($0, Row(team: pick(["red", "blue"]), lastPush: 1)) })
        var before: [String: [String: String]] = [:]
        var listed: Int = 0
        for day in 2...12 {
            for _ in 1...2 { try happen(on: day) }
            try runACommand(isFirst: day == 2)
            let after = term.filter { !$0.value.roster.isEmpty }.reduce(into: [:]) { $0[$1.key] = expected($1.key) }
            var real: [String] = []
            for (lab, expected) in after.sorted(by: { $0.key < $1.key }) {
                guard try values(of: lab) == expected else {
                    throw Mismatch(description: "grades of \(lab): \(try values(of: lab)), not \(expected)")
                }
                guard let old = before[lab] else { continue }
                real += students.filter { old[$0] != expected[$0] }.map { "\(lab) \($0)" }
            }
            let rows = CSV.rows(in: FileManager.default.contents(atPath: "\(grades)/changes.csv") ?? Data())
            let new = rows.dropFirst(1 + listed).map { "\($0[1]) \($0[6])" }.sorted()
            guard new == real, output.count(where: { $0.hasPrefix("changed: ") }) == real.count else {
                throw Mismatch(description: "changes: \(new), not \(real)")
            }
            listed += new.count
            before = after
        }
        return listed
    }

    private func happen(on day: Int) throws {
        let student = pick(students)
        let lab = pick(["Lab2A", "Lab2B"])
        let event = pick(["hand in", "hand in", "hand in", "withdraw", "team", "drop", "extend", "points", "move"])
        events.append("\(event) \(student) \(lab)")
        // The first three students stay enrolled, so that their deadline extensions remain valid.
        let stays = students.prefix(3).contains(student)
        switch event {
        case "hand in":
            term[lab]?.handedIn[student] = pick([0, 22, 30])
            roster[student]?.lastPush = day
        case "withdraw" where student != "ann": term[lab]?.handedIn[student] = nil
        case "team": roster[student]?.team = pick(["red", "blue", "green"])
        case "drop" where !stays: roster[student] = roster[student] == nil ? Row(team: "green", lastPush: day) : nil
        case "extend" where stays: term[lab]?.extended.formSymmetricDifference([student])
        case "points": term[lab]?.publicPoints = pick([22, 12, 40])
        case "move" where FileManager.default.fileExists(atPath: grades):
            try FileManager.default.moveItem(atPath: grades, toPath: grades + "x")
            grades += "x"
        default: break
        }
    }

    private func runACommand(isFirst: Bool) throws {
        let name = pick(["Lab2A", "Lab2B"])
        var lab = term[name, default: Lab()]
        let rows = term.flatMap { lab in lab.value.extended.map { "\($0),\(lab.key),extension,3 days,illness\n" } }
        let adjustments = "student,assignment,kind,value,reason\n" + rows.sorted().joined()
        try GradesFolder.write(Data(adjustments.utf8), to: "\(grades)/term.csv")
        options.adjustments = isFirst ? "\(grades)/term.csv" : nil
        for (name, lab) in term {
            options.course.testPoints["\(name)/testPublic"] = lab.publicPoints == 22 ? nil : lab.publicPoints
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
            options.sharesWithTeams = pick([true, false, false])
        }
        lab.hasTeams = lab.hasTeams || options.sharesWithTeams
        lab.graded = lab.handedIn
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
        events.append("GRADE \(name), roster: \(options.roster != nil), teams: \(options.sharesWithTeams)")
        try grade(Dictionary(uniqueKeysWithValues: lab.graded.map { ("\($0)/a", "\($1)") }))
    }

    private func exportRoster() throws {
        let rows = roster.map { "\($0),\($1.team),2027-02-\($1.lastPush) 12:00\n" }
        try useRoster("Username,Team,submission_timestamp\n" + rows.sorted().joined())
    }

    /// The model: each student's grade, such as `20 of 30`.
    private func expected(_ name: String) -> [String: String] {
        let lab = term[name, default: Lab()]
        return lab.roster.reduce(into: [:]) { grades, student in
            let results = lab.graded.compactMap { author, work -> Int? in
                guard author == student.key || lab.hasTeams && lab.roster[author]?.team == student.value.team,
                    let day = lab.days[author], lab.roster[author] != nil
                else { return nil }
                let daysLate = day - deadlines[name, default: 0] - (lab.extended.contains(student.key) ? 3 : 0)
                return max(0, (work >= 22 ? lab.publicPoints : 0) + (work == 30 ? 8 : 0) - 2 * max(0, daysLate))
            }
            if Set(results).count == 1 { grades[student.key] = "\(results[0]) of \(lab.publicPoints + 8)" }
        }
    }

    private func pick<Value>(_ values: [Value]) -> Value {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return values[Int(state >> 33) % values.count]
    }

    private struct Mismatch: Error, CustomStringConvertible {
        let description: String
    }
}
