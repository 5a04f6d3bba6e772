import CourseFile
import GradePolicy
import XCTest

@testable import Grading

/// Conditions that stop grading, so that a check is never skipped silently.
final class SubmissionBuilderTests: XCTestCase {
    func testEveryReleaseOfTheSeriesCanBeTried() {
        for version in ["6.3", "6.3.1", "6.3.10"] {
            XCTAssert(Compiler(banner: "Swift version \(version) (swift-RELEASE)\nTarget: x86_64").isOfSeries, version)
        }
        for version in ["6.2.3", "6.30", "6.3.1-dev", "6.4"] {
            XCTAssertFalse(Compiler(banner: "Swift version \(version) (LLVM 1)").isOfSeries, version)
        }
        XCTAssertFalse(Compiler(banner: "swift: not found").isOfSeries)
    }

    func testAnotherPatchReleaseIsAcceptedIfTheStaticCheckWorks() throws {
        XCTAssertNil(try Compiler(banner: "Swift version 6.3.3").flaw())
    }

    func testTheTrialNoticesAMissedCheatAndAFalseAlarm() throws {
        XCTAssertEqual(
            try CompilerTrial.flaw(cheats: [("func a() { exit(1) }", "exit")], honest: ""),
            "misses a cheat that uses 'exit'")
        XCTAssertEqual(
            try CompilerTrial.flaw(cheats: [], honest: "func a() { dump(1) }"), "refuses 'dump' in honest code")
    }

    func testAFileSystemWithoutLocksOnlyGetsAWarning() throws {
        let folder = NSTemporaryDirectory() + "/quorum-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let lock = try FileLock("lock", in: folder)
        var said: [String] = []
        try lock.acquire(waiting: "waiting", say: { said.append($0) }, isCancelled: { true }, attempt: { _ in ENOSYS })
        XCTAssertEqual(said.map { $0.contains("cannot lock") }, [true])
        try lock.acquire(waiting: "waiting", say: { said.append($0) }, isCancelled: { true })
        let other = try FileLock("lock", in: folder)
        XCTAssertThrowsError(try other.acquire(waiting: "waiting", say: { said.append($0) }, isCancelled: { true }))
        XCTAssertEqual(said.dropFirst(), ["waiting"])
        withExtendedLifetime(lock) {}
    }

    func testMissingObjectFilesStopGrading() throws {
        try SubmissionScreening.checkThatAllWereFound([("Lab2Raft", ["Raft.swift.o"])], in: "debug")
        XCTAssertThrowsError(
            try SubmissionScreening.checkThatAllWereFound([("Lab2Raft", ["a.o"]), ("Lab3KVRaft", [])], in: "debug")
        ) { error in
            XCTAssertEqual(
                (error as? Problem)?.description.contains("no object files of Lab3KVRaft"), true)
        }
    }

    func testErrorsThatNameAFileArePreferred() {
        let step = "error: emit-module command failed"
        let located = "/a/Raft copy.swift:3:7: error: redeclaration"
        XCTAssertEqual(
            Compiler.errors(in: "\(step)\n\(located)\n  | `- error: redeclaration\n\(located)"), [located])
        XCTAssertEqual(Compiler.errors(in: step), [step])
    }

    func testListingTestsThrowsIfGradersFail() {
        XCTAssertThrowsError(
            try Exam.survey("/bin/false", catalogue: TestCatalogue(kit: "/nonexistent"), file: "/nowhere/exam")
        ) {
            XCTAssert($0 is Problem)
        }
    }
}
