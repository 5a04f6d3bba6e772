import Bookkeeping
import CourseFile
import Foundation
import GradePolicy

extension ClassOptions {
    /// The current course, without any option.
    static var ofCourse: ClassOptions {
        let puzzles = Course.current.puzzles.isEmpty ? [] : [TestName.puzzlePart]
        var options = ClassOptions(course: .current, names: TestCatalogue(kit: Kit.root).names + puzzles)
        let named: String = ProcessInfo.processInfo.environment[Course.variable] ?? ""
        if Course.current.format != nil {
            options.courseFolder =
                named.isEmpty ? Kit.root : URL(fileURLWithPath: named).deletingLastPathComponent().path
        }
        return options
    }

    /// Takes the options that `labs grade --class` and `labs merge` share.
    init(_ arguments: inout Arguments) throws {
        self = .ofCourse
        while let value = try arguments.option("--confirm") { confirmed.append(value) }
        column = try arguments.option("--roster-column")
        matching = try arguments.option("--matching")
        adjustments = try arguments.option("--adjustments")
        sharesWithTeams = arguments.flag("--teams")
        overwrites = arguments.flag("--overwrite")
        resetsTimes = arguments.flag("--reset-times")
        writesFeedbackArchive = arguments.flag("--feedback-archive")
        roster = try arguments.option("--roster").map(Roster.init)
    }
}

extension Assignment {
    /// - Parameter labs: the labs and parts to grade; empty for all that earn points.
    init(grading labs: [String]) throws {
        let names = labs.isEmpty ? try CourseLab.all().filter(Course.current.grades).map(\.number) : labs
        let parts = TestCatalogue(kit: Kit.root).parts.filter(Course.current.includes) + [TestName.puzzlePart]
        self.init(parts: parts.filter { part in names.contains(where: part.hasPrefix) }, named: labs)
    }
}
