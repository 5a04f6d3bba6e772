import Harness
import Lab5PaxosKV
import LabKit
import XCTest

@testable import Lab5PaxosKVGrading

/// Tests the checks of returned values, using servers whose reads are faulty.
final class PaxosCheckTests: XCTestCase {
    private typealias Lying<Lie: PaxosLie> = PaxosCluster<LyingServer<Lie>, Clerk>

    private func expect<Lie: PaxosLie>(
        _ kind: LabFailure.Kind, of lie: Lie.Type, file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (PaxosCluster<LyingServer<Lie>, Clerk>) async throws -> Void
    ) {
        let result = Scenario(Lying<Lie>.self, .init(servers: 3), timeLimit: .seconds(120), body: body).run(seed: 1)
        XCTAssertEqual(result.failure?.kind, kind, result.failure?.message ?? "", file: file, line: line)
    }

    func testReadReturningUnchosenValueIsDetected() {
        expect(.returnedUnchosen, of: Invents.self) { cluster in
            try await cluster.expect(cluster.read(Instance(key: "x", version: 1), by: 0), nil)
        }
    }

    func testReadMissingChosenValueIsDetected() {
        expect(.missedValue, of: FindsNothing.self) { cluster in
            let x = Instance(key: "x", version: 1)
            try await cluster.expect(cluster.propose("1", at: x, by: 0), "1")
            try await cluster.expect(cluster.read(x, by: 1), "1")
        }
    }

    func testStuckReadFailsAsNoDecision() {
        expect(.noDecision, of: Sleeps.self) { cluster in
            try await cluster.expect(cluster.read(Instance(key: "x", version: 1), by: 0), nil)
        }
    }

    func testUnexpectedValueFailsAsWrongDecision() {
        expect(.wrongDecision, of: NoFault.self) { cluster in
            let x = Instance(key: "x", version: 1)
            try await cluster.expect(cluster.propose("1", at: x, by: 0), "1")
            try await cluster.expect(cluster.read(x, by: 1), "2")
        }
    }
}

/// Changes or delays the result of a server's read.
protocol PaxosLie: Sendable {
    static func lie(_ value: PaxosValue?, _ node: Node) async throws -> PaxosValue?
}

enum NoFault: PaxosLie {
    static func lie(_ value: PaxosValue?, _ node: Node) -> PaxosValue? { value }
}

enum Invents: PaxosLie {
    static func lie(_ value: PaxosValue?, _ node: Node) -> PaxosValue? {
        PaxosValue(id: RequestID(client: 9, sequence: 9), content: "?")
    }
}

enum FindsNothing: PaxosLie {
    static func lie(_ value: PaxosValue?, _ node: Node) -> PaxosValue? { nil }
}

enum Sleeps: PaxosLie {
    static func lie(_ value: PaxosValue?, _ node: Node) async throws -> PaxosValue? {
        try await node.clock.sleep(for: .seconds(100))
        return value
    }
}

/// The reference server, with a fault injected into its reads.
actor LyingServer<Lie: PaxosLie>: PaxosPeer {
    nonisolated let node: Node
    private let server: PaxosServer

    init(node: Node, peers: [Peer], me: Int) {
        self.node = node
        server = PaxosServer(node: node, peers: peers, me: me)
    }

    func run() async throws { try await server.run() }

    func propose(_ value: PaxosValue, at instance: Instance) async throws -> PaxosValue {
        try await server.propose(value, at: instance)
    }

    func read(_ instance: Instance) async throws -> PaxosValue? {
        try await Lie.lie(try await server.read(instance), node)
    }

    func inspect(_ instance: Instance) -> AcceptorState {
        // Both actors share a node, so they never run concurrently.
        server.assumeIsolated { $0.inspect(instance) }
    }
}
