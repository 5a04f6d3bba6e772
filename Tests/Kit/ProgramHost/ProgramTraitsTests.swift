import KitSupport
import XCTest

@testable import ProgramHost

final class ProgramTraitsTests: XCTestCase {
    private func traits(_ about: String) throws -> ProgramTraits {
        let line = Array(#"{"effect":"done","about":\#(about)}"#.utf8)
        return try ProgramTraits(done: line.withUnsafeBufferPointer { try Effect(line: $0) })
    }

    func testAProgramSaysWhatItLacksAndWhichWordsItUses() throws {
        let said = try traits(#"{"lacks":["storeSizes"],"words":{"task":"thread\u001b"},"countsClerks":true}"#)
        XCTAssertEqual(said.lacks, [.storeSizes])
        XCTAssertEqual(said.words.keys.map(\.self), [.task])
        XCTAssertEqual(said.words[.task]?.hasPrefix("thread"), true)
        XCTAssertEqual(said.words[.task]?.contains("\u{1b}"), false)
        XCTAssertEqual([said.countsClerks, said.isWrittenForMIT], [true, false])
        XCTAssertEqual(try traits("null").lacks, [])
        XCTAssertEqual(try traits(#"{"lacks":null}"#).lacks, [])
    }

    func testAMistakeIsNamed() {
        for (about, cause) in [
            (#"{"lacks":["snapshots"]}"#, #"unknown name "snapshots""#), (#"{"lacks":"ownState"}"#, #": "lacks""#),
            (#"{"words":{"thread":"a"}}"#, #"unknown name "thread""#), (#"{"words":{"task":""}}"#, "1 to 200"),
            (#"{"word":{}}"#, #": "word""#), ("[]", "an object"),
        ] {
            XCTAssertThrowsError(try traits(about), about) {
                XCTAssertEqual(($0 as? ProgramFault)?.clause.contains(cause), true, "\($0)")
            }
        }
    }

    func testOnlyWhatWasLeftOutIsNoted() {
        let lacks: Set<Limitation> = Set(listed: Set([Limitation.storeSizes, .clusterOfOne]).listed)
        XCTAssertEqual(lacks.notes(leftOut: ["testBackup"], parts: ["Lab2B"]), [])
        XCTAssertEqual(
            lacks.notes(leftOut: ["testAClusterOfOne"], parts: ["Lab3A"]).map { $0.prefix { $0 != ":" } },
            ["Not checked", "Left out"])
        XCTAssertEqual(Set(listed: "").notes(leftOut: ["testAClusterOfOne"], parts: ["Lab3A"]), [])
    }
}
