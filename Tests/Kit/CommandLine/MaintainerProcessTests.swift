import Foundation
import XCTest

/// `labs requirements` and `labs mutants`.
final class MaintainerProcessTests: ProcessTestCase {
    func testRequirementsCommandFindsPlantedMistakes() throws {
        try copyKit()
        // Auditing a single test leaves other requirements' bounds unenforced, so the command fails even before a
        // mistake is planted.
        let count = try selection("Lab2BTests", endingIn: "/testCount")
        try expect([graders, count], 0, environment: ["LAB_SEEDS": "1", "LAB_AUDIT": "\(folder)/audit"])
        let command = [labs, "requirements", "--graders", graders, "--audit", "audit", "--kit", "kit"]
        let before = try expect(command + ["Lab2"], 1, "slips can cost")

        try edit("kit/Sources/Lab2Raft/TESTS.md", replacing: "| 2A.1 |", with: "| 2A.99 |")
        try edit(
            "kit/Tests/Lab2Raft/2A/SearchTests.swift", replacing: "final class ",
            with: "// LabFailure(.noSuchKind, message: \"\")\nfinal class ")
        try edit("audit", replacing: #""bound":"30 RPCs""#, with: #""bound":"31 RPCs""#)
        let after = try expect(command, 1, "states 30, which no test enforces")
        let findings = [
            "Lab2Raft/TESTS.md is out of date", "has the kind noSuchKind",
            "testCount enforces 31 RPCs",
        ]
        XCTAssertEqual(findings.filter { before.contains($0) }, [])
        XCTAssertEqual(findings.filter { !after.contains($0) }, [])
    }

    func testALabWithOnePageGetsItsTablesThere() throws {
        try copyKit()
        let lab = "\(folder)/kit/Sources/Lab1Warmup"
        let whole = try read("\(lab)/HANDOUT.md") + read("\(lab)/TESTS.md")
        try FileManager.default.removeItem(atPath: "\(lab)/TESTS.md")
        try whole.replacing("| 1A.1 |", with: "| 1A.99 |")
            .write(toFile: "\(lab)/HANDOUT.md", atomically: true, encoding: .utf8)
        let command = [labs, "requirements", "Lab1", "--graders", graders, "--kit", "kit"]
        try expect(command, 1, "Lab1Warmup/HANDOUT.md is out of date")
        try expect(command + ["--write"], 0)
        XCTAssertEqual(try read("\(lab)/HANDOUT.md"), whole)
    }

    func testMutantsOfASmallFileAreListedAndCompile() throws {
        let sample = "\(repository)/Tests/Project/Mutants"
        // The first call also reports that it builds the mutator.
        let listed = try expect([labs, "mutants", "--list", sample], 0)
        XCTAssertEqual(
            listed.replacingOccurrences(of: "building the mutator\n", with: ""), try read("\(sample)/expected.txt"))
        try expect(["\(repository)/.build/mutants/mutator", "--into", "copy", sample], 0)
        let compiler = [
            "swiftc", "-typecheck", "-swift-version", "6", "-enable-upcoming-feature", "NonisolatedNonsendingByDefault",
            "-suppress-warnings", "-module-name", "Mutants", "-I", "\(products)/Modules",
        ]
        let files = try FileManager.default.contentsOfDirectory(atPath: "\(folder)/copy/Mutants")
        try expect(compiler + files.filter { $0.hasSuffix(".swift") }.map { "copy/Mutants/\($0)" }, 0)
    }
}
