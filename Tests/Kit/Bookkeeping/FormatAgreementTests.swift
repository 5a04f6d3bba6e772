import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping
@testable import Grading

/// Every format shows the same score, and the true reason for each lost point.
final class FormatAgreementTests: XCTestCase {
    /// A result of a test that is worth 10 points.
    private struct Case {
        let name: String
        let result: TestResult?
        /// Nil if it has its points.
        var cause: String?
        /// What students read instead, if the requirement is hidden.
        var hiddenCause: String?
    }

    private static let cases: [Case] = {
        func failure(_ kind: String, _ severity: Severity, _ number: String) -> Ledger.Failure {
            Ledger.Failure(
                kind: kind, message: "Message.", question: nil, section: nil, severity: severity, requirement: number,
                requirementText: "Rule.")
        }
        var vote: Ledger.Failure = failure("votedTwice", .safety, "2A.2")
        var slip: Ledger.Failure = vote
        slip.cause = failure("leaderSteppedDown", .convention, "2A.19").citation
        vote.keepsPoints = true
        let kept: TestResult = TestResult(passes: 0, seeds: 1, vote, harmless: 1)
        let stall: TestResult = TestResult(passes: 0, seeds: 1, failure("noLeader", .liveness, "2A.1"))
        let (idle, work): (String, String) = ("no server sent a request", "no run showed the work")
        return [
            Case(name: "Earned", result: TestResult(passes: 1, seeds: 1, nil)),
            Case(name: "Kept", result: kept),
            Case(
                name: "Idle", result: TestResult(passes: 1, seeds: 1, nil, absences: [idle: 1]), cause: idle,
                hiddenCause: work),
            Case(
                name: "KeptButIdle", result: TestResult(passes: 0, seeds: 1, vote, harmless: 1, absences: [idle: 1]),
                cause: idle, hiddenCause: work),
            Case(name: "Lost", result: stall, cause: "2A.1 (noLeader)", hiddenCause: "(liveness)"),
            Case(name: "LostInAnotherRun", result: kept + stall, cause: "2A.1 (noLeader)", hiddenCause: "(liveness)"),
            Case(
                name: "LostLater", result: TestResult(passes: 0, seeds: 1, slip), cause: "2A.19 (leaderSteppedDown)",
                hiddenCause: "(convention)"),
            Case(name: "OutOfTime", result: .notRun("time ran out"), cause: "not run"),
            Case(name: "Waiting", result: nil, cause: "not run"),
        ]
    }()

    /// A sheet with these cases, and a public test that earns 90 points.
    /// - Parameter level: nil if the cases are public too.
    private func sheet(_ cases: [Case], level: HiddenTests?, cap: Int) -> ScoreSheet {
        let base: Exam.Test = Exam.Test(name: "Lab2ATests.T/testBase", points: 90)
        let tests: [Exam.Test] = cases.map {
            Exam.Test(name: "Lab2ATests.T/test\($0.name)", points: 10, isHidden: level != nil)
        }
        var sheet: ScoreSheet = ScoreSheet(
            "al", exam: Exam(tests: [base] + tests), seeds: 1, notes: [], hiddenTests: level ?? .rule,
            profile: .standard, safetyCap: cap)
        sheet.enter([base.name: TestResult(passes: 1, seeds: 1, nil)])
        for (test, own) in zip(tests, cases) { sheet.enter([test.name: own.result].compactMapValues(\.self)) }
        sheet.isComplete = true
        return sheet
    }

    /// - Parameter format: nil for the class page.
    private func text(of sheet: ScoreSheet, as format: SheetFormat?) throws -> String {
        let summary: ClassSummary = ClassSummary(title: "Lab2A", records: [GradeRecord(sheet: sheet)])
        return try format.map { String(decoding: try $0.render(sheet), as: UTF8.self) }
            ?? ClassPage.html(title: "Class", assignments: [summary])
    }

    private let formats: [SheetFormat?] = SheetFormat.allCases + [nil]
    private let levels: [HiddenTests?] = [nil] + HiddenTests.allCases

    func testEachOutcomeHasOneTotalAndOneReason() throws {
        for own in Self.cases {
            for level in levels {
                for cap in [50, 100] { for format in formats { try check(own, level: level, cap: cap, as: format) } }
            }
        }
    }

    private func check(_ own: Case, level: HiddenTests?, cap: Int, as format: SheetFormat?) throws {
        let text: String = try text(of: sheet([own], level: level, cap: cap), as: format)
        let isCapped: Bool = cap == 50 && own.result?.failure?.severity == .safety
        let points: Int = isCapped ? 50 : own.cause == nil ? 100 : 90
        let total: String =
            switch format {
            case .text, .junit, nil: "\(points) of 100 points"
            case .json: "\n  \"points\" : \(points),"
            case .gradescope, .classroom50: "\n  \"score\" : \(points),"
            case .prairielearn: "\n  \"score\" : \(points == 100 ? "1" : "0.\(points / 10)"),"
            case .autolab: "{\"Lab2A\":\(points)}"
            }
        let place: String = "\(own.name), \(level?.rawValue ?? "public"), cap \(cap), \(format?.rawValue ?? "page")"
        XCTAssert(text.contains(total), "total: \(place)")
        XCTAssertEqual(text.contains("capped at 50 %"), isCapped, "cap: \(place)")
        let hidesRule: Bool = [.name, .points].contains(level) && ![.json, nil].contains(format)
        if let cause = hidesRule ? own.hiddenCause ?? own.cause : own.cause {
            XCTAssert(text.contains(cause), "cause: \(place)")
        }
        guard hidesRule else { return }
        XCTAssertEqual(["2A.1", "2A.2", "Rule.", "Message.", "sent a request"].filter(text.contains), [], place)
    }

    /// To record the text again, delete the file, run this test, and read the difference.
    func testAllOutcomesMatchTheRecordedText() throws {
        var all: String = ""
        for (level, cap) in zip(levels, [100, 50, 100, 50]) {
            for format in formats {
                var text: String = try text(of: sheet(Self.cases, level: level, cap: cap), as: format)
                if format == nil {
                    text = "<section" + text.components(separatedBy: "<section")[1].components(separatedBy: "<pre")[0]
                } else if format == .classroom50 {
                    // The keys before the score hold the time and the runner's variables.
                    text = String(text[try XCTUnwrap(text.range(of: "  \"score\"")).lowerBound...])
                }
                // One line for each test keeps the file short.
                for indent in format?.suffix == ".json" ? ["\n        ", "\n      ", "\n    }"] : [] {
                    text = text.replacingOccurrences(of: indent, with: " " + indent.trimmed)
                }
                all += "=== \(format?.rawValue ?? "class page"), \(level?.rawValue ?? "public"), cap \(cap)\n\(text)\n"
            }
        }
        let file: URL = URL(fileURLWithPath: #filePath + "/../../../Project/sheets.txt").standardized
        guard let recorded = try? String(contentsOf: file, encoding: .utf8) else {
            try Data(all.utf8).write(to: file)
            return XCTFail("\(file.path) was missing, and is now recorded.")
        }
        let difference = zip(all.split(separator: "\n"), recorded.split(separator: "\n")).first { $0 != $1 }
        XCTAssert(all == recorded, "\(difference?.0 ?? "The end") differs from \(difference?.1 ?? "the file")")
    }
}
