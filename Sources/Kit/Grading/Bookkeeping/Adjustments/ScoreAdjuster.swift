import CourseFile
import Foundation
import GradePolicy
import Grading

/// Applies the deadline and the adjustments to one student's submission.
struct ScoreAdjuster {
    private let student: String
    private let rows: [Adjustments.Row]
    private let policy: LatePolicy
    /// The extension and the submission time, which change no points by themselves.
    private var steps: [Outcome.Step] = []
    /// Nil if the submission was on time, or its time is unknown.
    private(set) var minutesLate: Int?
    /// Nil if the course gives no late hours.
    private let lateHours: LateHoursLedger.Balance?
    /// How many minutes the student's deadline is after the course's.
    private(set) var extensionMinutes: Int = 0
    /// The line that reports late work to the instructor; nil if it was on time.
    private(set) var lateLine: Notice?
    /// A line for each of the student's times that may not be the one that was meant.
    private var doubts: [Notice] = []
    /// The line about an extension that ends before the deadline.
    private var shortExtension: Notice?
    /// The inputs of the result other than the score. They are compared to explain why a grade changed.
    let inputs: [String: String]
    static let adjustmentsInput: String = "the adjustments"
    static let teamTimeInput: String = "the team's time"
    static let moodleInput: String = "the extension in Moodle"
    static let policyInput: String = "the deadline or the late policy"
    static let timeInput: String = "the submission time"
    static let hoursInput: String = "the late hours used on earlier assignments"

    /// - Parameters:
    ///   - time: when it was submitted; nil if neither the download nor the roster says.
    ///   - isMarkedLate: whether the course system calls it late.
    ///   - lateHours: the student's late hours before this assignment.
    /// - Throws: `Problem` if the times cannot be compared without a time zone.
    init(
        _ student: String, rows: [Adjustments.Row], time: Timestamp?, isMarkedLate: Bool, policy: LatePolicy,
        zone: TimeZone?, lateHours: LateHoursLedger.Balance?
    ) throws {
        self.student = student
        self.rows = rows
        self.policy = policy
        self.lateHours = lateHours
        let terms = [policy.deadline?.description, policy.penalty?.description, zone?.identifier]
        let budget: String = lateHours.map { ", \($0.hours.budget - $0.extra) late hours" } ?? ""
        var inputs: [String: String] = [
            Self.adjustmentsInput: rows.filter { $0.line > 0 }.map { "\($0.change)" }.joined(separator: ", "),
            Self.policyInput: (terms + [policy.grace, policy.limit].map { $0?.description }).map { $0 ?? "-" }.joined(
                separator: ", ") + budget,
        ]
        inputs[Self.teamTimeInput] = rows.first(where: \.isTeammatesTime).map {
            $0.change.time?.description ?? "on time"
        }
        if !rows.contains(where: { $0.change.isExtension && $0.line > 0 }) {
            inputs[Self.moodleInput] = rows.filter(\.change.isExtension).map { "\($0.change)" }.joined()
        }
        inputs[Self.timeInput] = time?.description
        inputs[Self.hoursInput] = lateHours.map { "\($0.hours.usedBefore - $0.prepaid)" }
        self.inputs = inputs
        var time = time
        var deadline = policy.deadline
        var extraMinutes: Int = 0
        for row in rows {
            switch row.change {
            case .extended(0): break
            case .extended(let minutes):
                extraMinutes = minutes
                steps.append(.init(text: "Extension of \(LatePolicy.text(minutes: minutes))", reason: row.reason))
            case .extendedTo(let date):
                if let usual = policy.deadline, date.minutes(after: usual, in: zone) ?? 0 < 0 {
                    shortExtension = Notice(
                        .check,
                        "the extension of \(student) until \(date) ends before the deadline \(usual), so the "
                            + "deadline applies. Correct or delete line \(row.line) of the adjustments.",
                        holding: .grade(of: student), confirmable: nil)
                    continue
                }
                deadline = date
                steps.append(.init(text: "Extension until \(date)", reason: row.reason))
            case .submitted(let date):
                time = date
                steps.append(.init(text: "Submitted on \(date)", reason: row.reason))
            case .punctual:
                time = nil
                steps.append(.init(text: "Submitted on time", reason: row.reason))
            case .lateHours(let hours) where lateHours != nil:
                steps.append(.init(text: "\(counted(hours, "more late hour")) for the term", reason: row.reason))
            case .lateHours:
                doubts.add(
                    .unused,
                    "\(student) has more late hours, but \(Course.fileName) sets no late-hours. Add that setting, or "
                        + "delete line \(row.line) of the adjustments.", holding: .grade(of: student), confirmable: nil)
            case .excused, .points, .score: break
            }
        }
        if let usual = policy.deadline {
            extensionMinutes = extraMinutes + (deadline?.minutes(after: usual, in: zone ?? .gmt) ?? 0)
        }
        guard let deadline, let time else {
            if isMarkedLate, !rows.contains(where: \.change.isTime) { lateLine = Notice(.late, student) }
            return
        }
        for text in (deadline == policy.deadline ? [time] : [time, deadline]).compactMap({ $0.doubt(in: zone) }) {
            doubts.add(.check, "\(student): \(text)", holding: .grade(of: student), confirmable: text)
        }
        guard let minutes = time.minutes(after: deadline, in: zone).map({ $0 - extraMinutes }) else {
            throw Problem(
                "the time \(time) of \(student) cannot be compared with the deadline \(deadline), because "
                    + "one is a local time. Add a line such as time-zone = Europe/Berlin to \(Course.fileName).")
        }
        if isMarkedLate, minutes <= 0, rows.contains(where: \.change.isTime),
            !rows.contains(where: \.change.isExtension)
        {
            doubts.add(
                .check, "the course system calls \(student) late, but your time of \(time) is not",
                holding: .grade(of: student), confirmable: "\(student) is punctual at \(time)")
        }
        guard minutes > policy.grace ?? 0 else { return }
        minutesLate = minutes
        lateLine = Notice(.late, "\(student), by \(LatePolicy.text(minutes: minutes))")
        if let zone, time.isAcrossClockChange(from: deadline, in: zone) {
            lateLine?.text += " (the clocks have changed)"
        }
    }

    /// `doubts`, and the line about an extension that is too short. No extension could change punctual work's grade.
    var notices: [Notice] { doubts + [minutesLate == nil ? shortExtension?.asNote : shortExtension].compactMap(\.self) }

    /// Whether the time of the work can change the grade.
    var needsTime: Bool {
        policy.deadline != nil && (policy.penalty != nil || policy.limit != nil)
            && !rows.contains(where: \.change.replacesScore)
    }

    var isOverLimit: Bool { minutesLate.map { $0 > policy.limit ?? .max } ?? false }

    /// The late hours that cover this work, and how many of them it spends. It spends none unless they save points.
    private func hours(earned: Int?, maximum: Int) -> (covering: Int, spent: Int) {
        guard let lateHours, let minutesLate, let penalty = policy.penalty, !isOverLimit,
            !rows.contains(where: \.change.replacesScore)
        else { return (0, 0) }
        func loss(with hours: Int) -> Double {
            guard minutesLate > hours * 60 else { return 0 }
            // A dry run may know neither the score nor the maximum.
            let points: Double = penalty.points(minutesLate: minutesLate - hours * 60, maximum: max(1, maximum))
            return min(points, earned.map(Double.init) ?? points)
        }
        let most: Int = min((minutesLate + 59) / 60, lateHours.prepaid + lateHours.hours.left)
        let free: Int = min(most, lateHours.prepaid)
        return loss(with: most) < loss(with: free) ? (most, most - free) : (free, 0)
    }

    /// Applies late hours, the late penalty, a score and changes of points, in that order. The result is never below
    /// zero.
    /// - Parameter earned: nil if there is no submission, or it was not graded.
    func outcome(earned: Int?, maximum: Int) -> Outcome {
        var outcome = Outcome(student: student, steps: steps, result: earned.map(Double.init))
        let (hours, spent): (Int, Int) = hours(earned: earned, maximum: maximum)
        outcome.lateHours = lateHours?.hours
        outcome.lateHours?.used = spent
        func add(_ points: Double, _ text: String, _ reason: String?) {
            guard let before = outcome.result else {
                return outcome.steps.append(.init(text: "\(text), not applied without a score", reason: reason))
            }
            let after = max(0, ((before + points) * 100).rounded() / 100)
            outcome.steps.append(.init(text: text, points: after - before, reason: reason))
            outcome.result = after
        }
        if let total = minutesLate, let earned {
            let minutes: Int = total - hours * 60
            var text = "Late by \(LatePolicy.text(minutes: total))"
            if hours > 0 {
                text += ", \(minutes > 0 ? "partly " : "")covered by \(counted(hours, "late hour"))"
                outcome.steps.append(.init(text: text, reason: nil))
                text = "Still late by \(LatePolicy.text(minutes: max(0, minutes)))"
            }
            if isOverLimit {
                add(-Double(earned), "\(text), which is over the limit", nil)
            } else if let penalty = policy.penalty, minutes > 0 {
                add(-penalty.points(minutesLate: minutes, maximum: maximum), "\(text), at \(penalty)", nil)
            }
        }
        for row in rows {
            guard case .score(let score) = row.change else { continue }
            let instead: String = outcome.steps.contains { $0.points != nil } ? ", without that penalty" : ""
            outcome.steps.append(.init(text: "Score set to \(decimalText(score))\(instead)", reason: row.reason))
            outcome.result = score
        }
        for row in rows { if case .points(let points) = row.change { add(points, "Points", row.reason) } }
        if let row = rows.first(where: { $0.change == .excused }) {
            outcome.steps.append(.init(text: "Excused", reason: row.reason))
            outcome.result = nil
            outcome.isExcused = true
        }
        return outcome
    }
}
