import CourseFile
import GradePolicy

/// Finds grades that follow the late policy, but that the instructor may not intend.
struct DeadlineChecks {
    private struct Member {
        let student, extensionMinutes: Int
        let hasOwnExtension, isLate: Bool
        let ownTime: Timestamp?
    }

    private let match: RosterMatch
    private let rules: CourseRules
    /// Each student's rows, with those that others override.
    private let allRows: [Int: [Adjustments.Row]]
    /// By the submission's name.
    private var teams: [String: [Member]] = [:]
    private var lines: [Notice] = []

    init(_ match: RosterMatch, rules: CourseRules, allRows: [Int: [Adjustments.Row]]) {
        self.match = match
        self.rules = rules
        self.allRows = allRows
    }

    var report: [Notice] { lines + teams.values.flatMap(differences).sorted() }

    mutating func add(_ submission: Submitted, of student: Int, rows: [Adjustments.Row], adjuster: ScoreAdjuster) throws
    {
        guard !rows.contains(where: \.change.replacesScore) else { return }
        let own: [Adjustments.Change] = rows.filter { $0.isPersonal(in: match.roster) }.map(\.change)
        let member: Member = Member(
            student: student, extensionMinutes: adjuster.extensionMinutes,
            hasOwnExtension: own.contains(where: \.isExtension), isLate: adjuster.minutesLate != nil,
            ownTime: own.compactMap(\.time).first)
        teams[submission.name, default: []].append(member)
        checkStandingExtension(of: member)
        if adjuster.isOverLimit { try checkAttempts(of: student, rows: rows) }
    }

    private func differences(in team: [Member]) -> [Notice] {
        let start: String = "the teammates \(match.roster.shown(team.map(\.student))) have different"
        var lines: [String] = []
        if Set(team.map(\.extensionMinutes)).count > 1, !team.allSatisfy(\.hasOwnExtension) {
            lines.append(
                "\(start) deadlines. Give them the same extension in \(Adjustments.fileName). If you intend the "
                    + "difference, give each member a row, with 0 days for the usual deadline.")
        }
        if Set(team.compactMap(\.ownTime?.description)).count > 1, team.contains(where: \.isLate) {
            lines.append(
                "\(start) times for one submission. Keep one of them in \(Adjustments.fileName). To spare a "
                    + "member the penalty, give an extension.")
        }
        let hold: Doubt.Hold = .grades(of: team.map(\.student), in: match.roster)
        let doubts: [Notice] = lines.map { Notice(.check, $0, holding: hold, confirmable: nil) }
        return team.contains(where: \.isLate) ? doubts : doubts.map(\.asNote)
    }

    private mutating func checkStandingExtension(of member: Member) {
        let row: Adjustments.Row? = allRows[member.student]?.last {
            $0.change.isExtension && $0.assignment == nil && $0.isPersonal(in: match.roster)
        }
        guard member.isLate, !member.hasOwnExtension, let row,
            let standing = try? ScoreAdjuster(
                "", rows: [row], time: nil, isMarkedLate: false, policy: rules.policy, zone: rules.zone,
                lateHours: nil),
            standing.extensionMinutes > member.extensionMinutes
        else { return }
        lines.add(
            .check,
            "the team's extension overrides the longer one of \(match.roster.shown([member.student])) in line "
                + "\(row.line) of \(Adjustments.fileName). To choose, give that student a row for this assignment.",
            holding: .grades(of: [member.student], in: match.roster), confirmable: nil)
    }

    private mutating func checkAttempts(of student: Int, rows: [Adjustments.Row]) throws {
        guard let attempts = match.attempts[student] else { return }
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
        lines.add(
            .check,
            "the last attempt of \(name) is past the late limit and earns nothing, but it replaces "
                + "\(attempts[accepted].name.debugDescription). To count that one, \(remedy). To keep the zero, "
                + "set a score of 0 in \(Adjustments.fileName).", holding: .grade(of: name), confirmable: nil)
    }
}
