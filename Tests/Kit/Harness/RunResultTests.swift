import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld

final class RunResultTests: XCTestCase {
    func testComparingEqualDigestsKeepsFirstResult() {
        let first = sampleResult(failure: sampleFailure)
        let second = sampleResult()
        XCTAssertEqual(first.compared(with: second).failure, sampleFailure)
        XCTAssertNil(second.compared(with: second).failure)
    }
}
