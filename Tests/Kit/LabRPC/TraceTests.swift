import LabRPC
import Simulation
import XCTest

/// The trace lines that describe messages.
final class TraceTests: XCTestCase {
    private func lines(_ arrange: @escaping @Sendable (Fixture) -> Void) throws -> [String] {
        let fixture = try Fixture.run { fixture in
            fixture.boot(1, Server { _ in [9, 9] })
            arrange(fixture)
            _ = await fixture.call(1)
        }
        return fixture.simulator.trace.events.filter { $0.object != nil }.map {
            "\($0.subject!) \($0.kind.verb) \($0.object!): \($0.detail!.describe($0.kind))"
        }
    }

    func testTraceShowsRequestAndReply() throws {
        XCTAssertEqual(
            try lines { _ in },
            ["1 receives from 0: 3 bytes", "0 gets a reply from 1: Ask → 2 bytes"])
    }

    func testTraceShowsLostRequest() throws {
        XCTAssertEqual(
            try lines { $0.network.conditions.requestLoss = 1 },
            ["0 gets no reply (request lost) from 1: 3 bytes"])
    }

    func testTraceShowsLostReply() throws {
        XCTAssertEqual(
            try lines { $0.network.conditions.replyLoss = 1 },
            ["1 receives from 0: 3 bytes", "0 gets no reply (reply lost) from 1: 3 bytes"])
    }

    func testTraceShowsUnreachableServer() throws {
        XCTAssertEqual(
            try lines { $0.network.setLink(from: 0, to: 1, isUp: false) },
            ["0 gets no reply (down or unreachable) from 1: 3 bytes"])
    }
}
