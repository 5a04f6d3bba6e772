import Foundation
import GradePolicy
import XCTest

@testable import Bookkeeping

final class RevealedSeedTests: ClassTestCase {
    private let warning = "seeds that the sheets of Lab2A have shown"

    override func setUpWithError() throws {
        try put("Grades/seeds", "0xa1\n")
        showsReplay = true
        try grade(["al/a": "0"])
    }

    func testALaterAssignmentIsWarnedUntilItHasOtherSeeds() throws {
        showsReplay = false
        try grade()
        assertDidNotSay(warning)
        part = "Lab2B"
        try preview()
        assertSaid(warning)
        try grade()
        try merge([grades], to: "\(folder)/Merged")
        assertSaid(warning)
        for (seed, isKnown) in [("161", true), ("7", false)] {
            try put("new.seeds", seed)
            options.testOptions = ["--seeds-file": ["\(folder)/new.seeds"]]
            basis = .init(
                submission: "", tests: "1", graders: .init(folders: [], in: ""), kit: "1", seeds: seed, limits: "1",
                rules: "1")
            try grade()
            XCTAssertEqual(output.contains { $0.contains(warning) }, isKnown)
        }
        XCTAssertEqual(try text("Grades/seeds"), "0xa1\n")
    }

    func testAResubmissionGetsAWarning() throws {
        try grade(["al/a": "30"])
        assertSaid(warning)
    }

    func testAConfirmationDoesNotCoverLaterWork() throws {
        try grade(["al/a": "30"])
        options.confirmed = codes("check")
        try grade()
        XCTAssertEqual(attention, [])
        options.confirmed = []
        try grade(["al/a": "30", "bo/a": "22"])
        XCTAssert(attention.contains { $0.contains(warning) }, "\(output)")
    }

    func testACopyOfEarlierWorkGetsAWarning() throws {
        try grade(["al/a": "0", "bo/a": "30"])
        try grade(["al/a": "30", "bo/a": "30"])
        assertSaid(warning)
    }
}
