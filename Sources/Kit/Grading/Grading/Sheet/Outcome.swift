import CourseFile
import GradePolicy

/// What one student gets for a submission: the earned score, changed by the late policy and the adjustments.
package struct Outcome: Codable, Equatable, Sendable {
    package struct Step: Codable, Equatable, Sendable {
        /// Such as `Submitted 2 hours late (10% per day)`.
        package let text: String
        /// The points that it added; nil if it does not change points by itself.
        package var points: Double?
        /// The reason that the instructor entered.
        package var reason: String?

        package init(text: String, points: Double? = nil, reason: String?) {
            self.text = text
            self.points = points
            self.reason = reason
        }

        package func line(withReason: Bool = true) -> String {
            let change = points.map { ": \($0 < 0 ? "-" : "+")\(decimalText(abs($0)))" } ?? ""
            return (text + change + (withReason ? reason.map { " (\($0))" } ?? "" : "")).capped
        }
    }

    /// A student's late hours at one assignment.
    package struct LateHours: Codable, Equatable, Sendable {
        /// The hours for the whole term.
        package let budget: Int
        /// The hours spent on assignments with earlier deadlines.
        package let usedBefore: Int
        package var used: Int = 0

        package init(budget: Int, usedBefore: Int) {
            self.budget = budget
            self.usedBefore = usedBefore
        }

        package var left: Int { max(0, budget - usedBefore - used) }
    }

    /// The name and an ID on the roster; without a roster, the name of the submission.
    package let student: String
    package var steps: [Step] = []
    /// The final points, out of the sheet's maximum. Nil if the student is excused or has no grade.
    package var result: Double?
    package var isExcused: Bool = false
    /// Nil if the course gives no late hours.
    package var lateHours: LateHours?
    /// True while the result is not settled, and so is not exported. Otherwise nil.
    package var isOpen: Bool?

    package init(student: String, steps: [Step] = [], result: Double?) {
        self.student = student
        self.steps = steps
        self.result = result
    }

    package var resultText: String { isExcused ? "excused" : result.map(decimalText) ?? "no grade" }
}

extension ScoreSheet {
    /// Whether the members of a team have different adjustments.
    private var outcomesDiffer: Bool { outcomes?.contains { $0.steps != outcomes?.first?.steps } ?? false }

    /// The adjusted score, per team member if their adjustments differ; nil if there are no adjustments.
    package var adjustedResult: String? {
        guard let outcomes, outcomes.contains(where: { !$0.steps.isEmpty }) else { return nil }
        return outcomesDiffer ? outcomes.map(\.resultText).joined(separator: " / ") : outcomes[0].resultText
    }

    /// The late hours used and left, for each team member if they differ.
    var lateHoursLines: [String] {
        let all: [Outcome] = outcomes ?? []
        let shown: [Outcome] = all.allSatisfy { $0.lateHours == all[0].lateHours } ? Array(all.prefix(1)) : all
        return shown.compactMap { outcome in
            outcome.lateHours.map {
                "Late hours\(shown.count > 1 ? " of \(outcome.student)" : ""): \($0.used) used here, "
                    + "\($0.usedBefore) used earlier, \($0.left) of \($0.budget) left."
            }
        }
    }

    /// The earned score, each adjustment and the result; nothing if there are no adjustments.
    /// - Parameter withAllReasons: whether to show reasons that concern only some team members. They are hidden by
    ///   default, because the whole team sees the sheet.
    package func adjustmentLines(withAllReasons: Bool = false) -> [String] {
        guard let outcomes, adjustedResult != nil else { return [] }
        let shown = outcomesDiffer ? outcomes : [outcomes[0]]
        return ["Earned: \(score)."]
            + shown.flatMap { outcome in
                let steps = outcome.steps.map { step in
                    step.line(withReason: withAllReasons || shown.allSatisfy { $0.steps.contains(step) })
                }
                let result = "Result: \(outcome.resultText)" + (outcome.result == nil ? "" : " of \(maximum)")
                return (steps + [result]).map { (shown.count > 1 ? "\(outcome.student): " : "") + $0 + "." }
            }
    }
}
