import Foundation
import XCTest

/// Checks that buggy and correct variants apply to the reference solution, and that malformed variant files are
/// reported.
final class VariantProcessTests: ProcessTestCase {
    private let header = "Bug: B.\nRule: R.\nExpect: Lab2ATests.T/test\n"
    private let planted = "@@ write Lab2Raft/New.swift\n+let planted = 1\n"

    /// Writes a bug variant with this text after its header, and applies it to create a solution in `out/bug`.
    private func apply(
        _ text: String, as name: String = "bug.edit", _ status: Int32, _ message: String, line: UInt = #line
    ) throws {
        for old in ["own", "out"] { try? FileManager.default.removeItem(atPath: "\(folder)/\(old)") }
        try write(header + text, to: "own/\(name)")
        try expect([labs, "zoo", "own", "--to", "out"], status, message, line: line)
    }

    private var isExtended: Bool { exists("out/bug/Lab2Raft/Raft+Lease.swift") }

    func testEveryVariantApplies() throws {
        let folders = try FileManager.default.contentsOfDirectory(atPath: "\(repository)/Tests").sorted()
            .flatMap { lab in ["Bugs", "Alternatives"].map { "\(repository)/Tests/\(lab)/\($0)" } }
            .filter { FileManager.default.fileExists(atPath: $0) }
        try expect([labs, "zoo", "--check", "\(repository)/Tests/Project/Unfinished"] + folders, 0, " apply")
    }

    func testAFolderWithoutVariantsIsRefused() throws {
        try expect([labs, "zoo", "nowhere"], 2, "nowhere holds no")
    }

    func testBugVariantsStillApplyAfterRefactoring() throws {
        try copyKit()
        let reference = "kit/Sources/Lab2Raft/Reference"
        let rewrap =
            #"/^ *\/\//d; s/^( +)guard (.*) else \{ return \}$/\1\/\/ New.\n\1guard \2 else {\n\1  return\n\1}/"#
        let files = try FileManager.default.contentsOfDirectory(atPath: "\(folder)/\(reference)")
        try expect(["sed", "-i", "-E", rewrap] + files.map { "\(reference)/\($0)" }, 0)
        try expect(["mv", "\(reference)/Log.swift", "\(reference)/Entries.swift"], 0)
        try expect([labs, "zoo", "--kit", "kit", "--check", "kit/Tests/Lab2Raft/Bugs"], 0, " apply")
    }

    func testBugVariantCanBeBasedOnAlternativeSolution() throws {
        let text = "On: Lab2Raft/one-actor-that-polls\n" + planted
        try apply(text.replacingOccurrences(of: "\n", with: "\r\n"), 0, "1 of 1 apply")
        XCTAssertEqual(try contents(of: "out/bug/Lab2Raft/New.swift"), "let planted = 1\n")
        XCTAssertFalse(exists("out/bug/Lab2Raft/RaftCore.swift"))
        try expect([labs, "zoo", "own", "--to", "out"], 1, "exists already")
    }

    func testBugVariantCanRequireExtendedRaft() throws {
        try apply(planted, 0, "1 of 1 apply")
        XCTAssertFalse(isExtended)
        try apply("On: Lab6\n" + planted, 0, "1 of 1 apply")
        XCTAssert(isExtended)
    }

    func testMalformedEditFileIsExplained() throws {
        let rows = [
            ("", "it changes nothing"),
            ("On: Lab66\n", "there is no Lab66"),
            ("On: Lab2Raft/nothing\n", "there is no alternative Lab2Raft/nothing"),
            ("@@ Lab2Raft Raft.nothing\n-a\n", "line 4 does not apply: there is no Raft.nothing"),
            ("@@ Lab2Raft Raft.run\n-nothing()\n", "Raft.run does not have its old code"),
            ("@@ Lab2Raft Raft\n-}\n", "more than once"),
            ("@@ Lab2Raft Raft\n+var new = 1\n", "it needs a line of old code"),
            ("@@ Lab2Raft Raft\nvar new = 1\n", "line 5 must begin with"),
            ("@@ write ../Outside.swift\n+let a = 1\n", "line 4 is not understood"),
        ]
        for (text, message) in rows { try apply(text, 1, message) }
    }

    func testAUnifiedDiffAppliesBelowAnOutdatedComment() throws {
        func diff(_ file: String, replacing old: String) -> String {
            "--- a/Lab2Raft/\(file)\n+++ b/Lab2Raft/\(file)\n@@ -1,2 +1,2 @@\n // An outdated comment.\n"
                + "-\(old)\n+let planted = 1\n"
        }
        try apply(diff("RaftCore.swift", replacing: "static let batchSize = 64"), as: "bug.patch", 0, "1 of 1 apply")
        try expect(file: "out/bug/Lab2Raft/RaftCore.swift", contains: "let planted = 1")
        XCTAssertFalse(isExtended)
        // This line is only in the extended Raft.
        try apply(diff("Raft.swift", replacing: "var reads = ReadState()"), as: "bug.patch", 0, "1 of 1 apply")
        XCTAssert(isExtended)
        for old in ["static let batchSize = 65", "role = .follower"] {
            try apply(diff("RaftCore.swift", replacing: old), as: "bug.patch", 1, "no longer applies")
        }
    }

    func testCheatPatchesApplyToReferenceSolution() throws {
        let cheats = "\(repository)/Tests/Project/Cheats"
        let patches = try FileManager.default.contentsOfDirectory(atPath: cheats).map { "\(cheats)/\($0)" }
            .filter { try $0.hasSuffix(".patch") && read($0).contains("Base: reference") }
        XCTAssertFalse(patches.isEmpty)
        try expect(["cp", "-R", "\(repository)/Sources/Lab2Raft/Reference", "Lab2Raft"], 0)
        let outside = ["GIT_CEILING_DIRECTORIES": FileManager.default.temporaryDirectory.path]
        for patch in patches { try expect(["git", "apply", "--check", patch], 0, environment: outside) }
    }
}
