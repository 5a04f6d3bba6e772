import Harness
import Lab2RaftGrading
import LabKit
import XCTest

final class CostCheckTests: XCTestCase {
    func testTrafficWithinBoundsPasses() {
        assertPasses(Good.self) { cluster in
            try await cluster.agree(on: "abc", servers: 3, retry: false)
            XCTAssertEqual(cluster.requestsReceived, 3)
            try cluster.expectRPCs(cluster.requestsReceived, within: 3...3, to: "copy a command")
            try cluster.expectBytes(cluster.bytesSent, within: 0...cluster.bytesSent, to: "copy a command")
        }
    }

    func testTooManyRPCsAreReported() {
        assertFails(
            Chatterbox.self, "tooManyRPCs",
            says: [
                "RPCs to stay idle for a second, but only 60 are allowed", "ten heartbeats a second",
                "The RPCs were 900 CopyLog; S0 sent 300, S1 sent 300, S2 sent 300.",
            ]
        ) { cluster in
            try await cluster.sleep(for: .milliseconds(999))
            try cluster.expectRPCs(cluster.requestsReceived, within: 1...60, to: "stay idle for a second")
        }
    }

    func testTooFewRPCsAreReported() {
        assertFails(
            Good.self, "tooFewRPCs",
            says: ["the cluster used 0 RPCs to elect a leader", "at least 1", "only through messages"]
        ) { cluster in
            try cluster.expectRPCs(cluster.requestsReceived, within: 1...30, to: "elect a leader")
        }
    }

    func testTooFewBytesAreReported() {
        assertFails(
            Good.self, "tooFewBytes",
            says: ["bytes of traffic to replicate 10 commands", "at least 100000", "static variable"]
        ) { cluster in
            for number in 0..<10 { try await cluster.agree(on: "\(number)", servers: 3, retry: false) }
            try cluster.expectBytes(cluster.bytesSent, within: 100_000...200_000, to: "replicate 10 commands")
        }
    }

    func testTooManyBytesAreReported() {
        assertFails(
            Good.self, "tooManyBytes",
            says: ["bytes of traffic to replicate 10 commands, but only 50000 are allowed", "sent again", "nextIndex"]
        ) { cluster in
            // The stub resends its whole log with every command.
            for _ in 0..<10 {
                try await cluster.agree(on: cluster.randomCommand(length: 1000), servers: 3, retry: false)
            }
            try cluster.expectBytes(cluster.bytesSent, within: 0...50_000, to: "replicate 10 commands")
        }
    }
}

/// Calls every server a hundred times a second.
private actor Chatterbox: Stub {
    let site: Site
    init(_ site: Site) { self.site = site }

    func run() async throws {
        serveCopies()
        while true {
            for peer in site.peers { Task { _ = await peer.call(CopyLog(log: [])) } }
            try await node.clock.sleep(for: .milliseconds(10))
        }
    }
}
