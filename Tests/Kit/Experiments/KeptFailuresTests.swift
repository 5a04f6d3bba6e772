import Experiments
import Foundation
import Simulation
import XCTest

final class KeptFailuresTests: XCTestCase {
    private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID())").path
    private let first = "Lab2ATests.A/testB"
    private let second = "Lab2ATests.A/testC"

    override func tearDown() { try? FileManager.default.removeItem(atPath: folder) }

    private func failure(_ rule: String) -> Outcome.Failure { .init(rule: rule, message: "it did") }

    func testShortestRunIsKeptPerTestAndFailureKind() throws {
        var kept = KeptFailures(in: folder)
        XCTAssertEqual(kept.runs.count, 0)
        try kept.keep(failure("twoLeaders"), of: first, seed: 7, steps: 300)
        try kept.keep(failure("twoLeaders"), of: first, seed: 8, steps: 200)
        try kept.keep(failure("twoLeaders"), of: first, seed: 9, steps: 400)
        try kept.keep(failure("twoLeaders"), of: second, seed: 9, steps: 400)
        try kept.keep(failure("noLeader"), of: first, seed: 10, steps: 900)
        XCTAssertEqual(
            kept.runs.map { "\($0.run.test) \($0.run.rule) \($0.run.seedNumber)" },
            ["\(first) noLeader 10", "\(first) twoLeaders 8", "\(second) twoLeaders 9"])
        XCTAssertEqual(kept.known[.init(test: first, rule: "twoLeaders")]?.seed, 8)
        XCTAssertNil(kept.runs[0].run.choices, "the seed alone makes the run")
    }

    /// The next soak replays the saved runs. A run that still fails is replaced only by a shorter one, and a run that
    /// now passes is replaced by any failure.
    func testSavedRunThatNowPassesIsReplaced() throws {
        var earlier = KeptFailures(in: folder)
        try earlier.keep(failure("twoLeaders"), of: first, seed: 7, steps: 300)
        try earlier.keep(failure("twoLeaders"), of: second, seed: 7, steps: 300)
        var kept = KeptFailures(in: folder)
        XCTAssert(kept.known.isEmpty)
        let (path, run) = try XCTUnwrap(kept.runs.first)
        kept.stillFails(run, at: path, failure("twoLeaders"), steps: 300)
        for test in [first, second] { try kept.keep(failure("twoLeaders"), of: test, seed: 99, steps: 500) }
        XCTAssertEqual(kept.runs.map(\.run.seedNumber), [7, 99])
    }

    func testUnrelatedFilesArePreserved() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        for name in ["notes.txt", "other.json"] {
            try Data("mine".utf8).write(to: URL(fileURLWithPath: "\(folder)/\(name)"))
        }
        var kept = KeptFailures(in: folder)
        try kept.keep(failure("twoLeaders"), of: first, seed: 7, steps: 300)
        XCTAssertEqual(kept.runs.count, 1)
        XCTAssertEqual(try FileManager.default.contentsOfDirectory(atPath: folder).count, 3)
    }
}
