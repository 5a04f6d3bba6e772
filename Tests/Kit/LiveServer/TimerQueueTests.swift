import Simulation
import XCTest

@testable import LiveServer

final class TimerQueueTests: XCTestCase {
    func testTimersFireInOrderUnlessCancelled() {
        var random = SeededGenerator(seed: 1)
        let queue = TimerQueue()
        var fired: [Int] = []
        let deadlines = (0..<500).map { _ in UInt64.random(in: 0..<100, using: &random) }
        let timers = deadlines.indices.map { index in queue.add(at: deadlines[index]) { fired.append(index) } }
        for index in deadlines.indices where index % 3 == 0 { queue.cancel(timers[index]) }
        let expected = deadlines.indices.filter { $0 % 3 != 0 }.sorted { (deadlines[$0], $0) < (deadlines[$1], $1) }
        queue.fire(upTo: 49)
        XCTAssertEqual(fired, expected.filter { deadlines[$0] < 50 })
        queue.cancel(timers[fired[0]])
        queue.fire(upTo: .max)
        XCTAssertEqual(fired, expected)
        XCTAssertNil(queue.nextDeadline)
    }
}
