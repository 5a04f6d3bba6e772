import Foundation
import LabPlay
import XCTest

final class MovesFileTests: XCTestCase {
    private let file = MovesFile(
        start: PlayStart(lab: "Lab2C", seed: .max, profile: .standard), moves: ["elect S0", #"ask S0 submit "\(é)"#])

    private func read(_ text: String) throws -> MovesFile {
        let url = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString).json")
        defer { try? FileManager.default.removeItem(at: url) }
        try Data(text.utf8).write(to: url)
        return try MovesFile(contentsOf: url.path)
    }

    func testMovesAndSeedSurviveARoundTrip() throws {
        XCTAssertEqual(try read(file.text).moves, file.moves)
        XCTAssertEqual(try read(file.text).start.seedNumber, .max)
    }

    func testAMalformedFileIsRejectedWithItsCause() {
        let mistakes = [
            ("\"version\" : 1", "\"version\" : 2", "has version 2"), ("\"seed\"", "\"sed\"", "\"sed\" is not known"),
            ("0xf", "0xff", "\"seed\" must be"), ("\"elect S0\"", "5", "\"moves\" has the wrong type"),
            ("elect S0", "elect\\u001b", "move 1 must have"), ("\"lab\"", "\"servers\": 10, \"lab\"", "from 1 to 9"),
            ("\"lab\"", "\"at\": 5, \"lab\"", "belong together"), ("]", "", "not valid JSON"),
        ]
        for (old, new, words) in mistakes {
            XCTAssertThrowsError(try read(file.text.replacing(old, with: new, maxReplacements: 1))) {
                XCTAssertTrue("\($0)".contains(words), "\($0)")
            }
        }
        XCTAssertThrowsError(try MovesFile.check(Array(repeating: "heal", count: 5001)))
    }

    func testMovesAreEscapedInGeneratedHiddenTest() throws {
        let test = try file.hiddenTest(named: "figure8")
        XCTAssertEqual(test.path, "Tests/Hidden/Lab2CHiddenFigure8/Lab2CHiddenFigure8Tests.swift")
        XCTAssertTrue(test.source.contains(#""ask S0 submit \"\\(é)","#), test.source)
        XCTAssertThrowsError(try file.hiddenTest(named: "../x"))
    }
}
