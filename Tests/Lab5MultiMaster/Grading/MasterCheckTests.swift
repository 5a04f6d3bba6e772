import Harness
import Lab5MultiMaster
import LabKit
import XCTest

@testable import Lab5MultiMasterGrading

/// Tests the checks of client calls, using replicas that return too early or too late.
final class MasterCheckTests: XCTestCase {
    private func expect<Lie: MasterLie>(
        _ kind: LabFailure.Kind, of lie: Lie.Type, file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (MultiMasterCluster<LyingMaster<Lie>>) async throws -> Void
    ) {
        let result = Scenario(MultiMasterCluster<LyingMaster<Lie>>.self, .init(), timeLimit: .seconds(120), body: body)
            .run(seed: 1)
        XCTAssertEqual(result.failure?.kind, kind, result.failure?.message ?? "", file: file, line: line)
    }

    func testStuckWriteFailsAsNotSettled() {
        expect(.notSettled, of: Sleeps.self) { try await $0.expectOneRoundTrip($0.append("1 ", by: 0)) }
    }

    func testWriteTakingTwoRoundTripsIsTooSlow() {
        expect(.tooSlow, of: ReturnsLate.self) { try await $0.expectOneRoundTrip($0.append("1 ", by: 0)) }
    }

    func testWriteReturningBeforeDecisionIsDetected() {
        expect(.returnedTooEarly, of: SkipsWrite.self) { try await $0.expectOneRoundTrip($0.append("1 ", by: 0)) }
    }

    func testStaleLocalReadIsDetected() {
        expect(.readTooEarly, of: ReadsAtOnce.self) { cluster in
            try await cluster.end(of: cluster.append("1 ", by: 0))
            for replica in [1, 2] { try await cluster.end(of: cluster.read(by: replica)) }
        }
    }

    func testStaleReadSaysWhetherTheTestCancelledIt() {
        func message<Lie: MasterLie>(_ lie: Lie.Type) -> String {
            let result = Scenario(MultiMasterCluster<LyingMaster<Lie>>.self, .init(), timeLimit: .seconds(120)) {
                try await $0.end(of: $0.append("1 ", by: 0))
                $0.read(by: 2, cancelledAfter: .milliseconds(1))
                try await $0.pass(1)
            }.run(seed: 1)
            XCTAssertEqual(result.failure?.kind, .readTooEarly)
            return result.failure?.message ?? ""
        }
        XCTAssert(message(IgnoresCancellation.self).contains("The test had cancelled this read"))
        XCTAssertFalse(message(ReadsAtOnce.self).contains("cancelled"))
    }

    func testWriteMissingFromStoreIsDetected() {
        expect(.wrongStore, of: NoFault.self) { cluster in
            try await cluster.end(of: cluster.append("1 ", by: 0))
            try await cluster.expect(["1", "2"])
        }
    }

    func testUnexpectedAcceptanceIsReported() {
        expect(.wrongAnswer, of: NoFault.self) { cluster in
            cluster.crash(1)
            var frontier = Frontier()
            let slot = Slot(column: 1, number: 1)
            frontier.insert(slot)
            let request = AcceptSlot(
                slot: slot, ballot: Ballot(number: 1, proposer: 2),
                value: SlotValue(write: nil, dependencies: frontier), voted: .zero)
            try await cluster.expect(mayAccept: false, whenAsking: 0, for: request)
        }
    }
}

/// Replaces a replica's writes or reads with faulty ones.
protocol MasterLie: Sendable {
    static func write(_ write: Write, at master: Master) async throws
    static func read(at master: Master) async throws
}

extension MasterLie {
    static func write(_ write: Write, at master: Master) async throws { try await master.write(write) }
    static func read(at master: Master) async throws { try await master.synchronize() }
}

enum NoFault: MasterLie {}

enum IgnoresCancellation: MasterLie {
    static func read(at master: Master) async throws { try? await master.synchronize() }
}

enum Sleeps: MasterLie {
    static func write(_ write: Write, at master: Master) async throws {
        try await master.node.clock.sleep(for: .seconds(100))
    }
}

enum ReturnsLate: MasterLie {
    static func write(_ write: Write, at master: Master) async throws {
        try await master.write(write)
        try await master.node.clock.sleep(for: .milliseconds(10))
    }
}

enum SkipsWrite: MasterLie {
    static func write(_ write: Write, at master: Master) async throws {}
}

enum ReadsAtOnce: MasterLie {
    static func read(at master: Master) async throws {}
}

/// The reference replica, with a fault injected into its client calls.
actor LyingMaster<Lie: MasterLie>: MasterPeer {
    nonisolated let node: Node
    private let master: Master

    init(node: Node, peers: [Peer], me: Int, apply: @escaping ApplySlot) {
        self.node = node
        master = Master(node: node, peers: peers, me: me, apply: apply)
    }

    func run() async throws { try await master.run() }

    func write(_ write: Write) async throws { try await Lie.write(write, at: master) }

    func synchronize() async throws { try await Lie.read(at: master) }

    func inspect(_ slot: Slot) -> SlotState {
        // Both actors share a node, so they never run concurrently.
        master.assumeIsolated { $0.inspect(slot) }
    }
}
