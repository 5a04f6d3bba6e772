import Foundation
import Simulation
import XCTest

/// Runs `body` on the machine `S0` of a new simulation.
@discardableResult
func simulate(
    seed: UInt64 = 1, limits: Limits = Limits(),
    _ body: @escaping @Sendable (Simulator, Machine) async throws -> Void
) throws -> Simulator {
    let simulator = Simulator(seed: seed, limits: limits)
    let machine = simulator.boot(number: 0, name: "S0")
    try simulator.run(on: machine) { try await body(simulator, machine) }
    return simulator
}

/// The failure that ends a simulation of `body`.
func failure(
    seed: UInt64 = 1, limits: Limits = Limits(), file: StaticString = #filePath, line: UInt = #line,
    _ body: @escaping @Sendable (Simulator, Machine) async throws -> Void
) throws -> SimulationFailure {
    do {
        try simulate(seed: seed, limits: limits, body)
    } catch let failure as SimulationFailure {
        return failure
    }
    XCTFail("the run did not fail", file: file, line: line)
    throw XCTSkip("no failure to look at")
}

/// Lines that a run records for the test to check; written on the run's thread only.
final class Notes: @unchecked Sendable {
    private(set) var lines: [String] = []

    func add(_ line: String) { lines.append(line) }
}

/// Creates objects, and counts how many are still allocated.
final class LiveObjectCounter: @unchecked Sendable {
    private(set) var liveCount = 0

    final class Subject: Sendable {
        private let objects: LiveObjectCounter

        init(_ objects: LiveObjectCounter) {
            self.objects = objects
            objects.liveCount += 1
        }

        deinit { objects.liveCount -= 1 }

        func keepAlive() {}
    }

    func subject() -> Subject { Subject(self) }
}

extension Machine {
    /// Sleeps by this machine's clock.
    func sleep(for duration: Duration) async throws {
        try await sleep(until: localTime + duration)
    }
}

extension Duration {
    static func minutes(_ count: Int) -> Duration { .seconds(60 * count) }
}
