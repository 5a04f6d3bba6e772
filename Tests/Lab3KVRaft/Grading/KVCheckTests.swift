import Lab3KVRaft
import LabKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab3KVRaftGrading
@testable import SimulatedWorld

/// Each check of Lab 3 detects and explains the bug that it targets.
final class KVCheckTests: XCTestCase {
    private typealias Body<Server: KeyValueServer, Clerk: KeyValueClerk> =
        @Sendable (KVCluster<Server, Clerk>) async throws -> Void

    private func run<Server: KeyValueServer, Clerk: KeyValueClerk>(
        _ server: Server.Type, _ clerk: Clerk.Type, maxRaftState: Int? = nil, timeLimit: Duration = .seconds(60),
        _ body: @escaping Body<Server, Clerk>
    ) -> LabFailure? {
        Scenario(
            KVCluster<Server, Clerk>.self, .init(servers: 3, maxRaftState: maxRaftState, isTimed: true),
            timeLimit: timeLimit, body: body
        ).run(seed: 1).failure
    }

    private func assert(
        _ failure: LabFailure?, _ kind: LabFailure.Kind, says words: String, asks question: String, line: UInt = #line
    ) {
        guard let failure else { return XCTFail("the run passed", line: line) }
        XCTAssertEqual(failure.kind, kind, failure.message, line: line)
        XCTAssert(failure.message.contains(words), failure.message, line: line)
        XCTAssert(failure.question?.contains(question) == true, failure.question ?? "no question", line: line)
    }

    func testTheReferencePasses() {
        XCTAssertNil(
            run(KVServer.self, Clerk.self) { cluster in
                let client = cluster.makeClient()
                try await client.put("k", "a")
                try await client.append("k", "b")
                try await client.expect("ab", at: "k")
                try cluster.expectSizes()
                try cluster.expectBoundedMemory(clients: 1)
            })
    }

    func testWrongValueIsReported() {
        let failure = run(KVServer.self, Exaggerates.self) { cluster in
            let client = cluster.makeClient()
            try await client.put("k", "a")
            try await client.expect("a", at: "k")
        }
        assert(
            failure, .wrongValue,
            says:
                "C0's get of 'k' returned 'a!', but the completed writes to that key produce 'a'. At offset 1, "
                + "the result continues with '!', but the expected value ends.",
            asks: "Can a command be executed twice")
        XCTAssertEqual(failure?.nodes, [3], "the client's machine is the fourth")
    }

    func testLostPutIsNotLinearizable() {
        let failure = run(KVServer.self, PutsNothing.self) { cluster in
            let writer = cluster.makeClient()
            let reader = cluster.makeClient()
            try await writer.put("k", "a")
            try await reader.get("k")
            // The check at the end of the scenario would also find the violation.
            if let failure = cluster.verdict { throw failure }
        }
        assert(failure, .notLinearizable, says: "Client 1's get(k) → \"\"", asks: "a write be executed twice or lost")
        XCTAssertEqual(failure?.picture.isEmpty, false)
    }

    func testStuckClientIsReported() {
        let failure = run(KVServer.self, WaitsForEver.self, timeLimit: .seconds(30)) { cluster in
            try await cluster.makeClient().put("k", "a")
        }
        assert(
            failure, .unanswered, says: "the test reached its time limit, and C0 has waited since",
            asks: "which server does the clerk")
    }

    func testReportPointsToRaftWhenLeaderCommitsNothing() {
        let failure = run(KVServer.self, Clerk.self, timeLimit: .seconds(22)) { cluster in
            let leader = try await cluster.servers.checkOneLeader()
            cluster.world.messages.drop(.replies(from: [0, 1, 2], to: [leader]))
            try await cluster.makeClient().put("k", "a")
        }
        assert(failure, .unanswered, says: "committed up to 0", asks: "Look at Raft first")
    }

    func testNonLinearizableHistoryCitesConflictingOperations() {
        let world = World(seed: 1, timeLimit: .seconds(1), isRecorded: true)
        let clients = KVClients<Clerk>(world: world) { Clerk(node: $0, servers: []) }
        clients.end(clients.begin(.put(key: "other", value: "a"), of: 0, by: 0), .done)
        clients.end(clients.begin(.put(key: "k", value: "a"), of: 0, by: 0), .done)
        clients.end(clients.begin(.get(key: "k"), of: 0, by: 0), .value(""))
        XCTAssertEqual(clients.failure?.evidence.operations, [2, 3])
    }

    func testServiceThatDoesNotRecoverIsReported() {
        let failure = run(KVServer.self, WaitsForEver.self) { _ in }
        assert(
            failure, .notRecovered, says: "a new client could not complete a put and a get in 10 seconds",
            asks: "Does the clerk try the next server")
    }

    func testOversizedDuplicateTableIsReported() {
        let failure = run(RemembersTooMany.self, Clerk.self) { try $0.expectBoundedMemory(clients: 3) }
        assert(
            failure, .memoryGrows, says: "S0's duplicate table has 100 entries, but only 3 clients have ever written.",
            asks: "only the last write of each client")
    }

    func testLeakedWaitingRequestsAreReported() {
        let failure = run(LetsRequestsWait.self, Clerk.self) { try $0.expectBoundedMemory(clients: 3) }
        assert(
            failure, .memoryGrows, says: "2 requests are still waiting in S0, although no client is waiting",
            asks: "remove a waiting request")
    }

    func testUnrequestedSnapshotIsReported() {
        let failure = run(SavesASnapshot.self, Clerk.self) { try $0.expectSizes() }
        assert(
            failure, .unrequestedSnapshot, says: "S0 saved a snapshot, although maxRaftState is nil",
            asks: "skip snapshots")
    }

    func testOversizedSnapshotIsReported() {
        let failure = run(SavesASnapshot.self, Clerk.self, maxRaftState: 1000) { try $0.expectSnapshots(atMost: 2) }
        assert(
            failure, .stateTooLarge, says: "S0's snapshot takes 3 bytes; the limit is 2.",
            asks: "anything besides the keys")
    }
}
