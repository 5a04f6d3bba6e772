import XCTest

@testable import Harness
@testable import HarnessCore
@testable import RunRecord

/// Messages and timers of one instant keep their own effects, however a solution passes them between its tasks.
final class AttributionTests: XCTestCase {
    private struct Ping: RPC { typealias Reply = Bool }

    private actor Server: LabActor {
        nonisolated let node: Node
        private let peers: [Peer]
        private let mailbox = AsyncStream.makeStream(of: String.self)

        init(node: Node, peers: [Peer]) {
            self.node = node
            self.peers = peers
        }

        func run() async throws {
            node.serve(Ping.self) { _ in true }
            for peer in peers {
                Task {
                    _ = await peer.call(Ping())
                    node.log("direct \(peer.name)")
                    mailbox.continuation.yield(peer.name)
                }
            }
            Task {
                try await node.clock.sleep(for: .milliseconds(10))
                node.log("timer")
            }
            for await name in mailbox.stream { node.log("queued \(name)") }
        }
    }

    func testAnEffectIsShownUnderItsCauseOrOnItsOwn() throws {
        for seed: UInt64 in 1...20 {
            let result = Scenario(CustomCluster.self, (), timeLimit: .seconds(9)) { cluster in
                cluster.world.setLatency(.milliseconds(5) ... .milliseconds(5))
                _ = cluster.addServers(["S0", "S1", "S2"]) { node, peers, _ in Server(node: node, peers: peers) }
                try await cluster.world.sleep(for: .seconds(1))
            }.run(seed: seed, isRecorded: true)
            let steps = StepBuilder(try RecordedRun(reading: result.fullRecord(of: "T") ?? [])).steps
            XCTAssertEqual(Set(steps.filter(\.endsCall).map(\.time)).count, 1)
            XCTAssertEqual(steps.flatMap(\.effects).count, 21)
            for step in steps {
                for note in step.effects.compactMap({ $0["text"]?.text }) {
                    XCTAssert(step.peer.map(note.hasSuffix) ?? !note.hasPrefix("direct"), "\(note) in seed \(seed)")
                }
            }
        }
    }
}
