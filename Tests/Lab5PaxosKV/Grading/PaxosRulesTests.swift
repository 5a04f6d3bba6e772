import Harness
import LabKit
import XCTest

@testable import Lab5PaxosKVGrading

/// Tests that each invariant of Paxos detects its violation.
final class PaxosRulesTests: XCTestCase {
    private let x = Instance(key: "x", version: 1)
    private let one = PaxosValue(id: RequestID(client: 1, sequence: 1), content: "1")
    private let two = PaxosValue(id: RequestID(client: 2, sequence: 1), content: "2")

    private func ballot(_ number: Int, _ proposer: Int = 1) -> Ballot { Ballot(number: number, proposer: proposer) }

    private func accept(_ value: PaxosValue, _ ballot: Ballot, at instance: Instance? = nil) -> Accept {
        Accept(instance: instance ?? x, ballot: ballot, value: value)
    }

    private func accepted(_ request: Accept, by acceptor: Int, promised: Ballot = .zero) -> Accepted {
        Accepted(request, from: acceptor, isGranted: promised <= request.ballot, promised: promised)
    }

    private func promise(_ ballot: Ballot, by acceptor: Int, vote: Vote? = nil, promised: Ballot = .zero) -> Promise {
        Promise(
            Prepare(instance: x, ballot: ballot), from: acceptor, isGranted: promised <= ballot, promised: promised,
            vote: vote)
    }

    private func expect(
        _ kind: LabFailure.Kind?, checks: SafetyChecks = .all, file: StaticString = #filePath, line: UInt = #line,
        _ body: (inout PaxosRules) throws(LabFailure) -> Void
    ) {
        var rules = PaxosRules(servers: 3, checks: checks)
        do throws(LabFailure) {
            try body(&rules)
            XCTAssertEqual(rules.takeSlips().first?.kind, kind, file: file, line: line)
        } catch {
            XCTAssertEqual(error.kind, kind, error.message, file: file, line: line)
        }
    }

    func testTwoChosenValuesAreDetected() {
        expect(.twoValuesChosen) { (rules) throws(LabFailure) in
            let first = accept(one, ballot(1))
            let second = accept(two, ballot(2))
            for acceptor in [0, 1] { try rules.acceptor(acceptor, didAnswer: first, accepted(first, by: acceptor)) }
            for acceptor in [1, 2] { try rules.acceptor(acceptor, didAnswer: second, accepted(second, by: acceptor)) }
        }
    }

    func testHarmOnlyModeDetectsTwoChosenValuesAfterBrokenPromise() {
        expect(.twoValuesChosen, checks: .harmOnly) { (rules) throws(LabFailure) in
            let first = accept(one, ballot(1))
            let second = accept(two, ballot(2))
            try rules.acceptor(1, didAnswer: Prepare(instance: x, ballot: ballot(2)), promise(ballot(2), by: 1))
            for acceptor in [1, 2] { try rules.acceptor(acceptor, didAnswer: second, accepted(second, by: acceptor)) }
            for acceptor in [0, 1] { try rules.acceptor(acceptor, didAnswer: first, accepted(first, by: acceptor)) }
        }
    }

    func testHarmOnlyModeAllowsSecondValueOfBallotToBeChosen() {
        expect(nil, checks: .harmOnly) { (rules) throws(LabFailure) in
            for value in [one, two] { try rules.machine(0, isServer: true, didAsk: accept(value, ballot(1))) }
            rules.request(accept(two, ballot(1)), didReach: 1)
            XCTAssertEqual(rules.possiblyChosen(of: "x") { _, _ in nil }.map(\.value), [two])
        }
    }

    /// Votes form a majority only within one ballot, even if they are for the same value.
    func testVotesInDifferentBallotsDoNotFormAMajority() {
        expect(nil) { (rules) throws(LabFailure) in
            let first = accept(one, ballot(1))
            let second = accept(one, ballot(2))
            try rules.acceptor(0, didAnswer: first, accepted(first, by: 0))
            try rules.acceptor(1, didAnswer: second, accepted(second, by: 1))
            XCTAssertNil(rules.chosen.value(at: x))
            try rules.acceptor(2, didAnswer: second, accepted(second, by: 2))
            XCTAssertEqual(rules.chosen.value(at: x), one)
        }
    }

    /// An acceptor that crashed before it replied to `Accept` reports that vote in a later promise.
    func testVoteReportedInPromiseCountsTowardsMajority() {
        expect(nil) { (rules) throws(LabFailure) in
            let request = accept(one, ballot(1))
            try rules.acceptor(0, didAnswer: request, accepted(request, by: 0))
            let vote = Vote(ballot: ballot(1), value: one)
            try rules.acceptor(
                1, didAnswer: Prepare(instance: x, ballot: ballot(2)),
                promise(ballot(2), by: 1, vote: vote, promised: ballot(1)))
            XCTAssertEqual(rules.chosen.value(at: x), one)
        }
    }

    func testWriteChosenInTwoInstancesIsDetected() {
        for other in [Instance(key: "x", version: 2), Instance(key: "y", version: 1)] {
            expect(.writtenTwice) { (rules) throws(LabFailure) in
                for instance in [x, other] {
                    let request = accept(one, ballot(1), at: instance)
                    for acceptor in [0, 1] {
                        try rules.acceptor(acceptor, didAnswer: request, accepted(request, by: acceptor))
                    }
                }
            }
        }
    }

    func testTwoValuesInOneBallotAreDetected() {
        expect(.twoValuesInOneBallot) { (rules) throws(LabFailure) in
            try rules.machine(5, isServer: false, didAsk: accept(one, ballot(1)))
            try rules.machine(5, isServer: false, didAsk: accept(two, ballot(1)))
        }
    }

    func testMalformedBallotIsDetected() {
        for wrong in [ballot(0), ballot(1, 0), ballot(1, 2)] {
            expect(.wrongBallot) { (rules) throws(LabFailure) in
                rules.server(0, didAsk: Prepare(instance: x, ballot: wrong))
            }
        }
        expect(nil) { (rules) throws(LabFailure) in
            rules.server(0, didAsk: Prepare(instance: x, ballot: .zero))
            rules.server(1, didAsk: Prepare(instance: x, ballot: ballot(7, 2)))
        }
    }

    /// A promise that reports no vote conflicts with a vote in a smaller ballot, whichever reply is sent first.
    func testBrokenPromiseIsDetectedInEitherReplyOrder() {
        let prepare = Prepare(instance: x, ballot: ballot(2))
        let request = accept(one, ballot(1))
        expect(.brokenPromise) { (rules) throws(LabFailure) in
            try rules.acceptor(0, didAnswer: prepare, promise(ballot(2), by: 0))
            try rules.acceptor(0, didAnswer: request, accepted(request, by: 0))
        }
        expect(.brokenPromise) { (rules) throws(LabFailure) in
            try rules.acceptor(0, didAnswer: request, accepted(request, by: 0))
            try rules.acceptor(0, didAnswer: prepare, promise(ballot(2), by: 0))
        }
        expect(nil) { (rules) throws(LabFailure) in
            let vote = Vote(ballot: ballot(1), value: one)
            try rules.acceptor(0, didAnswer: prepare, promise(ballot(2), by: 0, vote: vote))
            try rules.acceptor(0, didAnswer: request, accepted(request, by: 0))
        }
    }

    func testPromisedAndAcceptedBallotsMustNotDecrease() {
        let vote = Vote(ballot: ballot(3), value: one)
        let older = Vote(ballot: ballot(2), value: one)
        let before = AcceptorState(promised: ballot(3), vote: vote)
        for after in [
            AcceptorState(promised: ballot(2), vote: older), AcceptorState(promised: ballot(4), vote: older),
            AcceptorState(promised: ballot(4)),
        ] {
            expect(.brokenPromise) { (rules) throws(LabFailure) in
                try rules.look(at: 0, x, before)
                try rules.look(at: 0, x, after)
            }
        }
    }

    func testMismatchedOrInconsistentReplyIsDetected() {
        let prepare = Prepare(instance: x, ballot: ballot(2))
        for wrong in [
            promise(ballot(2), by: 1), promise(ballot(1), by: 0),
            Promise(prepare, from: 0, isGranted: false, promised: ballot(1), vote: nil),
            Promise(prepare, from: 0, isGranted: false, promised: ballot(2), vote: nil),
        ] {
            expect(wrong.isGranted ? .wrongReply : .impreciseReply) { (rules) throws(LabFailure) in
                try rules.acceptor(0, didAnswer: prepare, wrong)
            }
        }
        // A query (ballot zero) may always be granted. Granting a ballot below the promised one is only imprecise.
        for (asked, kind) in [(.zero, nil), (ballot(2), .impreciseReply)] as [(Ballot, LabFailure.Kind?)] {
            expect(kind) { (rules) throws(LabFailure) in
                let request = Prepare(instance: x, ballot: asked)
                try rules.acceptor(
                    0, didAnswer: request, Promise(request, from: 0, isGranted: true, promised: ballot(3), vote: nil))
            }
        }
        // The acceptor voted, then promised a larger ballot, and only then built its reply.
        expect(.impreciseReply) { (rules) throws(LabFailure) in
            let request = accept(one, ballot(2))
            let prepare = Prepare(instance: x, ballot: ballot(3))
            let vote = Vote(ballot: ballot(2), value: one)
            try rules.acceptor(0, didAnswer: prepare, promise(ballot(3), by: 0, vote: vote))
            try rules.acceptor(0, didAnswer: request, Accepted(request, from: 0, isGranted: true, promised: ballot(3)))
        }
    }

    func testProposedValueMustBeJustifiedByMajorityOfPromises() {
        let vote = Vote(ballot: ballot(1, 3), value: two)
        func propose(_ value: PaxosValue, with promises: [Promise]) -> (inout PaxosRules) throws(LabFailure) -> Void {
            { [self] (rules) throws(LabFailure) in
                for promise in promises { rules.promise(promise, of: promise.from, didReach: 0) }
                try rules.machine(0, isServer: true, didAsk: accept(value, ballot(2)))
            }
        }
        let empty = promise(ballot(2), by: 0)
        let voted = promise(ballot(2), by: 1, vote: vote)
        expect(.unbackedValue, propose(one, with: []))
        expect(.unbackedValue, propose(one, with: [empty]))
        expect(.unbackedValue, propose(one, with: [empty, empty]))
        expect(.unbackedValue, propose(one, with: [empty, promise(ballot(1), by: 2)]))
        expect(.unbackedValue, propose(one, with: [empty, voted]))
        expect(nil, propose(two, with: [empty, voted]))
        // Any two of the three promises are a majority, so the proposer may ignore the third.
        expect(nil, propose(one, with: [empty, voted, promise(ballot(2), by: 2)]))
        let newer = Vote(ballot: ballot(1, 7), value: one)
        expect(.unbackedValue, propose(two, with: [voted, promise(ballot(2), by: 2, vote: newer)]))
        expect(nil, propose(one, with: [voted, promise(ballot(2), by: 2, vote: newer)]))
        // If no promise reports a vote, the proposer must use the value that it was given.
        for (server, kind) in [(nil, .borrowedValue), (1, .borrowedValue), (0, nil)] as [(Int?, LabFailure.Kind?)] {
            expect(kind) { (rules) throws(LabFailure) in
                rules.value(one, isGivenTo: server)
                try propose(one, with: [empty, promise(ballot(2), by: 2)])(&rules)
            }
        }
    }

    func testReportedVoteMustBeDurable() {
        let request = accept(one, ballot(2))
        let vote = Vote(ballot: ballot(2), value: one)
        for restored in [AcceptorState(), AcceptorState(promised: ballot(2))] {
            expect(.notDurable) { (rules) throws(LabFailure) in
                try rules.acceptor(0, didAnswer: request, accepted(request, by: 0))
                XCTAssertEqual(rules.instances(of: 0), [x])
                try rules.checkDisk(of: 0, x, restored, isTrial: true)
            }
        }
        expect(nil) { (rules) throws(LabFailure) in
            try rules.acceptor(0, didAnswer: request, accepted(request, by: 0))
            for promised in [ballot(1), ballot(3)] {
                try rules.checkDisk(of: 0, x, AcceptorState(promised: promised, vote: vote), isTrial: false)
            }
        }
    }

    func testACrashMayUndoAnUnreportedPromise() {
        expect(nil) { (rules) throws(LabFailure) in
            try rules.look(at: 0, x, AcceptorState(promised: ballot(2)))
            rules.acceptorDidStart(0)
            try rules.look(at: 0, x, AcceptorState(promised: ballot(1)))
        }
    }

    func testAProposerMayConsultItsOwnAcceptorDirectly() {
        // A proposer that counts an older promise looks the same, so the report lists only the promises that count.
        expect(nil) { (rules) throws(LabFailure) in
            rules.promise(promise(ballot(1), by: 2), of: 2, didReach: 0)
            rules.promise(promise(ballot(2), by: 1), of: 1, didReach: 0)
            let own: AcceptorState = AcceptorState(promised: ballot(2))
            try rules.machine(0, isServer: true, didAsk: accept(one, ballot(2)), own: own)
            let message: String = rules.takeSlips().first?.message ?? ""
            XCTAssert(message.contains("for that ballot from S1, and a majority is 2."), message)
        }
        let cases: [(AcceptorState, LabFailure.Kind)] = [
            (AcceptorState(promised: ballot(2)), .networkBypassed),
            (AcceptorState(promised: ballot(2), vote: Vote(ballot: ballot(2), value: one)), .networkBypassed),
            (AcceptorState(promised: ballot(2), vote: Vote(ballot: ballot(1), value: two)), .unbackedValue),
            (AcceptorState(promised: ballot(1)), .unbackedValue),
        ]
        for (own, kind) in cases {
            expect(kind) { (rules) throws(LabFailure) in
                rules.promise(promise(ballot(2), by: 1), of: 1, didReach: 0)
                try rules.machine(0, isServer: true, didAsk: accept(one, ballot(2)), own: own)
            }
        }
    }

    func testAnUnreportedVoteCanChooseAValue() {
        expect(nil) { (rules) throws(LabFailure) in
            let request = accept(one, ballot(2))
            for acceptor in [1, 2] { rules.promise(promise(ballot(2), by: acceptor), of: acceptor, didReach: 0) }
            try rules.machine(0, isServer: true, didAsk: request)
            try rules.acceptor(1, didAnswer: request, accepted(request, by: 1))
            for (number, count) in [(1, 0), (2, 1), (3, 1)] {
                let own = AcceptorState(promised: ballot(3), vote: Vote(ballot: ballot(number), value: one))
                XCTAssertEqual(rules.possiblyChosen(of: "x") { _, _ in own }.count, count)
            }
        }
    }

    func testVoteWithoutMatchingProposalIsDetected() {
        let cases: [(Vote, promises: [Int], isChosen: Bool, LabFailure.Kind?)] = [
            (Vote(ballot: ballot(1, 3), value: one), [], false, nil),
            (Vote(ballot: ballot(1, 3), value: two), [], false, .brokenPromise),
            (Vote(ballot: ballot(2), value: one), [0], false, .brokenPromise),
            // A vote needs no Accept if its value is already chosen, or if the server's own proposer is
            // about to send one.
            (Vote(ballot: ballot(2), value: one), [], true, nil),
            (Vote(ballot: ballot(2), value: two), [1], false, nil),
        ]
        for (vote, promises, isChosen, kind) in cases {
            expect(kind) { (rules) throws(LabFailure) in
                try rules.machine(5, isServer: false, didAsk: accept(one, ballot(1, 3)))
                for other in promises { rules.promise(promise(ballot(2), by: other), of: other, didReach: 0) }
                try rules.checkOrigin(of: vote, by: 0, at: x, seen: "now") { isChosen }
            }
        }
    }
}
