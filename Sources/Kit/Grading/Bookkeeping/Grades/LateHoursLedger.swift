import GradePolicy
import Grading

/// The late hours that each student has spent. Assignments are entered in the order of their deadlines.
struct LateHoursLedger {
    struct Balance {
        let hours: Outcome.LateHours
        /// The hours that an overlapping assignment has already spent on the same lateness.
        let prepaid: Int
        /// The part of the budget that an adjustment adds.
        let extra: Int
    }

    private struct Account {
        /// The student, as the latest roster lists them.
        var student: Roster.Student
        /// False if `student` comes from a download, which does not say what kind its IDs are.
        var isFromRoster: Bool
        /// By the assignment's key.
        var hours: [String: Int] = [:]
        /// `hours`, including the prepaid ones.
        var covered: [String: Int] = [:]

        /// An assignment whose grade is open, and may yet spend other hours.
        var open: Assignment?

        var extra: Int = 0

        var used: Int { hours.values.reduce(0, +) }
    }

    static let tableName: String = "late-hours"

    private var accounts: [Account] = []
    private var assignments: [Assignment] = []
    /// The assignments in the order of the table, in which a part comes before its lab.
    private var columns: [Assignment] = []
    private var rules: [CourseRules] = []
    /// The keys of the earlier assignments that share a part and the deadline with the current one. They grade the
    /// same late work, so their hours cover the current one too.
    private var overlapping: [String] = []
    private var budget: Int = 0
    /// The account of each student on the current assignment's roster.
    private var current: [Int: Int] = [:]
    /// The first account that was opened for the current assignment.
    private var firstNew: Int = 0
    /// The students who have spent hours, but could not be found on the current roster.
    private var missing: [String] = []

    var isEmpty: Bool { assignments.isEmpty }

    /// Finds or opens an account for each student of the next assignment.
    mutating func begin(_ assignment: Assignment, roster: Roster, rules: CourseRules, rows: [Int: [Adjustments.Row]]) {
        guard let budget = rules.lateHours else { return }
        overlapping = zip(assignments, self.rules)
            .filter { !$0.parts(sharedWith: assignment).isEmpty && $1.isDue(with: rules) }.map(\.0.key)
        self.rules.append(rules)
        assignments.append(assignment)
        let lab: Int? = columns.firstIndex { overlapping.contains($0.key) && $0.parts.count > assignment.parts.count }
        columns.insert(assignment, at: lab ?? columns.count)
        self.budget = budget
        current = [:]
        var unmatched: [Int] = Array(accounts.indices)
        for search in [Self.rowsByID, Self.rowsByAnyID, Self.rowsByName] {
            let claims: [[Int]: [Int]] = Dictionary(grouping: unmatched) { search(accounts[$0], roster) }
            for (rows, own) in claims where rows.count == 1 && own.count == 1 && current[rows[0]] == nil {
                current[rows[0]] = own[0]
            }
            unmatched = Set(unmatched).subtracting(current.values).sorted()
        }
        missing = unmatched.filter { accounts[$0].used > 0 }.map { accounts[$0].student.shown }
        firstNew = accounts.count
        for (row, student) in roster.students.enumerated() where row != roster.testStudent {
            var account: Account = Account(student: student, isFromRoster: roster.table != nil)
            account.extra = rows[row]?.compactMap(\.change.hours).first ?? 0
            guard let index = current[row] else {
                current[row] = accounts.count
                accounts.append(account)
                continue
            }
            account.hours = accounts[index].hours
            (account.covered, account.open) = (accounts[index].covered, accounts[index].open)
            accounts[index] = account
        }
    }

    /// - Parameter student: an index into the current assignment's roster.
    func balance(of student: Int) -> Balance {
        let account: Account? = current[student].map { accounts[$0] }
        let extra: Int = account?.extra ?? 0
        return Balance(
            hours: Outcome.LateHours(budget: budget + extra, usedBefore: account?.used ?? 0),
            prepaid: overlapping.compactMap { account?.covered[$0] }.max() ?? 0, extra: extra)
    }

    mutating func leaveOpen(_ students: [Int]) {
        for index in students.compactMap({ current[$0] }) {
            accounts[index].open = accounts[index].open ?? assignments.last
        }
    }

    /// An earlier assignment whose open grade may change the hours that are left.
    func openAssignment(of student: Int) -> String? {
        current[student].flatMap { accounts[$0].open }.flatMap { $0 == assignments.last ? nil : $0.title }
    }

    /// - Returns: a doubt if the student may have spent hours under another name.
    mutating func spend(_ hours: Int, of student: Int) -> [Notice] {
        guard let index = current[student], let assignment = assignments.last else { return [] }
        accounts[index].hours[assignment.key] = hours
        accounts[index].covered[assignment.key] = hours + balance(of: student).prepaid
        guard hours > 0, index >= firstNew, !missing.isEmpty else { return [] }
        let others: String = missing.prefix(3).joined(separator: " or ") + (missing.count > 3 ? " or another" : "")
        let name: String = accounts[index].student.shown
        return [
            Notice(
                .check,
                "\(name) is new in \(assignment.title), and starts with all late hours. If this is \(others), grade "
                    + "the assignments with rosters that share a column of IDs.", holding: .grade(of: name),
                confirmable: "\(name) is new")
        ]
    }

    /// `late-hours.csv`: the hours that each student spent on each assignment, their sum, and the rest.
    var csv: String {
        let isAmbiguous: Bool = Set(assignments.map(\.title)).count < assignments.count
        let header: [String] = ["student"] + columns.map { isAmbiguous ? $0.key : $0.title } + ["used", "left"]
        let rows: [[String]] = accounts.sorted { $0.student.shown < $1.student.shown }.map { account in
            let hours: [String] = columns.map { account.hours[$0.key].map(String.init) ?? "" }
            return [account.student.shown] + hours + [
                "\(account.used)", "\(max(0, budget + account.extra - account.used))",
            ]
        }
        return CSV.text(of: [header] + rows)
    }

    var summary: String {
        "\(accounts.count { $0.used > 0 }) of \(counted(accounts.count, "student")) used some, and "
            + "\(accounts.count { $0.used >= budget + $0.extra }) used all "
            + (accounts.contains { $0.extra > 0 } ? "of theirs" : "\(budget)")
    }

    // MARK: - Finding a student on another roster

    private static func rowsByID(of account: Account, in roster: Roster) -> [Int] {
        roster.row(of: account.student).map { [$0] } ?? []
    }

    private static func rowsByAnyID(of account: Account, in roster: Roster) -> [Int] {
        guard !account.isFromRoster || roster.table == nil else { return [] }
        let ids: [String] = account.student.lastingIDs.map(\.text)
        return ids.lazy.map { roster.find($0, as: Roster.Kind.lasting + [.mailbox]) }.first { $0.count == 1 } ?? []
    }

    /// A name counts only if no ID shows that it belongs to somebody else.
    private static func rowsByName(of account: Account, in roster: Roster) -> [Int] {
        roster.find(account.student.name, as: [.name]).filter { row in
            !Roster.Kind.lasting.contains { account.student.value($0) != nil && roster.students[row].value($0) != nil }
        }
    }
}
