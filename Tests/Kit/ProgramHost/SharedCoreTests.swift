import Foundation
import Spawning
import XCTest

@testable import ProgramHost

final class SharedCoreTests: XCTestCase {
    private func withSleeper(_ body: (pid_t, CoreSet) throws -> Void) throws {
        guard let allowed = CoreSet(of: 0), allowed.cores.count > 1 else { throw XCTSkip("needs Linux and two cores") }
        let sleeper = try ChildProcess(["/bin/sleep", "60"], environment: [:], descriptors: [0, 1, 2])
        defer { sleeper.kill() }
        defer { _ = allowed.apply(to: 0) }
        try body(sleeper.pid, allowed)
    }

    private func claim(for process: pid_t) throws -> CoreClaim {
        guard let claim = CoreClaim(for: [process]) else { throw XCTSkip("no core is free") }
        return claim
    }

    func testAClaimConfinesBothUntilItIsReleased() throws {
        try withSleeper { sleeper, allowed in
            let claim = try claim(for: sleeper)
            XCTAssertEqual([CoreSet(of: 0)?.cores, CoreSet(of: sleeper)?.cores], [[claim.core], [claim.core]])
            claim.release()
            XCTAssertEqual([CoreSet(of: 0), CoreSet(of: sleeper)], [allowed, allowed])
        }
    }

    func testNoCoreIsClaimedTwice() throws {
        try withSleeper { sleeper, allowed in
            var claims = [try claim(for: sleeper)]
            defer { for claim in claims { claim.release() } }
            for _ in allowed.cores {
                XCTAssert(allowed.apply(to: 0))
                if let claim = CoreClaim(for: []) { claims.append(claim) }
            }
            XCTAssertEqual(Set(claims.map(\.core)).count, claims.count)
        }
    }

    func testAUsersChoiceOfCoresStays() throws {
        try withSleeper { sleeper, allowed in
            let first = CoreSet(only: allowed.cores[0])
            XCTAssert(first.apply(to: sleeper))
            XCTAssertNil(CoreClaim(for: [sleeper]))
            XCTAssertEqual([CoreSet(of: 0), CoreSet(of: sleeper)], [allowed, first])

            XCTAssert(allowed.apply(to: sleeper))
            let claim = try claim(for: sleeper)
            let other = CoreSet(only: try XCTUnwrap(allowed.cores.first { $0 != claim.core }))
            XCTAssert(other.apply(to: sleeper))
            claim.release()
            XCTAssertEqual([CoreSet(of: 0), CoreSet(of: sleeper)], [allowed, other])
        }
    }

    func testACoreIsGivenBackIfTheTwoDoNotFillIt() throws {
        try withSleeper { sleeper, allowed in
            var core = SharedCore()
            defer { core.leave() }
            for _ in 0..<1000 { core.countEvent { [sleeper] } }
            try XCTSkipIf(CoreSet(of: 0) == allowed, "no core is free, or this is the portable path")
            // Like waiting for a core that other work holds.
            usleep(110_000)
            for _ in 0..<128 { core.countEvent { [sleeper] } }
            XCTAssertEqual([CoreSet(of: 0), CoreSet(of: sleeper)], [allowed, allowed])
        }
    }

    func testSlowEventsDoNotShareACore() {
        for (events, isWorthwhile) in [(20_000, true), (500, false)] {
            let period = SharedCore.Period(events: events, length: .seconds(1), processorTime: .seconds(1))
            XCTAssertEqual(period.isWorthwhile, isWorthwhile)
        }
    }
}
