import Foundation
import GradePolicy
import XCTest

@testable import Grading

/// Work that was not judged, or not graded to its end, has no score in any format.
final class FailedGradingTests: XCTestCase {
    private let good = Exam.Test(name: "Lab2ATests.T/testGood", points: 77)
    private let other = Exam.Test(name: "Lab2ATests.T/testOther", points: 11)
    private let doubt = #"{"kind":"notJudged","severity":"liveness","message":"S0 is odd.","question":"Add a view."}"#
    private let stall = #"{"kind":"noLeader","severity":"liveness","message":"No leader."}"#
    private let precursor =
        #"{"kind":"votedTwice","severity":"safety","message":"Two votes.","keepsPoints":false,"#
        + #""cause":{"kind":"notJudged","severity":"liveness"}}"#

    /// The result of a test whose runs have these failures.
    private func result(_ failures: String?..., isProven: Bool = true) throws -> TestResult {
        let seeds = failures.indices.map(UInt64.init)
        var ledger = Ledger(tests: [other.name], seeds: seeds)
        let order = try JSONSerialization.jsonObject(with: ledger.order(tests: [other.name], seeds: seeds))
        let proofs = try XCTUnwrap(((order as? [String: Any])?["proofs"] as? [String: [String]])?[other.name])
        for (seed, failure) in failures.enumerated() {
            let line =
                #"{"test":"\#(other.name)","seed":\#(seed),"passed":\#(failure == nil),"digest":"","#
                + #""proof":"\#(isProven ? proofs[seed] : "")","failure":\#(failure ?? "null")}"#
            _ = ledger.accept(Data(line.utf8))
        }
        return TestResult(other.name, seeds: seeds, ledger, nil)
    }

    private func sheet(with result: TestResult?, isHidden: Bool = false, scoring: Scoring = .allOrNothing) throws
        -> ScoreSheet
    {
        let test = isHidden ? other.hidden(as: other.name) : other
        var sheet = ScoreSheet("al", exam: Exam(tests: [good, test]), seeds: 1, notes: [], scoring: scoring)
        sheet.enter([good.name: TestResult(passes: 1, seeds: 1, nil), other.name: result].compactMapValues(\.self))
        sheet.isComplete = result != nil
        return try JSONDecoder().decode(ScoreSheet.self, from: JSONEncoder().encode(sheet))
    }

    func testOnlyAProvenDoubtLeavesATestUnjudged() throws {
        XCTAssertEqual(try sheet(with: result(nil, doubt)).status, .notJudged)
        XCTAssertEqual(try sheet(with: result(doubt, isProven: false)).score, "77 of 88")
        XCTAssertEqual(try sheet(with: result(precursor, isProven: false)).score, "74 of 88")
    }

    func testFindingsAndTheCapStand() throws {
        for result in [try result(doubt, stall), try result(stall, doubt), try result(doubt) + result(stall)] {
            XCTAssertEqual(try sheet(with: result).score, "77 of 88")
            XCTAssertEqual(result.failure?.kind, "noLeader")
        }
        let partly = try sheet(with: result(nil, nil, stall, doubt), scoring: .byRate)
        XCTAssert(TextSheet.render(partly).contains("Another run was not judged: S0 is odd. Add a view."))
        let unsafe = try sheet(with: result(doubt, precursor))
        XCTAssertEqual(
            [unsafe.judgedTotals.total.earned, unsafe.judgedTotals.total.worth, unsafe.maximum], [65, 77, 88])
        XCTAssertEqual(unsafe.status, .notJudged)
        let both = try sheet(with: result(stall, precursor))
        XCTAssertEqual([both.score, both.lines[1].outcome.cause], ["74 of 88", "noLeader"])
        XCTAssertNil(try sheet(with: result(doubt)).worstSeverity)
    }

    func testPartialPointsWaitUnlessTheOtherRunsDecideThem() throws {
        XCTAssertEqual(try sheet(with: result(nil, nil, stall, doubt), scoring: .byRate).status, .notJudged)
        XCTAssertEqual(try sheet(with: result(nil, stall, stall, doubt), scoring: .byRate).score, "77 of 88")
    }

    func testNoFormatShowsAScore() throws {
        var unreadable = try sheet(with: nil)
        unreadable.obstacle = .notJudged(["the tests cannot find the log.", "    view.Term = rf.currentTerm"])
        unreadable.isComplete = true
        let sheets = [
            try sheet(with: nil), unreadable, try sheet(with: result(doubt)),
            try sheet(with: result(doubt), isHidden: true),
        ]
        for sheet in sheets {
            for format in SheetFormat.allCases {
                let text = String(decoding: try format.render(sheet), as: UTF8.self)
                XCTAssert(text.contains("no score, because"), text)
                let scores = ["al: 0 of", "al: 77 of", "\"score\"", "\"scores\"", "\n  \"points\"", "<failure"]
                XCTAssertEqual(scores.filter(text.contains), [], text)
                if format == .prairielearn { XCTAssert(text.contains("\"gradable\" : false"), text) }
                if format == .junit { XCTAssert(text.contains(#"tests="1" failures="0" errors="1""#), text) }
                if format == .autolab { XCTAssert(text.hasSuffix("\n{\"error\":\"no score\"}\n"), text) }
            }
        }
        XCTAssert(TextSheet.render(unreadable).contains("\n        view.Term = rf.currentTerm\n"))
        XCTAssert(TextSheet.render(sheets[2]).contains("not judged: S0 is odd.\n        Check: Add a view."))
        XCTAssertFalse(TextSheet.render(sheets[3].forStudents).contains("S0 is odd"))
    }
}
