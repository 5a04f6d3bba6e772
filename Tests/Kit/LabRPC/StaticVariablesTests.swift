import Synchronization
import XCTest

@testable import Simulation

/// Each server has its own static variables. That applies only to modules named like labs, so these tests are in
/// `LabRPCTests`.
final class StaticVariablesTests: XCTestCase {
    private func makeVariables() throws -> StaticVariables {
        try XCTUnwrap(StaticVariables { $0 == "LabRPCTests" }, "the program has no table of symbols")
    }

    func testEachServerHasItsOwnStaticVariables() throws {
        let variables = try makeVariables()
        let one = variables.makeValues()
        let other = variables.makeValues()
        variables.load(one)
        SampleStatics.number += 5
        SampleStatics.words.withLock { $0["a"] = "of one" }
        variables.load(other)
        XCTAssertEqual(SampleStatics.number, 1)
        XCTAssertNil(SampleStatics.words.withLock { $0["a"] })
        SampleStatics.words.withLock { $0["a"] = "of the other" }
        variables.load(one)
        XCTAssertEqual(SampleStatics.number, 6)
        XCTAssertEqual(SampleStatics.words.withLock { $0["a"] }, "of one")
        variables.load(other)
        XCTAssertEqual(SampleStatics.words.withLock { $0["a"] }, "of the other")
        variables.reset()
        XCTAssertEqual(SampleStatics.number, 1)
        XCTAssertNil(SampleStatics.words.withLock { $0["a"] })
    }

    func testModuleWithoutStaticVariablesNeedsNoIsolation() {
        XCTAssertNil(StaticVariables { $0 == "LabWithoutVariables" })
    }

    /// Each incarnation of a server has its own values. All other machines share one set.
    func testStaticsArePerServerIncarnationAndSharedByClients() throws {
        guard StaticVariables.ofLabs == nil else { throw XCTSkip("the labs have static variables of their own") }
        let simulator = Simulator(seed: 1, statics: try makeVariables())
        let tester = simulator.boot(number: 0, name: "test")
        try simulator.run(on: tester) {
            let client = simulator.boot(number: 1, name: "C0")
            let server = simulator.boot(number: 2, name: "S0", isServer: true)
            client.perform { SampleStatics.number += 1 }
            XCTAssertEqual(tester.perform { SampleStatics.number }, 2)
            server.perform { SampleStatics.number += 10 }
            XCTAssertEqual(server.perform { SampleStatics.number }, 11)
            XCTAssertEqual(client.perform { SampleStatics.number }, 2)
            server.crash()
            let next = simulator.boot(number: 2, name: "S0", isServer: true)
            XCTAssertEqual(next.perform { SampleStatics.number }, 1)
            XCTAssertEqual(simulator.bootForTrial(number: 2, name: "S0").perform { SampleStatics.number }, 1)
        }
        XCTAssertEqual(SampleStatics.number, 1)
    }
}

private enum SampleStatics {
    nonisolated(unsafe) static var number = 1
    static let words = Mutex<[String: String]>([:])
    static let constant = Duration.seconds(1)
}
