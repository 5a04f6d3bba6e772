import Foundation
import GradePolicy
import XCTest

@testable import Grading

/// How severities, warnings and the safety cap propagate from run results to each score sheet.
final class SeverityTests: XCTestCase {
    private let plain = Exam.Test(name: "Lab2ATests.T/testPlain", points: 95, isMITs: true)
    private let slip =
        #"{"kind":"tooSoon","message":"m","severity":"convention","requirement":"2A.2","requirementText":"Wait."}"#
    private let unsafe =
        #"{"kind":"votedTwice","message":"m","severity":"safety","requirement":"2A.5","requirementText":"Once."}"#

    /// One test passed with a warning. The other violated a convention with one seed, and safety with the next.
    private func sheet(profile: Profile = .standard, hiddenTests: HiddenTests? = nil) throws -> ScoreSheet {
        let votes = Exam.Test(name: "Lab2BTests.T/testVotes", points: 5, isHidden: hiddenTests != nil)
        let names = [plain.name, votes.name]
        let seeds = [UInt64(7), 8]
        var ledger = Ledger(tests: names, seeds: seeds)
        let order = try JSONSerialization.jsonObject(with: ledger.order(tests: names, seeds: seeds)) as? [String: Any]
        let proofs = try XCTUnwrap((order?["proofs"] as? [String: [String]])?[plain.name])
        for (index, seed) in seeds.enumerated() {
            let rest = #""seed":\#(seed),"digest":"d","#
            let passed = #""passed":true,"proof":"\#(proofs[index])","warnings":[\#(slip)]"#
            let failed = #""passed":false,"failure":\#([slip, unsafe][index])"#
            for (test, keys) in zip(names, [passed, failed]) {
                _ = ledger.accept(Data(#"{"test":"\#(test)",\#(rest)\#(keys)}"#.utf8))
            }
        }
        var sheet = ScoreSheet(
            "alice", exam: Exam(tests: [plain, votes]), seeds: 2, notes: [], hiddenTests: hiddenTests ?? .rule,
            profile: profile)
        sheet.enter(Dictionary(uniqueKeysWithValues: names.map { ($0, TestResult($0, seeds: seeds, ledger, nil)) }))
        sheet.isComplete = true
        return sheet
    }

    func testMostSevereFailureDeterminesScore() throws {
        XCTAssertEqual(try sheet().lines[1].verdict?.seed, 8)
        XCTAssertEqual(try sheet().points, 85)
        XCTAssertEqual(try sheet(profile: .strict).points, 95)
    }

    func testEveryFormatShowsTheProfileTheSeverityAndTheCap() throws {
        for format in SheetFormat.allCases {
            let text = String(decoding: try format.render(sheet()), as: UTF8.self)
            for words in ["standard", "safety", "2A.5", "Lab2 is capped at 85 %", "convention", "2A.2"] {
                XCTAssert(text.contains(words), "\(format) lacks \(words): \(text)")
            }
        }
        let text = String(decoding: try SheetFormat.autolab.render(sheet()), as: UTF8.self)
        XCTAssert(text.contains("MIT's tests: 95 of 95 points") && text.contains("Warning in 2 runs"), text)
        XCTAssert(text.hasSuffix(#"{"scoreboard":[85],"scores":{"Lab2A":85,"Lab2B":0}}"# + "\n"), text)
    }

    func testHiddenTestTriggersSafetyCapAtEveryDisclosureLevel() throws {
        for words in HiddenTests.allCases { XCTAssertEqual(try sheet(hiddenTests: words).forStudents.points, 85) }
    }
}
