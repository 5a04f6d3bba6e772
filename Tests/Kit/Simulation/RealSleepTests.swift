import XCTest

@testable import Simulation

/// Sleeping on a real clock ends the run, wherever it happens.
final class RealSleepTests: XCTestCase {
    #if compiler(>=6.5)
        override func setUpWithError() throws { throw XCTSkip("this compiler builds without the check") }
    #endif

    private func assertIsRefused(
        file: StaticString = #filePath, line: UInt = #line, _ body: @escaping @Sendable () async throws -> Void
    ) throws {
        let failure = try failure(file: file, line: line) { simulator, machine in
            let server = simulator.boot(number: 3, name: "S3")
            try await machine.sleep(for: .milliseconds(250))
            server.spawn { try? await body() }
            try await machine.sleep(for: .seconds(10))
        }
        XCTAssertEqual(failure.kind, .realSleep, file: file, line: line)
        XCTAssertEqual(failure.machine, 3, file: file, line: line)
        XCTAssertEqual(
            failure.message,
            "S3 slept on a real clock at 0.250000 s (Task.sleep or ContinuousClock). Sleep in virtual time "
                + "instead, with 'try await node.clock.sleep(for:)'.",
            file: file, line: line)
    }

    func testTaskSleepForDurationFailsRun() throws {
        try assertIsRefused { try await Task.sleep(for: .milliseconds(1)) }
    }

    func testTaskSleepNanosecondsFailsRun() throws {
        try assertIsRefused { try await Task.sleep(nanoseconds: 1_000_000) }
    }

    func testContinuousClockSleepFailsRun() throws {
        try assertIsRefused { try await ContinuousClock().sleep(for: .milliseconds(1)) }
    }

    func testSuspendingClockSleepFailsRun() throws {
        try assertIsRefused { try await SuspendingClock().sleep(for: .milliseconds(1)) }
    }

    func testRealSleepInUnstructuredTaskFailsRun() throws {
        try assertIsRefused { try await Task { try await Task.sleep(for: .milliseconds(1)) }.value }
    }

    func testRealSleepInDetachedTaskFailsRun() throws {
        try assertIsRefused { try await Task.detached { try await Task.sleep(for: .milliseconds(1)) }.value }
    }

    func testRealSleepInTaskGroupFailsRun() throws {
        try assertIsRefused {
            await withDiscardingTaskGroup { group in
                group.addTask { try? await Task.sleep(for: .milliseconds(1)) }
            }
        }
    }

    private actor Plain {
        func doze() async throws { try await Task.sleep(for: .milliseconds(1)) }
    }

    func testRealSleepInDefaultActorFailsRun() throws {
        try assertIsRefused { try await Plain().doze() }
    }
}
