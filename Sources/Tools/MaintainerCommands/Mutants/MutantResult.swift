import Foundation

struct MutantResult: Codable {
    struct Killer: Codable {
        let test: String
        let seed: UInt64
        /// The property that was violated.
        let property: String
    }

    var mutant: Mutant
    /// The test that killed the mutant, or nil if it survived.
    var killer: Killer?
    /// Whether any test runs the statement that the mutant changes.
    let isReached: Bool
    /// The number of seeds with which it was tested.
    let seeds: Int
}

/// The results on disk, which let an interrupted run continue. A result with an outdated fingerprint only helps to
/// choose which test runs first.
final class MutantResultStore {
    private struct Line: Codable {
        let fingerprint: String
        let verdict: MutantResult
    }

    private let handle: FileHandle
    private let fingerprint: String
    /// The latest result of each mutant, by its identity, because its number changes with the source.
    private var lines: [String: Line] = [:]

    init(file: String, fingerprint: String) throws {
        self.fingerprint = fingerprint
        let known = FileManager.default.contents(atPath: file)
        // An interruption may have cut off a line.
        for text in known?.split(separator: UInt8(ascii: "\n")) ?? [] {
            guard let line = try? JSONDecoder().decode(Line.self, from: text) else { continue }
            lines[line.verdict.mutant.identity] = line
        }
        if known == nil { try Data().write(to: URL(fileURLWithPath: file)) }
        handle = try FileHandle(forWritingTo: URL(fileURLWithPath: file))
        try handle.seekToEnd()
    }

    /// The test that killed each mutant, including in earlier runs.
    var kills: [(mutant: Mutant, test: String)] {
        lines.values.compactMap { line in line.verdict.killer.map { (line.verdict.mutant, $0.test) } }
    }

    /// Nil if there is no result with the current fingerprint.
    subscript(mutant: Mutant) -> MutantResult? {
        guard let line = lines[mutant.identity], line.fingerprint == fingerprint else { return nil }
        var verdict = line.verdict
        verdict.mutant = mutant
        return verdict
    }

    func append(_ verdict: MutantResult) throws {
        let line = Line(fingerprint: fingerprint, verdict: verdict)
        lines[verdict.mutant.identity] = line
        try handle.write(contentsOf: Data("\n".utf8) + JSONEncoder().encode(line))
    }
}
