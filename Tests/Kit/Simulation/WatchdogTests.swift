import Foundation
import XCTest

@testable import Simulation

/// The watchdog exits the process when a thread blocks, so each blocking run uses a child process.
final class WatchdogTests: XCTestCase {
    func testABlockedThreadEndsTheProcess() throws {
        let outcome = try ChildProcess.run("WatchdogTests/testChildProcessBlocksOnServer")
        XCTAssertEqual(outcome.status, 70, outcome.text)
        XCTAssertTrue(outcome.text.contains("<machine 5 is blocked>"), outcome.text)
        XCTAssertFalse(outcome.text.contains("<went on>"), outcome.text)
    }

    func testWatchdogReportNamesNoMachineWhenTestBodyBlocks() throws {
        let outcome = try ChildProcess.run("WatchdogTests/testChildProcessBlocksInTestBody")
        XCTAssertEqual(outcome.status, 70, outcome.text)
        XCTAssertTrue(outcome.text.contains("<machine nil is blocked>"), outcome.text)
    }

    func testWatchdogDoesNotFireBetweenRunsOrDuringProgress() throws {
        let outcome = try ChildProcess.run("WatchdogTests/testChildProcessFinishesSlowRun")
        XCTAssertEqual(outcome.status, 0, outcome.text)
        XCTAssertTrue(outcome.text.contains("<went on>"), outcome.text)
    }

    func testWatchdogIsPostponedForLimitedTimeWhileCallsComplete() throws {
        let outcome = try ChildProcess.run("WatchdogTests/testChildProcessMakesCallsForever")
        XCTAssertTrue(outcome.text.contains("<went on>"), outcome.text)
        XCTAssertEqual(outcome.status, 70, outcome.text)
    }

    func testWatchdogFiresOnPollingLoopThatMostlySleeps() throws {
        let outcome = try ChildProcess.run("WatchdogTests/testChildProcessPollsForever")
        XCTAssertEqual(outcome.status, 70, outcome.text)
    }

    func testWatchdogIgnoresTimeSpentWaitingForCPU() {
        XCTAssertEqual(Watchdog.charge(used: 0, isAsleep: false), 0)
        XCTAssertEqual(Watchdog.charge(used: 0.02, isAsleep: false), 0.02)
        XCTAssertEqual(Watchdog.charge(used: 0.02, isAsleep: nil), 0.02)
        XCTAssertEqual(Watchdog.charge(used: 0.02, isAsleep: true), 1)
        XCTAssertEqual(Watchdog.charge(used: 0.0001, isAsleep: nil), 1)
        XCTAssertEqual(Watchdog.charge(used: 30, isAsleep: false), 1)
    }

    /// The step needs 0.2 s of processor time, but gets it in small slices over three seconds.
    func testWatchdogDoesNotFireWhenHostStalls() throws {
        let outcome = try ChildProcess.run("WatchdogTests/testChildProcessFinishesDespiteStopSignals")
        XCTAssertEqual(outcome.status, 0, outcome.text)
        XCTAssertTrue(outcome.text.contains("<went on>"), outcome.text)
    }

    func testWatchdogTimeoutDefaultsToTenSeconds() throws {
        let outcome = try ChildProcess.run("WatchdogTests/testChildProcessPrintsWatchdogTimeout")
        XCTAssertTrue(outcome.text.contains("<10, then 3>"), outcome.text)
    }

    // MARK: - In a process of their own

    func testChildProcessBlocksOnServer() throws {
        try ChildProcess.skipUnlessChild()
        try block(onMachine: 5)
    }

    func testChildProcessBlocksInTestBody() throws {
        try ChildProcess.skipUnlessChild()
        try block(onMachine: -1)
    }

    func testChildProcessPrintsWatchdogTimeout() throws {
        try ChildProcess.skipUnlessChild()
        let patience = Watchdog.patience
        Watchdog.patience = 3
        print("<\(patience), then \(Watchdog.patience)>")
    }

    func testChildProcessPollsForever() throws {
        try ChildProcess.skipUnlessChild()
        Watchdog.patience = 1
        try simulate { _, _ in while true { usleep(200_000) } }
    }

    func testChildProcessFinishesDespiteStopSignals() throws {
        try ChildProcess.skipUnlessChild()
        Watchdog.patience = 1
        let staller = Process()
        staller.executableURL = URL(fileURLWithPath: "/bin/sh")
        let stall = "kill -STOP \(getpid()); sleep 0.4; kill -CONT \(getpid()); sleep 0.01"
        staller.arguments = ["-c", "for n in 1 2 3 4 5 6 7 8; do \(stall); done"]
        try staller.run()
        try simulate { _, _ in
            StandardClocks.restore()
            let start = ContinuousClock.now
            let used = clock()
            while ContinuousClock.now - start < .seconds(3), clock() - used < CLOCKS_PER_SEC / 5 {}
        }
        print("<went on>")
        staller.waitUntilExit()
    }

    func testChildProcessFinishesSlowRun() throws {
        try ChildProcess.skipUnlessChild()
        Watchdog.patience = 1
        try simulate { _, _ in }
        Thread.sleep(forTimeInterval: 2.2)
        let start = ContinuousClock.now
        try simulate { _, machine in
            StandardClocks.restore()
            while ContinuousClock.now - start < .milliseconds(2200) { try await machine.sleep(for: .milliseconds(1)) }
        }
        print("<went on>")
    }

    func testChildProcessMakesCallsForever() throws {
        try ChildProcess.skipUnlessChild()
        Watchdog.patience = 1
        try simulate { simulator, _ in
            for _ in 0..<30 {
                usleep(100_000)
                simulator.callDidReturn()
            }
            print("<went on>")
            while true { simulator.callDidReturn() }
        }
    }

    private func block(onMachine number: Int) throws {
        Watchdog.patience = 1
        Watchdog.onAlarm { machine in print("<machine \(machine.map(String.init) ?? "nil") is blocked>") }
        let simulator = Simulator(seed: 1)
        let machine = simulator.boot(number: number, name: "S\(number)")
        try simulator.run(on: machine) {
            try await machine.sleep(for: .seconds(1))
            Self.block()
        }
        print("<went on>")
    }

    private static func block() {
        DispatchSemaphore(value: 0).wait()
    }
}
