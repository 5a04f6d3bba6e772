import Lab2RaftSolution
import LabHarness
import XCTest

final class Lab2AFalseAssertions: LabTestCase {
    func testBefore() {
        XCTFail("before")
        simulate { _ in }
    }

    func testInside() {
        simulate { XCTAssertEqual($0.world.now.seconds, 99) }
    }

    func testUnwrap() {
        simulate { _ in _ = try XCTUnwrap(Int("one")) }
    }

    func testAfter() {
        simulate { _ in }
        XCTFail("after")
    }

    func testTearDown() {
        addTeardownBlock { XCTFail("in tearDown") }
        simulate { _ in }
    }
}
