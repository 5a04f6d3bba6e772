import Grading

/// A snapshot of an assignment's grades as last reported, used to detect changes.
struct GradeList: Codable {
    /// A difference in one student's grade.
    struct Change {
        let student, submission, old, new, cause: String
        /// The old and the new grade in the gradebook's units.
        let cells: [String]
        let isScaled: Bool
        /// Whether the grade is a smaller share of its maximum than before.
        let falls: Bool
        /// Whether the grade is no longer open, and is otherwise the same.
        let isOnlySettled: Bool
        /// Nil unless the change needs a check.
        let surprise: Surprise?

        /// The values that differ, and why.
        var text: String {
            let gradebook: String = "in the gradebook, \(cells.joined(separator: " -> "))"
            if old == new { return "\(gradebook) (\(cause))" }
            return "\(old) -> \(new) (\(cause))" + (isScaled && cells[0] != cells[1] ? "; \(gradebook)" : "")
        }
    }

    var grades: [ListedGrade]
    /// The names of all submissions in the class folder, including those that matched no student.
    var submissions: [String]
    let hasRoster: Bool
    /// These rules still apply if the course file is missing.
    var rules: CourseRules
    /// The maximum of the gradebook's column. Nil without a roster, and in the lists of an earlier version.
    private let worth: Double?
    /// Nil in the lists of an earlier version.
    var premises: Premises?
    /// Nil in the lists of the kits that superseded an assignment by its title.
    private(set) var format: Int? = 1
    /// True if such a kit had wrongly superseded the assignment, so that these grades did not count.
    var wasSuperseded: Bool?
    /// True for a shard, which may lack a student's last attempt. A merge does not compare grades with such a list.
    var isPartial: Bool?
    /// The changes, up or down, that still need a check; nil if there are none.
    var losses: [Surprise]?
    /// What the open grades were when they were last settled, if that was for the same work. Nil if there are none.
    private(set) var settled: [ListedGrade]?
    /// True while work that came in after a sheet showed the seeds is in doubt.
    var doubtsSeeds: Bool?
    /// `GradeDifference.former`; nil if there are none.
    private var former: [Int]?
    /// `AssignmentGrades.matchInputs`. Nil in the lists of an earlier version.
    private let matchInputs: [String: Int]?

    init(_ grades: AssignmentGrades) {
        // Ignore an ambiguous column here, because `Gradebook` reports it.
        let column: GradeColumn? = try? GradeColumn(in: grades.match.roster, for: grades)
        worth = grades.facts.roster == nil ? nil : column?.worth ?? grades.maxima.last.map(Double.init)
        self.grades = grades.listed
        submissions = grades.submissions.map(\.name)
        hasRoster = grades.facts.hasRoster
        rules = grades.rules
        matchInputs = grades.matchInputs
    }

    /// - Parameter outdated: the students who have an outdated adjustment. The instructor is asked to change or delete
    ///   it, so their earlier grades no longer count.
    mutating func remember(_ last: GradeList?, besides outdated: Set<String>) {
        let exported: Set<String> = Set(
            (last?.grades ?? []).filter { $0.state == .open || $0.state == nil && $0.value != nil }.map(\.student)
        ).subtracting(outdated)
        for (index, grade) in grades.enumerated() where grade.state != nil && !exported.contains(grade.student) {
            grades[index].state = .neverSettled
        }
        guard let last else { return }
        let open: [String: [ListedGrade]] = Dictionary(grouping: grades.filter { $0.state == .open }, by: \.student)
        let earlier: [ListedGrade] = ((last.settled ?? []) + last.grades.filter { $0.state == nil }).filter { old in
            open[old.student]?.contains { $0.submissions == old.submissions && $0.keyOfWork == old.keyOfWork } == true
        }
        settled = earlier.isEmpty ? nil : earlier
        let keys: [[Int]] = [last, self].map {
            $0.grades.flatMap { $0.values.rows.map($0.key) + [$0.keyOfWork].compactMap(\.self) }
        }
        let all: [Int] = Set(keys[0]).subtracting(keys[1]).union(last.former ?? []).sorted()
        former = all.isEmpty ? nil : all
    }

    mutating func apply(_ renaming: Renaming) {
        for (index, grade) in grades.enumerated() where hasRoster == renaming.hasRoster {
            let label: String = renaming.label(for: grade.student)
            grades[index].student = label
            if label != grade.student { premises?.rename(grade.student, to: label) }
        }
        for (index, grade) in (settled ?? []).enumerated() {
            settled?[index].student = renaming.label(for: grade.student)
        }
        for (index, loss) in (losses ?? []).enumerated() {
            losses?[index].grade.student = renaming.label(for: loss.grade.student)
        }
    }

    /// Each student whose grade differs from that in an earlier list.
    /// - Parameter cause: the cause of all changes, if it is known.
    func changes(since before: GradeList, cause: String?) -> [Change] {
        var pairs: [(old: ListedGrade?, new: ListedGrade?)] = []
        var olds = before.grades
        var news = grades
        // Pair students by name, then by ID. If either list has no roster, also try the account in the download.
        let keys: [(ListedGrade) -> String?] = [
            \.student, \.studentID,
            { hasRoster && before.hasRoster ? nil : $0.account },
        ]
        for key in keys {
            let left = Dictionary(grouping: olds, by: key)
            let right = Dictionary(grouping: news, by: key)
            let paired = Set(left.keys.filter { $0 != nil && left[$0]?.count == right[$0]?.count })
            for key in paired { pairs += zip(left[key] ?? [], right[key] ?? []).map { ($0, $1) } }
            olds.removeAll { paired.contains(key($0)) }
            news.removeAll { paired.contains(key($0)) }
        }
        pairs += olds.map { ($0, nil) } + news.map { (nil, $0) }
        let common = Set(submissions).intersection(before.submissions)
        let rematched: [String] = (matchInputs ?? [:]).filter { before.matchInputs?[$0] ?? $1 != $1 }.keys.sorted()
        // If the gradebook column rescales points and its earlier maximum is unknown, assume that the maximum is
        // unchanged.
        let scales: Bool = grades.contains { $0.maximum ?? worth != worth }
        let oldWorth: Double? = before.worth ?? (scales ? worth : nil)
        return pairs.compactMap { old, new -> Change? in
            let cells: [String?] = [old?.cell(worth: oldWorth), new?.cell(worth: worth)]
            let differs: Bool = old?.value != new?.value || cells[0] != cells[1]
            guard differs || old?.state != nil && new?.state == nil && new?.value != nil, new?.isPending != true else {
                return nil
            }
            let difference: GradeDifference = GradeDifference(
                old: old, new: new, common: common, rematched: rematched, former: before.former ?? [])
            let direction: Doubt.Kind? =
                old?.value == nil || old?.state == .neverSettled ? nil : old?.direction(to: new)
            // Without a roster, a list holds the scores of submissions, which need not be any student's.
            var earlier: ListedGrade? =
                direction != nil && cells[0] != cells[1] && before.hasRoster == hasRoster && !difference.isExplained
                ? old : nil
            if let new { earlier?.student = new.student }
            return Change(
                student: (new ?? old)?.student ?? "",
                submission: (new ?? old)?.submissions.joined(separator: " and ") ?? "", old: old?.shown ?? "no grade",
                new: new?.shown ?? "no grade", cause: cause ?? (differs ? difference.cause : "it is settled"),
                cells: cells.map { $0 ?? "no grade" },
                isScaled: old?.state == nil && new?.state == nil && cells != [old, new].map { $0?.cell(worth: nil) },
                falls: direction == .fell && new?.value != nil, isOnlySettled: !differs,
                surprise: earlier.map { Surprise(grade: $0, cause: difference.cause + difference.details) })
        }.sorted { ($0.student, $0.submission) < ($1.student, $1.submission) }
    }
}
