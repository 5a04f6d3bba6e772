import XCTest

@testable import GradePolicy
@testable import Harness
@testable import HarnessCore

/// Whether a failure in a test that an instructor has added is attributed to the test or to the solution.
final class AddedTestTests: XCTestCase {
    private struct ErrorOfAClerk: Error {}

    private func finding(in test: String, _ body: @escaping @Sendable (CustomCluster) throws -> Void) -> Finding? {
        let judge: Judge = Judge(test: test, rubric: .sample, profile: .standard)
        return Scenario(CustomCluster.self, (), timeLimit: .seconds(1), judge: judge, body: body).run(seed: 1).finding
    }

    func testInvalidArgumentIsAnErrorOfTheTest() throws {
        let body: @Sendable (CustomCluster) -> Void = { $0.world.network.setSlowdown(2, of: 7) }
        XCTAssertEqual(finding(in: "Lab9ATests.T/testPlain", body)?.failure.kind, .testError)
        let found: Finding = try XCTUnwrap(finding(in: "Exam.T/testPlain", body))
        XCTAssertEqual(found.failure.kind, .testError)
        XCTAssertNil(found.citation.requirement)
    }

    func testFolderNameOverridesLabPartInClassName() {
        let tests = ["Lab3BExam.Lab4BTests/testA", "Lab4BExam.Lab4BTests/testA", "Exam.Lab4BTests/testA"]
        XCTAssertEqual(tests.map { TestName($0).overriddenPart }, ["Lab4B", nil, nil])
    }

    func testUnknownErrorIsAttributedToSolution() {
        XCTAssertEqual(finding(in: "Exam.T/testPlain") { _ in throw ErrorOfAClerk() }?.citation.requirement, "Kit.4")
    }
}
