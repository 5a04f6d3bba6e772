import GradePolicy

/// Finds grades that follow the late policy, but that the instructor may not intend.
struct DeadlineChecks {
    private let match: RosterMatch
    private let rules: CourseRules
    /// For each submission, the minutes by which each of its students' deadlines is extended.
    private var extensions: [String: [Int: Int]] = [:]
    private var replacedAttempts: [String] = []

    init(_ match: RosterMatch, rules: CourseRules) {
        self.match = match
        self.rules = rules
    }

    var report: [String] {
        replacedAttempts
            + extensions.values.filter { Set($0.values).count > 1 }.map { team in
                "check: the teammates \(match.roster.shown(team.keys.sorted())) have different deadlines. Give "
                    + "them the same extension in \(Adjustments.fileName), or give 0 days to those who keep the "
                    + "usual deadline."
            }.sorted()
    }

    mutating func add(_ submission: Submitted, of student: Int, rows: [Adjustments.Row], adjuster: ScoreAdjuster) throws
    {
        guard !rows.contains(where: \.change.replacesScore) else { return }
        if !rows.contains(where: { $0.change == .extended(0) }) {
            extensions[submission.name, default: [:]][student] = adjuster.extensionMinutes
        }
        guard adjuster.isOverLimit, let attempts = match.attempts[student] else { return }
        let name: String = match.roster.shown([student])
        let accepted: Int? = try attempts.lastIndex { attempt in
            guard match.submissions[student]?.contains(where: { $0.name == attempt.name }) == false else {
                return false
            }
            return try !ScoreAdjuster(
                name, rows: rows.filter(\.change.isExtension), time: attempt.author.time.flatMap { Timestamp($0) },
                isMarkedLate: false, policy: rules.policy, zone: rules.zone ?? .gmt, lateHours: nil
            ).isOverLimit
        }
        guard let accepted else { return }
        let later: String = attempts[(accepted + 1)...].map(\.name.debugDescription).joined(separator: " and ")
        let remedy: String =
            match.roster.table == nil
            ? "remove \(later) from the class folder and grade again"
            : "give \(later) to nobody in \(MatchingFile.name)"
        replacedAttempts.append(
            "check: the last attempt of \(name) is past the late limit and earns nothing, but it replaces "
                + "\(attempts[accepted].name.debugDescription). To count that one, \(remedy). To keep the zero, "
                + "set a score of 0 in \(Adjustments.fileName).")
    }
}
