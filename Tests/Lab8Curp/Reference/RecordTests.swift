import LabKit
import XCTest

@testable import Lab8Curp

/// Tests which commands a new leader recovers from any majority of the witnesses.
final class SuperquorumTests: XCTestCase {
    /// The sizes are from the CURP paper (NSDI '19, section B.2). Those for even clusters follow Xline.
    func testSuperquorumSizesMatchPaper() {
        let sizes = [1: 1, 2: 2, 3: 3, 4: 3, 5: 4, 6: 5, 7: 6, 9: 7]
        for (members, size) in sizes { XCTAssertEqual(Superquorum(members: members).size, size, "\(members)") }
    }

    /// Recovery selects a completed command and not a conflicting one, whichever majority replies.
    func testEveryMajorityRecoversOnlyTheCompletedCommand() {
        for members in 1...7 {
            let superquorum = Superquorum(members: members)
            let put = { (client: UInt64) in
                CurpCommand(
                    id: CommandID(client: client, sequence: 1), firstIncomplete: 1, key: "x",
                    operation: .put("\(client)"))
            }
            let view = View(term: 1, membership: 0)
            for sample in 0..<(1 << members) where sample.nonzeroBitCount > members / 2 {
                let answering = (0..<members).filter { sample >> $0 & 1 == 1 }
                let reports = answering.map { member in
                    // A superquorum has recorded the completed command, and the rest have the conflicting one.
                    (
                        member,
                        Collect.Reply(
                            view: view, members: Array(0..<members), commands: [put(member < superquorum.size ? 2 : 1)])
                    )
                }
                let found = Recovery.commands(in: Dictionary(uniqueKeysWithValues: reports))
                XCTAssertEqual(found.map(\.id.client), [2], "\(members) members, of which \(answering) answer")
            }
        }
    }

    /// A command that was recorded in an older view is either in the log already or was never completed.
    func testRecoveryIgnoresRecordsFromOlderViews() {
        let command = CurpCommand(
            id: CommandID(client: 1, sequence: 4), firstIncomplete: 4, key: "x", operation: .delete)
        func report(_ term: Int) -> Collect.Reply {
            Collect.Reply(view: View(term: term, membership: 0), members: [0, 1, 2], commands: [command])
        }
        XCTAssertEqual(Recovery.commands(in: [0: report(1), 1: report(2)]), [])
        let found = Recovery.commands(in: [0: report(2), 1: report(2)])
        XCTAssertEqual(found.map(\.id), [command.id])
        XCTAssertEqual(found.map(\.firstIncomplete), [1], "it says nothing about earlier commands any more")
    }
}

/// Tests the store's results and its duplicate detection.
final class StoreTests: XCTestCase {
    private func command(
        _ sequence: Int, _ operation: CurpCommand.Operation, firstIncomplete: Int = 1
    ) -> CurpCommand {
        CurpCommand(
            id: CommandID(client: 1, sequence: sequence), firstIncomplete: firstIncomplete, key: "x",
            operation: operation)
    }

    func testEachOperationReturnsExpectedResult() {
        var store = Store()
        XCTAssertEqual(store.execute(command(1, .put("a"))), "")
        XCTAssertEqual(store.execute(command(2, .append("b"))), "")
        XCTAssertEqual(store.execute(command(3, .get)), "ab")
        XCTAssertEqual(store.execute(command(4, .compareAndSwap(old: "a", new: "c"))), "ab")
        XCTAssertEqual(store.execute(command(5, .compareAndSwap(old: "ab", new: "c"))), "ab")
        XCTAssertEqual(store.values, ["x": "c"])
        XCTAssertEqual(store.result(of: command(6, .get)), "c")
        XCTAssertEqual(store.execute(command(6, .delete)), "")
        XCTAssertEqual(store.values, [:])
    }

    func testDuplicateIsSkippedAndAcknowledgedResultIsDiscarded() {
        var store = Store()
        let append = command(1, .append("a"))
        _ = store.execute(append)
        _ = store.execute(append)
        XCTAssertEqual(store.values, ["x": "a"])
        XCTAssertEqual(store.outcome(of: append.id), .executed(result: ""))
        _ = store.execute(command(2, .get, firstIncomplete: 2))
        XCTAssertEqual(store.outcome(of: append.id), .executed(result: nil))
        XCTAssertEqual(store.resultCount, 1)
        XCTAssertEqual(store.outcome(of: command(3, .get).id), .unknown)
    }
}
