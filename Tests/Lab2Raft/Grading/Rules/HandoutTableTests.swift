import Foundation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab2RaftGrading
@testable import Lab2RaftRules
@testable import SimulatedWorld

/// The hand-out's table of invariants agrees with the sources that the invariants declare.
final class HandoutTableTests: XCTestCase {
    /// An invariant's section in the paper, and its kinds of failure.
    private struct Row: Hashable, CustomStringConvertible {
        let paper: String
        let kinds: Set<String>

        var description: String { "\(paper) | \(kinds.sorted().joined(separator: ", "))" }
    }

    private func table() throws -> [Row] {
        var root = URL(fileURLWithPath: #filePath)
        for _ in 0..<5 { root.deleteLastPathComponent() }
        let text = try String(contentsOf: root.appendingPathComponent("Sources/Lab2Raft/HANDOUT.md"), encoding: .utf8)
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
        let head = try XCTUnwrap(lines.firstIndex(of: "| Invariant | Paper | Failure |"))
        return lines[(head + 2)...].prefix { $0.hasPrefix("|") }.map { line in
            let cells = line.split(separator: "|").map {
                $0.trimmingCharacters(in: .whitespaces).replacing("`", with: "")
            }
            return Row(paper: cells[1], kinds: Set(cells[2].components(separatedBy: ", ")))
        }
    }

    func testHandoutListsEveryInvariant() throws {
        let rows = try table()
        let sources = SafetyMonitor.sources.map {
            Row(paper: $0.paper, kinds: Set($0.kinds.map(\.rawValue)))
        }
        XCTAssertEqual(rows.count, sources.count)
        for source in sources where !rows.contains(source) { XCTFail("the hand-out has no row for \(source)") }
        for row in rows where !sources.contains(row) { XCTFail("no rule for the hand-out's row \(row)") }
    }

    func testEachFailureKindBelongsToOneInvariant() {
        let kinds = SafetyMonitor.sources.flatMap(\.kinds).map(\.rawValue)
        XCTAssertEqual(kinds.count, Set(kinds).count, "two rules find the same kind of failure: \(kinds.sorted())")
    }
}
