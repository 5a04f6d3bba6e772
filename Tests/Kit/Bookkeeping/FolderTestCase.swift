import Foundation
import XCTest

@testable import Grading

/// A test with a temporary folder, in which it makes its submissions.
class FolderTestCase: XCTestCase {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)").path
    let raft = ["Lab2Raft/Raft.swift"]
    var wanted = ["Lab2Raft"]

    var labs: LabFolders {
        LabFolders(
            wanted: wanted,
            skeleton: [
                "Lab2Raft": ["Raft.swift", "Log.swift", "Messages.swift"],
                "Lab3KVRaft": ["Clerk.swift", "KVServer.swift", "Messages.swift"],
            ])
    }

    override func setUpWithError() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    }

    override func tearDownWithError() throws { try shell("rm -rf '\(folder)'") }

    func shell(_ script: String, line: UInt = #line) throws {
        let result = try Tool.run(["sh", "-ec", script], in: folder)
        XCTAssertEqual(result.ending, .status(0), result.output, line: line)
    }

    func require(_ program: String) throws {
        let found = try Tool.run(["sh", "-c", "command -v \(program)"]).ending == .status(0)
        try XCTSkipUnless(found, "\(program) is not installed")
    }

    func put(_ path: String, _ text: String = "struct Raft {}\n") throws { try put(path, Data(text.utf8)) }

    func put(_ path: String, _ data: Data) throws {
        let url = URL(fileURLWithPath: "\(folder)/\(path)")
        try FileManager.default.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try data.write(to: url)
    }

    func read(_ path: String) throws -> Submission { try Submission(at: "\(folder)/\(path)", labs: labs) }
}
