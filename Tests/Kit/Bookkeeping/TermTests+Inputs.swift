import Foundation
import Sampling
import XCTest

@testable import Bookkeeping

/// Terms in Classroom 50, in which each input changes, and is sometimes replaced by an older copy.
extension TermTests {
    private struct Push: Equatable {
        let commit, day, work: Int
        var hash: String { String(repeating: String(format: "%04x", commit), count: 10) }
    }

    private struct Inputs {
        static let students = ["ann", "bob", "cy", "dee"]
        /// Each student's repository when the work was first graded.
        static let groups = ["ann": "ann", "bob": "ann", "cy": "cy", "dee": "dee"]

        /// By the repository: the state of its clone, and its row in `scores.csv`.
        var clones: [String: Push] = [:]
        var collected: [String: Push] = [:]
        var groups = Self.groups
        var deadline = 3
        var adjustments: [String] = []
        /// The student who gets the work of dee.
        var match = "dee"

        var scores: String {
            "username,score,max_score,datetime,submission_tag,review_url\n"
                + Self.students.map { name in
                    let (owner, push) = (groups[name]!, collected[groups[name]!]!)
                    let time = String(format: "2027-03-%02dT12:00:00Z", push.day)
                    return "\(name),1,1,\(time),submit/\(time)-\(push.hash.prefix(7)),https://x/o/ds-\(owner)\n"
                }.joined()
        }

        /// The model, for inputs in which every clone is at its collected commit.
        var expected: [String: String] {
            Self.students.reduce(into: [:]) { result, name in
                guard name != "dee" || match == name, let push = clones[Self.groups[name]!] else { return }
                func count(_ kind: String) -> Int { adjustments.count { $0.hasPrefix("\(name),Lab2A,\(kind)") } }
                let days = max(0, push.day - deadline - 2 * count("extension"))
                result[name] = "\(push.work - days - count("points")) of 30"
            }
        }
    }

    func testNoInputChangesAGradeInSilence() throws {
        var labels: Set<String> = []
        for seed: UInt64 in 1...sampleSize(4, of: 40) {
            state = seed
            try shell("rm -rf Grades")
            var first = Inputs()
            for (number, name) in ["ann", "cy", "dee"].enumerated() {
                first.clones[name] = Push(commit: number, day: pick([1, 4, 5]), work: 30)
            }
            first.collected = first.clones
            var history = [first]
            for step in 0...20 {
                let old = history[history.count - 1]
                let (new, cause) = step == 0 ? (old, nil) : change(old, history: history, step: step)
                let isUncollected = new.clones != old.clones && new.clones != new.collected
                let outdated = studentsWithOutdatedPoints(in: new, after: history)
                let isRestored = isUncollected || !outdated.isEmpty
                if isRestored { try shell("rm -rf Before; cp -R Grades Before") }
                try use(new, isForCanvas: seed % 2 == 0)
                for name in outdated where !isUncollected {
                    XCTAssert(attention.contains { $0.contains(" of \(name)") && $0.hasPrefix("open:") }, "\(output)")
                }
                let isDoubted =
                    try !outdated.isEmpty || check(new, after: history, cause: cause, "seed \(seed), step \(step)")
                labels.formUnion(attention.map { String($0.prefix { $0 != ":" }) })
                guard isDoubted else {
                    history.append(new)
                    continue
                }
                // To undo a run would bring back earlier code, which needs a check of its own.
                if isRestored { try shell("rm -r Grades; mv Before Grades") }
                try use(old, isForCanvas: seed % 2 == 0)
                XCTAssertEqual(try byStudent(), old.expected, "seed \(seed), step \(step), undone")
                XCTAssertEqual(codes(), [], "seed \(seed), step \(step), undone")
            }
        }
        XCTAssertEqual(Set(["fell", "rose", "open"]).subtracting(labels), [], "No term reached these.")
    }

    /// - Returns: the new inputs, and the name of the changed one unless it explains a grade.
    private func change(_ old: Inputs, history: [Inputs], step: Int) -> (Inputs, String?) {
        var new = old
        let student = pick(Inputs.students)
        let owner = Inputs.groups[student]!
        let event = pick([
            "push", "push", "clone", "scores", "download", "group", "row", "row", "rows", "deadline", "match",
        ])
        switch event {
        case "push", "clone":
            let push = old.clones[owner]!
            new.clones[owner] = Push(commit: 10 + step, day: push.day + 1, work: 52 - push.work)
            if event == "push" { new.collected = new.clones }
        case "scores": new.collected = pick(history).collected
        case "download":
            new.clones = pick(history).clones
            new.collected = new.clones
        case "group": new.groups["bob"] = pick(["ann", "cy"])
        case "row":
            let hasExtension = old.adjustments.contains { $0.hasPrefix("\(student),Lab2A,extension") }
            new.adjustments.append("\(student),Lab2A,\(hasExtension ? "points,-1" : "extension,2 days"),case \(step)")
        case "rows": new.adjustments = pick(history).adjustments
        case "deadline": new.deadline = pick([2, 4, pick(history).deadline])
        default: new.match = "nobody"
        }
        return (
            new,
            [
                "deadline": "the deadline", "match": "matching.csv", "rows": "the adjustments",
                "download": "the submission",
            ][event]
        )
    }

    private func studentsWithOutdatedPoints(in new: Inputs, after history: [Inputs]) -> [String] {
        new.adjustments.filter { $0.contains(",points,") }.compactMap { row in
            let name = String(row.prefix { $0 != "," })
            let owner = Inputs.groups[name]!
            let first = history.first { $0.adjustments.contains(row) } ?? new
            return first.clones[owner] == new.clones[owner] ? nil : name
        }
    }

    private func use(_ inputs: Inputs, isForCanvas: Bool) throws {
        try useCourse(
            "time-zone = UTC\nlate-penalty = 1 point per day\n[Lab2A]\ndeadline = 2027-03-0\(inputs.deadline)")
        // The instructor intends it if only one member of the group has an extension.
        let usual = ["ann", "bob"].filter { name in !inputs.adjustments.contains { $0.hasPrefix("\(name),Lab2A,ext") } }
        let others = usual.count == 1 ? ["\(usual[0]),Lab2A,extension,0 days,as usual"] : []
        try adjust((inputs.adjustments + others).joined(separator: "\n"))
        try put("Grades/matching.csv", "submission,student\n" + (inputs.match == "dee" ? "" : "ds-dee,nobody"))
        var files = ["scores.csv": inputs.scores]
        for (owner, push) in inputs.clones {
            // Each commit has other code.
            files["ds-\(owner)/a"] = String(repeating: "0", count: push.commit) + "\(push.work)"
            files["ds-\(owner)/.git/HEAD"] = "ref: refs/heads/main\n"
            if push.commit % 2 == 0 {
                files["ds-\(owner)/.git/refs/heads/main"] = push.hash + "\n"
            } else {
                files["ds-\(owner)/.git/packed-refs"] = "# pack-refs\n\(push.hash) refs/heads/main\n"
            }
        }
        let rows = Inputs.students.enumerated().map { "\($1),\($0 + 1000),A,\($1),\n" }.joined()
        try useRoster(
            isForCanvas ? "Student,ID,Section,GitHub,Lab 2A (5)\nPoints Possible,,,,30\n" + rows : inputs.scores)
        try grade(files)
    }

    private func byStudent() throws -> [String: String] {
        Dictionary(uniqueKeysWithValues: try values(of: "Lab2A").map { (String($0.prefix(while: \.isLetter)), $1) })
    }

    /// - Returns: whether the instructor must check the result.
    private func check(_ new: Inputs, after history: [Inputs], cause: String?, _ place: String) throws -> Bool {
        let old = history[history.count - 1]
        let context = "\(place): \(output)"
        let strays = new.clones.keys.filter { new.clones[$0] != new.collected[$0] }
        for owner in new.clones.keys {
            // The folder has stored the time of any code that it has graded at its collected commit.
            let isOpen = strays.contains(owner) && !history.contains { $0.clones[owner] == new.clones[owner] }
            let hasGrade = owner != "dee" || new.match == "dee"
            XCTAssertEqual(attention.contains { $0.contains(": \"ds-\(owner)\" is at") }, isOpen && hasGrade, context)
        }
        let changed = Inputs.students.filter { cause != nil && old.expected[$0] != new.expected[$0] }
        guard strays.isEmpty else { return true }
        XCTAssertEqual(output.last?.contains("open grade"), !changed.isEmpty, context)
        XCTAssertEqual(try byStudent(), new.expected, context)
        for name in Inputs.students {
            let lines = attention.filter { $0.contains(/^(fell|rose):/) && $0.contains(" of \(name) ") }
            XCTAssertEqual(lines.count, changed.contains(name) ? 1 : 0, context)
            let points = [old, new].map { Int($0.expected[name]?.prefix(2) ?? "") ?? -1 }
            for line in lines {
                XCTAssert(line.hasPrefix(points[1] < points[0] ? "fell" : "rose") && line.contains(cause!), context)
            }
        }
        return !changed.isEmpty
    }
}
