import Foundation
import XCTest

@testable import Harness
@testable import HarnessCore

final class StepOrderTests: XCTestCase {
    private let text = """
        ```sh
        swift test --filter Lab2
        ```
        ### Step 1: begin
        Do not run `swift test --filter Lab2A` yet.
        swift test --filter 'Lab2A.*/testZ$'
        ### Step 2: continue
        LAB_SEEDS=1 swift test --filter 'Lab2A.*/(testY|testZ|testB)$'   # a comment
        swift test --filter '('
        swift test --filter Lab2A
        """

    func testTestsAreSortedByPartThenStepThenFilterPosition() {
        let order = [
            "Lab2ATests.C/testZ", "Lab2ATests.B/testY", "Lab2ATests.A/testB", "Lab2ATests.A/testA",
            "Lab2ATests.A/testZZ", "Lab2BTests.A/testA",
        ]
        XCTAssertEqual(StepOrder.sorted(order.sorted()) { _ in LabPage(lab: "Lab2Raft", text: text) }, order)
        XCTAssertEqual(StepOrder.sorted(order.reversed()) { _ in LabPage(lab: "Lab2Raft", text: text) }, order)
    }

    func testTestsAreSortedByNameWithoutHandout() {
        let order = ["Lab2ATests.A/testB", "Lab2ATests.C/testA", "Lab3ATests.A/testA"]
        XCTAssertEqual(StepOrder.sorted(order.reversed()) { _ in nil }, order)
    }

    func testDefaultOrderComesFromLabHandout() {
        let order = [
            "Lab2ATests.ElectionTests/testInitialElection", "Lab2ATests.AdverseElectionTests/testElectionsInChaos",
        ]
        XCTAssertEqual(StepOrder.sorted(order.sorted()), order)
    }
}
