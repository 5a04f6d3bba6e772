import XCTest

@testable import Grading
@testable import Spawning

final class WorkClockTests: XCTestCase {
    /// What is charged after 101 samples, which are `interval` milliseconds apart.
    private func charge(interval: Int = 100, using used: Int, isBusy: Bool) -> Duration {
        let start = ContinuousClock.now
        var clock = WorkClock(at: start)
        for count in 1...101 {
            clock.advance(to: start + .milliseconds(count * interval)) {
                WorkClock.Sample(processorTime: .seconds(500) + .milliseconds(count * used), isBusy: isBusy)
            }
        }
        return clock.charged
    }

    func testWaitingForAProcessorIsFree() {
        XCTAssertEqual(charge(using: 0, isBusy: true), .zero)
        XCTAssertEqual(charge(using: 10, isBusy: true), .seconds(1))
    }

    func testSeveralThreadsCountAsOne() { XCTAssertEqual(charge(using: 400, isBusy: true), .seconds(10)) }

    func testSleepCountsUnlessTheTestsWereSuspended() {
        XCTAssertEqual(charge(using: 0, isBusy: false), .milliseconds(10_100))
        XCTAssertEqual(charge(interval: 60_000, using: 0, isBusy: false), .milliseconds(20_200))
    }

    func testASampleSeesThisProcessCompute() throws {
        try XCTSkipUnless(FileManager.default.fileExists(atPath: "/proc/self/stat"), "needs /proc")
        let before = WorkClock.Sample(of: [getpid()])
        let start = clock()
        while clock() - start < 100_000 {}
        let after = WorkClock.Sample(of: [getpid()])
        XCTAssert(after.isBusy)
        XCTAssertGreaterThanOrEqual(after.processorTime - before.processorTime, .milliseconds(50))
    }

    func testTheMemoryOfAChildIsMeasured() throws {
        try XCTSkipUnless(FileManager.default.fileExists(atPath: "/proc/self/status"), "needs /proc")
        // dd fills its buffer, and then waits for the pipe.
        let (devNull, output) = (try Descriptor.devNull(), try Descriptor.pipe())
        let child = try ChildProcess(
            ["dd", "if=/dev/zero", "bs=20M", "count=1"], environment: [:],
            descriptors: [devNull, output.write, devNull].map(\.number))
        var byte: UInt8 = 1
        XCTAssertEqual(read(output.read.number, &byte, 1), 1)
        XCTAssert((20...22).contains(child.megabytes), "\(child.megabytes) MB")
        withExtendedLifetime(output) { child.kill() }
        XCTAssertEqual(child.megabytes, 0)
    }
}
