import Experiments
import Harness
import KeyValueClients
import LabKit
import Sampling
import Simulation
import XCTest

/// Shrinking a scripted test with clients, on a store that loses one write.
final class ReductionTests: XCTestCase {
    /// Three clients write and read 100 times each. Only C1's 40th write is lost.
    private func scenario(losing lost: String = "1.40", checksValues: Bool) -> Scenario<Store> {
        Scenario(Store.self, lost, timeLimit: .seconds(60)) { store in
            let clients = (0..<3).map { _ in store.clients.make() }
            for round in 0..<100 {
                for (number, client) in clients.enumerated() {
                    let key = "key \(number)"
                    let value = "\(number).\(round)"
                    try await client.put(key, value)
                    if checksValues { try await client.expect(value, at: key) } else { try await client.get(key) }
                }
            }
        }
    }

    private func shrink(_ scenario: Scenario<Store>) throws -> (original: Outcome, shrunk: Shrinker.Run) {
        var whole = Experiment(seed: 1)
        whole.wantsScript = true
        let original = scenario.run(whole)
        let steps = sampleSize(60_000, of: 200_000)
        var shrinker = Shrinker(seed: 1, original: original, steps: steps) { $0.map(scenario.run) }
        return (original, try shrinker.shrink())
    }

    func testShrinkerReducesLongRunToLostWrite() throws {
        for (checksValues, rule) in [(false, "notLinearizable"), (true, "wrongValue")] {
            let (original, shrunk) = try shrink(scenario(checksValues: checksValues))
            XCTAssertEqual(original.failure?.rule, rule)
            XCTAssertGreaterThan(original.eventCount, 200)
            XCTAssertEqual(shrunk.outcome.failure?.rule, "notLinearizable")
            XCTAssertLessThan(shrunk.outcome.eventCount, 12)

            // The replay must skip the test's own assertions: with operations removed, even a correct store would fail
            // them.
            let replay = Experiment(seed: shrunk.seed, plan: ChoicePlan(script: shrunk.script))
            XCTAssertEqual(scenario(checksValues: checksValues).run(replay).digest, shrunk.outcome.digest)
            XCTAssertNil(scenario(losing: "nothing", checksValues: checksValues).run(replay).failure)
        }
    }
}

private final class Store: Cluster, @unchecked Sendable {
    static let hasOwnService = true
    let clients: KVClients<Clerk>
    let figures = Figures(servers: 0, commits: 0, paper: "")
    var verdict: LabFailure? { clients.failure }

    init(_ lost: String, in world: World) { clients = KVClients(world: world) { Clerk(node: $0, lost: lost) } }
    func start() {}
    func recover() {}
}

/// A clerk that stores the value itself. No server is needed, because clients share no keys.
private actor Clerk: KeyValueOperations {
    nonisolated let node: Node
    private let lost: String
    private var value = ""

    init(node: Node, lost: String) {
        self.node = node
        self.lost = lost
    }

    func get(_ key: String) async throws -> String {
        try await work()
        return value
    }

    func put(_ key: String, _ value: String) async throws {
        try await work()
        if value != lost { self.value = value }
    }

    func append(_ key: String, _ value: String) async throws { try await put(key, self.value + value) }

    private func work() async throws {
        node.log("works")
        try await node.clock.sleep(for: .milliseconds(1))
    }
}
