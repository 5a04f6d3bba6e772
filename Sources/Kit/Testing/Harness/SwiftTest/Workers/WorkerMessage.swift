import Foundation
import RunRecord

/// Says that a worker has begun a run, or has finished it.
struct WorkerMessage: Codable {
    /// What the score, the results file and a failure's line need. A full report repeats the run.
    struct Result: Codable {
        fileprivate let line: ResultLine
        fileprivate let steps: Int
        fileprivate let beginning: Beginning?
        fileprivate let finding: Finding?
        fileprivate let restOfTest: RestOfTest?
        fileprivate let warnings: [Finding]

        init(_ result: RunResult, of test: String) {
            line = ResultLine(figuresOf: result, test: test, points: 0)
            steps = result.steps
            beginning = result.beginning
            finding = result.finding
            restOfTest = result.restOfTest
            warnings = result.warnings
        }
    }

    let run: RunNumber
    /// Nil if the run has only begun.
    var result: Result?

    /// It starts a new line, because lab code may have written an unterminated one.
    func encoded() throws -> Data { try Data("\n".utf8) + JSONEncoder().encode(self) + Data("\n".utf8) }
}

extension RunResult {
    init(_ result: WorkerMessage.Result) {
        let line: ResultLine = result.line
        self.init(
            seed: line.seed, failure: result.finding?.failure, virtualSeconds: line.virtualSeconds,
            servers: line.servers, rpcs: line.rpcs, bytes: line.bytes, commits: line.commits, digest: line.digest,
            steps: result.steps, wallMilliseconds: line.wallMilliseconds, options: "in a worker process",
            names: MachineNames(), hints: [], paper: "the lab's paper", beginning: result.beginning, events: [])
        citation = result.finding?.citation
        restOfTest = result.restOfTest
        warnings = result.warnings
        marks = line.marks ?? [:]
        missingWork = line.missingWork
        isFromWorker = true
    }
}

// The evidence of a finding is left out.
extension Finding: Codable {
    package func encode(to encoder: any Encoder) throws {
        var fields: any UnkeyedEncodingContainer = encoder.unkeyedContainer()
        try fields.encode(ResultLine.Failure(self))
        try fields.encode(failure.severity)
        try fields.encode(failure.kind.isPrecursor)
        try fields.encode(failure.assertion?.file ?? "")
        try fields.encode(failure.assertion?.line ?? 0)
        try fields.encode(citation)
    }

    package init(from decoder: any Decoder) throws {
        var fields: any UnkeyedDecodingContainer = try decoder.unkeyedContainer()
        let line: ResultLine.Failure = try fields.decode(ResultLine.Failure.self)
        let kind: LabFailure.Kind = LabFailure.Kind(rawValue: line.kind, severity: try fields.decode(Severity.self))
        var failure: LabFailure = LabFailure(
            try fields.decode(Bool.self) ? LabFailure.Kind(precursor: line.kind) : kind, nodes: line.nodes,
            term: line.term, index: line.index, section: line.section, message: line.message, question: line.question)
        failure.virtualTime = line.virtualTime
        let assertion: SourceLine = try SourceLine(file: fields.decode(String.self), line: fields.decode(Int.self))
        failure.assertion = assertion.file.isEmpty ? nil : assertion
        self.init(failure, try fields.decode(Citation.self))
    }
}
