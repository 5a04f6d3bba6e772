import Foundation
import Linearizability
import XCTest

/// Real histories with known verdicts. The tests are skipped unless the files are in `../shared`.
final class KnownVerdictTests: XCTestCase {
    private struct Known: Decodable {
        let model: String
        let linearizable: Bool
    }

    func testRealHistoriesGetExpectedVerdicts() throws {
        let folder = try shared("data")
        let verdicts = try Data(contentsOf: folder.appendingPathComponent("verdicts.json"))
        let known = try JSONDecoder().decode([String: Known].self, from: verdicts)
        XCTAssertGreaterThan(known.count, 0)
        for (name, expected) in known.sorted(by: { $0.key < $1.key }) {
            let text = try String(contentsOf: folder.appendingPathComponent(name), encoding: .utf8)
            switch try ParsedHistory(text: text).content {
            case .keyValue(let history): try check(history, KeyValueModel(), name, expected.linearizable)
            case .registers(let history, let model): try check(history, model, name, expected.linearizable)
            case .empty: XCTAssertTrue(expected.linearizable, name)
            default: XCTFail("\(name) is not a history of \(expected.model)")
            }
        }
    }

    func testKnossosHistoriesGetExpectedVerdicts() throws {
        for (name, expected) in [("good", true), ("bad", false)] {
            try expectVerdicts(in: try shared("data/knossos/\(name)")) { _ in expected }
        }
    }

    func testSmallHistoriesGetExpectedVerdicts() throws {
        try expectVerdicts(in: try shared("cases/histories")) { $0.contains("-ok.") }
    }

    func testRealMutexHistoriesGetExpectedVerdicts() throws {
        try expectVerdicts(in: try shared("data/mutex")) { !$0.contains("-bad.") }
    }

    private func expectVerdicts(in folder: URL, _ expected: (_ name: String) -> Bool) throws {
        let names = try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()
        XCTAssertGreaterThan(names.count, 0)
        for name in names {
            let bytes = Array(try Data(contentsOf: folder.appendingPathComponent(name)))
            let parsed = try ParsedHistory(bytes, options: ReadingOptions())
            XCTAssertEqual(try parsed.isLinearizable(), expected(name), name)
        }
    }

    private func shared(_ path: String) throws -> URL {
        var folder = URL(fileURLWithPath: #filePath).resolvingSymlinksInPath()
        for _ in 0..<5 { folder.deleteLastPathComponent() }
        folder.append(path: "shared/\(path)")
        guard FileManager.default.fileExists(atPath: folder.path) else { throw XCTSkip("needs ../shared") }
        return folder
    }

    private func check<Object: Model>(
        _ history: [ClientOperation<Object.Input, Object.Output>], _ model: Object, _ name: String,
        _ isLinearizable: Bool
    ) throws {
        switch try Linearizability.check(history, model) {
        case .linearizable(let orders):
            XCTAssertTrue(isLinearizable, name)
            for (partition, order) in orders {
                XCTAssertTrue(isWitness(order, of: history, partition: partition, model), name)
            }
        case .notLinearizable(let evidence):
            XCTAssertFalse(isLinearizable, name)
            XCTAssertTrue(evidence.isMinimal, name)
            try checkCore(of: evidence, history, model, name)
        case .undecided: XCTFail("\(name) is undecided")
        }
    }

    /// Checks that a core (a minimal counterexample) is not linearizable, but becomes so without any one of its
    /// operations. Each case is checked as a separate history, without the minimizer's shortcuts.
    private func checkCore<Object: Model>(
        of evidence: Evidence, _ history: [ClientOperation<Object.Input, Object.Output>], _ model: Object,
        _ name: String
    ) throws {
        func verdict(keeping kept: [Int]) throws -> Verdict {
            let places = history.indices.filter { place in
                model.partition(of: history[place].input) == evidence.partition
                    && (kept.contains(place) || !model.isReadOnly(history[place].input, history[place].output))
            }
            // A client can have only one open operation, so each operation gets its own client.
            let relaxed = places.enumerated().map { client, place in
                let entry = history[place]
                let isKept = kept.contains(place)
                return ClientOperation(
                    client: client, input: entry.input, output: isKept ? entry.output : nil, call: entry.call,
                    end: isKept ? entry.end : nil)
            }
            return try Linearizability.check(relaxed, model)
        }
        guard case .notLinearizable = try verdict(keeping: evidence.core) else { return XCTFail(name) }
        for left in evidence.core {
            guard case .linearizable = try verdict(keeping: evidence.core.filter { $0 != left }) else {
                return XCTFail("\(name) without \(left)")
            }
        }
    }
}
