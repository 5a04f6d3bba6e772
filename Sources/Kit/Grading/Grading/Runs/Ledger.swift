import GradePolicy
import Foundation

/// The results of one process, which is not trusted. The ledger draws a secret *proof* for each pair of a test and a
/// seed, and the graders return it only if that run passed. A pass counts only if it has its proof and is the pair's
/// only line. The same applies to a failed run that claims `keepsPoints`, or not to have been judged.
///
/// A safety violation needs no proof. Once it is reported, a repeated or missing line cannot erase it.
package struct Ledger: Sendable {
    package enum Entry: Equatable, Sendable {
        case passed(digest: String)
        case failed(Failure)
        /// The run has several result lines. At least one is forged, so none counts.
        case repeated
        /// The line claims a pass without a valid proof.
        case unproven
    }

    /// A failure, as the graders reported it.
    package struct Failure: Codable, Equatable, Sendable {
        package let kind: String
        package let message: String
        package let question: String?
        package let section: String?
        /// Nil in grades that were stored without one, and for a test that was not run.
        package var severity: Severity?
        /// The number and text of the violated requirement.
        package var requirement, requirementText: String?
        /// How the rest of the run went, if it continued after a violation that had done no harm yet, such as a
        /// forgotten vote.
        package var afterwards: String?
        package var keepsPoints: Bool?
        /// The kind of harm that followed such a violation.
        package var harm: String?
        /// The finding that cost the points, if it is not this one. Nil in older records.
        package var cause: Citation?

        package var citation: Citation {
            Citation(kind: kind, severity: severity ?? .liveness, requirement: requirement, sentence: requirementText)
        }

        /// Whether the test itself is at fault. If the solution may have thrown the error, `requirement` is set.
        package var isTestError: Bool { kind == "testError" && requirement == nil }

        /// False if the kit could not follow the run to its end.
        package var isJudged: Bool { !(cause ?? citation).isNotJudged }

        /// Whether the process ends after this failure, and runs no further seeds.
        var endedProcess: Bool { Citation.fatalKinds.contains(kind) }
    }

    private struct Line: Decodable {
        let test: String
        let seed: UInt64
        let passed: Bool
        let digest: String
        let proof: String?
        let failure: Failure?
        let warnings: [Failure]?
        let missingWork: String?
    }

    /// The graders write this as soon as they see a violation, before the run's result.
    private struct Announcement: Decodable {
        let test: String
        let seed: UInt64
        let violation: Failure
    }

    private struct Pair: Hashable {
        let test: String
        let seed: UInt64
    }

    /// Bounds what a forged line can add to a score sheet.
    private static let mostWarnings: Int = 20

    private let proofs: [Pair: String]
    private let seedCount: Int
    private var entries: [Pair: Entry] = [:]
    /// The first safety violation that was reported for each run.
    private var violations: [Pair: Failure] = [:]
    private var warnings: [Pair: [Citation]] = [:]
    private var missingWork: [Pair: String] = [:]
    private var counts: [String: Int] = [:]
    /// The number of lines that were malformed, or belonged to no requested run.
    package private(set) var unknown = 0

    /// Draws a proof for each test with each seed.
    package init(tests: [String], seeds: [UInt64]) {
        var proofs: [Pair: String] = [:]
        for test in tests {
            for seed in seeds { proofs[Pair(test: test, seed: seed)] = Self.secret() }
        }
        self.proofs = proofs
        seedCount = seeds.count
    }

    private static func secret() -> String {
        let number = UInt64.random(in: 0 ... .max)
        let digits = String(number, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }

    /// Encodes the process's input for descriptor 3: the seeds, and each test's proofs in the same order.
    package func order(tests: [String], seeds: [UInt64]) throws -> Data {
        struct Order: Encodable {
            let seeds: [UInt64]
            let proofs: [String: [String]]
        }
        let proofs = tests.map { test in (test, seeds.map { self.proofs[Pair(test: test, seed: $0)] ?? "" }) }
        return try JSONEncoder().encode(Order(seeds: seeds, proofs: Dictionary(uniqueKeysWithValues: proofs)))
    }

    /// Records a result line.
    /// - Parameter data: nil for a line that was too long.
    /// - Returns: the test's name, if this is the first line of a requested run.
    package mutating func accept(_ data: Data?) -> String? {
        guard let data, let line = try? JSONDecoder().decode(Line.self, from: data),
            let proof = proofs[Pair(test: line.test, seed: line.seed)]
        else {
            acceptAnnouncement(data)
            return nil
        }
        let pair = Pair(test: line.test, seed: line.seed)
        keep(line.failure, of: pair)
        guard entries[pair] == nil else {
            // A second result line is legitimate if an assertion fails after the scenario has passed. The run then
            // fails.
            if case .passed = entries[pair], let failure = line.failure, failure.kind == "assertionFailed" {
                entries[pair] = .failed(failure.capped)
            } else if case .failed(var precursor) = entries[pair], precursor.keepsPoints != nil {
                // The first result line reported a safety failure that may keep the test's points. A second line
                // forfeits them. Keep that failure instead of `.repeated`, so that the safety cap still applies.
                precursor.keepsPoints = false
                precursor.afterwards = line.failure?.capped.afterwards
                precursor.cause = line.failure?.isJudged == true ? line.failure?.capped.cause : nil
                entries[pair] = .failed(precursor)
            } else {
                entries[pair] = .repeated
            }
            return nil
        }
        var failure: Failure? = line.failure?.capped
        failure?.keepsPoints = line.failure?.keepsPoints.map { $0 && line.proof == proof }
        entries[pair] =
            if let failure, failure.isJudged || line.proof == proof {
                .failed(failure)
            } else if line.passed, line.proof == proof {
                .passed(digest: String(line.digest.prefix(16)))
            } else { .unproven }
        warnings[pair] = line.warnings?.prefix(Self.mostWarnings).map(\.capped.citation)
        missingWork[pair] = line.missingWork.map { String($0.prefix(200)).capped }
        counts[line.test, default: 0] += 1
        return line.test
    }

    private mutating func acceptAnnouncement(_ data: Data?) {
        guard let line = data.flatMap({ try? JSONDecoder().decode(Announcement.self, from: $0) }),
            proofs[Pair(test: line.test, seed: line.seed)] != nil
        else { return unknown += 1 }
        keep(line.violation, of: Pair(test: line.test, seed: line.seed))
    }

    private mutating func keep(_ failure: Failure?, of pair: Pair) {
        guard var violation = failure?.capped, violation.severity == .safety, violations[pair] == nil else { return }
        // That the rest of the run was not judged needs a proof.
        if violation.cause?.isNotJudged == true { violation.cause = nil }
        if violation.isJudged { violations[pair] = violation }
    }

    /// Nil if the run has no line.
    package func entry(_ test: String, _ seed: UInt64) -> Entry? {
        let pair: Pair = Pair(test: test, seed: seed)
        guard let violation = violations[pair] else { return entries[pair] }
        switch entries[pair] {
        // The graders finished the run, and their verdict stands. Some profiles tolerate a precursor.
        case .passed: return entries[pair]
        case .failed(let failure) where failure.severity == .safety || !failure.endedProcess: return entries[pair]
        case .repeated, .unproven: return .failed(violation)
        case .failed, nil: return .failed(violation.followedByCrash)
        }
    }

    /// The findings of a run that did not affect its verdict.
    package func warnings(_ test: String, _ seed: UInt64) -> [Citation] { warnings[Pair(test: test, seed: seed)] ?? [] }

    /// Says which work a run did not show, if its test is about that work.
    package func missingWork(_ test: String, _ seed: UInt64) -> String? { missingWork[Pair(test: test, seed: seed)] }

    /// The tests with at least one line.
    package var tests: Set<String> { Set(counts.keys).union(violations.keys.map(\.test)) }

    /// Whether all runs of a test have an entry.
    package func isComplete(_ test: String) -> Bool { counts[test] == seedCount }
}

extension Ledger.Failure {
    /// The same violation, in a run whose process then ended.
    fileprivate var followedByCrash: Ledger.Failure {
        Ledger.Failure(
            kind: "crashed", message: "\(message) After that (\(kind)), the process ended.".capped, question: question,
            section: section, severity: severity, requirement: requirement, requirementText: requirementText)
    }

    /// A copy with truncated fields and escaped text, because submitted code controls them. It omits `keepsPoints`,
    /// which needs a proof.
    fileprivate var capped: Ledger.Failure {
        Ledger.Failure(
            kind: String(kind.prefix(64)), message: message.capped, question: question?.capped,
            section: section.map { String($0.prefix(64)) }, severity: severity,
            requirement: requirement.map { String($0.prefix(16)) }, requirementText: requirementText?.capped,
            afterwards: afterwards?.capped, harm: afterwards == nil ? nil : harm.map { String($0.prefix(64)).capped },
            cause: cause.map {
                Citation(
                    kind: String($0.kind.prefix(64)).capped, severity: $0.severity,
                    requirement: $0.requirement.map { String($0.prefix(16)).capped }, sentence: $0.sentence?.capped)
            })
    }
}
