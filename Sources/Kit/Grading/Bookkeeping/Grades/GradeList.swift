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
        /// Nil unless the grade fell or vanished without an explanation.
        let loss: Loss?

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
    let rules: CourseRules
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
    /// Those that still need attention; nil if there are none.
    var losses: [Loss]?

    init(_ grades: AssignmentGrades) {
        // Ignore an ambiguous column here, because `Gradebook` reports it.
        let column: GradeColumn? = try? GradeColumn(in: grades.match.roster, for: grades)
        worth = grades.facts.roster == nil ? nil : column?.worth ?? grades.maxima.last.map(Double.init)
        self.grades = grades.listed
        submissions = grades.submissions.map(\.name)
        hasRoster = grades.facts.hasRoster
        rules = grades.rules
    }

    mutating func apply(_ renaming: Renaming) {
        for (index, grade) in grades.enumerated() where hasRoster == renaming.hasRoster {
            let label: String = renaming.label(for: grade.student)
            grades[index].student = label
            if label != grade.student { premises?.rename(grade.student, to: label) }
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
        // If the gradebook column rescales points and its earlier maximum is unknown, assume that the maximum is
        // unchanged.
        let scales: Bool = grades.contains { $0.maximum ?? worth != worth }
        let oldWorth: Double? = before.worth ?? (scales ? worth : nil)
        return pairs.compactMap { old, new -> Change? in
            let cells: [String?] = [old?.cell(worth: oldWorth), new?.cell(worth: worth)]
            guard old?.value != new?.value || cells[0] != cells[1], new?.isPending != true else { return nil }
            let cause: String = cause ?? Self.cause(old, new, common: common)
            let isLower: Bool = old?.isAbove(new) == true
            // Without a roster, a list holds the scores of submissions, which need not be any student's.
            let loss: Loss? = old.flatMap {
                isLower && before.hasRoster == hasRoster && !Self.isExplained($0, new, common: common)
                    ? Loss(grade: $0, cause: cause) : nil
            }
            return Change(
                student: (new ?? old)?.student ?? "",
                submission: (new ?? old)?.submissions.joined(separator: " and ") ?? "", old: old?.shown ?? "no grade",
                new: new?.shown ?? "no grade", cause: cause,
                cells: cells.map { $0 ?? "no grade" }, isScaled: cells != [old, new].map { $0?.cell(worth: nil) },
                falls: isLower && new?.value != nil, loss: loss)
        }.sorted { ($0.student, $0.submission) < ($1.student, $1.submission) }
    }

    /// Whether a new run, an adjustment or a change of points accounts for a different grade.
    private static func isExplained(_ old: ListedGrade, _ new: ListedGrade?, common: Set<String>) -> Bool {
        guard let new else { return old.submissions.isEmpty }
        if old.submissions != new.submissions {
            let moved: Set<String> = Set(old.submissions).symmetricDifference(new.submissions)
            return !common.isSuperset(of: new.submissions)
                && (moved.isDisjoint(with: common) || old.account == new.account)
        }
        func differs(_ input: String) -> Bool { old.inputs[input] ?? new.inputs[input] != new.inputs[input] }
        if differs(GradeRecord.Basis.submissionInput) { return true }
        // An appeal or a new run must not hide a penalty that comes from elsewhere.
        if new.hasHigherPenalty(than: old) {
            let lateness: [String] = [ScoreAdjuster.policyInput, ScoreAdjuster.timeInput, ScoreAdjuster.hoursInput]
            if lateness.contains(where: differs) || new.hasFirstTime(since: old) { return false }
            let shared: String = ScoreAdjuster.teamTimeInput
            // A team's time follows its members, or else their adjustments.
            if old.inputs[shared] != new.inputs[shared] { return !differs(ListedGrade.teamInput) }
        }
        if old.earned != new.earned { return true }
        // A team's rows follow its name.
        let names: [Substring?] = [old, new].map { $0.inputs[ListedGrade.teamInput]?.prefix { $0 != ":" } }
        return differs(ScoreAdjuster.adjustmentsInput) && names[0] ?? names[1] == names[1]
    }

    /// - Parameter common: the submissions that were in the class folder both times.
    private static func cause(_ old: ListedGrade?, _ new: ListedGrade?, common: Set<String>) -> String {
        let moved = Set(old?.submissions ?? []).symmetricDifference(new?.submissions ?? [])
        if !moved.isDisjoint(with: common) {
            guard let new, old?.account == new.account, !moved.isSubset(of: common) else {
                return "the roster, the teams or the matching changed"
            }
            return common.isSuperset(of: new.submissions) ? "the later attempt was removed" : "there is a new attempt"
        }
        if !moved.isEmpty {
            return new?.submissions.isEmpty ?? true ? "it is no longer in the class folder" : "the submission changed"
        }
        guard let old, let new else { return "the adjustments or the roster changed" }
        if old.value == new.value { return "the gradebook's maximum changed" }
        if old.earned == ScoreSheet.Status.incomplete.rawValue { return "its grading has finished" }
        var changed: [String] = new.inputs.filter { old.inputs[$0.key] ?? $0.value != $0.value }.keys.sorted()
        if new.hasFirstTime(since: old) { changed.append(ScoreAdjuster.timeInput) }
        let shared: String = ScoreAdjuster.teamTimeInput
        if changed.isEmpty, old.inputs[shared] == nil, new.inputs[shared] != nil { return "\(shared) now applies" }
        if (old.inputs[shared] == nil) != (new.inputs[shared] == nil) { changed.append(shared) }
        if changed.isEmpty, new.submissions.isEmpty { return "the points changed" }
        // With the same inputs and the same earned score, only an earlier kit's count of the time can differ.
        if changed.isEmpty, old.earned == new.earned { return "lateness is now counted in elapsed hours" }
        return changed.isEmpty ? "the tests ran again" : changed.joined(separator: " and ") + " changed"
    }
}
