import CourseFile
import GradePolicy

extension Course {
    /// The reader for whom a course file's comments are written.
    enum Reader { case instructor, student }

    /// The course as a course file.
    func text(for reader: Reader) -> String {
        func line(_ name: String, _ value: String?, _ comment: String = "") -> [String] {
            guard let value else { return [] }
            let line = "\(name) = \(value)"
            guard reader == .instructor, !comment.isEmpty else { return [line] }
            return [line.leftAligned(in: 28, gap: 2) + "# \(comment)"]
        }
        let heading =
            reader == .instructor
            ? "# The course. Sources/Docs/teaching.md describes this file."
            : "# Written by labs release. Grading uses the instructor's copy, so editing this one changes no grade."
        func lines(of policy: LatePolicy) -> [String] {
            let values: [(String, String?)] = [
                ("deadline", policy.deadline?.description), ("late-penalty", policy.penalty?.description),
                ("late-limit", policy.limit.map(LatePolicy.text)), ("grace", policy.grace.map(LatePolicy.text)),
            ]
            return values.flatMap { line($0, $1) }
        }
        let deadlines = latePolicies.filter { $0.key != TestName.puzzlePart }.sorted { $0.key < $1.key }
            .flatMap { ["", "[\($0)]"] + lines(of: $1) }
        let customForms: [String] = forms.flatMap { form -> [String] in
            guard let own = form.custom else { return [] }
            let tools: String? = own.tools.isEmpty || reader == .student ? nil : own.tools.joined(separator: ", ")
            return ["", "[form \(own.name)]"] + line("files", own.files.joined(separator: ", "))
                + line("build", own.build) + line("run", own.run) + line("tools", tools)
        }
        let formNames: String? =
            forms == [.swift] && reader == .student ? nil : forms.map(\.name).joined(separator: ", ")
        let settings = [
            line("format", "\(CourseReader.format)"), line("name", name.map(Self.quoted)),
            line("labs", labs?.joined(separator: ", "), "labs or parts, in teaching order"),
            line("forms", formNames, "any of swift, python, go and mit-go"),
            line("profile", profile?.rawValue, "mit, standard or strict"),
            line("safety-cap", safetyCap.map(String.init), "the percentage of a lab that an unsafe solution can earn"),
            line("seeds", seeds.map(String.init), "runs of each test"),
            line("time-zone", timeZone?.identifier), line("late-hours", lateHours.map(String.init)),
            lines(of: latePolicy), deadlines, customForms,
        ]
        let points =
            partPoints.merging(testPoints) { $1 }.map { "\($0) = \($1)" } + testsOff.map { "\($0) = off" }
        let examples = [
            line(hasTrack ? "# MIT2A" : "# Lab2A", "30", "scale a part to 30 points"),
            line("# testBackup", "12", "set a test's points"),
            line("# testCount", "off", "switch a test off"),
        ]
        let puzzleLines: [String] =
            puzzles.sorted { $0.key < $1.key }.map { "\($0) = \($1)" }
            + line("reveal", revealedParts.isEmpty ? nil : revealedParts.joined(separator: ", "))
            + lines(of: latePolicies[TestName.puzzlePart] ?? LatePolicy())
        var all: [[String]] = [[heading]] + settings + [puzzles.isEmpty ? [] : ["", "[puzzles]"] + puzzleLines]
        all += [["", "[points]"], points.sorted()] + (reader == .instructor ? examples : [])
        return all.joined().map { $0 + "\n" }.joined()
    }

    /// A name in quotation marks, if a part of it would otherwise be read as a comment.
    private static func quoted(_ name: String) -> String {
        [name, "\"\(name)\"", "'\(name)'"].first { CourseValue($0, isProse: true).text == name } ?? name
    }

    /// The students' version of the course, without unreleased parts, hidden tests or the instructor's files.
    func released(parts: [String], tests: [TestCatalogue.Test], puzzles numbers: [Int] = []) -> Course {
        let visible = Set(tests.filter { !$0.isHidden && parts.contains($0.part) }.map(\.key))
        var course = self
        course.labs = parts
        course.partPoints = partPoints.filter { parts.contains($0.key) }
        course.testPoints = testPoints.filter { visible.contains($0.key) }
        course.testsOff = testsOff.intersection(visible)
        course.extraFiles = []
        course.revealedParts = []
        course.absentTests = []
        course.latePolicies = latePolicies.filter { name, _ in
            parts.contains { LabName.part($0, isIn: name) } || name == TestName.puzzlePart && !numbers.isEmpty
        }
        course.puzzles = puzzles.filter { numbers.contains($0.key) }
        return course
    }
}
