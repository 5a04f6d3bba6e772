import Foundation
import KitSupport
import RunRecord

/// The file that `LAB_RESULTS` names. Each run appends one `ResultLine`.
package enum ResultsFile {
    /// Checks that the file can be written, before the first test runs.
    /// - Throws: `Problem` if it cannot.
    package static func prepare(_ path: String?) throws {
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
    package static func append(_ verdict: RunVerdict, test: String, points: Int, to path: String) throws {
        try append(line(for: verdict, test: test, points: points), to: path)
    }

    /// Appends a line about a violation in a run that has no result yet. Only `labs grade` gets such lines.
    package static func announce(_ violation: Finding, test: String, seed: UInt64, to path: String) throws {
        struct Announcement: Encodable {
            let test: String
            let seed: UInt64
            let violation: ResultLine.Failure
        }
        let line: Announcement = Announcement(test: test, seed: seed, violation: ResultLine.Failure(violation))
        try append(json: line, to: path)
    }

    package static func append(json line: some Encodable, to path: String) throws {
        try append(JSONEncoder().encode(line) + Data("\n".utf8), to: path)
    }

    /// Appends a line in a single write.
    private static func append(_ text: Data, to path: String) throws {
        let descriptor = open(path, O_WRONLY | O_APPEND | O_CREAT, 0o644)
        guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        try FileHandle(fileDescriptor: descriptor, closeOnDealloc: true).write(contentsOf: text)
    }

    /// One result as a line of JSON, with its newline.
    package static func line(for verdict: RunVerdict, test: String, points: Int) throws -> Data {
        var failure: ResultLine.Failure? = verdict.finding.map(ResultLine.Failure.init)
        failure?.afterwards = verdict.restOfTest?.sentence
        failure?.keepsPoints = verdict.restOfTest?.keepsPoints
        failure?.cause = verdict.restOfTest?.finding?.citation
        failure?.harm = verdict.harm?.rawValue
        let needsProof: Bool = verdict.earnsPoints || !verdict.isJudged
        var line: ResultLine = ResultLine(
            figuresOf: verdict, test: test, points: points, failure: failure,
            proof: needsProof ? LabEnvironment.current.order?.proof(of: test, seed: verdict.seed) : nil)
        line.warnings = verdict.warnings.isEmpty ? nil : verdict.warnings.map(ResultLine.Failure.init)
        line.profile = LabEnvironment.current.profile.rawValue
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try encoder.encode(line) + Data("\n".utf8)
    }
}

extension ResultLine {
    init(figuresOf verdict: RunVerdict, test: String, points: Int, failure: Failure? = nil, proof: String? = nil) {
        self.init(
            test: test, seed: verdict.seed, passed: verdict.failure == nil, points: points,
            virtualSeconds: verdict.statistics.virtualSeconds, servers: verdict.statistics.servers,
            rpcs: verdict.statistics.rpcs, bytes: verdict.statistics.bytes,
            commits: verdict.statistics.commits, digest: verdict.digest,
            wallMilliseconds: verdict.statistics.wallMilliseconds,
            failure: failure, proof: proof)
        marks = verdict.marks.isEmpty ? nil : verdict.marks
        missingWork = verdict.missingWork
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
