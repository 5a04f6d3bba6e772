import LabKit
import XCTest

@testable import SimulatedWorld

/// Checks that the documentation's concurrency examples compile and work in the simulator.
final class ExampleTests: XCTestCase {
    func testThePageShowsTheCodeThatIsTested() throws {
        let page = try Document(reading: "Sources/Kit/Interface/LabKit/LabKit.docc/ConcurrencyExamples.md")
        let code = try Document(reading: "Tests/Kit/Documents/ExampleServer.swift").text
            .replacingOccurrences(of: "\n    ", with: "\n")
        let examples = Pattern(#"^```swift\n([\s\S]*?)^```"#).matches(in: page.text).map { $0[1] }
        XCTAssertEqual(examples.count, 4)
        assertNone(examples.filter { !code.contains($0) })
    }

    func testMajorityPollDoesNotWaitForSlowPeers() {
        let cases: [(votes: [Bool?], agrees: Bool, waits: Bool)] = [
            ([true, nil, true], true, false), ([false, nil, false], false, false), ([false, true, true], true, false),
            ([true, false, nil], false, true), ([true, true, false, false], false, false),
        ]
        for (votes, agrees, waits) in cases {
            simulate(votes: votes) { world, server in
                let start = world.now
                let outcome = await server.majorityAgrees(to: Poll())
                XCTAssertEqual(outcome, agrees, "\(votes)")
                XCTAssertEqual(world.now - start > .milliseconds(150), waits, "\(votes)")
                XCTAssertLessThan(world.now - start, .milliseconds(250))
            }
        }
    }

    func testTimeoutCancelsWorkAtDeadline() {
        simulate { world, server in
            let replies = [await server.handle(Lookup(key: "x")), await server.handle(Lookup(key: "missing"))]
            XCTAssertEqual(replies, [Lookup.Reply(value: "1"), Lookup.Reply(value: nil)])
            XCTAssertLessThan(world.now.seconds, 0.1)
            let late = await server.handle(Lookup(key: "slow"))
            XCTAssertNil(late)
            XCTAssertEqual(world.now.seconds, 1.06, accuracy: 0.02)
            let attempts = await server.attempts
            try await world.sleep(for: .seconds(1))
            let laterAttempts = await server.attempts
            XCTAssertEqual(laterAttempts, attempts)
        }
    }

    func testSynchronousCheckAndUpdateIsAtomic() {
        simulate { _, server in
            var tickets: [Int] = []
            for task in (0..<5).map({ _ in Task { await server.takeTicket() } }) {
                if let ticket = await task.value { tickets.append(ticket) }
            }
            XCTAssertEqual(tickets.sorted(), [1, 2])
        }
    }

    /// - Parameter votes: each peer's answer to a poll, or nil for a peer that takes a minute.
    private func simulate(votes: [Bool?] = [], _ body: @escaping @Sendable (World, ExampleServer) async throws -> Void)
    {
        for seed in 1...10 as ClosedRange<UInt64> {
            let world = World(seed: seed, timeLimit: .seconds(10))
            let failure = world.run {
                world.setLatency(.milliseconds(1) ... .milliseconds(10))
                let nodes = (0...votes.count).map {
                    Node(platform: world.boot(world.addMachine("S\($0)", isServer: true), disk: SimulatedDisk()))
                }
                for (node, vote) in zip(nodes, votes) {
                    node.serve(Poll.self, isolation: nil) { _ in
                        if vote == nil { try? await node.clock.sleep(for: .seconds(60)) }
                        return vote.map(Poll.Reply.init)
                    }
                }
                let peers = votes.indices.map { Peer(from: nodes[votes.count], to: $0, name: "S\($0)") }
                try await body(world, ExampleServer(node: nodes[votes.count], peers: peers))
            }
            XCTAssertNil(failure)
        }
    }
}
