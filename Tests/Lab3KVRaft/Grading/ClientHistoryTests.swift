import Linearizability
import Simulation
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import SimulatedWorld
import KeyValueClients

final class ClientHistoryTests: XCTestCase {
    /// A restarted client has a new number in the history, but the report must name its machine.
    func testFailureNamesMachineOfRestartedClient() {
        var history = ClientHistory<KeyValueModel>()
        history.setMachine(of: 0, to: 0)
        history.setMachine(of: 1, to: 0)
        let put = history.begin(.put(key: "x", value: "a"), by: 0, at: .zero)
        history.end(put, .done, at: .zero + .seconds(1))
        let get = history.begin(.get(key: "x"), by: 1, at: .zero + .seconds(2))
        history.end(get, .value(""), at: .zero + .seconds(3))
        // A later operation that is unrelated to the violation.
        let later = history.begin(.get(key: "y"), by: 1, at: .zero + .seconds(4))
        history.end(later, .value(""), at: .zero + .seconds(5))
        let failure = history.failure(question: "Why?", section: "8")
        XCTAssertEqual(failure?.nodes, [0])
        XCTAssertEqual(failure?.question, "Why?")
        XCTAssertEqual(failure?.lastEvent, .zero + .seconds(3))
    }
}
