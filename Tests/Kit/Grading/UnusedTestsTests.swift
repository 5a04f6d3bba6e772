import XCTest

@testable import Grading

/// Which hidden tests can be edited without grading a class again.
final class UnusedTestsTests: FolderTestCase {
    private func unused(by asked: String...) throws -> [String] {
        try KitBuilder(kit: folder, home: folder, labs: ["Lab2Raft"], asked: asked).unusedTests
            .map { String($0.trimmingPrefix("\(folder)/package/Tests/").dropLast(".swift".count)) }.sorted()
    }

    func testOnlyFilesThatCannotAffectTheAssignmentAreUnused() throws {
        let files = [
            "Lab2Raft/2A/T": "", "Lab2Raft/2A/Exam/T": "", "Lab2Raft/2B/T": "", "Lab2Raft/2B/Exam/T": "",
            "Lab2Raft/MIT/T": "", "Hidden/Loose": "class Lab2BLoose {}",
            "Hidden/Lab2AExam/T": "", "Hidden/Lab2BExam/T": "", "Hidden/Mixed/A": "final class\n Lab2AMixed {}",
            "Hidden/Mixed/Helpers/B": "class Lab2BMixed {}",
        ]
        for (name, text) in files { try put("package/Tests/\(name).swift", text) }
        XCTAssertEqual(try unused(by: "Lab2A"), ["Hidden/Lab2BExam/T", "Hidden/Loose", "Lab2Raft/2B/Exam/T"])
        XCTAssertEqual(try unused(by: "Lab2B"), ["Hidden/Lab2AExam/T", "Lab2Raft/2A/Exam/T"])
        XCTAssertEqual(try unused(by: "Lab2") + unused(), [])
        try put("package/Tests/Hidden/Lab2BExam/T.swift", "import Lab2Raft")
        XCTAssertEqual(try unused(by: "Lab2A"), ["Lab2Raft/2B/Exam/T"])
    }
}
