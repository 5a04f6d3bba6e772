import XCTest

@testable import StudentCommands

/// Which labs the student's commands build for a test.
final class LabSelectionTests: XCTestCase {
    func testATargetDecidesTheLabEvenIfAnotherLabHasThatMethod() {
        XCTAssertEqual(LabSelection.labs(of: "testRejoin"), ["Lab2"])
        XCTAssertEqual(LabSelection.labs(of: "ReplicationTests/testRejoin"), ["Lab2"])
        XCTAssertEqual(LabSelection.labs(of: "OwnLab3KVRaftTests.MyTests/testRejoin"), ["Lab3"])
        XCTAssertEqual(LabSelection.labs(of: "Exam.Lab4BTests/testRejoin"), ["Lab4"])
        XCTAssertEqual(LabSelection.labs(of: "Exam.ExamTests/testRejoin"), [])
    }
}
