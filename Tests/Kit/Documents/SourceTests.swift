import Foundation
import XCTest

/// Conventions for Swift files that the formatter does not check.
final class SourceTests: XCTestCase {
    private let longLine = "^.{121,}$"
    private let unmarkedKind: String = #"rawValue: "\w+",\s+severity: \.safety"#
    private let launch: String = #"\bProcess(?:\(\)|\.(?:init|run|launchedProcess)\b)|\.executableURL ="#
    private let labName = "(?i)raft|shard|paxos|curp"

    private func occurrences(of pattern: String, in files: [Document]) -> [String] {
        let pattern = Pattern(pattern)
        return files.flatMap { file in pattern.matches(in: file.text).map { "\(file.path): \($0[0])" } }
    }

    /// Finds the places where the kit or the command-line tool mentions a file in a lab's Bench folder.
    private func mentionsOfBenchmarks(in files: [Document]) -> [String] {
        let benchmark = Pattern(#"^Sources/Lab\w+/Bench/(\w+Bench)\.swift$"#)
        let names = files.flatMap { benchmark.matches(in: $0.path) }.map { $0[1] }
        guard !names.isEmpty else { return ["no lab has a benchmark in its Bench folder"] }
        let shared = files.filter { $0.isIn("Package.swift", "Sources/Kit/", "Sources/Tools/") }
        return occurrences(of: #"\b(?:\#(names.joined(separator: "|")))\b"#, in: shared)
    }

    private func unexplainedSafetyKinds(in files: [Document]) -> [String] {
        let kind = Pattern(#"((?: *///.*\n)*).*let (\w+).*Self\(\s*(?:harm|precursor): ""#)
        return files.filter { $0.text.contains("harm: ") || $0.text.contains("precursor: ") }.flatMap { file in
            kind.matches(in: file.text).filter { !$0[1].contains("Sound because") }.map { "\(file.path): \($0[2])" }
        }
    }

    /// The formatter cannot enforce this, because it does not wrap comments or literals.
    func testNoLineIsOver120Columns() {
        assertNone(occurrences(of: longLine, in: Document.all.filter(\.isSwift)))
    }

    func testHarnessSourceMentionsNoLab() {
        let harness = Document.all.filter {
            $0.isIn("Sources/Kit/Testing/Harness", "Sources/Kit/Simulator/SimulatedWorld/")
        }
        XCTAssertFalse(harness.isEmpty)
        assertNone(occurrences(of: labName, in: harness))
    }

    /// A launch that skips the lock of `Subprocess` can make another thread wait forever.
    func testOnlySubprocessStartsPrograms() {
        let files = Document.all.filter { $0.isSwift && $0.isIn("Sources/") && $0.text.contains("Process") }
        let launchers = files.filter { !occurrences(of: launch, in: [$0]).isEmpty }
        XCTAssertEqual(launchers.map(\.path), ["Sources/Kit/Testing/KitSupport/Subprocess.swift"])
    }

    func testSharedCodeMentionsNoLabBenchmark() {
        assertNone(mentionsOfBenchmarks(in: Document.all))
    }

    func testEverySafetyCheckDocumentsItsSoundness() {
        assertNone(unexplainedSafetyKinds(in: Document.all.filter { $0.isSwift && $0.isIn("Sources/") }))
    }

    func testEverySafetyFailureKindIsClassifiedAsHarmOrPrecursor() {
        assertNone(occurrences(of: unmarkedKind, in: Document.all.filter { $0.isSwift && $0.isIn("Sources/") }))
    }

    func testEachConventionViolationIsDetected() {
        let kinds = ["", "/// Sound because.\n"].map {
            Document("A.swift", "/// A.\n\($0)static let a = Self(\nprecursor: \"a\")")
        }
        let unmarked = Document("A.swift", "Self(\nrawValue: \"a\", severity: .safety)")
        XCTAssertEqual(occurrences(of: unmarkedKind, in: [unmarked]).count, 1)
        XCTAssertEqual(unexplainedSafetyKinds(in: kinds), ["A.swift: a"])
        let lines = [120, 121].map { Document("A.swift", String(repeating: "é", count: $0) + "\n") }
        XCTAssertEqual(occurrences(of: longLine, in: lines).count, 1)
        XCTAssertEqual(occurrences(of: labName, in: [Document("A.swift", "let peer: RaftPeer")]), ["A.swift: Raft"])
        let paths = ["Sources/Lab9Toy/Bench/ToyBench.swift", "Sources/Tools/BenchCommands/All.swift"]
        XCTAssertEqual(mentionsOfBenchmarks(in: paths.map { Document($0, "ToyBench()") }), ["\(paths[1]): ToyBench"])
    }
}
