import Simulation
import XCTest

/// Paused machines.
final class PauseTests: XCTestCase {
    /// The machine's clock keeps running, and timers that expire during the pause fire when it ends.
    func testNothingRunsDuringAPause() throws {
        try simulate { simulator, machine in
            let server = simulator.boot(number: 1, name: "S1")
            let notes = Notes()
            server.spawn {
                for _ in 0..<4 {
                    try? await server.sleep(for: .milliseconds(10))
                    notes.add("\(server.localTime)")
                }
            }
            try await machine.sleep(for: .milliseconds(25))
            server.pause(for: .milliseconds(100))
            // A second, shorter pause has no effect.
            server.pause(for: .milliseconds(10))
            try await machine.sleep(for: .seconds(1))
            XCTAssertEqual(notes.lines, ["0.010000 s", "0.020000 s", "0.125000 s", "0.135000 s"])
        }
    }

    func testPauseCanBeEndedEarly() throws {
        try simulate { simulator, machine in
            let server = simulator.boot(number: 1, name: "S1")
            let notes = Notes()
            server.pause(for: .seconds(100))
            server.spawn { notes.add("\(server.localTime)") }
            try await machine.sleep(for: .milliseconds(7))
            XCTAssertEqual(notes.lines, [])
            server.endPause()
            try await machine.sleep(for: .milliseconds(1))
            XCTAssertEqual(notes.lines, ["0.007000 s"])
        }
    }

    /// A crash also ends paused tasks, so that their memory is freed.
    func testCrashFreesPausedTasks() throws {
        try simulate { simulator, machine in
            let server = simulator.boot(number: 1, name: "S1")
            let objects = LiveObjectCounter()
            server.spawn {
                let subject = objects.subject()
                try? await server.sleep(for: .milliseconds(10))
                subject.keepAlive()
            }
            try await machine.sleep(for: .milliseconds(5))
            server.pause(for: .seconds(100))
            try await machine.sleep(for: .milliseconds(10))
            XCTAssertEqual(objects.liveCount, 1)
            server.crash()
            try await machine.sleep(for: .milliseconds(1))
            XCTAssertEqual(objects.liveCount, 0)
        }
    }
}
