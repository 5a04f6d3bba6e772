import XCTest

@testable import Lab9TransactionsGrading

final class OrderSearchTests: XCTestCase {
    /// - Parameter history: each transaction's interval and calls. `x=1` is a put, and `x?1` a get.
    private func expect(
        snapshot: Bool, serializable: Bool, _ history: [(Int, Int?, String)], line: UInt = #line
    ) {
        let transactions: [OrderSearch.Transaction] = history.map { start, end, calls in
            let accesses: [Access] = calls.split(separator: " ").map {
                Access(isPut: $0.contains("="), key: String($0.prefix(1)), value: String($0.dropFirst(2)), time: .zero)
            }
            return OrderSearch.Transaction(start, start: start, end: end, accesses: accesses)
        }
        XCTAssertEqual(OrderSearch(transactions, isolation: .snapshot).verdict() == .explained, snapshot, line: line)
        let strict = OrderSearch(transactions, isolation: .strictSerializable)
        XCTAssertEqual(strict.verdict() == .explained, serializable, line: line)
        XCTAssertEqual(strict.verdict(budget: 0), .undecided, line: line)
    }

    func testEmptyPutReplacesTheValue() {
        expect(snapshot: true, serializable: true, [(0, 1, "x=1"), (2, 3, "x="), (4, 5, "x?")])
        expect(snapshot: false, serializable: false, [(0, 1, "x=1"), (2, 3, "x="), (4, 5, "x?1")])
    }

    func testBlindPutConflictsOnlyIfTheSnapshotIsProvablyOlder() {
        expect(snapshot: true, serializable: true, [(0, 3, "y=1"), (1, 2, "x=2 y=2"), (4, 5, "x?2 y?1")])
        expect(snapshot: false, serializable: false, [(0, 3, "x? y=1"), (1, 2, "x=2 y=2"), (4, 5, "x?2 y?1")])
    }

    func testWriteSkewViolatesOnlySerializability() {
        expect(snapshot: true, serializable: false, [(0, 2, "x? y=1"), (1, 3, "y? x=1")])
    }

    func testOlderSnapshotOfALaterReaderViolatesOnlySerializability() {
        expect(snapshot: true, serializable: false, [(0, 9, "x=1"), (1, 2, "x?1"), (3, 4, "x?")])
    }

    func testLaterPutDoesNotExplainARead() {
        expect(snapshot: false, serializable: false, [(0, 1, "x?1"), (2, 3, "x=1")])
    }

    func testUnknownTransactionTakesEffectAtomicallyOrNever() {
        expect(snapshot: true, serializable: true, [(0, nil, "z?9 x=1"), (1, 2, "x?")])
        expect(snapshot: true, serializable: true, [(0, nil, "x=1 y=1"), (1, 2, "x=2"), (3, 4, "x?1 y?1")])
        expect(snapshot: false, serializable: false, [(0, nil, "x=1 y=1"), (1, 2, "x?1 y?")])
    }
}
