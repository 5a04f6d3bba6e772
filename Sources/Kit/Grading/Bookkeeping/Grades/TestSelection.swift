import CourseFile
import GradePolicy
import Grading
import KitSupport

/// The settings of a course that decide which runs take place. Only `labs grade` can apply a change to them.
struct TestSelection: Codable, Equatable {
    var profile: String
    private let seeds: Int?
    let parts: [String]
    /// The tests to which the course gives points, which adds them to the profile.
    var tests: [String]
    /// The tests that the course turns off, and the parts and folders that it scales. Nil in older facts.
    private let others: [String]?
    /// The names of the forms in which submissions are read. Nil in older facts.
    private let forms: [String]?

    /// What the course file named, and the command could see.
    var namedInCourse: [String] { tests + (others ?? []) }

    /// Nil without a course file.
    init?(_ options: ClassOptions) {
        let course: Course = options.course
        guard course.format != nil else { return nil }
        profile = course.effectiveProfile.rawValue
        seeds = course.seeds
        parts = options.names.filter { LabName($0)?.isPart == true && course.includes(part: $0) }
        tests = course.testPoints.keys.sorted()
        others = course.testsOff.union(course.partPoints.keys).sorted()
        forms = course.forms.map(\.name).sorted()
    }

    /// A doubt for each setting that a new grading would follow, but the stored results do not.
    static func warnings(about grades: AssignmentGrades, among all: [Assignment], options: ClassOptions) -> [Notice] {
        let records: [GradeRecord] = grades.records
        let assignment: Assignment = grades.assignment
        guard let now = TestSelection(options), let sheet = records.first?.sheet,
            assignment.parts != [TestName.puzzlePart]
        else { return [] }
        // An option may have overridden a setting, so only a change since the grading counts, if that is known.
        let then: TestSelection? = grades.facts.selection
        var lines: [String] = []
        let hasChanged: Bool = then.map { $0.profile != now.profile } ?? (options.course.profile != nil)
        if hasChanged, now.profile != sheet.profile.rawValue {
            lines.append(
                "was graded with \(sheet.profile.rawValue), but the course has \(now.profile). To follow it, grade it "
                    + "again with --profile \(now.profile)")
        }
        let seeds: Int = now.seeds ?? Course.defaultSeeds
        if then?.seeds != now.seeds, seeds != sheet.seeds {
            lines.append(
                "was graded with \(counted(sheet.seeds, "seed")), but the course has \(seeds). To follow it, grade it "
                    + "again with --seeds \(seeds)")
        }
        let variants: [Assignment] = [assignment] + all.filter(assignment.isVariant)
        let changed: [String] = Set(now.parts).symmetricDifference(then?.parts ?? now.parts).sorted().filter { part in
            (assignment.title == "Labs" || LabName.part(part, isIn: assignment.title))
                && (grades.facts.command == nil || grades.facts.wouldInclude(part) == true)
                && variants.allSatisfy { now.parts.contains(part) != $0.parts.contains(part) }
        }
        if !changed.isEmpty, assignment.parts.contains(where: now.parts.contains) {
            lines.append(
                "was graded before the course added or dropped \(changed.joined(separator: " and ")), so grade it again"
            )
        }
        let added: [String] = Set(now.tests).subtracting(then?.tests ?? []).subtracting(records.testNames.map(\.key))
            .filter { key in assignment.parts.contains { key.hasPrefix("\($0)/") } }.sorted()
        if !added.isEmpty { lines.append("lacks \(added.joined(separator: " and ")), so grade it again") }
        if let old = then?.forms, let new = now.forms, old != new,
            TestedProgram.labs(isMITsGo: (old + new).contains { $0.hasPrefix(Form.mitGo().name) })
                .contains(where: assignment.overlaps)
        {
            lines.append(
                "was graded with the forms \(old.joined(separator: ", ")), but the course has "
                    + "\(new.joined(separator: ", ")). To follow it, grade it again")
        }
        // One confirmation serves all assignments that were graded before the same change.
        return lines.map { Notice(.stale, "\(grades.name) \($0)", holding: .export, confirmable: $0) }
    }
}
