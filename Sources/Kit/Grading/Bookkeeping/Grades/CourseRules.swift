import CourseFile
import Foundation
import GradePolicy
import Grading

/// What the course file says about one assignment.
struct CourseRules: Codable, Equatable {
    private(set) var policy: LatePolicy = LatePolicy()
    private(set) var zone: TimeZone?
    /// Each student's late hours for the whole term; nil if the course gives none.
    private(set) var lateHours: Int?
    /// What each test is worth, by its name. Nil for a test that is switched off.
    private var points: [String: Int?] = [:]
    private var scales: [String: Int] = [:]
    /// Nil to keep each sheet's own cap.
    private(set) var safetyCap: Int?

    /// No deadline, and no points.
    init() {}

    /// - Parameters:
    ///   - records: the assignment's records, from which the test names are read.
    ///   - cap: the safety cap that the assignment was graded with instead of the course's, if any.
    ///   - last: the rules that applied before.
    init(_ course: Course, for assignment: Assignment, records: [GradeRecord], cap: Int?, last: CourseRules?) {
        // An old sheet got its default cap from its own version of the tests, which need not be the course's.
        let keepsOwnCap: Bool = course.impliesSafetyCap && records.contains(where: \.sheet.isFromBeforeVersion2)
        // A file without a format may be new, so it does not lower the default cap that the grades have.
        let isKept: Bool = course.safetyCapDoubt != nil && [nil, Profile.defaultSafetyCap].contains(last?.safetyCap)
        // If a safety cap was removed, restore the default, because the sheets may still store the old cap.
        safetyCap =
            cap ?? (isKept ? last?.safetyCap : keepsOwnCap ? nil : course.safetyCap)
            ?? (last?.safetyCap == nil ? nil : records.first?.sheet.storedProfile.defaultSafetyCap)
        policy = (assignment.sections.compactMap { course.latePolicies[$0] } + [course.latePolicy])
            .reduce(LatePolicy()) { $0.completed(by: $1) }
        zone = course.timeZone
        lateHours = course.lateHours == 0 ? nil : course.lateHours
        let course: Course = course.resolvingAbsentTests(among: course.absentTests.isEmpty ? [] : records.testNames)
        var parts: Set<String> = []
        for record in records {
            guard let usual = record.usualPoints else { continue }
            for name in record.sheet.lines.map(\.test.name) + usual.keys where points[name] == nil {
                let test = TestName(name)
                parts.insert(test.coursePart)
                points[name] = .some(course.points(of: test, usually: usual[name]))
            }
        }
        // A puzzle that was assigned after grading appears in no record, and must be reported as missing.
        for (number, worth) in course.puzzles where parts.contains(TestName.puzzlePart) {
            points[Course.test(ofPuzzle: number)] = worth
        }
        scales = course.partPoints.filter { parts.contains($0.key) }
    }

    /// A record's sheet, rescored by these rules. A legacy record lacks `usualPoints`, so it keeps its score.
    func sheet(of record: GradeRecord) -> ScoreSheet {
        guard record.usualPoints != nil, !points.isEmpty else { return record.sheet }
        var sheet = record.sheet
        sheet.rescore { points[$0.name] ?? $0.points }
        sheet.scales = scales.isEmpty ? nil : scales
        sheet.safetyCap = safetyCap ?? sheet.safetyCap
        return sheet
    }

    mutating func renameTests() { points = points.withCurrentTestNames }

    /// Whether this deadline comes first. An assignment without a deadline comes last.
    func isDue(before other: Timestamp?) -> Bool {
        guard let deadline = policy.deadline else { return false }
        return other.map { deadline.minutes(after: $0, in: zone ?? .gmt) ?? 0 < 0 } ?? true
    }

    func isDue(with other: CourseRules) -> Bool {
        !isDue(before: other.policy.deadline) && !other.isDue(before: policy.deadline)
    }

    /// The tests that had points under earlier rules, and have none now although their part is still graded.
    func testsSwitchedOff(since earlier: CourseRules) -> [String] {
        guard points != earlier.points else { return [] }
        let parts: Set<String> = Set(points.keys.map { TestName($0).coursePart })
        let paying: [String] = points.filter { ($0.value ?? 0) > 0 }.map(\.key)
        return earlier.points.filter { ($0.value ?? 0) > 0 && !paying.contains($0.key) }.keys.map(TestName.init)
            .filter { parts.contains($0.coursePart) }.map { String($0.method) }.sorted()
    }

    /// The tests that count, but that a sheet lacks although its form does not leave them out.
    func testsMissing(from sheet: ScoreSheet) -> Set<String> {
        let known: [Exam.Test] = sheet.lines.map(\.test) + (sheet.leftOut ?? [])
        return Set(points.filter { $0.value != nil }.keys).subtracting(known.map(\.name))
    }
}
