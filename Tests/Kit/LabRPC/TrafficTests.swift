import Simulation
import XCTest

@testable import LabRPC

/// Calls, requests and bytes, counted as MIT's labrpc counts.
final class TrafficTests: XCTestCase {
    func testRequestsAreCountedPerServer() throws {
        let network = try Fixture.run { fixture in
            for number in 1...2 { fixture.boot(number) }
            for _ in 0..<17 { _ = await fixture.call(1) }
            for _ in 0..<5 { _ = await fixture.call(2) }
        }.network
        XCTAssertEqual(network.traffic.requestsReceived, [0, 17, 5])
        XCTAssertEqual(network.traffic.totalRequestsReceived, 22)
        XCTAssertEqual(network.traffic.calls, 22)
        XCTAssertEqual(network.traffic.callers, [0])
        XCTAssertEqual(network.traffic.calls(by: 0), ["Ask": 22])
        XCTAssertEqual(network.traffic.calls(by: 1), [:])
    }

    func testByteCountIncludesArgumentsAndReplies() throws {
        let network = try Fixture.run { fixture in
            fixture.boot(1, Server { _ in [UInt8](repeating: 0, count: 1000) })
            for _ in 0..<10 { _ = await fixture.call(1, [UInt8](repeating: 0, count: 30)) }
        }.network
        XCTAssertEqual(network.traffic.bytes, 10_300)
        XCTAssertEqual(network.traffic.bytesReceived, [10_000, 300])
    }

    /// Undelivered calls count too. Request bytes count when they are sent, and reply bytes only when they arrive.
    func testLostRequestsCountAsSentButNotReceived() throws {
        let network = try Fixture.run { fixture in
            fixture.boot(1)
            _ = await fixture.call(42, [1, 2])
            fixture.network.setLink(from: 0, to: 1, isUp: false)
            _ = await fixture.call(1, [1, 2])
            fixture.network.setLink(from: 0, to: 1, isUp: true)
            fixture.network.conditions.requestLoss = 1
            _ = await fixture.call(1, [1, 2])
            fixture.network.conditions.requestLoss = 0
            fixture.network.conditions.replyLoss = 1
            _ = await fixture.call(1, [1, 2])
        }.network
        XCTAssertEqual(network.traffic.calls, 4)
        XCTAssertEqual(network.traffic.bytes, 8)
        XCTAssertEqual(network.traffic.requestsReceived, [0, 1])
        XCTAssertEqual(network.traffic.bytesReceived, [0, 2])
    }

    func testOnlyCallsThatWaitOrBeginTogetherAreAStorm() throws {
        func send(_ count: Int, isWaiting: Bool, pausesAfter: Int = .max) throws {
            try Fixture.run { fixture in
                fixture.network.backlog = Backlog(in: fixture.simulator)
                for number in 1...count {
                    let call = fixture.network.callFromElsewhere(
                        fixture.client, to: 1, method: Ask.self, arguments: [], timeout: nil
                    ) { _ in }
                    if !isWaiting { call?.cancel() }
                    if number == pausesAfter { try await fixture.sleep(for: .milliseconds(100)) }
                }
            }
        }
        try send(50_001, isWaiting: false, pausesAfter: 1)
        assertStops("over 50000 calls were waiting") { try send(50_001, isWaiting: true) }
        assertStops("over 50000 calls had begun") { try send(50_001, isWaiting: false) }
    }

    private static let large = [UInt8](repeating: 0, count: 10_000_000)

    private func assertStops(_ text: String, line: UInt = #line, _ body: () throws -> Void) {
        XCTAssertThrowsError(try body(), line: line) {
            XCTAssert(($0 as? SimulationFailure)?.message.contains(text) == true, "\($0)", line: line)
        }
    }

    func testRequestsCountUntilTheyArriveEvenIfNobodyWaits() throws {
        func send(_ count: Int) throws {
            try Fixture.run { fixture in
                fixture.network.backlog = Backlog(in: fixture.simulator)
                fixture.boot(1, Server { _ in [] })
                for _ in 1...count { _ = await fixture.call(1, Self.large, timeout: .microseconds(1)) }
            }
        }
        try send(10)
        assertStops("whose request had 10000000 bytes") { try send(11) }
    }

    func testRepliesCount() throws {
        func ask(_ count: Int) throws {
            try Fixture.run { fixture in
                fixture.network.backlog = Backlog(in: fixture.simulator)
                fixture.boot(1, Server { _ in Self.large })
                _ = await fixture.calls(count, to: 1)
            }
        }
        try ask(9)
        assertStops("whose reply had 10000000 bytes") { try ask(11) }
    }

    func testMessagesThatHaveEndedCountOnlyIfTheTestKeepsThem() throws {
        final class Archive: MessageInterceptor {
            var messages: [Message] = []
            func fate(of message: Message) -> MessageFate { .delivered }
            func messageDidArrive(_ message: Message) { if !message.isReply { messages.append(message.kept()) } }
        }
        func send(to server: Int, isKept: Bool) throws {
            try Fixture.run { fixture in
                fixture.network.backlog = Backlog(in: fixture.simulator)
                if isKept { fixture.network.interceptor = Archive() }
                fixture.boot(1)
                for _ in 1...11 { _ = await fixture.call(server, Self.large) }
            }
        }
        try send(to: 1, isKept: false)
        try send(to: 2, isKept: false)
        assertStops("over 100 MB") { try send(to: 1, isKept: true) }
    }

    func testAPendingTimeoutDoesNotKeepItsCallInMemory() throws {
        try Fixture.run { fixture in
            fixture.boot(1)
            weak var call: Call?
            call =
                fixture.network.callFromElsewhere(
                    fixture.client, to: 1, method: Ask.self, arguments: [], timeout: .seconds(60)
                ) { _ in }?.call
            XCTAssertNotNil(call)
            // These calls displace the first from the trace.
            for _ in 0..<600 { _ = await fixture.call(1) }
            XCTAssertNil(call)
        }
    }

    func testTheTraceKeepsFewLargeMessages() throws {
        let trace = try Fixture.run { fixture in
            fixture.boot(1)
            for _ in 0..<10 { _ = await fixture.call(1, Self.large) }
        }.simulator.trace
        XCTAssertEqual(trace.events.count, 6)
    }

    /// Nobody receives a reply that comes after the time-out.
    func testALateReplyIsNotCounted() throws {
        let network = try Fixture.run { fixture in
            fixture.boot(1)
            _ = await fixture.call(1, [1, 2], timeout: .microseconds(1500))
            try await fixture.sleep(for: .seconds(1))
        }.network
        XCTAssertEqual(network.traffic.requestsReceived, [0, 1])
        XCTAssertEqual(network.traffic.bytes, 2)
        XCTAssertEqual(network.traffic.bytesReceived, [0, 2])
    }

    func testRestartResetsServerCounters() throws {
        let network = try Fixture.run { fixture in
            let machine = fixture.boot(1)
            for _ in 0..<3 { _ = await fixture.call(1) }
            XCTAssertEqual(fixture.network.traffic.requestsReceived[1], 3)
            machine.crash()
            fixture.boot(1)
            XCTAssertEqual(fixture.network.traffic.requestsReceived[1], 0)
            XCTAssertEqual(fixture.network.traffic.bytesReceived[1], 0)
            _ = await fixture.call(1)
        }.network
        XCTAssertEqual(network.traffic.requestsReceived[1], 1)
        XCTAssertEqual(network.traffic.calls, 4, "the total goes on")
        XCTAssertEqual(network.traffic.bytes, 24)
    }
}
