import Foundation
import KitSupport
import RunRecord

/// The file that `LAB_RESULTS` names. Each run appends one `ResultLine`.
enum ResultsFile {
    /// Checks that the file can be written, before the first test runs.
    /// - Throws: `Problem` if it cannot.
    static func prepare(_ path: String?) throws {
        guard let path else { return }
        let file = fopen(path, "a")
        guard let file else {
            throw Problem(
                """
                LAB_RESULTS=\(path) can't be written (\(String(cString: strerror(errno)))): name a file in an \
                existing, writable directory.
                """)
        }
        fclose(file)
    }

    /// Appends one result in a single write, because parallel test processes may share the file.
    package static func append(_ result: RunResult, test: String, points: Int, to path: String) throws {
        try append(line(for: result, test: test, points: points), to: path)
    }

    /// Appends a line about a violation in a run that has no result yet. Only `labs grade` gets such lines.
    static func announce(_ violation: Finding, test: String, seed: UInt64, to path: String) throws {
        struct Announcement: Encodable {
            let test: String
            let seed: UInt64
            let violation: ResultLine.Failure
        }
        let line: Announcement = Announcement(test: test, seed: seed, violation: ResultLine.Failure(violation))
        try append(JSONEncoder().encode(line) + Data("\n".utf8), to: path)
    }

    /// Appends a line in a single write.
    static func append(_ text: Data, to path: String) throws {
        let descriptor = open(path, O_WRONLY | O_APPEND | O_CREAT, 0o644)
        guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        try FileHandle(fileDescriptor: descriptor, closeOnDealloc: true).write(contentsOf: text)
    }

    /// One result as a line of JSON, with its newline.
    package static func line(for result: RunResult, test: String, points: Int) throws -> Data {
        var failure: ResultLine.Failure? = result.finding.map(ResultLine.Failure.init)
        failure?.afterwards = result.restOfTest?.sentence
        failure?.keepsPoints = result.restOfTest?.keepsPoints
        failure?.cause = result.restOfTest?.finding?.citation
        failure?.harm = result.harm?.rawValue
        var line: ResultLine = ResultLine(
            figuresOf: result, test: test, points: points, failure: failure,
            proof: result.earnsPoints ? LabEnvironment.current.order?.proof(of: test, seed: result.seed) : nil)
        line.warnings = result.warnings.isEmpty ? nil : result.warnings.map(ResultLine.Failure.init)
        line.profile = LabEnvironment.current.profile.label
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try encoder.encode(line) + Data("\n".utf8)
    }
}

extension ResultLine {
    init(figuresOf result: RunResult, test: String, points: Int, failure: Failure? = nil, proof: String? = nil) {
        self.init(
            test: test, seed: result.seed, passed: result.failure == nil, points: points,
            virtualSeconds: result.virtualSeconds, servers: result.servers, rpcs: result.rpcs, bytes: result.bytes,
            commits: result.commits, digest: result.digest, wallMilliseconds: result.wallMilliseconds,
            failure: failure, proof: proof)
        marks = result.marks.isEmpty ? nil : result.marks
        missingWork = result.missingWork
    }
}

extension ResultLine.Failure {
    init(_ finding: Finding) {
        let failure = finding.failure
        self.init(
            kind: failure.kind.rawValue, nodes: failure.nodes, term: failure.term, index: failure.index,
            virtualTime: failure.virtualTime, section: failure.section, message: failure.message,
            question: failure.question)
        severity = finding.citation.severity
        requirement = finding.citation.requirement
        requirementText = finding.citation.sentence
    }
}
