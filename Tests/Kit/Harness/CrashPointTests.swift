import Experiments
import XCTest

@testable import Harness
@testable import HarnessCore

final class CrashPointTests: XCTestCase {
    /// The outcome of each run, in order.
    private final class Observations: @unchecked Sendable {
        var runs: [String] = []
    }

    private let seen = Observations()

    /// One increment, which is sent once. A second client then reads the count.
    private func series(
        _ faults: [PointFault], saves: Bool = true, calls: Int = 1,
        check: @escaping @Sendable (_ isAcknowledged: Bool, _ count: Int?) throws -> Void = { _, _ in }
    ) -> Series {
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(60)) { [seen] cluster in
            let servers = cluster.addServers(["S0"]) { node, _, _ in Tally(node: node, saves: saves) }
            let clients = ["C0", "C1"].map {
                cluster.addClient($0, of: servers) { TallyClient(node: $0, server: $1[0]) }
            }
            let world = cluster.world
            try await world.sleep(for: .milliseconds(1))
            var result = "died"
            try await world.atEveryCrashPoint(faults) {
                for _ in 0..<calls { result = try await clients[0].add(1) == nil ? "silence" : "ok" }
            }
            if world.now.seconds > 0.4, calls == 1 { result += " late" }
            try await world.sleep(for: .seconds(1))
            let count = try await clients[1].add(0)
            seen.runs.append("\(result) \(count ?? -1)")
            try check(result == "ok", count)
        }
        return Series(retries: true) { _ in scenario }
    }

    private func outcomes(_ fault: PointFault) -> [String] {
        seen.runs = []
        XCTAssertNil(series([fault]).run(seed: 1).failure)
        return seen.runs
    }

    func testEachFaultIsTriedAtTheRequestAndAtTheReply() {
        XCTAssertEqual(outcomes(.loss), ["ok 1", "silence 0", "silence 1"])
        XCTAssertEqual(outcomes(.serverCrash), ["ok 1", "silence 0", "ok 1"])
        XCTAssertEqual(outcomes(.clientCrash), ["ok 1", "died 1", "died 1"])
        XCTAssertEqual(outcomes(.clientPause), ["ok 1", "ok late 1"])
        XCTAssertEqual(outcomes(.lateCopy), ["ok 1", "ok 2"])
    }

    func testFailureNamesCrashPointAndIsReproducible() throws {
        let forgetful = series([.loss, .serverCrash], saves: false) { isAcknowledged, count in
            if isAcknowledged, count == 0 { throw LabFailure(.notDurable, message: "planted") }
        }
        for seed: UInt64 in [1, 0x1234_5678_9abc_def0] {
            let result = forgetful.run(seed: seed)
            XCTAssertEqual(result.failure?.kind, .notDurable)
            XCTAssertEqual(result.seed, seed)
            XCTAssertEqual(
                result.evidence.hints.count { $0.contains("S0 crashes right after S0's reply to Increment") }, 1)

            var experiment = Experiment(seed: seed)
            experiment.isSeries = true
            let own = try XCTUnwrap(forgetful.run(experiment).seed)
            XCTAssertEqual(forgetful.run(Experiment(seed: own)).digest, result.digest)
        }
    }

    func testSeedWithCrashPointRunsOnlyThatPoint() {
        _ = series([.loss]).run(seed: CrashPoint(message: 1, action: .lose).seed(from: 1))
        XCTAssertEqual(seen.runs, ["silence 1"])
    }

    func testCrashPointRoundTripsThroughSeed() {
        let point = CrashPoint(message: CrashPoint.messageLimit - 1, action: .pauseSender)
        let parts = CrashPoint.split(point.seed(from: 0xf_ffff))
        XCTAssertEqual(parts.seed, 0xf_ffff)
        XCTAssertEqual(parts.point, point)
        XCTAssertNil(CrashPoint.split(.max).point)
    }

    func testTooManyMessagesAreNoted() {
        let result = series([], calls: 257).scenario(1).run(seed: 1, isRecorded: false, choices: nil)
        XCTAssert(Report.passed([result.verdict], test: "T.C/test").contains("512"))
    }

    func testSecondCrashPointBlockIsTestError() {
        let scenario = Scenario(CustomCluster.self, (), timeLimit: .seconds(1)) { cluster in
            for _ in 0..<2 { try await cluster.world.atEveryCrashPoint {} }
        }
        XCTAssertEqual(scenario.run(seed: 1).failure?.kind, .testError)
    }
}

private struct Increment: RPC {
    var amount: Int

    typealias Reply = Int
}

private actor Tally: LabActor {
    nonisolated let node: Node
    private let saves: Bool
    private var count: Int

    init(node: Node, saves: Bool) {
        self.node = node
        self.saves = saves
        count = node.disk.load(Int.self) ?? 0
    }

    func run() { node.serve(Increment.self) { await self.add($0.amount) } }

    private func add(_ amount: Int) -> Int {
        count += amount
        if saves { node.disk.save(count) }
        return count
    }
}

private actor TallyClient: NodeActor {
    nonisolated let node: Node
    private let server: Peer

    init(node: Node, server: Peer) {
        self.node = node
        self.server = server
    }

    func add(_ amount: Int) async throws -> Int? {
        let reply = await server.call(Increment(amount: amount))
        try await node.clock.sleep(for: .zero)
        return reply
    }
}
