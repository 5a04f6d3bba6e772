import CourseFile
import GradePolicy

extension Course {
    /// The section of the students' README on deadlines and late work; empty if the course has no deadline.
    var deadlinesSection: String {
        let order: [String] = (labs ?? []) + [TestName.puzzlePart]
        func position(_ name: String) -> Int { order.firstIndex { LabName.part($0, isIn: name) } ?? order.count }
        let names: [String] = latePolicies.keys.sorted { (position($0), $0) < (position($1), $1) }
        let rows: [String] = names.compactMap { name in
            let policy: LatePolicy = latePolicy(of: name)
            guard let deadline = policy.deadline else { return nil }
            let terms: [String?] = [
                policy.grace.map { "a grace period of \(LatePolicy.text(minutes: $0))" },
                policy.acceptsLateWork ? policy.penalty.map { "a penalty of \($0)" } : nil,
                limitText(of: policy),
            ]
            return "| \(name) | \(deadline) | \(terms.compactMap(\.self).joined(separator: "; ")) |"
        }
        guard !rows.isEmpty else { return "" }
        var remarks: [String] = timeZone.map { ["Times are in the time zone \($0.identifier)."] } ?? []
        if let lateHours, lateHours > 0 {
            remarks.append(
                "You have \(counted(lateHours, "late hour")) for the whole term. They are spent in the order of the "
                    + "deadlines, before any penalty, and your score sheets show how many are left.")
        }
        let table: [String] = ["", "## Deadlines", "", "| Assignment | Due | Late work |", "|---|---|---|"] + rows
        return (table + (remarks.isEmpty ? [] : [""] + remarks)).map { $0 + "\n" }.joined()
    }

    /// The settings of a lab's or part's section, with those that it inherits.
    func latePolicy(of name: String) -> LatePolicy {
        (latePolicies[name] ?? LatePolicy()).completed(by: LabName.lab(of: name).flatMap { latePolicies[$0] })
            .completed(by: latePolicy)
    }

    private func limitText(of policy: LatePolicy) -> String? {
        guard let limit = policy.limit else { return nil }
        let hasLateHours: Bool = lateHours ?? 0 > 0
        if policy.acceptsLateWork {
            return "no points after \(LatePolicy.text(minutes: limit))" + (hasLateHours ? ", even with late hours" : "")
        }
        return (policy.grace ?? 0 > 0 ? "no points after the grace period" : "no points")
            + (hasLateHours ? "; late hours cannot be used" : "")
    }
}
