import Serializability
import XCTest

final class AnomalyTests: XCTestCase {
    /// `x+1` appends and `x=1,2` reads. `aborted` and `unknown` are outcomes. All transactions overlap, unless `@5`
    /// gives a time.
    private func history(_ texts: [String]) -> [RecordedTransaction] {
        texts.enumerated().map { index, text in
            let words = text.split(separator: " ")
            let time = words.first { $0.hasPrefix("@") }.flatMap { Int($0.dropFirst()) }
            let operations = words.compactMap { word -> RecordedTransaction.Operation? in
                let parts = word.split { "+=,".contains($0) }.map(String.init)
                if word.contains("+") { return .append(key: parts[0], value: parts[1]) }
                return word.contains("=") ? .read(key: parts[0], list: Array(parts.dropFirst())) : nil
            }
            return RecordedTransaction(
                name: "T\(index + 1)", operations: operations,
                outcome: words.contains("aborted") ? .aborted : words.contains("unknown") ? .unknown : .committed,
                start: time ?? .min, end: time ?? .max)
        }
    }

    private func anomaly(_ level: IsolationLevel, _ texts: String...) throws -> Anomaly {
        try XCTUnwrap(findAnomaly(in: history(texts), at: level))
    }

    func testEachAnomalyIsReportedOnlyAtLevelsThatForbidIt() throws {
        let examples: [(Anomaly.Kind, [String], String)] = [
            (.garbageRead, ["x=1"], "no transaction appended 1"),
            (.duplicateAppend, ["x+1", "x=1,1"], "T1 appended it only once"),
            (.abortedRead, ["x+1 aborted", "x+2", "x=1,2"], "T1, which appended 1, aborted"),
            (.intermediateRead, ["x+1 x+2", "x=1"], "T2 saw only part"),
            (.internalInconsistency, ["x+1 x="], "does not end with its own append"),
            (.internalInconsistency, ["x=1 x+1"], "only after that read"),
            (.incompatibleOrder, ["x+1", "x+2", "x=1,2", "x=2"], "element 1 is 1 in the first and 2 in the second"),
            (.incompatibleOrder, ["x+1 x+2", "x=2,1"], "does not have 1 before 2"),
            (.writeCycle, ["x+1 y+1", "x+2 y+2", "x=1,2 y=2,1"], "T3 read key y as [2, 1], with 2 before 1"),
            (.writeCycle, ["x+1 x+3", "x+2", "x=1,2"], "with 2 but not yet 3"),
            (.circularInformationFlow, ["x+1 y=2", "y+2 x=1"], "T1 appended 1 to key x, and T2 read key x as [1]"),
            (.lostUpdate, ["x= x+1", "x= x+2"], "Both read the same list"),
            (.lostUpdate, ["x= x+1", "x+2", "x=2,1"], "without the 2 that T2 appended"),
            (.nonRepeatableRead, ["x= x=1", "x+1"], "T1 must come before itself"),
            (.readSkew, ["x= y=1", "x+1 y+1 unknown"], "T2 was not reported, but it must have committed"),
            (.longFork, ["x+1", "y+1", "x=1 y=", "x= y=1"], "two read-write steps in a row"),
            (.writeSkew, ["x= y+1", "y= x+1"], "T1 read key x as [], without the 1 that T2 appended"),
            (.readOnlyAnomaly, ["x= y= x+1", "y+1", "x= y=1"], "T3 must come before T1"),
            (.staleRead, ["x+1 @1", "x= @2"], "T1 ended before T2 began"),
            (.realTimeCycle, ["x=1 @1", "x+1 @2"], "T1 ended before T2 began"),
        ]
        for (kind, texts, words) in examples {
            let weaker = IsolationLevel.allCases.prefix { $0 != kind.forbiddenFrom }
            for level in IsolationLevel.allCases {
                let anomaly = try findAnomaly(in: history(texts), at: level)
                XCTAssertEqual(anomaly?.kind, weaker.contains(level) ? nil : kind, "\(texts) \(level)")
                if let anomaly { XCTAssert(anomaly.explanation.contains(words), anomaly.explanation) }
            }
        }
    }

    func testUnknownOutcomesAndTiedTimesCauseNoFalseAnomaly() throws {
        let examples = [
            [], [""], ["x+1 unknown @1", "x= @2", "x=1 @3"], ["x= x+1 unknown", "x= x+2"],
            ["x=9 aborted", "x=9 unknown"],
            ["x+1 @1", "x= @1"], ["x= x= x+1 x=1 x+2", "x+3"],
        ]
        for texts in examples { XCTAssertNil(try findAnomaly(in: history(texts), at: .strictSerializable), "\(texts)") }
    }

    func testWriteSkewIsExplainedAndDrawn() throws {
        let found = try anomaly(.serializable, "z+1", "x= y+1", "y= x+2")
        XCTAssertEqual(found.transactions, [1, 2])
        XCTAssertEqual(
            found.explanation + "\n" + found.drawing,
            """
            T2 must come before T3: T2 read key x as [], without the 2 that T3 appended.
            T3 must come before T2: T3 read key y as [], without the 1 that T2 appended.
            So T2 must come before itself, which is impossible.
            +-> T2: read(x) → []; append(y, 1)
            |    | read-write on key x
            |    v
            |   T3: read(y) → []; append(x, 2)
            |    | read-write on key y
            +----+
            """)
    }

    func testTheShortestCycleIsShown() throws {
        XCTAssertEqual(
            try anomaly(.serializable, "a= b+1", "b= c+1", "c= a+1", "x= y+1", "y= x+1").transactions, [3, 4])
        let stale = try anomaly(.strictSerializable, "x+1", "x+2", "x+3 @1", "y+1 @2", "x= @3", "x=1,2,3")
        XCTAssertEqual(stale.transactions, [2, 4])
    }

    func testAWriteConflictIsProvedForBothOrders() throws {
        let texts = ["x= y+1 z+1", "y= x+2 z+2"]
        let found = try XCTUnwrap(findAnomaly(in: history(texts), at: .snapshotIsolation))
        XCTAssertEqual(found.kind, .writeConflict)
        XCTAssert(found.explanation.contains("if T1 appended 1 to key z before T2 appended 2"), found.explanation)
        XCTAssert(found.explanation.contains("if T2 appended 2 to key z before T1 appended 1"), found.explanation)
        XCTAssertThrowsError(try findAnomaly(in: history(texts), at: .snapshotIsolation, budget: 1)) {
            XCTAssertEqual($0 as? IsolationCheckError, .undecided)
        }
    }

    func testLongListIsAbridgedInExplanation() throws {
        let values = (1...50).map(String.init)
        let texts = values.map { "x+\($0)" + ($0 == "20" ? " aborted" : "") } + ["x=" + values.joined(separator: ",")]
        let found = try XCTUnwrap(findAnomaly(in: history(texts), at: .readCommitted))
        XCTAssert(found.explanation.contains("[1, …, 20, …, 49, 50]"), found.explanation)
    }

    func testCycleThroughWholeHistoryIsFound() throws {
        let count = 2000
        let texts = (0..<count).map { "\($0)+1 \(($0 + 1) % count)=1" }
        XCTAssertEqual(try findAnomaly(in: history(texts), at: .readCommitted)?.transactions.count, count)
    }

    func testRepeatedAppendThrows() {
        XCTAssertThrowsError(try findAnomaly(in: history(["x+1 aborted", "y+1", "x+1"]), at: .readCommitted)) {
            XCTAssertEqual($0 as? IsolationCheckError, .repeatedAppend(key: "x", value: "1", first: 0, second: 2))
        }
    }
}
