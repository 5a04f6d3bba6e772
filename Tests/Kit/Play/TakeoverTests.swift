import LabPlay
import XCTest

private struct Add: RPC { typealias Reply = Int }

/// Counts every request that arrives, so it counts a duplicate twice.
private actor Counter: LabActor {
    nonisolated let node: Node
    var count = 0

    init(node: Node) { self.node = node }
    func run() async throws { node.serve(Add.self) { _ in await self.add() } }

    func add() -> Int {
        count += 1
        if count == 2 { (node.platform as? SimulatedPlatform)?.world.violate(Self.failure) }
        return count
    }

    static let failure = LabFailure(.init(rawValue: "countedTwice", severity: .safety), nodes: [0], message: "twice.")
}

private actor Caller: NodeActor {
    nonisolated let node: Node
    let server: Peer

    init(node: Node, server: Peer) {
        self.node = node
        self.server = server
    }
    func add() async { _ = await server.call(Add()) }
}

extension CustomCluster: Playable {
    package func makeRules(for part: LabName, in world: World) -> PlayRules { PlayRules() }
}

final class TakeoverTests: XCTestCase {
    /// Takes over a test that sends requests after one and two seconds. The first request takes 20 ms.
    private func takeOver(at time: UInt64? = nil, _ moves: [String]) throws -> PlayReply {
        var start = PlayStart(lab: "Lab1A", seed: 1, profile: .standard)
        start.test = "Lab1ATests.Counter/testTwice"
        start.at = time
        let series = { (judge: Judge) in
            Series(retries: false) { _ in
                Scenario(CustomCluster.self, (), timeLimit: .seconds(10), judge: judge) { cluster in
                    cluster.world.setLatency(.milliseconds(20) ... .milliseconds(20))
                    let servers = cluster.addServers(["S0"]) { node, _, _ in Counter(node: node) }
                    let client = cluster.addClient("C0", of: servers) { Caller(node: $0, server: $1[0]) }
                    for _ in 0..<2 {
                        try await cluster.world.sleep(for: .seconds(1))
                        await client.add()
                    }
                }
            }
        }
        var game = try Game(start, in: (.kit, series))
        try game.findMoment()
        var reply: PlayReply?
        game.play(PlayRequest(MovesFile(start: game.start, moves: moves))) {
            reply = $0
            return nil
        }
        return try XCTUnwrap(reply)
    }

    func testTheDefaultTakeoverTimeReproducesTheFailure() throws {
        let start = try takeOver([])
        XCTAssertEqual(Double(start.view.time), 2.05e9, accuracy: 1e6)
        XCTAssertEqual(start.view.messages.map(\.id), ["C0>S0:Add#1"])
        XCTAssertEqual(start.outlook, "The test fails with countedTwice. It happens again if you press Run.")
        XCTAssertEqual(try takeOver(["run 20"]).failure?.kind, "countedTwice")
        XCTAssertNil(try takeOver(["drop C0", "run 20000"]).failure)
    }

    func testTakingOverStopsTheTestScript() throws {
        let reply = try takeOver(at: 500_000_000, ["run 20000"])
        XCTAssertNil(reply.failure)
        XCTAssertEqual(reply.view.time, 20_500_000_000)
        XCTAssertEqual(reply.outlook?.contains("Run alone may not repeat it"), true)
    }

    func testAViolationEndsTheGameWithItsReport() throws {
        let reply = try takeOver(at: 1_010_000_000, ["duplicate C0>S0:Add#1", "settle", "run 5"])
        XCTAssertEqual(reply.steps.map(\.move), ["duplicate C0>S0:Add#1", "settle"])
        XCTAssertEqual(reply.view.machines.map(\.isUp), [true, true])
        XCTAssertTrue(reply.offers.isEmpty)
        let report = reply.failure?.report ?? ""
        XCTAssertTrue(report.contains("failed: countedTwice (safety)") && !report.contains("Replay it"), report)
    }

    func testASavedTestWithAnIllegalMovePassesButIsMarkedAsMissed() throws {
        var start = try game(PlayStart(lab: "Lab2", seed: 1, profile: .standard)).start
        let cluster = try NewCluster(for: &start)
        let judge = Judge(test: "HiddenTests.Saved/testMoves", rubric: cluster.rubric, profile: .standard)
        for (move, fits) in [("deliver S0>S1:RequestVote#1", true), ("deliver S0>S1:Canvass#1", false)] {
            let file = MovesFile(start: start, moves: ["crash S4", "partition S0,S1", "timeout S0", move])
            let result = LabTestCase.series(of: file, in: cluster, judge: judge).run(seed: 7)
            XCTAssertNil(result.failure)
            XCTAssertEqual(Array(result.marks.values), [fits])
            XCTAssertGreaterThan(result.commits, 0, "the cluster must recover")
        }
    }
}
