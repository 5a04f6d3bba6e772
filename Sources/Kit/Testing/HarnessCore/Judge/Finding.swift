import Foundation
import RunRecord

/// A failure with the requirement that it breaks.
package struct Finding: Sendable {
    package var failure: LabFailure
    package var citation: Citation

    init(_ failure: LabFailure, _ citation: Citation) {
        self.failure = failure
        self.citation = citation
    }

    init(_ failure: LabFailure, breaking requirement: Requirement?, as severity: Severity? = nil) {
        self.init(
            failure,
            Citation(
                kind: failure.kind.rawValue, severity: severity ?? failure.severity, requirement: requirement?.number,
                sentence: requirement?.sentence))
    }

    /// Describes a secondary finding, such as a warning.
    package var summary: String {
        let number: String = citation.requirement.map { ", \($0)" } ?? ""
        let time: String = String(format: "%.3f", failure.virtualTime)
        return "\(failure.kind.rawValue) (\(failure.severity.rawValue)\(number)) at \(time) s: \(failure.message)"
    }
}

// Only a recorded run has `LabFailure.evidence`, and no such run is sent to another process.
extension Finding: Codable {
    private struct Fields: Codable {
        let line: ResultLine.Failure
        let citation: Citation
        let severity: Severity
        let isPrecursor, isOfRule: Bool
        let requirement, assertionFile: String?
        let assertionLine: Int?
        let since, lastEvent: UInt64?
        let picture: [String]
    }

    package func encode(to encoder: any Encoder) throws {
        try Fields(
            line: ResultLine.Failure(self), citation: citation, severity: failure.severity,
            isPrecursor: failure.kind.isPrecursor, isOfRule: failure.isOfRule, requirement: failure.requirement,
            assertionFile: failure.assertion?.file, assertionLine: failure.assertion?.line,
            since: failure.since?.nanoseconds, lastEvent: failure.lastEvent?.nanoseconds, picture: failure.picture
        ).encode(to: encoder)
    }

    package init(from decoder: any Decoder) throws {
        let fields: Fields = try Fields(from: decoder)
        let line: ResultLine.Failure = fields.line
        var failure: LabFailure = LabFailure(
            fields.isPrecursor ? .init(precursor: line.kind) : .init(rawValue: line.kind, severity: fields.severity),
            nodes: line.nodes, term: line.term, index: line.index,
            since: fields.since.map(VirtualTime.init(nanoseconds:)),
            section: line.section, message: line.message, question: line.question, picture: fields.picture)
        failure.virtualTime = line.virtualTime
        failure.isOfRule = fields.isOfRule
        failure.requirement = fields.requirement
        failure.lastEvent = fields.lastEvent.map(VirtualTime.init(nanoseconds:))
        failure.assertion = fields.assertionFile.map { SourceLine(file: $0, line: fields.assertionLine ?? 0) }
        self.init(failure, fields.citation)
    }
}

extension Citation {
    /// Whether code that is merely unfinished can fail like this. A crash or a safety violation is always a mistake.
    package var canBeExpected: Bool {
        severity != .safety && !LabFailure(.init(rawValue: kind), message: "").isMisbehaviour
    }
}
