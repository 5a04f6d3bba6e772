import Foundation

/// Says that a worker has begun a run, is still busy with it, or has finished it.
struct WorkerMessage: Codable {
    let run: RunNumber
    /// See `Progress`.
    var situation: String?
    /// Nil until the run has ended.
    var verdict: RunVerdict?
    /// Nil unless the run has failed.
    var evidence: RunEvidence?

    var result: RunResult? { verdict.map { RunResult($0, evidence) } }

    /// It starts a new line, because lab code may have written an unterminated one.
    func encoded() throws -> Data { try Data("\n".utf8) + JSONEncoder().encode(self) + Data("\n".utf8) }
}
