import Experiments
import Foundation
import GradePolicy
import Simulation
import XCTest

final class RunFileTests: XCTestCase {
    private let path = FileManager.default.temporaryDirectory.appendingPathComponent("\(UUID()).json").path

    override func tearDown() { try? FileManager.default.removeItem(atPath: path) }

    func testRunFileRoundTrips() throws {
        var choices = ChoiceScript()
        choices["network time 0 1"] = [0, 0, 0, 5, 1, 0, 0, 7]
        choices["boot 1 of S0"] = [.max]
        try RunFile(test: "Lab2ATests.A/testB", rule: "twoLeaders", seed: .max, choices: choices).write(to: path)
        let file = try RunFile(contentsOf: path)
        XCTAssertEqual(file.choices, choices)
        XCTAssertEqual(file.seedNumber, .max)
        XCTAssertEqual(file.test, "Lab2ATests.A/testB")
        XCTAssertEqual(file.rule, "twoLeaders")
        XCTAssert(try String(contentsOfFile: path, encoding: .utf8).contains(#""network time 0 1" : "3:5 1 7:7""#))
    }

    func testARunOfAnotherKitSaysIfItNoLongerRepeats() {
        func remark(now kind: String?) -> String? {
            RunFile(test: "T.A/testB", rule: "twoLeaders", seed: 1, choices: nil)
                .remark(ifNow: kind, in: KitVersion(ofKit: "/"))
        }
        for kind in [nil, "noLeader"] { XCTAssertEqual(remark(now: kind)?.contains("no longer fails"), true) }
        XCTAssertNil(remark(now: "twoLeaders"))
    }

    func testARunOfAnOldVersionOpensAndSaysThatItMayDiffer() throws {
        let test = "Lab2BTests.T/testCommandRates"
        for (label, isOld) in [("standard 1", true), ("standard 6", true), ("standard 7", false), ("standard", false)] {
            try #"{"version": 2, "profile": "\#(label)", "test": "\#(test)AsExtra", "rule": "r", "seed": "0x1"}"#
                .write(toFile: path, atomically: false, encoding: .utf8)
            let file = try RunFile(contentsOf: path)
            XCTAssertEqual(file.test, test)
            XCTAssertEqual(file.profile, .standard)
            XCTAssertEqual(file.divergence(unusedChoices: 0) != nil, isOld, label)
        }
    }

    func testRunFileNeedsVersion3OnlyIfExpectationsAreDisabled() throws {
        for (list, version) in [("without commands", 2), (Spare.expectations, 3)] {
            var choices = ChoiceScript()
            choices[list] = [1]
            try RunFile(test: "A/b", rule: "r", seed: 1, choices: choices).write(to: path)
            XCTAssert(try String(contentsOfFile: path, encoding: .utf8).contains(#""version" : \#(version)"#))
            XCTAssertEqual(try RunFile(contentsOf: path).choices, choices)
        }
    }

    func testVersion1StillOpens() throws {
        let text = #"{"version": 1, "test": "A/b", "rule": "r", "seed": "0x2a", "choices": {"without faults": "1:1"}}"#
        try Data(text.utf8).write(to: URL(fileURLWithPath: path))
        let choices = try XCTUnwrap(RunFile(contentsOf: path).choices)
        XCTAssertEqual(choices.lists, ["without faults": [0, 1]])
        XCTAssertFalse(choices.omitsExpectations)
    }

    func testTrailingZeroChoicesAreDropped() {
        var choices = ChoiceScript()
        choices["a"] = [0, 1, 0]
        choices["b"] = [0, 0]
        XCTAssertEqual(choices.lists, ["a": [0, 1]])
        XCTAssertEqual(choices.oddChoices, 1)
        XCTAssertEqual(choices["c"], [])
    }

    func testMalformedFilesAreExplained() throws {
        let head = #"{"version": 1, "test": "A/b", "rule": "r", "seed": "0x1", "choices": "#
        let files = [
            "no JSON": "", "another thing": #"{"seed": 1}"#, "letters": head + #"{"a": "3:x"}}"#,
            "backwards": head + #"{"a": "3:1 2:1"}}"#, "all memory": head + #"{"a": "99999999999:1"}}"#,
            "too large": head + #"{"a": "0:99999999999999999999999"}}"#,
            "a later profile": #"{"version": 2, "profile": "mit 99", "test": "A/b", "rule": "r", "seed": "0x1"}"#,
            "another version":
                #"{"version": 4, "profile": "mit 1", "test": "A/b", "rule": "r", "seed": "0x1", "choices": {}}"#,
            "no seed": #"{"version": 1, "test": "A/b", "rule": "r", "seed": "one", "choices": {}}"#,
        ]
        for (what, text) in files {
            try Data(text.utf8).write(to: URL(fileURLWithPath: path))
            XCTAssertThrowsError(try RunFile(contentsOf: path), what) {
                XCTAssert("\($0)".hasPrefix(path + " "), "\($0)")
            }
        }
        XCTAssertThrowsError(try RunFile(contentsOf: path + "x")) {
            XCTAssert("\($0)".contains("can't be read"), "\($0)")
        }
    }
}
