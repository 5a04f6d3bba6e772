import XCTest

@testable import Lab2Raft
@testable import LabKit

/// How a leader tracks when a majority last confirmed its leadership.
final class ConfirmationTests: XCTestCase {
    private let quorum = Quorum(majorityOf: 0..<5)

    private func time(_ milliseconds: UInt64) -> NodeClock.Instant {
        NodeClock.Instant(nanoseconds: milliseconds * 1_000_000)
    }

    private func last(_ confirmations: Confirmations, term: Int = 3) -> NodeClock.Instant? {
        confirmations.last(inTerm: term, by: quorum, with: 0, now: time(1000))
    }

    func testConfirmationNeedsRepliesFromAMajority() {
        var confirmations = Confirmations()
        XCTAssertNil(last(confirmations))
        confirmations.note(1, inTerm: 3, sentAt: time(30))
        XCTAssertNil(last(confirmations))
        confirmations.note(2, inTerm: 3, sentAt: time(10))
        XCTAssertEqual(last(confirmations), time(10))
        confirmations.note(3, inTerm: 3, sentAt: time(20))
        XCTAssertEqual(last(confirmations), time(20))
        // A late reply to an older request changes nothing.
        confirmations.note(1, inTerm: 3, sentAt: time(5))
        XCTAssertEqual(last(confirmations), time(20))
    }

    func testRepliesFromAnotherTermDoNotConfirm() {
        var confirmations = Confirmations()
        for peer in 1...4 { confirmations.note(peer, inTerm: 3, sentAt: time(10)) }
        XCTAssertNil(last(confirmations, term: 5))
        confirmations.note(1, inTerm: 5, sentAt: time(50))
        confirmations.note(2, inTerm: 3, sentAt: time(60))
        XCTAssertNil(last(confirmations, term: 5))
        XCTAssertNil(last(confirmations))
    }

    func testSingleServerIsAlwaysConfirmed() {
        let alone = Quorum(majorityOf: 0..<1)
        XCTAssertEqual(Confirmations().last(inTerm: 1, by: alone, with: 0, now: time(7)), time(7))
    }

    /// A get that arrives during a round of heartbeats needs the next round, which all such gets share.
    func testReadsWaitForTheNextRound() async {
        var reads = WaitingReads()
        let early = reads.add(inTerm: 1, at: time(10))
        XCTAssert(reads.needsRound)
        reads.roundWillBegin(at: time(10))
        let late = reads.add(inTerm: 1, at: time(11))
        XCTAssertFalse(reads.needsRound)
        reads.confirm(inTerm: 1, at: time(10))
        XCTAssert(reads.needsRound)
        reads.roundWillBegin(at: time(20))
        reads.giveUp()
        XCTAssert(reads.isEmpty)
        var confirmed = 0
        var givenUp = 0
        for await _ in early { confirmed += 1 }
        for await _ in late { givenUp += 1 }
        XCTAssertEqual([confirmed, givenUp], [1, 0])
    }
}
