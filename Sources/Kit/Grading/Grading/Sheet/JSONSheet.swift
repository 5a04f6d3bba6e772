import GradePolicy
import Foundation

/// The sheet for the instructor's scripts. It includes seeds and the details of hidden tests, so students must not get
/// it.
package enum JSONSheet {
    private struct Sheet: Encodable {
        struct Test: Encodable {
            let name: String
            let part: String
            let points: Int
            let maxPoints: Int
            let passed: Bool
            let outcome: String
            let cause: String?
            let seedsPassed: Int?
            let seeds: Int?
            let failedSeed: UInt64?
            let kind: String?
            let severity: Severity?
            let requirement: String?
            let reason: String?
            let warnings: [TestResult.Warning]?
        }

        let submission: String
        /// Nil if the sheet has no score, like the other totals.
        let points: Int?
        let maxPoints: Int?
        let seeds: Int
        let profile: String
        let kit: KitVersion?
        /// The points of each part, after the safety cap.
        let parts: [String: Int]?
        let caps: [String]
        let mitPoints, mitMaxPoints: Int?
        let complete: Bool
        let status: String
        let refused: [String]?
        let buildErrors: [String]?
        let notes: [String]
        let tests: [Test]
        /// Each student's adjustments and result; nil if there are neither adjustments nor late hours.
        let adjusted: [Outcome]?
    }

    static func render(_ sheet: ScoreSheet) throws -> Data {
        var refused: [String]? = nil
        var errors: [String]? = nil
        switch sheet.obstacle {
        case .refused(let reasons): refused = reasons
        case .doesNotBuild(let sentence, let lines): errors = [sentence] + lines
        case .notJudged, nil: break
        }
        let tests = sheet.lines.map { line in
            Sheet.Test(
                name: line.test.name, part: line.test.part, points: line.points, maxPoints: line.test.points,
                passed: line.isPassed, outcome: line.outcome.name, cause: line.outcome.cause,
                seedsPassed: line.verdict?.passes, seeds: line.verdict?.seeds,
                failedSeed: line.verdict?.seed, kind: line.verdict?.failure?.kind,
                severity: line.verdict?.failure?.severity,
                requirement: line.verdict?.failure?.requirement, reason: sheet.reason(for: line),
                warnings: line.verdict?.warnings)
        }
        let totals: Totals? = sheet.hasScore ? sheet.totals : nil
        let failure: [String] = sheet.hasScore ? [] : [sheet.headline] + (sheet.obstacle?.sentences ?? [])
        return try encode(
            Sheet(
                submission: sheet.name, points: totals?.total.earned, maxPoints: totals?.total.worth,
                seeds: sheet.seeds,
                profile: sheet.profileLabel, kit: sheet.kit,
                parts: totals.map { Dictionary(uniqueKeysWithValues: $0.parts.map { ($0.name, $0.earned) }) },
                caps: totals?.caps ?? [], mitPoints: totals?.mit?.earned, mitMaxPoints: totals?.mit?.worth,
                complete: sheet.isComplete, status: sheet.status.rawValue, refused: refused, buildErrors: errors,
                notes: failure + sheet.exclusionLines + (sheet.intakeNotes ?? []) + sheet.notes,
                tests: tests,
                adjusted: sheet.adjustedResult == nil && sheet.lateHoursLines.isEmpty ? nil : sheet.outcomes))
    }

    /// With sorted keys, so that equal values give equal bytes.
    package static func encode(_ value: some Encodable) throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return try encoder.encode(value) + Data("\n".utf8)
    }
}
