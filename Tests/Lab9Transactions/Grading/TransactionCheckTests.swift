import Lab9Transactions
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import Lab9TransactionsGrading

/// Each check of Lab 9 detects its fault, and accepts what the lab's page allows.
final class TransactionCheckTests: XCTestCase {
    private func run(
        _ clerk: any TransactionClerk.Type = Clerk.self, isolation: TransactionIsolation = .snapshot,
        _ body: @escaping @Sendable (TransactionCluster) async throws -> Void
    ) -> LabFailure? {
        let setup = TransactionCluster.Setup(Server.self, clerk, isolation: isolation)
        return Scenario(TransactionCluster.self, setup, timeLimit: .seconds(60), body: body).run(seed: 1).failure
    }

    private func verdict(_ isolation: TransactionIsolation = .snapshot, _ transactions: [Scripted]) -> LabFailure? {
        let history = TransactionHistory(isolation: isolation)
        for transaction in transactions {
            let number = history.begin(by: "C0", on: 3, at: .zero)
            for (key, list) in transaction.reads { history.add(.read(key: key, list: list), to: number) }
            for (key, value) in transaction.appends { history.add(.append(key: key, value: value), to: number) }
            guard let result = transaction.result else { continue }
            history.willCommit(number)
            history.end(number, result, at: .zero)
        }
        return history.failure
    }

    private struct Scripted {
        var reads: KeyValuePairs<String, [String]> = [:]
        var appends: KeyValuePairs<String, String> = [:]
        /// Nil if the transaction never asks to commit.
        var result: CommitResult? = .committed
    }

    // MARK: - Histories

    func testASnapshotMustHoldEarlierCommits() {
        XCTAssertEqual(verdict(.snapshot, [.init(appends: ["x": "1"]), .init(reads: ["x": []])])?.kind, .missedCommit)
    }

    func testAnUnknownTransactionMayTakeEffectLateButNotInPart() {
        let unknown = Scripted(appends: ["x": "1", "y": "2"], result: .unknown)
        for isolation in [TransactionIsolation.snapshot, .strictSerializable] {
            XCTAssertNil(
                verdict(isolation, [unknown, .init(reads: ["x": []]), .init(reads: ["x": ["1"], "y": ["2"]])]))
            XCTAssertEqual(verdict(isolation, [unknown, .init(reads: ["x": ["1"], "y": []])])?.severity, .safety)
        }
    }

    func testATransactionThatNeverAskedToCommitHasNoEffect() {
        let failure = verdict(.snapshot, [.init(appends: ["x": "1"], result: nil), .init(reads: ["x": ["1"]])])
        XCTAssertEqual(failure?.kind, .notIsolated)
    }

    func testAnAbortedTransactionMayHaveReadAnything() {
        XCTAssertNil(verdict(.snapshot, [.init(appends: ["x": "1"]), .init(reads: ["x": []], result: .aborted)]))
    }

    // MARK: - Scenarios

    func testWriteSkewIsAnAnomalyOnlyInPartC() {
        let skew: @Sendable (TransactionCluster) async throws -> Void = { cluster in
            let results = try await cluster.interleave([
                (1, .read("y")), (2, .read("x")), (1, .append("x")), (2, .append("y")), (1, .commit), (2, .commit),
            ])
            XCTAssertEqual(results, [1: .committed, 2: .committed])
        }
        XCTAssertNil(run(Faulty<OnlySnapshots>.self, skew))
        let failure = run(Faulty<OnlySnapshots>.self, isolation: .strictSerializable, skew)
        XCTAssertEqual(failure?.kind, .notSerializable)
        XCTAssertEqual(failure?.message.contains("write skew"), true)
        XCTAssertEqual(failure?.picture.isEmpty, false)
    }

    func testAScriptContinuesPastAStepThatWaits() {
        let failure = run(Faulty<SlowPuts>.self) { cluster in
            let results = try await cluster.interleave([
                (1, .append("x")), (2, .read("y")), (1, .commit), (2, .commit),
            ])
            XCTAssertEqual(results, [1: .committed, 2: .committed])
        }
        XCTAssertNil(failure)
    }

    func testACallWithoutAConflictMustNotWait() {
        XCTAssertEqual(run(Faulty<SlowPuts>.self) { try await $0.expectDisjointCommits() }?.kind, .needlessWait)
    }

    func testUnknownResultDoesNotCountAsProgress() {
        XCTAssertEqual(run(Faulty<AlwaysUnknown>.self) { try await $0.contend() }?.kind, .noCommit)
        XCTAssertEqual(run(Faulty<AlwaysUnknown>.self) { try await $0.expectDisjointCommits() }?.kind, .needlessAbort)
    }

    func testCommitWithoutAnyServerIsReported() {
        XCTAssertEqual(run(Faulty<NoServers>.self) { try await $0.expectOnlyOwnServers() }?.kind, .unexpectedAnswer)
    }

    func testValueThatWasNeverPutIsReported() {
        XCTAssertEqual(run(Faulty<Invents>.self) { _ = try await $0.values(of: ["x"]) }?.kind, .impossibleValue)
    }

    func testUnexpectedClerkErrorIsReportedAsMisuse() {
        XCTAssertEqual(run(Faulty<Cancels>.self) { _ = try await $0.values(of: ["x"]) }?.kind, .misuse)
    }

    func testPartialBankTransferIsReportedAsWrongTotal() {
        XCTAssertEqual(run(Faulty<LosesPutsOnS0>.self) { try await $0.runOnLossyNetwork(.bank) }?.kind, .wrongTotal)
    }

    func testWrongTotalIsDatedAtTheAuditAndListsItsGets() throws {
        let failure = try XCTUnwrap(run(Faulty<LosesPutsOnS0>.self) { try await $0.runWithFailures(.bank) })
        let time = try XCTUnwrap(failure.lastEvent)
        XCTAssertLessThan(time.seconds, 12)
        XCTAssertEqual(failure.virtualTime, time.seconds)
        XCTAssertEqual(failure.picture.count { $0.contains("get '") }, 6)
    }

    func testAnomalyCitesPartBOnlyAfterACrash() {
        for crashes in [false, true] {
            let failure = run(Faulty<LosesPutsOnS0>.self) { cluster in
                if crashes { cluster.makeClient().leave() }
                try await cluster.append(to: ["x", "y"])
            }
            XCTAssertEqual(failure?.severity, .safety)
            XCTAssertEqual(failure?.requirement, crashes ? "9B.1" : nil)
        }
    }

    func testStallCitesPartBOnlyAfterAClientDies() {
        for dies in [false, true] {
            let failure = run(Faulty<AlwaysUnknown>.self) { if dies { $0.makeClient().leave() } }
            XCTAssertEqual(failure?.requirement, dies ? "9B.2" : "9A.4")
        }
    }

    func testPartialCommitIsReportedAsNotIsolated() {
        XCTAssertEqual(run(Faulty<LosesPutsOnS0>.self) { try await $0.putAfterCrash() }?.kind, .notIsolated)
    }

    func testAStallDoesNotHideAnAnomaly() {
        let failure = run(Faulty<OnlySnapshots>.self, isolation: .strictSerializable) { cluster in
            try await cluster.interleave([
                (1, .read("y")), (2, .read("x")), (1, .append("x")), (2, .append("y")), (1, .commit), (2, .commit),
            ])
            cluster.servers.crashAll()
            try await cluster.append(to: ["x"])
        }
        XCTAssertEqual(failure?.kind, .notSerializable)
    }
}

/// The graders create a clerk from its type alone, so each fault is a type.
private protocol Fault: Sendable {}
private enum OnlySnapshots: Fault {}
private enum SlowPuts: Fault {}
private enum AlwaysUnknown: Fault {}
private enum NoServers: Fault {}
private enum Invents: Fault {}
private enum Cancels: Fault {}
private enum LosesPutsOnS0: Fault {}

/// The reference's clerk with one fault.
private actor Faulty<Kind: Fault>: TransactionClerk {
    nonisolated let node: Node
    private let clerk: Clerk

    init(node: Node, servers: [Peer], timestamps: TimestampService) {
        self.node = node
        clerk = Clerk(node: node, servers: servers, timestamps: timestamps)
    }

    func begin(_ isolation: TransactionIsolation) async throws {
        try await clerk.begin(Kind.self == OnlySnapshots.self ? .snapshot : isolation)
    }

    func get(_ key: String) async throws -> String {
        if Kind.self == Cancels.self { throw CancellationError() }
        if Kind.self == NoServers.self { return "" }
        return Kind.self == Invents.self ? "7" : try await clerk.get(key)
    }

    func put(_ key: String, _ value: String) async throws {
        if Kind.self == SlowPuts.self { try await node.clock.sleep(for: .seconds(1)) }
        if Kind.self == NoServers.self || Kind.self == LosesPutsOnS0.self && key.hasPrefix("x") { return }
        try await clerk.put(key, value)
    }

    func commit() async throws -> CommitResult {
        let result = try await clerk.commit()
        return Kind.self == AlwaysUnknown.self ? .unknown : result
    }

    func abort() async throws { try await clerk.abort() }
}
