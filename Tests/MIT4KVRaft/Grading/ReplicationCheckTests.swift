import Lab2Raft
import MIT4KVRaft
import MITKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import MIT4KVRaftGrading
@testable import SimulatedWorld

/// Each check of MIT4 detects the bug that it targets.
final class ReplicationCheckTests: XCTestCase {
    private func counter<Flaw: SubmitFlaw>(
        _ flaw: Flaw.Type, _ body: @escaping @Sendable (RSMCluster<Flawed<Flaw>>) async throws -> Void
    ) -> LabFailure? {
        Scenario(RSMCluster.self, .init(servers: 3, maxRaftState: nil), timeLimit: .seconds(60), body: body)
            .run(seed: 1).failure
    }

    private func assert(_ failure: LabFailure?, _ kind: LabFailure.Kind, says words: String, line: UInt = #line) {
        XCTAssertEqual(failure?.kind, kind, failure?.message ?? "the run passed", line: line)
        XCTAssert(failure?.message.contains(words) == true, failure?.message ?? "", line: line)
    }

    func testACorrectMachinePasses() {
        let failure = counter(NoFlaw.self) { cluster in
            let values = [try await cluster.perform(.increment), try await cluster.perform(.decrement)]
            XCTAssertEqual(values, [1, 0])
        }
        XCTAssertNil(failure)
    }

    func testDuplicateExecutionIsReported() {
        assert(counter(SubmitsTwice.self) { _ in }, .executedTwice, says: "that request is at position 1 already")
    }

    func testExecutionOutsideTheLogIsReportedAsDivergence() {
        let failure = counter(ExecutesLocally.self) { cluster in
            cluster.submit(.increment, to: 0)
            try await cluster.world.sleep(for: .milliseconds(1))
            cluster.submit(.decrement, to: 1)
        }
        assert(failure, .replicasDiverge, says: "S1 executed decrement #2 at position 1")
    }

    func testResponseToAnotherRequestIsReported() {
        assert(counter(Misdelivers.self) { _ in }, .wrongResponse, says: "returned the response to read #0")
    }

    func testLaggingReplicaIsReported() {
        assert(counter(ExecutesLocally.self) { _ in }, .replicaLags, says: "although S0 had reached 1 after 1")
    }

    func testBlockedSubmitIsReportedAsUnanswered() {
        let failure = counter(Hangs.self) { $0.submit(.read, to: 2) }
        assert(failure, .unanswered, says: "S2's submit of read #1")
    }

    func testRefusalOfAnExecutedPutIsReported() {
        let failure = Scenario(
            StoreCluster<KVServer, DeniesItsPuts>.self, .init(servers: 3, maxRaftState: nil, isTimed: true),
            timeLimit: .seconds(60)
        ) { cluster in
            let client = cluster.makeClient()
            try await client.put("k", "a", version: 0)
            try await client.get("k")
        }.run(seed: 1).failure
        XCTAssertEqual(failure?.kind, .notLinearizable)
    }
}

private typealias Machine = RSM<ReplicatedCounter>
private typealias Outcome = SubmitResult<ReplicatedCounter.Response>

/// Replaces the reference's `submit`.
private protocol SubmitFlaw: Sendable {
    static func submit(_ request: ReplicatedCounter.Request, to machine: Machine) async -> Outcome
}

private actor Flawed<Flaw: SubmitFlaw>: ReplicatedStateMachine {
    nonisolated let machine: Machine
    nonisolated var node: Node { machine.node }
    nonisolated var raft: Lab2Raft.Raft { machine.raft }
    var service: ReplicatedCounter { machine.assumeIsolated { $0.service } }

    init(_ service: ReplicatedCounter, node: Node, peers: [Peer], me: Int, maxRaftState: Int?) {
        machine = Machine(service, node: node, peers: peers, me: me, maxRaftState: maxRaftState)
    }

    func run() async throws { try await machine.run() }
    func submit(_ request: ReplicatedCounter.Request) async -> Outcome { await Flaw.submit(request, to: machine) }
}

private enum NoFlaw: SubmitFlaw {
    static func submit(_ request: ReplicatedCounter.Request, to machine: Machine) async -> Outcome {
        await machine.submit(request)
    }
}

private enum SubmitsTwice: SubmitFlaw {
    static func submit(_ request: ReplicatedCounter.Request, to machine: Machine) async -> Outcome {
        _ = await machine.submit(request)
        return await machine.submit(request)
    }
}

private enum ExecutesLocally: SubmitFlaw {
    static func submit(_ request: ReplicatedCounter.Request, to machine: Machine) async -> Outcome {
        guard request.operation != .read else { return .wrongLeader }
        var copy = await machine.service
        return .done(copy.execute(request))
    }
}

private enum Misdelivers: SubmitFlaw {
    static func submit(_ request: ReplicatedCounter.Request, to machine: Machine) async -> Outcome {
        await machine.submit(.init(number: 0, operation: .read))
    }
}

private enum Hangs: SubmitFlaw {
    static func submit(_ request: ReplicatedCounter.Request, to machine: Machine) async -> Outcome {
        try? await machine.node.clock.sleep(for: .seconds(1000))
        return .wrongLeader
    }
}

private actor DeniesItsPuts: ReplicatedStoreClerk {
    nonisolated let node: Node
    private let clerk: Clerk

    init(node: Node, servers: [Peer]) {
        self.node = node
        clerk = Clerk(node: node, servers: servers)
    }
    func get(_ key: String) async throws -> VersionedValue? { try await clerk.get(key) }

    func put(_ key: String, _ value: String, version: Int) async throws -> PutResult {
        let outcome = try await clerk.put(key, value, version: version)
        return key == "k" ? .wrongVersion : outcome
    }
}
