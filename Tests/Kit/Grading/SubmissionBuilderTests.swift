import XCTest

@testable import Grading

/// Conditions that stop grading, so that a check is never skipped silently.
final class SubmissionBuilderTests: XCTestCase {
    func testOnlyExactCompilerVersionCountsAsTested() {
        XCTAssert(Compiler(banner: "Swift version 6.3.1 (swift-6.3.1-RELEASE)\nTarget: x86_64").isTested)
        for version in ["6.3", "6.3.10", "6.3.1-dev", "6.4"] {
            XCTAssertFalse(Compiler(banner: "Swift version \(version) (LLVM 1)").isTested, version)
        }
        XCTAssertFalse(Compiler(banner: "swift: not found").isTested)
    }

    func testMissingObjectFilesStopGrading() throws {
        try SubmissionBuilder.checkThatAllWereFound([("Lab2Raft", ["Raft.swift.o"])], in: "debug")
        XCTAssertThrowsError(
            try SubmissionBuilder.checkThatAllWereFound([("Lab2Raft", ["a.o"]), ("Lab3KVRaft", [])], in: "debug")
        ) { error in
            XCTAssertEqual(
                (error as? SubmissionBuilder.Problem)?.sentence.contains("no object files of Lab3KVRaft"), true)
        }
    }

    func testErrorsThatNameAFileArePreferred() {
        let step = "error: emit-module command failed"
        let located = "/a/Raft copy.swift:3:7: error: redeclaration"
        XCTAssertEqual(
            SubmissionBuilder.errors("\(step)\n\(located)\n  | `- error: redeclaration\n\(located)"), [located])
        XCTAssertEqual(SubmissionBuilder.errors(step), [step])
    }

    func testListingTestsThrowsIfGradersFail() {
        XCTAssertThrowsError(try Exam.survey("/bin/false", hiddenTargets: [], file: "/nowhere/exam")) {
            XCTAssert($0 is SubmissionBuilder.Problem)
        }
    }
}
