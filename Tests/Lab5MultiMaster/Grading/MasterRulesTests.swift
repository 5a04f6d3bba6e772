import Harness
import LabKit
import XCTest

@testable import Lab5MultiMasterGrading

/// Tests that each invariant of Lab 5B detects its violation.
final class MasterRulesTests: XCTestCase {
    private let a1 = Slot(column: 0, number: 1)
    private let b1 = Slot(column: 1, number: 1)

    private func write(_ number: Int) -> Write {
        Write(id: RequestID(client: 1, sequence: number), key: "x", value: "\(number)", isAppend: true)
    }

    private func value(_ number: Int?, _ a: Int, _ b: Int, _ c: Int = 0) -> SlotValue {
        var frontier = Frontier()
        for (column, number) in [a, b, c].enumerated() { frontier[column] = number }
        return SlotValue(write: number.map(write), dependencies: frontier)
    }

    private func request(
        _ slot: Slot, _ value: SlotValue, _ number: Int = 1, by proposer: Int = 0, voted: Ballot = .zero
    ) -> AcceptSlot {
        AcceptSlot(slot: slot, ballot: Ballot(number: number, proposer: proposer + 1), value: value, voted: voted)
    }

    private func expect(
        _ kind: LabFailure.Kind?, file: StaticString = #filePath, line: UInt = #line,
        _ body: (inout MasterRules) throws(LabFailure) -> Void
    ) {
        var rules = MasterRules()
        do throws(LabFailure) {
            try body(&rules)
            XCTAssertEqual(rules.takeSlips().first?.kind, kind, file: file, line: line)
        } catch {
            XCTAssertEqual(error.kind, kind, error.message, file: file, line: line)
        }
    }

    /// Decides a slot correctly: the proposer sends the request, receives the vote, and announces the decision.
    private func decide(
        _ request: AcceptSlot, by replica: Int, _ rules: inout MasterRules
    ) throws(LabFailure) {
        let proposer = request.ballot.proposer - 1
        let value = request.value
        try rules.replica(proposer, didAsk: replica, request)
        try rules.replica(replica, didAnswer: request, .accepted(value))
        rules.answer(.accepted(value), to: request, didArriveFrom: replica)
        try rules.replica(proposer, treatsAsDecided: value, at: request.slot)
    }

    func testSlotsAndDependenciesThatCannotExistAreMisuses() {
        for column in [.min, -1, 3, .max] {
            expect(.misuse) { (rules) throws(LabFailure) in
                try decide(request(Slot(column: column, number: 1), value(1, 1, 0)), by: 1, &rules)
            }
            expect(.misuse) { (rules) throws(LabFailure) in
                rules.checks = .harmOnly
                try rules.replica(0, didApply: Slot(column: column, number: 1), nil)
            }
        }
        for (number, kind) in [(.min, LabFailure.Kind.misuse), (-1, nil), (99, nil), (Int.max, .misuse)] {
            expect(kind) { (rules) throws(LabFailure) in try decide(request(a1, value(1, 1, number)), by: 1, &rules) }
            expect(number == .max ? .misuse : nil) { (rules) throws(LabFailure) in
                try decide(request(Slot(column: 0, number: number), value(1, 1, 0)), by: 1, &rules)
            }
        }
    }

    func testASlotIsDecidedOnce() {
        let first = request(a1, value(1, 1, 0))
        expect(nil) { (rules) throws(LabFailure) in
            try decide(first, by: 1, &rules)
            try rules.replica(2, treatsAsDecided: first.value, at: a1)
        }
        // A different value is announced, or is accepted in a larger ballot before or after the decision.
        expect(.slotDecidedTwice) { (rules) throws(LabFailure) in
            try decide(first, by: 1, &rules)
            try rules.replica(2, treatsAsDecided: value(1, 1, 1), at: a1)
        }
        let second = request(a1, value(nil, 1, 0), 2, by: 2)
        expect(.slotDecidedTwice) { (rules) throws(LabFailure) in
            try decide(first, by: 1, &rules)
            try rules.replica(1, didAnswer: second, .accepted(second.value))
        }
        expect(.slotDecidedTwice) { (rules) throws(LabFailure) in
            try rules.replica(0, didAnswer: second, .accepted(second.value))
            try decide(first, by: 1, &rules)
        }
    }

    func testHarmOnlyModeDetectsConflictingPrematureDecisions() {
        expect(.slotDecidedTwice) { (rules) throws(LabFailure) in
            rules.checks = .harmOnly
            try rules.replica(0, treatsAsDecided: value(1, 1, 0), at: a1)
            try rules.replica(1, treatsAsDecided: value(2, 1, 0), at: a1)
        }
    }

    func testHarmOnlyModeKeepsPositionOfSlotAppliedBeforeDecision() {
        expect(nil) { (rules) throws(LabFailure) in
            rules.checks = .harmOnly
            try rules.replica(0, didApply: a1, write(1))
            try decide(request(a1, value(1, 1, 0)), by: 1, &rules)
            try decide(request(b1, value(2, 1, 1), by: 1), by: 0, &rules)
            try rules.replica(0, didApply: b1, write(2))
            try rules.replica(1, didApply: a1, write(1))
        }
    }

    func testDecisionWithOnlyOneVoteIsDetected() {
        let first = request(a1, value(1, 1, 0))
        // Neither the acceptor nor a proposer that has no reply yet can know of a decision.
        for replica in [0, 1] {
            expect(.notDecided) { (rules) throws(LabFailure) in
                try rules.replica(0, didAsk: 1, first)
                try rules.replica(1, didAnswer: first, .accepted(first.value))
                try rules.replica(replica, treatsAsDecided: first.value, at: a1)
            }
        }
        // The proposer decides the value that it sent instead of the value that was accepted.
        expect(.notDecided) { (rules) throws(LabFailure) in
            try rules.replica(0, didAsk: 1, first)
            try rules.replica(1, didAnswer: first, .accepted(value(1, 1, 1)))
            rules.answer(.accepted(value(1, 1, 1)), to: first, didArriveFrom: 1)
            try rules.replica(0, treatsAsDecided: first.value, at: a1)
        }
        expect(.notDecided) { (rules) throws(LabFailure) in try rules.replica(0, didApply: a1, write(1)) }
    }

    func testReusedOrMalformedBallotIsDetected() {
        let first = request(a1, value(1, 1, 0))
        expect(nil) { (rules) throws(LabFailure) in
            for again in [first, first, request(a1, value(1, 1, 1))] { try rules.replica(0, didAsk: 1, again) }
            try rules.replica(0, didAsk: 2, request(a1, value(1, 1, 0), 2))
        }
        expect(.ballotReused) { (rules) throws(LabFailure) in
            for receiver in [1, 2] { try rules.replica(0, didAsk: receiver, first) }
        }
        expect(.malformedBallot) { (rules) throws(LabFailure) in
            try rules.replica(1, didAsk: 2, first)
        }
        expect(.malformedBallot) { (rules) throws(LabFailure) in
            try rules.replica(0, didAsk: 1, request(a1, value(1, 1, 0), 0))
        }
    }

    func testSlotReusedForAnotherWriteIsDetected() {
        expect(.slotReused) { (rules) throws(LabFailure) in
            try rules.replica(0, didAsk: 1, request(a1, value(1, 1, 0)))
            try rules.replica(0, didAsk: 1, request(a1, value(2, 1, 0), 2))
        }
    }

    func testOneOfAnyTwoDecidedSlotsMustDependOnTheOther() {
        expect(.unrelatedSlots) { (rules) throws(LabFailure) in
            try decide(request(a1, value(1, 1, 0)), by: 1, &rules)
            try decide(request(b1, value(2, 0, 1), by: 1), by: 2, &rules)
        }
        for (a, b) in [(0, 1), (1, 0), (1, 1)] {
            expect(nil) { (rules) throws(LabFailure) in
                try decide(request(a1, value(1, 1, b)), by: 1, &rules)
                try decide(request(b1, value(2, a, 1), by: 1), by: 2, &rules)
            }
        }
    }

    func testPromisedAndAcceptedBallotsMustNotDecrease() {
        var before = SlotState()
        before.value = value(1, 1, 0)
        before.promised = Ballot(number: 3, proposer: 1)
        before.voted = Ballot(number: 2, proposer: 2)
        var forgot = before
        var revoted = before
        var unpromised = before
        forgot.promised = Ballot(number: 2, proposer: 2)
        revoted.voted = .zero
        unpromised.voted = Ballot(number: 4, proposer: 1)
        expect(nil) { (rules) throws(LabFailure) in
            try rules.look(at: 1, a1, before)
            try rules.look(at: 1, a1, unpromised)
        }
        for after in [forgot, revoted] {
            expect(.voteWentBack) { (rules) throws(LabFailure) in
                try rules.look(at: 1, a1, before)
                try rules.look(at: 1, a1, after)
            }
        }
        expect(.needlessRefusal) { (rules) throws(LabFailure) in
            try rules.replica(1, didAnswer: request(a1, value(1, 1, 0), 2), .refused(Ballot(number: 1, proposer: 2)))
        }
    }

    func testReportedPromisesAndVotesMustBeDurable() {
        var known = SlotState()
        known.value = value(1, 1, 0)
        known.promised = Ballot(number: 1, proposer: 1)
        var unpromised = known
        unpromised.promised = .zero
        for restored in [SlotState(), unpromised] {
            expect(.notDurable) { (rules) throws(LabFailure) in
                try rules.replica(0, didAsk: 1, request(a1, value(1, 1, 0)))
                try rules.checkDisk(of: 0, a1, restored, isTrial: true)
            }
        }
        // A saved promise is enough for the proposer, but the acceptor must also save its vote.
        for (replica, kind) in [(0, nil), (1, .notDurable)] as [(Int, LabFailure.Kind?)] {
            expect(kind) { (rules) throws(LabFailure) in
                let request = request(a1, value(1, 1, 0))
                try rules.replica(0, didAsk: 1, request)
                try rules.replica(1, didAnswer: request, .accepted(request.value))
                try rules.checkDisk(of: replica, a1, known, isTrial: false)
            }
        }
    }

    func testProposerMustPersistItsVoteBeforeAnnouncingDecision() {
        let first = request(a1, value(1, 1, 0))
        var known = SlotState()
        known.promised = first.ballot
        // Once the proposer announces the decision, its own vote for that value must be on disk.
        for (voted, written) in [
            (Ballot.zero, first.value), (first.ballot, first.value), (first.ballot, value(1, 1, 1)),
        ] {
            known.voted = voted
            known.value = written
            let isOnDisk = voted == first.ballot && written == first.value
            expect(isOnDisk ? nil : .notDurable) { (rules) throws(LabFailure) in
                try decide(first, by: 1, &rules)
                XCTAssertTrue(rules.replica(0, didAnnounce: a1))
                XCTAssertFalse(rules.replica(0, didAnnounce: a1))
                XCTAssertFalse(rules.replica(2, didAnnounce: a1))
                try rules.checkDisk(of: 0, a1, known, isTrial: true)
            }
        }
    }

    func testACrashMayUndoALearnedDecision() {
        expect(nil) { (rules) throws(LabFailure) in
            var learned = SlotState()
            learned.value = value(1, 1, 0)
            learned.isCommitted = true
            try decide(request(a1, value(1, 1, 0)), by: 1, &rules)
            try rules.look(at: 2, a1, learned)
            rules.replicaDidStart(2)
            try rules.look(at: 2, a1, SlotState())
        }
    }

    func testTheOtherVoterLearnsOfADecisionFromALaterRequest() {
        expect(nil) { (rules) throws(LabFailure) in
            let first = request(a1, value(1, 1, 0))
            try rules.replica(1, didAnswer: first, .accepted(first.value))
            rules.answer(.accepted(first.value), to: first, didArriveFrom: 1)
            try rules.replica(0, didAsk: 1, request(a1, first.value, 2, voted: first.ballot))
            try rules.replica(1, treatsAsDecided: first.value, at: a1)
        }
    }

    // MARK: - Accepted values

    func testVoteWithoutMatchingProposalIsDetected() {
        // R1 has accepted in ballot (3, 3), and has not yet answered the request in (4, 3).
        for (number, held, kind) in [
            (3, value(1, 1, 0), nil), (3, value(1, 1, 1), .wrongVote), (4, value(1, 1, 0), nil),
            (5, value(1, 1, 0), .wrongVote),
        ] as [(Int, SlotValue, LabFailure.Kind?)] {
            expect(kind) { (rules) throws(LabFailure) in
                try ask(SlotState(), value(1, 1, 0), accepts: value(1, 1, 0), &rules)
                rules.request(request(a1, value(1, 1, 0), 4, by: 2), didReach: 1)
                var state = SlotState()
                state.voted = Ballot(number: number, proposer: 3)
                state.value = held
                try rules.checkOrigin(of: state, of: 1, at: a1, seen: "now")
            }
        }
    }

    /// R1, whose state for a1 is `known`, is asked to accept `value` in ballot (3, 3), and accepts `answer`.
    private func ask(
        _ known: SlotState, _ value: SlotValue, voted: Ballot = .zero, accepts answer: SlotValue,
        _ rules: inout MasterRules
    ) throws(LabFailure) {
        let request = request(a1, value, 3, by: 2, voted: voted)
        rules.replica(1, isAskedAbout: a1, knowing: known)
        try rules.replica(1, didChoose: .accepted(answer), for: request)
    }

    func testReplicaMustAdoptVoteWithLargestBallot() {
        let own = value(1, 1, 0)
        let brought = value(1, 1, 1)
        var known = SlotState()
        known.value = own
        known.promised = Ballot(number: 2, proposer: 1)
        known.voted = Ballot(number: 2, proposer: 1)
        for (voted, right) in [(0, own), (1, own), (3, brought)] {
            for answer in [own, brought, value(1, 1, 2), value(nil, 1, 1)] {
                expect(answer == right ? nil : .wrongVote) { (rules) throws(LabFailure) in
                    try ask(known, brought, voted: Ballot(number: voted, proposer: voted), accepts: answer, &rules)
                }
            }
        }
        // The checker cannot know in which order a replica handles two concurrent requests.
        expect(nil) { (rules) throws(LabFailure) in
            rules.replica(1, isAskedAbout: a1, knowing: SlotState())
            for _ in 0..<2 { try ask(known, brought, accepts: brought, &rules) }
        }
    }

    func testFirstVoteMustKeepWriteAndMergeDependencies() {
        var known = SlotState()
        known.value = value(nil, 1, 1)
        for (answer, kind) in [
            (value(1, 1, 1, 1), nil), (value(nil, 1, 1, 1), .slotLeftEmpty), (value(1, 1, 0, 1), .wrongVote),
            (value(1, 1, 1), .wrongVote),
        ] as [(SlotValue, LabFailure.Kind?)] {
            expect(kind) { (rules) throws(LabFailure) in
                try ask(known, value(1, 1, 0, 1), accepts: answer, &rules)
            }
        }
    }

    func testProposerMustReportItsVoteUnchanged() {
        for brought in [value(1, 1, 0), value(1, 1, 1)] {
            expect(brought == value(1, 1, 0) ? nil : .wrongVote) { (rules) throws(LabFailure) in
                try ask(SlotState(), value(1, 1, 0), accepts: value(1, 1, 0), &rules)
                let voted = Ballot(number: 3, proposer: 3)
                try rules.replica(1, didAsk: 0, request(a1, brought, 4, by: 1, voted: voted))
            }
        }
    }

    // MARK: - Order

    func testReplicasMustApplySlotsInSameOrder() {
        for (second, words) in [(1, "but R0 applied a1"), (0, "but before a restart it applied a1")] {
            var order: AgreedOrder = AgreedOrder(replicas: 3)
            XCTAssertNoThrow(try order.replica(0, didApply: a1, nil))
            order.replicaWillStart(second)
            XCTAssertThrowsError(try order.replica(second, didApply: b1, nil)) { error in
                XCTAssertEqual((error as? LabFailure)?.kind, .ordersDiffer)
                XCTAssertEqual((error as? LabFailure)?.message.contains(words), true)
            }
        }
        expect(nil) { (rules) throws(LabFailure) in
            for replica in [0, 1, 0] {
                rules.order.replicaWillStart(replica)
                for slot in [a1, b1] { try rules.order.replica(replica, didApply: slot, nil) }
            }
        }
    }

    /// Of two mutually dependent slots, the one in the lower column must be applied first. The checker detects the
    /// wrong order without comparing replicas.
    func testMutuallyDependentSlotsMustApplyInColumnOrder() {
        for order in [[a1, b1], [b1, a1]] {
            expect(order[0] == a1 ? nil : .outOfTurn) { (rules) throws(LabFailure) in
                try decide(request(a1, value(1, 1, 1)), by: 1, &rules)
                try decide(request(b1, value(2, 1, 1), by: 1), by: 2, &rules)
                for slot in order { try rules.replica(0, didApply: slot, write(slot == a1 ? 1 : 2)) }
            }
        }
        // The report says whether the replica knew the decision that it overlooked.
        for isKnown in [false, true] {
            expect(nil) { (rules) throws(LabFailure) in
                try decide(request(a1, value(1, 1, 1)), by: 1, &rules)
                try decide(request(b1, value(2, 1, 1), by: 1), by: 2, &rules)
                for slot in isKnown ? [a1, b1] : [b1] {
                    var state: SlotState = SlotState()
                    state.value = rules.slots.value(at: slot)
                    state.isCommitted = true
                    try rules.look(at: 2, slot, state)
                }
                try rules.replica(2, didApply: b1, write(2))
                let slip: LabFailure? = rules.takeSlips().first
                XCTAssertEqual(slip?.message.contains("R2 did not know the decision of a1."), !isKnown)
                XCTAssertEqual(slip?.question?.contains("fewest columns"), isKnown)
            }
        }
        // A slot that depends on no other column comes first.
        expect(nil) { (rules) throws(LabFailure) in
            try decide(request(a1, value(1, 1, 1)), by: 1, &rules)
            try decide(request(b1, value(2, 0, 1), by: 1), by: 2, &rules)
            for slot in [b1, a1] { try rules.replica(0, didApply: slot, write(slot == a1 ? 1 : 2)) }
        }
    }

    func testDecidedWriteMustBeAppliedExactlyOnce() {
        expect(.doneTwice) { (rules) throws(LabFailure) in
            try rules.order.replica(0, didApply: a1, write(1))
            try rules.order.replica(0, didApply: b1, write(1))
        }
        for done in [nil, write(2)] {
            expect(.leftOut) { (rules) throws(LabFailure) in
                try decide(request(a1, value(1, 1, 0)), by: 1, &rules)
                try rules.replica(0, didApply: a1, done)
            }
        }
    }

    func testApplyOrderMustRespectRealTimeOrder() {
        for isFirst in [false, true] {
            expect(isFirst ? nil : .orderInverted) { (rules) throws(LabFailure) in
                rules.order.didBegin(write(1))
                rules.order.didReturn(write(1))
                rules.order.didBegin(write(2))
                if isFirst { try rules.order.replica(0, didApply: b1, write(1)) }
                try rules.order.replica(0, didApply: a1, write(2))
            }
        }
    }

    func testWriteMayReturnOnlyAfterItsSlotAndEarlierSlotsAreDecided() {
        let a2 = Slot(column: 0, number: 2)
        expect(.returnedTooEarly) { (rules) throws(LabFailure) in try rules.check(0, didReturn: write(2)) }
        expect(.returnedTooEarly) { (rules) throws(LabFailure) in
            try decide(request(a2, value(2, 2, 0)), by: 1, &rules)
            XCTAssertEqual(rules.unsure(about: write(2)), [a1, a2])
            try rules.check(0, didReturn: write(2))
        }
        expect(nil) { (rules) throws(LabFailure) in
            try decide(request(a2, value(2, 2, 0)), by: 1, &rules)
            try decide(request(a1, value(1, 1, 0)), by: 1, &rules)
            try rules.check(0, didReturn: write(2))
        }
        // Another replica tries to fill the slot first, and learns the write from the owner's reply.
        expect(nil) { (rules) throws(LabFailure) in
            let hole = request(a1, value(nil, 1, 0), by: 1)
            let answer = AcceptSlot.Reply.accepted(value(1, 1, 0))
            try rules.replica(1, didAsk: 0, hole)
            try rules.replica(0, didAnswer: hole, answer)
            rules.answer(answer, to: hole, didArriveFrom: 0)
            try rules.replica(1, treatsAsDecided: value(1, 1, 0), at: a1)
            try rules.check(0, didReturn: write(1))
        }
    }

    func testReadMustSeeCompletedAndPreviouslyReadWrites() {
        // A read misses a write that had returned. In the next case, it misses one that another read had seen.
        expect(.readTooEarly) { (rules) throws(LabFailure) in
            rules.order.didReturn(write(1))
            let goal = rules.reads.begin(rules.order)
            try rules.order.replica(0, didApply: a1, write(1))
            try rules.reads.replica(1, didReach: goal, rules.order)
        }
        expect(.readTooEarly) { (rules) throws(LabFailure) in
            try rules.order.replica(0, didApply: a1, write(1))
            try rules.reads.replica(0, didReach: rules.reads.begin(rules.order), rules.order)
            try rules.reads.replica(1, didReach: rules.reads.begin(rules.order), rules.order)
        }
        expect(nil) { (rules) throws(LabFailure) in
            // An empty slot changes no value, so a read may miss it even if an earlier read saw it.
            try rules.order.replica(0, didApply: a1, nil)
            try rules.reads.replica(0, didReach: rules.reads.begin(rules.order), rules.order)
            let goal = rules.reads.begin(rules.order)
            rules.order.didReturn(write(1))
            try rules.reads.replica(1, didReach: goal, rules.order)
        }
    }
}
