import Simulation
import XCTest

/// Machines that stand still for a while.
final class PauseTests: XCTestCase {
    /// Its timers are due meanwhile, and its clock runs on.
    func testNothingRunsDuringAPause() throws {
        try simulate { simulator, machine in
            let (server, notes) = (simulator.boot(number: 1, name: "S1"), Notes())
            server.spawn {
                for _ in 0..<4 {
                    try? await server.sleep(for: .milliseconds(10))
                    notes.add("\(server.localTime)")
                }
            }
            try await machine.sleep(for: .milliseconds(25))
            server.pause(for: .milliseconds(100))
            // One that ends earlier changes nothing.
            server.pause(for: .milliseconds(10))
            try await machine.sleep(for: .seconds(1))
            XCTAssertEqual(notes.lines, ["0.010000 s", "0.020000 s", "0.125000 s", "0.135000 s"])
        }
    }

    func testAPauseIsEndedEarly() throws {
        try simulate { simulator, machine in
            let (server, notes) = (simulator.boot(number: 1, name: "S1"), Notes())
            server.pause(for: .seconds(100))
            server.spawn { notes.add("\(server.localTime)") }
            try await machine.sleep(for: .milliseconds(7))
            XCTAssertEqual(notes.lines, [])
            server.endPause()
            try await machine.sleep(for: .milliseconds(1))
            XCTAssertEqual(notes.lines, ["0.007000 s"])
        }
    }

    /// A crash ends what stands still, too, so that it frees its memory.
    func testACrashDuringAPause() throws {
        try simulate { simulator, machine in
            let (server, census) = (simulator.boot(number: 1, name: "S1"), Census())
            server.spawn {
                let subject = census.subject()
                try? await server.sleep(for: .milliseconds(10))
                subject.stay()
            }
            try await machine.sleep(for: .milliseconds(5))
            server.pause(for: .seconds(100))
            try await machine.sleep(for: .milliseconds(10))
            XCTAssertEqual(census.living, 1)
            server.crash()
            try await machine.sleep(for: .milliseconds(1))
            XCTAssertEqual(census.living, 0)
        }
    }
}
