import XCTest

@testable import StudentCommands

/// Which labs the student's commands build for a test.
final class TestBundleTests: XCTestCase {
    func testATargetDecidesTheLabEvenIfAnotherLabHasThatMethod() {
        XCTAssertEqual(TestBundle.labs(of: "testRejoin"), ["Lab2"])
        XCTAssertEqual(TestBundle.labs(of: "ReplicationTests/testRejoin"), ["Lab2"])
        XCTAssertEqual(TestBundle.labs(of: "OwnLab3KVRaftTests.MyTests/testRejoin"), ["Lab3"])
        XCTAssertEqual(TestBundle.labs(of: "Exam.Lab4BTests/testRejoin"), ["Lab4"])
        XCTAssertEqual(TestBundle.labs(of: "Exam.ExamTests/testRejoin"), [])
    }
}
