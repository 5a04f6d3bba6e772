import XCTest

@testable import Harness
@testable import SimulatedWorld

final class RunResultTests: XCTestCase {
    func testComparingEqualDigestsKeepsFirstResult() {
        let (first, second) = (sampleResult(failure: sampleFailure), sampleResult())
        XCTAssertEqual(first.compared(with: second).failure, sampleFailure)
        XCTAssertNil(second.compared(with: second).failure)
    }
}
