import CPlatform
import Foundation
import XCTest

@testable import Simulation

final class StandardClockTests: XCTestCase {
    private static let firstDate = 1_735_689_600.0

    /// Each gives seconds since a moment of its own.
    private static func readings(since start: (ContinuousClock.Instant, SuspendingClock.Instant)) -> [Double] {
        var day = timeval()
        gettimeofday(&day, nil)
        return [
            Date().timeIntervalSince1970, -Date(timeIntervalSince1970: 0).timeIntervalSinceNow,
            (ContinuousClock.now - start.0) / .seconds(1), (SuspendingClock().now - start.1) / .seconds(1),
            Double(DispatchTime.now().uptimeNanoseconds) / 1e9, ProcessInfo.processInfo.systemUptime,
            Double(day.tv_sec), Double(time(nil)),
        ]
    }

    func testEveryClockFollowsItsMachine() throws {
        guard quorum_has_virtual_clocks() else { return }
        let notes = Notes()
        try simulate { simulator, machine in
            XCTAssertEqual(Date().timeIntervalSince1970, Self.firstDate)
            let start = (ContinuousClock.now, SuspendingClock.now)
            let before = Self.readings(since: start)
            let slow = simulator.boot(number: 1, name: "S1", clockRate: 0.5)
            try await machine.sleep(for: .seconds(60))
            for (reader, seconds) in [(machine, 60.0), (slow, 30), (nil, 60)] {
                let after = simulator.perform(as: reader) { Self.readings(since: start) }
                XCTAssertEqual(zip(after, before).map(-), before.map { _ in seconds })
                notes.add("read")
            }
        }
        XCTAssertEqual(notes.lines.count, 3)
    }

    func testTheTimeStaysRealForOtherThreadsForProgressAndAfterTheRun() throws {
        let start = Date()
        let notes = Notes()
        @Sendable func note(_ reader: String) { if Date() >= start { notes.add(reader) } }
        try simulate { simulator, machine in
            let done = DispatchSemaphore(value: 0)
            Thread.detachNewThread {
                note("thread")
                done.signal()
            }
            Self.wait(for: done)
            simulator.didProgress = { note("progress") }
            for _ in 0..<300 { try await machine.sleep(for: .milliseconds(1)) }
        }
        note("afterwards")
        XCTAssertEqual(Set(notes.lines), ["thread", "progress", "afterwards"])
    }

    func testARunCanLeaveTheClocksAlone() throws {
        let start = Date()
        let simulator = Simulator(seed: 1)
        simulator.takesOverClocks = false
        try simulator.run(on: simulator.boot(number: 0, name: "S0")) { XCTAssertGreaterThanOrEqual(Date(), start) }
    }

    func testAReadingIsReportedExactlyWhereItIsReal() throws {
        let start = (date: Date(), continuous: ContinuousClock.now, suspending: SuspendingClock.now)
        let (uptime, wall) = (DispatchTime.now(), DispatchWallTime.now())
        let areReal: [@Sendable () -> Bool] = [
            { Date() >= start.date }, { Date.now >= start.date }, { start.date.timeIntervalSinceNow <= 0 },
            { (1000..<2000).contains(Date(timeIntervalSinceNow: 1000).timeIntervalSince(start.date)) },
            { ContinuousClock.now >= start.continuous }, { ContinuousClock().now >= start.continuous },
            { start.continuous <= .now }, { SuspendingClock.now >= start.suspending },
            { SuspendingClock().now >= start.suspending }, { start.suspending <= .now },
            { DispatchTime.now() >= uptime }, { DispatchWallTime.now() >= wall },
        ]
        for (index, isReal) in areReal.enumerated() {
            let notes = Notes()
            try simulate { simulator, _ in
                simulator.didReadRealClock = { notes.add("read") }
                XCTAssertEqual(isReal(), !quorum_has_virtual_clocks(), "\(index)")
            }
            XCTAssertEqual(notes.lines.isEmpty, quorum_has_virtual_clocks(), "\(index)")
        }
    }

    private static func wait(for semaphore: DispatchSemaphore) { semaphore.wait() }
}
