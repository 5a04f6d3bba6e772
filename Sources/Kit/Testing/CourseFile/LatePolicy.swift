import Foundation
import GradePolicy

/// When an assignment is due, and what it costs to be late. Lengths of time are in minutes.
package struct LatePolicy: Codable, Equatable, Sendable {
    /// The deduction for a late submission.
    package struct Penalty: Codable, Equatable, Sendable, CustomStringConvertible {
        private let amount: Double
        /// Whether the amount is a percentage of the assignment's maximum, and not a number of points.
        private let isPercentage: Bool
        /// The penalty applies for each started `day` or `hour`. Nil if it applies only once.
        private let period: String?

        /// Reads `10% per day`, `2 points per hour` or `20%`.
        package init?(_ text: String) {
            let form = /-?([0-9.,]+) *(%|percent|points?|pts?) *(?:(?:per|a|an|each|\/) *(day|hour))?/
            guard let match = text.lowercased().wholeMatch(of: form), let amount = decimal(String(match.1))
            else { return nil }
            self.amount = amount
            isPercentage = ["%", "percent"].contains(match.2)
            period = match.3.map(String.init)
            if isPercentage, amount > 100 { return nil }
        }

        package var description: String {
            decimalText(amount) + (isPercentage ? "%" : " points") + (period.map { " per \($0)" } ?? "")
        }

        package func points(minutesLate: Int, maximum: Int) -> Double {
            let periods = period.flatMap { LatePolicy.minutes("1 \($0)") }.map { (minutesLate + $0 - 1) / $0 } ?? 1
            return Double(periods) * (isPercentage ? amount * Double(maximum) / 100 : amount)
        }
    }

    package var deadline: Timestamp?
    package var penalty: Penalty?
    /// The grace period after the deadline, during which a submission still counts as on time.
    package var grace: Int?
    /// The maximum lateness. A later submission earns no points.
    package var limit: Int?

    package init() {}

    /// This policy, with its unset fields taken from `other`.
    package func completed(by other: LatePolicy?) -> LatePolicy {
        var policy = self
        policy.deadline = deadline ?? other?.deadline
        policy.penalty = penalty ?? other?.penalty
        policy.grace = grace ?? other?.grace
        policy.limit = limit ?? other?.limit
        return policy
    }

    /// Whether work can be late and still earn points.
    package var acceptsLateWork: Bool { limit ?? .max > grace ?? 0 }

    /// A sentence for each setting that is valid, but probably a mistake.
    /// - Parameter name: the assignment that has this policy.
    package func warnings(for name: String, lateHours: Int?, zone: TimeZone?) -> [String] {
        guard let deadline else { return [] }
        var lines: [String] = deadline.doubt(in: zone).map { ["the deadline of \(name): \($0)"] } ?? []
        if lateHours ?? 0 > 0, penalty == nil, acceptsLateWork {
            lines.append(
                "late-hours changes no grade of \(name), because it has no late-penalty. Add one to \(Course.fileName)."
            )
        }
        return lines
    }

    private static let units: [(name: String, minutes: Int)] = [
        ("week", 7 * 24 * 60), ("day", 24 * 60), ("hour", 60), ("minute", 1),
    ]

    /// Reads a length of time, such as `2 days`, `48h` or `1 day 12 hours`.
    package static func minutes(_ text: String) -> Int? {
        var rest = text.lowercased().trimmingPrefix("+")
        var total = 0.0
        if rest == "0" { return 0 }
        repeat {
            guard let match = rest.prefixMatch(of: /([0-9.,]+)\s*([a-z]+?)s?(?:[\s,]+|$|(?=[0-9]))/),
                let count = decimal(String(match.1)),
                let unit = units.first(where: { $0.name.hasPrefix(match.2 == "hr" ? "h" : match.2) })
            else { return nil }
            rest = rest[match.range.upperBound...]
            total = total + count * Double(unit.minutes)
        } while !rest.isEmpty
        return total <= 1000 * 24 * 60 ? Int(total.rounded()) : nil
    }

    /// Such as `1 day 2 hours`.
    package static func text(minutes: Int) -> String {
        let counts = [(minutes / (24 * 60), "day"), (minutes / 60 % 24, "hour"), (minutes % 60, "minute")]
        return minutes == 0 ? "0" : counts.filter { $0.0 > 0 }.map { counted($0.0, $0.1) }.joined(separator: " ")
    }
}

/// Reads `2`, `2.5` or `2,5`. It refuses three decimals, because `1,000` may be a thousand.
package func decimal(_ text: String) -> Double? {
    guard let match = text.wholeMatch(of: /([0-9]{1,6})(?:[.,]([0-9]{1,2}))?/) else { return nil }
    return Double("\(match.1).\(match.2 ?? "0")")
}

/// A number with two decimals, or with none if it is whole.
package func decimalText(_ number: Double) -> String {
    let text = String(format: "%.2f", number)
    return text.hasSuffix(".00") ? String(text.dropLast(3)) : text
}
