import Foundation
import GradePolicy
import Grading

/// The score sheet of one submission for one assignment, with digests of its inputs.
package struct GradeRecord: Codable, Equatable, Sendable {
    /// Digests of the inputs that can change whether a test passes. The tests' point values are not included.
    package struct Basis: Codable, Equatable, Sendable {
        package var submission: String
        /// The code of the hidden tests that can affect the assignment.
        let tests: String
        /// Nil before version 2.0.
        let graders: Graders?
        /// The graders, and the rest of what decides a verdict: the skeleton, the static check and the compiler.
        let kit: String
        package let seeds: String
        let limits: String
        /// The profile, and the options that change how runs are judged.
        let rules: String

        package init(
            submission: String, tests: String, graders: Graders, kit: String, seeds: String, limits: String,
            rules: String
        ) {
            self.submission = submission
            self.tests = tests
            self.graders = graders
            self.kit = kit
            self.seeds = seeds
            self.limits = limits
            self.rules = rules
        }

        static let submissionInput: String = "the submission"
        static let kitInput: String = "the kit"

        /// The digests, keyed by the names that reports use for them.
        var inputs: [String: String] {
            [
                Self.submissionInput: submission, "the tests": tests, Self.kitInput: kit, "the seeds": seeds,
                "the limits": limits, "the profile or the options": rules,
            ]
        }

        /// Names each input that differs.
        func differences(from other: Basis) -> [String] {
            let others = other.inputs
            return inputs.filter { others[$0.key] != $0.value }.keys.sorted()
        }
    }

    /// The test results, with the points that applied when they were stored. Only earlier versions stored outcomes.
    package var sheet: ScoreSheet
    /// What each test is worth in the profile, before the course changes it. Nil in the records of earlier versions.
    var usualPoints: [String: Int]?
    /// Nil in legacy records, which store the author in the sheet, if at all.
    var author: Author?
    /// Nil in the records of earlier versions, which have only a `fingerprint`.
    package var basis: Basis?
    var fingerprint: String?
    /// The assignment's title; nil in older records.
    var title: String?
    /// The format of its report; nil in older records.
    var format: SheetFormat?
    /// When the record was last checked against the class folder, in seconds since 1970. A merge keeps the newer
    /// record.
    var checked: Double?
    /// True if the submission was removed from the class folder. The record then yields no grade.
    var removed: Bool?

    package var isRemoved: Bool { removed == true }
    /// Equal for submissions with identical sources. Nil if intake refused it, and in older records.
    package var sourceDigest: String? { basis.flatMap { $0.submission.hasPrefix(Self.unread) ? nil : $0.submission } }
    /// The prefix of `Basis.submission` if there were no sources to read.
    package static let unread: String = "refused "

    package var assignment: Assignment { Assignment(of: sheet.lines.map(\.test), named: title.map { [$0] }) }

    /// Why the verdicts no longer hold; nil if they do.
    func reasonToDiscard(on current: Basis) -> String? {
        guard let basis, let old = basis.graders, current.graders?.agree(with: old) == true else {
            return "the graders changed"
        }
        let differences = basis.differences(from: current)
        return differences.isEmpty ? nil : differences.joined(separator: " and ") + " changed"
    }

    /// Why some tests must run; nil if all have a verdict that holds.
    /// - Parameter blank: an empty sheet of the current exam.
    func reasonToGrade(on current: Basis, blank: ScoreSheet) -> String? {
        if let reason = reasonToDiscard(on: current) { return reason }
        guard sheet.isComplete else { return "grading had not finished" }
        // The cause may be this machine's toolchain, and a build is quick.
        if case .notJudged = sheet.obstacle { return "the work could not be judged" }
        let judged = Set(sheet.lines.filter { $0.verdict != nil }.map(\.test.name))
        return sheet.obstacle != nil || blank.lines.allSatisfy { judged.contains($0.test.name) }
            ? nil : "a test was added"
    }
}

extension [GradeRecord] {
    /// The tests that these records know, including those that were switched off.
    var testNames: [TestName] {
        var names: Set<String> = []
        for record in self { names.formUnion(record.sheet.lines.map(\.test.name) + (record.usualPoints ?? [:]).keys) }
        return names.sorted().map(TestName.init)
    }

    /// The names of the grading inputs, other than the submission, that differ between these records. This can happen
    /// when shards are graded separately.
    var mixedInputs: [String] {
        var bases = compactMap(\.basis)
        for index in bases.indices { bases[index].submission = "" }
        return Set(bases.filter { $0 != bases[0] }.flatMap { $0.differences(from: bases[0]) }).sorted()
    }
}

extension ScoreSheet {
    /// Copies another sheet's results into this empty one, which keeps its own points for each test.
    func filled(from other: ScoreSheet) -> ScoreSheet {
        var sheet = self
        let verdicts = other.lines.compactMap { line in line.verdict.map { (line.test.name, $0) } }
        sheet.enter(Dictionary(verdicts) { first, _ in first })
        sheet.obstacle = other.obstacle
        sheet.notes = other.notes
        sheet.isComplete = other.isComplete
        sheet.kit = other.kit
        sheet.descriptions = other.descriptions
        return sheet
    }
}
