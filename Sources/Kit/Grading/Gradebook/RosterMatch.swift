/// Which submission belongs to which student of a roster.
package struct RosterMatch {
    /// A submission's name, and what is known about its author.
    package typealias Submitted = (name: String, author: Author)

    /// For each student's index in the roster, the names of the submissions that count.
    private(set) var submissions: [Int: [String]] = [:]
    /// A line for each thing that the instructor should check.
    package private(set) var report: [String] = []
    private let studentCount: Int

    /// How many students have a submission.
    package var summary: String { "\(submissions.count) of \(studentCount) students on the roster have a submission" }

    package init(_ roster: Roster, _ all: [Submitted]) {
        studentCount = roster.students.count
        var indices: [Author.Key: [Int]] = [:]
        for (index, student) in roster.students.enumerated() {
            for key in student.keys { indices[key, default: []].append(index) }
        }
        let statusColumn = roster.index(of: "status")
        var found: [Int: [Submitted]] = [:]
        for submission in all {
            for keys in submission.author.students {
                guard let index = student(with: keys, of: submission.name, in: roster, indices) else { continue }
                found[index, default: []].append(submission)
            }
        }
        for (index, student) in roster.students.enumerated() {
            guard let own = found[index] else {
                report.append("no submission: \(student.shown)")
                continue
            }
            let counting = latest(of: own, by: student)
            submissions[index] = counting.map(\.name)
            let status = statusColumn.map { student.cells[$0] } ?? ""
            if counting.contains(where: \.author.isLate) || roster.system == .moodle && status.contains(/\blate\b/) {
                report.append("late: \(student.shown)")
            }
        }
        report = report.map(\.capped).sorted()
    }

    private mutating func student(
        with keys: [Author.Key], of submission: String, in roster: Roster, _ indices: [Author.Key: [Int]]
    ) -> Int? {
        let name = submission.debugDescription
        for key in keys.map(\.normalized) where key != .name("") && key != .id("") {
            guard let matches = indices[key] else {
                // The system's own roster has all of its IDs, so a student with the same name is another person.
                if case .canvas = key, roster.system == .canvas { break }
                if case .moodle = key, roster.system == .moodle { break }
                continue
            }
            let students = matches.map { roster.students[$0].shown }.joined(separator: " and ")
            guard matches.count == 1 else {
                report.append("ambiguous: \(name) matches \(students)")
                return nil
            }
            if case .name = key { report.append("matched by name only: \(name) is \(students)") }
            return matches[0]
        }
        report.append("not on the roster: \(name)")
        return nil
    }

    /// The last attempt, or all submissions if their order is unknown.
    private mutating func latest(of own: [Submitted], by student: Roster.Student) -> [Submitted] {
        guard own.count > 1 else { return own }
        let attempts = own.compactMap(\.author.attempt)
        let counting = attempts.count == own.count ? own.filter { $0.author.attempt == attempts.max() } : own
        report.append(
            "duplicate: \(student.shown) submitted \(own.map(\.name.debugDescription).joined(separator: " and "))"
                + (counting.count == 1 ? "; the last attempt counts" : ""))
        return counting
    }
}
