import Foundation

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

/// A sample result for the tests of reports and results files.
func sampleResult(seed: UInt64 = 0x2a, failure: LabFailure? = nil, hints: [String] = [], events: [String] = [])
    -> RunResult
{
    RunResult(
        verdict: sampleVerdict(seed: seed, failure: failure),
        evidence: RunEvidence(
            seed: seed, options: "3 servers, reliable network, messages take 0.1 to 1.0 ms, no clock drift",
            omitsFaultsOfTest: true, names: ["S0", "S1", "S2"], hints: hints, paper: "the Raft paper", events: events))
}

func sampleVerdict(seed: UInt64 = 0x2a, failure: LabFailure? = nil) -> RunVerdict {
    RunVerdict(
        seed: seed, finding: failure.map(Judge.strict.cite), digest: "00000000000000ff",
        statistics: RunStatistics(
            virtualSeconds: 12.5, servers: 3, rpcs: 1200, bytes: 45_678, commits: 7, steps: 1, wallMilliseconds: 3.25))
}

// Failure kinds like those that a lab defines.

extension LabFailure.Kind {
    static let noLeader = Self(rawValue: "noLeader")
    static let votedTwice = Self(rawValue: "votedTwice", severity: .safety)
    static let applyMismatch = Self(rawValue: "applyMismatch", severity: .safety)
    static let tooSoon = Self(rawValue: "tooSoon", severity: .convention)
    static let wrongValue = Self(rawValue: "wrongValue")
}

extension Rubric {
    static let sample = Rubric(
        lab: "Lab9Sample", buildsOn: [.kit],
        requirements: [
            Requirement(
                "9A.1", "Somebody leads.", kinds: [.noLeader], isGeneral: true, tests: ["testPlain", "testOwn"]),
            Requirement("9A.2", "Nobody is early.", kinds: [.tooSoon], isGeneral: true, tests: ["testTimers"]),
            Requirement(
                "9A.3", "It is quick.", kinds: [.tooSlow], tests: ["testSpeed"], alsoIn: ["testPlain"], isMITs: true),
            Requirement("9A.10", "One vote a term.", kinds: [.votedTwice], isGeneral: true, tests: ["testNew"]),
        ], mitTests: ["testPlain"], )
}

extension Beginning {
    static let election = Beginning(
        part: "Lab 2A", fact: "no votes", place: "begin in run()", advice: "with a timer",
        file: "Lab2RaftGrading/A.swift")
    static let log = Beginning(part: "Lab 2B", fact: "no entries", place: "begin in start()", advice: "with an entry")
}

/// A failure with nodes, a term, an index and a time.
var sampleFailure: LabFailure {
    var failure = LabFailure(
        .applyMismatch, nodes: [0, 2], term: 4, index: 7,
        message: "S2 applied 'b' at index 7, where S0 had applied 'a'. How could that be?")
    failure.virtualTime = 3.25
    return failure
}

/// A unique temporary path. The caller removes the file.
func temporaryPath() -> String {
    FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString).jsonl").path
}

/// Parses a results file, and throws if a line is not a JSON object.
func lines(of path: String) throws -> [[String: Any]] {
    let text = try String(contentsOfFile: path, encoding: .utf8)
    return try text.split(separator: "\n").map { line in
        let object = try JSONSerialization.jsonObject(with: Data(line.utf8))
        guard let object = object as? [String: Any] else { throw CocoaError(.fileReadCorruptFile) }
        return object
    }
}

extension Summary {
    var text: String? { rendered?.lines.joined(separator: "\n") }
}
