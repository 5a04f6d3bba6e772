import Foundation
import XCTest

@testable import Bookkeeping
@testable import Grading

/// The reports and feedback archives that students receive.
final class FeedbackTests: ClassTestCase {
    private func archive() throws -> [String: Data] {
        try require("unzip")
        try shell("rm -rf out; LC_ALL=C.UTF-8 unzip -q Grades/feedback.zip -d out")
        let names = FileManager.default.subpaths(atPath: "\(folder)/out") ?? []
        return Dictionary(
            uniqueKeysWithValues: names.compactMap { name in
                FileManager.default.contents(atPath: "\(folder)/out/\(name)").map { (name, $0) }
            })
    }

    func testOnlyPublicTestsHaveAReplayCommand() throws {
        try grade(["al/a": "0"])
        XCTAssert(try text("Grades/reports/al.txt").contains("LAB_SEEDS=100 swift test"))
        XCTAssertFalse(try text("Grades/reports/al.txt").contains("0xa1"))
        showsReplay = true
        for format in [SheetFormat.text, .junit, .gradescope, .prairielearn] {
            self.format = format
            try grade()
            let sheet = try text("Grades/reports/al\(format.suffix)")
            XCTAssert(sheet.contains("LAB_SEED=0xa1 swift test --filter 'Lab2ATests.T/testPublic$'"), sheet)
            XCTAssertFalse(sheet.contains("0xb2") || sheet.contains("In Exam") || sheet.contains("other seeds"), sheet)
            XCTAssertEqual(ran, [])
        }
    }

    func testASheetSaysHowToLookForAHiddenFailure() throws {
        try grade(["al/a": "22", "bo/a": "30"])
        XCTAssert(try text("Grades/reports/al.txt").contains("LAB_SEEDS=100 swift test --filter Lab2A\n"))
        XCTAssertFalse(try text("Grades/reports/bo.txt").contains("hidden"))
    }

    func testARepeatedFailureIsStatedOnce() {
        let messages = ["testA": "No leader.", "testB": "No leader of 5.", "testC": "None after 5 s."].sorted {
            $0 < $1
        }
        let exam = Exam(tests: messages.map { Exam.Test(name: "Lab2ATests.T/\($0.key)", points: 1) })
        var sheet = ScoreSheet("al", exam: exam, seeds: 1, notes: [])
        for (test, message) in zip(exam.tests, messages) {
            let failure = Ledger.Failure(
                kind: "noLeader", message: message.value, question: message.key == "testC" ? "Votes?" : "Timer?",
                section: "5.2", requirement: "2A.1", requirementText: "Elect one.")
            sheet.enter([test.name: TestResult(passes: 0, seeds: 1, failure)])
        }
        sheet.notes = ["Last."]
        let expected = """
                Lab2A testA (1): noLeader: No leader.
                    Requirement 2A.1: Elect one.
                    Paper: 5.2
                    Check: Timer?
                Lab2A testB (1): fails like Lab2A testA.
                Lab2A testC (1): noLeader: None after 5 s.
                    Check: Votes?
              note:
            """
        XCTAssert(TextSheet.render(sheet).contains(expected), TextSheet.render(sheet))
    }

    func testCanvasFeedbackUsesDownloadedFileNames() throws {
        options.writesFeedbackArchive = true
        format = .json
        try grade(["müllerzoë_LATE_12_1_a.zip": "22", "roeal_13_2_Raft.swift": "0"])
        let files = try archive()
        XCTAssertEqual(files.keys.sorted(), ["müllerzoë_LATE_12_1_a.zip", "roeal_13_2_Raft.swift.txt"])
        try shell("unzip -p out/m*.zip feedback.txt | grep -q '22 of 30 points'")
        XCTAssertFalse(try text("out/roeal_13_2_Raft.swift.txt").contains("In Exam"))
    }

    func testFeedbackIsStaleOnceSheetsTellLess() throws {
        let commands: [(HiddenTests, Bool)] = [(.rule, true), (.rule, false), (.points, false), (.points, true)]
        let isStale: [Bool] = try commands.map { command in
            (hiddenTests, options.writesFeedbackArchive) = command
            try grade(["roeal_13_2_Raft.swift": "22"])
            return output.contains { $0.contains("feedback.zip lacks") }
        }
        XCTAssertEqual(isStale, [false, false, true, false])
    }

    func testTheLargestPublicTestIsFirstAndHiddenHarmIsCounted() {
        let tests = [3, 1, 2].map { Exam.Test(name: "Lab2ATests.T/test\($0)", points: $0, isHidden: $0 == 3) }
        let failure = Ledger.Failure(
            kind: "votedTwice", message: "", question: nil, section: nil, severity: .safety, harm: "twoLeaders")
        for level in HiddenTests.allCases {
            var sheet = ScoreSheet("al", exam: Exam(tests: tests), seeds: 1, notes: [], hiddenTests: level)
            sheet.isComplete = true
            for test in tests { sheet.enter([test.name: TestResult(passes: 0, seeds: 1, failure)]) }
            XCTAssertEqual(sheet.failedLines.map(\.test.points), [2, 1, 3])
            output = [TextSheet.render(sheet.forStudents)]
            assertSaid("Harm followed in 3 tests: a hidden failure, twoLeaders.")
        }
    }

    func testCanvasFeedbackNeverGoesToWrongStudent() throws {
        options.writesFeedbackArchive = true
        try useRoster("Name,Canvas ID,Team\nJo Doe,12,Red\nAl Roe,13,Red\nEd Poe,14,none\nCy Loe,15,none\n")
        try put("Grades/adjustments.csv", "student,assignment,kind,value,reason\nAl Roe,Lab2A,points,1,illness")
        options.sharesWithTeams = true
        try grade(["doejo_12_1_Raft.swift": "22", "poeed_14_2_Raft.swift": "30"])
        assertSaid("counts for Jo Doe (12) and Al Roe (13)")
        assertSaid("no submission: Cy Loe (15)")
        XCTAssertEqual(try archive().count, 2)
        XCTAssertFalse(try text("out/doejo_12_1_Raft.swift.txt").contains("illness"))
        try put("Grades/matching.csv", "submission,student\npoeed_14,15\n")
        try grade()
        XCTAssertEqual(try archive().keys.sorted(), ["doejo_12_1_Raft.swift.txt"])
        assertSaid("no feedback: Canvas would return")
    }

    func testMoodleGetsAFolderForEachMemberOfATeam() throws {
        options.writesFeedbackArchive = true
        assertProblem("Moodle's worksheet") { try grade(["Red_9_assignsubmission_file/a.zip": "22"]) }
        try useRoster(moodle(teams: ["Red", "Red", "Blue"]))
        try grade()
        XCTAssertEqual(
            try archive().keys.sorted(),
            ["Al Roe_8_assignsubmission_file_/feedback.txt", "Jo Doe_7_assignsubmission_file_/feedback.txt"])
    }

    func testLostTestsComeFirstAndKeptOnesShareALine() throws {
        let names = ["A", "B", "Stall", "Vote", "C", "D"]
        let tests = names.map {
            Exam.Test(name: "Lab2ATests.T/test\($0)", points: 2, isHidden: ["C", "D"].contains($0))
        }
        var sheet = ScoreSheet("al", exam: Exam(tests: tests), seeds: 1, notes: [])
        sheet.isComplete = true
        for (name, test) in zip(names, tests) {
            let failure = Ledger.Failure(
                kind: name == "Stall" ? "noLeader" : "votedTwice", message: "In \(name).", question: "Why?",
                section: nil, severity: name == "Stall" ? .liveness : .safety)
            sheet.enter([
                test.name: TestResult(passes: 0, seeds: 1, failure, seed: 7, harmless: name.count == 1 ? 1 : 0)
            ])
        }
        let expected = """
              Tests that lost points, most serious first
                Lab2A testVote (2): votedTwice (safety): In Vote.
                    Check: Why?
                Lab2A testStall (2): noLeader (liveness): In Stall.
                    Check: Why?
              Failed tests that lost no points
                Lab2A testA (2), testB (2): fails like Lab2A testVote.
                Lab2A testC (2), testD (2): votedTwice (safety): A hidden test found this failure.
              Grading used
            """
        output = [TextSheet.render(sheet.forStudents)]
        assertSaid(expected, "/testVote$")
        sheet.showsReplay = true
        output = [TextSheet.render(sheet.forStudents)]
        assertSaid("/testA$", "/testB$")
        assertDidNotSay("/testC$")
    }
}
