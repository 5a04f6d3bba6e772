import LabKit
import XCTest

@testable import Lab5MultiMaster

/// Tests the reference's voting rules without a cluster.
final class VotingTests: XCTestCase {
    private let a1 = Slot(column: 0, number: 1)
    private let b1 = Slot(column: 1, number: 1)
    private let c1 = Slot(column: 2, number: 1)

    private func write(_ value: String) -> Write {
        Write(id: RequestID(client: 1, sequence: Int(value.utf8.first!)), key: "x", value: value, isAppend: true)
    }

    private func frontier(_ a: Int, _ b: Int, _ c: Int) -> Frontier {
        var frontier = Frontier()
        for (column, number) in [a, b, c].enumerated() { frontier[column] = number }
        return frontier
    }

    private func accepted(_ reply: AcceptSlot.Reply) throws -> SlotValue {
        let value: SlotValue? = if case .accepted(let value) = reply { value } else { nil }
        return try XCTUnwrap(value, "\(reply)")
    }

    func testTwoReplicasSufficeToDecideSlot() throws {
        var first = Voting(me: 0)
        var second = Voting(me: 1)
        XCTAssertEqual(second.propose(write("b")), b1)
        XCTAssertEqual(first.propose(write("a")), a1)
        let request = try XCTUnwrap(first.begin(a1))
        let value = try accepted(second.accept(request))
        // The second replica adds its own view to the dependencies.
        XCTAssertEqual(value, SlotValue(write: write("a"), dependencies: frontier(1, 1, 0)))
        XCTAssertFalse(second.columns[a1].isCommitted)
        XCTAssertTrue(first.finish(request, value))
        XCTAssertTrue(first.columns[a1].isCommitted)
        XCTAssertNil(first.begin(a1))
        XCTAssertFalse(first.finish(request, value))
    }

    func testValueWithLargerBallotIsPreserved() throws {
        var first = Voting(me: 0)
        var second = Voting(me: 1)
        var third = Voting(me: 2)
        _ = first.propose(write("a"))
        _ = third.propose(write("c"))
        let earlier = try accepted(second.accept(try XCTUnwrap(first.begin(a1))))
        let request = try XCTUnwrap(first.begin(a1))
        let later = try accepted(third.accept(request))
        XCTAssertNotEqual(earlier, later)
        XCTAssertTrue(first.finish(request, later))
        // The later value survives, whichever of the other two replicas finishes the slot.
        var asking = second
        var asked = third
        XCTAssertEqual(try accepted(asked.accept(try XCTUnwrap(asking.begin(a1)))), later)
        XCTAssertEqual(try accepted(second.accept(try XCTUnwrap(third.begin(a1)))), later)
    }

    func testReplyIsIgnoredAfterPromisingLargerBallot() throws {
        var first = Voting(me: 0)
        var second = Voting(me: 1)
        var third = Voting(me: 2)
        _ = first.propose(write("a"))
        let request = try XCTUnwrap(first.begin(a1))
        let value = try accepted(second.accept(request))
        _ = third.begin(a1)
        _ = first.accept(try XCTUnwrap(third.begin(a1)))
        XCTAssertFalse(first.finish(request, value))
    }

    func testWriteThatLosesItsSlotIsProposedAgain() {
        var voting = Voting(me: 0)
        _ = voting.propose(write("a"))
        voting.commit(a1, SlotValue(write: nil, dependencies: frontier(1, 0, 0)))
        let a2 = Slot(column: 0, number: 2)
        XCTAssertEqual(voting.columns[a2].value?.write, write("a"))
        XCTAssertEqual(voting.columns.open, [a2])
    }

    func testViewIncludesIndirectDependencies() {
        var columns = Columns()
        columns[b1].value = SlotValue(write: nil, dependencies: frontier(0, 1, 4))
        XCTAssertEqual(columns.view, frontier(0, 1, 4))
        XCTAssertEqual(columns.open.count, 5)
    }

    /// Three slots form a dependency cycle. The slot with the fewest dependencies is applied first, and ties go to the
    /// lowest column.
    func testDependencyCycleAppliesSlotWithFewestDependenciesFirst() {
        var columns = Columns()
        func decide(_ slot: Slot, _ dependencies: Frontier) {
            columns[slot].value = SlotValue(write: nil, dependencies: dependencies)
            columns[slot].isCommitted = true
        }
        var order = ApplyOrder()
        decide(a1, frontier(1, 1, 1))
        XCTAssertNil(order.next(in: columns))
        decide(b1, frontier(0, 1, 1))
        XCTAssertNil(order.next(in: columns))
        decide(c1, frontier(1, 0, 1))
        XCTAssertEqual([order.next(in: columns), order.next(in: columns), order.next(in: columns)], [b1, a1, c1])
        XCTAssertNil(order.next(in: columns))
    }
}
