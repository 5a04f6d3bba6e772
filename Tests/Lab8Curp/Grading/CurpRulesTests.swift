import Harness
import LabKit
import XCTest

@testable import Lab8CurpGrading

/// Tests that each invariant of CURP detects its violation and explains it.
final class CurpRulesTests: XCTestCase {
    private let view = View(term: 3, membership: 0)

    private func command(
        _ operation: CurpCommand.Operation, client: UInt64 = 1, sequence: Int = 1, at key: String = "x"
    ) -> CurpCommand {
        CurpCommand(
            id: CommandID(client: client, sequence: sequence), firstIncomplete: sequence, key: key,
            operation: operation)
    }

    private func state(
        _ commands: [CurpCommand] = [], view: View? = nil, frozenFor: Int = 0, lastApplied: Int = 0
    ) -> CurpState {
        CurpState(
            view: view ?? self.view, frozenFor: frozenFor, commands: commands, lastApplied: lastApplied, remembered: 0)
    }

    private func expect(
        _ kind: LabFailure.Kind?, says words: String = "", line: UInt = #line, _ body: () throws(LabFailure) -> Void
    ) {
        do throws(LabFailure) {
            try body()
            XCTAssertNil(kind, "nothing was found", line: line)
        } catch {
            XCTAssertEqual(error.kind, kind, error.message, line: line)
            XCTAssert(error.message.contains(words), error.message, line: line)
        }
    }

    // MARK: - Witnesses

    func testSearchesCiteTheRequirementThatListsThem() {
        let cited = ["Lab8ATests.T/testSearchFastPath", "Lab8BTests.T/testSearchRecovery"].map {
            Rubric.curp.requirement(brokenBy: "notLinearizable", in: TestName($0), isInvariantViolation: true)?.number
        }
        XCTAssertEqual(cited, ["8A.20", "8B.20"])
    }

    func testConflictingCommandsAtOneWitnessAreDetected() {
        var records = Records()
        let others = [command(.get, client: 2), command(.put("1"), client: 3, at: "y"), command(.get, client: 4)]
        expect(nil) { () throws(LabFailure) in try records.check(state(others), of: 0) { _ in false } }
        expect(.conflictOnRecord, says: "two conflicting commands on record: get 'x', and put '1' at 'x'") {
            () throws(LabFailure) in
            try records.check(state(others + [command(.put("1"))]), of: 0) { _ in false }
        }
    }

    func testAnExecutedCommandConflictsWithNothing() {
        var records = Records()
        let first = command(.put("1"))
        let second = command(.put("2"), client: 2)
        expect(nil) { () throws(LabFailure) in try records.check(state([first, second]), of: 0) { $0 == first.id } }
    }

    func testWitnessLosingAcceptedCommandIsDetected() {
        var records = Records()
        let put = command(.put("1"))
        records.witness(2, didAccept: put, in: view)
        expect(nil) { () throws(LabFailure) in try records.check(state([put]), of: 2) { _ in false } }
        expect(.lostRecord, says: "S2 accepted this command: put '1' at 'x'.") {
            () throws(LabFailure) in try records.check(state(), of: 2) { _ in false }
        }
        // A witness may drop a command when it enters a newer view, or once the command is executed.
        let newer = View(term: 4, membership: 0)
        expect(nil) { () throws(LabFailure) in try records.check(state(view: newer), of: 2) { _ in false } }
        records.witness(2, didAccept: put, in: view)
        expect(nil) { () throws(LabFailure) in try records.check(state(), of: 2) { $0 == put.id } }
    }

    func testViewRegressionAndForgottenFreezeAreDetected() {
        let now = state(frozenFor: 3)
        expect(nil) { () throws(LabFailure) in try Views.check(now, of: 1, since: now) }
        expect(.viewWentBack, says: "S1 was in the view of term 3, and now is in no view") {
            () throws(LabFailure) in try Views.check(state(view: View.none, frozenFor: 3), of: 1, since: now)
        }
        // A witness may unfreeze once it is in the view of the leader that froze it.
        expect(nil) { () throws(LabFailure) in try Views.check(state(), of: 1, since: now) }
        expect(.viewWentBack, says: "was frozen for the leader of term 4, and now is not") {
            () throws(LabFailure) in try Views.check(state(), of: 1, since: state(frozenFor: 4))
        }
    }

    // MARK: - Completed commands

    /// Returns the checker's state after a leader has accepted a command and its client has completed it.
    private func completed(_ command: CurpCommand, returning result: String?) throws(LabFailure) -> CompletedCommands {
        var commands = CompletedCommands()
        commands.client(9, didPropose: command, in: view)
        try commands.leader(0, didAccept: command, in: view, result: "1") { _ in false }
        try commands.client(9, didComplete: result)
        return commands
    }

    func testHarmOnlyModeDetectsChangedResultBeforeViewMarker() {
        expect(.resultChanged, says: "its result was '2'") { () throws(LabFailure) in
            var commands = try completed(command(.get), returning: "1")
            commands.checks = .harmOnly
            try commands.server(0, state(view: View(term: 2, membership: 0))) { _ in .executed(result: "2") }
        }
    }

    func testEarlyResultsForConflictingCommandsAreDetected() {
        let put = command(.put("1"), client: 1)
        let get = command(.get, client: 2)
        func accept(isExecuted: Bool) throws(LabFailure) {
            var commands = CompletedCommands()
            for (client, command) in [put, get].enumerated() {
                commands.client(client, didPropose: command, in: view)
                try commands.leader(0, didAccept: command, in: view, result: "") { _ in isExecuted }
            }
        }
        expect(nil) { () throws(LabFailure) in try accept(isExecuted: true) }
        expect(.wronglyAccepted, says: "S0 returned early results for two conflicting") { () throws(LabFailure) in
            try accept(isExecuted: false)
        }
    }

    func testCompletionWithoutSuperquorumIsDetected() {
        let put = command(.put("1"))
        expect(
            .notRecoverable,
            says: "only 2 of 3 members have it on record in the view of term 3: S0, S1. Recovery needs 3"
        ) {
            () throws(LabFailure) in
            let commands = try completed(put, returning: nil)
            let states = [0: state([put]), 1: state([put]), 2: state()]
            try commands.checkRecords(states) { _ in [0, 1, 2] }
        }
        expect(nil) { () throws(LabFailure) in
            let commands = try completed(put, returning: nil)
            // Four of five records are enough. A server that is down still has its record on disk.
            let states = [0: state([put]), 1: state([put]), 2: state([put]), 3: state([put]), 4: state()]
            try commands.checkRecords(states) { _ in [0, 1, 2, 3, 4] }
        }
        expect(nil) { () throws(LabFailure) in
            var commands = CompletedCommands()
            // Two proposals are in flight, and the one for the older view was sent last.
            for view in [view, View(term: 2, membership: 0)] { commands.client(9, didPropose: put, in: view) }
            try commands.client(9, didComplete: nil)
            try commands.checkRecords([0: state([put]), 1: state([put]), 2: state([put])]) { _ in [0, 1, 2] }
        }
        expect(.notRecoverable, says: "term 3: none.") { () throws(LabFailure) in
            let commands = try completed(put, returning: nil)
            // Recovery does not find a command that is recorded in another view.
            let newer = state([put], view: View(term: 4, membership: 0))
            try commands.checkRecords([0: newer, 1: newer, 2: newer]) { _ in [0, 1, 2] }
        }
    }

    func testFailureIsAttributedToWitnessThatAcceptedInWrongView() {
        let stray = StrayAcceptance(
            server: 2, command: command(.get), named: view, actual: View(term: 4, membership: 0))
        for kind in [LabFailure.Kind.notRecoverable, .resultChanged] {
            let failure = stray.explain(LabFailure(kind, message: "it went wrong."))
            XCTAssertEqual(failure.requirement, "8B.5")
            XCTAssertEqual(failure.kind.isPrecursor, kind.isPrecursor)
        }
        XCTAssertEqual(stray.explain(LabFailure(.viewWentBack, message: "")).kind, .viewWentBack)
    }

    func testExecutedResultMustMatchResultReturnedToClient() {
        let get = command(.get)
        expect(
            .resultChanged, says: "received the result '1' for this command: get 'x'. When it was executed, its result"
        ) {
            () throws(LabFailure) in
            var commands = try completed(get, returning: "1")
            try commands.server(0, state()) { _ in .executed(result: "2") }
        }
        expect(nil) { () throws(LabFailure) in
            var commands = try completed(get, returning: "1")
            try commands.server(0, state()) { _ in .executed(result: "1") }
            try commands.checkRecords([:]) { _ in [0, 1, 2] }
        }
    }

    func testGetAnsweredByAnotherRPCNeedsNoWitnessRecords() {
        expect(nil) { () throws(LabFailure) in
            var commands = CompletedCommands()
            commands.client(9, didPropose: command(.get), in: view)
            commands.clientDidReceiveOtherReply(9)
            try commands.client(9, didComplete: "1")
            try commands.checkRecords([:]) { _ in [0, 1, 2] }
        }
    }

    func testLateProposalIsNotMistakenForNextClientOperation() {
        let put = command(.put("1"))
        expect(nil) { () throws(LabFailure) in
            var commands = try completed(put, returning: nil)
            commands.client(9, didPropose: put, in: view)
            try commands.client(9, didComplete: "the value of a get")
            try commands.server(0, state()) { _ in .executed(result: "1") }
        }
    }

    func testCommandExecutedBeforeItsViewMarkerIsDetected() {
        expect(.beforeMarker, says: "S1 has executed this command, which was accepted in the view of term 3, before") {
            () throws(LabFailure) in
            var commands = try completed(command(.get), returning: "1")
            try commands.server(1, state(view: View(term: 2, membership: 0))) { _ in .executed(result: "1") }
        }
        // A server that is frozen for the leader of term 4 may ignore the marker of term 3.
        expect(nil) { () throws(LabFailure) in
            var commands = try completed(command(.get), returning: "1")
            try commands.server(1, state(view: View(term: 2, membership: 0), frozenFor: 4)) { _ in
                .executed(result: "1")
            }
        }
    }

    func testDivergentStoresAtSameIndexAreDetected() {
        var stores = EqualStores()
        expect(nil) { () throws(LabFailure) in
            try stores.check(["x": "1"], of: 0, at: 7)
            try stores.check(["x": "1"], of: 1, at: 7)
            try stores.check(["x": "2"], of: 1, at: 8)
        }
        expect(.storesDiffer, says: "up to index 8, and 'x' has '2' at S1 and no value at S0") {
            () throws(LabFailure) in try stores.check([:], of: 0, at: 8)
        }
    }
}
