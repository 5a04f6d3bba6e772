import Foundation
import XCTest

@testable import Grading

final class LedgerTests: XCTestCase {
    private let test = "Lab2ATests.ElectionTests/testX"
    private var ledger = Ledger(tests: [], seeds: [])
    private var proofs: [String] = []

    override func setUpWithError() throws {
        ledger = Ledger(tests: [test], seeds: [7, .max])
        struct Order: Decodable {
            let seeds: [UInt64]
            let proofs: [String: [String]]
        }
        let order = try JSONDecoder().decode(Order.self, from: ledger.order(tests: [test], seeds: [7, .max]))
        XCTAssertEqual(order.seeds, [7, .max])
        proofs = try XCTUnwrap(order.proofs[test])
    }

    private func line(
        test: String? = nil, seed: UInt64 = 7, passed: Bool = true, proof: String? = nil, failure: String = ""
    ) -> Data {
        let proof = proof.map { #","proof":"\#($0)""# } ?? ""
        return Data(
            #"{"test":"\#(test ?? self.test)","seed":\#(seed),"passed":\#(passed),"digest":"d"\#(proof)\#(failure)}"#
                .utf8)
    }

    func testPassWithValidProofIsAccepted() {
        XCTAssertEqual(ledger.accept(line(proof: proofs[0])), test)
        XCTAssertEqual(ledger.accept(line(seed: .max, proof: proofs[1])), test)
        XCTAssertEqual(ledger.entry(test, 7), .passed(digest: "d"))
        XCTAssertEqual(ledger.entry(test, .max), .passed(digest: "d"))
    }

    private let precursor =
        #","failure":{"kind":"votedTwice","message":"m","severity":"safety","keepsPoints":true,"afterwards":"secret"}"#

    /// The score sheet for one hidden test worth 100 points, after a round trip through JSON.
    private func sheet(after lines: Data...) throws -> ScoreSheet {
        var ledger = ledger
        for line in lines { _ = ledger.accept(line) }
        let exam = Exam(tests: [Exam.Test(name: test, points: 100, isHidden: true)])
        var sheet = ScoreSheet("alice", exam: exam, seeds: 2, notes: [])
        sheet.enter([test: TestResult(test, seeds: [7, .max], ledger, nil)])
        sheet.isComplete = true
        return try JSONDecoder().decode(ScoreSheet.self, from: JSONEncoder().encode(sheet))
    }

    func testHarmlessViolationEarnsCappedPointsOnlyWithValidProof() throws {
        let pass = line(seed: .max, proof: proofs[1])
        let harmless = line(passed: false, proof: proofs[0], failure: precursor)
        let shown = try sheet(after: harmless, pass).forStudents
        XCTAssertEqual(shown.points, 85)
        XCTAssertFalse(shown.lines[0].isPassed)
        XCTAssertFalse(TextSheet.render(shown).contains("secret"))
        XCTAssert(TextSheet.render(shown).contains("1 failed test lost no points"))
        XCTAssertEqual(try sheet(after: line(passed: false, failure: precursor), pass).points, 0)
        XCTAssertEqual(try sheet(after: harmless).points, 0)
        XCTAssertEqual(try sheet(after: harmless, harmless, pass).points, 0)
        XCTAssertEqual(try sheet(after: harmless, line(), pass).worstSeverity?.rawValue, "safety")
    }

    func testSheetNamesLaterHarmUnlessTheTestIsHidden() throws {
        let failure = precursor.replacing(#""keepsPoints":true"#, with: #""harm":"twoLeaders""#)
        let sheet = try sheet(after: line(passed: false, failure: failure))
        XCTAssert(TextSheet.render(sheet).contains("Harm followed in 1 test: twoLeaders."))
        XCTAssertFalse(TextSheet.render(sheet.forStudents).contains("twoLeaders"))
    }

    func testHarmlessViolationDoesNotHideLivenessFailureOfAnotherSeed() throws {
        let sheet = try sheet(
            after: line(passed: false, proof: proofs[0], failure: precursor),
            line(seed: .max, passed: false, failure: #","failure":{"kind":"noLeader","message":"m"}"#))
        XCTAssertEqual(sheet.points, 0)
        XCTAssertEqual(sheet.worstSeverity?.rawValue, "safety")
        XCTAssert(TextSheet.render(sheet).contains("another run failed with noLeader"))
    }

    func testLateAssertionFailureRevokesPass() {
        _ = ledger.accept(line(proof: proofs[0]))
        _ = ledger.accept(line(passed: false, failure: #","failure":{"kind":"assertionFailed","message":"late"}"#))
        XCTAssertEqual(TestResult(test, seeds: [7], ledger, nil).failure?.message, "late")
    }

    func testPassWithoutProofIsRejected() {
        XCTAssertEqual(ledger.accept(line()), test)
        XCTAssertEqual(ledger.entry(test, 7), .unproven)
    }

    func testProofForAnotherSeedIsRejected() {
        _ = ledger.accept(line(proof: proofs[1]))
        XCTAssertEqual(ledger.entry(test, 7), .unproven)
    }

    func testProofFromEarlierProcessIsRejected() {
        var later = Ledger(tests: [test], seeds: [7, .max])
        _ = later.accept(line(proof: proofs[0]))
        XCTAssertEqual(later.entry(test, 7), .unproven)
    }

    func testDuplicateResultLinesInvalidateRun() {
        XCTAssertEqual(ledger.accept(line(proof: proofs[0])), test)
        XCTAssertNil(ledger.accept(line(proof: proofs[0])))
        XCTAssertEqual(ledger.entry(test, 7), .repeated)
        XCTAssertNil(ledger.accept(line(proof: proofs[0])))
        XCTAssertEqual(ledger.entry(test, 7), .repeated)
    }

    func testNoLaterOrMissingLineErasesAViolation() throws {
        let harm = #"{"kind":"twoLeaders","message":"m","severity":"safety"}"#
        let announced = Data(#"{"test":"\#(test)","seed":7,"violation":\#(harm)}"#.utf8)
        let harmed = line(passed: false, failure: #","failure":\#(harm)"#)
        let crashed = line(
            passed: false, failure: #","failure":{"kind":"crashed","message":"m","severity":"liveness"}"#)
        let histories = [
            [harmed, crashed], [crashed, harmed], [harmed, line(proof: proofs[0])], [announced], [announced, crashed],
            [announced, line()], [announced, crashed, crashed],
        ]
        for (number, lines) in histories.enumerated() {
            var ledger = ledger
            for line in lines { _ = ledger.accept(line) }
            let result = TestResult(test, seeds: [7], ledger, nil)
            XCTAssertEqual(result.failure?.severity, .safety, "history \(number)")
            XCTAssertEqual(result.earningSeeds, 0)
            XCTAssertEqual(ledger.tests, [test])
            XCTAssertEqual(ledger.unknown, 0)
        }
        // The `mit` profile lets a run pass after a precursor.
        XCTAssertNil(ledger.accept(announced))
        XCTAssertEqual(ledger.accept(line(proof: proofs[0])), test)
        XCTAssertEqual(ledger.entry(test, 7), .passed(digest: "d"))
    }

    func testFailureOverridesPassedFlagAndValidProof() {
        let failure = #","failure":{"kind":"votedTwice","message":"S1 voted twice.","question":"Why?","section":"5.2"}"#
        _ = ledger.accept(line(proof: proofs[0], failure: failure))
        XCTAssertEqual(
            ledger.entry(test, 7),
            .failed(.init(kind: "votedTwice", message: "S1 voted twice.", question: "Why?", section: "5.2")))
    }

    func testMalformedAndUnrequestedResultsAreCountedAsUnknown() {
        for data in [
            line(test: "Lab2ATests.Other/test", proof: proofs[0]), line(seed: 8, proof: proofs[0]), Data("{".utf8),
            Data([0, 1, 2]), Data(#"{"test":"\#(test)","seed":-7,"passed":true,"digest":""}"#.utf8), nil,
        ] { XCTAssertNil(ledger.accept(data)) }
        XCTAssertEqual(ledger.unknown, 6)
        XCTAssertNil(ledger.entry(test, 7))
        XCTAssertEqual(ledger.tests, [])
    }

    func testPointsClaimedInResultLineAreIgnored() {
        let data = Data(
            #"{"points":1000000,"test":"\#(test)","seed":7,"passed":true,"digest":"","proof":"\#(proofs[0])"}"#.utf8)
        XCTAssertEqual(ledger.accept(data), test)
        XCTAssertEqual(ledger.entry(test, 7), .passed(digest: ""))
    }

    func testLongFailureMessageIsTruncated() throws {
        let long = String(repeating: "x", count: 20_000)
        _ = ledger.accept(line(failure: #","failure":{"kind":"k","message":"\#(long)"}"#))
        guard case .failed(let failure) = ledger.entry(test, 7) else { return XCTFail("no failure") }
        XCTAssertLessThan(failure.message.utf8.count, 4200)
    }
}
