import CPlatform
import Foundation
import KitSupport
import XCTest

@testable import Harness
@testable import HarnessCore

/// A shell plays a SwiftPM that breaks the assumptions in Harness/SwiftTest/README.md.
final class UnfamiliarSwiftPMTests: XCTestCase {
    /// Expects each text once. In the script, `$0` is the test program, and `$F` is the class of the fixtures.
    private func expect(_ texts: String..., from script: String, under parent: String = "swift-test") throws {
        try XCTSkipIf(quorum_is_portable(), "A portable build knows nothing about its parent.")
        try XCTSkipIf(script.contains("$B") && !SelectedTests.isGrader(Self.second), "Lab 2 is not built.")
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        let words: [String] = parent.components(separatedBy: " ")
        let shell: String = "\(folder.path)/\(words[0])"
        symlink("/bin/sh", shell)
        let program: String = try XCTUnwrap(TestProcess.current.program)
        let output: String = try Subprocess(
            .path(shell), arguments: ["-c", "exec 2>&1; \(script); wait", program] + words.dropFirst(),
            environment: [
                "F": "HarnessTests.SteeredFixtures", "A": "Lab2ATests.ElectionTests/testInitialElection",
                "B": Self.second, "LAB_STEERED": "1", "LAB_COURSE": "none", "LAB_JOBS": "2", "LAB_SEEDS": "2",
            ], inheriting: { !$0.hasPrefix("LAB_") }, workingDirectory: folder.path, output: .pipe
        ).collectOutput()
        for text in texts { XCTAssertEqual(output.components(separatedBy: text).count, 2, "\(text) in \(output)") }
    }

    private static let second: String = SelectedTests.all.first { $0.hasPrefix("Lab2BTests.") } ?? "none"

    func testTestsScoreAfterACrashUnderUnfamiliarCommands() throws {
        try expect("1 of 2 tests", from: #""$0" $F/testCrashes,$F/testPasses"#, under: "swiftpm test --parallel")
        try expect("1 of 2 tests", from: #""$0" --testing-library xctest $F/testCrashes,$F/testPasses"#)
    }

    func testAnUnfamiliarFilterDropsNoTest() throws {
        try expect("1 of 1 test", from: #"LAB_STEP=1 "$0" $F/testPasses"#, under: "swift-test --parallel -s tag:a")
    }

    func testAProgramThatCannotStartItselfSaysWhatIsLost() throws {
        let copy: String = #"cp "$0" copy; LAB_SEEDS=30 ./copy "#
        try expect("cannot be listed", "2 of 2 tests", from: copy + "$F/testBreaksCopy,$F/testPasses")
        try expect("there is no score", from: copy + "$F/testAtFirst,$F/testBreaksCopy,$F/testCrashes,$F/testPasses")
    }

    func testWorkersThatCannotStartSayWhy() throws {
        let script: String = #"TMPDIR=$PWD/none LAB_SEEDS=30 "$0" $F/testAtFirst,$F/testBreaksCopy,$F/testPasses"#
        try expect("no worker starts: cannot write to", "3 of 3 tests", from: script)
    }

    func testRunnersScoreOrNameTheMissingOne() throws {
        let first: String = #"R=Tests-test-runner; cp "$0" Lab2A$R; ln Lab2A$R Lab2B$R; ./Lab2A$R $A,$B"#
        try expect("Score, ", from: first, under: "swiftpm")
        try expect("including Lab2BTests.", from: first)
        try expect("Score, ", from: first + " & ./Lab2B$R $A,$B")
    }
}

final class SteeredFixtures: LabTestCase {
    override func setUpWithError() throws {
        try XCTSkipIf(getenv("LAB_STEERED") == nil, "run by UnfamiliarSwiftPMTests")
    }

    func testAtFirst() { testPasses() }
    func testCrashes() { simulate { _ in abort() } }
    func testPasses() { simulate { _ in } }

    func testBreaksCopy() {
        if !LabEnvironment.current.isWorker { chmod("copy", 0o600) }
        testPasses()
    }
}
