import Foundation
import RunRecord

/// The file named by `LAB_RESULTS`: one `ResultLine` a line for every (test, seed), appended as runs end.
enum ResultsFile {
    /// Makes sure that the file can be written, before the first test runs.
    /// - Throws: `LabEnvironment.Problem` with one sentence if it can't.
    static func prepare(_ path: String?) throws {
        guard let path else { return }
        let file = fopen(path, "a")
        guard let file else {
            throw LabEnvironment.Problem(
                description: """
                    LAB_RESULTS=\(path) can't be written (\(String(cString: strerror(errno)))): name a file in a \
                    directory that exists and that you may write to.
                    """)
        }
        fclose(file)
    }

    /// Appends one result, in a single write at the end of the file: processes that test in parallel may share it.
    /// - Throws: what the file system says.
    package static func append(_ result: RunResult, test: String, points: Int, to path: String) throws {
        let text = try line(for: result, test: test, points: points)
        let descriptor = open(path, O_WRONLY | O_APPEND | O_CREAT, 0o644)
        guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
        try FileHandle(fileDescriptor: descriptor, closeOnDealloc: true).write(contentsOf: text)
    }

    /// One result as a line of JSON, with its line end.
    package static func line(for result: RunResult, test: String, points: Int) throws -> Data {
        let line = ResultLine(
            test: test, seed: result.seed, passed: result.failure == nil, points: points,
            virtualSeconds: result.virtualSeconds, servers: result.servers, rpcs: result.rpcs, bytes: result.bytes,
            commits: result.commits, digest: result.digest, wallMilliseconds: result.wallMilliseconds,
            failure: result.failure.map {
                ResultLine.Failure(
                    kind: $0.kind.rawValue, nodes: $0.nodes, term: $0.term, index: $0.index,
                    virtualTime: $0.virtualTime, section: $0.section, message: $0.message, question: $0.question)
            },
            proof: result.failure == nil
                ? LabEnvironment.current.order?.proof(of: test, seed: result.seed) : nil)
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try encoder.encode(line) + Data("\n".utf8)
    }
}
