import Harness
import Lab2Raft
import Lab6Reads
import LabKit
import XCTest

@testable import Lab6ReadsGrading

/// Each check of Lab 6 detects a faulty clerk or server, and describes the fault.
final class ReadCheckTests: XCTestCase {
    private func expect<Server: ReadPeer, C: ReadClerk>(
        _ kind: LabFailure.Kind?, says words: String = "", of server: Server.Type, _ clerk: C.Type,
        servers: Int = 3, timeLimit: Duration = .seconds(120), file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (ReadCluster<Server, C>) async throws -> Void
    ) {
        let failure = Scenario(
            ReadCluster<Server, C>.self, .init(servers: servers), timeLimit: timeLimit, body: body
        ).run(seed: 1).failure
        XCTAssertEqual(failure?.kind, kind, failure?.message ?? "the run passed", file: file, line: line)
        let text = "\(failure?.message ?? "") \(failure?.question ?? "")"
        XCTAssert(words.isEmpty || text.contains(words), text, file: file, line: line)
    }

    func testSearchesCiteTheRequirementThatListsThem() {
        let cited = ["Lab6ATests.T/testSearchReads", "Lab6BTests.T/testSearchLeases"].map {
            Rubric.reads.requirement(brokenBy: "notLinearizable", in: TestName($0), isInvariantViolation: true)?.number
        }
        XCTAssertEqual(cited, ["6A.16", "6B.16"])
    }

    func testTheReferencePasses() {
        expect(nil, of: ReadServer.self, Clerk.self) { try await $0.readInTurn(by: ReadMode.allCases) }
    }

    func testCachedValueIsReportedAsStaleRead() {
        expect(
            .staleRead, says: "after the write of '2' had returned. It returned the stale value '1'",
            of: ReadServer.self,
            FaultyClerk<ReturnsCachedValue>.self, servers: 5
        ) { try await $0.readAtADeposedLeader(by: [.readIndex]) }
    }

    func testBlockedGetIsReportedAsUnanswered() {
        expect(
            .unanswered, says: "although a majority of the servers has been running and connected for 5 s",
            of: ReadServer.self, FaultyClerk<Sleeps>.self
        ) { cluster in try await cluster.expect(cluster.makeClient(.readIndex).begin("x"), "") }
    }

    func testTimeLimitReportNamesTheWaitingClient() {
        expect(
            .unanswered, says: "the test reached its time limit, and C0 has been waiting since", of: ReadServer.self,
            FaultyClerk<Sleeps>.self, timeLimit: .seconds(30)
        ) { try await $0.makeClient(.readIndex).get("x") }
    }

    func testBlockedStoreFailsTheRecoveryCheck() {
        expect(
            .notRecovered, says: "could not complete a put and a get in 10 seconds", of: ReadServer.self,
            FaultyClerk<SleepsAlways>.self
        ) { _ in }
    }

    func testDuplicateGetExceedsTheMessageLimit() {
        expect(
            .tooManyRPCs,
            says: "with 3 servers and no faults, a get by ReadIndex took 8 messages, but the limit is 6.",
            of: ReadServer.self, FaultyClerk<AsksTwice>.self
        ) { try await $0.expectCosts(of: [.readIndex]) }
    }

    func testDelayedGetExceedsTheRoundTripLimit() {
        expect(
            .tooSlow, says: "took 4.0 round trips, but 2 are enough.", of: ReadServer.self, FaultyClerk<DelaysGets>.self
        ) { try await $0.expectCosts(of: [.readIndex]) }
    }

    func testReadIndexGetThatAppendsAnEntryIsReported() {
        expect(
            .readInLog, says: "took 1 log entry, but it needs none.", of: ReadServer.self,
            FaultyClerk<UsesTheLog>.self
        ) { try await $0.expectCosts(of: [.readIndex]) }
    }

    func testDelayedConcurrentGetsAreReportedAsTooSlow() {
        expect(
            .tooSlow, says: "10 gets by ReadIndex arrived within 1 round trip, and one of them took",
            of: ReadServer.self, FaultyClerk<DelaysGets>.self
        ) { try await $0.shareAQuestion(among: 10, within: 1) }
    }

    func testExtraEntriesAtANewLeaderAreReported() {
        expect(
            .readInLog, says: "added 3 entries to the log, but one entry per term is enough", of: ReadServer.self,
            FaultyClerk<UsesTheLog>.self
        ) { try await $0.readAtANewLeader(by: [.readIndex]) }
    }

    func testIgnoredLeadershipTransferIsReported() {
        expect(.notHandedOver, says: "was not the leader", of: StaysLeader.self, Clerk.self) { cluster in
            let leader = try await cluster.settle(cluster.makeClient(), "1")
            try await cluster.handOver(from: leader, to: (leader + 1) % cluster.size)
        }
    }
}

/// A faulty way to perform the gets that bypass the log.
protocol GetFault: Sendable {
    static func get(_ key: String, by mode: ReadMode, from clerk: Clerk) async throws -> String
}

enum ReturnsCachedValue: GetFault {
    static func get(_ key: String, by mode: ReadMode, from clerk: Clerk) -> String { "1" }
}

enum Sleeps: GetFault {
    static func get(_ key: String, by mode: ReadMode, from clerk: Clerk) async throws -> String {
        try await clerk.node.clock.sleep(for: .seconds(1000))
        return ""
    }
}

enum SleepsAlways: GetFault {
    static func get(_ key: String, by mode: ReadMode, from clerk: Clerk) async throws -> String {
        try await Sleeps.get(key, by: mode, from: clerk)
    }
}

enum AsksTwice: GetFault {
    static func get(_ key: String, by mode: ReadMode, from clerk: Clerk) async throws -> String {
        async let other = clerk.get(key, by: mode)
        _ = try await clerk.get(key, by: mode)
        return try await other
    }
}

enum DelaysGets: GetFault {
    static func get(_ key: String, by mode: ReadMode, from clerk: Clerk) async throws -> String {
        try await clerk.node.clock.sleep(for: .milliseconds(20))
        return try await clerk.get(key, by: mode)
    }
}

enum UsesTheLog: GetFault {
    static func get(_ key: String, by mode: ReadMode, from clerk: Clerk) async throws -> String {
        try await clerk.get(key, by: .log)
    }
}

/// The reference's clerk with faulty gets.
actor FaultyClerk<Fault: GetFault>: ReadClerk {
    nonisolated let node: Node
    private let clerk: Clerk

    init(node: Node, servers: [Peer]) {
        self.node = node
        clerk = Clerk(node: node, servers: servers)
    }

    func get(_ key: String, by mode: ReadMode) async throws -> String {
        if mode == .log, Fault.self != SleepsAlways.self { return try await clerk.get(key, by: mode) }
        return try await Fault.get(key, by: mode, from: clerk)
    }

    func put(_ key: String, _ value: String) async throws { try await clerk.put(key, value) }
    func append(_ key: String, _ value: String) async throws { try await clerk.append(key, value) }
}

/// The reference's server without leadership transfer.
actor StaysLeader: ReadPeer {
    nonisolated let node: Node
    private let server: ReadServer

    init(node: Node, peers: [Peer], me: Int, clockError: Double) {
        self.node = node
        server = ReadServer(node: node, peers: peers, me: me, clockError: clockError)
    }

    nonisolated var raft: Raft { server.raft }
    func run() async throws { try await server.run() }
    // Both actors are on the same node, so they share an executor.
    var lastApplied: Int { server.assumeIsolated { $0.lastApplied } }
}
